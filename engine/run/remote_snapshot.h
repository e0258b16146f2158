// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/run/metrics/records.h"

#include <map>
#include <optional>

namespace gossip {

/// The results of a worker's local model, from 0 to 1.
struct WorkerAccuracies {
    double plain = 0.0;
    double balanced = 0.0;
};

/// What is known about all workers of a distributed run when their full models are not available locally.
struct RemoteSnapshot {
    /// By worker: a count sketch of its parameters, from which the consensus distance is estimated. A sketch is a short
    /// random linear projection that roughly preserves distances; see ModelCodec::sketch().
    std::map<int, FlatArray> sketches;
    std::map<int, WorkerAccuracies> accuracies;  ///< By worker: the latest ones measured on the worker's own PC.
    std::optional<WeightAccount> weights = {};
    std::optional<double> valueMean = {};  ///< See MetricsRow::valueMean.
};

}  // namespace gossip
