// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QString>

#include <string>

namespace gossip::ui {

/// Returns the folder under which each run gets its own subfolder.
QString runsFolder();
void setRunsFolder(const QString& folder);

/// Returns an unused path under runsFolder() for the output of \p scenario. The folder is not created.
/// \param prefix  Prepended to the scenario's name: "race-", "study-", or empty for a single run.
QString uniqueRunFolder(gossip::Scenario scenario, const std::string& prefix = {});

}  // namespace gossip::ui
