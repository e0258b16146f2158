// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/records.h"

#include <optional>
#include <string>
#include <vector>

/// Writes and reads summary.json. The list of its keys in summary_json.cpp serves both parseSummary() and
/// summaryJson().
namespace gossip {

/// Returns the text of summary.json.
std::string summaryJson(const Scenario& resolved, const Summary& summary, const std::vector<std::string>& classNames);

/// What is read back from summary.json. A value that is missing or has the wrong type keeps its default.
struct SummaryFile {
    Summary summary;                    ///< Summary::final lacks workers and groups, and the exchanges are empty.
    std::optional<double> meanWaitedS;  ///< Time spent waiting for others, averaged over the workers.
    std::vector<std::string> classNames;
    std::string versions;  ///< Versions of the program that did the run.
    std::string machine;   ///< The computer that did the run.
};

/// Returns the text of summary.json in a run directory, or nullopt if there is none. A file that is too large for
/// parseSummary() is not read to its end.
std::optional<std::string> readSummaryText(const std::string& folder);

/// Parses untrusted text. Returns nullopt if it is too large, is not JSON, or does not state how the run ended.
std::optional<SummaryFile> parseSummary(const std::string& text);

/// Reads and parses the summary.json of a run folder. Returns nullopt if it is missing or cannot be parsed.
std::optional<SummaryFile> readSummaryFile(const std::string& folder);

}  // namespace gossip
