// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_sentences.h"

#include "engine/core/text/format.h"
#include "engine/core/text/key_hint.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/scenario/model_label.h"
#include "engine/study/bootstrap.h"
#include "engine/study/judged_samples.h"
#include "engine/study/more_detail.h"
#include "engine/study/study_model.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace gossip::wording {

namespace {

constexpr double kFewDefects = 10.0;   ///< With fewer, a percentage would pretend to a precision that it lacks.
constexpr double kNotableError = 0.1;  ///< From here on, the advice names what limits the model.

LocalizedText plain(const char* text)
{
    return {text, {}};
}

/// Puts two texts one after the other. Either may be empty.
LocalizedText joined(const LocalizedText& first, const LocalizedText& second)
{
    if (first.text.empty() || second.text.empty()) {
        return first.text.empty() ? second : first;
    }
    return {GOSSIP_TEXT("%1 %2"), {first, second}};
}

std::string countText(double count)
{
    return formatCount(std::uint64_t(count));
}

std::string signedPoints(double difference)
{
    const std::string points = formatPercentagePoints(std::abs(difference));
    return points == formatPercentagePoints(0.0) ? points : (difference < 0.0 ? "−" : "+") + points;
}

LocalizedText pricesText(const ProductionAssumptions& prices)
{
    const auto number = [](double value) {
        return value == std::floor(value) && value < 1e15 ? countText(value) : formatShortest(value);
    };
    LocalizedText text{
        GOSSIP_TEXT("The costs assume %1 parts per month, of which %2 % are defective, %3 %5 for a missed defect "
                    "and %4 %5 for a false alarm."),
        {number(prices.partsPerMonth), formatSignificant(prices.defectsPerThousand / 10.0, 4), number(prices.missPrice),
         number(prices.falseAlarmPrice), currencyName(prices.currency)}};
    if (todaysYearlyCost(prices)) {
        text = joined(text, {GOSSIP_TEXT("Today's cost assumes %1 %2 per month for inspection, and a miss rate of %3."),
                             {number(*prices.todaysMonthlyCost), currencyName(prices.currency),
                              formatCompactPercent(*prices.todaysMissRate)}});
    }
    return joined(text, plain(GOSSIP_TEXT("The costs cover only missed defects and false alarms, not equipment or "
                                          "operation; today's cost includes the inspection itself.")));
}

double missedDefects(const Study& study, StudyArm arm)
{
    double missed = 0.0;
    for (const KindResult& kind : study.missesByKind(arm)) {
        missed += kind.missed;
    }
    return missed;
}

bool hasNotableError(const Study& study)
{
    return shownError(study, study.mainArm()).mean >= kNotableError;
}

/// Returns the number of defects without those that share a part or lot with another one.
double independentDefects(const StudyData& data)
{
    double parts = 0.0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        for (std::size_t kind = 0; kind < data.classes.size() && data.hasThreshold(site); ++kind) {
            parts += int(kind) == data.goodClass ? 0 : data.sites[site].testParts[kind];
        }
    }
    return parts;
}

/// Names the kind with the most excess misses among those that are clearly missed more often than the rest, if any is.
LocalizedText weakKindAdvice(const Study& study)
{
    constexpr double kMinMisses = 5.0;
    const double independentShare = independentDefects(study.data) / study.data.scoredDefects();
    const auto shareOfRest = [&, all = missedDefects(study, study.mainArm())](const KindResult& kind) {
        return (all - kind.missed) / (study.data.scoredDefects() - kind.tested);
    };
    const auto excess = [&](const KindResult& kind) { return kind.missed - shareOfRest(kind) * kind.tested; };
    KindResult weak;
    for (const KindResult& kind : study.missesByKind(study.mainArm())) {
        if (kind.missed >= kMinMisses && kind.tested < study.data.scoredDefects() && excess(kind) > excess(weak) &&
            wilsonInterval(kind.missed / kind.tested, independentShare * kind.tested).low >
                std::max(shareOfRest(kind), kNotableError)) {
            weak = kind;
        }
    }
    return {weak.missed == 0.0 ? ""
                               : GOSSIP_TEXT("The model is weak at “%1”: it misses %2 of %3, against %4 of the rest. "
                                             "Look at these in Review, and check that the data show them at all."),
            {weak.name, countText(weak.missed), countText(weak.tested), roundedPercent(shareOfRest(weak))}};
}

