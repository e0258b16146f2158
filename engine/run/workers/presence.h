// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/group_state.h"
#include "engine/run/workers/reachability.h"

#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace gossip {

/// A PC misses a peer once it has had no report from it for so many heartbeats.
inline constexpr double kMissedHeartbeats = 2.0;

/// Returns the mean time from a failure until a PC misses the peer [s]. The last heartbeat is then half an interval
/// old.
inline double noticeDelayS(const Scenario& scenario)
{
    return (kMissedHeartbeats - 0.5) * 1e-3 * scenario.nodes.heartbeatMs;
}

/// Tells each worker how the absence of other sites has changed the mix of classes that trains its model, so that its
/// loss can allow for that (`training.remember_absent_sites`). With the share π of a class in the batches, its ratio is
///     r = (π at the sites that are present + ε) / (π at the sites that are present without faults + ε).
///
/// A site is present while its training can reach the worker over the protocol's working links, directly or through
/// others. A real PC learns of a failure from missing heartbeats, and of the links of others from their reports. A
/// modeled failure therefore counts only once it has lasted for noticeDelayS().
///
/// The result follows from the state of the group and the time, so nothing has to be saved.
/// Threading: thread-safe, except that the calls for one worker must not overlap.
class Presence {
public:
    explicit Presence(const GroupState& shared);

    /// Returns false if this run never has ratios.
    [[nodiscard]] bool adjusts() const { return !m_classShares.empty(); }
    /// Returns the ratios of the live \p worker, or nothing if it misses nobody. They last until its next call.
    /// \param present  Replaces the rule above, unless it is null; see Protocol::presentWorkers().
    std::span<const float> classRatiosOf(int worker, double nowS, const WorkerSet* present);

private:
    using Ratios = std::shared_ptr<const std::vector<float>>;
    /// The time for which a result holds.
    struct Validity {
        std::uint64_t changeCount = 0;
        double untilS = -HUGE_VAL;
    };
    /// The latest result for one worker.
    struct View {
        Validity validity;
        WorkerSet present;
        Ratios ratios;
    };

    [[nodiscard]] bool holds(const Validity& validity, double nowS) const;
    void refresh(double nowS) GOSSIP_REQUIRES(m_mutex);
    /// Returns true if a failure that began at \p sinceS has been noticed. Otherwise the results expire when it is.
    bool isNoticed(double sinceS) GOSSIP_REQUIRES(m_mutex);
    /// Returns true if the node of \p replica is known to miss the reports of the node of \p other.
    [[nodiscard]] bool misses(int replica, int other) const;
    [[nodiscard]] bool isMissedHere(int replica) const;
    bool seemsAlive(const Replica& replica) GOSSIP_REQUIRES(m_mutex);
    bool seemsToWork(int from, int to) GOSSIP_REQUIRES(m_mutex);
    void findRatiosOfIsland(int worker) GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] Ratios ratiosOf(const std::vector<bool>& present, const std::vector<bool>& usual) const;

    const GroupState& m_shared;
    std::vector<std::vector<double>> m_classShares;  ///< By worker and class.
    std::vector<View> m_views;

    Mutex m_mutex;
    Validity m_validity GOSSIP_GUARDED_BY(m_mutex);  ///< Of all that follows.
    double m_nowS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    std::shared_ptr<const ActiveInterventions> m_faults GOSSIP_GUARDED_BY(m_mutex);
    std::vector<int> m_noticedSides GOSSIP_GUARDED_BY(m_mutex);  ///< Those of noticeDelayS() ago.
    std::optional<Reachability> m_withFaults GOSSIP_GUARDED_BY(m_mutex);
    std::optional<Reachability> m_withoutFaults GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Ratios> m_ratios GOSSIP_GUARDED_BY(m_mutex);  ///< By worker; null until it is needed.
};

}  // namespace gossip
