// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/run/evaluation/pending_record.h"

namespace gossip {

/// Returns the first multiple of \p everyS after \p nowS, on a tick of the simulated clock.
double nextMultiple(double nowS, double everyS);

/// Decides when a run is evaluated next. On the live clock, each evaluation is followed by an equally long break, and
/// by default they keep within kMaxEvaluationShare of the threads' time. All times are in seconds on the run's clock.
/// Threading: not thread-safe.
class EvaluationSchedule {
public:
    /// \param scenario  Must outlive this object.
    /// \param servesSearch  True if the run trains for a search; see RunOptions::search.
    EvaluationSchedule(const Scenario& scenario, bool servesSearch) : m_scenario(scenario), m_servesSearch(servesSearch)
    {}

    [[nodiscard]] double nextS() const { return m_nextS; }
    [[nodiscard]] bool isInBreak(double nowS) const { return nowS < m_breakUntilS; }
    /// Returns the time between evaluations, given the \p latest row.
    [[nodiscard]] double intervalS(const MetricsRow& latest) const;
    /// Plans the evaluation that follows the \p latest row.
    void planAfter(const MetricsRow& latest);
    /// Delays the next evaluation of a live run according to what that of \p finished has cost its \p threads.
    void leaveTimeForTraining(const PendingRecord& finished, double nowS, int threads);

    void serialize(Archive& archive) { archive.seconds(m_nextS, m_breakUntilS); }

private:
    const Scenario& m_scenario;
    const bool m_servesSearch;
    double m_nextS = 0.0;
    double m_breakUntilS = 0.0;
    double m_lastCostS = 0.0;  ///< The cost of the latest evaluation; see affordableIntervalS().
    int m_targetChecks = 0;    ///< The number of evaluations that were repeated on all samples.
};

}  // namespace gossip
