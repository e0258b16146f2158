// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"

#include <gossip/metrics/inspection.h>
#include <gossip/run/run.h>
#include <gossip/spec/scenario.h>

#include <QString>
#include <QTimer>
#include <QWidget>

#include <array>
#include <atomic>
#include <memory>
#include <optional>
#include <string>

class QComboBox;
class QLabel;
class QLayout;
class QPushButton;
class QSlider;

namespace gossip::ui {

class MetricCard;
class PriceForm;
class RunSession;
class ScenarioDocument;
class ThresholdChart;

/// Shows what the model's mistakes mean for inspecting parts: how many defects are missed, how many parts must be
/// inspected again, the threshold that trades one against the other, and its cost at the prices of the PriceStore. The
/// threshold is written into the run's model file.
class InspectionPanel : public QWidget {
    Q_OBJECT
public:
    /// \param document Receives the good class that the user chooses here.
    InspectionPanel(RunSession* run, ScenarioDocument* document, QWidget* parent);
    ~InspectionPanel() override;

    /// Resets the panel to the state before any evaluation.
    void clear();
    /// Shows a model's evaluation; the inspection results are computed in the background. If the evaluation has no
    /// probabilities, as for an opened run folder, the results stored in the folder are shown.
    void setEvaluation(const gossip::Evaluation& evaluation, int worker);
    [[nodiscard]] const std::optional<gossip::Inspection>& inspection() const { return m_inspection; }
    [[nodiscard]] bool isBusy() const { return m_job.isBusy(); }
    /// Returns the expected outcome on the production line at the chosen threshold, or nullopt if there is no
    /// inspection.
    [[nodiscard]] std::optional<gossip::ProductionForecast> lineOutcome() const;
    /// Returns the chosen good class and threshold. The class is empty if there is no inspection.
    [[nodiscard]] gossip::InspectionRule rule() const;
    /// Returns the results at the slider's threshold, or nullopt while they are not those of the run's output model.
    [[nodiscard]] std::optional<gossip::Inspection> outputModelInspection() const;

Q_SIGNALS:
    void inspectionChanged();  ///< inspection() has changed.
    void outcomeChanged();     ///< lineOutcome() or rule() has changed.

private:
    /// The displayed evaluation and where it came from.
    struct Source {
        /// Includes probabilities. Null for an opened run folder.
        std::shared_ptr<const gossip::Evaluation> evaluation;
        std::shared_ptr<gossip::Run> run;
        gossip::DatasetPtr data;
        std::string folder;
        int worker = -1;
    };
    static std::optional<gossip::Inspection> computeInspection(const Source& source, int good,
                                                               const std::atomic<bool>& canceled);
    void makeLayout();
    QWidget* makeCurve();
    QLayout* makeForm();
    void connectControls();
    void fillClasses();
    void chooseGoodClass(int number);
    void onDocumentChanged();
    [[nodiscard]] bool isEditable() const;
    [[nodiscard]] std::optional<int> goodClassOf(const gossip::Scenario& scenario) const;
    void recompute();
    void setInspection(std::optional<gossip::Inspection> inspection);
    void saveRule();
    void refresh();
    void showSelectedThreshold();
    [[nodiscard]] const gossip::ThresholdPoint& selectedPoint() const;
    [[nodiscard]] QString costText() const;
    void retranslate();
    void setHelpTexts();

    RunSession* m_run;
    ScenarioDocument* m_document;
    Source m_source;
    std::optional<int> m_goodClass;  ///< Class index.
    std::optional<gossip::Inspection> m_inspection;
    bool m_isStale = false;  ///< The inputs changed while the background job was running.
    QLabel* m_classLabel;
    QComboBox* m_class;
    QWidget* m_cardRow;
    std::array<MetricCard*, 3> m_cards{};
    QWidget* m_curve;
    ThresholdChart* m_chart;
    QLabel* m_fewerMissesLabel;
    QSlider* m_threshold;  ///< Its value is an index into the threshold curve.
    QLabel* m_fewerAlarmsLabel;
    QLabel* m_thresholdText;
    QLabel* m_cost;
    QPushButton* m_noMiss;
    QPushButton* m_cheapest;
    PriceForm* m_prices;
    QLabel* m_conclusions;
    std::shared_ptr<std::atomic<bool>> m_canceled = std::make_shared<std::atomic<bool>>(false);
    QTimer m_saveTimer;
    QString m_saveError;  ///< Why the threshold could not be written to the model file.
    /// The jobs are declared last, so that their work ends before the other members are destroyed.
    BackgroundJob m_saveJob;
    BackgroundJob m_job;
};

}  // namespace gossip::ui
