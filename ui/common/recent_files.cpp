// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/recent_files.h"

#include "ui/common/runs_folder.h"

#include <QCoreApplication>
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

QString recentFileLabel(const QString& path)
{
    const RunFolderName name = parseRunFolderName(path);
    if (!name.began.isValid()) {
        return name.subject;
    }
    return (name.isStudy ? QCoreApplication::translate("gossip::ui::RecentFiles", "Study of %1 (%2)")
                         : QCoreApplication::translate("gossip::ui::RecentFiles", "%1 (%2)"))
        .arg(name.subject, name.began.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss")));
}

}  // namespace gossip::ui
