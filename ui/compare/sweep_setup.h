// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/budget_box.h"
#include "ui/compare/protocol_menu.h"
#include "ui/compare/sweep_presentation.h"

#include <gossip/experiment/experiment_plan.h>

#include <QComboBox>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>
#include <QWidget>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

class Workspace;

/// The form that defines a sweep on top of the scenario being edited: the keys to vary, the objective and the budget.
class SweepSetup : public QWidget {
    Q_OBJECT
public:
    explicit SweepSetup(Workspace* workspace, QWidget* parent = nullptr);

    /// Returns the plan for the current entries, or nullopt if they are invalid (see errorText()). The plan is computed
    /// only while the widget is visible.
    [[nodiscard]] const std::optional<gossip::ExperimentPlan>& plan() const { return m_plan; }
    [[nodiscard]] const QString& errorText() const { return m_errorText; }

Q_SIGNALS:
    void changed();

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// The widgets for one swept key and its values.
    struct Row {
        QWidget* container;
        QComboBox* key;  ///< Offers common keys; any other can be typed as a path.
        QLineEdit* values;
        QLabel* unit;
        QPushButton* remove;
    };

    void layOut();
    void addRow(const std::string& path, const QString& values);
    void removeRow(const QWidget* which);
    void onScenarioChanged();
    void offerTargetChoices(bool hasTarget);
    [[nodiscard]] std::string pathIn(const Row& row) const;
    [[nodiscard]] std::optional<std::string> keysJson();
    [[nodiscard]] std::string specification(const std::string& keys) const;
    void updatePlan();
    void refreshControls();
    void retranslate();
    void updateHelpTexts();

    Workspace* m_workspace;
    std::string m_proposedFor;  ///< Name of the scenario for which the rows were proposed.
    std::vector<Row> m_rows;
    QVBoxLayout* m_rowsLayout;
    QLabel* m_heading;
    QPushButton* m_add;
    QComboBox* m_kind;   ///< Items are in the order of kSweepKindNames.
    QSpinBox* m_budget;  ///< Number of runs.
    QLabel* m_objectiveLabel;
    QComboBox* m_objective;  ///< Items are in the order of SweepMeasure.
    QComboBox* m_limit;
    QDoubleSpinBox* m_limitValue;
    QLabel* m_protocolsLabel;
    QPushButton* m_protocols;
    ProtocolMenu* m_protocolMenu;
    QLabel* m_runLengthLabel;
    BudgetBox* m_runLength;
    QLabel* m_seedsLabel;
    QSpinBox* m_seeds;
    std::optional<gossip::ExperimentPlan> m_plan;
    QString m_errorText;
    bool m_isUpdatingFields = false;  ///< Suppresses updatePlan() while the form changes its own fields.
};

/// Converts the values typed for a key to the JSON of a sweep specification. Accepts a list ("1, 10, 100") or a range
/// ("0.01 .. 1", "0 .. 40 / 9"). Returns nullopt if the text cannot be parsed.
/// \param defaultCount The number of values of a range that gives none; 0 means any value within the range.
std::optional<std::string> sweepValuesJson(const QString& text, const SweepKey& key, int defaultCount);

}  // namespace gossip::ui
