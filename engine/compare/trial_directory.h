// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"
#include "engine/compare/trial_result.h"
#include "engine/run/run.h"

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

/// Starts the single runs of a comparison in their folders, and reads their results back.
namespace gossip::compare {

/// The folder of one run of a comparison. It may be empty or hold what an earlier attempt left behind.
class TrialDirectory {
public:
    /// \param plan  Must outlive this object.
    TrialDirectory(const std::string& comparisonFolder, const ComparisonPlan& plan, std::size_t run);

    /// Returns the run's result, or nullopt if it has not ended. Fails if the folder holds a run of a scenario other
    /// than \p wanted.
    [[nodiscard]] Result<std::optional<TrialResult>> readRow(const Scenario& wanted) const;
    /// Starts the run, or resumes it from its newest checkpoint. If that checkpoint is of no use, the run starts from
    /// scratch. A lack of memory, disk space or access is an error that leaves the folder as it is.
    [[nodiscard]] Result<std::unique_ptr<Run>> start(const Scenario& scenario, const DatasetPtr& data,
                                                     int threads) const;
    /// Deletes the checkpoint, which an ended run no longer needs.
    void cleanUp() const;

private:
    const ComparisonPlan& m_plan;
    std::size_t m_run;
    std::string m_folder;
};

/// Reads the rows of a comparison's runs one by one, and remembers which data they used.
class RowReader {
public:
    /// Like TrialDirectory::readRow(), but also fails if the run should share its data with an earlier one and did not.
    Result<std::optional<TrialResult>> read(const ComparisonPlan& plan, std::size_t run, const std::string& folder);

private:
    std::map<std::string, std::string> m_fingerprints;  ///< By dataset.
};

/// Advances a run that was started with a horizon of 0 until it has ended and released its folder.
/// \param onProgress  Called at the start and then about ten times a second, until the final evaluation begins.
/// \param stop  Stops the run at once, also during that evaluation.
Summary runToEnd(std::unique_ptr<Run> run, const std::function<void(Run&, const RunUpdate&)>& onProgress,
                 const std::stop_token& stop = {});

}  // namespace gossip::compare
