// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/demo/demo_session.h"

#include <QFrame>

#include <array>

class QLabel;
class QPushButton;
class QStackedLayout;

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

/// The demo's ending: what gossip has gained and cost, or in the next scene its pros and cons, and what to do next.
class DemoResultView : public QWidget {
    Q_OBJECT
public:
    /// \param demo  Must outlive the view.
    explicit DemoResultView(DemoSession& demo, QWidget* parent = nullptr);

    void refresh();

Q_SIGNALS:
    void ownDataRequested();
    void raceRequested();

private:
    QWidget* makeResult();
    QWidget* makeProsAndCons();
    QLayout* makeButtons();
    void saveHandout();

    DemoSession& m_demo;
    QWidget* m_cards;
    QLabel* m_costsTitle;
    std::array<QLabel*, 4> m_costs = {};
    std::array<QLabel*, 2> m_prosAndCons = {};
    QStackedLayout* m_pages;
    QPushButton* m_save;
};

}  // namespace gossip::ui
