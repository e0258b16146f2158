// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/confusion_model.h"
#include "ui/results/class_score_model.h"
#include "ui/session/run_overview.h"

#include <gossip/metrics/records.h>
#include <gossip/run/failure.h>

#include <QElapsedTimer>
#include <QWidget>

class QFrame;
class QLabel;
class QPushButton;
class QStackedWidget;
class QTableView;
class QTabWidget;

namespace gossip::ui {

class ClusterResultView;
class CostPanel;
class ExportPanel;
class MetricCard;
class InspectionPanel;
class MistakesPanel;
class SiteScoresPanel;
class RunHistory;
class RunSession;
class ScenarioDocument;

/// The Results page: the model's accuracy, per class and from the view of an inspection line, its mistakes, and all
/// exports. The page is empty until a run has started. During a run it shows the latest metrics and any evaluation made
/// on demand.
class ResultsPage : public QWidget {
    Q_OBJECT
public:
    /// \param document Receives findings about the data: the good class and the mislabeled images.
    ResultsPage(RunHistory* history, ScenarioDocument* document, QWidget* parent = nullptr);

    [[nodiscard]] ExportPanel* exports() const { return m_exports; }
    /// Simple mode leaves out the seed, the costs, other runs, all exports but the model, and the analysis of an
    /// averaged model that the workers could not form.
    void setAdvanced(bool advanced);
    void setStudyRun(const QString& folder);  ///< Marks the run in \p folder as one of the runs of the study.
    [[nodiscard]] bool showsStudyRun() const;

Q_SIGNALS:
    void studyRequested(const gossip::Scenario& run);       ///< Asks for a study of the run's scenario.
    void remedyRequested(const gossip::Remedy& remedy);     ///< The user chose a remedy after a failure.
    void folderComparisonRequested(const QString& folder);  ///< Asks to compare the run in \p folder with other runs.

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeEmptyPage();
    QWidget* makeContentPage();
    QWidget* makeMetricCards();
    void makeTabs();
    QFrame* makeScores();
    QFrame* makeConfusions();
    void connectRun();
    void showFailure();
    void onRunStarted();
    void onRunEnded();
    void showMetrics();
    void showPage();
    void showConditions();
    void makeReport();
    void showEvaluation(const gossip::Evaluation& evaluation, int worker);
    void showMistakes();
    [[nodiscard]] QString evaluatedModelName() const;
    [[nodiscard]] QString outputModelName() const;
    [[nodiscard]] bool isTrainingAlone() const;
    void showConfusionNote();
    [[nodiscard]] QString comparisonText() const;
    void retranslate();
    void updateSizes();

    RunHistory* m_history;
    RunSession* m_run;
    bool m_isAdvanced = true;
    QString m_studyRun;
    RunOverview m_overview;  ///< Describes the last run, even if another scenario has been opened since.
    gossip::Evaluation m_evaluation;
    int m_evaluatedWorker = -1;  ///< -1 for the averaged model.
    ClassScoreModel* m_scores;   ///< The models are child objects, because the views are destroyed after the members.
    ConfusionModel* m_confusion;
    QElapsedTimer m_sinceRefresh;
    QStackedWidget* m_stack = nullptr;
    QLabel* m_emptyText = nullptr;
    QLabel* m_studyNote = nullptr;
    ClusterResultView* m_clusterResult = nullptr;
    QLabel* m_singlePcNote = nullptr;
    MetricCard* m_cards[4] = {};
    QLabel* m_details = nullptr;
    QLabel* m_conditions = nullptr;
    QPushButton* m_report = nullptr;
    QPushButton* m_compare = nullptr;
    CostPanel* m_costs = nullptr;
    SiteScoresPanel* m_siteScores = nullptr;
    QTabWidget* m_tabs;
    /// Switch to the inspection tab when it has results, unless the user picks a tab first.
    bool m_autoOpenInspection = false;
    InspectionPanel* m_inspection;
    MistakesPanel* m_confidentMistakes;
    QLabel* m_scoresTitle = nullptr;
    QLabel* m_scoresEmpty = nullptr;
    QTableView* m_scoreTable = nullptr;
    QLabel* m_comparison = nullptr;
    QLabel* m_confusionTitle = nullptr;
    QLabel* m_confusionNote = nullptr;
    QLabel* m_confusionEmpty = nullptr;
    QTableView* m_confusionTable = nullptr;
    ExportPanel* m_exports = nullptr;
};

}  // namespace gossip::ui
