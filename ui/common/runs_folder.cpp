// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/runs_folder.h"

#include "engine/core/mutex.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QLockFile>
#include <QRegularExpression>
#include <QSettings>
#include <QTimeZone>

#include <algorithm>
#include <functional>
#include <map>

namespace gossip::ui {

namespace {

constexpr auto kRunsFolderSettingsKey = "runs folder";
constexpr auto kUnsavedRunsSettingsKey = "unsaved runs";

/// Changes the list of unsaved runs. It maps each folder to the time at which its run ended, or to an invalid time
/// while the folder is in use.
void editUnsavedRuns(const std::function<void(QVariantMap&)>& edit)
{
    // The mutex excludes other threads, and the lock file other instances of the program.
    static Mutex mutex;
    const Lock guard(mutex);
    QSettings settings;
    QLockFile lock(QDir::temp().filePath(QStringLiteral("gossiplab-%1.lock").arg(qHash(settings.fileName()))));
    lock.lock();
    settings.sync();
    QVariantMap runs = settings.value(QLatin1String(kUnsavedRunsSettingsKey)).toMap();
    edit(runs);
    settings.setValue(QLatin1String(kUnsavedRunsSettingsKey), runs);
    settings.sync();
}

bool hasChangedSince(const QString& folder, const QDateTime& ended)
{
    constexpr int kSlackS = 2;  // The log is closed just after the summary is written.
    for (QDirIterator entries(folder, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot,
                              QDirIterator::Subdirectories);
         entries.hasNext();) {
        const QFileInfo entry = entries.nextFileInfo();
        if (std::max(entry.lastModified(), entry.metadataChangeTime()) > ended.addSecs(kSlackS)) {
            return true;
        }
    }
    return false;
}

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

QString reserveRunFolder(gossip::FolderReservation& reservation, gossip::Scenario scenario, const std::string& prefix,
                         const QString& parent)
{
    scenario.name = prefix + scenario.name;
    const QString name = QFileInfo(QString::fromStdString(gossip::defaultRunFolder(scenario))).fileName();
    return QString::fromStdString(reservation.reserve((parent + QLatin1Char('/') + name).toStdString()));
}

void addUnsavedRun(const QString& folder)
{
    editUnsavedRuns([&](QVariantMap& runs) { runs[QFileInfo(folder).canonicalFilePath()] = QDateTime(); });
}

void releaseUnsavedRun(const QString& folder)
{
    std::multimap<QDateTime, QString> surplus;
    editUnsavedRuns([&](QVariantMap& runs) {
        if (const auto own = runs.find(QFileInfo(folder).canonicalFilePath()); own != runs.end()) {
            *own = QFileInfo(folder + QLatin1String("/summary.json")).lastModified();
        }
        runs.removeIf([](QVariantMap::iterator run) { return !QFileInfo::exists(run.key()); });
        for (auto run = runs.cbegin(); run != runs.cend(); ++run) {
            if (run->toDateTime().isValid()) {
                surplus.emplace(run->toDateTime(), run.key());
            }
        }
        surplus.erase(std::prev(surplus.end(), std::min(int(surplus.size()), kMaxUnsavedRuns)), surplus.end());
        for (const auto& [ended, path] : surplus) {
            runs.remove(path);
        }
    });
    for (const auto& [ended, path] : surplus) {
        if (!hasChangedSince(path, ended)) {
            QDir(path).removeRecursively();
        }
    }
}

void keepRunFolder(const QString& folder)
{
    editUnsavedRuns([&](QVariantMap& runs) { runs.remove(QFileInfo(folder).canonicalFilePath()); });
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
