// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/study/study_page.h"

#include "engine/core/text/format.h"
#include "engine/report/study/study_advice.h"
#include "engine/report/study/study_sentences.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_headline.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>

namespace gossip {

namespace {

/// Formats a number with two significant digits or, from 100 on, as a whole number.
std::string formatAmountDigits(double value)
{
    constexpr double kMaxExactCount = 1e15;
    if (value >= 100.0 && value < kMaxExactCount) {
        return formatCount(std::uint64_t(std::llround(value)));
    }
    return formatSignificant(value, 2);
}

/// Formats \p amount in the largest of the \p units that it reaches. They are given in decreasing order.
std::string amountInUnits(double amount, std::initializer_list<std::pair<double, const char*>> units)
{
    for (const auto& [size, name] : units) {
        if (amount >= size) {
            return formatAmountDigits(amount / size) + name;
        }
    }
    return formatAmountDigits(amount);
}

/// Zero has texts of its own, because Japanese calls the other amounts approximate.
LocalizedText zeroAmount(const std::string& currency)
{
    if (currency == "JPY") {
        return {GOSSIP_TEXT("¥0"), {}};
    }
    if (currency == "USD") {
        return {GOSSIP_TEXT("$0"), {}};
    }
    return {"0 %1", {currency}};
}

/// The kinds of defect that a chart covers. See StudyArmResult.
enum class ChartedKinds { own, unseen };

LocalizedText studyChartTitle(const Study& study, ChartedKinds kinds)
{
    const bool countsMisses = study.data.goodClass.has_value();
    if (kinds == ChartedKinds::unseen) {
        const char* title =
            countsMisses ? GOSSIP_TEXT("Missed: kinds new to a site") : GOSSIP_TEXT("Balanced accuracy: new classes");
        return report::aboutUnseenKinds(study, {title, {}});
    }
    if (study.unseenGain) {
        return {countsMisses ? GOSSIP_TEXT("Missed: kinds that a site knows")
                             : GOSSIP_TEXT("Balanced accuracy: known classes"),
                {}};
    }
    return {countsMisses ? GOSSIP_TEXT("Missed defects") : GOSSIP_TEXT("Balanced accuracy"), {}};
}

LocalizedText studyChartCaption(const Study& study)
{
    if (!study.data.goodClass) {
        return {GOSSIP_TEXT("Guessing gives %1"), {roundedPercent(1.0 / double(study.data.classes.size()))}};
    }
    if (study.hasSites()) {
        return {GOSSIP_TEXT("Every model is set to %1 false alarms"), {falseAlarmsText(study)}};
    }
    return {GOSSIP_TEXT("At %1 false alarms"), {falseAlarmsText(study)}};
}

Estimate accuracyFromError(const Estimate& error)
{
    const ConfidenceInterval interval{1.0 - error.interval->high, 1.0 - error.interval->low};
    return {.count = 1, .mean = 1.0 - error.mean, .interval = interval};
}

StudyPage::Chart studyChart(const Study& study, ChartedKinds kinds)
{
    StudyPage::Chart chart;
    chart.title = studyChartTitle(study, kinds);
    chart.caption = {GOSSIP_TEXT("%1; ranges in brackets"), {studyChartCaption(study)}};
    for (const StudyArm arm : kStudyArms) {
        if (!study.arm(arm)) {
            continue;
        }
        const Estimate error = kinds == ChartedKinds::own ? study.arm(arm)->own : *study.arm(arm)->unseen;
        chart.bars.push_back({.arm = arm,
                              .label = {report::studyArmLabel(study, arm), {}},
                              .text = {"%1", {shownPercent(study, error.mean)}},
                              .value = study.data.goodClass ? error : accuracyFromError(error)});
    }
    return chart;
}

std::vector<StudyPage::Chart> studyCharts(const Study& study)
{
    constexpr double kMinAxisForMisses = 0.25;  // A few misses must not look like many.
    std::vector<StudyPage::Chart> charts{studyChart(study, ChartedKinds::own)};
    if (study.unseenGain) {
        charts.push_back(studyChart(study, ChartedKinds::unseen));
    }
    double axisMax = study.data.goodClass && study.hasSites() ? kMinAxisForMisses : 1.0;
    for (const StudyPage::Chart& chart : charts) {
        for (const StudyPage::Bar& bar : chart.bars) {
            axisMax = std::max(axisMax, bar.value.interval->high);
        }
    }
    for (StudyPage::Chart& chart : charts) {
        chart.axisMax = axisMax;
    }
    return charts;
}

StudyPage::Fact trafficFact(const Study& study)
{
    const LocalizedText sent = report::studyTrafficText(study, study::bytesOfWholeStudy(study));
    if (study.data.sourceBytes == 0.0) {
        return {sent, {GOSSIP_TEXT("sent in all"), {}}};
    }
    const char* meaning = study.data.isTable ? GOSSIP_TEXT("sent in all; the rows (%1) stay")
                                             : GOSSIP_TEXT("sent in all; the images (%1) stay");
    if (study.data.sourceBytes < study::bytesOfWholeStudy(study)) {
        meaning = GOSSIP_TEXT("sent in all; a copy of the data, if allowed, takes only %1");
    }
    return {sent, {meaning, {formatBytes(study.data.sourceBytes)}}};
}

LocalizedText roundedStudyDuration(double seconds)
{
    constexpr double kMaxShownSeconds = 90.0;
    if (seconds < kMaxShownSeconds) {
        return {GOSSIP_TEXT("%1 s"), {formatFixed(std::ceil(seconds), 0)}};
    }
    return {GOSSIP_TEXT("%1 min"), {formatFixed(seconds / 60.0, 0)}};
}

StudyPage::Fact costFact(double cost, const ProductionAssumptions& prices)
{
    const LocalizedText amount = roundedAmount(cost, prices.currency);
    if (const std::optional<double> today = todaysYearlyCost(prices)) {
        return {amount,
                {GOSSIP_TEXT("a year for errors; today %1 with inspection"), {roundedAmount(*today, prices.currency)}}};
    }
    return {amount, {GOSSIP_TEXT("a year for errors"), {}}};
}

std::vector<StudyPage::Fact> studyFacts(const Study& study)
{
    std::vector<StudyPage::Fact> facts;
    if (study.hasSites()) {
        facts.push_back(trafficFact(study));
    }
    const char* where = study.data.isOnSeveralNodes() ? GOSSIP_TEXT("for the whole study")
                                                      : GOSSIP_TEXT("for the whole study on one PC");
    facts.push_back({roundedStudyDuration(study.seconds), {where, {}}});
    if (study.network) {
        facts.push_back(
            {roundedStudyDuration(study.network->trainingS), {GOSSIP_TEXT("for one training on your network"), {}}});
    }
    if (const std::optional<double> cost = study.costAt(study.mainArm(), study.defaultPoint())) {
        facts.push_back(costFact(*cost, study.prices));
    }
    return facts;
}

std::vector<std::vector<LocalizedText>> studySiteTable(const Study& study)
{
    const StudyData& data = study.data;
    std::vector<std::vector<LocalizedText>> rows(1 + data.sites.size());
    const auto addColumn = [&](const char* title, const std::function<std::string(std::size_t)>& cellOf) {
        rows.front().push_back({title, {}});
        for (std::size_t site = 0; site < data.sites.size(); ++site) {
            rows[1 + site].push_back({"%1", {cellOf(site)}});
        }
    };
    const auto pointOf = [&](StudyArm arm, std::size_t site) {
        return study.arm(arm)->bySite[site].curve[study.defaultPoint()];
    };
    addColumn(GOSSIP_TEXT("Site"), [&](std::size_t site) { return data.sites[site].name; });
    if (data.goodClass) {
        addColumn(GOSSIP_TEXT("Good samples"),
                  [&](std::size_t site) { return formatSampleCount(data.goodSamples(site)); });
        addColumn(GOSSIP_TEXT("False alarms"), [&](std::size_t site) {
            const std::vector<std::uint32_t>& mistakes = study.arm(study.mainArm())->bySite[site].mistakes;
            return data.hasThreshold(site) ? formatCount(mistakes[std::size_t(*data.goodClass)]) : "–";
        });
    }
    addColumn(data.goodClass ? GOSSIP_TEXT("Defects") : GOSSIP_TEXT("Samples"),
              [&](std::size_t site) { return formatSampleCount(data.defects(site)); });
    for (const StudyArm arm : kStudyArms) {
        if (study.hasArm(arm)) {
            addColumn(report::studyArmLabel(study, arm), [&](std::size_t site) {
                return data.isScored(site) ? shownPercent(study, pointOf(arm, site).error) : "–";
            });
        }
    }
    return rows;
}

const char* titleOfFoundImages(const Study& study)
{
    if (study.hasHeatMaps()) {
        return GOSSIP_TEXT("Found, and where the model looked");
    }
    return study.data.goodClass ? GOSSIP_TEXT("Found") : GOSSIP_TEXT("Classified correctly");
}

}  // namespace

LocalizedText StudyPage::Bar::textWithInterval() const
{
    const auto [low, high] = *value.interval;
    return {"%1 (%2–%3)", {text, formatFixed(100.0 * low, 0), formatFixed(100.0 * high, 0)}};
}

LocalizedText roundedAmount(double amount, const std::string& currency)
{
    // More than two significant digits would pretend to a precision that an estimate lacks.
    const double step = std::pow(10.0, std::floor(std::log10(std::max(amount, 10.0))) - 1.0);
    const double rounded = std::round(amount / step) * step;
    if (rounded == 0.0) {
        return zeroAmount(currency);
    }
    // English counts in thousands and uses the first argument. Japanese counts in ten thousands and uses the second.
    const std::vector<TextArgument> arguments{
        amountInUnits(rounded, {{1e12, " trillion"}, {1e9, " billion"}, {1e6, " million"}}),
        amountInUnits(rounded, {{1e12, "兆"}, {1e8, "億"}, {1e4, "万"}}), currency};
    if (currency == "JPY") {
        return {GOSSIP_TEXT("¥%1"), arguments};
    }
    if (currency == "USD") {
        return {GOSSIP_TEXT("$%1"), arguments};
    }
    return {GOSSIP_TEXT("%1 %3"), arguments};
}

LocalizedText cheapestRateText(const Study& study, StudyArm arm)
{
    const std::size_t point = study.cheapestPoint(arm);
    const std::optional<double> cost = study.costAt(arm, point);
    if (!cost) {
        return {};
    }
    // The model competes with two policies that need none: passing every part misses all defects, and rejecting every
    // part makes each good one a false alarm.
    const double passAll = *yearlyCost(study.prices, 1.0, 0.0);
    const double rejectAll = *yearlyCost(study.prices, 0.0, 1.0);
    const double least = std::min({*cost, passAll, rejectAll});
    const LocalizedText amount = roundedAmount(least, study.prices.currency);
    if (least == *cost) {
        return {GOSSIP_TEXT("At your prices, %2 false alarms cost least: %1 a year."),
                {amount, roundedPercent(study.overAllSites(arm, point).falseAlarms)}};
    }
    if (least == passAll) {
        return {GOSSIP_TEXT("At your prices, passing every part costs less than using the model: %1 a year."),
                {amount}};
    }
    return {GOSSIP_TEXT("At your prices, inspecting every part again costs less than using the model: %1 a year."),
            {amount}};
}

StudyPage studyPage(const Study& study)
{
    StudyPage page;
    page.headline = studyHeadline(study);
    if (!study.isComplete()) {
        return page;
    }
    page.warning = report::studyWarning(study);
    page.explanation = report::studyExplanation(study);
    page.mainArm = study.mainArm();
    page.factsTitle.text = GOSSIP_TEXT("What it takes");
    page.facts = studyFacts(study);
    page.nextStep = report::studyNextStep(study);
    page.evidence = report::studyEvidence(study);
    const auto titleOf = [&page](StudyImage::Outcome outcome) -> std::string& {
        return page.imageTitles.at(std::size_t(outcome)).text;
    };
    titleOf(StudyImage::Outcome::falseAlarm) = GOSSIP_TEXT("False alarms");
    if (study.data.scoredDefects() == 0.0) {
        titleOf(StudyImage::Outcome::found) =
            GOSSIP_TEXT("The most unusual of the good images, and where the model looked");
        return page;
    }
    page.kinds = report::missesByKindTopic(study);
    page.charts = studyCharts(study);
    titleOf(StudyImage::Outcome::found) = titleOfFoundImages(study);
    titleOf(StudyImage::Outcome::missed) = study.data.goodClass ? GOSSIP_TEXT("Missed") : GOSSIP_TEXT("Misclassified");
    if (study.hasSites()) {
        page.sites = studySiteTable(study);
    }
    return page;
}

}  // namespace gossip
