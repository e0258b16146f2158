// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/effects.h"

#include <gossip/catalogue.h>
#include <gossip/disturbances.h>
#include <gossip/outages.h>

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

constexpr double kLeastS = 1e-9;

/// The newest of what was measured up to some time.
std::optional<double> accuracyAt(const RunFiles& run, double timeS)
{
    std::optional<double> newest;
    for (const Record& record : run.records) {
        if (record.metrics.timeS > timeS) {
            break;
        }
        if (const auto accuracy = attainableAccuracy(record, run.scenario.evaluation.metric)) {
            newest = accuracy;
        }
    }
    return newest;
}

/// Mean over \p workers, between the first and the last record of a stretch of time.
std::optional<double> paceBetween(const RunFiles& run, const std::vector<int>& workers, double fromS, double toS)
{
    const Record* first = nullptr;
    const Record* last = nullptr;
    for (const Record& record : run.records) {
        if (record.metrics.timeS >= fromS - kLeastS && record.metrics.timeS <= toS + kLeastS &&
            !record.workers.empty()) {
            first = first != nullptr ? first : &record;
            last = &record;
        }
    }
    const double seconds = first != nullptr ? last->metrics.timeS - first->metrics.timeS : 0.0;
    if (seconds < 0.5 * (toS - fromS) || seconds <= kLeastS || workers.empty()) {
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

/// Whom a disturbance does not concern; of those of lines that is nobody, so all count.
std::vector<int> othersThan(const Fault& fault, int workers)
{
    std::vector<int> others;
    for (int worker = 0; worker < workers; ++worker) {
        const bool isConcerned = std::find(fault.workers.begin(), fault.workers.end(), worker) != fault.workers.end();
        if (!isConcerned || fault.kind == FaultKind::link) {
            others.push_back(worker);
        }
    }
    return others;
}

}  // namespace

std::optional<double> Effect::keptPace() const
{
    return paceBefore && paceDuring && *paceBefore > 0.0 ? std::optional(*paceDuring / *paceBefore) : std::nullopt;
}

std::vector<Effect> effectsOf(const RunFiles& run)
{
    const ProtocolInfo* protocol = findProtocol(run.scenario.protocol.id);
    Disturbances all(run.scenario, protocol != nullptr && protocol->hasServer);
    Outages outages(run.scenario);
    for (const Event& event : run.events) {
        all.take(event);
        outages.take(event);
    }
    const double endS = run.records.empty() ? 0.0 : run.records.back().metrics.timeS;
    std::vector<Effect> effects;
    for (const Disturbance& each : outages.with(all)) {
        Effect effect{.fault = each.fault, .fromS = each.fault.atS, .toS = std::min(each.endedS, endS)};
        if (effect.toS <= effect.fromS) {
            continue;
        }
        effect.hasEnded = each.endedS < endS;
        effect.accuracyBefore = accuracyAt(run, effect.fromS);
        effect.accuracyAfter = accuracyAt(run, effect.toS);
        const std::vector<int> others = othersThan(each.fault, run.scenario.workers.count);
        effect.paceBefore = paceBetween(run, others, 0.0, effect.fromS);
        effect.paceDuring = paceBetween(run, others, effect.fromS, effect.toS);
        effects.push_back(std::move(effect));
    }
    return effects;
}

}  // namespace gossip::report
