// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/dataset_builder.h"

#include "datasets/common/label_names.h"
#include "datasets/import/class_labels.h"
#include "datasets/import/split.h"
#include "datasets/io/file_names.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <set>
#include <tuple>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxImportedSites = 100;

template <class T>
void appendIfAny(std::vector<T>& list, std::optional<T> item)
{
    if (item) {
        list.push_back(std::move(*item));
    }
}

bool hasSamplesIn(const ImportReport& report, Split split)
{
    return std::ranges::find(report.samples, split, &Sample::split) != report.samples.end();
}

struct UnusableShare {
    std::size_t unusable = 0;
    std::size_t all = 0;

    [[nodiscard]] bool exceedsATenth() const { return unusable * 10 > all; }
};

/// Warns of the samples that cannot be used, except for those that the user has left out. Fails if none can be used.
Result<void> checkUsableSamples(ImportReport& report, const std::unordered_set<std::string>& excluded)
{
    std::vector<std::size_t> unusable;
    std::map<std::string_view, std::vector<std::size_t>> byReason;
    std::map<std::string_view, UnusableShare> byClass;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        const Sample& sample = report.samples[i];
        const std::string& reason = sample.reason.text;
        ++byClass[sample.foundClass].all;
        if (!reason.empty() && reason != kMaskReason && !excluded.contains(sample.name)) {
            ++byClass[sample.foundClass].unusable;
            byReason[reason].push_back(i);
            unusable.push_back(i);
        }
    }
    if (unusable.empty()) {
        return {};
    }
    const auto usual = std::ranges::max_element(byReason, {}, [](const auto& each) { return each.second.size(); });
    const Sample& example = report.samples[usual->second.front()];
    const LocalizedText text{
        GOSSIP_TEXT("Samples that cannot be used: %1 of %2, such as %3 (%4)"),
        {formatCount(unusable.size()), formatCount(report.samples.size()), example.name, example.reason}};
    if (std::ranges::none_of(report.samples, &Sample::isUsable)) {
        return Error{text};
    }
    // Samples without a class count against the whole.
    byClass[""] = {unusable.size() - byReason[kUnlabeledTestReason].size(), report.samples.size()};
    const auto losesATenth = [](const auto& each) { return each.second.exceedsATenth(); };
    const bool isSerious = std::ranges::any_of(byClass, losesATenth) || byReason.contains(kContradictionReason);
    report.warnings.push_back({DataWarning::Kind::unusedSamples, isSerious, text, std::move(unusable)});
    return {};
}

/// Splits by the classes as found, so that merging classes and excluding samples moves no other sample.
/// \return ImportFindings::hasGivenTest.
bool splitReport(ImportReport& report, const PartNumbers& parts, SplitSpec spec)
{
    // Images are listed by name, so their order says nothing about time.
    if (report.layout.kind != SourceKind::table) {
        spec.isInTimeOrder = Answer::no;
    }
    std::optional<DataWarning> repair = splitSamples(report.samples, parts, spec);
    if (!hasSamplesIn(report, Split::test) && spec.keepSimilarTogether == Answer::unanswered) {
        // All images may resemble each other. A refusal would keep the user from saying that they show different parts.
        repair = splitSamples(report.samples, findParts(report.samples, {}), spec);
    }
    const auto isGivenTestSample = [](const Sample& sample) {
        return sample.split == Split::test && sample.givenSplit && *sample.givenSplit != Split::training;
    };
    // The warning of splitSamples() is serious only if it has given up the split of the source. A test set in time
    // order counts as given too, because folds would train on rows that are later than the tested ones.
    const bool isGivenSplitDiscarded = repair && repair->serious;
    const bool isGiven = !isGivenSplitDiscarded && std::ranges::any_of(report.samples, isGivenTestSample);
    appendIfAny(report.warnings, std::move(repair));
    return isGiven || spec.isInTimeOrder == Answer::yes;
}

/// Of identical samples that a given split separates, keeps those in the test set, or else in the validation set.
void excludeLeakingCopies(ImportReport& report)
{
    std::vector<Sample>& samples = report.samples;
    std::unordered_map<std::uint64_t, std::size_t> kept;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].isUsable()) {
            std::size_t& best = kept.try_emplace(samples[i].contentHash, i).first->second;
            if (samples[i].split > samples[best].split) {
                best = i;
            }
        }
    }
    std::vector<std::size_t> pairs;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (!samples[i].isUsable()) {
            continue;
        }
        const std::size_t keptCopy = kept.at(samples[i].contentHash);
        if (samples[i].split != samples[keptCopy].split) {
            excludeSample(samples[i], GOSSIP_TEXT("a copy of it is in another split"));
            pairs.insert(pairs.end(), {keptCopy, i});
        }
    }
    if (!pairs.empty()) {
        const LocalizedText text{GOSSIP_TEXT("Samples in both the training and the test data: %1. They would "
                                             "inflate the test result, so they are left out of training"),
                                 {formatCount(pairs.size() / 2)}};
        report.warnings.push_back({DataWarning::Kind::leak, true, text, std::move(pairs)});
    }
}

