// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/traffic.h"

#include "engine/core/text/format.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/network/network.h"
#include "engine/exchange/network/tcp_connection.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/backbone/patch_gaussian.h"
#include "engine/learning/data/augment.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/run/metrics/derived_metrics.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// Returns the size in the messages of \p scenario of a model that has \p modelBytes in f32.
double sentModelBytes(Scenario scenario, double modelBytes)
{
    // This is only a sample size at which to take the ratio, and not the size of the model.
    constexpr std::size_t kValues = 1024;
    adaptToProtocol(scenario);  // Some protocols ignore network.compression.
    const double share =
        double(wireBytes(kValues, scenario.network.compression)) / double(wireBytes(kValues, Compression::none));
    return share * chargedModelBytes(scenario.network, modelBytes);
}

}  // namespace

std::optional<double> modelBytes(const Scenario& scenario, const DatasetPtr& dataset)
{
    if (scenario.workload != Workload::training) {
        return sizeof(float) * double(scenario.dimension);
    }
    if (dataset) {
        const auto input = networkInputShape(scenario.training.augment, dataset->modelInputs().shape);
        if (input) {
            const auto layers = resolveModel(scenario.model, *input, int(dataset->classNames.size()));
            if (layers) {
                return sizeof(float) * double(parameterCount(*layers, *input));
            }
        }
    }
    return std::nullopt;
}

std::optional<Collective> simulatedCollective(const Scenario& scenario, std::size_t parameterCount)
{
    const std::map<std::string, double>& parameters = scenario.protocol.parameters;
    const auto wanted = parameters.find(collectiveKey().key);
    if (wanted == parameters.end()) {
        return std::nullopt;
    }
    const ParameterInfo* rate = exchangeRateParameter(scenario.protocol.id);
    const bool hasPeriod = rate != nullptr && rate->integer;
    const double stepsPerAverage = hasPeriod ? parameters.at(rate->key) : 1.0;
    Scenario running = scenario;
    adaptToProtocol(running);
    return chosenCollective(Collective(wanted->second), runConstantsOf(running, parameterCount), stepsPerAverage);
}

double allReducePayloadBytes(const Scenario& scenario, double modelBytes, std::uint64_t steps)
{
    const double workers = scenario.workers.count;
    return 2.0 * (workers - 1.0) / workers * sentModelBytes(scenario, modelBytes) * double(steps);
}

double allReduceTrafficBytes(const Scenario& scenario, double modelBytes, std::uint64_t steps)
{
    const double workers = scenario.workers.count;
    const double wholeBytes = sentModelBytes(scenario, modelBytes);
    // For a tiny model, the headers of the chunks cost more than sending all of it to every peer.
    const double bytesPerPeer =
        std::min(2.0 * messageTrafficBytes(wholeBytes / workers), messageTrafficBytes(wholeBytes));
    return (workers - 1.0) * bytesPerPeer * double(steps);
}

bool averagesAroundRing(const Scenario& scenario)
{
    const auto wanted = scenario.protocol.parameters.find(collectiveKey().key);
    // The size of the model decides only between the other two algorithms.
    return wanted != scenario.protocol.parameters.end() &&
           chosenCollective(Collective(wanted->second), runConstantsOf(scenario, 0), 1.0) == Collective::ring;
}

Transfer finalAveraging(const NetworkSpec& network, int workers, std::size_t modelParameters)
{
    constexpr double kMaxLoss = 0.999999;  // Keeps the result finite.
    if (workers < 2) {
        return {};
    }
    // There are two phases of equal cost, one that sums the models and one that distributes the result. In a ring, a
    // phase is M−1 consecutive hops of 1/M of the model. In a star, M−1 whole models share the link of one worker. If a
    // share p of the messages is dropped, each needs 1 / (1 − p) attempts on average. The bytes are always those of the
    // star.
    const int others = workers - 1;
    const double model = chargedModelBytes(network, double(wireBytes(modelParameters, Compression::none)));
    const double hopS = transferS(network, model / workers + kHeaderBytes, {.total = workers, .pauseS = 0.0});
    const double ringS = others * hopS;
    const double starS = transferS(network, model + kHeaderBytes, {.perReplica = others, .total = others});
    const double attempts = 1.0 / (1.0 - std::min(network.loss, kMaxLoss));
    const double bytes = 2.0 * attempts * others * messageTrafficBytes(model);
    return {.seconds = 2.0 * attempts * std::min(ringS, starS), .bytes = std::uint64_t(std::llround(bytes))};
}

Transfer gaussianPooling(const NetworkSpec& network, int sites, const data::PatchGaussian& gaussian)
{
    if (sites < 2) {
        return {};
    }
    // The PC that adds the sums is one of the sites, and sends nothing to itself.
    const int others = sites - 1;
    const auto sumBytes = double(CovarianceSum::bytes(gaussian));
    const double oneWayS = transferS(network, sumBytes, {.perReplica = others, .total = others});
    return {2.0 * oneWayS, std::uint64_t(std::llround(2.0 * others * messageTrafficBytes(sumBytes)))};
}

Transfer transferBeforeTraining(const Scenario& scenario, const Dataset& dataset)
{
    if (isCentralized(scenario.protocol)) {
        return dataUpload(scenario.network, dataset);
    }
    if (isLocalOnly(scenario) || !dataset.fold || !dataset.fold->sites.front().gaussian) {
        return {};
    }
    const std::vector<SiteNorms>& sites = dataset.fold->sites;
    const int senders = std::min(int(sites.size()), scenario.workers.count);
    return gaussianPooling(scenario.network, senders, *sites.front().gaussian);
}

Transfer dataUpload(const NetworkSpec& network, const Dataset& dataset)
{
    const auto rawBytes = [](const LabeledSamples& split) {
        return split.pixels.size() + sizeof(float) * split.values.size();
    };
    const std::uint64_t bytes = dataset.import.sourceBytes > 0 ? dataset.import.sourceBytes
                                                               : rawBytes(dataset.train) + rawBytes(dataset.validation);
    return {transferS(network, double(bytes)), std::uint64_t(tcpTrafficBytes(double(bytes)))};
}

}  // namespace gossip
