// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"
#include "engine/scenario/scenario_document.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Reads back the directory of a finished or interrupted run.
namespace gossip {

/// The contents of a run directory, as far as they were written.
struct RunFiles {
    ScenarioDocument document;       ///< The contents of scenario.json.
    Scenario scenario;               ///< Its scenario, with the number of workers that really ran.
    std::vector<Record> records;     ///< In chronological order. WorkerRow::waitedS is not stored in the CSV files.
    std::size_t droppedRecords = 0;  ///< Very long runs are downsampled evenly, preferring records with an evaluation.
    std::vector<Event> events;       ///< The first 20,000 events, with their faults parsed.
    std::vector<ExchangeRow> exchanges;   ///< At most 100,000 rows.
    std::optional<Summary> summary;       ///< Unset if the run did not end.
    std::vector<std::string> classNames;  ///< From the summary.
    std::string versions;                 ///< Versions of the program that did the run, from the summary.
    std::string machine;                  ///< The computer that did the run, from the summary.
    /// One message per malformed file. Such a file is read only up to the error.
    std::vector<LocalizedText> readWarnings;
};

/// Reads scenario.json, the CSV files and summary.json. Memory use is limited to about 100 MB whatever the files
/// contain. May block for seconds if the run has thousands of workers. Fails if scenario.json or metrics.csv is missing
/// or invalid.
/// \param onEvent  If set, it is called with every event, also with those for which RunFiles::events has no room.
Result<RunFiles> readRunFolder(const std::string& folder, const std::function<void(const Event&)>& onEvent = {});

/// Reads the scenario.json of a run or comparison directory, and makes its paths absolute for this computer.
Result<ScenarioDocument> readFolderDocument(const std::string& folder);

/// Reads the scenario of a run or comparison directory and makes its dataset path absolute for this computer.
Result<Scenario> readFolderScenario(const std::string& folder);

/// The state of a run directory.
enum class RunFolderState {
    none,          ///< No run has written to the directory.
    beingWritten,  ///< A run is in progress, in this process or another.
    finished,      ///< Has a summary. It can be resumed only if the run was stopped or a stop limit is raised.
    interrupted,   ///< Ended abnormally. It can be resumed from its latest checkpoint.
    unsaved        ///< Ended abnormally before the first checkpoint. It can be viewed, or started again.
};

/// Returns the state of a run directory. This is fast, because it checks only the lock and which files exist.
RunFolderState runFolderState(const std::string& folder);

/// Returns true if a new run can start in \p folder because there is nothing to resume. The files of a run that was
/// killed while its first checkpoint was pending are removed. A folder with any other file is left alone.
bool clearForNewRun(const std::string& folder);

/// Fails if \p folder is the run folder of a single node. Its metrics cover only one PC and could be mistaken for those
/// of the whole run.
Result<void> requireWholeRunFolder(const Scenario& scenario, const std::string& folder);

}  // namespace gossip
