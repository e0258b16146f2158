// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/memory_estimate.h"

#include "engine/core/platform/system_info.h"
#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/remote/session/reliable_channel.h"

#include <algorithm>
#include <vector>

namespace gossip::remote {

namespace {

/// Returns the workers of the node \p nodeName, and kServerReplica if it has the server.
std::vector<int> replicasOfNode(const Scenario& scenario, const std::string& nodeName)
{
    const auto host = std::ranges::find(scenario.nodes.hosts, nodeName, &Groups::value_type::first);
    if (host == scenario.nodes.hosts.end()) {
        return {};
    }
    return host->second;
}

double protocolParameter(const Scenario& scenario, const char* key, double otherwise)
{
    const auto found = scenario.protocol.parameters.find(key);
    return found == scenario.protocol.parameters.end() ? otherwise : found->second;
}

/// Returns the number of peers with which \p replica exchanges a model at the same time.
double simultaneousPeers(const Scenario& scenario, int replica)
{
    const auto collective = Collective(protocolParameter(scenario, "collective", double(Collective::ring)));
    // The chunks of the other collectives add up to one model.
    if (replica == kServerReplica ||
        chosenCollective(collective, runConstantsOf(scenario, 0), 1.0) == Collective::direct) {
        return scenario.workers.count;
    }
    if (!findProtocol(scenario.protocol.id)->needsFixedLinks) {
        return 1.0;
    }
    const Result<Topology> topology = Topology::make(scenario.topology, scenario.workers.count, scenario.seed);
    if (!topology) {
        return scenario.workers.count;
    }
    return double(std::max(topology->in(replica).size(), topology->out(replica).size()));
}

/// Returns the number of arrays of the model's size that the optimizer keeps.
double optimizerMoments(const TrainingSpec& training)
{
    if (training.optimizer == Optimizer::adamw) {
        return 2.0;
    }
    return training.momentum > 0.0 ? 1.0 : 0.0;
}

/// Returns the number of arrays of the model's size that \p replica needs.
double modelCopiesOfReplica(const Scenario& scenario, int replica)
{
    constexpr double kModelAndProtocol = 5.0;  // The model, and about four arrays of the protocol.
    constexpr double kPerPeer = 1.5;           // Messages of one round, and some of the next.
    constexpr double kWithCheckpoint = 3.0;    // A checkpoint is built in memory, in a buffer that grows by doubling.
    constexpr double kNotSaved = 4.0;          // The gradient, and the snapshots for evaluation and observers.
    const double moments = optimizerMoments(scenario.training);
    return kWithCheckpoint * (kModelAndProtocol + moments + kPerPeer * simultaneousPeers(scenario, replica)) +
           kNotSaved;
}

double backboneBytes(const Dataset& dataset)
{
    if (!dataset.backbone) {
        return 0.0;
    }
    return sizeof(float) * double(dataset.backbone->parameters.size());
}

}  // namespace

double datasetBytes(const DatasetPtr& dataset)
{
    constexpr double kPerSample = 200.0;  // Its name, labels, place in a shard and predictions.
    if (!dataset) {
        return 0.0;
    }
    double bytes = datasetBytes(dataset->features) + backboneBytes(*dataset);
    for (const LabeledSamples* part : {&dataset->train, &dataset->validation, &dataset->test}) {
        bytes += double(part->pixels.capacity() + sizeof(float) * part->values.capacity()) +
                 kPerSample * double(part->count());
    }
    return bytes;
}

double estimateLoadBytes(const Scenario& scenario, const DatasetInfo& info)
{
    constexpr double kWeightCopies = 5.0;      // The file, its tensors, the folded weights as they grow, and a spare.
    constexpr double kFeatureBytes = 1000.0;   // For each image. The features themselves are mapped from disk.
    constexpr double kActivationBytes = 32e6;  // For the largest image that a core can work on.
    const double images = info.trainCount * (1.0 + scenario.dataset.split.validationShare) + info.testCount;
    const double imageBytes = images * double(info.shape.size());
    const PretrainedBackbone* backbone = findPretrainedBackbone(scenario.model.backbone);
    if (backbone == nullptr) {
        return imageBytes;
    }
    // The images are copied when they get their features.
    return 2.0 * imageBytes + kWeightCopies * double(backbone->bytes) + kFeatureBytes * images +
           kActivationBytes * platform::coreCount();
}

Result<RunSetup> layOutRun(const Scenario& scenario, const std::string& nodeName, const DatasetPtr& dataset)
{
    NodeShare share{replicasOfNode(scenario, nodeName)};
    std::erase(share.workers, kServerReplica);
    return prepareRun(scenario, dataset, 1, share);
}

double estimateRunBytes(const Scenario& scenario, const RunSetup& layout, const std::string& nodeName, int threads)
{
    constexpr double kForResults = 16.0;  // The output and the best model, their evaluation and the ONNX file.
    constexpr double kPerLink = 3.0;      // A message, its encoded form and its encrypted frames.
    constexpr double kPerPrediction = 16.0;
    constexpr double kForExport = 7.0;  // Copies of the backbone while the ONNX file is written and read again.
    const double otherNodes = double(scenario.nodes.hosts.size()) - 1.0;
    const double modelBytes = sizeof(float) * double(layout.work->parameterCount());
    const std::vector<int> replicas = replicasOfNode(scenario, nodeName);
    // A model may be on its way to every other node, whereas only `inboxModels` large ones may arrive at once.
    double copies = kForResults + kPerLink * (otherNodes + std::min(otherNodes, 1.0 * scenario.nodes.inboxModels));
    for (const int replica : replicas) {
        copies += modelCopiesOfReplica(layout.effective, replica);
    }
    double bytes = copies * modelBytes + kPerLink * otherNodes * double(kWindowBytes);
    if (layout.net) {
        // One more slot is used to time steps and to score models.
        const double slots = (threads == 0 ? platform::coreCount() : threads) + 1;
        bytes += slots * double(layout.net->slotBytes());
        const Dataset& dataset = *layout.data->dataset;
        const double classes = double(dataset.classNames.size());
        const double scored = double(dataset.test.count() + dataset.validation.count());
        // Scoring a model gives probabilities (samples × classes) and a confusion matrix (classes × classes).
        // kPerPrediction is the allowance in bytes for one entry of either.
        bytes += kPerPrediction * classes * (scored + classes) * double(replicas.size() + 1);
        bytes += kForExport * backboneBytes(dataset);
    }
    return bytes;
}

}  // namespace gossip::remote
