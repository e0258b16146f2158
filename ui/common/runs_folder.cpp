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

/// Returns the folders of the runs that have ended, except for the latest kMaxUnsavedRuns, keyed by their end.
std::multimap<QDateTime, QString> surplusRunsOf(const QVariantMap& runs)
{
    std::multimap<QDateTime, QString> byEnd;
    for (auto run = runs.cbegin(); run != runs.cend(); ++run) {
        const QDateTime ended = run->toDateTime();
        if (ended.isValid()) {
            byEnd.emplace(ended, run.key());
        }
    }
    const int keptCount = std::min(int(byEnd.size()), kMaxUnsavedRuns);
    byEnd.erase(std::prev(byEnd.end(), keptCount), byEnd.end());
    return byEnd;
}

bool hasChangedSince(const QString& folder, const QDateTime& ended)
{
    constexpr int kSlackS = 2;  // The log is closed just after the summary is written.
    QDirIterator entries(folder, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
    while (entries.hasNext()) {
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
        const auto released = runs.find(QFileInfo(folder).canonicalFilePath());
        if (released != runs.end()) {
            // The summary marks the end of the run. Without one, the time stays invalid and the folder is kept.
            *released = QFileInfo(folder + QLatin1String("/summary.json")).lastModified();
        }
        runs.removeIf([](QVariantMap::iterator run) { return !QFileInfo::exists(run.key()); });
        surplus = surplusRunsOf(runs);
        for (const auto& [ended, path] : surplus) {
            runs.remove(path);
        }
    });
    for (const auto& [ended, path] : surplus) {
        // A folder that the user has changed counts as saved, so it only leaves the list.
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
    // The window marks the folder of a study with the prefix, and the command line with the suffix.
    static const QRegularExpression generated(QStringLiteral(
        R"(^(?<prefix>study-)?(?<subject>.+?)(?<suffix>-study)?-(?<date>\d{8})T(?<time>\d{6})Z(-\d+)?$)"));
    const QString name = QDir(path).dirName();
    const QRegularExpressionMatch parts = generated.match(name);
    const QDate date = QDate::fromString(parts.captured(u"date"), QStringLiteral("yyyyMMdd"));
    const QTime time = QTime::fromString(parts.captured(u"time"), QStringLiteral("HHmmss"));
    const QDateTime began(date, time, QTimeZone::utc());
    return {.subject = began.isValid() ? parts.captured(u"subject") : name,
            .began = began,
            .isStudy = parts.hasCaptured(u"prefix") || parts.hasCaptured(u"suffix")};
}

}  // namespace gossip::ui
