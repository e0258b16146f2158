// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/path_opener.h"

#include "engine/compare/comparison.h"
#include "engine/core/text/string_utils.h"
#include "engine/run/folder/run_files.h"
#include "ui/common/bundled_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/recent_files.h"
#include "ui/common/session/scenario_io.h"
#include "ui/lab/session/run_texts.h"
#include "ui/shell/window_sessions.h"

#include <QDir>
#include <QFileInfo>

namespace gossip::ui {

namespace {

/// Each of these files stands for the folder that holds it.
constexpr auto kComparisonAndStudyFiles = "experiment.json prices.json study.json scores.csv comparison.csv runs.csv";
/// Formats that are not read are included, because the import page says what to do with them.
constexpr auto kDataSuffixes = "zip tar gz tgz csv tsv tab txt dat log xlsx xlsm xls xlsb ods 7z rar xz bz2 zst lzh "
                               "parquet npy npz h5 hdf5 sqlite lnk";

/// \param words  Separated by spaces.
bool isOneOf(const QString& word, const char* words)
{
    return QString::fromLatin1(words).split(u' ').contains(word, Qt::CaseInsensitive);
}

bool isRunFolder(const QString& folder)
{
    return QFileInfo::exists(folder + QLatin1String("/scenario.json"));
}

/// \param isOpen  Whether the data page has accepted the path, which it refuses only during a study.
PathOpener::Outcome dataOutcome(bool isOpen)
{
    if (!isOpen) {
        return {MainWindow::Page::data, PathOpener::tr("A study is running. Wait for it to finish, or cancel it.")};
    }
    return {MainWindow::Page::data};
}

}  // namespace

PathOpener::Outcome PathOpener::open(const QStringList& paths)
{
    if (paths.size() > 1) {
        return openClassFolders(paths);
    }
    if (QFileInfo::exists(paths.front())) {
        return openPath(QDir::cleanPath(QFileInfo(paths.front()).absoluteFilePath()));
    }
    const QString bundled = bundledPath(QStringLiteral("scenarios/%1.json").arg(paths.front()));
    return openScenario(QFileInfo::exists(bundled) ? bundled : paths.front());
}

PathOpener::Outcome PathOpener::openPath(const QString& path)
{
    const QFileInfo info(path);
    if (const std::optional<Outcome> opened = openComparisonOrStudy(path)) {
        return *opened;
    }
    if (isRunFolder(path)) {
        return openRunFolder(path);
    }
    const QString parent = info.absolutePath();
    const std::string extension = lowercaseExtension(path.toStdString());
    // A run writes these JSON files too: summary.json, and model.onnx.json beside its model.
    const bool isResultJson =
        info.fileName() == u"summary.json" || lowercaseExtension(info.completeBaseName().toStdString()) == "onnx";
    if (extension == "json" && !isResultJson) {
        return openScenario(path);
    }
    if (extension == "lua") {
        return openRule(path);
    }
    // Any file that a run has written (metrics.csv, model.onnx, checkpoint/state) stands for its folder.
    for (const QString& folder : {parent, QFileInfo(parent).absolutePath()}) {
        if (runFolderState(folder.toStdString()) != RunFolderState::none && isRunFolder(folder)) {
            return openRunFolder(folder);
        }
    }
    if (info.isDir() || isOneOf(info.suffix(), kDataSuffixes)) {
        return dataOutcome(m_sessions.yourData.openData(path));
    }
    return {
        std::nullopt,
        tr("%1 cannot be opened. Drop a scenario file, a results folder, or your data as a folder, archive or table.")
            .arg(QDir::toNativeSeparators(path))};
}

PathOpener::Outcome PathOpener::openClassFolders(const QStringList& paths)
{
    const QString parent = QFileInfo(paths.front()).absolutePath();
    QStringList names;
    for (const QString& path : paths) {
        const QFileInfo info(path);
        if (!info.isDir() || info.absolutePath() != parent || isRunFolder(path)) {
            return {std::nullopt,
                    tr("To drop several items at once, use image folders that lie side by side, one per class.")};
        }
        names << info.fileName();
    }
    return dataOutcome(m_sessions.yourData.openData(parent, names));
}

std::optional<PathOpener::Outcome> PathOpener::openComparisonOrStudy(const QString& path)
{
    const QFileInfo info(path);
    const QString folder = isOneOf(info.fileName(), kComparisonAndStudyFiles) ? info.absolutePath() : path;
    const bool isComparison = isComparisonFolder(folder.toStdString());
    if (!isComparison && !isStudyFolder(folder.toStdString())) {
        return std::nullopt;
    }
    addRecentFile(RecentKind::experiments, folder);
    if (isComparison) {
        m_sessions.compare.open(folder);
        return Outcome{MainWindow::Page::compare};
    }
    return dataOutcome(m_sessions.yourData.openStudy(folder));
}

PathOpener::Outcome PathOpener::openRunFolder(const QString& folder)
{
    // Without metrics there is no run to show, so only the folder's scenario is opened.
    if (!QFileInfo::exists(folder + QLatin1String("/metrics.csv"))) {
        return openScenario(folder);
    }
    m_sessions.lessons.end();
    m_sessions.lab.openFolder(folder);
    return {MainWindow::Page::lab};
}

PathOpener::Outcome PathOpener::openRule(const QString& path)
{
    LabSession& lab = m_sessions.lab;
    const Result<RuleVersion> rule = RuleSession::read(path);
    if (!rule) {
        return {std::nullopt, engineText(rule.error())};
    }
    // A lesson that uses a rule takes the file as the student's work. Any other lesson ends.
    if (!lab.rules().isUsed()) {
        m_sessions.lessons.end();
    }
    if (const Result<void> replaced = lab.rules().replace(*rule); !replaced) {
        return {std::nullopt, engineText(replaced.error())};
    }
    if (lab.rules().isUsed()) {
        return {MainWindow::Page::lab};
    }
    return {MainWindow::Page::lab, lab.settings().setField("protocol.id", R"("rule")")};
}

PathOpener::Outcome PathOpener::openScenario(const QString& path)
{
    QString problem;
    const std::optional<ScenarioDocument> scenario = readScenario(path, &problem);
    if (!scenario) {
        return {std::nullopt, problem};
    }
    LabSession& lab = m_sessions.lab;
    const bool hasRule = scenario->scenario().protocol.id == kRuleId;
    if (hasRule && !lab.lesson().isActive() && differingKeys(scenario->scenario(), lab.settings().scenario()).empty()) {
        // Only the rule differs, as between the files that students hand in, so the rival stays.
        lab.restore({.experiment = *scenario, .document = *scenario, .rival = lab.settings().rivalProtocol()});
    } else {
        m_sessions.loadIntoLab(*scenario);
    }
    if (!isBundled(path)) {
        addRecentFile(RecentKind::scenarios, path);
    }
    // Opening the file as a rule too makes its text a version with the file's name, by which the runs are then named.
    if (hasRule && QFileInfo(path).isFile()) {
        return openRule(path);
    }
    return {MainWindow::Page::lab};
}

}  // namespace gossip::ui
