// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/run/metrics/records.h"

#include <cstddef>
#include <cstdint>
#include <optional>

/// Estimates of network traffic, for comparing what a run sent with what other protocols would send for the same steps.
/// The values are computed, not measured, and are marked as such wherever they are shown.
namespace gossip {

/// Returns the size of one complete model in bytes, or nullopt if it depends on \p dataset and that is null or unfit.
std::optional<double> modelBytes(const Scenario& scenario, const DatasetPtr& dataset);

enum class Collective : std::uint8_t;

/// Returns the algorithm by which a simulation of \p scenario averages, or nullopt if its protocol has none.
std::optional<Collective> simulatedCollective(const Scenario& scenario, std::size_t parameterCount);

/// Returns the least payload that all-reduce would send for \p steps steps, summed over all workers. Per step, a worker
/// sends 2(M−1) chunks of 1/M of the model. The result is 0 for a single worker.
/// \param scenario  The run to compare with. The chunks have the precision of its messages, so that a ratio shows what
///                  the protocol saves, and not what network.compression does.
/// \param modelBytes  The size of the model in f32.
double allReducePayloadBytes(const Scenario& scenario, double modelBytes, std::uint64_t steps);

/// Like allReducePayloadBytes(), but returns the least traffic.
double allReduceTrafficBytes(const Scenario& scenario, double modelBytes, std::uint64_t steps);

/// Returns true if the protocol of \p scenario passes its global averages from each worker to the next.
bool averagesAroundRing(const Scenario& scenario);

/// Returns the cost of averaging the models of M \p workers exactly, in f32, over the links of \p network. That takes
/// 2(M−1) transfers of a model, either around a ring or to one worker and back, whichever is faster. Lost messages
/// are sent again.
Transfer finalAveraging(const NetworkSpec& network, int workers, std::size_t modelParameters);

/// Returns the cost of pooling the Gaussians of \p sites, each like \p gaussian. Each site sends its
/// CovarianceSum to one PC, and receives that of all.
Transfer gaussianPooling(const NetworkSpec& network, int sites, const data::PatchGaussian& gaussian);

/// Returns the cost of sending the training and validation samples to one machine over a link of \p network. Built-in
/// data have no source files and count with their raw size.
Transfer dataUpload(const NetworkSpec& network, const Dataset& dataset);

/// Returns what a run sends before its first step: the dataUpload() of centralized training, or the gaussianPooling()
/// of a study's fold.
Transfer transferBeforeTraining(const Scenario& scenario, const Dataset& dataset);

}  // namespace gossip
