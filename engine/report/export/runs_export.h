// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/scenario/run_settings.h"

#include <string>
#include <vector>

/// Exports the curves of several runs as one table, in the long format that data frames expect.
namespace gossip {

struct ExportedRun {
    std::string folder;
    int number = 0;
    std::string name;
    Scenario scenario;
    RunSettings settings;
};

enum class ExportedCurves {
    runs,    ///< The rows of metrics.csv, each with the highest gossip probability of any worker at that moment.
    workers  ///< The rows of workers.csv, each with its worker's name and the number of others that it can reach.
};

/// Atomically writes the curves of \p runs, which may be in progress, to the CSV file \p path, and their events to
/// \p eventsPath. Each row begins with the number and the name of its run, and with the settings in which the runs
/// differ. A setting stays empty for a run in which it has no effect. May block for seconds.
/// \return A note for each run whose table is missing.
Result<std::vector<LocalizedText>> exportRuns(const std::vector<ExportedRun>& runs, ExportedCurves curves,
                                              const std::string& path, const std::string& eventsPath);

}  // namespace gossip
