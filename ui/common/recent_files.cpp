// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/recent_files.h"

#include <QFileInfo>
#include <QSettings>

namespace gossip::ui {

namespace {

constexpr int kMaxRecentFiles = 8;

QString recentFilesSettingsKey(RecentKind kind)
{
    return kind == RecentKind::scenarios ? QStringLiteral("recent files")
           : kind == RecentKind::data    ? QStringLiteral("recent data")
           : kind == RecentKind::runs    ? QStringLiteral("recent runs")
                                         : QStringLiteral("recent experiments");
}

}  // namespace

QStringList recentFiles(RecentKind kind)
{
    return QSettings().value(recentFilesSettingsKey(kind)).toStringList();
}

void addRecentFile(RecentKind kind, const QString& path)
{
    const QString absolute = QFileInfo(path).absoluteFilePath();
    QStringList files = recentFiles(kind);
    files.removeAll(absolute);
    files.prepend(absolute);
    QSettings().setValue(recentFilesSettingsKey(kind), files.mid(0, kMaxRecentFiles));
}

}  // namespace gossip::ui
