// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/study_page.h>

#include "experiment/study/study_sentences.h"

#include <gossip/core/format.h>
#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/primary_metric.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

namespace gossip {

namespace {

using PageCell = StudyPage::Cell;
using PageUnit = StudyPage::Unit;
using ArmStatus = StudyArmResult::Status;

constexpr std::size_t kMaxSiteRows = 5;

LocalizedText literalText(std::string text)
{
    return {"%1", {std::move(text)}};
}

PageCell shareCell(double share)
{
    return {.text = literalText(formatPercent(share)), .value = share};
}

PageCell estimateCell(const Estimate& estimate)
{
    PageCell cell = shareCell(estimate.mean);
    if (estimate.interval) {
        cell.interval = literalText("(" + formatPercentagePoints(estimate.interval->low) + "–" +
                                    formatPercentagePoints(estimate.interval->high) + ")");
        cell.bounds = estimate.interval;
    }
    return cell;
}

/// Rounds an estimated amount to three significant digits, because more would pretend to a precision that it lacks.
std::string roundedAmount(double amount)
{
    constexpr double kMaxCount = 1e18;
    if (amount >= kMaxCount) {
        return formatSignificant(amount, 3);
    }
    const double step = std::pow(10.0, std::floor(std::log10(std::max(amount, 100.0))) - 2.0);
    return formatCount(std::uint64_t(std::round(amount / step) * step));
}

/// Builds the table of a study that has results.
class StudyTable {
public:
    explicit StudyTable(const Study& study) : m_study(study) {}

    std::vector<StudyPage::Row> build()
    {
        if (m_study.hasMissRates) {
            addInspectionRows();
        }
        addScoreRow();
        if (!m_study.hasMissRates) {
            addSiteRows(&StudyArmResult::scoreBySite, false);
            addKnownClassesRow(GOSSIP_TEXT("Only the classes that a site has seen"));
        }
        addEffortRows();
        if (m_study.hasMissRates) {
            addCostRows();
        }
        return std::move(m_rows);
    }

private:
    using CellOf = std::function<PageCell(const StudyArmResult&)>;

    StudyPage::Row& addRow(LocalizedText label, const char* help, PageUnit unit, const CellOf& cellOf)
    {
        StudyPage::Row& row = m_rows.emplace_back();
        row.label = std::move(label);
        row.help = {help, {}};
        row.unit = unit;
        for (std::size_t arm = 0; arm < row.cells.size(); ++arm) {
            const StudyArmResult& result = m_study.arms[arm];
            row.cells[arm] = result.status == ArmStatus::diverged ? PageCell{literalText("–")} : cellOf(result);
        }
        return row;
    }

    void addInspectionRows()
    {
        addRow({GOSSIP_TEXT("Missed defects"), {}},
               GOSSIP_TEXT("The share of the defective test samples that the model passes as good."), PageUnit::share,
               [](const StudyArmResult& arm) { return estimateCell(*arm.missRate); });
        addSiteRows(&StudyArmResult::missRateBySite, true);
        addKnownClassesRow(GOSSIP_TEXT("Only the kinds of defects that a site has seen"));
        addRow(
            {m_study.usesCheapestThreshold ? GOSSIP_TEXT("False alarms") : GOSSIP_TEXT("False alarms (set equal)"), {}},
            GOSSIP_TEXT("The share of the good test samples that the model rejects."), PageUnit::share,
            [](const StudyArmResult& arm) { return estimateCell(arm.falseAlarmRate); });
    }

    void addScoreRow()
    {
        const Metric metric = m_study.scenario.evaluation.metric;
        addRow(study::scoresKindsOfDefects(m_study)
                   ? LocalizedText{GOSSIP_TEXT("%1 (by kind of defect)"), {translatable(metricTitle(metric))}}
                   : LocalizedText{metricTitle(metric), {}},
               metric == Metric::balancedAccuracy
                   ? GOSSIP_TEXT("The share of the test samples that are classified correctly, with every class "
                                 "weighted equally. The recommendation is based on this row.")
                   : GOSSIP_TEXT("The share of the test samples that are classified correctly. The recommendation is "
                                 "based on this row."),
               PageUnit::share, [](const StudyArmResult& arm) { return estimateCell(arm.score); });
    }

    void addSiteRows(std::vector<double> StudyArmResult::*bySite, bool isLowerBetter)
    {
        const auto add = [this](LocalizedText label, const CellOf& cellOf) {
            addRow(std::move(label),
                   GOSSIP_TEXT("The result of the site's final model on the test samples of all sites."),
                   PageUnit::share, cellOf)
                .isDetail = true;
        };
        const std::vector<std::string>& sites = m_study.data.sites;
        if (sites.size() <= kMaxSiteRows) {
            for (std::size_t site = 0; site < sites.size(); ++site) {
                add({m_study.data.hasSimulatedSites ? GOSSIP_TEXT("Model of simulated site %1")
                                                    : GOSSIP_TEXT("Model of %1"),
                     {sites[site]}},
                    [&](const StudyArmResult& arm) { return shareCell((arm.*bySite)[site]); });
            }
            return;
        }
        for (const bool isBest : {true, false}) {
            add({isBest ? GOSSIP_TEXT("Best of %1 sites") : GOSSIP_TEXT("Worst of %1 sites"),
                 {std::to_string(sites.size())}},
                [&](const StudyArmResult& arm) {
                    const auto [lowest, highest] = std::ranges::minmax(arm.*bySite);
                    return shareCell(isBest == isLowerBetter ? lowest : highest);
                });
        }
    }

