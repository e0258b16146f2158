// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/page_rail.h"
#include "ui/session/workspace.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>

namespace gossip::ui {

class Spotlight;

/// A guided tour of the real window in three steps: start the run, read the chart, partition the network. The tour only
/// highlights controls and waits; the user performs each action.
class TourBar : public QFrame {
    Q_OBJECT
public:
    enum class Step { start, watch, cut, done };

    /// \param container  The widget that contains the run bar and the run page; becomes the parent.
    TourBar(Workspace* workspace, QWidget* container);
    [[nodiscard]] Step currentStep() const { return m_step; }

    /// Starts the tour. The first example must be open. Any change of the scenario ends the tour.
    void begin();
    void dismiss();

Q_SIGNALS:
    void pageRequested(gossip::ui::Page page);

private:
    void syncWithRun();
    void goTo(Step step);
    void refresh();

    Workspace* m_workspace;
    Step m_step = Step::start;
    Spotlight* m_spotlight;
    QLabel* m_heading;
    QLabel* m_text;
    QPushButton* m_next;
    QPushButton* m_leave;
};

}  // namespace gossip::ui
