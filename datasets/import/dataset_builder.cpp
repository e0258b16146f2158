// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/dataset_builder.h"

#include "datasets/import/frozen_test_set.h"
#include "datasets/import/lots.h"
#include "datasets/import/sample_groups.h"
#include "datasets/import/split.h"
#include "datasets/import/time_split.h"
#include "datasets/io/file_names.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/labels.h"

#include <gossip/core/class_names.h>
#include <gossip/core/string_utils.h>
#include <gossip/metrics/inspection.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxClasses = 1000;
constexpr std::size_t kMaxGroups = 100;  ///< More groups than this are lots or days rather than sites.

bool isUsed(const SampleReport& sample)
{
    return sample.reason.text.empty();
}

void excludeSample(SampleReport& sample, const char* why, std::vector<TextArgument> arguments = {})
{
    sample.part = Split::excluded;
    sample.label = -1;
    sample.reason = {why, std::move(arguments)};
}

/// Implements buildDataset() with one member function per step, declared in the order of execution.
class DatasetBuilder {
public:
    DatasetBuilder(SourceSamples input, const DatasetSpec& spec)
        : m_input(std::move(input)),
          m_spec(spec),
          m_excluded(excludedNames(spec.import))
    {
        m_report.samples = std::move(m_input.samples);
        for (SampleReport& sample : samples()) {
            sample.label = -1;
            sample.group = -1;
            sample.part = Split::excluded;
        }
    }

    void findGroups();
    void findDuplicates();
    Result<void> assignSplits();
    Result<void> assignLabels();
    void applyManualExclusions();
    void excludeSingletonClasses();
    Result<void> renumberToScenarioClasses();
    void applyLimit(Split part, int limit);
    void warnAboutGroups();
    Result<BuiltDataset> finish();

private:
    std::vector<SampleReport>& samples() { return m_report.samples; }
    void reportAssumption(const char* text, std::vector<TextArgument> arguments = {}, bool serious = false)
    {
        m_report.warnings.push_back({DataWarning::Kind::assumed, serious, {text, std::move(arguments)}});
    }
    SplitResult drawSplits(std::vector<SplitCandidate>& all);
    void countClasses();
    LabeledSamples collectSplit(Split part);

    SourceSamples m_input;
    const DatasetSpec& m_spec;
    std::unordered_set<std::string> m_excluded;
    FrozenTestSet m_frozen;
    ImportReport m_report;
    std::optional<SampleGroups> m_groups;  ///< Set by assignSplits().
};

void DatasetBuilder::findGroups()
{
    std::set<std::string> names;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        if (isUsed(samples()[i])) {
            names.insert(m_input.origins[i].group);
        }
    }
    const bool some = names.erase("") > 0;
    if (names.size() > kMaxGroups) {
        reportAssumption(GOSSIP_TEXT("The site column has %1 distinct values, too many for sites, so it is not used"),
                         {std::to_string(names.size())});
        return;
    }
    if (names.empty()) {
        return;
    }
    m_report.groupNames.assign(names.begin(), names.end());
    if (some) {
        m_report.groupNames.emplace_back("–");  // Samples without a site form an unnamed site.
    }
    for (std::size_t i = 0; i < samples().size(); ++i) {
        if (!isUsed(samples()[i])) {
            continue;
        }
        const std::string& group = m_input.origins[i].group;
        const auto end = m_report.groupNames.begin() + std::ptrdiff_t(names.size());
        const auto found = group.empty() ? end : std::lower_bound(m_report.groupNames.begin(), end, group);
        samples()[i].group = int(found - m_report.groupNames.begin());
    }
}

void DatasetBuilder::findDuplicates()
{
    std::unordered_map<std::uint64_t, std::size_t> first;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        if (isUsed(samples()[i])) {
            const auto [place, isNew] = first.emplace(m_input.origins[i].contentHash, i);
            samples()[i].copyOf = isNew ? -1 : std::int64_t(place->second);
        }
    }
}

