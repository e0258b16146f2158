// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/run/folder/summary_writer.h"

#include <QDateTime>
#include <QString>

#include <string>

namespace gossip::ui {

/// Returns the folder under which each run gets its own subfolder.
QString runsFolder();
void setRunsFolder(const QString& folder);

/// Reserves a new folder under \p parent for the output of \p scenario and returns its path.
/// \param prefix  Prepended to the scenario's name: "study-", "comparison-", or empty for a single run.
QString reserveRunFolder(gossip::FolderReservation& reservation, gossip::Scenario scenario,
                         const std::string& prefix = {}, const QString& parent = runsFolder());

/// The parts of a generated folder name, such as study-parts-20260131T235959Z.
struct RunFolderName {
    QString subject;  ///< The scenario's name, or the whole name if the user chose it.
    QDateTime began;  ///< Invalid if the user chose the name.
    bool isStudy = false;
};

RunFolderName parseRunFolderName(const QString& path);

}  // namespace gossip::ui
