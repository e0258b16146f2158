// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

/// Lists of recently used files, newest first, stored in the application settings.
namespace gossip::ui {

enum class RecentKind {
    scenarios,   ///< The user's own scenario files that were opened or saved.
    data,        ///< Datasets that were used for training.
    runs,        ///< Run folders.
    experiments  ///< The folders of studies and comparisons.
};

QStringList recentFiles(RecentKind kind);
void addRecentFile(RecentKind kind, const QString& path);

/// Returns the name of \p path for a menu. A generated name, such as study-parts-20260131T235959Z, becomes what the
/// folder holds and its local time.
QString recentFileLabel(const QString& path);

}  // namespace gossip::ui
