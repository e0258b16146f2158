// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/study/study_advice.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/core/text/key_hint.h"
#include "engine/report/study/sentences.h"
#include "engine/study/bootstrap.h"
#include "engine/study/more_detail.h"
#include "engine/study/study_headline.h"

#include <algorithm>
#include <optional>

namespace gossip::report {

namespace {

constexpr double kNotableError = 0.1;

/// A kind of defect that is clearly missed more often than the others.
struct WeakKind {
    KindResult kind;
    double missRateOfRest = 0.0;
};

/// Returns the weak kind with the most misses beyond those that the miss rate of the other kinds would give it.
std::optional<WeakKind> findWeakestKind(const Study& study)
{
    constexpr double kMinMisses = 5.0;
    const double allDefects = study.data.scoredDefects();
    const double allMisses = countMissedDefects(study, study.mainArm());
    // Defects of one part or lot are not independent, so the intervals use this share of them as their sample size.
    const double independentShare = study.data.scoredDefectiveParts() / allDefects;
    std::optional<WeakKind> weakest;
    double largestExcess = 0.0;
    for (const KindResult& kind : study.missesByKind(study.mainArm())) {
        const bool isOnlyKind = kind.tested >= allDefects;
        if (kind.missed < kMinMisses || isOnlyKind) {
            continue;
        }
        const double missRateOfRest = (allMisses - kind.missed) / (allDefects - kind.tested);
        const ConfidenceInterval missRate = wilsonInterval(kind.missed / kind.tested, independentShare * kind.tested);
        const bool isClearlyWeak = missRate.low > std::max(missRateOfRest, kNotableError);
        const double excess = kind.missed - missRateOfRest * kind.tested;
        if (isClearlyWeak && excess > largestExcess) {
            weakest = WeakKind{kind, missRateOfRest};
            largestExcess = excess;
        }
    }
    return weakest;
}

std::optional<LocalizedText> weakKindAdvice(const Study& study)
{
    const std::optional<WeakKind> weakest = findWeakestKind(study);
    if (!weakest) {
        return std::nullopt;
    }
    const KindResult& kind = weakest->kind;
    return LocalizedText{
        GOSSIP_TEXT("Check that the data show “%1” at all, since it misses %2 of %3, against %4 of the rest."),
        {kind.name, formatSampleCount(kind.missed), formatSampleCount(kind.tested),
         roundedPercent(weakest->missRateOfRest)}};
}

/// Names what is most likely to limit a model that makes many errors.
LocalizedText limitAdvice(const Study& study)
{
    if (const std::optional<Scenario> detailed = inMoreDetail(study)) {
        const ImportSpec& import = *detailed->dataset.import;
        const std::string size = "[" + std::to_string(import.height) + "," + std::to_string(import.width) + "]";
        return {GOSSIP_TEXT("Repeat the study in more detail%1. If defects occur in one area only, crop the images to "
                            "it, with “Crop…” in step 1%2."),
                {keyHint("dataset.import.size=" + size), keyHint("dataset.import.crop")}};
    }
    if (study.data.warnings.areImagesShrunk()) {
        return {
            GOSSIP_TEXT("Crop the images to the area that matters, with “Crop…” in step 1%1, and repeat the study."),
            {keyHint("dataset.import.crop")}};
    }
    if (const std::optional<LocalizedText> advice = weakKindAdvice(study)) {
        return *advice;
    }
    if (study.hasHeatMaps()) {
        return fixedSentence(GOSSIP_TEXT("Add more defects like those that it missed."));
    }
    if (study.isLinear() && study.data.isTable) {
        return fixedSentence(
            GOSSIP_TEXT("Repeat the study with a neural network, which also learns combinations of columns."));
    }
    return fixedSentence(GOSSIP_TEXT("Look at its mistakes, and check that the data show their cause."));
}

/// Advises five folds if a given split has kept enough defects from the test. The study must have a good class.
LocalizedText fewDefectsAdvice(const Study& study)
{
    const StudyData& data = study.data;
    double defectiveParts = 0.0;
    for (const SiteCounts& site : data.sites) {
        defectiveParts += data.defectsAmong(site.trainingParts) + data.defectsAmong(site.testParts);
    }
    const bool hasGivenSplit = data.folds == 1 && study.scenario.dataset.split.isInTimeOrder != Answer::yes;
    if (hasGivenSplit && defectiveParts >= kFewDefects) {
        return {
            GOSSIP_TEXT("The test set has too few defects to measure the misses. Repeat the study with “Test all in "
                        "five folds” in step 1%1."),
            {keyHint("dataset.import.split_column=(none)")}};
    }
    return fixedSentence(
        GOSSIP_TEXT("So few defects cannot measure the misses. Add more in Review, and repeat the study."));
}

bool isTodaysInspectionCheaper(const Study& study)
{
    const std::optional<double> today = todaysYearlyCost(study.prices);
    const std::optional<double> withModel = study.costAt(study.mainArm(), study.cheapestPoint(study.mainArm()));
    return today && withModel && *withModel > *today;
}

/// Tells the engineer what may improve the model, after the decision that is for management.
LocalizedText improvementAdvice(const Study& study)
{
    const std::optional<LocalizedText> advice = hasNotableError(study) ? limitAdvice(study) : weakKindAdvice(study);
    if (!advice) {
        return {};
    }
    return {GOSSIP_TEXT("To improve the model: %1"), {*advice}};
}

LocalizedText keepTodaysInspectionAdvice(const Study& study)
{
    Sentences sentences;
    sentences.add(GOSSIP_TEXT("Keep today’s inspection for now: in this estimate, it costs less."));
    sentences.add(improvementAdvice(study));
    return sentences.text();
}

/// Returns what must be done before a trial on the line is worth its month, or nothing if the model is ready.
LocalizedText improveFirstAdvice(const Study& study)
{
    constexpr double kNotableExcess = 0.04;  // Of the false alarms over those that the user has chosen.
    const double falseAlarms = study.overAllSites(study.mainArm(), study.defaultPoint()).falseAlarms;
    Sentences sentences;
    if (falseAlarms > study.falseAlarmRate + kNotableExcess) {
        sentences.add(GOSSIP_TEXT("Add good parts, since so few force a high rate of false alarms."));
    }
    if (hasNotableError(study)) {
        sentences.add(limitAdvice(study));
    }
    if (sentences.text().text.empty()) {
        return {};
    }
    return {GOSSIP_TEXT("Improve the model first. %1 Then try it beside today’s inspection for a month."),
            {sentences.text()}};
}

/// A few misses prove no weakness, but if they are all of one kind, the trial should look out for it.
LocalizedText onlyMissedKindAdvice(const Study& study)
{
    const std::vector<KindResult> kinds = study.missesByKind(study.mainArm());
    const auto isMissed = [](const KindResult& kind) { return kind.missed > 0.0; };
    if (!study.data.goodClass || kinds.size() < 2 || std::ranges::count_if(kinds, isMissed) != 1) {
        return {};
    }
    return {GOSSIP_TEXT("All its misses are “%1”, so keep a separate check for that."),
            {std::ranges::find_if(kinds, isMissed)->name}};
}

LocalizedText tryModelAdvice(const Study& study)
{
    Sentences sentences;
    if (study.data.isTable) {
        sentences.add(GOSSIP_TEXT("Try the model beside today’s inspection for a month."));
    } else {
        sentences.add(
            GOSSIP_TEXT("Try the model beside today’s inspection for a month, with “Watch a folder” in Review."));
    }
    sentences.add(GOSSIP_TEXT("Count the mistakes of both, and replace nothing before that."));
    if (findWeakestKind(study)) {
        sentences.add(improvementAdvice(study));
        return sentences.text();
    }
    if (study.hasHeatMaps()) {
        sentences.add(GOSSIP_TEXT("Check that the marks lie on real defects."));
    }
    sentences.add(onlyMissedKindAdvice(study));
    return sentences.text();
}

}  // namespace

bool hasNotableError(const Study& study)
{
    return study.arm(study.mainArm())->own.mean >= kNotableError;
}

LocalizedText studyNextStep(const Study& study)
{
    if (study.verdict == StudyVerdict::checkData) {
        return fixedSentence(GOSSIP_TEXT("Open the data, answer the question, and repeat the study."));
    }
    if (study.verdict == StudyVerdict::missesUnknown) {
        return fixedSentence(
            GOSSIP_TEXT("Check that the most unusual images are really good. To measure the misses, add "
                        "images of defects in Review, and repeat the study."));
    }
    if (study.data.goodClass && study.data.scoredDefects() < kFewDefects) {
        return fewDefectsAdvice(study);
    }
    if (isTodaysInspectionCheaper(study)) {
        return keepTodaysInspectionAdvice(study);
    }
    // "Them" are the untested kinds, with which gossipVerdict() ends.
    if (study.verdict == StudyVerdict::open && study.data.lacksConsent()) {
        return fixedSentence(
            GOSSIP_TEXT("To test them, repeat the study, and have every site agree that the others test its model."));
    }
    if (study.verdict == StudyVerdict::notUsable) {
        return {GOSSIP_TEXT("Do not use the model as it is. %1"), {improvementAdvice(study)}};
    }
    const LocalizedText improvement = improveFirstAdvice(study);
    return improvement.text.empty() ? tryModelAdvice(study) : improvement;
}

}  // namespace gossip::report