/// Reduces a split to \p limit samples, in which the classes keep their proportions. A larger limit keeps a superset.
void applyLimit(std::span<Sample> samples, Split split, int limit, std::uint64_t seed)
{
    if (limit <= 0) {
        return;
    }
    std::map<int, std::vector<std::pair<std::uint64_t, std::size_t>>> classes;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].split == split) {
            classes[samples[i].label].emplace_back(samplingRank(samples[i].name, seed), i);
        }
    }
    // Sorting by the quantile within the class interleaves the classes in proportion.
    std::vector<std::tuple<double, std::uint64_t, std::size_t>> order;
    for (auto& [label, members] : classes) {
        std::ranges::sort(members);
        for (std::size_t k = 0; k < members.size(); ++k) {
            const double quantile = (double(k) + 0.5) / double(members.size());
            const auto [rank, sample] = members[k];
            order.emplace_back(quantile, rank, sample);
        }
    }
    std::ranges::sort(order);
    for (auto k = std::size_t(limit); k < order.size(); ++k) {
        const auto [quantile, rank, sample] = order[k];
        excludeSample(samples[sample], GOSSIP_TEXT("beyond the scenario's sample limit"));
    }
}

Result<void> findSites(ImportReport& report)
{
    std::set<std::string> sites;
    for (const Sample& sample : report.samples) {
        if (sample.isUsed() && !sample.site.empty()) {
            sites.insert(sample.site);
        }
    }
    if (sites.size() > kMaxImportedSites) {
        return error(
            GOSSIP_TEXT("%1 has %2 sites, but the limit is %3. If they are parts or lots, give them that role"),
            {report.source, formatCount(sites.size()), formatCount(kMaxImportedSites)});
    }
    report.sites.assign(sites.begin(), sites.end());
    sortNames(report.sites);
    return {};
}

/// Fails, naming the most likely cause, unless there are two classes, training samples and test samples.
Result<void> checkSamplesRemain(const ImportReport& report)
{
    const bool hasBothSides = hasSamplesIn(report, Split::training) && hasSamplesIn(report, Split::test);
    if (report.classes.size() > 1 && hasBothSides) {
        return {};
    }
    for (const DataWarning& warning : report.warnings) {
        // Samples that cannot be used are the likely cause, and their warning would be lost with the report.
        if (warning.kind == DataWarning::Kind::unusedSamples && warning.serious) {
            return error(GOSSIP_TEXT("Too few classes or samples are left in %1. %2"), {report.source, warning.text});
        }
    }
    if (report.classes.size() == 1 && report.layout.kind == SourceKind::table &&
        findGoodClass({report.classes.front().name}, {})) {
        return error(GOSSIP_TEXT("%1 has only good parts, but a table also needs rows of defective ones"),
                     {report.source});
    }
    if (report.classes.size() < 2) {
        return error(GOSSIP_TEXT("%1 has fewer than two classes with at least two samples each. Add samples of "
                                 "another class, or choose other folders or another column as the classes"),
                     {report.source});
    }
    return error(GOSSIP_TEXT("%1: no training or no test samples are left, because copies and the samples of one "
                             "part stay on one side of the split. Add samples of other parts"),
                 {report.source});
}

void countInSplit(ClassReport& counts, Split split)
{
    switch (split) {
    case Split::training:
        ++counts.training;
        break;
    case Split::validation:
        ++counts.validation;
        break;
    case Split::test:
        ++counts.test;
        break;
    case Split::excluded:
        break;
    }
}

/// Distributes the used samples over the splits of a new dataset, and counts them in the report.
Dataset collectSamples(ImportReport& report, const PartNumbers& parts)
{
    Dataset data;
    data.groupNames = report.sites;
    for (ClassReport& counts : report.classes) {
        data.classNames.push_back(counts.name);
        counts.bySite.resize(report.sites.size());
    }
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        Sample& sample = report.samples[i];
        if (!sample.isUsed()) {
            continue;
        }
        ClassReport& counts = report.classes[std::size_t(sample.label)];
        countInSplit(counts, sample.split);
        if (sample.split != Split::test) {
            data.import.sourceBytes += sample.bytes;
        }
        LabeledSamples& target = samplesIn(data, sample.split);
        sample.indexInSplit = target.count();
        target.labels.push_back(std::uint16_t(sample.label));
        // A study assigns its folds by the keys. See Sample for the difference between the two hashes.
        const std::uint64_t key = report.layout.kind == SourceKind::table ? sample.cellHash : sample.contentHash;
        target.origins.push_back({.name = sample.name, .content = sample.contentHash, .key = key, .part = parts[i]});
        const auto site = std::ranges::find(report.sites, sample.site);
        if (site != report.sites.end()) {
            target.groups.push_back(std::uint16_t(site - report.sites.begin()));
            ++counts.bySite[target.groups.back()];
        }
    }
    return data;
}

