// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"
#include "ui/run/details/worker_table_model.h"

#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace gossip::ui {

class WorkerEvaluationView;
class ClassBars;
class HistoryStrip;
class RunHistory;

/// Shows everything known about the selected worker (metrics, their history, its training data and its mistakes), with
/// buttons to crash it, bring it back or slow it down.
class WorkerPanel : public QWidget {
    Q_OBJECT
public:
    WorkerPanel(RunHistory* history, const WorkerTableModel* workers, QWidget* parent = nullptr);

    void setWorker(int worker);  ///< Pass -1 for no worker.
    void begin();                ///< Resets the panel for a new run, or for a new scenario before the first run.
    void refresh();

Q_SIGNALS:
    void commandRequested(const gossip::Fault& fault);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void makeContent(QVBoxLayout* column);
    void retranslate();
    void retranslateViews();
    void refreshHistories();
    [[nodiscard]] QString valueText(const WorkerTableRow& row) const;
    void countClasses();
    void showClasses();
    void toggleCrash();
    void toggleSlow();
    [[nodiscard]] bool hasWorker() const;
    [[nodiscard]] bool isSlowed() const;

    struct MetricRow {
        QLabel* title = nullptr;
        QLabel* value = nullptr;
    };

    RunHistory* m_history;
    const WorkerTableModel* m_workers;
    int m_worker = -1;
    QLabel* m_name;
    QLabel* m_state;
    /// Indexed by table column. Name and state are shown above instead.
    MetricRow m_metricRows[WorkerTableModel::ColumnCount];
    QLabel* m_valueLabel;  ///< Shows the worker's value in workloads without training.
    QPushButton* m_crash;
    QPushButton* m_slow;
    HistoryStrip* m_accuracy;
    HistoryStrip* m_loss;
    HistoryStrip* m_probability;
    QLabel* m_dataTitle;
    QLabel* m_dataNote;
    ClassBars* m_classes;
    WorkerEvaluationView* m_evaluationView;
    /// Image counts by worker and class; empty until they are known.
    std::vector<std::vector<std::uint32_t>> m_counts;
    BackgroundJob m_countingJob;
};

}  // namespace gossip::ui