/// Names what is most likely to limit a model that makes many errors.
LocalizedText limitAdvice(const Study& study)
{
    if (const std::optional<Scenario> detailed = inMoreDetail(study)) {
        const ImportSpec& import = detailed->dataset.import;
        const std::string size = "[" + std::to_string(import.height) + "," + std::to_string(import.width) + "]";
        return {GOSSIP_TEXT("Repeat the study in more detail%1. If defects occur in one area only, crop the images to "
                            "it, with “Crop…” in step 1%2."),
                {keyHint("dataset.import.size=" + size), keyHint("dataset.import.crop")}};
    }
    if (!study.data.doubts.shrinking.text.empty()) {
        return {
            GOSSIP_TEXT("Crop the images to the area that matters, with “Crop…” in step 1%1, and repeat the study."),
            {keyHint("dataset.import.crop")}};
    }
    if (const LocalizedText weak = weakKindAdvice(study); !weak.text.empty()) {
        return weak;
    }
    return plain(
        study.hasHeatMaps()
            ? GOSSIP_TEXT("Look at the misses in Review, and add more defects like them. If they are absent "
                          "or misplaced components, that will help little: this model is weak at those.")
        : study.isLinear() && study.data.isTable
            ? GOSSIP_TEXT("This model weighs each column by itself. If combinations of columns matter, repeat "
                          "the study with a neural network.")
            : GOSSIP_TEXT("Look at the mistakes in Review, and check that the data show what decides the class."));
}

LocalizedText ownKindsSentence(const Study& study)
{
    const double best = study.ownGain.interval->high;
    return plain(best >= study::kWorthwhileGain ? GOSSIP_TEXT("For its own kinds, there are too few samples to tell.")
                 : best < 0.0                   ? GOSSIP_TEXT("For its own kinds, it is slightly worse.")
                                                : GOSSIP_TEXT("For its own kinds, it gains little or nothing."));
}

LocalizedText gossipVerdict(const Study& study)
{
    const std::vector<TextArgument> both{shownPercent(study, shownError(study, StudyArm::local).mean),
                                         shownPercent(study, shownError(study, StudyArm::gossip).mean)};
    const double best = study.ownGain.interval->high;
    if (study.verdict == StudyVerdict::togetherForUnseenKinds) {
        return joined(plain(GOSSIP_TEXT("Training together helps with kinds that a site has not seen.")),
                      ownKindsSentence(study));
    }
    return {
        study.verdict == StudyVerdict::together
            ? GOSSIP_TEXT("Training together is better than training alone: %2 against %1.")
        : best < 0.0
            ? GOSSIP_TEXT("On a site’s own kinds, training together is worse than training alone: %2 against %1.")
        : best < study::kWorthwhileGain
            ? GOSSIP_TEXT("On a site’s own kinds, training together gains little or nothing: %2 against %1 alone.")
            : GOSSIP_TEXT("There are too few samples to tell whether training together helps: %2 against %1 alone."),
        both};
}

LocalizedText methodText(const Study& study)
{
    const StudyData& data = study.data;
    double samples = 0.0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        samples += data.goodSamples(site) + data.defects(site);
    }
    const LocalizedText tested{
        data.folds > 1 ? GOSSIP_TEXT("Each of the %1 samples was tested once, in five folds, by models that "
                                     "were not trained on its part. Nothing was tuned.")
                       : GOSSIP_TEXT("The test has %1 samples: the given test set, or the latest rows. "
                                     "Nothing was trained or tuned on them."),
        {countText(samples)}};
    const bool hasViews = std::ranges::any_of(data.sites, [](const SiteCounts& site) { return site.views > 1; });
    return joined(
        joined(tested, plain(hasViews ? GOSSIP_TEXT("A sample is a part with all its views, and has the "
                                                    "score of its worst view.")
                                      : "")),
        plain(data.isOnSeveralPcs()
                  ? GOSSIP_TEXT("Each site has its own answers in its file scores.csv.")
                  : GOSSIP_TEXT("The file scores.csv has every answer, so that all numbers can be checked.")));
}

