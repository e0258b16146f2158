// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/files.h"
#include "engine/core/result.h"
#include "engine/run/metrics/records.h"
#include "engine/scenario/scenario_document.h"

#include <string>
#include <string_view>
#include <vector>

/// Reads and continues the run folders of earlier versions. Their numbers stay as they are, marked with their version.
namespace gossip {

/// Returns the version that began the run in \p folder or last continued it, or kResultVersion if there is no run.
/// Fails if that is newer than this program.
Result<int> runFolderVersion(const std::string& folder);

/// Returns true if \p file is the scenario of a run of another version, which only readFolderDocument() reads rightly.
bool isScenarioOfOtherVersion(const std::string& file);

/// Returns the version that measured \p row, which was stored without one.
int versionOfEarlierRow(const MetricsRow& row);

/// Returns the timeout that gives \p protocol the behavior that it had before version 5, if it was set to \p timeoutS.
std::optional<double> earlierTimeout(const std::string& protocol, std::optional<double> timeoutS);

/// Returns the settings with which \p protocols keep the timeouts that \p document gave them before version 5.
Settings earlierTimeoutSettings(const ScenarioDocument& document, const std::vector<std::string>& protocols);

/// Returns the table \p path up to the \p mark of a checkpoint of an earlier \p version, with all of \p columns. The
/// file may have those already, if its run was resumed and killed again before the next checkpoint. Returns nullopt if
/// that version had all columns, or if the file does not match the mark.
std::optional<std::string> migratedTable(const std::string& path, const std::vector<std::string>& columns,
                                         const platform::FileMark& mark, int version);

}  // namespace gossip
