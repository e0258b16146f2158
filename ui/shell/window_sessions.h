// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/cluster/node_session.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/compare/compare_session.h"
#include "ui/data/data_session.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lessons/lesson_session.h"

namespace gossip::ui {

/// The state of all pages. It outlives the widgets, which are rebuilt when the language changes.
struct WindowSessions {
    /// Restores the Lab's settings and runs, and from then on keeps them, the imported data and the recent files up to
    /// date.
    WindowSessions();

    /// Ends the lesson, if there is one, and begins another experiment in the Lab.
    void loadIntoLab(const ScenarioDocument& document);
    [[nodiscard]] bool isStudyingOrComparing() const;
    [[nodiscard]] bool isActive() const;  ///< True while anything trains or writes a file.
    void stopAll();                       ///< Does not wait. Other PCs go on with a run unless this PC leads it.

    DatasetLoader loader;
    NodeSession pcs;
    LabSession lab{loader};
    DataSession yourData{loader, pcs};
    CompareSession compare{loader};
    LessonSession lessons{lab};
};

}  // namespace gossip::ui
