// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study_page.h"

#include "engine/core/text/format.h"
#include "engine/experiment/study/study_sentences.h"
#include "engine/experiment/study/verdict.h"
#include "engine/learning/backbone/pretrained.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <utility>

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

/// Returns the result of \p arm on own or on other sites' parts, or null if it has none.
const TestResult* chartedResult(const Study& study, StudyArm arm, bool isOwn)
{
    const StudyArmResult& result = study.arm(arm);
    if (result.hasDiverged || (!isOwn && !result.other)) {
        return nullptr;
    }
    return isOwn ? &result.own : &*result.other;
}

StudyPage::Bar emptyStudyBar(const Study& study, StudyArm arm)
{
    return {arm, {wording::armLabel(study, arm), {}}, {"%1", {"–"}}, {}};
}

double longestStudyBar(const StudyPage::Chart& chart)
{
    double longest = 1e-9;  // An axis needs a length even if there are no errors.
    for (const StudyPage::Bar& bar : chart.bars) {
        longest = std::max({longest, bar.value.mean, bar.value.interval ? bar.value.interval->high : 0.0});
    }
    return longest;
}

StudyPage::Chart studyRateChart(const Study& study, bool isOwn)
{
    StudyPage::Chart chart;
    for (const StudyArm arm : kStudyArms) {
        StudyPage::Bar& bar = chart.bars.emplace_back(emptyStudyBar(study, arm));
        if (const TestResult* result = chartedResult(study, arm, isOwn)) {
            bar.value = result->missed.value_or(result->score);
            bar.text = {"%1", {wording::roundedPercent(bar.value.mean)}};
        }
    }
    const auto falseAlarms = [&](StudyArm arm) {
        const TestResult* result = chartedResult(study, arm, isOwn);
        return result && result->falseAlarms ? wording::roundedPercent(result->falseAlarms->mean) : std::string("–");
    };
    const std::string count = formatCount(study::decidingSamples(study.data));
    if (study.data.goodClass) {
        chart.title = {GOSSIP_TEXT("Missed defects"), {}};
        chart.caption = {isOwn ? GOSSIP_TEXT("%3 defects · false alarms: %1 alone, %2 together")
                               : GOSSIP_TEXT("False alarms: %1 alone, %2 together"),
                         {falseAlarms(StudyArm::local), falseAlarms(StudyArm::gossip), count}};
    } else {
        chart.title = {GOSSIP_TEXT("Balanced accuracy"), {}};
        chart.caption = {isOwn ? GOSSIP_TEXT("Out of %1 samples · guessing gives %2")
                               : GOSSIP_TEXT("If they appear at your site"),
                         {count, wording::roundedPercent(study.chanceScore)}};
    }
    if (!study.data.hasSimulatedSites) {
        chart.title = {isOwn ? GOSSIP_TEXT("%1: a site’s own parts") : GOSSIP_TEXT("%1: other sites’ parts"),
                       {TextArgument(chart.title)}};
    }
    return chart;
}

StudyPage::Chart studyCostChart(const Study& study)
{
    StudyPage::Chart chart;
    // The costs are those of the test that the headline speaks of.
    const bool isOwn = study.verdict != StudyVerdict::togetherIfDefectsSpread;
    chart.title = {isOwn ? GOSSIP_TEXT("Cost of errors per year") : GOSSIP_TEXT("Cost per year if defects spread"), {}};
    chart.caption = {GOSSIP_TEXT("Missed defects and false alarms"), {}};
    if (const std::optional<double> today = todaysYearlyCost(study.prices)) {
        chart.caption = {GOSSIP_TEXT("Today’s inspection: %1"), {roundedAmount(*today, study.prices.currency)}};
    }
    for (const StudyArm arm : kStudyArms) {
        StudyPage::Bar& bar = chart.bars.emplace_back(emptyStudyBar(study, arm));
        if (const TestResult* result = chartedResult(study, arm, isOwn); result != nullptr && result->yearlyCost) {
            bar.value = *result->yearlyCost;
            bar.text = roundedAmount(bar.value.mean, study.prices.currency);
        }
    }
    chart.axisMax = longestStudyBar(chart);
    chart.isCost = true;
    return chart;
}

std::vector<StudyPage::Chart> studyPageCharts(const Study& study)
{
    std::vector<StudyPage::Chart> charts{studyRateChart(study, true)};
    if (std::ranges::any_of(study.arms, [](const StudyArmResult& arm) { return arm.other.has_value(); })) {
        charts.push_back(studyRateChart(study, false));
    }
    if (study.data.goodClass) {
        const double longest = std::max(longestStudyBar(charts.front()), longestStudyBar(charts.back()));
        charts.front().axisMax = longest;
        charts.back().axisMax = longest;
    }
    if (std::ranges::any_of(study.arms, [](const StudyArmResult& arm) { return arm.own.yearlyCost.has_value(); })) {
        charts.push_back(studyCostChart(study));
    }
    return charts;
}

