// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study_sentences.h"

#include "engine/core/text/format.h"
#include "engine/experiment/study/study_page.h"
#include "engine/experiment/study/verdict.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/scenario/model_label.h"

#include <cmath>
#include <numeric>

namespace gossip::wording {

namespace {

bool isAboveZero(const Estimate& difference)
{
    return difference.interval && difference.interval->low > 0.0;
}

std::string signedPoints(double difference)
{
    const std::string points = formatPercentagePoints(std::abs(difference));
    return points == formatPercentagePoints(0.0) ? points : (difference < 0.0 ? "−" : "+") + points;
}

/// Returns true if the fall can be seen in the rounded numbers of the page.
bool visiblyFalls(double from, double to)
{
    return to < from && roundedPercent(to) != roundedPercent(from);
}

/// Returns a phrase that says how good a model is.
LocalizedText quality(const TestResult& result)
{
    if (!result.missed) {
        return {GOSSIP_TEXT("%1 balanced accuracy"), {roundedPercent(result.score.mean)}};
    }
    return {GOSSIP_TEXT("%1 missed defects and %2 false alarms"),
            {roundedPercent(result.missed->mean), roundedPercent(result.falseAlarms->mean)}};
}

/// Returns what training together does, given that its score is better. The clause names the number in which the gain
/// lies, and never hides one that gets worse.
/// \param showsCost  True if the page has a chart of the costs in this test.
LocalizedText gainClause(const Study& study, const TestResult& alone, const TestResult& together, bool showsCost)
{
    const LocalizedText slight{GOSSIP_TEXT("is slightly better, with %1"), {quality(together)}};
    if (!alone.missed) {
        const LocalizedText rise{GOSSIP_TEXT("raises the balanced accuracy from %1 to %2"),
                                 {roundedPercent(alone.score.mean), roundedPercent(together.score.mean)}};
        return visiblyFalls(together.score.mean, alone.score.mean) ? rise : slight;
    }
    const std::string missedAlone = roundedPercent(alone.missed->mean);
    const std::string missed = roundedPercent(together.missed->mean);
    const std::string alarmsAlone = roundedPercent(alone.falseAlarms->mean);
    const std::string alarms = roundedPercent(together.falseAlarms->mean);
    const bool liesInMisses =
        visiblyFalls(alone.missed->mean, together.missed->mean) &&
        alone.missed->mean - together.missed->mean >= alone.falseAlarms->mean - together.falseAlarms->mean;
    if (liesInMisses && !visiblyFalls(together.falseAlarms->mean, alone.falseAlarms->mean)) {
        return {GOSSIP_TEXT("cuts missed defects from %1 to %2"), {missedAlone, missed}};
    }
    if (showsCost && alone.yearlyCost) {
        const LocalizedText from = roundedAmount(alone.yearlyCost->mean, study.prices.currency);
        const LocalizedText to = roundedAmount(together.yearlyCost->mean, study.prices.currency);
        if (from.str() != to.str()) {
            return {GOSSIP_TEXT("cuts the yearly cost from %1 to %2, with %3 missed defects (alone: %4)"),
                    {from, to, missed, missedAlone}};
        }
    }
    if (liesInMisses) {
        return {GOSSIP_TEXT("cuts missed defects from %1 to %2, with %3 false alarms (alone: %4)"),
                {missedAlone, missed, alarms, alarmsAlone}};
    }
    if (visiblyFalls(alone.falseAlarms->mean, together.falseAlarms->mean)) {
        return {GOSSIP_TEXT("cuts false alarms from %1 to %2, with %3 missed defects (alone: %4)"),
                {alarmsAlone, alarms, missed, missedAlone}};
    }
    return slight;
}

LocalizedText ownGainSentence(const Study& study)
{
    return {GOSSIP_TEXT("Training together %1."),
            {gainClause(study, study.arm(StudyArm::local).own, study.arm(StudyArm::gossip).own, true)}};
}

LocalizedText likelyGainSentence(const Study& study)
{
    if (!study.ownGain.interval) {
        return {};
    }
    const auto [low, high] = *study.ownGain.interval;
    // A model that is always wrong has a score of 0, so its cost converts scores to amounts.
    if (const std::optional<double> scale = yearlyCost(study.prices, 1.0, 1.0); scale && study.data.goodClass) {
        const auto amount = [&](double gain) {
            return LocalizedText{gain < 0.0 ? GOSSIP_TEXT("a loss of %1") : GOSSIP_TEXT("a saving of %1"),
                                 {roundedAmount(std::abs(gain) * *scale, study.prices.currency)}};
        };
        return {GOSSIP_TEXT("Training together probably brings between %1 and %2 a year."),
                {amount(low), amount(high)}};
    }
    return {study.data.goodClass
                ? GOSSIP_TEXT("The likely gain from training together is %1 to %2 points, averaged over misses and "
                              "false alarms.")
                : GOSSIP_TEXT("The likely gain from training together is %1 to %2 points."),
            {signedPoints(low), signedPoints(high)}};
}

bool hasComparison(const Study& study)
{
    return !study.arm(StudyArm::local).hasDiverged && !study.arm(StudyArm::gossip).hasDiverged;
}

/// Requires hasComparison().
const TestResult& betterResult(const Study& study)
{
    return study.arm(study::betterOfAloneAndTogether(study)).own;
}

bool costsMoreThanToday(const Study& study, const TestResult& result)
{
    const std::optional<double> today = todaysYearlyCost(study.prices);
    return today && result.yearlyCost && result.yearlyCost->mean > *today;
}

/// Returns the result of the models that the verdict favors if today's inspection is cheaper still, and otherwise null.
const TestResult* favoriteDearerThanToday(const Study& study)
{
    const bool isAlone = study.verdict == StudyVerdict::alone;
    const bool hasFavorite =
        isAlone || study.verdict == StudyVerdict::together || study.verdict == StudyVerdict::togetherIfDefectsSpread;
    const TestResult& result = study.arm(isAlone ? StudyArm::local : StudyArm::gossip).own;
    return hasFavorite && !study.data.hasSimulatedSites && costsMoreThanToday(study, result) ? &result : nullptr;
}

LocalizedText notUsableHeadline(const Study& study)
{
    const TestResult& best = betterResult(study);
    if (costsMoreThanToday(study, best)) {
        return {
            GOSSIP_TEXT(
                "Keep today’s inspection: alone or together, the models’ errors would cost more, at best %1 a year."),
            {roundedAmount(best.yearlyCost->mean, study.prices.currency)}};
    }
    return {GOSSIP_TEXT("Alone or together, the models are not good enough: the better has %1."), {quality(best)}};
}

LocalizedText spreadHeadline(const Study& study)
{
    const std::optional<ConfidenceInterval>& own = study.ownGain.interval;
    const bool isUndecided =
        !own || own->high >= study.margin || study::decidingSamples(study.data) < study::kMinDecidingSamples;
    return {isUndecided ? GOSSIP_TEXT("On other sites’ parts, training together %1. Own parts are undecided.")
            : own->high < 0.0
                ? GOSSIP_TEXT("On other sites’ parts, training together %1. On own parts it is slightly worse.")
                : GOSSIP_TEXT("On other sites’ parts, training together %1. On own parts it makes little difference."),
            {gainClause(study, *study.arm(StudyArm::local).other, *study.arm(StudyArm::gossip).other, false)}};
}

LocalizedText openHeadline(const Study& study)
{
    const TestResult& alone = study.arm(StudyArm::local).own;
    const TestResult& together = study.arm(StudyArm::gossip).own;
    return {alone.missed ? GOSSIP_TEXT("Too early to tell: missed defects are %1 alone and %2 together.")
                         : GOSSIP_TEXT("Too early to tell: the balanced accuracy is %1 alone and %2 together."),
            {roundedPercent(alone.missed.value_or(alone.score).mean),
             roundedPercent(together.missed.value_or(together.score).mean)}};
}

LocalizedText verdictHeadline(const Study& study)
{
    switch (study.verdict) {
    case StudyVerdict::checkData:
        return {GOSSIP_TEXT("Check the data before you trust this result of %1."), {quality(betterResult(study))}};
    case StudyVerdict::notUsable:
        return notUsableHeadline(study);
    case StudyVerdict::together:
        return ownGainSentence(study);
    case StudyVerdict::togetherIfDefectsSpread:
        return spreadHeadline(study);
    case StudyVerdict::alone:
        return {study.ownGain.interval && study.ownGain.interval->high < 0.0
                    ? GOSSIP_TEXT("Training together is worse than training alone, which gives %1.")
                    : GOSSIP_TEXT("Training alone is enough: %1."),
                {quality(study.arm(StudyArm::local).own)}};
    case StudyVerdict::open:
        break;
    }
    return openHeadline(study);
}

LocalizedText samplesToDecideSentence(const Study& study)
{
    if (!study.samplesToDecide) {
        return {};
    }
    return {study.data.goodClass ? GOSSIP_TEXT("About %1 more test defects would decide it.")
                                 : GOSSIP_TEXT("About %1 more test samples would decide it."),
            {formatCount(*study.samplesToDecide)}};
}

/// Compares gossip with centralized training. What speaks for gossip is said only if the verdict is to train together.
LocalizedText centralizedRemarks(const Study& study)
{
    const StudyArmResult& centralized = study.arm(StudyArm::centralized);
    if (centralized.hasDiverged) {
        return {};
    }
    if (study.data.isOnSeveralPcs) {
        const LocalizedText better{GOSSIP_TEXT("All-reduce beats gossip: %1, for %2 of traffic instead of %3."),
                                   {quality(centralized.own), formatBytes(centralized.bytesSent),
                                    formatBytes(study.arm(StudyArm::gossip).bytesSent)}};
        return isAboveZero(study.centralizedLead) ? better : LocalizedText();
    }
    const bool isTogether = study.verdict == StudyVerdict::together && !study.data.hasSimulatedSites;
    const TextArgument samples = translatable(study.data.isTable ? GOSSIP_TEXT("table rows") : GOSSIP_TEXT("images"));
    LocalizedText result;
    if (isAboveZero(study.centralizedLead)) {
        result = {GOSSIP_TEXT("Collecting all %1 in one place beats training together: %2."),
                  {samples, quality(centralized.own)}};
    } else if (isTogether && study.centralizedLead.mean < study.margin) {
        result = {GOSSIP_TEXT("That is as good as collecting all %1 in one place."), {samples}};
    }
    const double models = study.arm(StudyArm::gossip).bytesSent;
    const std::vector<TextArgument> traffic{formatBytes(models), formatBytes(centralized.bytesSent), samples};
    if (centralized.bytesSent > 0.0 && centralized.bytesSent < models) {
        return joined(result, {GOSSIP_TEXT("Uploading the %3 (%2) takes less traffic than gossip (%1)."), traffic});
    }
    if (isTogether && centralized.bytesSent > 0.0) {
        return joined(result, {GOSSIP_TEXT("The sites exchange %1 of models instead of %2 of %3."), traffic});
    }
    return result;
}

LocalizedText verdictExplanation(const Study& study)
{
    LocalizedText first;
    switch (study.verdict) {
    case StudyVerdict::notUsable:
        first = study.isCentralizedUsable ? LocalizedText{GOSSIP_TEXT("Centralized training may do, with %1."),
                                                          {quality(study.arm(StudyArm::centralized).own)}}
                                          : LocalizedText{GOSSIP_TEXT("Centralized training would not do either."), {}};
        if (study.data.isOnSeveralPcs) {
            first = {GOSSIP_TEXT("Judging by all-reduce: %1"), {TextArgument(first)}};
        }
        return joined(first, isAboveZero(study.ownGain) ? ownGainSentence(study) : likelyGainSentence(study));
    case StudyVerdict::togetherIfDefectsSpread:
        first = {study.data.goodClass ? GOSSIP_TEXT("This matters if their defects can appear at your site.")
                                      : GOSSIP_TEXT("This matters if their kinds of parts can appear at your site."),
                 {}};
        break;
    case StudyVerdict::alone:
        first = {GOSSIP_TEXT("Training together gives %1."), {quality(study.arm(StudyArm::gossip).own)}};
        break;
    case StudyVerdict::open:
        first = joined(likelyGainSentence(study), samplesToDecideSentence(study));
        break;
    case StudyVerdict::checkData:
    case StudyVerdict::together:
        break;
    }
    return joined(first, centralizedRemarks(study));
}

LocalizedText trialStep(const Study& study, const std::string& bestSite)
{
    if (favoriteDearerThanToday(study)) {
        return {GOSSIP_TEXT("Keep today’s inspection for now: in this estimate, it costs less."), {}};
    }
    if (study.verdict == StudyVerdict::alone) {
        return {GOSSIP_TEXT("Try each site’s own model beside today’s inspection for a month."), {}};
    }
    if (study.verdict == StudyVerdict::togetherIfDefectsSpread) {
        return {GOSSIP_TEXT("Ask whether what one site sees can occur at another. If so, try the shared model beside "
                            "today’s inspection for a month."),
                {}};
    }
    return {bestSite.empty() ? GOSSIP_TEXT("Try the model beside today’s inspection for a month.")
                             : GOSSIP_TEXT("Try the model beside today’s inspection for a month, starting in %1."),
            {bestSite}};
}

void addDifferences(const Study& study, std::vector<LocalizedText>& sentences)
{
    const auto add = [&sentences](const char* what, const Estimate& difference) {
        if (difference.interval) {
            sentences.push_back({GOSSIP_TEXT("%1: %2 points (95 % interval %3 to %4)."),
                                 {translatable(what), signedPoints(difference.mean),
                                  signedPoints(difference.interval->low), signedPoints(difference.interval->high)}});
        }
    };
    add(study.data.hasSimulatedSites ? GOSSIP_TEXT("Gain of together over alone")
                                     : GOSSIP_TEXT("Gain of together over alone, on own parts"),
        study.ownGain);
    add(GOSSIP_TEXT("Gain of together over alone, on other sites’ parts"), study.otherGain.value_or(Estimate()));
    add(study.data.isOnSeveralPcs ? GOSSIP_TEXT("Gain of all-reduce over together")
                                  : GOSSIP_TEXT("Gain of centralized over together"),
        study.centralizedLead);
    const char* const score = !study.data.goodClass      ? GOSSIP_TEXT("balanced accuracy")
                              : study.prices.hasPrices() ? GOSSIP_TEXT("the mean of the miss rate and the false alarm "
                                                                       "rate, weighted by what they cost")
                                                         : GOSSIP_TEXT("the mean of the miss rate and the false alarm "
                                                                       "rate");
    sentences.push_back({GOSSIP_TEXT("Gains are measured in %1. A gain matters from %2 points."),
                         {translatable(score), formatSignificant(100.0 * study.margin, 2)}});
}

void addPrices(const ProductionAssumptions& prices, std::vector<LocalizedText>& sentences)
{
    const auto number = [](double value) {
        return value == std::floor(value) && value < 1e15 ? formatCount(std::uint64_t(value)) : formatShortest(value);
    };
    sentences.push_back(
        {GOSSIP_TEXT("The costs assume %1 parts per month, of which %2 % are defective, %3 %5 for a missed defect "
                     "and %4 %5 for a false alarm."),
         {number(prices.partsPerMonth), formatSignificant(prices.defectsPerThousand / 10.0, 4),
          number(prices.missPrice), number(prices.falseAlarmPrice), currencyName(prices.currency)}});
    if (todaysYearlyCost(prices)) {
        sentences.push_back({GOSSIP_TEXT("Today's cost assumes %1 %2 per month for inspection, and a miss rate of %3."),
                             {number(*prices.todaysMonthlyCost), currencyName(prices.currency),
                              formatCompactPercent(*prices.todaysMissRate)}});
    }
    sentences.push_back({GOSSIP_TEXT("The costs cover only missed defects and false alarms, not equipment or "
                                     "operation; today's cost includes the inspection itself."),
                         {}});
}

}  // namespace

const char* armLabel(const Study& study, StudyArm arm)
{
    if (arm == StudyArm::centralized && study.data.isOnSeveralPcs) {
        return GOSSIP_TEXT("All-reduce");
    }
    return arm == StudyArm::local    ? GOSSIP_TEXT("Alone")
           : arm == StudyArm::gossip ? GOSSIP_TEXT("Together")
                                     : GOSSIP_TEXT("Centralized");
}

std::string roundedPercent(double rate)
{
    const double distanceFromEnd = std::fmin(rate, 1.0 - rate);
    return formatPercent(rate, distanceFromEnd > 0.0 && distanceFromEnd < 0.0095 ? 1 : 0);
}

LocalizedText joined(const LocalizedText& first, const LocalizedText& second)
{
    if (first.text.empty() || second.text.empty()) {
        return first.text.empty() ? second : first;
    }
    return {GOSSIP_TEXT("%1 %2"), {first, second}};
}

bool lacksConsent(const Study& study)
{
    const StudyArmResult& alone = study.arm(StudyArm::local);
    return study.data.isOnSeveralPcs && !alone.hasDiverged && !alone.other;
}

LocalizedText headline(const Study& study)
{
    if (!hasComparison(study)) {
        const StudyArm arm = study.arm(StudyArm::gossip).hasDiverged ? StudyArm::gossip : StudyArm::local;
        return {GOSSIP_TEXT("“%1” has no result, because its training diverged."),
                {translatable(armLabel(study, arm))}};
    }
    if (const TestResult* favorite = favoriteDearerThanToday(study)) {
        return {
            GOSSIP_TEXT("Keep today’s inspection for now: it costs %1 a year, and the model’s errors would cost %2."),
            {roundedAmount(*todaysYearlyCost(study.prices), study.prices.currency),
             roundedAmount(favorite->yearlyCost->mean, study.prices.currency)}};
    }
    return verdictHeadline(study);
}

LocalizedText explanation(const Study& study)
{
    if (!study.data.doubts.toFix.empty()) {
        return study.data.doubts.toFix.front();
    }
    LocalizedText caveat;
    if (study.data.hasSimulatedSites) {
        caveat = {GOSSIP_TEXT("The sites are simulated, so this shows only what more data would bring."), {}};
    } else if (study.disagreeingSite) {
        caveat = {GOSSIP_TEXT("The labels of %1 disagree with those of the other sites."),
                  {study.data.sites[*study.disagreeingSite]}};
    }
    if (hasComparison(study) && favoriteDearerThanToday(study)) {
        caveat = joined(verdictHeadline(study), caveat);
    }
    return hasComparison(study) ? joined(caveat, verdictExplanation(study)) : caveat;
}

LocalizedText nextStep(const Study& study, const std::string& bestSite)
{
    if (study.verdict == StudyVerdict::checkData || !hasComparison(study)) {
        return {GOSSIP_TEXT("Check and correct the data, and repeat the study."), {}};
    }
    if (study.disagreeingSite && !study.data.hasSimulatedSites) {
        return {GOSSIP_TEXT("Check the labels of %1, and repeat the study."),
                {study.data.sites[*study.disagreeingSite]}};
    }
    if (study.verdict == StudyVerdict::notUsable) {
        return {study.isCentralizedUsable
                    ? GOSSIP_TEXT("Find out whether the data may be collected in one place.")
                    : GOSSIP_TEXT("Check the labels, and collect more and clearer examples of what the models get "
                                  "wrong."),
                {}};
    }
    if (study.data.hasSimulatedSites) {
        return {GOSSIP_TEXT("Do not invest in gossip on this result alone. Try the centralized model, and repeat the "
                            "study with data from real sites."),
                {}};
    }
    if (study.verdict == StudyVerdict::open && lacksConsent(study)) {
        return {GOSSIP_TEXT("Ask every site to allow the test on other sites’ parts, and repeat the study."), {}};
    }
    if (study.verdict == StudyVerdict::open) {
        return {study.isComplete
                    ? GOSSIP_TEXT("Collect more test samples of every class at every site, and repeat the study.")
                    : GOSSIP_TEXT("Let the study finish before you decide."),
                {}};
    }
    return trialStep(study, bestSite);
}

std::vector<LocalizedText> evidence(const Study& study)
{
    const StudyData& data = study.data;
    std::vector<LocalizedText> sentences{
        {GOSSIP_TEXT("The test has %1 samples of %2 parts, which no model was trained or tuned on. Bars are means over "
                     "the seeds (%3), and lines are 95 % intervals over seeds and parts. Examples and counts use the "
                     "first seed."),
         {formatCount(std::reduce(data.test.begin(), data.test.end())), formatCount(data.testParts),
          std::to_string(study.seeds.size())}}};
    if (!data.hasSimulatedSites) {
        sentences.push_back({GOSSIP_TEXT("“Own parts” tests each site’s model on that site’s samples, so a large site "
                                         "counts more. “Other sites’ parts” tests it on the samples of the others."),
                             {}});
    }
    if (data.hasUnsitedTestSamples && !data.hasSimulatedSites) {
        sentences.push_back({GOSSIP_TEXT("Test samples that belong to no site count as a site’s own if it trains on "
                                         "their class, and otherwise as other sites’ parts."),
                             {}});
    }
    if (hasComparison(study)) {
        addDifferences(study, sentences);
    }
    if (data.goodClass) {
        sentences.push_back(
            {study.hasTunedThresholds
                 ? GOSSIP_TEXT("Each model’s threshold was chosen on validation data. The export uses the same one.")
                 : GOSSIP_TEXT("Where the validation data were too few to choose a threshold, it is 50 %. The export "
                               "uses the same one."),
             {}});
    }
    if (study.arm(StudyArm::gossip).own.yearlyCost) {
        addPrices(study.prices, sentences);
    }
    sentences.push_back({GOSSIP_TEXT("Model: %1."), {modelLabel(study.scenario.model)}});
    if (!study.scenario.model.init.empty()) {
        sentences.push_back(
            {GOSSIP_TEXT(
                 "Every method started from an already trained model (model.init), which makes their differences "
                 "smaller. If that model has seen any of the test samples, all results are too good."),
             {}});
    }
    if (data.isOnSeveralPcs) {
        sentences.push_back(
            {GOSSIP_TEXT("Each site trained and tested on its own PC, and sent only models and counts. All-reduce, "
                         "which averages the models after every step, stands in for centralized training. The results "
                         "hold only for products, equipment and defects like those in these data."),
             {}});
        sentences.push_back({GOSSIP_TEXT("Images and warnings about the data come from this PC only, and labels that "
                                         "differ between sites can go unnoticed. Check the data at each site."),
                             {}});
    } else {
        sentences.push_back(
            {GOSSIP_TEXT("All training ran on one PC, with a simulated network. The results hold only for "
                         "products, equipment and defects like those in these data."),
             {}});
    }
    sentences.insert(sentences.end(), data.doubts.toFix.begin(), data.doubts.toFix.end());
    sentences.insert(sentences.end(), data.doubts.warnings.begin(), data.doubts.warnings.end());
    return sentences;
}

}  // namespace gossip::wording
