// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/runs_folder.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>
#include <QTimeZone>

namespace gossip::ui {

namespace {

constexpr auto kRunsFolderSettingsKey = "runs folder";

}  // namespace

QString runsFolder()
{
    return QSettings()
        .value(QLatin1String(kRunsFolderSettingsKey), QDir::homePath() + QLatin1String("/gossiplab"))
        .toString();
}

void setRunsFolder(const QString& folder)
{
    QSettings().setValue(QLatin1String(kRunsFolderSettingsKey), folder);
}

QString reserveRunFolder(gossip::FolderReservation& reservation, gossip::Scenario scenario, const std::string& prefix)
{
    scenario.name = prefix + scenario.name;
    const QString name = QFileInfo(QString::fromStdString(gossip::defaultRunFolder(scenario))).fileName();
    return QString::fromStdString(reservation.reserve((runsFolder() + QLatin1Char('/') + name).toStdString()));
}

RunFolderName parseRunFolderName(const QString& path)
{
    static const QRegularExpression generated(QStringLiteral(R"(^(study-)?(.+?)(-study)?-(\d{8})T(\d{6})Z(-\d+)?$)"));
    const QString name = QDir(path).dirName();
    const QRegularExpressionMatch parts = generated.match(name);
    const QDateTime began(QDate::fromString(parts.captured(4), QStringLiteral("yyyyMMdd")),
                          QTime::fromString(parts.captured(5), QStringLiteral("HHmmss")), QTimeZone::utc());
    return {began.isValid() ? parts.captured(2) : name, began, parts.hasCaptured(1) || parts.hasCaptured(3)};
}

}  // namespace gossip::ui
