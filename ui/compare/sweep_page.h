// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/export_button.h"
#include "ui/compare/sweep_table.h"
#include "ui/plot/plot_view.h"
#include "ui/session/experiment_controller.h"

#include <QComboBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>
#include <QWidget>

#include <memory>
#include <optional>

class QButtonGroup;

namespace gossip::ui {

class Workspace;
class SweepSetup;

/// The sweep tab of the Compare page (最適な設定を探す). Executes many runs that differ in a few scenario keys, reports
/// the best setting and how certain that result is, and charts all settings.
class SweepPage : public QWidget {
    Q_OBJECT
public:
    explicit SweepPage(Workspace* workspace, QWidget* parent = nullptr);
    ~SweepPage() override;

    [[nodiscard]] ExperimentController& sweep() { return *m_sweep; }

public Q_SLOTS:
    void start();

Q_SIGNALS:
    void failed(const QString& sentence);
    void openRunRequested(const QString& folder);  ///< The user asked to open this run on the Results page.

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeSetup();
    QWidget* makeSummaryPanel();
    QWidget* makeChartPanel();
    void connectAll();
    void refresh();
    void onSweepUpdated();
    void refreshButtons();
    void refreshProgress();
    void refreshSummary();
    void refreshCharts();
    void refreshChoices();
    void requestTimeEstimate();
    void showCost();
    void applyChartChoice();
    void showPointDetails(int point);
    void openRun(int point);
    void askForFolder();
    void makeReport();
    [[nodiscard]] bool canStart() const;
    [[nodiscard]] Slide slide() const;
    [[nodiscard]] QString conditionsText() const;
    void retranslate();
    void updateHelpTexts();

    Workspace* m_workspace;
    ExperimentController* m_sweep;
    SweepSetup* m_setup;
    QLabel* m_cost;             ///< Shows the number of runs and their estimated duration.
    QTimer m_estimateDebounce;  ///< Delays the time estimate until the user stops editing.
    std::optional<double> m_estimatedSeconds;
    QPushButton *m_start, *m_open;
    QLabel *m_headline, *m_reasons, *m_caveats, *m_progressLabel;
    QProgressBar* m_progress;
    QPushButton *m_pause, *m_stop, *m_goOn;
    QButtonGroup* m_charts;
    QLabel *m_metricLabel, *m_acrossLabel, *m_downLabel;
    QComboBox *m_metric, *m_across, *m_down;
    QPushButton* m_report;
    ExportButton* m_export;
    QWidget* m_choices;  ///< The chart controls, which are visible only once there are results.
    PlotView* m_chartView;
    QLabel* m_pointDetails;
    std::shared_ptr<const gossip::ExperimentPlan> m_shownPlan;
    std::size_t m_shownRows = 0;
    SweepTable m_table;
};

}  // namespace gossip::ui
