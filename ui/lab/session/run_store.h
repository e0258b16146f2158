// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QString>

#include <cstdint>
#include <memory>
#include <stop_token>
#include <vector>

/// Keeps the Lab's list of runs across starts of the program. The application settings hold one entry per run, with its
/// folder and its RunRow. Everything else is read from the folder. An entry is written when its run starts, so a kill
/// loses none. Several windows share the entries.
///
/// Threading: the functions may be called from any thread. All but the first four can block for seconds.
namespace gossip::ui {

/// Adds or replaces the entries for the folders of \p runs, and writes the settings once. The other runs of their rows,
/// which have their numbers, get the same RunRow.
void storeRuns(const std::vector<LabRunPtr>& runs);
/// Gives \p run the RunRow of its entry, which another window may have changed, and whether it owns its folder. Returns
/// false if it has no entry.
bool readStoredLabel(LabRun& run);
void unstoreRuns(const std::vector<LabRunPtr>& runs);
int highestStoredRunNumber();  ///< It is 0 if there are no entries.

/// Returns the stored runs in the order of their numbers. Most are LabRun::awaitsCurves. A run is left out if its
/// folder is missing or damaged, or is still being written. Its entry stays, because a drive may come back.
std::vector<std::shared_ptr<LabRun>> readStoredRuns(const std::stop_token& stop);

/// Adds the records and the events of its folder to \p run, which must have a summary and no update yet.
/// \return A message for each table that could be read only in part.
Result<std::vector<LocalizedText>> readCurves(LabRun& run);

std::uint64_t folderBytes(const QString& folder);
/// Deletes \p folder with all that it holds, provided that it is the folder of a run. Returns false if some of it
/// stays.
bool deleteRunFolder(const QString& folder);

}  // namespace gossip::ui
