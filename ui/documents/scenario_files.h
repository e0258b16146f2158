// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/documents/ongoing_work.h"
#include "ui/documents/recent_work.h"
#include "ui/documents/recovery.h"
#include "ui/session/workspace.h"

#include <QObject>
#include <QString>
#include <QWidget>

#include <functional>

class QMenu;

namespace gossip::ui {

/// Opens and saves scenarios: file dialogs, the menus of examples and recent files, and the prompt about unsaved
/// changes.
class ScenarioFiles : public QObject {
    Q_OBJECT
public:
    ScenarioFiles(Workspace* workspace, OngoingWork* work, QWidget* window);

    /// Opens a scenario file, run folder, experiment folder, user dataset or bundled scenario name at startup. An empty
    /// string opens the first example.
    void openAtStart(const QString& given);
    /// Opens what the user last worked on or, if that is gone, the first example. For an experiment, its scenario
    /// becomes the one being edited.
    void openLastWork();
    void openRecent(const RecentWork& work);
    /// Adds the folder of every experiment that \p controller starts or resumes to the recent files.
    void addToRecentOnStart(const ExperimentController* controller);
    /// Opens \p path after the checks of prepareToOpen().
    /// \param then  Called after opening; not called if opening fails or the user cancels.
    void openPath(const QString& path, const std::function<void()>& then = {});
    void openFirstExample(const std::function<void()>& then);  ///< The first example is the scenario of the demo.
    /// Like openPath(), for a scenario without a file. Undo restores the previous scenario.
    /// \param description  The text of the undo step.
    void openScenario(const gossip::Scenario& scenario, const QString& description, const std::function<void()>& then);
    /// Prepares to open the scenario or run at \p path: checks that it is readable, asks about unsaved changes, and
    /// ends the active run if the user agrees.
    /// \param then  Called once no run is active; not called if the user cancels.
    void prepareToOpen(const QString& path, const std::function<void()>& then);
    /// Opens whatever was dropped on the window: a scenario, a run or experiment folder or one of its files, an
    /// exported image, model or report with an embedded scenario, a user dataset, or several sibling image folders.
    void openDropped(const QStringList& paths);
    void restore(const RecoveryData& recovered);  ///< Restores the unsaved edits of a terminated window.
    void newScenario(const std::function<void()>& then);
    void askAndOpen();
    void askAndOpenFolder();
    bool save();  ///< Returns false if the scenario was not saved.
    bool saveAs();
    void saveReplay();  ///< Saves the run's scenario with the faults that occurred on its timeline.
    /// Asks whether to save unsaved changes, if there are any.
    /// \return False if the user canceled or saving failed.
    bool maybeSave();
    void fillExamples(QMenu* menu);
    void fillRecent(QMenu* menu);

Q_SIGNALS:
    void opened();
    /// \param folders  The subfolders of \p path to use; empty means all.
    void dataOpened(const QString& path, const QStringList& folders);
    void failed(const QString& message);
    void interruptedRunOpened(const QString& folder);
    void comparisonOpened(const QString& folder);
    void studyOpened(const QString& folder);  ///< The edited scenario is unchanged.

private:
    /// Opens the experiment whose folder, study.json or experiment.json is \p path.
    /// \return False if there is none.
    bool openExperiment(const QString& path);
    bool open(const QString& path);
    /// Opens the scenario embedded in an exported file.
    /// \return False if the file is not an export or contains no scenario.
    bool openEmbeddedScenario(const QString& path);
    void showRun(const QString& path);  ///< Displays the results if the path is the folder of a run or experiment.
    void addToRecent(const QString& path);
    void addRunToRecent();
    QString askForSavePath(const QString& title);

    Workspace* m_workspace;
    OngoingWork* m_work;
    QWidget* m_window;
};

}  // namespace gossip::ui
