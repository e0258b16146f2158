// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <gossip/metrics/inspection.h>
#include <gossip/metrics/records.h>
#include <gossip/run/run.h>

#include <QPointer>
#include <QWidget>

#include <functional>
#include <memory>
#include <utility>

class QComboBox;
class QLabel;
class QMenu;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class RunSession;

/// Lets the user choose a model to evaluate or export, export the run's metrics and charts, and open the run folder.
/// Long operations run on a background thread and report their outcome in a status label.
class ExportPanel : public QWidget {
    Q_OBJECT
public:
    explicit ExportPanel(RunSession* run, QWidget* parent = nullptr);
    ~ExportPanel() override;

    /// Sets the callback that supplies the good class and the threshold for exported models. If it returns no class,
    /// the run's own rule is kept.
    void setRuleProvider(std::function<gossip::InspectionRule()> rule) { m_ruleProvider = std::move(rule); }
    void setAdvanced(bool advanced);           ///< Simple mode hides the choice of model, the metrics and the charts.
    void refresh();                            ///< Updates the controls for the current state of the run.
    [[nodiscard]] QString statusText() const;  ///< The outcome of the last export or evaluation.
    [[nodiscard]] bool isBusy() const { return m_job.isBusy(); }

public Q_SLOTS:
    void focusExportButton();  ///< Gives the keyboard focus to the "Export model" button.
    void evaluateNow();
    /// Exports the chosen model as ONNX or safetensors, depending on the file extension.
    void exportModel(const QString& path);
    void exportCsv(const QString& folder);
    /// Exports the run folder in any other format that gossip::exportFolder() supports.
    void exportFile(const QString& path);
    /// Saves the run's charts as image files. If \p folder already holds files of this type, a numbered sibling folder
    /// is used.
    /// \param suffix "png", "svg" or "pdf".
    void exportCharts(const QString& folder, const QString& suffix);

Q_SIGNALS:
    /// Emitted when evaluateNow() has succeeded.
    /// \param worker The evaluated worker, or -1 for the averaged model.
    void evaluated(const gossip::Evaluation& evaluation, int worker);

private:
    struct Charts;
    void makeLayout();
    void resetCharts();
    void retranslate();
    void makeMenus();
    /// Turns a title into a file name of letters, digits and hyphens.
    [[nodiscard]] static QString fileNameFromTitle(const QString& title);
    void fillModels();
    [[nodiscard]] gossip::ModelChoice chosenModel() const;
    [[nodiscard]] QString modelFile() const;  ///< The chosen model's file in an opened run folder, or empty.
    void promptModelExport();
    /// \param kind The file dialog's filter, for example "Excel (*.xlsx)".
    void promptFileExport(const QString& kind);
    void promptCsvExport();
    void promptChartExport(const QString& suffix);
    void showStatus(const QString& message, bool success);
    void startJob(const QString& message, const BackgroundJob::Work& work);

    RunSession* m_run;
    bool m_isAdvanced = true;
    std::function<gossip::InspectionRule()> m_ruleProvider;
    std::unique_ptr<Charts> m_charts;  ///< Null until a run has started.
    QLabel* m_modelLabel;
    QComboBox* m_model;
    QPushButton* m_evaluate;
    QPushButton* m_exportModelButton;
    QPushButton* m_metricsButton;
    QPushButton* m_chartsButton;
    QMenu* m_metricsMenu;
    QMenu* m_chartsMenu;
    QPushButton* m_folder;
    QProgressBar* m_progress;
    QLabel* m_status;
    QPointer<QWidget> m_focused;  ///< Gets the focus back when the job is done.
    BackgroundJob m_job;
};

}  // namespace gossip::ui
