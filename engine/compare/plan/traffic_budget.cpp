// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the exchange rate at which a protocol sends a given amount of data.
#include "engine/compare/plan/planning.h"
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

/// Returns the steps that all workers take within the time limit. The waiting depends on protocol, network, stragglers
/// and faults together, so this simulates the run, without data and with a tiny model on links that are as much slower.
double stepsInTime(Scenario pilot, std::size_t parameters)
{
    constexpr double kMaxStepsPerWorker = 2000.0;  // Longer runs are extrapolated.
    struct : GroupListener {
        void onEvent(const Event&) override {}
        void onMessage(const MessageTrace&) override {}
    } listener;
    const double limitS = pilot.stop.seconds;
    adaptToProtocol(pilot);
    const double bytes = expectedTraffic(pilot, parameters).bytes;
    pilot.workload = Workload::randomWalk;
    pilot.dimension = 16;
    pilot.clock = Clock::simulated;
    pilot.stop = {.seconds = std::min(limitS, kMaxStepsPerWorker * 1e-3 * pilot.workers.stepMs)};
    const double scale = bytes > 0.0 ? expectedTraffic(pilot, std::size_t(pilot.dimension)).bytes / bytes : 1.0;
    pilot.network.bandwidthMbps *= scale;
    const ActiveFaults replicas(pilot, findProtocol(pilot.protocol.id)->hasServer);
    for (Fault& fault : std::exchange(pilot.faults, {})) {
        if (fault.bandwidthMbps) {
            *fault.bandwidthMbps *= scale;
        }
        if (const std::optional<Fault> kept = replicas.restrictedToExistingReplicas(fault)) {
            pilot.faults.push_back(*kept);
        }
    }
    LostWeightLedger ledger;
    SimulatedScheduler scheduler({pilot, makeWorkFactory(pilot, nullptr, nullptr), listener, ledger}, nullptr,
                                 {.threads = 1});
    for (scheduler.start(); !scheduler.ended();) {
        scheduler.advance(2.0 * pilot.stop.seconds);
    }
    return double(scheduler.group().stepsDone()) * limitS / pilot.stop.seconds;
}

}  // namespace

const ParameterInfo* compare::exchangeRateParameter(const std::string& protocol)
{
    if (const ProtocolInfo* info = findProtocol(protocol); info != nullptr && info->exchanges) {
        for (const char* key : {"probability", "tau", "period", "density"}) {
            const auto found = std::ranges::find(info->parameters, key, &ParameterInfo::key);
            if (found != info->parameters.end()) {
                return &*found;
            }
        }
    }
    return nullptr;
}

double compare::stepLimit(const Scenario& scenario, const DatasetPtr& data)
{
    const StopSpec& stop = scenario.stop;
    return std::min(stop.steps > 0 ? double(stop.steps) : HUGE_VAL,
                    stop.epochs > 0.0 && data ? stop.epochs * double(data->train.count()) / scenario.training.batch
                                              : HUGE_VAL);
}

void compare::preferLeastTraffic(Scenario& scenario)
{
    const auto found = scenario.protocol.parameters.find(collectiveKey().key);
    // Between two workers, a direct exchange sends no more than the others.
    if (found != scenario.protocol.parameters.end() && Collective(found->second) == Collective::fastest &&
        scenario.workers.count > 2 &&
        chosenCollective(Collective::fastest, runConstantsOf(scenario, 0)) == Collective::direct) {
        found->second = double(Collective::sharded);
    }
}

std::string exchangeRateKey(const std::string& protocol)
{
    const ParameterInfo* rate = compare::exchangeRateParameter(protocol);
    return rate != nullptr ? "protocol." + rate->key : "";
}

Result<double> compare::rateForTraffic(Scenario scenario, const DatasetPtr& data, double budget)
{
    preferLeastTraffic(scenario);
    const double limit = stepLimit(scenario, data);
    const bool isTimed = scenario.stop.seconds > 0.0 && scenario.workers.stepMs > 0.0;
    const double steps = std::min(
        limit, isTimed ? 1e3 * scenario.stop.seconds / scenario.workers.stepMs * scenario.workers.count : limit);
    const std::optional<double> model = modelBytes(scenario, data, 0, 0);
    if (!std::isfinite(steps) || !model) {
        return error(GOSSIP_TEXT("To match the traffic, the model must fit the data and the number of steps must be "
                                 "known; set stop.steps or stop.epochs"));
    }
    const ParameterInfo& rate = *exchangeRateParameter(scenario.protocol.id);
    const std::size_t parameters = std::size_t(*model) / sizeof(float);
    const double firstAttempts =
        isReliable(scenario.network.delivery, scenario.protocol) ? 1.0 - scenario.network.loss : 1.0;
    const auto stepsAt = [&](double value) {
        scenario.protocol.parameters[rate.key] = value;
        return isTimed ? std::min(limit, stepsInTime(scenario, parameters)) : limit;
    };
    const auto excessAt = [&](double value) {
        const double taken = stepsAt(value);
        return taken * expectedTraffic(scenario, parameters).bytes - firstAttempts * budget;
    };

    // The traffic rises with a fraction and falls with a period. Every worker must get to exchange at least once.
    const bool isPeriod = rate.maximum > 1.0;
    const double stepsPerWorker = std::max(1.0, std::floor(steps / scenario.workers.count));
    const double lowestFraction = rate.key == "probability" ? 1.0 / stepsPerWorker : 0.0;
    double rare = std::clamp(isPeriod ? stepsPerWorker : lowestFraction, rate.minimum, rate.maximum);
    constexpr double kMaxDensity = 0.3;  // The size of denser updates cannot be predicted.
    double frequent = isPeriod ? rate.minimum : rate.key == "density" ? kMaxDensity : rate.maximum;
    while (isPeriod ? rare - frequent > 0.5 : frequent > 1.0005 * rare) {
        const double middle = std::sqrt(rare * frequent);
        (excessAt(isPeriod ? std::round(middle) : middle) > 0.0 ? frequent : rare) = middle;
    }
    if (!isPeriod) {
        return roundedToDigits(rare, 3);
    }
    rare = std::round(rare);
    frequent = std::round(frequent);
    const double period = std::abs(excessAt(rare)) < std::abs(excessAt(frequent)) ? rare : frequent;

    // Steps after the last completed round are wasted, so a few rounds are made to end shortly before the run does.
    constexpr double kFewRounds = 10.0;
    constexpr double kUsedShare = 0.96;
    const double stepsEach = stepsAt(period) / scenario.workers.count;
    const double rounds = std::max(1.0, std::round(stepsEach / period));
    return rounds > kFewRounds ? period
                               : std::clamp(std::floor(kUsedShare * stepsEach / rounds), rate.minimum, rate.maximum);
}

}  // namespace gossip
