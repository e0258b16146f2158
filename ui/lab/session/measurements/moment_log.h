// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/run_status.h"

#include <memory>
#include <vector>

namespace gossip::ui {

/// The state of a run at one time, as the map shows it.
struct LabMoment {
    RunStatus status;
    std::shared_ptr<const Record> measured = {};  ///< The latest record; null before the first.
    std::shared_ptr<const Record> scored = {};    ///< The latest record with an evaluation; null before the first.
    bool isOwnView = false;  ///< True while the leader is gone, and the records cover only this PC.
};

/// Remembers the moments of a run by the times of their statuses. Those of a long run are thinned evenly.
class MomentLog {
public:
    /// \param workerCount  Decides how many moments the memory allows.
    void add(const LabMoment& moment, int workerCount);
    /// Returns the last moment at or before \p timeS, or else the first. It is null if there is none.
    [[nodiscard]] const LabMoment* at(double timeS) const;

private:
    std::vector<LabMoment> m_moments;
    double m_intervalS = 0.0;  ///< The least time between two remembered moments.
};

}  // namespace gossip::ui
