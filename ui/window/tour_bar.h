// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/lab.h"
#include "ui/window/page_rail.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>

namespace gossip::ui {

class Spotlight;

/// A first look at the real window, in three stops: start the run, read it, cut the line. It only points and waits;
/// the person does each thing.
class TourBar : public QFrame {
    Q_OBJECT
public:
    enum class Stop { start, watch, cut, done };

    /// \param stage  holds the run bar and the run page; becomes the parent
    TourBar(Lab* lab, QWidget* stage);
    [[nodiscard]] Stop stop() const { return m_stop; }

    /// The first example is open. Opening another scenario ends the tour.
    void begin();
    void leave();

Q_SIGNALS:
    void pageWanted(gossip::ui::Page page);

protected:
    void changeEvent(QEvent* event) override;

private:
    void followRun();
    void goTo(Stop stop);
    void refresh();

    Lab* m_lab;
    Stop m_stop = Stop::start;
    Spotlight* m_light;
    QLabel* m_heading;
    QLabel* m_text;
    QPushButton* m_next;
    QPushButton* m_leave;
};

}  // namespace gossip::ui
