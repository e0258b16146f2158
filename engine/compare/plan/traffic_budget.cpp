// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the exchange rate at which a protocol sends a given amount of data.
#include "engine/compare/plan/planning.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/clocks/simulated_scheduler.h"
#include "engine/run/metrics/traffic.h"
#include "engine/run/workers/lost_weight_ledger.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

/// Ignores what happens in a pilot run.
struct SilentListener : GroupListener {
    void onEvent(const Event&) override {}
    void onMessage(const MessageTrace&) override {}
};

/// Returns a cheap stand-in for \p pilot, whose model has \p parameters values. It has no data and a tiny model, whose
/// messages are charged at their real size. A long run is cut short, unless its start would miss the random faults.
Scenario pilotScenario(Scenario pilot, std::size_t parameters)
{
    constexpr double kMaxStepsPerWorker = 2000.0;
    constexpr int kPilotDimension = 16;
    const double limitS = pilot.stop.seconds;
    adaptToProtocol(pilot);
    const double bytes = expectedTraffic(pilot, parameters).bytes;
    pilot.workload = Workload::randomWalk;
    pilot.dimension = kPilotDimension;
    pilot.clock = Clock::simulated;
    const double enoughS = hasRandomFaults(pilot) ? limitS : kMaxStepsPerWorker * 1e-3 * pilot.workers.stepMs;
    pilot.stop = {.seconds = std::min(limitS, enoughS)};
    pilot.network.modelMb = 1e-6 * chargedModelBytes(pilot.network, double(sizeof(float) * parameters));
    if (bytes > 0.0) {
        // A sparse update of so few values cannot have the real density.
        pilot.network.modelMb *= bytes / expectedTraffic(pilot, kPilotDimension).bytes;
    }
    const ActiveInterventions replicas(pilot, findProtocol(pilot.protocol.id)->hasServer);
    for (const Intervention& intervention : std::exchange(pilot.interventions, {})) {
        if (const std::optional<Intervention> kept = replicas.restrictedToExistingReplicas(intervention)) {
            pilot.interventions.push_back(*kept);
        }
    }
    return pilot;
}

/// Returns the steps that all workers take within the time limit. The waiting depends on protocol, network, stragglers
/// and faults together, so this simulates a pilot run and extrapolates from it.
double stepsInTime(const Scenario& scenario, std::size_t parameters)
{
    const Scenario pilot = pilotScenario(scenario, parameters);
    SilentListener listener;
    LostWeightLedger ledger;
    SimulatedScheduler scheduler({pilot, makeWorkFactory(pilot, nullptr, nullptr), listener, ledger}, nullptr,
                                 {.threads = 1});
    scheduler.start();
    while (!scheduler.ended()) {
        // Each call returns after a slice of real time. The bound lies well past the pilot's own limit, which ends it.
        scheduler.advance(2.0 * pilot.stop.seconds);
    }
    return double(scheduler.group().stepsDone()) * scenario.stop.seconds / pilot.stop.seconds;
}

/// Returns true if the run has a time limit, and the time of a step is known.
bool hasTimedSteps(const Scenario& scenario)
{
    return scenario.stop.seconds > 0.0 && scenario.workers.stepMs > 0.0;
}

/// Returns the network of \p scenario with the packet loss whose retransmissions equal the mean over all links in use.
NetworkSpec meanLinkOf(const Scenario& scenario)
{
    NetworkSpec mean = scenario.network;
    if (scenario.sites.empty()) {
        return mean;
    }
    const bool hasServer = findProtocol(scenario.protocol.id)->hasServer;
    const ActiveInterventions links(scenario, hasServer);
    double count = 0.0;
    double attempts = 0.0;
    for (int from = hasServer ? scenario.workers.count : 0; from < links.replicaCount(); ++from) {
        for (int to = 0; to < from; ++to) {
            if (const Link link = links.link(from, to); !link.losesEverything()) {
                count += 1.0;
                attempts += 1.0 / (1.0 - link.packetLoss);
            }
        }
    }
    mean.packetLoss = count > 0.0 ? 1.0 - count / attempts : 1.0;
    return mean;
}

/// Searches by geometric bisection for the exchange rate whose expected traffic meets a budget. The rate is either a
/// fraction, with which the traffic rises, or a period in steps, with which it falls.
struct RateSearch {
    Scenario scenario;
    NetworkSpec meanLink;
    const ParameterInfo& rate;
    std::size_t parameters = 0;   ///< The size of the model.
    double stepLimit = 0.0;       ///< See compare::stepLimit().
    double stepsPerWorker = 0.0;  ///< If no worker waits. Every worker must get to exchange at least once in them.
    double budget = 0.0;          ///< In bytes per run.

    [[nodiscard]] double findFraction() const
    {
        constexpr double kMaxDensity = 0.3;  // The size of denser updates cannot be predicted.
        constexpr double kPrecision = 1.0005;
        const double lowest = rate.key == "probability" ? 1.0 / stepsPerWorker : 0.0;
        double rare = std::clamp(lowest, rate.minimum, rate.maximum);
        double frequent = rate.key == "density" ? kMaxDensity : rate.maximum;
        while (frequent > kPrecision * rare) {
            const double middle = std::sqrt(rare * frequent);
            if (excessBytesAt(middle) > 0.0) {
                frequent = middle;
            } else {
                rare = middle;
            }
        }
        return compare::roundedToDigits(rare, 3);
    }

