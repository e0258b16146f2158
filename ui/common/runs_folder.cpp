// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/runs_folder.h"

#include <QDir>
#include <QFileInfo>
#include <QSettings>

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

}  // namespace gossip::ui
