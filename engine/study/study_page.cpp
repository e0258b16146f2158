// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_page.h"

#include "engine/core/text/format.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_sentences.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>

namespace gossip {

namespace {

/// Formats \p amount in the largest of the \p units that it reaches. They are given in decreasing order.
std::string amountInUnits(double amount, std::initializer_list<std::pair<double, const char*>> units)
{
    const auto digits = [](double value) {
        return value >= 100.0 && value < 1e15 ? formatCount(std::uint64_t(std::llround(value)))
                                              : formatSignificant(value, 2);
    };
    for (const auto& [size, name] : units) {
        if (amount >= size) {
            return digits(amount / size) + name;
        }
    }
    return digits(amount);
}

StudyPage::Chart studyChart(const Study& study, bool isOwn)
{
    StudyPage::Chart chart;
    const bool hasDefects = study.data.goodClass.has_value();
    for (const StudyArm arm : kStudyArms) {
        if (study.arm(arm)) {
            const Estimate error = isOwn ? wording::shownError(study, arm) : *study.arm(arm)->unseen;
            const Estimate accuracy{1, 1.0 - error.mean,
                                    ConfidenceInterval{1.0 - error.interval->high, 1.0 - error.interval->low}};
            chart.bars.push_back({arm,
                                  {wording::armLabel(study, arm), {}},
                                  {"%1", {wording::shownPercent(study, error.mean)}},
                                  hasDefects ? error : accuracy});
        }
    }
    chart.title = {!study.hasSites() ? "%1"
                   : isOwn           ? GOSSIP_TEXT("%1: a site’s own kinds")
                                     : GOSSIP_TEXT("%1: other sites’ kinds, on their parts"),
                   {translatable(!hasDefects        ? GOSSIP_TEXT("Balanced accuracy")
                                 : study.hasSites() ? GOSSIP_TEXT("Missed")
                                                    : GOSSIP_TEXT("Missed defects"))}};
    chart.caption = {!hasDefects        ? GOSSIP_TEXT("Guessing gives %1")
                     : study.hasSites() ? GOSSIP_TEXT("Every model is set to %1 false alarms")
                                        : GOSSIP_TEXT("At %1 false alarms"),
                     {hasDefects ? TextArgument(wording::falseAlarmsText(study))
                                 : TextArgument(wording::roundedPercent(1.0 / double(study.data.classes.size())))}};
    return chart;
}

std::vector<StudyPage::Fact> studyFacts(const Study& study)
{
    const StudyData& data = study.data;
    std::vector<StudyPage::Fact> facts;
    if (study.hasSites()) {
        const char* meaning = data.sourceBytes == 0.0 ? GOSSIP_TEXT("sent per training")
                              : data.isTable          ? GOSSIP_TEXT("sent per training; the rows (%1) stay")
                                                      : GOSSIP_TEXT("sent per training; the images (%1) stay");
        facts.push_back({{"%1", {formatBytes(study::bytesSentBy(study, StudyArm::gossip))}},
                         {meaning, {formatBytes(data.sourceBytes)}}});
    }
    const bool isShort = study.seconds < 90.0;
    facts.push_back({{isShort ? GOSSIP_TEXT("%1 s") : GOSSIP_TEXT("%1 min"),
                      {formatFixed(isShort ? std::ceil(study.seconds) : study.seconds / 60.0, 0)}},
                     {GOSSIP_TEXT("for the whole study"), {}}});
    if (const std::optional<double> cost = study.costAt(study.mainArm(), study.ownStop())) {
        const std::optional<double> today = todaysYearlyCost(study.prices);
        facts.push_back(
            {roundedAmount(*cost, study.prices.currency),
             {today ? GOSSIP_TEXT("a year for errors; today %1 with inspection") : GOSSIP_TEXT("a year for errors"),
              {roundedAmount(today.value_or(0.0), study.prices.currency)}}});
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
        return study.arm(arm)->bySite[site].curve[study.ownStop()];
    };
    addColumn(GOSSIP_TEXT("Site"), [&](std::size_t site) { return data.sites[site].name; });
    if (data.goodClass) {
        addColumn(GOSSIP_TEXT("Good samples"),
                  [&](std::size_t site) { return formatCount(std::uint64_t(data.goodSamples(site))); });
        addColumn(GOSSIP_TEXT("False alarms"), [&](std::size_t site) {
            return data.hasThreshold(site) ? wording::roundedPercent(pointOf(StudyArm::gossip, site).falseAlarms) : "–";
        });
    }
    addColumn(data.goodClass ? GOSSIP_TEXT("Defects") : GOSSIP_TEXT("Samples"),
              [&](std::size_t site) { return formatCount(std::uint64_t(data.defects(site))); });
    for (const StudyArm arm : kStudyArms) {
        if (study.hasArm(arm)) {
            addColumn(wording::armLabel(study, arm), [&](std::size_t site) {
                return data.isScored(site) ? wording::shownPercent(study, pointOf(arm, site).error) : "–";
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

LocalizedText roundedAmount(double amount, const std::string& currency)
{
    // More than two significant digits would pretend to a precision that an estimate lacks.
    const double step = std::pow(10.0, std::floor(std::log10(std::max(amount, 10.0))) - 1.0);
    const double rounded = std::round(amount / step) * step;
    if (rounded == 0.0) {  // Japanese calls the other amounts approximate.
        return {currency == "JPY" ? GOSSIP_TEXT("¥0") : currency == "USD" ? GOSSIP_TEXT("$0") : "0 %1", {currency}};
    }
    // English counts in thousands and uses the first argument. Japanese counts in ten thousands and uses the second.
    return {currency == "JPY"   ? GOSSIP_TEXT("¥%1")
            : currency == "USD" ? GOSSIP_TEXT("$%1")
                                : GOSSIP_TEXT("%1 %3"),
            {amountInUnits(rounded, {{1e12, " trillion"}, {1e9, " billion"}, {1e6, " million"}}),
             amountInUnits(rounded, {{1e12, "兆"}, {1e8, "億"}, {1e4, "万"}}), currency}};
}

LocalizedText cheapestRateText(const Study& study, StudyArm arm)
{
    const std::size_t stop = study.cheapestStop(arm);
    const std::optional<double> cost = study.costAt(arm, stop);
    if (!cost) {
        return {};
    }
    const double passAll = *yearlyCost(study.prices, 1.0, 0.0);
    const double least = std::min({*cost, passAll, *yearlyCost(study.prices, 0.0, 1.0)});
    return {
        least == *cost ? GOSSIP_TEXT("At your prices, %2 false alarms cost least: %1 a year.")
        : least == passAll
            ? GOSSIP_TEXT("At your prices, passing every part costs less than using the model: %1 a year.")
            : GOSSIP_TEXT("At your prices, inspecting every part again costs less than using the model: %1 a year."),
        {roundedAmount(least, study.prices.currency),
         wording::roundedPercent(study.overAllSites(arm, stop).falseAlarms)}};
}

StudyPage studyPage(const Study& study)
{
    StudyPage page;
    if (!study.isComplete()) {
        page.headline = {GOSSIP_TEXT("There is no result yet."), {}};
        return page;
    }
    page.warning = wording::warning(study);
    page.headline = wording::headline(study);
    const LocalizedText verdict = wording::withFalseAlarmRange(wording::explanation(study), study);
    page.explanation = wording::withCorrections(verdict, study);
    page.mainArm = study.mainArm();
    page.factsTitle.text = GOSSIP_TEXT("What it takes");
    page.facts = studyFacts(study);
    page.nextStep = wording::nextStep(study);
    page.evidence = wording::evidence(study);
    const auto titleOf = [&page](StudyImage::Outcome outcome) -> std::string& {
        return page.imageTitles.at(std::size_t(outcome)).text;
    };
    titleOf(StudyImage::Outcome::falseAlarm) = GOSSIP_TEXT("False alarms");
    if (study.data.scoredDefects() == 0.0) {
        titleOf(StudyImage::Outcome::found) =
            GOSSIP_TEXT("The most unusual of the good images, and where the model looked");
        return page;
    }
    page.kinds = wording::missesByKind(study);
    page.charts = {studyChart(study, true)};
    if (study.unseenGain) {
        page.charts.push_back(studyChart(study, false));
    }
    double longest = study.data.goodClass && study.hasSites() ? 0.25 : 1.0;  // A few misses must not look like many.
    for (const StudyPage::Chart& chart : page.charts) {
        for (const StudyPage::Bar& bar : chart.bars) {
            longest = std::max(longest, bar.value.interval->high);
        }
    }
    page.charts.front().axisMax = page.charts.back().axisMax = longest;
    titleOf(StudyImage::Outcome::found) = titleOfFoundImages(study);
    titleOf(StudyImage::Outcome::missed) = study.data.goodClass ? GOSSIP_TEXT("Missed") : GOSSIP_TEXT("Misclassified");
    if (study.hasSites()) {
        page.sites = studySiteTable(study);
    }
    return page;
}

}  // namespace gossip
