// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <QDateTime>
#include <QString>

#include <optional>

/// Finds the user's work in the earlier studies of some data. The studies' folders are the only record of it, so it
/// survives a restart and a kill. The search covers the folder of runs and the recently opened studies, and it blocks.
namespace gossip::ui {

struct EarlierStudy {
    Study study;
    QString folder;
    QDateTime changed;  ///< When the file that was searched for was last written.
};

/// Returns the complete study of the data at \p path that holds the latest corrections, if any study has some.
std::optional<EarlierStudy> findLatestCorrections(const QString& path);

/// Returns the prices of the latest complete study of the data at \p path. They are blank if there is none.
ProductionAssumptions findLatestPrices(const QString& path);

}  // namespace gossip::ui
