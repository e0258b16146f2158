// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/window/scenario_files.h"

#include "ui/bridge/messages.h"
#include "ui/bridge/recent_files.h"
#include "ui/bridge/scenario_io.h"
#include "ui/bridge/shipped.h"
#include "ui/look/menu_heading.h"
#include "ui/look/save_dialog.h"
#include "ui/models/words.h"

#include <gossip/provenance.h>
#include <gossip/race_folder.h>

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

constexpr auto kFolderKey = "scenario folder";

/// Endings of files that say what scenario they come from.
QStringList exportedEndings()
{
    return QStringLiteral("png svg pdf html xlsx onnx safetensors tfevents json").split(QLatin1Char(' '));
}

QString lastFolder()
{
    return QSettings().value(QLatin1String(kFolderKey), QDir::homePath()).toString();
}

QString shippedScenario(const QString& name)
{
    return shippedPath(QStringLiteral("scenarios/%1.json").arg(name));
}

QString firstExample()
{
    return shippedScenario(QStringLiteral("two-plants"));
}

/// A name such as two-plants stands for the shipped scenario, as on the command line.
QString shippedOr(const QString& path)
{
    const QString shipped = shippedScenario(path);
    return !QFileInfo::exists(path) && QFileInfo::exists(shipped) ? shipped : path;
}

bool isRunFolder(const QString& folder)
{
    return QFile::exists(folder + QLatin1String("/scenario.json"));
}

bool isSearchFolder(const QString& folder)
{
    return QFile::exists(folder + QLatin1String("/sweep.json"));
}

/// What can only be own data. Whether something can be learnt from them is found out when they are looked through.
bool isData(const QString& path)
{
    static const QStringList endings = {QStringLiteral("zip"), QStringLiteral("tar"), QStringLiteral("gz"),
                                        QStringLiteral("tgz"), QStringLiteral("csv"), QStringLiteral("tsv")};
    const QFileInfo info(path);
    return info.isDir() ? !isRunFolder(path) : info.isFile() && endings.contains(info.suffix().toLower());
}

}  // namespace

ScenarioFiles::ScenarioFiles(Lab* lab, OngoingWork* work, QWidget* window)
    : QObject(window),
      m_lab(lab),
      m_work(work),
      m_window(window)
{
    connect(m_lab->run(), &RunSession::started, this, &ScenarioFiles::rememberRun);
}

void ScenarioFiles::openAtStart(const QString& given)
{
    const bool data = isData(given);
    const QString path = data ? QString() : shippedOr(given);
    QString why;
    if (path.isEmpty() || !m_lab->document()->open(path, &why)) {
        const QString first = why;
        if (!m_lab->document()->open(firstExample(), &why)) {
            Q_EMIT failed(why);
        } else if (openOrigin(given)) {
            return;
        } else if (isSearchFolder(given)) {
            Q_EMIT searchOpened(given);
        } else if (!first.isEmpty()) {
            Q_EMIT failed(tr("%1 (The first example is open instead.)").arg(first));
        } else if (data) {
            Q_EMIT dataOpened(given, {});
        }
        return;
    }
    remember(path);
    showRun(path);
}

void ScenarioFiles::showRun(const QString& path)
{
    if (QFileInfo(path).isDir() && QFile::exists(path + QLatin1String("/metrics.csv"))) {
        m_lab->run()->open(path);
    } else if (gossip::isRaceFolder(path.toStdString())) {
        Q_EMIT raceOpened(path);
    }
}

void ScenarioFiles::makeRoomFor(const QString& path, const std::function<void()>& then)
{
    if (QString why; !readScenario(path, &why)) {
        Q_EMIT failed(why);
    } else if (maySave()) {
        m_work->makeRoomForRun(tr("End it and open"), then);
    }
}

void ScenarioFiles::openPath(const QString& path, const std::function<void()>& then)
{
    makeRoomFor(path, [this, path, then] {
        if (open(path) && then) {
            then();
        }
    });
}

void ScenarioFiles::openFirstExample(const std::function<void()>& then)
{
    openPath(firstExample(), then);
}

