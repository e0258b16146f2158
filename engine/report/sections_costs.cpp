// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/format.h"
#include "engine/learning/scores/threshold.h"
#include "engine/report/sections.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

namespace gossip::report {

namespace {

std::string formatCostAmount(double amount, const std::string& currency)
{
    constexpr std::array<std::string_view, 4> kYen{"JPY", "yen", "¥", "円"};
    const int decimals = std::ranges::count(kYen, currency) > 0 ? 0 : 2;
    return decimals == 0 && amount >= 0.0 && amount < 1e15 ? formatCount(std::uint64_t(std::round(amount)))
                                                           : formatFixed(amount, decimals);
}

}  // namespace

Section costsSection(const RunReportData& run, const ProductionAssumptions& prices)
{
    Section section{{GOSSIP_TEXT("Estimated cost"), {}}, {}};
    if (!run.inspection || !prices.hasPrices()) {
        return section;
    }
    const Inspection& inspection = *run.inspection;
    const ProductionForecast line = forecastProduction(inspection.test, inspection.point().test, prices);
    const auto amount = [&prices](double value) { return formatCostAmount(value, prices.currency); };
    const TextArgument currency = currencyName(prices.currency);
    section.blocks.emplace_back(Paragraph{
        Paragraph::Kind::plain,
        {{GOSSIP_TEXT("Errors cost %1 %4 per 1,000 parts, at %2 %4 per missed defect and %3 %4 per false alarm."),
          {amount(line.cost), amount(prices.missPrice), amount(prices.falseAlarmPrice), currency}}}});
    if (const auto yearly = yearlyCostAt(inspection, inspection.point(), prices)) {
        section.blocks.emplace_back(
            Paragraph{Paragraph::Kind::plain,
                      {{GOSSIP_TEXT("At %1 parts per month, that is %2 %3 per year."),
                        {formatCount(std::uint64_t(prices.partsPerMonth)), amount(*yearly), currency}}}});
    }
    return section;
}

}  // namespace gossip::report
