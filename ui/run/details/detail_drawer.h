// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/run/details/event_log_model.h"
#include "ui/run/details/worker_table_model.h"

#include <QTimer>
#include <QWidget>

class QAbstractButton;
class QTabWidget;
class QTableView;

namespace gossip::ui {

class DiagnosticsPanel;
class RunHistory;
class TimeAxis;
class TrafficChart;
class InsightPanel;
class WorkerPanel;

/// The "Details" drawer at the right of the run page. Its tabs show the selected worker, all workers, the
/// traffic chart, the diagnostics and the event log. When closed, it is a strip 28 px wide. Metrics are refreshed at
/// most four times a second, and only while they are visible.
class DetailDrawer : public QWidget {
    Q_OBJECT
public:
    explicit DetailDrawer(RunHistory* history, QWidget* parent = nullptr);
    ~DetailDrawer() override;

    [[nodiscard]] bool isOpen() const;
    void setOpen(bool open);
    [[nodiscard]] int selectedWorker() const { return m_selected; }

public Q_SLOTS:
    void setSelectedWorker(int worker);  ///< Pass -1 for no worker.

Q_SIGNALS:
    void workerSelected(int worker);                    ///< The user selected a worker in the table.
    void commandRequested(const gossip::Fault& fault);  ///< The user requested an action on the selected worker.

private:
    void makeTabs();
    QWidget* makeLog();
    void selectEventAt(double timeS);
    void setUpTables();
    void connectRun();
    void reset();
    void apply(const gossip::RunUpdate& update);
    void flush();
    void onMomentChanged(const gossip::RunUpdate& moment);
    void retranslate();
    void sizeColumns();

    RunHistory* m_history;
    WorkerTableModel* m_workers;
    EventLogModel* m_events;
    QAbstractButton* m_handle;
    QTabWidget* m_tabs;
    WorkerPanel* m_panel = nullptr;
    QTableView* m_table = nullptr;
    QTableView* m_log = nullptr;
    InsightPanel* m_insights = nullptr;
    TimeAxis* m_axis;
    TrafficChart* m_traffic = nullptr;
    DiagnosticsPanel* m_diagnostics = nullptr;
    gossip::RunUpdate m_pending;  ///< The latest status and all records since the last flush().
    QTimer m_flushTimer;
    int m_selected = -1;
};

}  // namespace gossip::ui
