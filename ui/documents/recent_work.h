// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/recent_files.h"

#include <gossip/spec/scenario.h>

#include <QDateTime>
#include <QString>

#include <cstddef>
#include <optional>
#include <vector>

namespace gossip::ui {

/// A recent file or folder, as the Start page and the File menu list it.
struct RecentWork {
    RecentKind kind = RecentKind::scenarios;
    QString path;
    QDateTime modified;  ///< Invalid if the path no longer exists.

    /// Returns the title of the scenario or, without one, the name of the file or folder. Reads the file.
    [[nodiscard]] QString title() const;
    [[nodiscard]] QString kindAndDate() const;  ///< For example "Study · 2026-03-01 14:05".
};

/// Returns up to \p limit entries: the last work first, and then the others from new to old.
std::vector<RecentWork> recentWork(std::size_t limit);

/// Returns the scenario that the study or comparison in \p folder is based on, or nullopt if it is unreadable.
std::optional<gossip::Scenario> experimentScenario(const QString& folder);

}  // namespace gossip::ui
