// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/lab.h"
#include "ui/window/ongoing_work.h"
#include "ui/window/recovery.h"

#include <QObject>
#include <QString>
#include <QWidget>

#include <functional>

class QMenu;

namespace gossip::ui {

/// Opening and saving scenarios: dialogs, the lists of examples and recent files, the question about unsaved edits.
class ScenarioFiles : public QObject {
    Q_OBJECT
public:
    ScenarioFiles(Lab* lab, OngoingWork* work, QWidget* window);

    /// A file, a run's folder, own data or the name of a shipped scenario; empty: the first example.
    void openAtStart(const QString& given);
    /// Opens it once there is room for it.
    /// \param then  done after it was opened; not when it cannot be, or the person wants to stay
    void openPath(const QString& path, const std::function<void()>& then = {});
    void openFirstExample(const std::function<void()>& then);
    /// The same for a scenario that no file holds; what is open comes back with undo.
    /// \param what  in words, for the list of what can be undone
    void openScenario(const gossip::Scenario& scenario, const QString& what, const std::function<void()>& then);
    /// Ends a run that goes on, if the person lets it, for the scenario or run at \p path. Before that it is settled
    /// that it can be read, and what becomes of unsaved edits.
    /// \param then  done when nothing runs any more; not when the person wants to stay
    void makeRoomFor(const QString& path, const std::function<void()>& then);
    /// What was dropped on the window: a scenario, a run folder or anything out of one, a picture, model or report that
    /// says what scenario it comes from, own data, or some folders of pictures that lie side by side.
    void openDropped(const QStringList& paths);
    void restore(const LeftBehind& left);  ///< edits of a window that is gone
    void newScenario(const std::function<void()>& then);
    void askAndOpen();
    void askAndOpenFolder();
    bool save();  ///< false: not saved
    bool saveAs();
    void saveReplay();  ///< the run's scenario with what was disturbed on its timeline
    /// Saves, discards or keeps edits as the person says. \return false: stay as it is
    bool maySave();
    void fillExamples(QMenu* menu);
    void fillRecent(QMenu* menu);

Q_SIGNALS:
    void opened();
    /// \param folders  only these in it; empty: all
    void dataOpened(const QString& path, const QStringList& folders);
    void failed(const QString& sentence);
    void brokenRunOpened(const QString& folder);
    void raceOpened(const QString& folder);    ///< its scenario is open already
    void searchOpened(const QString& folder);  ///< the scenario stays

private:
    bool open(const QString& path);
    /// The scenario inside an exported file. \return false: it is none, or has none
    bool openOrigin(const QString& path);
    void showRun(const QString& path);  ///< if it is the folder of a run or a race
    void remember(const QString& path);
    void rememberRun();
    QString askForTarget(const QString& title);

    Lab* m_lab;
    OngoingWork* m_work;
    QWidget* m_window;
};

}  // namespace gossip::ui