void ScenarioFiles::openScenario(const gossip::Scenario& scenario, const QString& what,
                                 const std::function<void()>& then)
{
    m_work->makeRoomForRun(tr("End it and open"), [this, scenario, what, then] {
        m_lab->document()->replaceBy(scenario, what);
        Q_EMIT opened();
        then();
    });
}

bool ScenarioFiles::open(const QString& path)
{
    QString why;
    if (!m_lab->document()->open(path, &why)) {
        Q_EMIT failed(why);
        return false;
    }
    remember(path);
    Q_EMIT opened();
    if (brokeOff(runFolderState(path))) {
        Q_EMIT brokenRunOpened(path);  // it may go on; what it was so far shows when it does
    } else {
        showRun(path);
    }
    return true;
}

bool ScenarioFiles::openOrigin(const QString& path)
{
    constexpr qint64 kLargest = 512 << 20;  // [bytes] reading more would keep the window waiting
    const QFileInfo info(path);
    if (!info.isFile() || info.size() > kLargest || !exportedEndings().contains(info.suffix().toLower())) {
        return false;
    }
    const auto found = gossip::provenanceOf(path.toStdString());
    if (!found) {
        return false;
    }
    openScenario(found->scenario, tr("Scenario of %1").arg(info.fileName()), [this, found] {
        if (const auto warning = gossip::provenanceWarning(*found)) {
            Q_EMIT failed(engineText(*warning));
        }
    });
    return true;
}

void ScenarioFiles::openDropped(const QStringList& paths)
{
    const QString path = paths.front();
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
                         tr("Several things at once are understood when they are folders of pictures that lie "
                            "side by side, one for each class."));
    }
    if (!isRunFolder(info.absolutePath()) && openOrigin(path)) {
        return;
    }
    const bool otherJson = info.fileName() == QLatin1String("summary.json");
    if (info.isDir() ? isRunFolder(path) : info.suffix() == QLatin1String("json") && !otherJson) {
        return openPath(path);
    }
    // Whatever a run has written leads to its folder: metrics.csv, model.onnx, checkpoint/state.
    for (const QString& folder : {info.absolutePath(), QFileInfo(info.absolutePath()).absolutePath()}) {
        if (isRunFolder(folder)) {
            return openPath(folder);
        }
    }
    if (isSearchFolder(path)) {
        return Q_EMIT searchOpened(path);
    }
    if (isData(path)) {
        return Q_EMIT dataOpened(path, {});
    }
    Q_EMIT failed(tr("%1 cannot be opened here. Drop a scenario (JSON), a run folder or one of its files, or a folder, "
                     "archive or table of your own data.")
                      .arg(QDir::toNativeSeparators(path)));
}

void ScenarioFiles::restore(const LeftBehind& left)
{
    QString why;
    if (!left.scenarioPath.isEmpty() && !m_lab->document()->open(left.scenarioPath, &why)) {
        Q_EMIT failed(why);  // the file is gone; what was edited is not
    }
    m_lab->document()->setScenario(*left.edited);
}

void ScenarioFiles::newScenario(const std::function<void()>& then)
{
    openPath(shippedScenario(QStringLiteral("iid-reference")), [this, then] {
        m_lab->document()->makeNew();
        then();
    });
}

void ScenarioFiles::askAndOpen()
{
    const QString exported = QLatin1String("*.") + exportedEndings().join(QLatin1String(" *."));
    const QString path = QFileDialog::getOpenFileName(m_window, tr("Open scenario"), lastFolder(),
                                                      tr("Scenarios (*.json)") + QLatin1String(";;") +
                                                          tr("Scenario of an exported file (%1)").arg(exported));
    if (!path.isEmpty()) {
        openDropped({path});
    }
}

void ScenarioFiles::askAndOpenFolder()
{
    const QString path = QFileDialog::getExistingDirectory(m_window, tr("Open a run folder"), lastFolder());
    if (!path.isEmpty()) {
        openDropped({path});
    }
}

