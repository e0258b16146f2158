// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/fault_impact.h"

#include "engine/core/spec/fault_kinds.h"
#include "engine/exchange/network/active_faults.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/outage_tracker.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

constexpr double kTimeToleranceS = 1e-9;

/// Returns the last attainable accuracy evaluated at or before \p timeS.
std::optional<double> accuracyAt(const RunFiles& run, double timeS)
{
    std::optional<double> newest;
    for (const Record& record : run.records) {
        if (record.metrics.timeS > timeS) {
            break;
        }
        if (const auto accuracy = scoreOf(record.metrics, run.scenario.evaluation.metric)) {
            newest = accuracy;
        }
    }
    return newest;
}

/// Returns the mean steps per second of \p workers between the first and the last record of the interval, or nullopt if
/// the records cover less than half of it.
std::optional<double> stepRateBetween(const RunFiles& run, const std::vector<int>& workers, double fromS, double toS)
{
    const Record* first = nullptr;
    const Record* last = nullptr;
    for (const Record& record : run.records) {
        if (record.metrics.timeS >= fromS - kTimeToleranceS && record.metrics.timeS <= toS + kTimeToleranceS &&
            !record.workers.empty()) {
            first = first != nullptr ? first : &record;
            last = &record;
        }
    }
    const double seconds = first != nullptr ? last->metrics.timeS - first->metrics.timeS : 0.0;
    if (seconds < 0.5 * (toS - fromS) || seconds <= kTimeToleranceS || workers.empty()) {
        return std::nullopt;
    }
    const auto stepsIn = [&workers](const Record& record) {
        double steps = 0.0;
        for (const WorkerRow& row : record.workers) {
            steps += std::find(workers.begin(), workers.end(), row.worker) != workers.end() ? double(row.steps) : 0.0;
        }
        return steps;
    };
    return (stepsIn(*last) - stepsIn(*first)) / seconds / double(workers.size());
}

/// Returns the workers that the fault does not affect. For a link fault, all workers count as unaffected.
std::vector<int> unaffectedWorkers(const Fault& fault, int workers)
{
    std::vector<int> others;
    for (int worker = 0; worker < workers; ++worker) {
        const bool isAffected = std::find(fault.workers.begin(), fault.workers.end(), worker) != fault.workers.end();
        if (!isAffected || faultKindInfo(fault.kind).target == FaultTarget::links) {
            others.push_back(worker);
        }
    }
    return others;
}

}  // namespace

std::optional<double> FaultImpact::relativeStepRate() const
{
    return stepRateBefore && stepRateDuring && *stepRateBefore > 0.0 ? std::optional(*stepRateDuring / *stepRateBefore)
                                                                     : std::nullopt;
}

std::vector<FaultImpact> faultImpactsOf(const RunFiles& run)
{
    const ProtocolInfo* protocol = findProtocol(run.scenario.protocol.id);
    ActiveFaults all(run.scenario, protocol != nullptr && protocol->hasServer);
    OutageTracker outages(run.scenario);
    for (const Event& event : run.events) {
        all.replay(event);
        outages.update(event);
    }
    const double endS = run.records.empty() ? 0.0 : run.records.back().metrics.timeS;
    std::vector<FaultImpact> effects;
    for (const FaultInstance& each : outages.combinedWith(all)) {
        FaultImpact effect{.fault = each.fault, .fromS = each.fault.atS, .toS = std::min(each.endedS, endS)};
        if (effect.toS <= effect.fromS) {
            continue;
        }
        effect.hasEnded = each.endedS < endS;
        effect.accuracyBefore = accuracyAt(run, effect.fromS);
        effect.accuracyAfter = accuracyAt(run, effect.toS);
        const std::vector<int> others = unaffectedWorkers(each.fault, run.scenario.workers.count);
        effect.stepRateBefore = stepRateBetween(run, others, 0.0, effect.fromS);
        effect.stepRateDuring = stepRateBetween(run, others, effect.fromS, effect.toS);
        effects.push_back(std::move(effect));
    }
    return effects;
}

}  // namespace gossip::report
