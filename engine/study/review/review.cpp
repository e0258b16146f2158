// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/review/review.h"

#include "engine/core/platform/atomic_file.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/study/review/folder_labels.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace gossip {

namespace {

/// A study has no list before its first correction.
Result<datasets::Corrections> readCorrectionsIn(const std::string& folder)
{
    const std::string path = folder + study::kCorrectionsFile;
    std::error_code unreadable;
    return std::filesystem::exists(path, unreadable) || unreadable ? datasets::readCorrections(path)
                                                                   : datasets::Corrections();
}

/// Returns true if \p list holds the studied samples that have this \p outcome.
bool listsOutcome(ReviewFilter::List list, PartOutcome::Kind outcome)
{
    switch (list) {
    case ReviewFilter::List::missed:
        return outcome == PartOutcome::Kind::missed;
    case ReviewFilter::List::falseAlarms:
        return outcome == PartOutcome::Kind::falseAlarm;
    case ReviewFilter::List::found:
        return outcome == PartOutcome::Kind::found;
    case ReviewFilter::List::all:
        return true;
    case ReviewFilter::List::newSamples:
    case ReviewFilter::List::changed:
        break;
    }
    return false;
}

}  // namespace

Review::Review(const Study& study, std::string folder)
    : m_data(study.data),
      m_dataset(study.scenario.dataset),
      m_folder(std::move(folder)),
      m_judged(study::readJudgedSamples(m_folder + study::kJudgedFile)),
      m_studied(m_judged.samples.size()),
      m_outcomes(outcomesOf(m_judged.samples, goodClassOf(m_data)))
{
    JudgedSamples added = study::readJudgedSamples(m_folder + study::kNewImagesFile);
    m_judged.preprocessing = canRepeat() ? m_judged.preprocessing : added.preprocessing;
    std::ranges::move(added.samples, std::back_inserter(m_judged.samples));
    const Result<datasets::Corrections> read = readCorrectionsIn(m_folder);
    if (!read) {
        m_problem = read.error();
        return;
    }
    m_corrections = *read;
    std::set<const datasets::Correction*> shown;
    for (std::size_t i = 0; i < m_judged.samples.size(); ++i) {
        shown.insert(correctionOf(i));
    }
    for (const auto& [key, each] : m_corrections) {
        if (!shown.contains(&each)) {  // It was left out of this study, or its file is gone.
            m_judged.samples.push_back({each.location.name, each.location.source, key.first, each.site});
        }
    }
}

datasets::FileLocation Review::locationOf(std::size_t index) const
{
    const datasets::Correction* correction = correctionOf(index);
    if (!sample(index).source.empty()) {
        return {sample(index).source, sample(index).name};
    }
    // The import names an image that has joined the study by its path.
    const bool hasJoined = correction != nullptr && correction->location.path() == sample(index).name;
    return hasJoined ? correction->location : datasets::FileLocation{m_dataset.path, sample(index).name};
}

const datasets::Correction* Review::correctionOf(std::size_t index) const
{
    const auto* entry = datasets::findCorrection(m_corrections, sample(index).content,
                                                 sample(index).source.empty() ? sample(index).name : "");
    return entry == nullptr ? nullptr : &entry->second;
}

const std::string& Review::labelOf(std::size_t index) const
{
    const datasets::Correction* correction = correctionOf(index);
    return correction == nullptr ? sample(index).label : correction->label;
}

std::vector<std::string> Review::classes() const
{
    std::vector<std::string> names = m_data.classes;
    std::ranges::stable_sort(names, {}, [this](const std::string& name) { return name != goodClassOf(m_data); });
    std::set<std::string> named;
    for (const auto& [key, each] : m_corrections) {
        named.insert({each.label, each.was});
    }
    for (std::size_t i = m_studied; i < m_judged.samples.size(); ++i) {
        named.insert(sample(i).label);
    }
    std::erase_if(named, [&](const auto& name) { return name.empty() || name == kNone || findClassName(names, name); });
    names.insert(names.end(), named.begin(), named.end());
    return names;
}