LocalizedText ratesText(const Study& study)
{
    const StudyData& data = study.data;
    const LocalizedText lines = plain(GOSSIP_TEXT("The lines in the charts are 95 % intervals from a bootstrap."));
    if (!data.goodClass) {
        return joined(plain(GOSSIP_TEXT("Balanced accuracy is the mean of the classes’ accuracies.")), lines);
    }
    const LocalizedText threshold{GOSSIP_TEXT("The threshold is set to reject %1 of a site’s good test samples, or "
                                              "more if these are few."),
                                  {formatCompactPercent(study.falseAlarmRate)}};
    if (data.scoredDefects() == 0.0) {
        return threshold;
    }
    const LocalizedText misses{
        GOSSIP_TEXT("At that threshold, %1 of %2 defects are missed. The intervals, the gains and the verdict rest on "
                    "a steadier miss rate, the average over 0.5 to 1.5 times the false alarms, which is %3."),
        {countText(missedDefects(study, study.mainArm())), countText(data.scoredDefects()),
         roundedPercent(study.arm(study.mainArm())->own.mean)}};
    const double parts = independentDefects(data);
    const char* lots = GOSSIP_TEXT("The defects come from at most %1 independent parts or lots.");
    return joined(joined(joined(threshold, misses), {parts < data.scoredDefects() ? lots : "", {countText(parts)}}),
                  lines);
}

LocalizedText gainsText(const Study& study)
{
    const auto gainText = [](const char* text, const Estimate& gain) {
        return LocalizedText{
            text, {signedPoints(gain.mean), signedPoints(gain.interval->low), signedPoints(gain.interval->high)}};
    };
    LocalizedText text = gainText(
        GOSSIP_TEXT("On a site’s own parts, training together gains %1 points over training alone (%2 to %3)."),
        study.ownGain);
    if (study.unseenGain) {
        text = joined(text, gainText(GOSSIP_TEXT("On kinds of which a site has fewer than five parts, it gains %1 "
                                                 "points (%2 to %3). These are tested on the other sites’ parts, which "
                                                 "cannot tell a new kind from another product."),
                                     *study.unseenGain));
    }
    return joined(text, plain(GOSSIP_TEXT("A gain counts if its interval lies above 0 and reaches 5 points.")));
}

LocalizedText trafficText(const Study& study)
{
    return joined({study.data.isOnSeveralPcs()
                       ? GOSSIP_TEXT("Each site trained and tested on its own PC, which keeps its data and scores.")
                       : GOSSIP_TEXT("All training ran on one PC, with a simulated network."),
                   {}},
                  plain(study.hasHeatMaps() ? GOSSIP_TEXT("The traffic includes a sum over each site’s good images, "
                                                          "from which the shared model learns what is usual.")
                                            : ""));
}

}  // namespace

const char* armLabel(const Study& study, StudyArm arm)
{
    if (!study.hasSites()) {
        return GOSSIP_TEXT("Model");
    }
    return arm == StudyArm::local    ? GOSSIP_TEXT("Alone")
           : arm == StudyArm::gossip ? GOSSIP_TEXT("Together")
                                     : GOSSIP_TEXT("Centralized");
}

std::string roundedPercent(double rate)
{
    const double distanceFromEnd = std::fmin(rate, 1.0 - rate);
    return formatPercent(rate, distanceFromEnd >= 0.0005 && distanceFromEnd < 0.0095 ? 1 : 0);
}

LocalizedText falseAlarmsText(const Study& study)
{
    double lowest = 1.0;
    double highest = 0.0;
    for (const SiteCurve& site : study.arm(study.mainArm())->bySite) {
        if (!site.curve.empty()) {
            lowest = std::fmin(lowest, site.curve[study.ownStop()].falseAlarms);
            highest = std::fmax(highest, site.curve[study.ownStop()].falseAlarms);
        }
    }
    return {roundedPercent(lowest) == roundedPercent(highest) ? "%1" : GOSSIP_TEXT("%1 to %2"),
            {roundedPercent(lowest), roundedPercent(highest)}};
}

