// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/inference/predictor.h"
#include "ui/common/background_job.h"
#include "ui/results/prediction_table_model.h"

#include <gossip/metrics/inspection.h>

#include <QWidget>

#include <atomic>
#include <functional>
#include <memory>

class QComboBox;
class QFrame;
class QLabel;
class QProgressBar;
class QPushButton;
class QSortFilterProxyModel;
class QStackedWidget;
class QTableView;

namespace gossip::ui {

class SaliencyView;
class RunSession;

/// Runs the run's model on new files and shows each prediction with a saliency map for images. Dropped files are
/// classified with the model and the threshold at the time of the drop.
///
/// Threading: prediction runs on a background thread.
class PredictionPanel : public QWidget {
    Q_OBJECT
public:
    using RuleProvider = std::function<gossip::InspectionRule()>;
    /// \param rule Supplies the currently chosen good class and threshold. If it returns no class, the rule stored in
    /// the model is used.
    PredictionPanel(RunSession* run, RuleProvider rule, QWidget* parent);
    ~PredictionPanel() override;

    /// Classifies image files, folders, archives or tables.
    void predictFiles(const QStringList& paths);
    /// Classifies one of the run's test images.
    /// \param worker The worker whose model is used, or -1 for the output model.
    void predictTestImage(std::size_t number, int worker);
    void saveCsv(const QString& path);
    [[nodiscard]] bool isBusy() const { return m_job.isBusy() || m_saliencyJob.isBusy(); }
    [[nodiscard]] QString statusText() const;  ///< The progress or an error message.

protected:
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    /// Adds the inputs to a predictor. Called on the background thread.
    using InputLoader = std::function<void(datasets::Predictor& predictor, const datasets::LoadProgress& progress)>;
    void startPrediction(const InputLoader& loadInputs, int worker = -1);
    QFrame* makeTablePane();
    QFrame* makeDetailPane();
    void connectControls();
    [[nodiscard]] bool canPredict() const;  ///< True if there is a model, either live or in the run folder.
    void reset(const std::shared_ptr<const datasets::Predictor>& predictor);
    void appendPredictions(const std::vector<datasets::SamplePrediction>& newest, std::size_t done);
    void fitColumns();          ///< Resizes the columns to their contents.
    void showProgressStatus();  ///< Shows how many files have been classified.
    void showStatus(const QString& message, bool success);
    void refresh();
    [[nodiscard]] const datasets::SamplePrediction* selectedPrediction() const;
    void showSelected();
    void updateSaliency();
    [[nodiscard]] QString predictionText(const datasets::SamplePrediction& prediction) const;
    void fillClasses();
    void showPartialWarning();
    void retranslate();
    void setHelpTexts();

    RunSession* m_run;
    RuleProvider m_ruleProvider;
    PredictionTableModel* m_predictions;
    QSortFilterProxyModel* m_sorted;                         ///< The rows in the order that the table shows.
    std::shared_ptr<const datasets::Predictor> m_predictor;  ///< Null until the first prediction.
    std::shared_ptr<std::atomic<bool>> m_canceled;           ///< Cancels the running job.
    std::function<void()> m_queuedRequest;                   ///< The request made while a job was running, or null.
    std::size_t m_done = 0;                                  ///< Number of files that m_predictor has processed.
    bool m_saliencyStale = false;  ///< The selection changed while a saliency map was being computed.
    QPushButton* m_files;
    QPushButton* m_folder;
    QPushButton* m_save;
    QLabel* m_status;
    QLabel* m_partialWarning;
    QProgressBar* m_progress;
    QPushButton* m_stop;
    QStackedWidget* m_pages;
    QFrame* m_detailPane = nullptr;  ///< Shows the selected prediction.
    QLabel* m_hint;
    QTableView* m_table;
    SaliencyView* m_saliencyView;
    QLabel* m_saliencyLegend;
    QLabel* m_saliencyClassLabel;
    QComboBox* m_saliencyClass;
    QLabel* m_predictionLabel;
    BackgroundJob m_saliencyJob;
    BackgroundJob m_job;  ///< Declared last, so that its work ends before the other members are destroyed.
};

}  // namespace gossip::ui