/// The last two levels suffice to tell them apart, as in "B/crack".
std::string Review::folderOf(std::size_t index) const
{
    const std::filesystem::path folder = std::filesystem::path(locationOf(index).path()).parent_path();
    return (folder.parent_path().filename() / folder.filename()).generic_string();
}

std::vector<std::string> Review::newFolders() const
{
    std::set<std::string> folders;
    for (std::size_t i = m_studied; i < m_judged.samples.size(); ++i) {
        if (isNew(i)) {
            folders.insert(folderOf(i));
        }
    }
    return {folders.begin(), folders.end()};
}

bool Review::matches(std::size_t index, const ReviewFilter& filter) const
{
    using enum ReviewFilter::List;
    const JudgedSample& each = sample(index);
    const std::string& kind = index < m_studied ? each.label : labelOf(index).empty() ? each.answer : labelOf(index);
    if ((!filter.site.empty() && each.site != filter.site) || (!filter.kind.empty() && kind != filter.kind)) {
        return false;
    }
    if (filter.list == changed) {
        const datasets::Correction* correction = correctionOf(index);
        const bool isOnlyNamed = index >= m_studied && !isNew(index);
        return correction != nullptr && (correction->isChange() || isOnlyNamed);
    }
    if (filter.list == newSamples) {
        return isNew(index) && (filter.folder.empty() || folderOf(index) == filter.folder);
    }
    return index < m_studied && listsOutcome(filter.list, m_outcomes[index].kind);
}

std::vector<std::size_t> Review::list(const ReviewFilter& filter) const
{
    std::vector<std::size_t> indices;
    for (std::size_t i = 0; i < m_judged.samples.size(); ++i) {
        indices.insert(indices.end(), matches(i, filter) ? 1 : 0, i);
    }
    std::ranges::stable_sort(indices, std::greater(), [this](std::size_t i) {
        return std::pair(i < m_studied ? m_outcomes[i].wrongness : sample(i).score - sample(i).threshold,
                         sample(i).score);
    });
    return indices;
}

std::size_t Review::count(const ReviewFilter& filter) const
{
    std::vector<std::uint64_t> units;
    for (std::size_t i = 0; i < m_judged.samples.size(); ++i) {
        units.insert(units.end(), matches(i, filter) ? 1 : 0,
                     filter.list < ReviewFilter::List::all ? sample(i).part : i);
    }
    std::ranges::sort(units);
    return std::size_t(std::unique(units.begin(), units.end()) - units.begin());
}

CorrectionCounts Review::correctionCounts() const
{
    CorrectionCounts counts;
    for (const auto& [key, each] : m_corrections) {
        counts.added += !each.location.source.empty() && each.label != kNone ? 1 : 0;
        (each.label == kNone ? counts.leftOut : counts.changed) += each.isChange() ? 1 : 0;
    }
    return counts;
}

RepeatComparison::Counts Review::trial() const
{
    std::vector<JudgedSample> labeled;
    for (std::size_t i = m_studied; i < m_judged.samples.size(); ++i) {
        if (labelOf(i) != kNone) {
            const JudgedSample& each = sample(i);
            labeled.push_back(
                {.name = {}, .part = each.part, .label = labelOf(i), .answer = each.answer, .score = each.score});
        }
    }
    return countMistakes(labeled, goodClassOf(m_data));
}

std::string Review::csv(std::span<const std::size_t> indices) const
{
    std::string text = csvHeader({"sample", "site", "class", "model", "score", "threshold", "warning"});
    for (const std::size_t i : indices) {
        const JudgedSample& each = sample(i);
        for (const std::string& cell :
             {each.source.empty() ? each.name : locationOf(i).path(), each.site, labelOf(i), each.answer,
              each.answer.empty() ? "" : formatShortest(each.score),
              each.answer.empty() || !m_data.goodClass ? "" : formatShortest(each.threshold)}) {
            text += csvField(cell) + ",";
        }
        text += csvField(each.warning.str()) + "\n";
    }
    return text;
}

