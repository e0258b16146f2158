// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/recent_files.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>
#include <QTimeZone>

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
    static const QRegularExpression generated(QStringLiteral(R"(^(study-)?(.+?)(-study)?-(\d{8})T(\d{6})Z(-\d+)?$)"));
    const QString name = QFileInfo(path).fileName();
    const QRegularExpressionMatch parts = generated.match(name);
    const QDateTime began(QDate::fromString(parts.captured(4), QStringLiteral("yyyyMMdd")),
                          QTime::fromString(parts.captured(5), QStringLiteral("HHmmss")), QTimeZone::utc());
    if (!began.isValid()) {
        return name;
    }
    const bool isStudy = parts.hasCaptured(1) || parts.hasCaptured(3);
    return (isStudy ? QCoreApplication::translate("gossip::ui::RecentFiles", "Study of %1 (%2)")
                    : QCoreApplication::translate("gossip::ui::RecentFiles", "%1 (%2)"))
        .arg(parts.captured(2), began.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss")));
}

}  // namespace gossip::ui