Estimate shownError(const Study& study, StudyArm arm)
{
    const Estimate& own = study.arm(arm)->own;
    const double defects = study.data.scoredDefects();
    const double error = study.data.goodClass && defects > 0.0 ? missedDefects(study, arm) / defects : own.mean;
    return {1, error, ConfidenceInterval{std::min(own.interval->low, error), std::max(own.interval->high, error)}};
}

std::string shownPercent(const Study& study, double error)
{
    return roundedPercent(study.data.goodClass ? error : 1.0 - error);
}

LocalizedText warning(const Study& study)
{
    constexpr double kPoorError = 0.3;
    const StudyData& data = study.data;
    LocalizedText text;
    if (!data.doubts.toFix.empty()) {
        text = joined(plain(GOSSIP_TEXT("Check the data before you trust this result.")), data.doubts.toFix.front());
    }
    text = joined(text, data.doubts.shortcut);
    if (hasNotableError(study) || data.scoredDefects() == 0.0) {
        text = joined(text, data.doubts.shrinking);
    }
    for (std::size_t site = 0; study.hasSites() && site < data.sites.size(); ++site) {
        // At the last stop, guessing misses half of the defects.
        const auto errorOf = [&](StudyArm arm) { return study.arm(arm)->bySite[site].curve.back().error; };
        if (!data.hasThreshold(site) && data.defects(site) > 0) {
            text = joined(text, {GOSSIP_TEXT("%1 is not scored, because it has fewer than five good parts."),
                                 {data.sites[site].name}});
        } else if (data.hasThreshold(site) && data.defects(site) == 0 && data.scoredDefects() > 0) {
            text =
                joined(text, {GOSSIP_TEXT("%1 has no defects, so its misses are unknown."), {data.sites[site].name}});
        } else if (data.defects(site) >= kFewDefects && errorOf(StudyArm::local) < kPoorError &&
                   errorOf(StudyArm::gossip) > 1.0 - kPoorError) {
            text = joined(text, {GOSSIP_TEXT("The labels of %1 disagree with those of the other sites."),
                                 {data.sites[site].name}});
        }
    }
    return joined(text, plain(data.doubts.isSynthetic
                                  ? GOSSIP_TEXT("The data are synthetic. The results say nothing about real products.")
                                  : ""));
}

LocalizedText headline(const Study& study)
{
    const StudyArm arm = study.mainArm();
    const char* model = arm == StudyArm::gossip  ? GOSSIP_TEXT("The shared model")
                        : arm == StudyArm::local ? GOSSIP_TEXT("A site’s own model")
                                                 : GOSSIP_TEXT("The model");
    if (const double defects = study.data.scoredDefects(); study.data.goodClass && defects < kFewDefects) {
        return {defects == 0.0 ? GOSSIP_TEXT("%1 rejects %2 of the good parts. Its misses are unknown.")
                               : GOSSIP_TEXT("%1 missed %3 of %4 defects and rejects %2 of the good parts."),
                {translatable(model), falseAlarmsText(study), countText(missedDefects(study, study.mainArm())),
                 countText(defects)}};
    }
    return {study.data.goodClass ? GOSSIP_TEXT("%1 misses %2 of the defects and rejects %3 of the good parts.")
                                 : GOSSIP_TEXT("%1 has a balanced accuracy of %2."),
            {translatable(model), shownPercent(study, shownError(study, arm).mean), falseAlarmsText(study)}};
}

LocalizedText withFalseAlarmRange(const LocalizedText& verdict, const Study& study)
{
    constexpr std::uint32_t kAdvisedGoodSamples = 300;
    if (!study.data.goodClass) {
        return verdict;
    }
    ConfidenceInterval range{1.0, 0.0};
    std::vector<std::uint32_t> goodSamples;
    for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
        const std::uint32_t count = study.arm(study.mainArm())->bySite[site].thresholdSamples;
        if (study.data.hasThreshold(site) && count > 0) {
            const ConfidenceInterval ofSite = expectedFalseAlarms(study, {study.mainArm(), site, study.ownStop()});
            range = {std::min(range.low, ofSite.low), std::max(range.high, ofSite.high)};
            goodSamples.push_back(count);
        }
    }
    if (goodSamples.empty()) {
        return verdict;
    }
    const LocalizedText text =
        joined(verdict, {GOSSIP_TEXT("The share of rejected good parts is a setting; on new parts, expect %1 to %2."),
                         {formatPercent(range.low), formatPercent(range.high)}});
    const std::uint32_t fewest = std::ranges::min(goodSamples);
    if (fewest >= kAdvisedGoodSamples) {
        return text;
    }
    const char* advice =
        study.hasSites()
            ? GOSSIP_TEXT("Add good %1 to narrow that: only %2 set one site’s threshold, and %3 are advisable.")
            : GOSSIP_TEXT("Add good %1 to narrow that: only %2 set the threshold, and %3 are advisable.");
    const char* unit = study.data.isTable ? GOSSIP_TEXT("rows") : GOSSIP_TEXT("images");
    return joined(text, {advice, {translatable(unit), formatCount(fewest), formatCount(kAdvisedGoodSamples)}});
}