/// Splits a time series by time, unless the scenario or the source says otherwise, and anything else at random.
SplitResult DatasetBuilder::drawSplits(std::vector<SplitCandidate>& all)
{
    SplitSpec spec = m_spec.split;
    const bool isSeries = m_input.rowOrder && m_input.rowOrder->isSeries;
    m_report.isSplitByTime =
        spec.kind == SplitKind::time || (spec.kind == SplitKind::given && isSeries && !hasGivenSplits(all));
    if (m_report.isSplitByTime) {
        std::ranges::move(assignSplitsByTime(all, spec, m_input.rowOrder->column),
                          std::back_inserter(m_report.warnings));
        spec.kind = SplitKind::given;
        spec.validationShare = 0.0;
    } else {
        unfreezeDividedGroups(all, spec.testShare);
    }
    SplitResult split = splitSamples(all, spec);
    if (isSeries && !m_report.isSplitByTime && spec.kind != SplitKind::group) {
        if (std::optional<DataWarning> interleaved = findInterleavedRows(all, split.assignments)) {
            m_report.warnings.push_back(std::move(*interleaved));
        }
    }
    return split;
}

/// Splits by the classes as found, before merging and exclusion, so that the test set does not depend on those
/// settings.
Result<void> DatasetBuilder::assignSplits()
{
    if (m_spec.split.kind == SplitKind::time && !m_input.rowOrder) {
        return error(GOSSIP_TEXT("dataset.split.kind: only a table can be split by time. For images, put each day "
                                 "into a folder of its own below its class and choose group"));
    }
    GOSSIP_TRY(findLots(m_spec.split, samples(), m_input.origins));
    m_groups.emplace(samples(), m_input, m_spec.split);
    std::unordered_set<std::string_view> names;
    for (const SampleReport& sample : samples()) {
        names.insert(sample.name);
    }
    m_frozen = loadFrozenTestSet(m_spec, names);
    const bool byGroups = m_spec.split.kind == SplitKind::group;
    std::vector<std::size_t> which;
    std::vector<SplitCandidate> all;
    bool grouped = false;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        const SampleReport& sample = samples()[i];
        if (isUsed(sample)) {
            const SampleOrigin& origin = m_input.origins[i];
            which.push_back(i);
            all.push_back({sample.name, sample.foundClass, m_groups->nameOf(i), origin.contentHash, origin.givenSplit,
                           m_frozen.tested.contains(sample.name), origin.group,
                           m_input.rowOrder ? m_input.rowOrder->ranks[i] : 0, m_frozen.trained.contains(sample.name)});
            grouped = grouped || origin.lot != m_input.origins[which.front()].lot;
        }
    }
    if (byGroups && !grouped) {
        return error(GOSSIP_TEXT("dataset.split: cannot tell which images belong together. Put each part or lot into a "
                                 "folder of its own below its class, name a column of the list, or set group_from to "
                                 "pattern and give a pattern that matches the file names"));
    }
    const SplitResult split = drawSplits(all);
    // Maps a content hash to the first sample that is not excluded.
    std::unordered_map<std::uint64_t, std::size_t> kept;
    for (std::size_t k = 0; k < which.size(); ++k) {
        samples()[which[k]].part = split.assignments[k];
        if (split.assignments[k] != Split::excluded) {
            kept.emplace(all[k].contentHash, which[k]);
        }
    }
    std::vector<std::size_t> leaks;
    for (std::size_t k = 0; k < which.size(); ++k) {
        SampleReport& sample = samples()[which[k]];
        if (sample.part == Split::excluded) {
            excludeSample(sample, GOSSIP_TEXT("a copy of it is in another split"));
            if (!m_excluded.contains(sample.name)) {
                leaks.insert(leaks.end(), {kept.at(all[k].contentHash), which[k]});
            }
        }
    }
    if (!leaks.empty() && std::ranges::count(split.assignments, Split::training) == 0) {
        return error(GOSSIP_TEXT("%1: every training sample is also in the validation or test set; for example, %2 "
                                 "equals %3. If the folders are the folds of a cross-validation, choose the folder of "
                                 "one fold. Otherwise set dataset.split.kind to random"),
                     {m_spec.path, samples()[leaks[1]].name, samples()[leaks[0]].name});
    }
    if (!leaks.empty()) {
        const std::string count = std::to_string(leaks.size() / 2);
        m_report.warnings.push_back({DataWarning::Kind::leak,
                                     true,
                                     {GOSSIP_TEXT("Samples in both the training and the test data: %1. They would "
                                                  "inflate the test result, so they are left out of training"),
                                      {count}},
                                     std::move(leaks)});
    }
    if (split.validationUsedAsTest) {
        reportAssumption(GOSSIP_TEXT("There is no test set, so the validation set is used instead"));
    }
    if (split.givenIgnored) {
        reportAssumption(
            GOSSIP_TEXT(
                "The training set has only one class, so the training and test data were combined and split again"),
            {}, true);
    }
    const auto thawed = std::ranges::count_if(samples(), [&](const SampleReport& sample) {
        return isUsed(sample) && sample.part != Split::test && m_frozen.tested.contains(sample.name);
    });
    if (thawed > 0) {
        reportAssumption(GOSSIP_TEXT("Samples that earlier runs were tested on and that are no longer in the test set: "
                                     "%1. The results cannot be compared with those runs"),
                         {std::to_string(thawed)});
    } else if (!m_frozen.tested.empty()) {
        reportAssumption(GOSSIP_TEXT("The test set keeps the samples that earlier runs were tested on"));
    }
    return {};
}

