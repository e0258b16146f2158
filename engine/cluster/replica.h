// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/work.h"
#include "core/aligned.h"
#include "core/philox.h"
#include "protocols/protocol.h"
#include "protocols/robust_merge.h"

#include <gossip/mutex.h>
#include <gossip/scenario.h>

#include <atomic>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace gossip {

enum class Life : std::uint8_t { running, crashed, rejoining, diverged };

/// What mean loss and staleness are made of.
struct Tally {
    double lossSum = 0.0;
    std::uint64_t lossCount = 0;
    double stalenessSum = 0.0;
    double stalenessShare = 0.0;

    Tally& operator+=(const Tally& more);
    void save(StateWriter& out) const;
    void load(StateReader& in);
};

/// One replica, the server (which has no work and never steps), or the stand-in of either where another process holds
/// it (cluster/directory.h). Begins with a cache line, so that a step touches as few as can be.
struct alignas(64) Replica {
    Replica(int number, const Scenario& scenario, FlatArray start, std::unique_ptr<LocalWork> ownWork,
            std::unique_ptr<Protocol> ownProtocol, std::atomic<std::uint64_t>& countOfSteps);
    void save(StateWriter& out) const;
    /// \param nodes  how many there are, a server included
    void load(StateReader& in, ArrayPool& arrays, int nodes);

    [[nodiscard]] bool isLiving() const { return life == Life::running; }
    [[nodiscard]] double waitedUntil(double nowS) const REQUIRES(mutex)
    {
        return waitedS + (held ? nowS - heldSinceS : 0.0);
    }
    /// Messages of the same place merge: those of one life with weights, which may go to anybody, else those for the
    /// same receiver.
    static std::pair<int, std::uint64_t> placeOfUnsent(const ModelMessage& message)
    {
        constexpr int kAnybody = -1;
        return {message.merging == Merging::byWeight ? kAnybody : message.to, message.senderLife};
    }

    const int id;
    std::atomic<Life> life{Life::running};  ///< written under the lock and read by anybody, as `lives` and `held`
    std::atomic<bool> held{false};          ///< waits for others: starts no step
    bool stepping GUARDED_BY(mutex) = false;
    mutable Mutex mutex;
    std::atomic<std::uint64_t> lives{0};  ///< grows with every crash, so that a step in flight is recognised as dropped
    std::atomic<std::uint64_t>& steps;    ///< one of Nodes::stepsOf; read by receivers

    FlatArray x GUARDED_BY(mutex);
    const std::unique_ptr<LocalWork> work;  ///< its compute() runs without the lock, all else of it under it
    const std::unique_ptr<Protocol> protocol PT_GUARDED_BY(mutex);
    const std::unique_ptr<RobustMerge> merge PT_GUARDED_BY(mutex);  ///< null: models are mixed as they come
    /// Where the step in flight takes its gradient, usually x. It reads there without the lock, so whoever holds the
    /// lock leaves that alone until the step has ended.
    std::span<const float> point;
    std::optional<CorruptMode> corruption GUARDED_BY(mutex);
    double stepBeganS GUARDED_BY(mutex) = 0.0;
    float newestLoss GUARDED_BY(mutex) = std::numeric_limits<float>::quiet_NaN();
    Tally tally GUARDED_BY(mutex);  ///< since the last snapshot
    RandomStream exchangeRandom GUARDED_BY(mutex);

    // What most steps do not need; what stands above lies side by side (Nodes::fetchSoon).
    Tally earlier GUARDED_BY(mutex);         ///< up to the last snapshot, in this process
    std::atomic<std::uint64_t> deafTo{0};    ///< a bit for each host that its own does not hear
    bool isShown GUARDED_BY(mutex) = false;  ///< of a stand-in: x has come since the last snapshot
    double heldSinceS GUARDED_BY(mutex) = 0.0;
    double waitedS GUARDED_BY(mutex) = 0.0;  ///< before that
    /// Answer to a rejoiner whose dropped step still computes.
    std::optional<ModelMessage> waitingAdoption GUARDED_BY(mutex);
    std::vector<int> asked GUARDED_BY(mutex);  ///< peers, since it rejoined
    RandomStream choice GUARDED_BY(mutex);     ///< which peer a rejoiner asks
    RandomStream corruptNoise GUARDED_BY(mutex);
    /// What waits to be sent again and may merge, by placeOfUnsent(); the scheduler has a message without parameters
    /// for each, which comes for it.
    std::map<std::pair<int, std::uint64_t>, ModelMessage> unsent GUARDED_BY(mutex);
    std::set<int> rejectedFrom GUARDED_BY(mutex);  ///< senders whose first rejected message was logged
};

}  // namespace gossip