std::vector<StudyPage::SiteRow> studySiteRows(const Study& study)
{
    const auto& alone = study.arm(StudyArm::local).bySite;
    const auto& together = study.arm(StudyArm::gossip).bySite;
    const auto change = [](const Proportion& from, const Proportion& to) {
        return LocalizedText{GOSSIP_TEXT("%1 → %2 of %3"),
                             {formatCount(from.count), formatCount(to.count), formatCount(from.total)}};
    };
    const auto errorRates = [](const StudySiteResult& site) {
        return (site.errors.total > 0 ? site.errors.rate() : 0.0) +
               (site.falseAlarms.total > 0 ? site.falseAlarms.rate() : 0.0);
    };
    std::vector<StudyPage::SiteRow> rows;
    std::vector<double> gains;
    for (std::size_t site = 0; site < std::min(alone.size(), together.size()); ++site) {
        rows.push_back(
            {study.data.sites[site], change(alone[site].errors, together[site].errors),
             study.data.goodClass ? change(alone[site].falseAlarms, together[site].falseAlarms) : LocalizedText()});
        gains.push_back(errorRates(alone[site]) - errorRates(together[site]));
    }
    const auto best = std::ranges::max_element(gains);
    if (study.verdict == StudyVerdict::together && best != gains.end() && *best > 0.0) {
        rows[std::size_t(best - gains.begin())].gainsMost = true;
    }
    return rows;
}

LocalizedText studyStatusText(const Study& study)
{
    LocalizedText status;
    const auto addIf = [&status](bool holds, const LocalizedText& sentence) {
        status = holds ? wording::joined(status, sentence) : status;
    };
    addIf(study.isProvisional(), {GOSSIP_TEXT("Provisional result, after %1 of %2 seeds."),
                                  {std::to_string(study.seeds.size()), std::to_string(kStudySeeds)}});
    addIf(!study.thresholdsFitPrices,
          {GOSSIP_TEXT("The thresholds were not chosen at these prices, so the costs may be too high. Repeat the study "
                       "with these prices before you decide."),
           {}});
    addIf(wording::lacksConsent(study),
          {GOSSIP_TEXT("The test on other sites’ parts was not made. It passes each site’s own model around, so every "
                       "site must allow it: put %1 in node.json beside the member file, and restart the node."),
           {R"({"policy": {"share_lone_model": true}})"}});
    addIf(study.data.doubts.isSynthetic,
          {GOSSIP_TEXT("The data are synthetic. The results say nothing about real products."), {}});
    return status;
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

StudyPage studyPage(const Study& study)
{
    StudyPage page;
    if (study.seeds.empty()) {
        page.headline = {GOSSIP_TEXT("There is no result yet."), {}};
        return page;
    }
    const bool hasDefects = study.data.goodClass.has_value();
    page.headline = wording::headline(study);
    page.explanation = wording::explanation(study);
    page.status = studyStatusText(study);
    page.recommended = recommendedArm(study);
    page.charts = studyPageCharts(study);
    page.foundTitle = {hasDefects ? GOSSIP_TEXT("Found only together") : GOSSIP_TEXT("Right only together"), {}};
    page.missedTitle = {hasDefects ? GOSSIP_TEXT("Still missed") : GOSSIP_TEXT("Still wrong"), {}};
    if (!study.data.hasSimulatedSites) {
        page.sitesTitle = {GOSSIP_TEXT("Who gains: alone → together, first seed"), {}};
        page.siteColumns[0] = {GOSSIP_TEXT("Site"), {}};
        page.siteColumns[1] = {hasDefects ? GOSSIP_TEXT("Missed defects") : GOSSIP_TEXT("Misclassified"), {}};
        page.siteColumns[2] = hasDefects ? LocalizedText{GOSSIP_TEXT("False alarms"), {}} : LocalizedText();
        page.sites = studySiteRows(study);
    }
    const auto best = std::ranges::find(page.sites, true, &StudyPage::SiteRow::gainsMost);
    page.nextStep = wording::nextStep(study, best == page.sites.end() ? std::string() : best->site);
    if (const PretrainedBackbone* backbone = findPretrainedBackbone(study.scenario.model.backbone)) {
        page.license = {backbone->licenseNote, {}};
    }
    page.evidence = wording::evidence(study);
    return page;
}

}  // namespace gossip
