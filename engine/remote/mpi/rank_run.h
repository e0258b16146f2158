// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/mpi/rank_link.h"
#include "engine/run/run.h"

#include <functional>
#include <memory>
#include <string>

namespace gossip {

/// Settings for runOnRanks(). Only rank 0 uses the folder and calls `notify` and `onUpdate`.
struct RankRunOptions {
    std::string folder;
    int threads = 0;  ///< Training threads of this rank, or 0 for one per core that it is granted.
    /// Accepts a folder that holds an attempt at the same scenario. An unfinished attempt is moved aside and the run
    /// starts again, because it has no checkpoints. A finished one gives FailureKind::alreadyFinished.
    bool resume = false;
    LogLevel logLevel = LogLevel::info;
    std::optional<ScenarioDocument> document = {};  ///< See RunOptions::document.
    std::function<bool()> shouldContinue;  ///< Returning false on any rank stops the run and saves its results.
    std::function<void(const LocalizedText&)> notify;
    std::function<void(const RunUpdate&)> onUpdate;
};

/// Runs \p scenario in real time, with its workers spread over the ranks of \p link. Every rank must call it, and
/// destroy its link afterward. The data are partitioned as on one node, so all ranks must have loaded the same data.
/// Blocks until the run has ended. If one rank cannot start, all fail.
/// \param dataset  May be an error, which the other ranks then learn of.
/// \return On rank 0 the ended run that has written the folder, and otherwise null.
Result<std::unique_ptr<Run>> runOnRanks(RankLink& link, const Scenario& scenario, const Result<DatasetPtr>& dataset,
                                        const RankRunOptions& options);

}  // namespace gossip
