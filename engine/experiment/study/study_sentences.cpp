// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/study/study_sentences.h"

#include "experiment/study/measurement.h"

#include <gossip/backbone/pretrained.h>
#include <gossip/core/format.h>
#include <gossip/experiment/study_page.h>
#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/scenario/model_label.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <string>

namespace gossip {

namespace {

using StudyStatus = StudyArmResult::Status;

/// Half of the least that an import proposes.
constexpr std::uint64_t kShortTrainingStepsPerSite = 500;
constexpr std::size_t kMaxPageDataWarnings = 2;
constexpr double kWorthwhileGain = 0.05;  ///< In the score, which runs from 0 to 1.

TextArgument studyMetricName(const Study& study)
{
    return translatable(metricName(study.scenario.evaluation.metric));
}

std::string armScoreText(const Study& study, StudyArm arm)
{
    return study.arm(arm).status == StudyStatus::diverged ? "–" : formatPercent(study.arm(arm).score.mean);
}

/// Returns the name of the metric, followed by the scores in the order of the arms.
std::vector<TextArgument> allScores(const Study& study)
{
    return {studyMetricName(study), armScoreText(study, StudyArm::local), armScoreText(study, StudyArm::gossip),
            armScoreText(study, StudyArm::centralized)};
}

std::string signedPoints(double share)
{
    const std::string points = formatPercentagePoints(std::abs(share));
    return points == formatPercentagePoints(0.0) ? points : (share < 0.0 ? "−" : "+") + points;
}

/// Returns the mean and the bounds of a difference that has an interval, in percentage points.
std::vector<TextArgument> pointsWithBounds(const Difference& difference)
{
    return {signedPoints(difference.mean), signedPoints(difference.interval->low),
            signedPoints(difference.interval->high)};
}

/// Like pointsWithBounds(), without signs, for a difference that is clearly positive.
std::vector<TextArgument> gainWithBounds(const Difference& gain)
{
    return {formatPercentagePoints(gain.mean), formatPercentagePoints(gain.interval->low),
            formatPercentagePoints(gain.interval->high)};
}

std::uint64_t totalOf(const std::vector<std::uint64_t>& counts)
{
    return std::accumulate(counts.begin(), counts.end(), std::uint64_t(0));
}

PieceCounts piecesOf(const std::vector<std::uint64_t>& counts, int goodClass)
{
    const std::uint64_t good = counts[std::size_t(goodClass)];
    return {totalOf(counts) - good, good};
}

bool hasEnoughSeeds(const Study& study)
{
    return int(study.seeds.size()) >= kMinSeedsForClaim;
}

/// Returns the steps of one training, summed over the sites.
std::uint64_t trainingSteps(const Study& study)
{
    const StopSpec& stop = study.scenario.stop;
    if (stop.epochs <= 0.0) {
        return stop.steps;
    }
    double samples = 0.0;
    for (const std::vector<std::uint64_t>& counts : study.data.training) {
        samples += double(totalOf(counts));
    }
    const auto steps = std::uint64_t(std::ceil(stop.epochs * samples / study.scenario.training.batch));
    return stop.steps > 0 ? std::min(steps, stop.steps) : steps;
}

/// Returns true if centralized training is recommended although gossip had no more misses and no more false alarms.
bool leadsOnlyInKindsOfDefects(const Study& study)
{
    const StudyArmResult& gossip = study.arm(StudyArm::gossip);
    const StudyArmResult& centralized = study.arm(StudyArm::centralized);
    return study.recommendation == StudyRecommendation::centralized && study::scoresKindsOfDefects(study) &&
           gossip.status == StudyStatus::learned && gossip.missRate->mean <= centralized.missRate->mean &&
           gossip.falseAlarmRate.mean <= centralized.falseAlarmRate.mean;
}

LocalizedText gossipHeadline(const Study& study)
{
    const StudyArmResult& local = study.arm(StudyArm::local);
    const StudyArmResult& gossip = study.arm(StudyArm::gossip);
    const bool isTable = study.data.isTable;
    if (!study.missRateChange || !study.missRateChange->isSignificant) {
        return {isTable ? GOSSIP_TEXT("Training together raises the %1 from %2 to %3, and no record leaves its site.")
                        : GOSSIP_TEXT("Training together raises the %1 from %2 to %3, and no image leaves its site."),
                {studyMetricName(study), formatPercent(local.score.mean), formatPercent(gossip.score.mean)}};
    }
    std::vector<TextArgument> rates{formatPercent(local.missRate->mean), formatPercent(gossip.missRate->mean)};
    if (study.usesCheapestThreshold) {  // Fewer misses may then have been bought with more false alarms.
        rates.insert(rates.end(),
                     {formatPercent(local.falseAlarmRate.mean), formatPercent(gossip.falseAlarmRate.mean)});
        return {
            GOSSIP_TEXT("Training together cuts missed defects from %1 to %2, while false alarms go from %3 to %4."),
            rates};
    }
    return {isTable ? GOSSIP_TEXT("Training together cuts missed defects from %1 to %2, and no record leaves its site.")
                    : GOSSIP_TEXT("Training together cuts missed defects from %1 to %2, and no image leaves its site."),
            rates};
}

/// Returns a sentence whose arguments are a clear gain with its bounds, and the name of the metric.
LocalizedText gainSentence(const char* text, const Difference& gain, const Study& study)
{
    LocalizedText sentence{text, gainWithBounds(gain)};
    sentence.arguments.push_back(studyMetricName(study));
    return sentence;
}

std::vector<LocalizedText> gossipRecommendation(const Study& study)
{
    return {
        gainSentence(
            GOSSIP_TEXT("Gossip is recommended: its %4 is %1 points (%2 to %3) higher than with local-only training."),
            study.gossipOverLocal, study),
        {GOSSIP_TEXT("Next, try the exported model on newly collected samples from every site."), {}}};
}

std::vector<LocalizedText> centralizedRecommendation(const Study& study)
{
    std::vector<LocalizedText> sentences{
        {study.data.isTable
             ? GOSSIP_TEXT("Centralized training is recommended, but the records must then leave their sites.")
             : GOSSIP_TEXT("Centralized training is recommended, but the images must then leave their sites."),
         {}}};
    if (study.arm(StudyArm::gossip).status == StudyStatus::learned && isClearGain(study.gossipOverLocal)) {
        sentences.push_back(gainSentence(
            GOSSIP_TEXT(
                "If the data must stay on site, gossip still beats local-only training by %1 points (%2 to %3) in %4."),
            study.gossipOverLocal, study));
    } else {
        sentences.push_back({GOSSIP_TEXT("Next, find out whether the data may leave the sites."), {}});
    }
    return sentences;
}

std::vector<LocalizedText> inconclusiveRecommendation(const Study& study)
{
    if (hasEnoughSeeds(study)) {
        return {{GOSSIP_TEXT("No method can be recommended on this evidence."), {}},
                {GOSSIP_TEXT("Next, repeat the study with more data or more seeds."), {}}};
    }
    return {{GOSSIP_TEXT("With fewer than three seeds the run-to-run variance is unknown, so there is no "
                         "recommendation."),
             {}},
            {study.isComplete || int(study.plannedSeeds) < kMinSeedsForClaim
                 ? GOSSIP_TEXT("Next, repeat the study with three seeds.")
                 : GOSSIP_TEXT("A recommendation will follow when the study is complete."),
             {}}};
}

std::vector<LocalizedText> methodRecommendation(const Study& study)
{
    switch (study.recommendation) {
    case StudyRecommendation::gossip:
        return gossipRecommendation(study);
    case StudyRecommendation::local:
        return {{GOSSIP_TEXT("Local-only training is recommended: gossip differs from it by %1 points (%2 to %3), "
                             "which is no clear gain."),
                 pointsWithBounds(study.gossipOverLocal)},
                {GOSSIP_TEXT("Repeat the study when there are more data, or new kinds of samples at some sites."), {}}};
    case StudyRecommendation::centralized:
        return centralizedRecommendation(study);
    case StudyRecommendation::notLearned:
        return {{GOSSIP_TEXT("Do not use any of these models."), {}},
                {GOSSIP_TEXT("Check that the labels are correct and the classes are distinguishable in the data, and "
                             "collect more samples."),
                 {}}};
    case StudyRecommendation::inconclusive:
        break;
    }
    return inconclusiveRecommendation(study);
}

/// Requires that the difference has an interval.
LocalizedText centralizedComparison(const Study& study)
{
    return {study.centralizedOverGossip.isSignificant
                ? GOSSIP_TEXT("Centralized training differs from gossip by %1 points (%2 to %3).")
                : GOSSIP_TEXT(
                      "Centralized training differs from gossip by %1 points (%2 to %3), which is not significant."),
            pointsWithBounds(study.centralizedOverGossip)};
}

void addArmWarnings(const Study& study, std::vector<LocalizedText>& sentences)
{
    for (const StudyArm arm : kStudyArms) {
        const TextArgument label = translatable(study::armLabel(arm));
        if (study.arm(arm).status == StudyStatus::diverged) {
            sentences.push_back({GOSSIP_TEXT("“%1” has no result, because its training diverged."), {label}});
        } else if (study.arm(arm).status == StudyStatus::notLearned &&
                   study.recommendation != StudyRecommendation::notLearned) {
            sentences.push_back({GOSSIP_TEXT("“%1” did not learn: it is no better than guessing."), {label}});
        }
    }
}

void addKnownClassesWarning(const Study& study, std::vector<LocalizedText>& sentences)
{
    const std::optional<double>& alone = study.arm(StudyArm::local).onKnownClasses;
    const std::optional<double>& gossip = study.arm(StudyArm::gossip).onKnownClasses;
    if (!alone) {
        return;
    }
    if (gossip && (study.hasMissRates ? *alone < *gossip : *alone > *gossip)) {
        sentences.push_back(
            {study.hasMissRates
                 ? GOSSIP_TEXT("The test includes kinds of defects that some sites have never seen. Of the kinds that "
                               "they have seen, the sites missed fewer alone (%1) than with gossip (%2).")
                 : GOSSIP_TEXT("The test includes classes that some sites have never seen. On the classes that they "
                               "have seen, the sites did better alone (%1) than with gossip (%2)."),
             {formatPercent(*alone), formatPercent(*gossip)}});
    } else {
        sentences.push_back({GOSSIP_TEXT("The test includes classes that some sites have never seen. A site where "
                                         "those classes never occur may do as well alone."),
                             {}});
    }
}

/// The recommendation follows the score, which counts every confusion alike. The user's costs may tell another story.
void addTradeOffWarning(const Study& study, std::vector<LocalizedText>& sentences)
{
    const std::optional<StudyArm> recommended = study::recommendedArm(study.recommendation);
    if (!recommended || leadsOnlyInKindsOfDefects(study)) {  // The headline then says it.
        return;
    }
    const bool hasCosts = study.arm(*recommended).yearlyCost.has_value();
    const auto lossOf = [&](StudyArm arm) {
        return (hasCosts ? study.arm(arm).yearlyCost : study.arm(arm).missRate)->mean;
    };
    // The arms are ordered by effort, and only one that takes less effort is a reason to hesitate.
    for (const StudyArm arm : kStudyArms) {
        if (arm < *recommended && study.arm(arm).status == StudyStatus::learned && lossOf(arm) < lossOf(*recommended)) {
            sentences.push_back(
                {hasCosts
                     ? GOSSIP_TEXT(
                           "The recommendation is based on the %1. “%2” had the lower cost, possibly by chance.")
                     : GOSSIP_TEXT(
                           "The recommendation is based on the %1. “%2” missed fewer defects, possibly by chance."),
                 {studyMetricName(study), translatable(study::armLabel(arm))}});
            return;
        }
    }
}

void addDataWarnings(const Study& study, std::vector<LocalizedText>& sentences)
{
    const std::vector<LocalizedText>& all = study.data.warnings;
    std::copy_n(all.begin(), std::min(all.size(), kMaxPageDataWarnings), std::back_inserter(sentences));
    if (all.size() > kMaxPageDataWarnings) {
        sentences.push_back({GOSSIP_TEXT("Read the warnings about the data (%1) before relying on these numbers."),
                             {std::to_string(all.size())}});
    }
}

std::optional<Estimate> recommendedCost(const Study& study)
{
    const std::optional<StudyArm> arm = study::recommendedArm(study.recommendation);
    return arm ? study.arm(*arm).yearlyCost : std::nullopt;
}

void addInspectionWarnings(const Study& study, std::vector<LocalizedText>& sentences)
{
    const std::optional<double> today = todaysYearlyCost(study.prices);
    if (const std::optional<Estimate> cost = recommendedCost(study);
        today && cost && cost->interval && cost->mean <= *today && *today <= cost->interval->high) {
        sentences.push_back({GOSSIP_TEXT("A saving is not yet certain: with %1 defects in the test data, the range of "
                                         "the estimated cost still includes today's cost."),
                             {formatCount(piecesOf(study.data.test, *study.data.goodClass).defects)}});
    }
    addTradeOffWarning(study, sentences);
    if (study.recommendation == StudyRecommendation::inconclusive && study.missRateChange->isSignificant) {
        sentences.push_back(
            {GOSSIP_TEXT("Gossip changes the miss rate by %1 points (%2 to %3) compared with local-only training."),
             pointsWithBounds(*study.missRateChange)});
    }
    if (study.recommendation == StudyRecommendation::gossip && !study.missRateChange->isSignificant) {
        sentences.push_back(
            {GOSSIP_TEXT(
                 "The difference in missed defects between gossip and local-only training could be due to chance."),
             {}});
    }
    const auto missesMoreThanToday = [&study](const StudyArmResult& arm) {
        return !arm.missRate || arm.missRate->mean > *study.prices.todaysMissRate;
    };
    if (study.prices.todaysMissRate && std::ranges::all_of(study.arms, missesMoreThanToday)) {
        sentences.push_back(
            {GOSSIP_TEXT("In this test, every method missed more defects than today's inspection (%1)."),
             {formatCompactPercent(*study.prices.todaysMissRate)}});
    }
}

LocalizedText differenceSentence(const TextArgument& what, StudyArm first, StudyArm second,
                                 const Difference& difference)
{
    LocalizedText sentence{
        difference.isSignificant
            ? GOSSIP_TEXT("“%1” minus “%2” in %3: %4 points (95 % interval %5 to %6, %7 seeds); significant.")
            : GOSSIP_TEXT("“%1” minus “%2” in %3: %4 points (95 % interval %5 to %6, %7 seeds); not significant."),
        {translatable(study::armLabel(first)), translatable(study::armLabel(second)), what}};
    std::ranges::copy(pointsWithBounds(difference), std::back_inserter(sentence.arguments));
    sentence.arguments.emplace_back(std::to_string(difference.count));
    return sentence;
}

void addTuningEvidence(const Study& study, std::vector<LocalizedText>& sentences)
{
    if (!study.isTuned) {
        sentences.push_back({study.learningRates.empty()
                                 ? GOSSIP_TEXT("The learning rates were not tuned, because there are too few samples "
                                               "for a validation set.")
                                 : GOSSIP_TEXT("The learning rates have not been tuned yet."),
                             {}});
        return;
    }
    std::vector<double> rates = study.learningRates;
    std::ranges::sort(rates);
    std::string grid;
    for (const double rate : rates) {
        grid += (grid.empty() ? "" : ", ") + formatShortest(rate);
    }
    LocalizedText tuning{
        GOSSIP_TEXT("With the first seed, each method tried the learning rates %1 on %2 validation samples. The best "
                    "was %3 for local-only, %4 for gossip and %5 for centralized training."),
        {grid, formatCount(totalOf(study.data.validation))}};
    for (const StudyArmResult& arm : study.arms) {
        tuning.arguments.emplace_back(formatShortest(arm.scenario.training.learningRate));
    }
    sentences.push_back(std::move(tuning));
    const auto isAtEdge = [&rates](const StudyArmResult& arm) {
        return arm.scenario.training.learningRate == rates.front() ||
               arm.scenario.training.learningRate == rates.back();
    };
    if (std::ranges::any_of(study.arms, isAtEdge)) {
        sentences.push_back(
            {GOSSIP_TEXT("Where the best rate is at an end of this range, a rate beyond it may be better still."), {}});
    }
}

LocalizedText modelNote(const ModelSpec& model)
{
    if (model.backbone.empty()) {
        return {GOSSIP_TEXT("Model: %1."), {trainedLayersLabel(model)}};
    }
    return {GOSSIP_TEXT("Model: %1 (pretrained) + %2. Only the head is trained and exchanged, and the times exclude "
                        "computing the features."),
            {backboneLabel(model.backbone), trainedLayersLabel(model)}};
}

}  // namespace

const char* study::armLabel(StudyArm arm)
{
    return arm == StudyArm::local    ? GOSSIP_TEXT("Local only")
           : arm == StudyArm::gossip ? GOSSIP_TEXT("Gossip")
                                     : GOSSIP_TEXT("Centralized");
}

std::optional<StudyArm> study::recommendedArm(StudyRecommendation recommendation)
{
    switch (recommendation) {
    case StudyRecommendation::gossip:
        return StudyArm::gossip;
    case StudyRecommendation::local:
        return StudyArm::local;
    case StudyRecommendation::centralized:
        return StudyArm::centralized;
    case StudyRecommendation::inconclusive:
    case StudyRecommendation::notLearned:
        break;
    }
    return std::nullopt;
}

bool study::scoresKindsOfDefects(const Study& study)
{
    return study.hasMissRates && study.data.classes.size() > 2;
}

LocalizedText study::headline(const Study& study)
{
    switch (study.recommendation) {
    case StudyRecommendation::gossip:
        return gossipHeadline(study);
    case StudyRecommendation::local:
        return {GOSSIP_TEXT("Training together shows no clear gain in %1."), {studyMetricName(study)}};
    case StudyRecommendation::centralized:
        if (leadsOnlyInKindsOfDefects(study)) {
            return {GOSSIP_TEXT("Centralized training is best at naming the kind of defect, but gossip did as well at "
                                "telling good from defective."),
                    {}};
        }
        return {GOSSIP_TEXT("Centralized training has the highest %1."), {studyMetricName(study)}};
    case StudyRecommendation::notLearned:
        return {GOSSIP_TEXT("No method learned to tell the classes apart better than guessing."), {}};
    case StudyRecommendation::inconclusive:
        break;
    }
    if (hasEnoughSeeds(study)) {
        return {GOSSIP_TEXT("The result is inconclusive."), {}};
    }
    return {GOSSIP_TEXT("First result: the %1 is %2 alone, %3 with gossip and %4 centralized."), allScores(study)};
}

std::vector<LocalizedText> study::recommendation(const Study& study)
{
    std::vector<LocalizedText> sentences = methodRecommendation(study);
    const std::optional<double> today = todaysYearlyCost(study.prices);
    if (const std::optional<Estimate> cost = recommendedCost(study); today && cost && cost->mean > *today) {
        // This matters more than the next step, and takes its place.
        sentences.back() = {GOSSIP_TEXT("Do not replace today's inspection yet: in this estimate, it costs less."), {}};
    }
    return sentences;
}

std::vector<LocalizedText> study::warnings(const Study& study)
{
    std::vector<LocalizedText> sentences;
    if (!study.isTuned && !study.learningRates.empty()) {
        sentences.push_back(
            {GOSSIP_TEXT("The learning rates have not been tuned yet, so the numbers may still change a lot."), {}});
    } else if (!study.isComplete) {
        sentences.push_back(
            {GOSSIP_TEXT("The study is not complete (%1 of %2 seeds), so the numbers may still change."),
             {std::to_string(study.seeds.size()), std::to_string(study.plannedSeeds)}});
    }
    std::ranges::copy(study.initialModelWarnings, std::back_inserter(sentences));
    if (!study.scenario.model.init.empty()) {
        sentences.push_back(
            {GOSSIP_TEXT(
                 "Every method started from an already trained model (model.init), which makes their differences "
                 "smaller. If that model has seen any of the test samples, all results are too good."),
             {}});
    }
    if (study.recommendation == StudyRecommendation::local && study.gossipOverLocal.interval->high >= kWorthwhileGain) {
        sentences.push_back(
            {GOSSIP_TEXT("With %1 test samples and %2 seeds, the study cannot rule out a large gain from gossip."),
             {formatCount(totalOf(study.data.test)), std::to_string(study.seeds.size())}});
    }
    addArmWarnings(study, sentences);
    addDataWarnings(study, sentences);
    if (const std::uint64_t steps = trainingSteps(study);
        steps < kShortTrainingStepsPerSite * study.data.sites.size()) {
        sentences.push_back({GOSSIP_TEXT("Training was short (%1 steps). Longer training may change the conclusion."),
                             {formatCount(steps)}});
    }
    if (study.recommendation == StudyRecommendation::gossip && isClearGain(study.centralizedOverGossip)) {
        sentences.push_back(centralizedComparison(study));
    }
    addKnownClassesWarning(study, sentences);
    if (study.hasMissRates) {
        addInspectionWarnings(study, sentences);
    }
    const double upload = study.arm(StudyArm::centralized).bytesSent;
    if (const double models = study.arm(StudyArm::gossip).bytesSent;
        upload > 0.0 && upload < models && study.recommendation != StudyRecommendation::centralized) {
        sentences.push_back({study.data.isTable
                                 ? GOSSIP_TEXT("Uploading the records (%1) would take less traffic than gossip (%2).")
                                 : GOSSIP_TEXT("Uploading the images (%1) would take less traffic than gossip (%2)."),
                             {formatBytes(upload), formatBytes(models)}});
    }
    if (study.data.hasSimulatedSites) {
        sentences.push_back({GOSSIP_TEXT("The data were divided among %1 simulated sites. Real sites can give another "
                                         "result."),
                             {std::to_string(study.data.sites.size())}});
    }
    return sentences;
}

std::vector<LocalizedText> study::notes(const Study& study)
{
    std::vector<LocalizedText> sentences{
        modelNote(study.scenario.model),
        {GOSSIP_TEXT("Every model was tested on the same %1 samples from all sites, which the study did not train on. "
                     "“Local only” is the mean over the sites."),
         {formatCount(totalOf(study.data.test))}}};
    if (const PretrainedBackbone* backbone = findPretrainedBackbone(study.scenario.model.backbone)) {
        sentences.insert(sentences.begin() + 1, {backbone->licenseNote, {}});
    }
    if (hasEnoughSeeds(study)) {
        sentences.push_back(
            {GOSSIP_TEXT("Values are means over %1 seeds, with 95 % intervals in parentheses that cover "
                         "the seeds and the choice of test samples."),
             {std::to_string(study.seeds.size())}});
    }
    // If centralized training beats the recommended gossip, the comparison is among the warnings instead.
    if (study.centralizedOverGossip.interval &&
        (study.recommendation == StudyRecommendation::centralized ||
         (study.recommendation == StudyRecommendation::gossip && !isClearGain(study.centralizedOverGossip)))) {
        sentences.push_back(centralizedComparison(study));
    }
    if (study.scenario.network.bandwidthMbps <= 0.0) {
        sentences.push_back(
            {GOSSIP_TEXT(
                 "The training time assumes that a PC takes %1 ms per %2 samples, and no time for sending data."),
             {formatShortest(study.scenario.workers.stepMs), std::to_string(study.scenario.training.batch)}});
    }
    if (!study.hasMissRates) {
        return sentences;
    }
    const PieceCounts test = piecesOf(study.data.test, *study.data.goodClass);
    if (study.usesCheapestThreshold) {
        sentences.push_back(
            {GOSSIP_TEXT("Misses are out of %1 defects and false alarms out of %2 good samples, at the threshold that "
                         "was cheapest on %3 validation samples."),
             {formatCount(test.defects), formatCount(test.good), formatCount(totalOf(study.data.validation))}});
    } else {
        sentences.push_back(
            {GOSSIP_TEXT("Misses are out of %1 defects, at the threshold that rejects up to %2 of the "
                         "%3 good test samples."),
             {formatCount(test.defects), formatCompactPercent(kCommonFalseAlarmRate), formatCount(test.good)}});
    }
    if (study.arm(StudyArm::gossip).yearlyCost) {
        sentences.push_back({GOSSIP_TEXT("The costs cover only missed defects and false alarms, not equipment or "
                                         "operation; today's cost includes the inspection itself."),
                             {}});
    }
    return sentences;
}

std::vector<LocalizedText> studyEvidence(const Study& study)
{
    std::vector<LocalizedText> sentences;
    if (study.seeds.empty()) {
        return sentences;
    }
    const auto add = [&](const TextArgument& what, StudyArm first, StudyArm second, const Difference& difference) {
        if (difference.interval) {
            sentences.push_back(differenceSentence(what, first, second, difference));
        }
    };
    add(studyMetricName(study), StudyArm::gossip, StudyArm::local, study.gossipOverLocal);
    add(studyMetricName(study), StudyArm::centralized, StudyArm::gossip, study.centralizedOverGossip);
    add(studyMetricName(study), StudyArm::centralized, StudyArm::local, study.centralizedOverLocal);
    add(translatable(GOSSIP_TEXT("missed defects")), StudyArm::gossip, StudyArm::local,
        study.missRateChange.value_or(Difference()));
    if (!sentences.empty()) {
        sentences.push_back(
            {GOSSIP_TEXT("The differences are paired by seed and test sample. Significance is judged at "
                         "5 %, with Holm's correction for the three comparisons of the %1."),
             {studyMetricName(study)}});
    }
    sentences.push_back(
        {GOSSIP_TEXT("In each run, the sites trained for a total of %1 steps."), {formatCount(trainingSteps(study))}});
    addTuningEvidence(study, sentences);
    if (const ProductionAssumptions& prices = study.prices; study.arm(StudyArm::gossip).yearlyCost) {
        const auto number = [](double value) {
            return value == std::floor(value) && value < 1e15 ? formatCount(std::uint64_t(value))
                                                              : formatShortest(value);
        };
        sentences.push_back(
            {GOSSIP_TEXT("The costs assume %1 parts per month, of which %2 % are defective, %3 %5 for a missed defect "
                         "and %4 %5 for a false alarm."),
             {number(prices.partsPerMonth), formatSignificant(prices.defectsPerThousand / 10.0, 4),
              number(prices.missPrice), number(prices.falseAlarmPrice), currencyName(prices.currency)}});
        if (todaysYearlyCost(prices)) {
            sentences.push_back(
                {GOSSIP_TEXT("Today's cost assumes %1 %2 per month for inspection, and a miss rate of %3."),
                 {number(*prices.todaysMonthlyCost), currencyName(prices.currency),
                  formatCompactPercent(*prices.todaysMissRate)}});
        }
    }
    return sentences;
}

std::vector<LocalizedText> studyLimitations(const Study& study)
{
    std::vector<LocalizedText> sentences{
        {GOSSIP_TEXT("The results hold for samples like those in these data. Other products, equipment or kinds of "
                     "defects need a new test."),
         {}},
        {GOSSIP_TEXT("Each site's own model was tuned and tested on samples from all sites. A site that will only ever "
                     "see samples like its own may gain nothing from training together, or lose."),
         {}},
        {GOSSIP_TEXT("All training ran on one PC. Times and traffic come from a simulated network without faults."),
         {}},
        {GOSSIP_TEXT("One model was trained for a fixed number of steps, and at most its learning rate was tuned. "
                     "Another model or longer training may do better with any method."),
         {}},
        {GOSSIP_TEXT("Gossip sends models instead of data. Model parameters can reveal information about the data; "
                     "there is no differential privacy."),
         {}}};
    if (study.hasMissRates) {
        sentences.push_back({GOSSIP_TEXT("The exported model's threshold is chosen on validation data, so its rates in "
                                         "use can differ from those in the table."),
                             {}});
    }
    return sentences;
}

}  // namespace gossip
