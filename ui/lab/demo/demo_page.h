// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/demo/demo_session.h"

#include <QElapsedTimer>
#include <QFrame>
#include <QTimer>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace gossip::ui {

class WorkerMap;
class StudyView;
class TimeChart;
enum class LabFault;

/// The guided demo, which is meant to fill the screen. It has its own run, so the Lab stays as the user left it.
/// Deleting the page stops that run.
class DemoPage : public QFrame {
    Q_OBJECT
public:
    /// \param loader  Must outlive the page.
    explicit DemoPage(DatasetLoader& loader, QWidget* parent = nullptr);
    /// Overload for another scenario than the three factories, which must have three workers.
    DemoPage(DatasetLoader& loader, const Scenario& scenario, QWidget* parent = nullptr);
    ~DemoPage() override;

    [[nodiscard]] DemoSession& session() { return m_demo; }

Q_SIGNALS:
    void left();              ///< The demo is over, and the page should be removed.
    void ownDataRequested();  ///< Like left(), but the page "Your data" should follow.
    void failed(const QString& message);

private:
    QWidget* makeRunView();
    QWidget* makeResultView();
    QLayout* makeFooter();
    QPushButton* makeFaultButton(LabFault fault, int worker);
    void refresh();
    void refreshTexts();
    void refreshChart();
    void refreshResult();

    DemoSession m_demo;
    QWidget* m_heading;
    QLabel* m_headline;
    QLabel* m_explanation;
    QLabel* m_chartTitle;
    QLabel* m_scenes;
    QStackedWidget* m_views;
    WorkerMap* m_map;
    TimeChart* m_chart;
    StudyView* m_result = nullptr;
    QPushButton* m_disconnect = nullptr;
    QPushButton* m_crash = nullptr;
    QPushButton* m_next = nullptr;
    QTimer m_refreshTimer;
    QElapsedTimer m_sinceKey;
};

}  // namespace gossip::ui