Result<void> DatasetBuilder::assignLabels()
{
    m_report.foundClasses = m_input.foundClasses;
    std::set<std::string> filled;
    for (const SampleReport& sample : samples()) {
        filled.insert(sample.foundClass);
    }
    std::map<std::string, int> labels;
    for (const auto& [name, members] : m_spec.import.classes) {
        for (const std::string& member : members) {
            const std::optional<std::size_t> found = findClassName(m_input.foundClasses, member);
            if (!found && m_spec.classes.empty()) {
                return error(
                    GOSSIP_TEXT("dataset.import.classes: there is no class \"%1\" in the data; the classes are %2"),
                    {member, formatNameList(m_input.foundClasses)});
            }
            // A member that is spelled exactly like the class takes precedence over one that only resembles it.
            if (found && (m_input.foundClasses[*found] == member || !labels.contains(m_input.foundClasses[*found]))) {
                labels[m_input.foundClasses[*found]] = int(m_report.classNames.size());
            }
        }
        m_report.classNames.push_back(name);
    }
    if (m_spec.import.classes.empty()) {
        for (const std::string& name : m_input.foundClasses) {
            if (filled.contains(name)) {
                labels[name] = int(m_report.classNames.size());
                m_report.classNames.push_back(name);
            }
        }
    }
    if (m_report.classNames.size() > kMaxClasses) {
        return error(GOSSIP_TEXT("%1 has %2 classes, but the limit is %3. If the folders are parts or days, put them "
                                 "into class folders"),
                     {m_spec.path, std::to_string(m_report.classNames.size()), std::to_string(kMaxClasses)});
    }
    for (SampleReport& sample : samples()) {
        const auto label = labels.find(sample.foundClass);
        if (isUsed(sample) && label == labels.end()) {
            excludeSample(sample, GOSSIP_TEXT("its class is left out"));
        } else if (isUsed(sample)) {
            sample.label = label->second;
        }
    }
    return {};
}

/// Overrides any other reason for exclusion, because this is the one that the user can undo.
void DatasetBuilder::applyManualExclusions()
{
    for (SampleReport& sample : samples()) {
        if (m_excluded.contains(sample.name)) {
            excludeSample(sample, GOSSIP_TEXT("excluded manually"));
        }
    }
}

/// Drops, with a warning, each class that has a single sample, which cannot serve for both training and testing. The
/// remaining classes are renumbered.
void DatasetBuilder::excludeSingletonClasses()
{
    std::vector<std::size_t> counts(m_report.classNames.size(), 0);
    for (const SampleReport& sample : samples()) {
        counts[std::size_t(std::max(sample.label, 0))] += sample.label >= 0 ? 1 : 0;
    }
    std::vector<int> numbers(counts.size(), -1);
    std::vector<std::string> kept;
    for (std::size_t c = 0; c < counts.size(); ++c) {
        if (counts[c] > 1) {
            numbers[c] = int(kept.size());
            kept.push_back(m_report.classNames[c]);
        } else if (counts[c] == 1) {
            m_report.warnings.push_back({DataWarning::Kind::smallClass,
                                         true,
                                         {GOSSIP_TEXT("The class %1 has only one sample and is left out; a class needs "
                                                      "at least one for training and one for testing"),
                                          {m_report.classNames[c]}}});
        }
    }
    for (SampleReport& sample : samples()) {
        if (sample.label >= 0 && numbers[std::size_t(sample.label)] < 0) {
            excludeSample(sample, GOSSIP_TEXT("it is the only sample of its class"));
        } else if (sample.label >= 0) {
            sample.label = numbers[std::size_t(sample.label)];
        }
    }
    m_report.classNames = std::move(kept);
}