LocalizedText withCorrections(const LocalizedText& verdict, const Study& study)
{
    const LocalizedText text = joined(verdict, correctionsText(study.data.doubts.corrections));
    if (!study.repeat) {
        return text;
    }
    const auto& [before, after] = *study.repeat;
    const auto change = [](const char* wording, std::uint32_t then, std::uint32_t now, std::uint32_t all) {
        return all == 0 ? LocalizedText()
                        : LocalizedText{wording, {formatCount(then), formatCount(now), formatCount(all)}};
    };
    const char* misses = study.data.goodClass ? GOSSIP_TEXT("Of %3 defects, the model missed %1 before and %2 now.")
                                              : GOSSIP_TEXT("Of %3 samples, the model got %1 wrong before and %2 now.");
    return joined(
        joined(text, plain(GOSSIP_TEXT("The same samples were counted in both studies, with the corrected labels."))),
        joined(change(misses, before.missed, after.missed, after.defects),
               change(GOSSIP_TEXT("Of %3 good parts, the model rejected %1 before and %2 now."), before.falseAlarms,
                      after.falseAlarms, after.good)));
}

LocalizedText explanation(const Study& study)
{
    if (study.verdict == StudyVerdict::checkData) {
        return plain(GOSSIP_TEXT("There is no verdict until the question about the data is answered."));
    }
    if (study.verdict == StudyVerdict::missesUnknown) {
        return plain(GOSSIP_TEXT("No defect was tested, so this is a first model, which rejects what looks unusual."));
    }
    if (study.verdict == StudyVerdict::notUsable) {
        return plain(
            study.data.goodClass
                ? GOSSIP_TEXT("That is not good enough: even at 20 % false alarms, more than 20 % of the defects pass.")
                : GOSSIP_TEXT("That is not good enough: it is not clearly better than guessing."));
    }
    if (!study.hasSites()) {
        const auto [low, high] = *shownError(study, study.mainArm()).interval;
        return study.data.goodClass ? LocalizedText{GOSSIP_TEXT("On new parts like these, expect it to miss %1 to %2."),
                                                    {roundedPercent(low), roundedPercent(high)}}
                                    : LocalizedText{GOSSIP_TEXT("On new samples like these, expect %1 to %2."),
                                                    {roundedPercent(1.0 - high), roundedPercent(1.0 - low)}};
    }
    return joined(
        gossipVerdict(study),
        plain(study.data.lacksConsent() ? GOSSIP_TEXT("The kinds that a site has not seen were not tested.") : ""));
}

LocalizedText nextStep(const Study& study)
{
    if (study.verdict == StudyVerdict::checkData) {
        return plain(GOSSIP_TEXT("Check and correct the data, and repeat the study."));
    }
    if (study.verdict == StudyVerdict::missesUnknown) {
        return plain(GOSSIP_TEXT("Check that the most unusual images are really good. To measure the misses, add "
                                 "images of defects in Review, and repeat the study."));
    }
    if (study.data.goodClass && study.data.scoredDefects() < kFewDefects) {
        return plain(
            GOSSIP_TEXT("So few defects cannot measure the misses. Add more in Review, and repeat the study."));
    }
    const LocalizedText limit = hasNotableError(study) ? limitAdvice(study) : weakKindAdvice(study);
    if (const std::optional<double> today = todaysYearlyCost(study.prices);
        today && study.costAt(study.mainArm(), study.cheapestStop(study.mainArm())) > today) {
        return joined(plain(GOSSIP_TEXT("Keep today’s inspection for now: in this estimate, it costs less.")), limit);
    }
    if (study.verdict == StudyVerdict::open && study.data.lacksConsent()) {
        return plain(
            GOSSIP_TEXT("To test them, repeat the study, and have every site agree that the others test its model."));
    }
    if (hasNotableError(study)) {
        return limit;
    }
    const char* marks = study.hasHeatMaps() ? GOSSIP_TEXT("Check that the marks lie on real defects.") : "";
    return joined(limit.text.empty() ? plain(marks) : limit,
                  plain(GOSSIP_TEXT("Try the model beside today’s inspection for a month.")));
}

