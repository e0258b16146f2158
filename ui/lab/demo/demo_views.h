// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/demo/demo_session.h"

#include <QFrame>

#include <array>

class QLabel;
class QPushButton;

namespace gossip::ui {

class Timeline;

/// One side of the demo's live race: its timeline and its three numbers.
class RaceCard : public QFrame {
    Q_OBJECT
public:
    explicit RaceCard(QWidget* parent = nullptr);

    void showRun(const LabRunPtr& run);

private:
    QLabel* m_title;
    Timeline* m_timeline;
    QLabel* m_time;
    QLabel* m_idleTime;
    QLabel* m_accuracy;
};

/// The demo's ending: what gossip has gained and cost, when it does not help, and what to do next.
class DemoResultView : public QWidget {
    Q_OBJECT
public:
    /// \param demo  Must outlive the view.
    explicit DemoResultView(DemoSession& demo, QWidget* parent = nullptr);

    void refresh();
    [[nodiscard]] bool showsLimits() const;

Q_SIGNALS:
    void limitsToggled();  ///< The view then needs a refresh(), and another headline.
    void ownDataRequested();
    void raceRequested();

private:
    QLayout* makeButtons();
    void saveHandout();

    DemoSession& m_demo;
    QWidget* m_cards;
    QLabel* m_limits;  ///< Takes the place of the cards while m_showLimits is checked.
    std::array<QLabel*, 3> m_costs = {};
    QPushButton* m_showLimits;
    QPushButton* m_save;
};

}  // namespace gossip::ui
