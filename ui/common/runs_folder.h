// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/run_store/summary_writer.h>
#include <gossip/spec/scenario.h>

#include <QString>

#include <string>

namespace gossip::ui {

/// Returns the folder under which each run gets its own subfolder.
QString runsFolder();
void setRunsFolder(const QString& folder);

/// Reserves a new folder under runsFolder() for the output of \p scenario and returns its path.
/// \param prefix  Prepended to the scenario's name: "study-", "comparison-", or empty for a single run.
QString reserveRunFolder(gossip::FolderReservation& reservation, gossip::Scenario scenario,
                         const std::string& prefix = {});

}  // namespace gossip::ui
