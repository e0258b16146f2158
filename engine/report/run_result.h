// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/report/blocks.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/records.h"

#include <cstddef>
#include <optional>
#include <vector>

/// The result of a run, for the window, the terminal and the report. The functions are pure.
namespace gossip::report {

/// Returns the result in one sentence.
LocalizedText runHeadline(const Scenario& scenario, const Summary& summary);

/// Returns every sentence about what was asked for but did not happen, or about why the result cannot be trusted. It
/// begins with one sentence for each of Summary::warnings, in their order. The window and the command line both show
/// these, so a new note belongs here.
/// \param summary  May have been read back from summary.json.
/// \param data  If given, the notes end with partitionWarning().
std::vector<LocalizedText> runNotes(const Scenario& scenario, const Summary& summary, const DatasetPtr& data = {});

/// Says how a run with `dataset.split.fold` relates to its study. It is one of runNotes().
std::optional<LocalizedText> studyFoldNote(const Scenario& scenario);

/// Returns the one of runNotes() that is known before the run: that workers with very few samples outweigh the others.
std::optional<LocalizedText> partitionWarning(const Scenario& scenario, const Dataset& data);

/// Returns groups of metrics, the key metrics first, and then small print on how they were obtained. The small print
/// ends with the runNotes() that are not warnings. The time and the traffic are those of the last row of metrics.csv.
Blocks runMetrics(const Scenario& scenario, const Summary& summary);

/// Returns the results by class. Of more than \p maxRows classes, it lists those with the lowest recall.
/// \param isBuiltIn  True if the class names are to be translated.
Table classTable(std::vector<ClassScore> classes, bool isBuiltIn, std::size_t maxRows);

/// Returns what the tables of a run that is in progress or was interrupted say so far.
/// \param files  Must have at least one record.
Summary summarySoFar(const RunFiles& files);

}  // namespace gossip::report
