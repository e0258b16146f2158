// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/runs_folder.h"

#include <gossip/run_store/summary_writer.h>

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

QString uniqueRunFolder(gossip::Scenario scenario, const std::string& prefix)
{
    scenario.name = prefix + scenario.name;
    const QString root = runsFolder();
    const QString name = QFileInfo(QString::fromStdString(gossip::defaultRunFolder(scenario))).fileName();
    QString folder = root + QLatin1Char('/') + name;
    for (int n = 2; QFileInfo::exists(folder); ++n) {
        folder = QStringLiteral("%1/%2-%3").arg(root, name).arg(n);
    }
    return folder;
}

}  // namespace gossip::ui