    void addKnownClassesRow(const char* label)
    {
        if (std::ranges::any_of(m_study.arms,
                                [](const StudyArmResult& arm) { return arm.onKnownClasses.has_value(); })) {
            addRow({label, {}},
                   GOSSIP_TEXT("Each site's result on only the classes in its own training data, averaged over the "
                               "sites. This matters if the other classes will never occur at a site."),
                   PageUnit::share, [](const StudyArmResult& arm) { return shareCell(*arm.onKnownClasses); })
                .isDetail = true;
        }
    }

    void addEffortRows()
    {
        const bool isTable = m_study.data.isTable;
        const StudyArmResult* const centralized = &m_study.arm(StudyArm::centralized);
        addRow({GOSSIP_TEXT("Training time (simulated)"), {}},
               GOSSIP_TEXT("Calculated from the assumed time per step and the network, for one PC per site or one "
                           "central PC. It was not measured."),
               PageUnit::seconds, [](const StudyArmResult& arm) {
                   return PageCell{.text = {GOSSIP_TEXT("%1 s"), {formatSeconds(arm.seconds)}}, .value = arm.seconds};
               });
        addRow({GOSSIP_TEXT("Data sent"), {}},
               GOSSIP_TEXT("The total for one training. Gossip sends models, including the final averaging; "
                           "centralized training uploads the source files."),
               PageUnit::bytes, [&](const StudyArmResult& arm) {
                   const char* const text = arm.bytesSent == 0.0  ? GOSSIP_TEXT("none")
                                            : &arm != centralized ? GOSSIP_TEXT("%1 of models")
                                            : isTable             ? GOSSIP_TEXT("%1 of records")
                                                                  : GOSSIP_TEXT("%1 of images");
                   PageCell cell{.text = {text, {}}, .value = arm.bytesSent};
                   if (arm.bytesSent > 0.0) {
                       cell.text.arguments = {formatBytes(arm.bytesSent)};
                   }
                   return cell;
               });
        addRow({isTable ? GOSSIP_TEXT("Records leave the site") : GOSSIP_TEXT("Images leave the site"), {}},
               GOSSIP_TEXT("Whether the training data themselves are sent. Model parameters can reveal information "
                           "about the data; there is no differential privacy."),
               PageUnit::none, [&](const StudyArmResult& arm) {
                   return PageCell{{&arm == centralized ? GOSSIP_TEXT("yes") : GOSSIP_TEXT("no"), {}}};
               });
    }

    void addCostRows()
    {
        const TextArgument currency = currencyName(m_study.prices.currency);
        const auto amountCell = [&currency](double amount) {
            return PageCell{.text = {GOSSIP_TEXT("%1 %2"), {roundedAmount(amount), currency}}, .value = amount};
        };
        addRow({GOSSIP_TEXT("Cost of errors per year"), {}},
               m_study.arm(StudyArm::gossip).yearlyCost
                   ? GOSSIP_TEXT("The cost of missed defects and false alarms at your prices.")
                   : GOSSIP_TEXT(
                         "The cost of missed defects and false alarms at your prices. It needs the parts per month, "
                         "the defect rate and the two prices."),
               PageUnit::money, [&](const StudyArmResult& arm) {
                   if (!arm.yearlyCost) {
                       return PageCell{literalText("–")};
                   }
                   const Estimate& cost = *arm.yearlyCost;
                   if (!cost.interval) {  // A few errors decide the amount, so it would mislead without its range.
                       return PageCell{{GOSSIP_TEXT("needs three seeds"), {}}};
                   }
                   PageCell cell = amountCell(cost.mean);
                   cell.bounds = cost.interval;
                   cell.interval = literalText("(" + roundedAmount(cost.interval->low) + "–" +
                                               roundedAmount(cost.interval->high) + ")");
                   return cell;
               });
        if (const std::optional<double> today = todaysYearlyCost(m_study.prices)) {
            addRow({GOSSIP_TEXT("Today, including inspection"), {}},
                   GOSSIP_TEXT("The yearly cost of today's inspection and of the defects that it misses."),
                   PageUnit::money, [&](const StudyArmResult&) { return amountCell(*today); })
                .isDetail = true;
        }
    }

    const Study& m_study;
    std::vector<StudyPage::Row> m_rows;
};

}  // namespace

StudyPage studyPage(const Study& study)
{
    StudyPage page;
    for (const StudyArm arm : kStudyArms) {
        page.columns[std::size_t(arm)] = {study::armLabel(arm), {}};
    }
    if (study.seeds.empty()) {
        page.headline = {GOSSIP_TEXT("There is no result yet."), {}};
        return page;
    }
    page.headline = study::headline(study);
    page.recommended = study::recommendedArm(study.recommendation);
    page.rows = StudyTable(study).build();
    page.recommendation = study::recommendation(study);
    page.warnings = study::warnings(study);
    page.notes = study::notes(study);
    return page;
}

}  // namespace gossip
