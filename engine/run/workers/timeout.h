// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/run/metrics/records.h"

#include <atomic>
#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// How long a replica waits for others; see Worker::timeoutS(). One that the scenario sets is kept even if it is too
/// short. The default grows with the slowest link and the slowest worker, so that neither is taken for a failure.
/// Threading: thread-safe.
class Timeout {
public:
    /// Both arguments must outlive this object.
    Timeout(const Scenario& scenario, const RunConstants& constants);

    /// Call this at the start, and whenever the faults have changed.
    void adaptTo(const ActiveInterventions& interventions);
    /// Measures the workers' steps since the last call. In real time, they can take longer than the scenario says.
    /// \param unheardS  For each row, the time since its worker last reported. Silence is no sign of a slow step.
    void adaptTo(const std::vector<WorkerRow>& rows, const std::vector<double>& unheardS);

    [[nodiscard]] double seconds() const { return m_seconds.load(std::memory_order_relaxed); }
    /// Returns the time that the slowest link now needs for an answer, even if one message has to be retransmitted.
    [[nodiscard]] double answerS() const { return m_answerS; }

private:
    /// What is known about the real duration of one worker's steps.
    struct Pace {
        double busyS = 0.0;  ///< The time on the run's clock without the worker's waits, when it had made `steps`.
        std::uint64_t steps = 0;
        double stepS = 0.0;
    };
    [[nodiscard]] double lagS(const std::vector<double>& stepsS) const;
    void update() GOSSIP_REQUIRES(m_mutex);

    const Scenario& m_scenario;
    const RunConstants& m_constants;
    std::atomic<double> m_seconds{0.0};
    std::atomic<double> m_answerS{0.0};
    Mutex m_mutex;
    std::optional<Link> m_slowestLink GOSSIP_GUARDED_BY(m_mutex);  ///< The one for which m_answerS holds.
    double m_plannedLagS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    double m_measuredLagS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    std::vector<Pace> m_paces GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip
