// SPDX-License-Identifier: GPL-3.0-or-later
// The formulas that the bundled lessons teach, whose predictions the Lab draws next to the measured curves.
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
        // Two workers that differ by d each move by rho d, which takes 2 rho (1 - rho) d² from the sum S of squared
        // deviations. The mean of d² over all pairs is 2 S / (n - 1).
        // An exchange between a random pair removes 4 rho (1 - rho) / (n - 1) of the variance on average, and a step
        // has p n exchanges. The distance is the square root of the variance, which halves the exponent.
        // The number of exchanges is approximated as Poisson: if m are expected and each removes the share c, then
        // exp(-c m) remains on average.
        const double rho = scenario.protocol.parameters.at("rho");
        return std::exp(-2.0 * rho * (1.0 - rho) * scenario.protocol.parameters.at("probability") * n / (n - 1));
    }
    const Result<Topology> graph = Topology::make(scenario.topology, n, scenario.seed);
    const bool mixesNeighbors = findProtocol(scenario.protocol.id)->mixing == MixingModel::neighbors;
    const bool hasFixedGraph = graph && graph->period() == 1;
    if (!mixesNeighbors || !hasFixedGraph || n > kMaxWorkersForEigenvalues) {
        return std::nullopt;
    }
    return 1.0 - spectralGap(*graph).gap;
}

/// Returns for how long the workers of \p intervention have been down by \p timeS.
double downtimeBy(const Intervention& intervention, double timeS)
{
    if (intervention.kind != InterventionKind::crash || intervention.workers.empty()) {
        return 0.0;
    }
    return std::clamp(timeS - intervention.atS, 0.0, intervention.forS.value_or(timeS));
}

/// Returns the steps per worker by \p timeS, with one lasting slowdown or one crash (lessons 5 and 6).
std::optional<double> predictedSteps(const Scenario& scenario, double timeS)
{
    // The default fault, a crash of no worker, stands for a run without faults.
    const Intervention intervention = scenario.interventions.empty() ? Intervention() : scenario.interventions.front();
    const bool isLastingSlowdown =
        intervention.kind == InterventionKind::slow && intervention.atS == 0.0 && !intervention.forS;
    const bool isCovered = intervention.kind == InterventionKind::crash || isLastingSlowdown;
    if (!isCovered || scenario.interventions.size() > 1 || !scenario.workers.speed.empty()) {
        return std::nullopt;
    }
    const double n = scenario.workers.count;
    const double affectedShare = double(intervention.workers.size()) / n;
    const double downS = downtimeBy(intervention, timeS);
    const double stepS = 1e-3 * scenario.workers.stepMs;

    // With push gossip no worker waits, so only the affected workers lose steps.
    if (findProtocol(scenario.protocol.id)->mixing == MixingModel::pushes) {
        return (timeS - affectedShare * downS) * (1.0 - affectedShare + affectedShare / intervention.factor) / stepS;
    }

    // With a collective, all workers move at the pace of the slowest, and wait for a crashed one until the timeout.
    const std::map<std::string, double>& parameters = scenario.protocol.parameters;
    // A "period" identifies Gossip-PGA, which also gossips between its collectives. The formula does not cover that.
    if (!parameters.contains("collective") || parameters.contains("period")) {
        return std::nullopt;
    }
    const bool isRing = Collective(parameters.at("collective")) == Collective::ring;
    if (!isRing && scenario.network.latencyMs > 0.0) {
        return std::nullopt;
    }
    const double timeoutS = effectiveTimeout(scenario.protocol);
    const double stalledS = timeoutS > 0.0 ? std::min(downS, timeoutS) : downS;
    const double stepsPerRound = parameters.contains("tau") ? parameters.at("tau") : 1.0;
    // A round passes 2 (n - 1) messages in sequence around the ring. This is their latency per step, in seconds.
    const double ringS = 2e-3 * (n - 1.0) * scenario.network.latencyMs / stepsPerRound;
    // All workers lose the time until the timeout, and only the crashed ones lose the rest of the downtime.
    return (timeS - stalledS - affectedShare * (downS - stalledS)) / (stepS * intervention.factor + ringS);
}

/// Returns true for push gossip with a fixed probability, which excludes a rule and an adaptive probability.
bool pushesWithFixedProbability(const ProtocolSpec& protocol)
{
    const bool isAdaptive = protocol.parameters.contains("adapt") && protocol.parameters.at("adapt") != 0.0;
    return findProtocol(protocol.id)->mixing == MixingModel::pushes && protocol.id != kRuleId && !isAdaptive;
}

}  // namespace

std::function<LessonMetrics(double)> lessonFormulas(const Scenario& scenario)
{
    return [scenario, contraction = contractionPerStep(scenario)](double timeS) {
        const double n = scenario.workers.count;
        const double stepS = 1e-3 * scenario.workers.stepMs;
        LessonMetrics values;
        if (!scenario.sites.empty() || scenario.pc.kind != PcKind::alwaysOn || scenario.network.dropouts > 0.0) {
            return values;  // The formulas know only workers that are alike, and no random faults.
        }
        if (contraction && scenario.interventions.empty()) {
            values[lessons::kDifferencesLeft] = std::pow(*contraction, timeS / stepS);
        }
        if (const std::optional<double> steps = predictedSteps(scenario, timeS)) {
            values[lessons::kStepsDone] = *steps * stepS / scenario.stop.seconds;
        }
        if (!pushesWithFixedProbability(scenario.protocol)) {
            return values;
        }
        // These are the formulas of lessons 3 and 4.
        if (scenario.workload != Workload::training) {
            // Push-sum conserves the weighted sum, so the values converge to the true mean.
            values[lessons::kMeanError] = 0.0;
        } else if (scenario.interventions.empty()) {
            // Per step, a worker pushes p models, and all-reduce sends 2 (n - 1) / n. A cut link would carry none.
            values[lessons::kTrafficShare] =
                initialExchangeProbability(scenario.protocol).value_or(1.0) * n / (2.0 * (n - 1.0));
        }
        return values;
    };
}

}  // namespace gossip
