// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study_sentences.h"

#include "engine/core/text/format.h"
#include "engine/experiment/study/bootstrap.h"
#include "engine/experiment/study/study_page.h"
#include "engine/experiment/study/study_training.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/run/scenario/model_label.h"

#include <cmath>
#include <optional>

namespace gossip::wording {

namespace {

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

std::string signedPoints(double difference)
{
    const std::string points = formatPercentagePoints(std::abs(difference));
    return points == formatPercentagePoints(0.0) ? points : (difference < 0.0 ? "−" : "+") + points;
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

LocalizedText ownKindsSentence(const Study& study)
{
    const double best = study.ownGain.interval->high;
    return plain(best >= study::kWorthwhileGain ? GOSSIP_TEXT("For its own kinds, there are too few samples to tell.")
                 : best < 0.0                   ? GOSSIP_TEXT("For its own kinds, it is slightly worse.")
                                                : GOSSIP_TEXT("For its own kinds, it gains little or nothing."));
}

LocalizedText gossipVerdict(const Study& study)
{
    const std::vector<TextArgument> both{shownPercent(study, study.arm(StudyArm::local)->own.mean),
                                         shownPercent(study, study.arm(StudyArm::gossip)->own.mean)};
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

void addMethod(const Study& study, std::vector<LocalizedText>& sentences)
{
    const StudyData& data = study.data;
    double samples = 0.0;
    std::uint64_t parts = 0;
    for (std::size_t site = 0; site < data.sites.size(); ++site) {
        samples += data.goodSamples(site) + data.defects(site);
        for (std::size_t kind = 0; kind < data.classes.size(); ++kind) {
            parts += int(kind) == data.goodClass ? 0 : data.sites[site].testParts[kind];
        }
    }
    sentences.push_back({data.folds > 1 ? GOSSIP_TEXT("Each of the %1 samples was tested once, in five folds, by "
                                                      "models that were not trained on its part. Nothing was tuned.")
                                        : GOSSIP_TEXT("The test has %1 samples: the given test set, or the latest "
                                                      "rows. Nothing was trained or tuned on them."),
                         {formatCount(std::uint64_t(samples))}});
    sentences.push_back(plain(GOSSIP_TEXT("The lines are 95 % intervals from a bootstrap over parts. The file "
                                          "scores.csv has every answer, so that all numbers can be checked.")));
    if (data.goodClass) {
        const auto [low, high] = *study.arm(study.mainArm())->own.interval;
        sentences.push_back(
            {GOSSIP_TEXT(
                 "The miss rate of the headline has an interval of %1 to %2. Independent defective parts or lots: %3."),
             {roundedPercent(low), roundedPercent(high), formatCount(parts)}});
        sentences.push_back({GOSSIP_TEXT("At each site, each model is set to reject %1 of the good test samples, or "
                                         "more if these are few. Misses are averaged over 0.5 to 1.5 times that rate, "
                                         "which can read a few points above a plain count."),
                             {formatCompactPercent(study.falseAlarmRate)}});
    }
    sentences.push_back(plain(
        study.exportedFold() == kAllData
            ? GOSSIP_TEXT("The exported model is trained again on all samples.")
            : GOSSIP_TEXT("The exported model is the first one that was tested, so that its thresholds fit it.")));
}

void addGains(const Study& study, std::vector<LocalizedText>& sentences)
{
    const auto add = [&sentences](const char* what, const Estimate& gain) {
        sentences.push_back({GOSSIP_TEXT("%1: %2 points (95 % interval %3 to %4)."),
                             {translatable(what), signedPoints(gain.mean), signedPoints(gain.interval->low),
                              signedPoints(gain.interval->high)}});
    };
    add(GOSSIP_TEXT("Gain of together over alone, on own parts"), study.ownGain);
    if (study.unseenGain) {
        add(GOSSIP_TEXT("Gain of together over alone, on other sites’ parts"), *study.unseenGain);
        sentences.push_back(plain(GOSSIP_TEXT(
            "The second chart tests a site’s model on kinds of which it has fewer than five parts, on the parts of the "
            "other sites. It promises no saving, because it cannot tell a new kind from another product.")));
    }
    sentences.push_back(plain(GOSSIP_TEXT("A gain counts if its interval lies above 0 and reaches 5 points.")));
    sentences.push_back({study.data.isOnSeveralPcs
                             ? GOSSIP_TEXT("Each site trained and tested on its own PC, which keeps its scores and "
                                           "images. All-reduce stands in for centralized training, and sent %1.")
                             : GOSSIP_TEXT("All training ran on one PC, with a simulated network."),
                         {formatBytes(study::bytesSentBy(study, StudyArm::centralized))}});
}

}  // namespace

const char* armLabel(const Study& study, StudyArm arm)
{
    if (!study.hasSites()) {
        return GOSSIP_TEXT("Model");
    }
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
    } else if (!data.doubts.likelyCause.text.empty() &&
               (study.verdict == StudyVerdict::notUsable || study.arm(study.mainArm())->own.mean > kPoorError)) {
        text = {GOSSIP_TEXT("This may explain the result: %1."), {TextArgument(data.doubts.likelyCause)}};
    }
    for (std::size_t site = 0; study.hasSites() && site < data.sites.size(); ++site) {
        // At the last stop, guessing misses half of the defects.
        const auto errorOf = [&](StudyArm arm) { return study.arm(arm)->bySite[site].curve.back().error; };
        if (!data.hasThreshold(site) && data.defects(site) > 0) {
            text = joined(text, {GOSSIP_TEXT("%1 is not scored, because it has fewer than five good parts."),
                                 {data.sites[site].name}});
        } else if (data.defects(site) >= 10 && errorOf(StudyArm::local) < kPoorError &&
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
    return {study.data.goodClass ? GOSSIP_TEXT("%1 misses %2 of the defects and rejects %3 of the good parts.")
                                 : GOSSIP_TEXT("%1 has a balanced accuracy of %2."),
            {translatable(model), shownPercent(study, study.arm(arm)->own.mean), falseAlarmsText(study)}};
}

LocalizedText explanation(const Study& study)
{
    if (study.verdict == StudyVerdict::checkData) {
        return plain(GOSSIP_TEXT("There is no verdict until the question about the data is answered."));
    }
    if (study.verdict == StudyVerdict::notUsable) {
        return plain(
            study.data.goodClass
                ? GOSSIP_TEXT("That is not good enough: even at 20 % false alarms, more than 20 % of the defects pass.")
                : GOSSIP_TEXT("That is not good enough: it is not clearly better than guessing."));
    }
    if (!study.hasSites()) {
        const auto [low, high] = *study.arm(study.mainArm())->own.interval;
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
    if (study.verdict == StudyVerdict::notUsable) {
        return plain(
            GOSSIP_TEXT("Check the labels, and collect more and clearer examples of what the models get wrong."));
    }
    if (const std::optional<double> today = todaysYearlyCost(study.prices);
        today && study.costAt(study.mainArm(), study.cheapestStop(study.mainArm())) > today) {
        return plain(GOSSIP_TEXT("Keep today’s inspection for now: in this estimate, it costs less."));
    }
    if (study.verdict == StudyVerdict::open && study.data.lacksConsent()) {
        return {GOSSIP_TEXT("To test them, every site must let its own model travel: put %1 in node.json beside the "
                            "member file, restart the node, and repeat the study."),
                {R"({"policy": {"share_lone_model": true}})"}};
    }
    if (study.arm(study.mainArm())->own.interval->high > 0.5) {
        return plain(GOSSIP_TEXT("Collect more examples of defects, and repeat the study."));
    }
    return joined(plain(study.hasHeatMaps() ? GOSSIP_TEXT("Check that the marks lie on real defects.") : ""),
                  plain(GOSSIP_TEXT("Try the model beside today’s inspection for a month.")));
}

std::vector<LocalizedText> evidence(const Study& study)
{
    std::vector<LocalizedText> sentences;
    addMethod(study, sentences);
    if (study.hasSites()) {
        addGains(study, sentences);
    } else {
        sentences.push_back(plain(GOSSIP_TEXT("The data name no sites, so there is no verdict on gossip.")));
    }
    if (study.costAt(study.mainArm(), 0)) {
        sentences.push_back(cheapestRateText(study, study.mainArm()));
        addPrices(study.prices, sentences);
    }
    const PretrainedBackbone* backbone = findPretrainedBackbone(study.scenario.model.backbone);
    sentences.push_back(joined({GOSSIP_TEXT("Model: %1."), {modelLabel(study.scenario.model)}},
                               {backbone != nullptr ? backbone->licenseNote : "", {}}));
    sentences.push_back(
        plain(GOSSIP_TEXT("The results hold only for products, equipment and defects like those in these data.")));
    sentences.insert(sentences.end(), study.data.doubts.toFix.begin(), study.data.doubts.toFix.end());
    sentences.insert(sentences.end(), study.data.doubts.warnings.begin(), study.data.doubts.warnings.end());
    return sentences;
}

}  // namespace gossip::wording
