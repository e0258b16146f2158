// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_sessions.h"

#include "engine/study/study_fold.h"
#include "ui/common/recent_files.h"
#include "ui/lab/session/lab_data.h"

namespace gossip::ui {

namespace {

/// The Lab trains a user's data as their study does, so that the two agree.
Scenario labScenarioOf(const ImportSession& import)
{
    const datasets::ImportReport& report = import.found()->report;
    if (report.goodClass.empty()) {
        return firstFoldScenario(import.scenario(), std::nullopt);
    }
    return firstFoldScenario(import.scenario(), import.falseAlarmRate());
}

}  // namespace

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
        const ImportSession& import = yourData.importSession();
        if (import.canStart()) {
            rememberImportedData(labScenarioOf(import));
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
    yourData.watch().stop();
    compare.stop();
}

}  // namespace gossip::ui
