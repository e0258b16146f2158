// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/judged_samples.h"

#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/text/format.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace gossip {

namespace {

constexpr std::size_t kMaxReviewFileBytes = 2'000'000'000;

}  // namespace

void JudgedSample::serialize(Archive& archive)
{
    archive(name, source, content, site, part, label, answer, score, threshold, heat, values, warning.text);
    archive.bounded(fold, -1, kStudyFolds - 1);
    archive.sequence(warning.arguments, [&archive](TextArgument& each) { archive(each.text, each.isTranslatable); });
}

std::string goodClassOf(const StudyData& data)
{
    return data.goodClass ? data.classes[std::size_t(*data.goodClass)] : std::string();
}

std::vector<PartOutcome> outcomesOf(std::span<const JudgedSample> samples, const std::string& goodClass)
{
    using enum PartOutcome::Kind;
    const auto isKnown = [](const JudgedSample& each) { return !each.answer.empty() && !each.label.empty(); };
    std::map<std::uint64_t, const JudgedSample*> worstViews;
    std::set<std::uint64_t> defective;
    for (const JudgedSample& each : samples) {
        if (isKnown(each)) {
            const JudgedSample*& worst = worstViews.try_emplace(each.part, &each).first->second;
            worst = each.score > worst->score ? &each : worst;
            if (each.label != goodClass) {
                defective.insert(each.part);
            }
        }
    }
    std::vector<PartOutcome> outcomes(samples.size());
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (isKnown(samples[i])) {
            const JudgedSample& worst = *worstViews[samples[i].part];
            const bool isHit = goodClass.empty() ? worst.answer == worst.label : worst.answer != goodClass;
            const double margin = std::abs(worst.score - worst.threshold);
            outcomes[i] = defective.contains(worst.part) ? PartOutcome{isHit ? found : missed, isHit ? -margin : margin}
                          : isHit                        ? PartOutcome{falseAlarm, margin}
                                                         : PartOutcome{passed, -margin};
        }
    }
    return outcomes;
}

RepeatComparison::Counts countMistakes(std::span<const JudgedSample> samples, const std::string& goodClass)
{
    using enum PartOutcome::Kind;
    const std::vector<PartOutcome> outcomes = outcomesOf(samples, goodClass);
    std::map<PartOutcome::Kind, std::set<std::uint64_t>> parts;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        parts[outcomes[i].kind].insert(samples[i].part);
    }
    const auto count = [&parts](PartOutcome::Kind kind) { return std::uint32_t(parts[kind].size()); };
    return {count(missed) + count(found), count(missed), count(falseAlarm) + count(passed), count(falseAlarm)};
}

std::optional<RepeatComparison> compareJudgments(std::span<const JudgedSample> before,
                                                 std::span<const JudgedSample> after, const std::string& goodClass)
{
    std::map<std::uint64_t, const JudgedSample*> earlier;
    for (const JudgedSample& each : before) {
        if (!each.answer.empty()) {
            earlier.emplace(each.content, &each);
        }
    }
    std::vector<JudgedSample> then;
    std::vector<JudgedSample> now;
    for (const JudgedSample& each : after) {
        if (!each.answer.empty() && earlier.contains(each.content)) {
            now.push_back(each);
            then.push_back(*earlier[each.content]);
            std::tie(then.back().label, then.back().part) = std::tie(each.label, each.part);
        }
    }
    return now.empty() ? std::nullopt
                       : std::optional(RepeatComparison{countMistakes(then, goodClass), countMistakes(now, goodClass)});
}

LocalizedText correctionsText(const CorrectionCounts& counts)
{
    LocalizedText all;
    for (const auto& [text, count] : {std::pair(GOSSIP_TEXT("Labels changed: %1."), counts.changed),
                                      {GOSSIP_TEXT("Left out: %1."), counts.leftOut},
                                      {GOSSIP_TEXT("New images confirmed: %1."), counts.added}}) {
        const LocalizedText next{text, {formatCount(count)}};
        all = count == 0 ? all : all.text.empty() ? next : LocalizedText{GOSSIP_TEXT("%1 %2"), {all, next}};
    }
    return all;
}

Scenario withCorrectionsOf(Scenario scenario, const Study& study, const std::string& folder)
{
    ImportSpec& import = scenario.dataset.import;
    import.corrections = absolutePath(folder + study::kCorrectionsFile, ".");
    // If the study had good images only, their class need not have a name that tells it from the added defects.
    const bool hasSameClasses = import.classes == study.scenario.dataset.import.classes;
    if (import.goodClass.empty() && hasSameClasses) {
        import.goodClass = goodClassOf(study.data);
    }
    return scenario;
}

JudgedSamples study::readJudgedSamples(const std::string& path)
{
    return fromBytes<JudgedSamples>(platform::readFile(path, kMaxReviewFileBytes).value_or(""))
        .value_or(JudgedSamples());
}

Result<void> study::takeOverCorrections(Scenario& scenario, const std::string& folder)
{
    std::string& list = scenario.dataset.import.corrections;
    const std::optional<std::string> text = platform::readFile(list, kMaxReviewFileBytes);
    if (!text) {
        return error(GOSSIP_TEXT("%1: %2"), {list, translatable(GOSSIP_TEXT("it no longer exists"))});
    }
    const std::string earlier = std::filesystem::absolute(list).parent_path().string();
    JudgedSamples before = readJudgedSamples(earlier + kJudgedFile);
    std::ranges::move(readJudgedSamples(earlier + kNewImagesFile).samples, std::back_inserter(before.samples));
    std::ranges::for_each(before.samples, [](JudgedSample& each) { each.heat = each.values = {}; });
    list = absolutePath(folder + kCorrectionsFile, ".");
    GOSSIP_TRY(platform::writeFileAtomically(folder + kJudgedBeforeFile, toBytes(before)));
    return platform::writeFileAtomically(list, *text);
}

}  // namespace gossip
