// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/common/terminal_format.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/report/blocks.h"
#include "engine/run/failure.h"
#include "engine/run/metrics/records.h"

#include <optional>
#include <string>

/// Formats the results of runs and comparisons as text for the terminal.
namespace gossip::cli {

/// Returns the heading for results: the scenario's title or name, with a remark if its data are synthetic.
std::string titleText(const Scenario& scenario);

/// Formats a sentence as a paragraph that is as wide as the tables.
std::string paragraphText(const std::string& sentence);

/// Formats the paragraphs, metrics and tables among \p blocks for the terminal, in English.
/// \param maxCellWidth  Wider cells of a table are shortened to this many columns.
std::string blocksText(const report::Blocks& blocks, int maxCellWidth = kMaxNameWidth);

/// Formats a remedy as one line that includes the options which apply it.
/// \param folder  The run folder.
std::string remedyText(const Remedy& remedy, const std::string& folder);

/// Formats the summary of a run for the terminal.
/// \param data  The dataset that the run trained on, or null for workloads without one.
/// \param folder  The run folder.
std::string summaryText(const Scenario& resolved, const Summary& summary, const DatasetPtr& data,
                        const std::string& folder);

}  // namespace gossip::cli
