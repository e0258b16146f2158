// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/sweep_result.h>
#include <gossip/run/run.h>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::sweep {

/// The folder of one run of a sweep. It may be empty or hold what an earlier attempt left behind.
class TrialDirectory {
public:
    TrialDirectory(const std::string& sweepFolder, const Trial& run);

    /// Returns the run's result, or nullopt if it has not ended. Fails if the folder holds a run of a scenario other
    /// than \p wanted.
    [[nodiscard]] Result<std::optional<TrialResult>> readRow(const Scenario& wanted) const;
    /// Starts the run, or resumes it from its newest checkpoint. A run that cannot be resumed starts from scratch.
    [[nodiscard]] Result<std::unique_ptr<Run>> start(const Scenario& scenario, const DatasetPtr& data, int threads,
                                                     bool writesPredictions) const;
    /// Deletes what an ended run no longer needs: its checkpoint or, if \p keepsFolder is false, everything except
    /// scenario.json and summary.json.
    void cleanUp(bool keepsFolder) const;

private:
    std::string m_folder;
};

/// Reads the rows of the ended runs in a sweep's folder, starting at run index \p first. Fails like
/// TrialDirectory::readRow().
Result<std::vector<TrialResult>> readFinishedRows(const ExperimentPlan& plan, std::size_t first,
                                                  const std::string& folder);

/// Advances a run that was started with a horizon of 0 until it ends, and calls \p onProgress about ten times a second.
void runToEnd(Run& run, const std::function<void(const RunUpdate&)>& onProgress);

}  // namespace gossip::sweep
