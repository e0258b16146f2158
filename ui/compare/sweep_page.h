// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/sweep_chart_view.h"
#include "ui/plot/slide.h"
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
    bool savePng(const QString& path) const;  ///< Exports the visible chart as a slide.
    bool saveSvg(const QString& path) const;
    bool saveCsv(const QString& path) const;  ///< Exports one row per run.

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
    void makeExports();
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
    void askAndExport(const QString& filter, bool (SweepPage::*save)(const QString&) const);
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
    QLabel *m_headline, *m_reasons, *m_progressLabel;
    QProgressBar* m_progress;
    QPushButton *m_pause, *m_stop, *m_goOn;
    QButtonGroup* m_charts;
    QLabel *m_metricLabel, *m_acrossLabel, *m_downLabel;
    QComboBox *m_metric, *m_across, *m_down;
    QPushButton *m_report, *m_export;
    QAction *m_png = nullptr, *m_svg = nullptr, *m_csv = nullptr;
    QWidget* m_choices;  ///< The chart controls, which are visible only once there are results.
    SweepChartView* m_chartView;
    QLabel* m_pointDetails;
    std::shared_ptr<const gossip::ExperimentPlan> m_shownPlan;
    std::size_t m_shownRows = 0;
};

}  // namespace gossip::ui
