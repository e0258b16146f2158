// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>
#include <gossip/protocols/catalog.h>

#include <optional>
#include <string>
#include <vector>

/// Helpers shared by races and sweeps: statistics over seeds and the definition of a gossip protocol.
namespace gossip::race {

/// Returns the statistics of the finite \p values, or nullopt if there are none.
std::optional<SeedStats> computeSeedStats(SeedValues values);

/// Adds one ended run to the counts of its arm.
template <class Run>
void countRun(ArmOutcome& arm, const Run& run, const std::string& protocol, bool hasReachedTarget)
{
    const bool hasDiverged = run.outcome == RunState::failed;
    const ProtocolInfo* info = findProtocol(protocol);
    ++arm.runs;
    arm.reached += hasReachedTarget ? 1 : 0;
    arm.diverged += hasDiverged ? 1 : 0;
    arm.notLearned += run.hasNotLearned ? 1 : 0;
    arm.silent += !hasDiverged && info != nullptr && info->exchanges && run.messages == 0 ? 1 : 0;
    if (!hasReachedTarget && !hasDiverged) {
        TargetMisses& misses = arm.misses[run.stoppedBy];
        ++misses.count;
        misses.meanTimeS += (run.timeS - misses.meanTimeS) / misses.count;
        misses.meanEpochs += (run.epochs - misses.meanEpochs) / misses.count;
    }
}

/// Aggregates the given runs of one protocol, regardless of how they ended.
RaceStanding computeStanding(const std::string& protocol, const std::vector<const RaceRun*>& lanes);

/// Returns true if the protocol's workers exchange models directly, without a server and without a global barrier.
bool isGossip(const std::string& protocol);

}  // namespace gossip::race