/// Numbers the classes as in `dataset.classes`, so that sites that see different defects can train one model.
Result<void> DatasetBuilder::renumberToScenarioClasses()
{
    const std::vector<std::string>& listed = m_spec.classes;
    std::vector<int> numbers;
    for (const std::string& name : m_report.classNames) {
        const std::optional<std::size_t> found = findClassName(listed, name);
        if (!found) {
            return error(GOSSIP_TEXT("dataset.classes: the data also has the class \"%1\"; the listed classes are %2"),
                         {name, formatNameList(listed)});
        }
        numbers.push_back(int(*found));
    }
    for (SampleReport& sample : samples()) {
        sample.label = sample.label < 0 ? -1 : numbers[std::size_t(sample.label)];
    }
    m_report.classNames = listed;
    return {};
}

/// Reduces a split to \p limit samples by stratified sampling. The ranking does not depend on the limit, and samples of
/// a frozen test set are kept first.
void DatasetBuilder::applyLimit(Split part, int limit)
{
    struct Candidate {
        bool isNew = false;     ///< True if the sample is not in a frozen test set.
        double quantile = 0.0;  ///< Relative position within its class, 0–1.
        std::uint64_t rank = 0;
        std::size_t sample = 0;
    };
    std::map<int, std::vector<Candidate>> classes;
    std::vector<Candidate> all;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        const SampleReport& sample = samples()[i];
        if (sample.part == part && sample.label >= 0) {
            classes[sample.label].push_back(
                {!m_frozen.tested.contains(sample.name), 0.0, samplingRank(sample.name, m_spec.split.seed), i});
        }
    }
    for (auto& [label, members] : classes) {
        std::sort(members.begin(), members.end(), [](const Candidate& a, const Candidate& b) {
            return std::tie(a.isNew, a.rank) < std::tie(b.isNew, b.rank);
        });
        for (std::size_t k = 0; k < members.size(); ++k) {
            members[k].quantile = (double(k) + 0.5) / double(members.size());
        }
        all.insert(all.end(), members.begin(), members.end());
    }
    if (limit <= 0 || all.size() <= std::size_t(limit)) {
        return;
    }
    std::sort(all.begin(), all.end(), [](const Candidate& a, const Candidate& b) {
        return std::tie(a.isNew, a.quantile, a.rank) < std::tie(b.isNew, b.quantile, b.rank);
    });
    for (std::size_t k = std::size_t(limit); k < all.size(); ++k) {
        excludeSample(samples()[all[k].sample], GOSSIP_TEXT("beyond the scenario's sample limit"));
    }
}

void DatasetBuilder::warnAboutGroups()
{
    std::ranges::move(m_groups->warnings(), std::back_inserter(m_report.warnings));
}

void DatasetBuilder::countClasses()
{
    for (const std::string& name : m_report.classNames) {
        m_report.classes.push_back({name, 0, 0, 0});
    }
    for (SampleReport& sample : samples()) {
        if (sample.label < 0) {
            continue;
        }
        ClassReport& counts = m_report.classes[std::size_t(sample.label)];
        ++(sample.part == Split::training     ? counts.training
           : sample.part == Split::validation ? counts.validation
                                              : counts.test);
    }
    std::set<std::string> filled;
    for (const SampleReport& sample : samples()) {
        filled.insert(sample.foundClass);
    }
    for (const std::string& name : m_report.foundClasses) {
        if (!filled.contains(name)) {
            m_report.classes.push_back({name, 0, 0, 0});
        }
    }
}

