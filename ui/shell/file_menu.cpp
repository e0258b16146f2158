// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/file_menu.h"

#include "ui/common/recent_files.h"
#include "ui/common/save_dialog.h"
#include "ui/common/session/scenario_io.h"
#include "ui/lab/session/lab_session.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>

namespace gossip::ui {

namespace {

constexpr int kRecentEntriesPerKind = 5;

QString lastScenarioFolder()
{
    const QStringList scenarios = recentFiles(RecentKind::scenarios);
    return scenarios.isEmpty() ? QDir::homePath() : QFileInfo(scenarios.front()).absolutePath();
}

}  // namespace

FileMenu::FileMenu(const LabSession& lab, QWidget* parent) : QMenu(tr("&File"), parent), m_lab(lab)
{
    addAction(tr("&Open file…"), QKeySequence::Open, this, [this] {
        requestOpen(QFileDialog::getOpenFileName(parentWidget(), tr("Open a scenario or data"), lastScenarioFolder()));
    });
    addAction(tr("Open &folder…"), QKeySequence(QStringLiteral("Ctrl+Shift+O")), this,
              [this] { requestOpen(QFileDialog::getExistingDirectory(parentWidget(), tr("Open results or data"))); });
    QMenu* recent = addMenu(tr("Re&cent"));
    recent->setToolTipsVisible(true);
    connect(recent, &QMenu::aboutToShow, this, [this, recent] { fillRecent(recent); });
    addSeparator();
    addAction(tr("&Save the Lab’s settings…"), QKeySequence::Save, this, &FileMenu::saveSettings);
    QMenu* exports = addMenu(tr("&Export"));
    connect(exports, &QMenu::aboutToShow, this, [this, exports] {
        exports->clear();
        Q_EMIT exportsRequested(exports);
        if (exports->isEmpty()) {
            exports->addAction(tr("Nothing to export on this page"))->setEnabled(false);
        }
    });
    addSeparator();
    addAction(tr("&Quit"), QKeySequence(QStringLiteral("Ctrl+Q")), this, &FileMenu::quitRequested);
}

void FileMenu::requestOpen(const QString& path)
{
    if (!path.isEmpty()) {
        Q_EMIT openRequested(path);
    }
}

void FileMenu::fillRecent(QMenu* menu)
{
    menu->clear();
    for (const RecentKind kind : {RecentKind::experiments, RecentKind::runs, RecentKind::data, RecentKind::scenarios}) {
        QStringList paths = recentFiles(kind);
        paths.removeIf([](const QString& path) { return !QFileInfo::exists(path); });
        if (!paths.isEmpty() && !menu->isEmpty()) {
            menu->addSeparator();
        }
        for (const QString& path : paths.mid(0, kRecentEntriesPerKind)) {
            const QString name = recentFileLabel(path).replace(u'&', QStringLiteral("&&"));
            QAction* entry = menu->addAction(name, this, [this, path] { requestOpen(path); });
            entry->setToolTip(QDir::toNativeSeparators(path));
        }
    }
    if (menu->isEmpty()) {
        menu->addAction(tr("No recent work"))->setEnabled(false);
    }
}

void FileMenu::saveSettings()
{
    const ScenarioDocument document = m_lab.settings().document();
    const QString suggestion =
        QDir(lastScenarioFolder()).filePath(QString::fromStdString(document.scenario().name + ".json"));
    const QString path = askWhereToSave(parentWidget(), tr("Save scenario"), suggestion, tr("Scenarios (*.json)"));
    if (path.isEmpty()) {
        return;
    }
    if (QString problem; !writeScenario(document, path, &problem)) {
        Q_EMIT failed(problem);
        return;
    }
    addRecentFile(RecentKind::scenarios, path);
    Q_EMIT saved(path);
}

}  // namespace gossip::ui
