// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/recent_files.h"

#include <QFileInfo>
#include <QSettings>

namespace gossip::ui {

namespace {

constexpr int kMaxRecentFiles = 8;
constexpr auto kLastWorkKindKey = "last work/kind";
constexpr auto kLastWorkPathKey = "last work/path";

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
    setLastWork(kind, path);
}

LastWork lastWork()
{
    const QSettings settings;
    return {RecentKind(settings.value(QLatin1String(kLastWorkKindKey)).toInt()),
            settings.value(QLatin1String(kLastWorkPathKey)).toString()};
}

void setLastWork(RecentKind kind, const QString& path)
{
    QSettings settings;
    settings.setValue(QLatin1String(kLastWorkKindKey), int(kind));
    settings.setValue(QLatin1String(kLastWorkPathKey), QFileInfo(path).absoluteFilePath());
}

}  // namespace gossip::ui
