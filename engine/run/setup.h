// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/work.h"
#include "data/fingerprint.h"
#include "nn/net.h"

#include <gossip/dataset.h>
#include <gossip/records.h>
#include <gossip/result.h>
#include <gossip/scenario.h>

#include <memory>
#include <optional>
#include <vector>

namespace gossip {

/// A checked scenario made ready to run.
struct RunSetup {
    Scenario scenario;   ///< resolved, as it is recorded
    Scenario effective;  ///< what really runs: pooled has one worker and its multiplied batch
    int threads = 1;
    std::shared_ptr<const nn::Net> net;        ///< null for workloads without data
    std::shared_ptr<const TrainingData> data;  ///< null for workloads without data
    std::shared_ptr<const WorkFactory> work;
    std::optional<PrecisionFinding> precision;  ///< how it was settled; empty: f32 was asked for
    data::Fingerprint fingerprint;              ///< of the data
};

/// What one of several PCs does with its data.
struct PcShare {
    std::vector<int> workers;    ///< that it holds
    bool isOnOwnData = false;    ///< they divide all of it among them, at random
    data::Scaling scaling = {};  ///< of all PCs; empty: not agreed on yet
    std::size_t samples = 0;     ///< the same
};

/// Checks the scenario against the data, divides them and compiles the network.
/// \param threads  0: one per core
/// \param precision  what was found when the run began that goes on now; empty: steps are measured where need be
/// \param share  of a run on the distributed clock, which fails without
Result<RunSetup> prepareRun(const Scenario& scenario, DatasetPtr dataset, int threads,
                            const std::optional<PrecisionFinding>& precision = {},
                            const std::optional<PcShare>& share = {});

/// Those of \p faults that have something to act on when \p running runs (Disturbances::fitted).
std::vector<Fault> fittedTo(const std::vector<Fault>& faults, const Scenario& running);

/// The scenario with what acted up to \p nowS as its timeline, followed by what was planned for later.
Scenario withFaults(const Scenario& scenario, std::vector<Fault> acted, double nowS);

}  // namespace gossip
