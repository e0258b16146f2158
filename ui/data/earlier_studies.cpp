// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/earlier_studies.h"

#include "datasets/import/corrections.h"
#include "engine/run/folder/run_files.h"
#include "engine/study/predicted_samples.h"
#include "engine/study/study_folder.h"
#include "ui/common/recent_files.h"
#include "ui/common/runs_folder.h"

#include <QDir>
#include <QFileInfo>

#include <functional>
#include <map>

namespace gossip::ui {

namespace {

/// Returns the study folders that contain \p file, keyed by the time at which it was written, with the latest first.
/// \param file  The name of the file, after a slash.
std::multimap<QDateTime, QString, std::greater<>> studyFoldersWith(const char* file)
{
    QStringList folders = recentFiles(RecentKind::experiments);
    for (const QFileInfo& entry : QDir(runsFolder()).entryInfoList({QStringLiteral("study-*")}, QDir::Dirs)) {
        folders << entry.absoluteFilePath();
    }
    folders.removeDuplicates();
    std::multimap<QDateTime, QString, std::greater<>> byTime;
    for (const QString& folder : folders) {
        if (const QFileInfo info(folder + QLatin1String(file)); info.exists()) {
            byTime.emplace(info.lastModified(), folder);
        }
    }
    return byTime;
}

/// Returns the study in \p folder if it is complete and about the data at \p path.
std::optional<Study> completeStudyOf(const QString& path, const QString& folder)
{
    const Result<Scenario> scenario = readFolderScenario(folder.toStdString());  // It is much smaller than the study.
    if (!scenario || QFileInfo(QString::fromStdString(scenario->dataset.path)) != QFileInfo(path)) {
        return std::nullopt;
    }
    const Result<Study> study = readStudy(folder.toStdString());
    if (!study || !study->isComplete()) {
        return std::nullopt;
    }
    return *study;
}

}  // namespace

std::optional<EarlierStudy> findLatestCorrections(const QString& path)
{
    if (!QFileInfo::exists(path)) {
        return std::nullopt;
    }
    for (const auto& [changed, folder] : studyFoldersWith(study::kCorrectionsFile)) {
        const std::optional<Study> found = completeStudyOf(path, folder);
        if (!found) {
            continue;
        }
        // A damaged list counts, so that the import reports it instead of losing it without a word.
        const Result<datasets::Corrections> list =
            datasets::readCorrections(folder.toStdString() + study::kCorrectionsFile);
        if (!list || !list->empty()) {
            return EarlierStudy{*found, folder, changed};
        }
    }
    return std::nullopt;
}

ProductionAssumptions findLatestPrices(const QString& path)
{
    for (const auto& [changed, folder] : studyFoldersWith("/prices.json")) {
        if (const std::optional<Study> found = completeStudyOf(path, folder)) {
            return found->prices;
        }
    }
    return {};
}

}  // namespace gossip::ui