    [[nodiscard]] double findPeriod() const
    {
        double rare = std::clamp(stepsPerWorker, rate.minimum, rate.maximum);
        double frequent = rate.minimum;
        while (rare - frequent > 0.5) {
            const double middle = std::sqrt(rare * frequent);
            if (excessBytesAt(std::round(middle)) > 0.0) {
                frequent = middle;
            } else {
                rare = middle;
            }
        }
        rare = std::round(rare);
        frequent = std::round(frequent);
        const bool isRareCloser = std::abs(excessBytesAt(rare)) < std::abs(excessBytesAt(frequent));
        return fittedToRun(isRareCloser ? rare : frequent);
    }

    /// Steps after the last completed round are wasted. If there are only a few rounds, this adjusts \p period so that
    /// they end shortly before the run does.
    [[nodiscard]] double fittedToRun(double period) const
    {
        constexpr double kFewRounds = 10.0;
        // The number of steps is an estimate. The margin wastes a few of them rather than risk losing the last round.
        constexpr double kUsedShare = 0.96;
        const double stepsEach = stepsTaken(scenarioAt(period)) / scenario.workers.count;
        const double rounds = std::max(1.0, std::round(stepsEach / period));
        if (rounds > kFewRounds) {
            return period;
        }
        return std::clamp(std::floor(kUsedShare * stepsEach / rounds), rate.minimum, rate.maximum);
    }

    /// Returns by how much the messages at the rate \p value exceed what retransmissions leave of the budget.
    [[nodiscard]] double excessBytesAt(double value) const
    {
        const bool retransmits = isReliable(scenario.network.delivery, scenario.protocol);
        // A message that is resent until it arrives takes 1 / (1 - loss) attempts on average.
        const double firstAttemptShare = retransmits ? 1.0 - scenario.network.loss : 1.0;
        const Scenario candidate = scenarioAt(value);
        const double steps = stepsTaken(candidate);
        const double messageBytes = steps * expectedTraffic(candidate, parameters).trafficBytes(meanLink);
        return messageBytes - firstAttemptShare * budget;
    }

    [[nodiscard]] Scenario scenarioAt(double value) const
    {
        Scenario candidate = scenario;
        candidate.protocol.parameters[rate.key] = value;
        return candidate;
    }

    /// Returns the steps of all workers in a run of \p candidate.
    [[nodiscard]] double stepsTaken(const Scenario& candidate) const
    {
        if (!hasTimedSteps(candidate)) {
            return stepLimit;
        }
        return std::min(stepLimit, stepsInTime(candidate, parameters));
    }
};

}  // namespace

double compare::stepLimit(const Scenario& scenario, const DatasetPtr& data)
{
    const StopSpec& stop = scenario.stop;
    double limit = HUGE_VAL;
    if (stop.steps > 0) {
        limit = double(stop.steps);
    }
    if (stop.epochs > 0.0 && data) {
        const int batch = scenario.training.batch * batchMultipleOf(scenario.protocol);
        limit = std::min(limit, stop.epochs * double(data->train.count()) / batch);
    }
    return limit;
}

void compare::preferLeastTraffic(Scenario& scenario)
{
    const auto found = scenario.protocol.parameters.find(collectiveKey().key);
    const bool isAutomatic =
        found != scenario.protocol.parameters.end() && Collective(found->second) == Collective::fastest;
    // Between two workers, a direct exchange sends no more than the others.
    if (!isAutomatic || scenario.workers.count <= 2) {
        return;
    }
    // The size of the model is not known here. A size of 0 favors the direct exchange most, so this finds every network
    // on which it could be chosen.
    if (chosenCollective(Collective::fastest, runConstantsOf(scenario, 0), 1.0) == Collective::direct) {
        found->second = double(Collective::sharded);
    }
}

std::string exchangeRateKey(const std::string& protocol)
{
    const ParameterInfo* rate = exchangeRateParameter(protocol);
    return rate != nullptr ? "protocol." + rate->key : "";
}

Result<double> compare::rateForTraffic(Scenario scenario, const DatasetPtr& data, double budget)
{
    preferLeastTraffic(scenario);
    const double limit = stepLimit(scenario, data);
    double steps = limit;
    if (hasTimedSteps(scenario)) {
        steps = std::min(limit, 1e3 * scenario.stop.seconds / effectiveStepMs(scenario) * scenario.workers.count);
    }
    const std::optional<double> model = modelBytes(scenario, data);
    if (!std::isfinite(steps) || !model) {
        return error(GOSSIP_TEXT("To match the traffic, the model must fit the data and the number of steps must be "
                                 "known; set stop.steps or stop.epochs"));
    }
    const RateSearch search{.scenario = scenario,
                            .meanLink = meanLinkOf(scenario),
                            .rate = *exchangeRateParameter(scenario.protocol.id),
                            .parameters = std::size_t(*model) / sizeof(float),
                            .stepLimit = limit,
                            .stepsPerWorker = std::max(1.0, std::floor(steps / scenario.workers.count)),
                            .budget = budget};
    const bool isPeriod = search.rate.maximum > 1.0;
    return isPeriod ? search.findPeriod() : search.findFraction();
}

}  // namespace gossip
