// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/consented_samples.h"

#include "engine/core/spec/import_spec.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>

namespace gossip::remote {
namespace {

using SampleLoader = std::function<Result<DatasetPtr>(const Scenario&)>;

/// A row's name is its number, which changes if rows are inserted or sorted, so the name is no part of the content.
bool hasLowerContent(const ConsentedSample& a, const ConsentedSample& b)
{
    return std::tie(a.key, a.label) < std::tie(b.key, b.label);
}

/// Returns those of \p found that have the content of one of \p samples, each of which is matched once at most.
ConsentedSamples matchByContent(const ConsentedSamples& found, const ConsentedSamples& samples)
{
    ConsentedSamples matches;
    std::ranges::set_intersection(found, samples, std::back_inserter(matches), hasLowerContent);
    return matches;
}

bool haveSameContent(const ConsentedSamples& found, const ConsentedSamples& samples)
{
    return found.size() == samples.size() && std::ranges::includes(found, samples, hasLowerContent);
}

std::set<std::string> namesOfSamples(const ConsentedSamples& samples)
{
    std::set<std::string> names;
    for (const ConsentedSample& sample : samples) {
        names.insert(sample.name);
    }
    return names;
}

/// Returns the names under which to look for \p samples in a source that now has \p found. Their old names come first,
/// because a new row may equal an old one. They are also the last resort: new rows can change which columns the import
/// uses, and so every key.
std::set<std::string> currentNamesOf(const ConsentedSamples& samples, const ConsentedSamples& found)
{
    const ConsentedSamples matches = matchByContent(found, samples);
    const bool haveMoved = matches.size() == samples.size() && !std::ranges::includes(found, samples);
    return namesOfSamples(haveMoved ? matches : samples);
}

Scenario restrictedTo(const std::set<std::string>& names, Scenario scenario)
{
    scenario.dataset.import->only = names;
    return scenario;
}

/// Loads the data of \p wanted, given those of \p own.
Result<DatasetPtr> loadUnlessSame(const Scenario& wanted, const Scenario& own, const DatasetPtr& ofOwn,
                                  const SampleLoader& load)
{
    if (toJson(wanted) == toJson(own)) {
        return ofOwn;
    }
    return load(wanted);
}

}  // namespace

ConsentedSamples listSamples(const Dataset& data)
{
    ConsentedSamples samples;
    for (const LabeledSamples* split : {&data.train, &data.validation, &data.test}) {
        for (std::size_t i = 0; i < split->count(); ++i) {
            // Files in a standard format have no origins, so only their counts by class are recorded.
            const SampleOrigin origin = split->origins.empty() ? SampleOrigin() : split->origins[i];
            samples.push_back({.key = origin.key, .label = data.classNames[split->labels[i]], .name = origin.name});
        }
    }
    std::ranges::sort(samples);
    return samples;
}

Result<ConsentedData> loadConsentedData(const ConsentedSamples& samples, const Scenario& own, const Scenario& wanted,
                                        const SampleLoader& load)
{
    // A source is read as a whole if possible, because the warnings about its unusable samples would otherwise be lost.
    const Result<DatasetPtr> whole = load(own);
    const ConsentedSamples found = whole ? listSamples(**whole) : ConsentedSamples();
    if (haveSameContent(found, samples)) {
        const Result<DatasetPtr> data = loadUnlessSame(wanted, own, *whole, load);
        const bool hasNotGrownMeanwhile = data && namesOfSamples(listSamples(**data)) == namesOfSamples(found);
        if (hasNotGrownMeanwhile) {
            return ConsentedData{*data};
        }
    }
    // A new sample may be what has made the whole unreadable, so that is no reason to give up yet.
    const std::set<std::string> names = currentNamesOf(samples, found);
    const Result<DatasetPtr> part = load(restrictedTo(names, own));
    if (!part && !whole) {
        return whole.error();
    }
    if (!part && std::ranges::includes(found, samples, hasLowerContent)) {
        return part.error();
    }
    if (!part || !haveSameContent(listSamples(**part), samples)) {
        return ConsentedData();
    }
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, loadUnlessSame(restrictedTo(names, wanted), own, *part, load));
    return ConsentedData{.data = data, .hasGrown = found.size() != samples.size()};
}

}  // namespace gossip::remote
