// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/documents/scenario_files.h"

#include "ui/common/bundled_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/recent_files.h"
#include "ui/common/save_dialog.h"
#include "ui/session/scenario_io.h"

#include <gossip/experiment/experiment.h>
#include <gossip/model_io/provenance.h>

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QSaveFile>
#include <QSettings>

#include <utility>

namespace gossip::ui {

namespace {

constexpr auto kScenarioFolderSettingsKey = "scenario folder";
constexpr std::size_t kMaxRecentMenuEntries = 16;

/// Returns the extensions of exported files that can embed their scenario.
QStringList exportedExtensions()
{
    return QStringLiteral("png svg pdf xlsx onnx safetensors tfevents json").split(QLatin1Char(' '));
}

QString lastScenarioFolder()
{
    return QSettings().value(QLatin1String(kScenarioFolderSettingsKey), QDir::homePath()).toString();
}

QString bundledScenarioPath(const QString& name)
{
    return bundledPath(QStringLiteral("scenarios/%1.json").arg(name));
}

QString firstExamplePath()
{
    return bundledScenarioPath(QStringLiteral("three-plants"));
}

/// Resolves a name such as two-plants to the bundled scenario, as the command line does. Existing paths are returned
/// unchanged.
QString resolveScenarioPath(const QString& path)
{
    const QString shipped = bundledScenarioPath(path);
    return !QFileInfo::exists(path) && QFileInfo::exists(shipped) ? shipped : path;
}

bool isRunFolder(const QString& folder)
{
    return QFile::exists(folder + QLatin1String("/scenario.json"));
}

/// Returns the folder of the experiment that \p path names, or an empty string. The file dialog for scenarios cannot
/// choose folders, so an experiment's own files stand for their folder.
QString experimentFolderOf(const QString& path)
{
    const QFileInfo info(path);
    static const QStringList ownFiles =
        QStringLiteral("experiment.json prices.json study.json study.csv comparison.csv runs.csv").split(u' ');
    const bool isOwnFile = ownFiles.contains(info.fileName());
    const QString folder = isOwnFile ? info.absolutePath() : QDir::cleanPath(info.absoluteFilePath());
    return info.exists() && gossip::experimentKindOf(folder.toStdString()) ? folder : QString();
}

/// Returns true if \p path can only be a user dataset. Whether it is usable is determined later by inspecting it.
bool isUserDatasetPath(const QString& path)
{
    // Formats that are not read are included, because the import page says what to do with them.
    static const QStringList extensions =
        QStringLiteral(
            "zip tar gz tgz csv tsv tab txt dat log xlsx xlsm xls xlsb ods 7z rar xz bz2 zst lzh parquet npy "
            "npz h5 hdf5 sqlite lnk")
            .split(u' ');
    const QFileInfo info(path);
    return info.isDir() ? !isRunFolder(path) : info.isFile() && extensions.contains(info.suffix().toLower());
}

}  // namespace

ScenarioFiles::ScenarioFiles(Workspace* workspace, OngoingWork* work, QWidget* window)
    : QObject(window),
      m_workspace(workspace),
      m_work(work),
      m_window(window)
{
    connect(m_workspace->run(), &RunSession::started, this, &ScenarioFiles::addRunToRecent);
}

void ScenarioFiles::openAtStart(const QString& given)
{
    const bool isExperiment = !experimentFolderOf(given).isEmpty();
    const bool data = isUserDatasetPath(given);
    const QString path = data || isExperiment ? QString() : resolveScenarioPath(given);
    QString error;
    if (path.isEmpty() || !m_workspace->document()->open(path, &error)) {
        const QString first = error;
        if (!m_workspace->document()->open(firstExamplePath(), &error)) {
            Q_EMIT failed(error);
        } else if (openExperiment(given) || openEmbeddedScenario(given)) {
            return;
        } else if (!first.isEmpty()) {
            Q_EMIT failed(tr("%1 The first example was opened instead.").arg(first));
        } else if (data) {
            Q_EMIT dataOpened(given, {});
        }
        return;
    }
    addToRecent(path);
    showRun(path);
}

void ScenarioFiles::openLastWork()
{
    const auto [kind, path] = lastWork();
    QString error;
    const bool isAvailable =
        !path.isEmpty() && (kind == RecentKind::data          ? isUserDatasetPath(path)
                            : kind == RecentKind::experiments ? experimentFolderOf(path) == path
                                                              : readScenario(path, &error).has_value());
    openAtStart(isAvailable ? path : QString());
    // The folder of a comparison has a scenario file, which is open already.
    if (isAvailable && kind == RecentKind::experiments && !isRunFolder(path)) {
        if (const auto scenario = experimentScenario(path)) {
            m_workspace->document()->replaceWith(*scenario, {});
            m_workspace->document()->history()->clear();  // Undo would bring back the example.
        }
    }
}

void ScenarioFiles::openRecent(const RecentWork& work)
{
    if (work.kind == RecentKind::data) {
        Q_EMIT dataOpened(work.path, {});  // If the data is missing, the import page helps to locate it.
    } else if (work.kind != RecentKind::experiments) {
        openPath(work.path);
    } else if (!openExperiment(work.path)) {
        Q_EMIT failed(tr("%1 has been moved or deleted.").arg(QDir::toNativeSeparators(work.path)));
    }
}

void ScenarioFiles::addToRecentOnStart(const ExperimentController* controller)
{
    connect(controller, &ExperimentController::phaseChanged, this, [controller](ExperimentController::Phase phase) {
        if (phase == ExperimentController::Phase::running) {
            addRecentFile(RecentKind::experiments, controller->folder());
        }
    });
}

bool ScenarioFiles::openExperiment(const QString& path)
{
    const QString folder = experimentFolderOf(path);
    if (folder.isEmpty()) {
        return false;
    }
    if (gossip::experimentKindOf(folder.toStdString()) == gossip::ExperimentKind::comparison && isRunFolder(folder)) {
        openPath(folder);  // This also opens its scenario.
    } else {
        addToRecent(folder);
        showRun(folder);
    }
    return true;
}

void ScenarioFiles::showRun(const QString& path)
{
    const auto kind = gossip::experimentKindOf(path.toStdString());
    if (QFileInfo(path).isDir() && QFile::exists(path + QLatin1String("/metrics.csv"))) {
        m_workspace->run()->open(path);
    } else if (kind == gossip::ExperimentKind::study) {
        Q_EMIT studyOpened(path);
    } else if (kind == gossip::ExperimentKind::comparison) {
        Q_EMIT comparisonOpened(path);
    }
}

void ScenarioFiles::prepareToOpen(const QString& path, const std::function<void()>& then)
{
    if (QString error; !readScenario(path, &error)) {
        Q_EMIT failed(error);
    } else if (maybeSave()) {
        m_work->afterEndingRun(tr("Stop and open"), then);
    }
}

void ScenarioFiles::openPath(const QString& path, const std::function<void()>& then)
{
    prepareToOpen(path, [this, path, then] {
        if (open(path) && then) {
            then();
        }
    });
}

void ScenarioFiles::openFirstExample(const std::function<void()>& then)
{
    openPath(firstExamplePath(), then);
}

void ScenarioFiles::openScenario(const gossip::Scenario& scenario, const QString& description,
                                 const std::function<void()>& then)
{
    m_work->afterEndingRun(tr("Stop and open"), [this, scenario, description, then] {
        m_workspace->document()->replaceWith(scenario, description);
        Q_EMIT opened();
        then();
    });
}

bool ScenarioFiles::open(const QString& path)
{
    QString error;
    if (!m_workspace->document()->open(path, &error)) {
        Q_EMIT failed(error);
        return false;
    }
    addToRecent(path);
    Q_EMIT opened();
    if (wasInterrupted(runFolderState(path))) {
        Q_EMIT interruptedRunOpened(path);  // The run can be resumed; its history appears when it is.
    } else {
        showRun(path);
    }
    return true;
}

bool ScenarioFiles::openEmbeddedScenario(const QString& path)
{
    constexpr qint64 kMaxFileBytes = 512 << 20;  // Reading more would block the GUI.
    const QFileInfo info(path);
    if (!info.isFile() || info.size() > kMaxFileBytes || !exportedExtensions().contains(info.suffix().toLower())) {
        return false;
    }
    const auto found = gossip::provenanceOf(path.toStdString());
    if (!found) {
        return false;
    }
    openScenario(found->scenario, tr("Scenario from %1").arg(info.fileName()), [this, found] {
        if (const auto warning = gossip::provenanceWarning(*found)) {
            Q_EMIT failed(engineText(*warning));
        }
    });
    return true;
}

void ScenarioFiles::openDropped(const QStringList& paths)
{
    const QString& path = paths.front();
    const QFileInfo info(path);
    if (paths.size() > 1) {
        QStringList folders;
        for (const QString& each : paths) {
            if (const QFileInfo one(each); one.isDir() && one.absolutePath() == info.absolutePath()) {
                folders << one.fileName();
            }
        }
        return folders.size() == paths.size()
                   ? Q_EMIT dataOpened(info.absolutePath(), folders)
                   : Q_EMIT failed(
                         tr("To drop several items at once, use image folders that lie side by side, one per class."));
    }
    if (openExperiment(path) || (!isRunFolder(info.absolutePath()) && openEmbeddedScenario(path))) {
        return;
    }
    const bool otherJson =
        info.fileName() == QLatin1String("summary.json") || path.endsWith(QLatin1String(".onnx.json"));
    if (info.isDir() ? isRunFolder(path) : info.suffix() == QLatin1String("json") && !otherJson) {
        return openPath(path);
    }
    // Any file that a run has written (metrics.csv, model.onnx, checkpoint/state) opens its run folder.
    for (const QString& folder : {info.absolutePath(), QFileInfo(info.absolutePath()).absolutePath()}) {
        if (isRunFolder(folder)) {
            return openPath(folder);
        }
    }
    if (isUserDatasetPath(path)) {
        return Q_EMIT dataOpened(path, {});
    }
    Q_EMIT failed(
        tr("%1 cannot be opened. Drop a scenario file, a results folder, or your data as a folder, archive or table.")
            .arg(QDir::toNativeSeparators(path)));
}

void ScenarioFiles::restore(const RecoveryData& recovered)
{
    QString error;
    if (!recovered.scenarioPath.isEmpty() && !m_workspace->document()->open(recovered.scenarioPath, &error)) {
        Q_EMIT failed(error);  // The file is gone, but the edits can still be restored.
    }
    m_workspace->document()->setScenario(*recovered.edited);
}

void ScenarioFiles::newScenario(const std::function<void()>& then)
{
    openPath(bundledScenarioPath(QStringLiteral("iid-reference")), [this, then] {
        m_workspace->document()->makeNew();
        then();
    });
}

void ScenarioFiles::askAndOpen()
{
    const QString exported = QLatin1String("*.") + exportedExtensions().join(QLatin1String(" *."));
    const QString path = QFileDialog::getOpenFileName(m_window, tr("Open scenario"), lastScenarioFolder(),
                                                      tr("Scenarios (*.json)") + QLatin1String(";;") +
                                                          tr("Exported files with a scenario (%1)").arg(exported));
    if (!path.isEmpty()) {
        openDropped({path});
    }
}

void ScenarioFiles::askAndOpenFolder()
{
    const QString path = QFileDialog::getExistingDirectory(m_window, tr("Open results folder"), lastScenarioFolder());
    if (!path.isEmpty()) {
        openDropped({path});
    }
}

QString ScenarioFiles::askForSavePath(const QString& title)
{
    const QString name = QString::fromStdString(m_workspace->document()->scenario().name) + QLatin1String(".json");
    return askWhereToSave(m_window, title, QDir(lastScenarioFolder()).filePath(name), tr("Scenarios (*.json)"));
}

bool ScenarioFiles::save()
{
    if (m_workspace->checkBlocked(Workspace::Blocker::invalidEntry)) {
        return false;
    }
    if (m_workspace->document()->path().isEmpty()) {
        return saveAs();
    }
    QString error;
    if (m_workspace->document()->save(m_workspace->document()->path(), &error)) {
        return true;
    }
    Q_EMIT failed(error);
    return false;
}

bool ScenarioFiles::saveAs()
{
    if (m_workspace->checkBlocked(Workspace::Blocker::invalidEntry)) {
        return false;
    }
    const QString path = askForSavePath(tr("Save scenario"));
    if (path.isEmpty()) {
        return false;
    }
    QString error;
    if (!m_workspace->document()->save(path, &error)) {
        Q_EMIT failed(error);
        return false;
    }
    addToRecent(path);
    return true;
}

void ScenarioFiles::saveReplay()
{
    const QString path = askForSavePath(tr("Save with injected faults"));
    if (path.isEmpty()) {
        return;
    }
    QString error;
    if (m_workspace->run()->saveReplay(path, &error)) {
        addToRecent(path);
    } else {
        Q_EMIT failed(error);
    }
}

bool ScenarioFiles::maybeSave()
{
    if (!m_workspace->document()->isModified()) {
        return true;
    }
    QMessageBox box(QMessageBox::Question, tr("Gossip Lab"),
                    tr("Save the changes to \"%1\"?").arg(scenarioTitle(m_workspace->document()->scenario())),
                    QMessageBox::NoButton, m_window);
    QPushButton* keep = box.addButton(tr("Save"), QMessageBox::AcceptRole);
    QPushButton* drop = box.addButton(tr("Don't save"), QMessageBox::DestructiveRole);
    box.addButton(tr("Cancel"), QMessageBox::RejectRole);
    box.exec();
    if (box.clickedButton() == keep) {
        return save();
    }
    return box.clickedButton() == drop;
}

void ScenarioFiles::addToRecent(const QString& path)
{
    if (isBundled(path)) {
        return setLastWork(RecentKind::scenarios, path);
    }
    addRecentFile(gossip::experimentKindOf(path.toStdString()) ? RecentKind::experiments
                  : isRunFolder(path)                          ? RecentKind::runs
                                                               : RecentKind::scenarios,
                  path);
    QSettings().setValue(QLatin1String(kScenarioFolderSettingsKey), QFileInfo(path).absolutePath());
}

/// Adds a run that was started here, and its user dataset, to the recent files.
void ScenarioFiles::addRunToRecent()
{
    const RunSession& run = *m_workspace->run();
    if (run.engineRun() == nullptr) {
        return;
    }
    if (!run.scenario().dataset.path.empty()) {
        addRecentFile(RecentKind::data, QString::fromStdString(run.scenario().dataset.path));
    }
    addRecentFile(RecentKind::runs, run.folder());  // Added last, so that it is the last work.
}

void ScenarioFiles::fillExamples(QMenu* menu)
{
    menu->clear();
    const QDir folder(bundledPath(QStringLiteral("scenarios")));
    QStringList files = folder.entryList({QStringLiteral("*.json")}, QDir::Files, QDir::Name);
    const QString first = QFileInfo(firstExamplePath()).fileName();
    if (files.removeOne(first)) {
        files.prepend(first);
    }
    for (const QString& file : files) {
        const QString path = folder.filePath(file);
        QFile source(path);
        if (!source.open(QIODevice::ReadOnly)) {
            continue;
        }
        const QByteArray json = source.readAll();
        const auto scenario = gossip::parseScenario({json.constData(), std::size_t(json.size())});
        QAction* action = menu->addAction(scenario ? scenarioTitle(*scenario) : file);
        action->setData(path);
        connect(action, &QAction::triggered, this, [this, path] { openPath(path); });
    }
}

void ScenarioFiles::fillRecent(QMenu* menu)
{
    menu->clear();
    menu->setToolTipsVisible(true);
    for (const RecentWork& work : recentWork(kMaxRecentMenuEntries)) {
        QAction* action =
            menu->addAction(work.title().replace(u'&', QStringLiteral("&&")) + u'\t' + work.kindAndDate());
        action->setToolTip(QDir::toNativeSeparators(work.path));
        connect(action, &QAction::triggered, this, [this, work] { openRecent(work); });
    }
    if (menu->isEmpty()) {
        menu->addAction(tr("No recent work"))->setEnabled(false);
    }
}

}  // namespace gossip::ui
