// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_sessions.h"

#include "ui/common/recent_files.h"
#include "ui/lab/session/lab_data.h"

namespace gossip::ui {

WindowSessions::WindowSessions()
{
    lab.restoreSettings();
    lab.history().restore();
    lab.pcs().attach(pcs);
    QObject::connect(&lab.pcs(), &LabPcs::leaderRunBegan, &lessons, &LessonSession::end);
    // A lesson only borrows the Lab, so its settings must not replace the user's, and its runs are temporary.
    QObject::connect(&lab, &LabSession::settingsChanged, &lessons, [this] {
        if (!lessons.isActive()) {
            lab.settings().save();
        }
    });
    QObject::connect(&yourData.importSession(), &ImportSession::changed, &lab, [this] {
        if (yourData.importSession().canStart()) {
            rememberImportedData(yourData.importSession().scenario());
        }
    });
    QObject::connect(&lab.control(), &RunSession::started, &lab, [this] {
        if (!lab.lesson().isActive()) {
            addRecentFile(RecentKind::runs, lab.control().mainRun().folder);
        }
    });
}

void WindowSessions::loadIntoLab(const ScenarioDocument& document)
{
    lessons.end();
    lab.load(document);
}

bool WindowSessions::isStudyingOrComparing() const
{
    return yourData.study().isActive() || compare.isActive();
}

bool WindowSessions::isActive() const
{
    return lab.control().isActive() || isStudyingOrComparing() || BackgroundJob::hasPendingWork();
}

void WindowSessions::stopAll()
{
    lab.control().leave();
    yourData.study().cancel();
    compare.stop();
}

}  // namespace gossip::ui