/// Returns the edits that take \p edits back. The list is read again, because another program may have changed it.
Result<Review::Edits> Review::store(const Edits& edits)
{
    GOSSIP_TRY_ASSIGN(datasets::Corrections list, readCorrectionsIn(m_folder));
    Edits inverse;
    for (const auto& [key, correction] : edits) {
        const auto old = list.extract(key);
        inverse.emplace_back(key, old ? std::optional(old.mapped()) : std::nullopt);
        if (correction) {
            list.emplace(key, *correction);
        }
    }
    std::ranges::reverse(inverse);
    GOSSIP_TRY(datasets::writeCorrections(list, m_folder + study::kCorrectionsFile));
    m_corrections = std::move(list);
    m_problem.reset();
    return inverse;
}

Result<void> Review::correct(std::span<const std::size_t> indices, const std::string& label)
{
    const std::vector<std::string> known = classes();
    const std::optional<std::size_t> spelling = findClassName(known, label);
    Edits edits;
    for (const std::size_t i : indices) {
        const JudgedSample& each = sample(i);
        const datasets::Correction* old = correctionOf(i);
        datasets::Correction next =
            old != nullptr ? *old : datasets::Correction{{each.source, each.name}, {}, {}, each.site};
        next.label = spelling             ? known[*spelling]
                     : !label.empty()     ? label
                     : labelOf(i).empty() ? each.answer
                                          : labelOf(i);
        if (next.was.empty() && i < m_studied) {
            next.was = each.label;
        }
        const bool confirmsNewImage = old == nullptr && isNew(i);
        if (confirmsNewImage || next.label != labelOf(i)) {
            if (old != nullptr && each.source.empty()) {  // The row may have been written by hand, without the hash.
                edits.emplace_back(datasets::CorrectionKey(0, each.name), std::nullopt);
            }
            edits.emplace_back(datasets::CorrectionKey(each.content, each.content == 0 ? each.name : ""), next);
        }
    }
    if (edits.empty()) {
        return {};
    }
    GOSSIP_TRY_ASSIGN(const Edits inverse, store(edits));
    m_history.push_back(inverse);
    return {};
}

Result<void> Review::undo()
{
    GOSSIP_TRY(store(m_history.back()));
    m_history.pop_back();
    return {};
}

Result<std::size_t> Review::addNew(JudgedSamples added)
{
    if (!m_data.isTable) {
        KnownLabels known{classes(), goodClassOf(m_data), {}, m_dataset.import};
        std::ranges::transform(m_data.sites, std::back_inserter(known.sites), &SiteCounts::name);
        labelByFolders(added.samples, known);
    }
    std::map<std::uint64_t, std::size_t> places;
    for (std::size_t i = 0; i < m_judged.samples.size(); ++i) {
        places.emplace(sample(i).content, i);
    }
    m_history.clear();  // A user would expect to undo the addition, and not a label that is out of sight.
    std::size_t studied = 0;
    Edits moves;
    for (JudgedSample& each : added.samples) {
        const std::size_t place = places.try_emplace(each.content, m_judged.samples.size()).first->second;
        m_judged.samples.resize(std::max(m_judged.samples.size(), place + 1), each);
        if (sample(place).source.empty() || place < m_studied) {
            ++studied;
            continue;
        }
        if (const datasets::Correction* old = correctionOf(place)) {
            moves.push_back({{each.content, ""}, {{{each.source, each.name}, old->label, old->was, each.site}}});
        }
        m_judged.samples[place] = std::move(each);
    }
    m_judged.preprocessing = added.preprocessing;
    added.samples.clear();
    for (const std::size_t i : list({ReviewFilter::List::newSamples})) {
        added.samples.push_back(sample(i));
    }
    GOSSIP_TRY(platform::writeFileAtomically(m_folder + study::kNewImagesFile, toBytes(added)));
    GOSSIP_TRY(moves.empty() ? Edits() : store(moves));
    return studied;
}

}  // namespace gossip
