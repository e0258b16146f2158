// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/predicted_samples.h"

#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/study/stored_file.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace gossip {

namespace {

constexpr std::size_t kMaxReviewFileBytes = 2'000'000'000;

bool hasAnswerAndLabel(const PredictedSample& sample)
{
    return !sample.answer.empty() && !sample.label.empty();
}

PartOutcome outcomeOfPart(const PredictedSample& worstView, bool isDefective, const std::string& goodClass)
{
    using enum PartOutcome::Kind;
    // Without a good class, a right answer takes the place of a rejection.
    const bool isRejected = goodClass.empty() ? worstView.answer == worstView.label : worstView.answer != goodClass;
    const double margin = std::abs(worstView.score - worstView.threshold);
    if (isDefective) {
        if (isRejected) {
            return {.kind = found, .wrongness = -margin};
        }
        return {.kind = missed, .wrongness = margin};
    }
    if (isRejected) {
        return {.kind = falseAlarm, .wrongness = margin};
    }
    return {.kind = passed, .wrongness = -margin};
}

}  // namespace

void PredictedSample::serialize(Archive& archive)
{
    archive(name, source, content, site, part, label, answer, score, threshold, heat, values, warning.text);
    archive.bounded(fold, -1, kStudyFolds - 1);
    archive.sequence(warning.arguments, [&archive](TextArgument& each) { archive(each.text, each.isTranslatable); });
}

void PredictedSamples::serialize(Archive& archive)
{
    std::string json = toJson(preprocessing);
    archive(json, samples);
    if (archive.isLoading()) {
        const std::optional<Preprocessing> stored = parsePreprocessing(json);
        archive.require(stored.has_value());
        preprocessing = stored.value_or(Preprocessing());
    }
}

std::string goodClassOf(const StudyData& data)
{
    return data.goodClass ? data.classes[std::size_t(*data.goodClass)] : std::string();
}

std::vector<PartOutcome> outcomesOf(std::span<const PredictedSample> samples, const std::string& goodClass)
{
    std::map<std::uint64_t, const PredictedSample*> worstViews;
    std::set<std::uint64_t> defective;
    for (const PredictedSample& each : samples) {
        if (!hasAnswerAndLabel(each)) {
            continue;
        }
        const PredictedSample*& worst = worstViews[each.part];
        if (worst == nullptr || each.score > worst->score) {
            worst = &each;
        }
        if (each.label != goodClass) {
            defective.insert(each.part);
        }
    }
    std::vector<PartOutcome> outcomes(samples.size());
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (hasAnswerAndLabel(samples[i])) {
            const std::uint64_t part = samples[i].part;
            outcomes[i] = outcomeOfPart(*worstViews[part], defective.contains(part), goodClass);
        }
    }
    return outcomes;
}

RepeatComparison::Counts countMistakes(std::span<const PredictedSample> samples, const std::string& goodClass)
{
    using enum PartOutcome::Kind;
    const std::vector<PartOutcome> outcomes = outcomesOf(samples, goodClass);
    std::map<PartOutcome::Kind, std::set<std::uint64_t>> parts;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        parts[outcomes[i].kind].insert(samples[i].part);
    }
    const auto count = [&parts](PartOutcome::Kind kind) { return std::uint32_t(parts[kind].size()); };
    return {.defects = count(missed) + count(found),
            .missed = count(missed),
            .good = count(falseAlarm) + count(passed),
            .falseAlarms = count(falseAlarm)};
}

std::optional<RepeatComparison> comparePredictions(std::span<const PredictedSample> before,
                                                   std::span<const PredictedSample> after, const std::string& goodClass)
{
    std::map<std::uint64_t, const PredictedSample*> earlier;
    for (const PredictedSample& each : before) {
        if (!each.answer.empty()) {
            earlier.emplace(each.content, &each);
        }
    }
    std::vector<PredictedSample> then;
    std::vector<PredictedSample> now;
    for (const PredictedSample& each : after) {
        if (!each.answer.empty() && earlier.contains(each.content)) {
            now.push_back(each);
            then.push_back(*earlier[each.content]);
            // Both studies are counted with the corrected labels. Users mostly correct the samples that a model got
            // wrong, so the corrections alone would otherwise look like a better model.
            then.back().label = each.label;
            then.back().part = each.part;
        }
    }
    if (now.empty()) {
        return std::nullopt;
    }
    return RepeatComparison{.before = countMistakes(then, goodClass), .after = countMistakes(now, goodClass)};
}

LocalizedText correctionsText(const CorrectionCounts& counts)
{
    LocalizedText all;
    const auto append = [&all](const char* text, std::uint32_t count) {
        if (count == 0) {
            return;
        }
        const LocalizedText sentence{text, {formatCount(count)}};
        all = all.text.empty() ? sentence : LocalizedText{GOSSIP_TEXT("%1 %2"), {all, sentence}};
    };
    append(GOSSIP_TEXT("Labels changed: %1."), counts.changed);
    append(GOSSIP_TEXT("Left out: %1."), counts.leftOut);
    append(GOSSIP_TEXT("New images confirmed: %1."), counts.added);
    return all;
}

Scenario withCorrectionsOf(Scenario scenario, const Study& study, const std::string& folder)
{
    ImportSpec& import = *scenario.dataset.import;
    import.corrections = absolutePath(folder + study::kCorrectionsFile, ".");
    // If the study had good images only, their class need not have a name that tells it from the added defects.
    const bool hasSameClasses = import.classes == study.scenario.dataset.import->classes;
    if (import.goodClass.empty() && hasSameClasses) {
        import.goodClass = goodClassOf(study.data);
    }
    return scenario;
}

Result<PredictedSamples> study::readPredictedSamples(const std::string& path)
{
    return readArchiveFile<PredictedSamples>(path, kMaxReviewFileBytes);
}

Result<void> study::takeOverCorrections(Scenario& scenario, const std::string& folder)
{
    std::string& list = scenario.dataset.import->corrections;
    const std::optional<std::string> text = platform::readFile(list, kMaxReviewFileBytes);
    if (!text) {
        return error(GOSSIP_TEXT("%1: %2"), {list, translatable(GOSSIP_TEXT("it no longer exists"))});
    }
    const std::string earlier = std::filesystem::absolute(list).parent_path().string();
    GOSSIP_TRY_ASSIGN(PredictedSamples before, readPredictedSamples(earlier + kPredictionsFile));
    GOSSIP_TRY_ASSIGN(PredictedSamples added, readPredictedSamples(earlier + kNewImagesFile));
    std::ranges::move(added.samples, std::back_inserter(before.samples));
    for (PredictedSample& each : before.samples) {  // The comparison needs only the answers.
        each.heat.clear();
        each.values.clear();
    }
    list = absolutePath(folder + kCorrectionsFile, ".");
    GOSSIP_TRY(platform::writeFileAtomically(folder + kEarlierPredictionsFile, toBytes(before)));
    return platform::writeFileAtomically(list, *text);
}

}  // namespace gossip
