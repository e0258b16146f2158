// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/demo/demo_session.h"

#include <QFrame>

#include <array>

class QLabel;

namespace gossip::ui {

class Timeline;

/// One side of the demo's race: its timeline and its three numbers.
class RaceCard : public QFrame {
    Q_OBJECT
public:
    explicit RaceCard(QWidget* parent = nullptr);

    void showRun(const LabRunPtr& run);
    /// Returns "Gossip" or "Synchronous".
    static QString sideOf(const LabRun& run);

private:
    QLabel* m_title;
    Timeline* m_timeline;
    std::array<QLabel*, 3> m_numbers = {};
};

/// The demo's last scene: missed defects, time and traffic, and what it takes to start.
class DemoResultView : public QWidget {
    Q_OBJECT
public:
    explicit DemoResultView(QWidget* parent = nullptr);

    void refresh(const DemoSession& demo);

private:
    std::array<QLabel*, 3> m_answers = {};
    QLabel* m_needs;
};

}  // namespace gossip::ui