StudyPage::Topic missesByKind(const Study& study)
{
    constexpr std::size_t kMaxListedKinds = 12;  // The workbook has all.
    const std::vector<KindResult> kinds = study.missesByKind(study.mainArm());
    LocalizedText list = plain(kinds.size() > kMaxListedKinds ? "…" : "");
    for (std::size_t i = std::min(kinds.size(), kMaxListedKinds); i-- > 0;) {
        const LocalizedText kind{GOSSIP_TEXT("“%1” %2 of %3"),
                                 {kinds[i].name, countText(kinds[i].missed), countText(kinds[i].tested)}};
        list = list.text.empty() ? kind : LocalizedText{"%1 · %2", {kind, list}};
    }
    return {plain(study.data.goodClass ? GOSSIP_TEXT("Missed, by kind:") : GOSSIP_TEXT("Misclassified, by class:")),
            list};
}

std::vector<StudyPage::Topic> evidence(const Study& study)
{
    std::vector<StudyPage::Topic> topics{{plain(GOSSIP_TEXT("Test:")), methodText(study)},
                                         {plain(GOSSIP_TEXT("Rates:")), ratesText(study)}};
    const auto add = [&topics](const char* title, const std::vector<LocalizedText>& texts) {
        for (const LocalizedText& text : texts) {
            topics.push_back({plain(title), text});
        }
    };
    if (study.hasSites() && study.data.scoredDefects() > 0.0) {
        add(GOSSIP_TEXT("Gossip:"), {gainsText(study)});
    } else {
        add(GOSSIP_TEXT("Gossip:"),
            {plain(study.hasSites() ? GOSSIP_TEXT("Without defects, there is no verdict on training together.")
                                    : GOSSIP_TEXT("The data name no sites, so there is no verdict on gossip."))});
    }
    if (study.hasSites()) {
        add(GOSSIP_TEXT("Network:"), {trafficText(study)});
    }
    if (study.costAt(study.mainArm(), 0)) {
        add(GOSSIP_TEXT("Costs:"), {joined(cheapestRateText(study, study.mainArm()), pricesText(study.prices))});
    }
    const PretrainedBackbone* backbone = findPretrainedBackbone(study.scenario.model.backbone);
    const LocalizedText exported =
        plain(study.exportedFold() == kAllData
                  ? GOSSIP_TEXT("The exported model is trained again on all samples.")
                  : GOSSIP_TEXT("The exported model is one that was tested, so that its thresholds fit it."));
    const LocalizedText license{backbone != nullptr ? backbone->licenseNote : "", {}};
    add(GOSSIP_TEXT("Model:"),
        {joined(joined({GOSSIP_TEXT("%1."), {modelLabel(study.scenario.model)}}, license), exported)});
    add(GOSSIP_TEXT("Scope:"),
        {joined(
            plain(GOSSIP_TEXT("The results hold only for products, equipment and defects like those in these data.")),
            study.scenario.dataset.import.crop.isWhole()
                ? LocalizedText()
                : plain(GOSSIP_TEXT("The images are cropped, and the model sees no defect outside that area.")))});
    add(GOSSIP_TEXT("Open question:"), study.data.doubts.toFix);
    add(GOSSIP_TEXT("Assumption:"), study.data.doubts.assumptions);
    add(GOSSIP_TEXT("Warning:"), study.data.doubts.warnings);
    return topics;
}

}  // namespace gossip::wording
