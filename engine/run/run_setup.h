// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/data/fingerprint.h"
#include "engine/learning/model_files/initial_model.h"
#include "engine/learning/nn/net.h"
#include "engine/run/metrics/records.h"
#include "engine/run/workers/work.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// A validated scenario with everything prepared that is needed to run it.
struct RunSetup {
    Scenario scenario;  ///< The resolved scenario, as it is recorded.
    /// What actually runs, after adaptToProtocol() (for example, "pooled" has one worker and a larger batch).
    Scenario effective;
    int threads = 1;
    std::shared_ptr<const nn::Net> net;        ///< Null for workloads without data.
    std::shared_ptr<const TrainingData> data;  ///< Null for workloads without data.
    std::shared_ptr<const WorkFactory> work;
    data::DatasetFingerprint fingerprint;  ///< Identifies the dataset.
    InitialModel initial;

    /// Returns no names for workloads without data.
    [[nodiscard]] std::vector<std::string> classNames() const;
    [[nodiscard]] std::optional<int> goodClass() const;  ///< An index in classNames().
};

/// The workers and data of one process in a distributed run.
struct NodeShare {
    std::vector<int> workers;  ///< The workers that this process hosts.
    /// If true, these workers split the entire local dataset among themselves at random. That is the case in a study,
    /// where each site has its own data. Otherwise, all processes load the same dataset and partition it alike.
    bool usesLocalDataset = false;
    data::Standardization scaling = {};          ///< Normalization common to all processes; empty until agreed.
    std::size_t samples = 0;                     ///< Training samples in all processes; 0 until agreed.
    data::Standardization pixelStatistics = {};  ///< With a backbone: of the training images in all processes.
};

/// Returns the least memory that a run with this many workers and their messages needs, not counting the dataset.
double runMemoryBytes(const RunSetup& setup, int workers);

/// Validates the scenario against the data, partitions the data and compiles the neural network.
/// \param threads  0 means one per core.
/// \param share  Required for a run on the distributed clock.
/// \param initial  When resuming, what the run took from `model.init` at its start.
Result<RunSetup> prepareRun(const Scenario& scenario, DatasetPtr dataset, int threads,
                            const std::optional<NodeShare>& share = {}, const InitialModel& initial = {});

}  // namespace gossip
