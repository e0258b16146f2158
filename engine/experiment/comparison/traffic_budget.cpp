// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the exchange rate at which a protocol sends a given amount of data.
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/planning.h"
#include "engine/run/metrics/traffic.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace gossip {

namespace {

const ParameterInfo* exchangeRateParameter(const std::string& protocol)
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

/// Returns the steps of all workers until the first stop limit if nobody waits, or infinity if that is unknown.
double plannedSteps(const Scenario& scenario, const DatasetPtr& data)
{
    const StopSpec& stop = scenario.stop;
    double steps = stop.steps > 0 ? double(stop.steps) : std::numeric_limits<double>::infinity();
    if (stop.epochs > 0.0 && data) {
        steps = std::min(steps, stop.epochs * double(data->train.count()) / scenario.training.batch);
    }
    if (stop.seconds > 0.0 && scenario.workers.stepMs > 0.0) {
        steps = std::min(steps, stop.seconds * 1000.0 / scenario.workers.stepMs * scenario.workers.count);
    }
    return steps;
}

}  // namespace

std::string exchangeRateKey(const std::string& protocol)
{
    const ParameterInfo* rate = exchangeRateParameter(protocol);
    return rate != nullptr ? "protocol." + rate->key : "";
}

Result<double> experiment::rateForTraffic(Scenario scenario, const DatasetPtr& data, double budget)
{
    const double steps = plannedSteps(scenario, data);
    const std::optional<double> model = modelBytes(scenario, data, 0, 0);
    if (!std::isfinite(steps) || !model) {
        return error(GOSSIP_TEXT("To match the traffic, the model must fit the data and the number of steps must be "
                                 "known; set stop.steps or stop.epochs"));
    }
    const ParameterInfo& rate = *exchangeRateParameter(scenario.protocol.id);
    const auto excessAt = [&](double value) {
        scenario.protocol.parameters[rate.key] = value;
        return steps * expectedTraffic(scenario, std::size_t(*model) / sizeof(float)).bytes - budget;
    };

    // The traffic rises with a fraction and falls with a period. Every worker must get to exchange at least once.
    const bool isPeriod = rate.maximum > 1.0;
    const double stepsPerWorker = std::max(1.0, std::floor(steps / scenario.workers.count));
    const double lowestFraction = rate.key == "probability" ? 1.0 / stepsPerWorker : 0.0;
    double rare = std::clamp(isPeriod ? stepsPerWorker : lowestFraction, rate.minimum, rate.maximum);
    double frequent = isPeriod ? rate.minimum : rate.maximum;
    constexpr int kBisections = 30;
    for (int i = 0; i < kBisections; ++i) {
        const double middle = std::sqrt(rare * frequent);
        (excessAt(isPeriod ? std::round(middle) : middle) > 0.0 ? frequent : rare) = middle;
    }
    if (!isPeriod) {
        const double scale = std::pow(10.0, 2.0 - std::floor(std::log10(rare)));  // Keeps three significant digits.
        return std::round(rare * scale) / scale;
    }
    rare = std::round(rare);
    frequent = std::round(frequent);
    return std::abs(excessAt(rare)) < std::abs(excessAt(frequent)) ? rare : frequent;
}

}  // namespace gossip
