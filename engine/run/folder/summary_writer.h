// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"

#include <string>
#include <vector>

/// Names the outcome, the warnings and the directory of a run, for the GUI and the command line.
namespace gossip {

/// Returns the name of a run's outcome in summary.json: "finished", "stopped", "stalled" or "failed".
std::string outcomeName(RunState outcome);

/// Returns the id of a warning in summary.json, such as "not-learned".
std::string warningName(RunWarning warning);

/// Returns the default run directory, runs/<name>-<UTC time>. Pass it to FolderReservation::reserve().
std::string defaultRunFolder(const Scenario& scenario);

/// Claims an automatically named folder by creating it, so that runs that start together get different folders.
class FolderReservation {
public:
    FolderReservation() = default;
    ~FolderReservation() { release(); }
    FolderReservation(const FolderReservation&) = delete;
    FolderReservation& operator=(const FolderReservation&) = delete;

    /// Creates \p wanted, with a numeric suffix if that exists, and returns its path. If it cannot be created, the run
    /// that is started there reports why.
    std::string reserve(const std::string& wanted);
    /// Removes the folder if nothing has been written to it.
    void release();

private:
    std::string m_created;
};

}  // namespace gossip
