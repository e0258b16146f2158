// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/pace.h"

#include "engine/compare/plan/larger_model.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/result/sweep.h"
#include "engine/core/text/format.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <utility>

namespace gossip::compare {

namespace {

/// The sums over the runs of a variant.
struct PaceTotals {
    double timeS = 0.0;
    double steps = 0.0;
    double delivered = 0.0;  ///< Messages.
    double bytes = 0.0;

    void add(const TrialResult& row)
    {
        timeS += row.timeS;
        steps += double(row.steps);
        delivered += double(row.messagesDelivered);
        bytes += row.bytesSent.value_or(0.0);
    }
};

/// Returns a part of the verdict, such as "12 % of the time with GoSGD (needs 3.2 Gbit/s)".
LocalizedText waitingText(const VariantResult& variant)
{
    const std::string idle = formatCompactPercent(variant.waitedShare->mean);
    if (!variant.pace.neededMbps) {
        return {GOSSIP_TEXT("%1 of the time with %2"), {idle, variant.line}};
    }
    return {GOSSIP_TEXT("%1 of the time with %2 (needs %3)"),
            {idle, variant.line, formatBandwidth(*variant.pace.neededMbps)}};
}

/// Latency and packet loss limit a connection whatever its link, so the bandwidth that \p variant needs may not help.
void addConnectionLimitNote(ComparisonResult& result, const VariantResult& variant)
{
    NetworkSpec unlimited = worstSiteLinkOf(*trialScenario(result.plan, variant.firstRun));
    unlimited.bandwidthMbps = 0.0;
    if (!variant.pace.neededMbps || unlimited.losesEverything()) {
        return;
    }
    const double limitMbps = 8.0 * unlimited.modelMb / transferS(unlimited, 1e6 * unlimited.modelMb);
    if (limitMbps < *variant.pace.neededMbps) {
        result.notes.push_back({GOSSIP_TEXT("At this latency and packet loss, one TCP connection carries at most about "
                                            "%1, however fast its link is."),
                                {formatBandwidth(roundedToDigits(limitMbps, 2))}});
    }
}

}  // namespace

Pace measurePace(const ComparisonPlan& plan, const std::vector<const TrialResult*>& rows, VariantResult& variant)
{
    constexpr double kFewExchanges = 5.0;
    Scenario scenario = *trialScenario(plan, variant.firstRun);  // Planning has validated it.
    const ExchangeDemand demand = exchangeDemandOf(scenario);
    // On a fast link, a global average may send more than it has to.
    preferLeastTraffic(scenario);
    Pace pace{.neededMbps = exchangeDemandOf(scenario).neededMbps()};
    PaceTotals totals;
    for (const TrialResult* row : rows) {
        totals.add(*row);
    }
    if (totals.timeS <= 0.0) {
        return pace;
    }
    const double workers = scenario.workers.count;
    pace.stepsPerS = totals.steps / totals.timeS / workers;
    pace.bytesPerS = totals.bytes / totals.timeS;
    // Every message of a rule counts as an exchange, because only the rule knows which belong together.
    const double exchanges = totals.delivered / std::max(1.0, demand.messages);
    if (exchanges > 0.0) {
        pace.stepsPerExchange = totals.steps / exchanges;
    }
    const double exchangesEach = exchanges / workers / double(rows.size());
    if (exchangesEach < kFewExchanges && findProtocol(scenario.protocol.id)->exchanges) {
        variant.warnings.push_back({GOSSIP_TEXT("%1: the numbers are rough, because a worker completed only %2 "
                                                "exchanges in a run. Set stop.seconds for longer runs."),
                                    {variant.name, formatFixed(exchangesEach, 1)}});
    }
    return pace;
}

void addPaceVerdict(ComparisonResult& result)
{
    std::vector<const VariantResult*> shown;
    for (const VariantResult& variant : result.variants) {
        const bool competes = findProtocol(variant.variant.protocol)->exchanges && !variant.variant.whyForecastFails;
        if (competes && variant.waitedShare && result.sweptValueOf(variant)) {
            shown.push_back(&variant);
        }
    }
    if (shown.empty()) {
        result.verdict = {GOSSIP_TEXT("No run has a result."), {}};
        return;
    }
    // Among variants that wait equally long, the one that needs more bandwidth is worse off.
    const auto burdenOf = [](const VariantResult* variant) {
        return std::pair(variant->waitedShare->mean, variant->pace.neededMbps);
    };
    const VariantResult* worst = std::ranges::max(shown, {}, burdenOf);
    std::erase_if(shown, [&](const VariantResult* variant) {
        return variant == worst || result.sweptValueOf(*variant) != result.sweptValueOf(*worst);
    });
    LocalizedText waiting{GOSSIP_TEXT("Workers wait %1."), {waitingText(*worst)}};
    if (!shown.empty()) {
        const VariantResult* best = std::ranges::min(shown, {}, burdenOf);
        waiting = {GOSSIP_TEXT("Workers wait %1 and %2."), {waitingText(*best), waitingText(*worst)}};
    }
    const LocalizedText condition{"%1 %2", {keyLabel(*result.sweptKey), sweptValueLabel(result, *worst)}};
    result.verdict = {GOSSIP_TEXT("%1 — %2"), {condition, waiting}};
    addConnectionLimitNote(result, *worst);
}

std::string formatBandwidth(double mbps)
{
    const double bits = roundedToDigits(1e6 * mbps, 3);
    const ByteUnit unit = byteUnit(bits);
    std::string prefix = unit.name;
    prefix.pop_back();  // This turns "MB" into "M".
    return formatSignificant(bits / unit.bytes, 3) + " " + prefix + "bit/s";
}

}  // namespace gossip::compare