QString ScenarioFiles::askForTarget(const QString& title)
{
    const QString name = QString::fromStdString(m_lab->document()->scenario().name) + QLatin1String(".json");
    return askWhereToSave(m_window, title, QDir(lastFolder()).filePath(name), tr("Scenarios (*.json)"));
}

bool ScenarioFiles::save()
{
    if (m_lab->isHinderedBy(Lab::Obstacle::invalidEntry)) {
        return false;
    }
    if (m_lab->document()->path().isEmpty()) {
        return saveAs();
    }
    QString why;
    if (m_lab->document()->save(m_lab->document()->path(), &why)) {
        return true;
    }
    Q_EMIT failed(why);
    return false;
}

bool ScenarioFiles::saveAs()
{
    if (m_lab->isHinderedBy(Lab::Obstacle::invalidEntry)) {
        return false;
    }
    const QString path = askForTarget(tr("Save scenario"));
    if (path.isEmpty()) {
        return false;
    }
    QString why;
    if (!m_lab->document()->save(path, &why)) {
        Q_EMIT failed(why);
        return false;
    }
    remember(path);
    return true;
}

void ScenarioFiles::saveReplay()
{
    const QString path = askForTarget(tr("Save with what was disturbed"));
    if (path.isEmpty()) {
        return;
    }
    QString why;
    if (m_lab->run()->saveReplay(path, &why)) {
        remember(path);
    } else {
        Q_EMIT failed(why);
    }
}

bool ScenarioFiles::maySave()
{
    if (!m_lab->document()->isModified()) {
        return true;
    }
    QMessageBox box(QMessageBox::Question, tr("Gossip Lab"),
                    tr("The scenario \"%1\" was changed. Save it?").arg(scenarioTitle(m_lab->document()->scenario())),
                    QMessageBox::NoButton, m_window);
    QPushButton* keep = box.addButton(tr("Save"), QMessageBox::AcceptRole);
    QPushButton* drop = box.addButton(tr("Do not save"), QMessageBox::DestructiveRole);
    box.addButton(tr("Go back"), QMessageBox::RejectRole);
    box.exec();
    if (box.clickedButton() == keep) {
        return save();
    }
    return box.clickedButton() == drop;
}

void ScenarioFiles::remember(const QString& path)
{
    if (isShipped(path)) {
        return;
    }
    rememberFile(isRunFolder(path) ? Recent::runs : Recent::scenarios, path);
    QSettings().setValue(QLatin1String(kFolderKey), QFileInfo(path).absolutePath());
}

/// One that was started here: it can be found again, and what it has learnt from.
void ScenarioFiles::rememberRun()
{
    const RunSession& run = *m_lab->run();
    if (run.live() == nullptr) {
        return;
    }
    rememberFile(Recent::runs, run.folder());
    if (!run.scenario().dataset.path.empty()) {
        rememberFile(Recent::data, QString::fromStdString(run.scenario().dataset.path));
    }
}

void ScenarioFiles::fillExamples(QMenu* menu)
{
    menu->clear();
    const QDir folder(shippedPath(QStringLiteral("scenarios")));
    QStringList files = folder.entryList({QStringLiteral("*.json")}, QDir::Files, QDir::Name);
    const QString first = QFileInfo(firstExample()).fileName();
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
    const std::pair<Recent, QString> kinds[] = {
        {Recent::data, tr("Own data")}, {Recent::scenarios, tr("Scenarios")}, {Recent::runs, tr("Runs")}};
    for (const auto& [kind, title] : kinds) {
        const QStringList files = recentFiles(kind);
        if (!files.isEmpty()) {
            addHeading(*menu, title);
        }
        for (const QString& file : files) {
            connect(menu->addAction(QDir::toNativeSeparators(file)), &QAction::triggered, this, [this, file, kind] {
                if (kind == Recent::data) {
                    Q_EMIT dataOpened(file, {});  // what has gone is said on the page, which can find it
                } else {
                    openPath(file);
                }
            });
        }
    }
    if (menu->isEmpty()) {
        menu->addAction(tr("Nothing yet"))->setEnabled(false);
    }
}

}  // namespace gossip::ui