/// Returns the \p chosen samples, each of \p size values, from \p store. If \p last is true, the store is compacted and
/// moved out, so that large datasets need no second copy.
std::vector<std::uint8_t> extractPixels(std::vector<std::uint8_t>& store, std::size_t size,
                                        const std::vector<std::size_t>& chosen, bool last)
{
    std::vector<std::uint8_t> other(last || store.empty() ? 0 : chosen.size() * size);
    std::vector<std::uint8_t>& to = last ? store : other;
    if (!store.empty()) {
        // Indices ascend, so nothing is overwritten before it is read.
        for (std::size_t k = 0; k < chosen.size(); ++k) {
            std::copy_n(store.begin() + std::ptrdiff_t(chosen[k] * size), size, to.begin() + std::ptrdiff_t(k * size));
        }
        to.resize(chosen.size() * size);
    }
    return std::move(to);
}

LabeledSamples DatasetBuilder::collectSplit(Split part)
{
    LabeledSamples images;
    std::vector<std::size_t> chosen;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        SampleReport& sample = samples()[i];
        if (sample.part != part || sample.label < 0) {
            continue;
        }
        sample.indexInSplit = chosen.size();
        chosen.push_back(i);
        images.labels.push_back(std::uint16_t(sample.label));
        images.names.push_back(sample.name);
        if (!m_report.groupNames.empty()) {
            images.groups.push_back(std::uint16_t(sample.group));
        }
    }
    const bool last = part == Split::training;
    images.pixels = extractPixels(m_input.pixels, m_input.shape.size(), chosen, last);
    return images;
}

Result<BuiltDataset> DatasetBuilder::finish()
{
    countClasses();
    const auto counted = [&](std::size_t ClassReport::*part) {
        std::size_t sum = 0;
        for (const ClassReport& each : m_report.classes) {
            sum += each.*part;
        }
        return sum;
    };
    if (m_report.classNames.size() < 2) {
        if (const std::optional<DataWarning> blank = findBlankLabels(m_report); blank && blank->serious) {
            return Error{blank->text};
        }
        return error(
            GOSSIP_TEXT("%1 has only one class (%2). Training needs at least two; add samples of another class"),
            {m_spec.path, m_report.classNames.empty() ? "–" : m_report.classNames.front()});
    }
    if (counted(&ClassReport::training) == 0 || counted(&ClassReport::test) == 0) {
        return error(
            GOSSIP_TEXT(
                "%1: no training or no test samples are left; exclude fewer, or set dataset.split.kind to random"),
            {m_spec.path});
    }
    const std::vector<std::string>& names = m_report.classNames;
    const std::string& wanted = m_spec.import.goodClass;
    const std::optional<int> good = findGoodClass(names, wanted);
    if (!wanted.empty() && !good) {
        return error(GOSSIP_TEXT("dataset.import.good_class: there is no class \"%1\" in the data; the classes are %2"),
                     {wanted, formatNameList(names)});
    }
    m_report.goodClass = good ? names[std::size_t(*good)] : "";
    for (DataWarning& warning : findLabelProblems(m_report, m_spec.import)) {
        m_report.warnings.push_back(std::move(warning));
    }
    Dataset data;
    data.shape = m_input.shape;
    data.classNames = m_report.classNames;
    data.groupNames = m_report.groupNames;
    data.preprocessing = m_input.preprocessing;
    for (std::size_t i = 0; i < samples().size(); ++i) {
        const bool isUploaded = samples()[i].label >= 0 && samples()[i].part != Split::test;
        data.sourceBytes += isUploaded ? m_input.origins[i].sourceBytes : 0;
    }
    data.test = collectSplit(Split::test);
    data.validation = collectSplit(Split::validation);
    data.train = collectSplit(Split::training);  // Must come last, because it consumes the pixel store.
    return BuiltDataset{std::move(m_report), std::move(data)};
}

}  // namespace

Result<BuiltDataset> buildDataset(SourceSamples input, const DatasetSpec& spec)
{
    DatasetBuilder builder(std::move(input), spec);
    builder.findGroups();
    builder.findDuplicates();
    GOSSIP_TRY(builder.assignSplits());
    GOSSIP_TRY(builder.assignLabels());
    builder.applyManualExclusions();
    builder.excludeSingletonClasses();
    GOSSIP_TRY(spec.classes.empty() ? Result<void>() : builder.renumberToScenarioClasses());
    builder.applyLimit(Split::training, spec.trainLimit);
    builder.applyLimit(Split::test, spec.testLimit);
    builder.warnAboutGroups();
    return builder.finish();
}

}  // namespace gossip::datasets
