// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/lessons/lesson.h"
#include "engine/lessons/lesson_metric_names.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// Returns the factor by which a step shrinks the consensus distance (lessons 1 and 2).
std::optional<double> contractionPerStep(const Scenario& scenario)
{
    constexpr int kMaxWorkersForEigenvalues = 128;
    const int n = scenario.workers.count;
    const bool mixesPairs =
        scenario.protocol.parameters.contains("rho") && initialExchangeProbability(scenario.protocol);
    if (mixesPairs && scenario.topology.id == "complete") {
        const double rho = scenario.protocol.parameters.at("rho");
        return std::exp(-2.0 * rho * (1.0 - rho) * scenario.protocol.parameters.at("probability") * n / (n - 1));
    }
    const Result<Topology> graph = Topology::make(scenario.topology, n, scenario.seed);
    const bool applies = findProtocol(scenario.protocol.id)->mixing == MixingModel::neighbors && graph &&
                         graph->period() == 1 && n <= kMaxWorkersForEigenvalues;
    return applies ? std::optional(1.0 - spectralGap(*graph).gap) : std::nullopt;
}

/// Returns the steps per worker by \p timeS, with one lasting slowdown or one crash (lessons 5 and 6).
std::optional<double> predictedSteps(const Scenario& scenario, double timeS)
{
    const std::map<std::string, double>& own = scenario.protocol.parameters;
    const Fault fault = scenario.faults.empty() ? Fault() : scenario.faults.front();
    const bool isCovered =
        fault.kind == FaultKind::crash || (fault.kind == FaultKind::slow && fault.atS == 0.0 && !fault.forS);
    if (!isCovered || scenario.faults.size() > 1 || !scenario.workers.speed.empty()) {
        return std::nullopt;
    }
    const double n = scenario.workers.count;
    const double hit = double(fault.workers.size()) / n;
    const double downS = fault.kind == FaultKind::crash && hit > 0.0
                             ? std::clamp(timeS - fault.atS, 0.0, fault.forS.value_or(timeS))
                             : 0.0;
    const double stepS = 1e-3 * scenario.workers.stepMs;
    if (findProtocol(scenario.protocol.id)->mixing == MixingModel::pushes) {
        return (timeS - hit * downS) * (1.0 - hit + hit / fault.factor) / stepS;
    }
    if (!own.contains("collective") || own.contains("period") ||
        (Collective(own.at("collective")) != Collective::ring && scenario.network.latencyMs > 0.0)) {
        return std::nullopt;
    }
    const double timeoutS = effectiveTimeout(scenario.protocol);
    const double stalledS = timeoutS > 0.0 ? std::min(downS, timeoutS) : downS;
    const double ringS = 2e-3 * (n - 1.0) * scenario.network.latencyMs / (own.contains("tau") ? own.at("tau") : 1.0);
    return (timeS - stalledS - hit * (downS - stalledS)) / (stepS * fault.factor + ringS);
}

}  // namespace

std::function<LessonMetrics(double)> lessonFormulas(const Scenario& scenario)
{
    return [scenario, contraction = contractionPerStep(scenario)](double timeS) {
        const double n = scenario.workers.count;
        const double stepS = 1e-3 * scenario.workers.stepMs;
        LessonMetrics values;
        if (contraction && scenario.faults.empty()) {
            values[lessons::kDifferencesLeft] = std::pow(*contraction, timeS / stepS);
        }
        if (const std::optional<double> steps = predictedSteps(scenario, timeS)) {
            values[lessons::kStepsDone] = *steps * stepS / scenario.stop.seconds;
        }
        // These are the formulas of lessons 3 and 4. The second neglects headers, which only a model can afford.
        // Neither holds for a rule or for an adaptive p.
        const std::map<std::string, double>& own = scenario.protocol.parameters;
        const bool pushes = findProtocol(scenario.protocol.id)->mixing == MixingModel::pushes &&
                            scenario.protocol.id != kRuleId && (!own.contains("adapt") || own.at("adapt") == 0.0);
        if (pushes && scenario.workload != Workload::training) {
            values[lessons::kMeanError] = 0.0;
        } else if (pushes) {
            values[lessons::kTrafficShare] =
                initialExchangeProbability(scenario.protocol).value_or(1.0) * n / (2.0 * (n - 1.0));
        }
        return values;
    };
}

}  // namespace gossip
