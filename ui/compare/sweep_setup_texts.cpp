// SPDX-License-Identifier: GPL-3.0-or-later
// The labels and help texts of SweepSetup.
#include "ui/compare/sweep_setup.h"

#include "ui/common/explain_control.h"

namespace gossip::ui {

void SweepSetup::retranslate()
{
    m_isUpdatingFields = true;
    m_heading->setText(tr("Parameter"));
    m_add->setText(tr("Add parameter"));
    m_kind->setItemText(0, tr("grid search"));
    m_kind->setItemText(1, tr("random search"));
    m_kind->setItemText(2, tr("successive halving"));
    m_budget->setSuffix(tr(" runs"));
    m_objectiveLabel->setText(tr("Objective"));
    m_objective->setItemText(0, tr("fastest to target"));
    m_objective->setItemText(1, tr("least traffic"));
    m_objective->setItemText(2, tr("highest accuracy"));
    m_limit->setItemText(0, tr("no limit"));
    m_limit->setItemText(1, tr("traffic limit"));
    m_limit->setItemText(2, tr("time limit"));
    m_protocolsLabel->setText(tr("Protocols"));
    m_runLengthLabel->setText(tr("Limit per run"));
    m_seedsLabel->setText(tr("Seeds"));
    m_protocolMenu->retranslate();
    for (const Row& row : m_rows) {
        const bool isKnown = row.key->findText(row.key->currentText()) >= 0;
        const int current = row.key->currentIndex();
        for (int i = 0; i < row.key->count(); ++i) {
            row.key->setItemText(i, sweepKey(row.key->itemData(i).toString().toStdString()).name);
        }
        if (isKnown) {
            row.key->setCurrentIndex(-1);
            row.key->setCurrentIndex(current);
            row.key->lineEdit()->setCursorPosition(0);
        }
    }
    updateHelpTexts();
    m_isUpdatingFields = false;
    updatePlan();
}

void SweepSetup::updateHelpTexts()
{
    for (const Row& row : m_rows) {
        row.remove->setText(tr("Remove"));
        explainControl(
            row.key, tr("Parameter"),
            tr("The scenario setting to vary. You can also type any key of a scenario file, such as topology.id."));
        explainControl(row.values, tr("Values to try"),
                       tr("Enter values separated by commas, or a range. In a grid search, 0 .. 40 tries five values "
                          "and 0 .. 40 / 9 tries nine; the other methods sample from the whole range."));
        explainControl(row.remove, row.remove->text(),
                       tr("Removes this parameter from the sweep. It keeps the scenario's value."));
    }
    explainControl(m_add, m_add->text(),
                   tr("Adds a parameter to the sweep. In a grid search, the number of runs is multiplied by its number "
                      "of values."));
    explainControl(m_kind, tr("Search method"),
                   tr("Grid search tries every combination. Random search spreads a given number of runs evenly over "
                      "the ranges. Successive halving tries many settings briefly and continues only the best."));
    explainControl(m_budget, tr("Run budget"),
                   tr("The number of runs for random search or successive halving. A run that is stopped early counts "
                      "as a fraction of a run."));
    explainControl(m_objective, m_objectiveLabel->text(),
                   tr("How the best setting is chosen: by time to the target, traffic to the target, or final "
                      "accuracy. The report also covers the other objectives."));
    explainControl(m_limit, tr("Limit"),
                   tr("A constraint on the best setting. Settings that exceed it are shown but not chosen."));
    explainControl(m_limitValue, tr("Limit value"),
                   tr("A constraint on the best setting. Settings that exceed it are shown but not chosen."));
    explainControl(m_protocols, m_protocolsLabel->text(),
                   tr("Every setting is tried with each selected protocol. Parameters that a protocol does not have "
                      "are skipped."));
    explainControl(m_runLength, m_runLengthLabel->text(),
                   tr("The maximum amount of training per run. A larger budget takes longer and shows the final "
                      "accuracy more reliably."));
    explainControl(m_seeds, m_seedsLabel->text(),
                   tr("The number of repetitions of each setting with different random seeds. More seeds show how "
                      "certain the result is."));
}

}  // namespace gossip::ui