/// Numbers the parts that have several views, and sets the number of views of a complete part. That is the smallest
/// of the sites' medians, not counting sites with one view per part. A model warns about parts with fewer views,
/// so a larger number would warn about every part of some site. A number of 1 would turn off the grouping of views.
void collectViews(Dataset& data, const ImportReport& report)
{
    std::map<std::string_view, std::uint32_t> numbers;
    std::map<std::string_view, std::map<std::uint32_t, std::set<std::string_view>>> viewsBySite;
    for (const Sample& sample : report.samples) {
        if (sample.isUsed()) {
            const std::string& part = sample.viewOf.empty() ? sample.name : sample.viewOf;
            const std::uint32_t number = numbers.try_emplace(part, numbers.size()).first->second;
            samplesIn(data, sample.split).origins[sample.indexInSplit].viewOf = number;
            viewsBySite[sample.site][number].insert(sample.view);
        }
    }
    std::set<std::size_t> medians;
    for (const auto& [site, parts] : viewsBySite) {
        std::vector<std::size_t> counts;
        std::ranges::transform(parts, std::back_inserter(counts), [](const auto& part) { return part.second.size(); });
        std::ranges::sort(counts);
        medians.insert(counts[counts.size() / 2]);
    }
    const auto several = medians.upper_bound(1);
    data.import.views.count = several == medians.end() ? 1 : int(*several);
}

}  // namespace

LabeledSamples& samplesIn(Dataset& data, Split split)
{
    assert(split != Split::excluded);
    if (split == Split::training) {
        return data.train;
    }
    if (split == Split::validation) {
        return data.validation;
    }
    return data.test;
}

Result<Dataset> buildDataset(ImportReport& report, std::span<const SamplePair> similar, const DatasetSpec& spec,
                             const LoadProgress& progress)
{
    const std::unordered_set<std::string> excluded = excludedNames(*spec.import);
    GOSSIP_TRY(checkUsableSamples(report, excluded));
    if (spec.import->splitColumn == kNone) {  // This also declines a split that folders or the names of tables give.
        for (Sample& sample : report.samples) {
            sample.givenSplit.reset();
        }
    }
    const Answer keepsSimilar = spec.split.keepSimilarTogether;
    std::span<const SamplePair> keptTogether;
    if (keepsSimilar != Answer::no) {
        keptTogether = similar;
    }
    const PartNumbers parts = findParts(report.samples, keptTogether);
    GOSSIP_TRY(reportProgress(progress, 0.1));
    const bool hasGivenTest = splitReport(report, parts, spec.split);
    GOSSIP_TRY(reportProgress(progress, 0.6));
    for (Sample& sample : report.samples) {
        if (excluded.contains(sample.name)) {
            excludeSample(sample, GOSSIP_TEXT("excluded manually"));
        }
    }
    excludeLeakingCopies(report);
    GOSSIP_TRY(assignLabels(report, spec));
    applyLimit(report.samples, Split::training, spec.trainLimit, spec.split.seed);
    applyLimit(report.samples, Split::test, spec.testLimit, spec.split.seed);
    GOSSIP_TRY(checkSamplesRemain(report));
    GOSSIP_TRY(findSites(report));
    GOSSIP_TRY(reportProgress(progress, 0.8));
    Dataset data = collectSamples(report, parts);
    data.import.hasGivenTest = hasGivenTest;
    GOSSIP_TRY(chooseGoodClass(report, *spec.import));
    // Without a good class, no view is the worst, and the views of a part only share a split.
    if (!report.goodClass.empty() && std::ranges::any_of(report.samples, &Sample::isView)) {
        collectViews(data, report);
    }
    appendIfAny(report.warnings, findDividedParts(report.samples, parts));
    if (keepsSimilar == Answer::unanswered && !similar.empty()) {
        appendIfAny(report.questions, askAboutSimilarImages(report.samples, similar));
    }
    if (!hasGivenTest) {
        blockGuessesThatJoinAClass(report.questions, report.samples, parts);
    }
    return data;
}

}  // namespace gossip::datasets
