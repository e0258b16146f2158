// SPDX-License-Identifier: GPL-3.0-or-later
// The labels and help texts of SweepSetup.
#include "ui/compare/sweep_setup.h"

#include "ui/common/explain_control.h"

namespace gossip::ui {

void SweepSetup::retranslate()
{
    m_isUpdatingFields = true;
    m_heading->setText(tr("What to vary"));
    m_add->setText(tr("Vary one more"));
    m_kind->setItemText(0, tr("every setting"));
    m_kind->setItemText(1, tr("a sample"));
    m_kind->setItemText(2, tr("knock-out"));
    m_budget->setSuffix(tr(" runs"));
    m_objectiveLabel->setText(tr("Best is"));
    m_objective->setItemText(0, tr("reached soonest"));
    m_objective->setItemText(1, tr("least traffic"));
    m_objective->setItemText(2, tr("most accurate"));
    m_limit->setItemText(0, tr("no limit"));
    m_limit->setItemText(1, tr("data at most"));
    m_limit->setItemText(2, tr("time at most"));
    m_protocolsLabel->setText(tr("Protocols"));
    m_runLengthLabel->setText(tr("Each run"));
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
            row.key, tr("What to vary"),
            tr("Something in the scenario that is different from run to run. Any other key can be typed by its "
               "path, as in a scenario file: topology.id."));
        explainControl(row.values, tr("Values to try"),
                       tr("Values with commas between, or a range. 0 .. 40 tries five values, or any between where not "
                          "every setting is tried; 0 .. 40 / 9 tries nine."));
        explainControl(row.remove, row.remove->text(),
                       tr("Does not vary this any more. It stays as the scenario has it."));
    }
    explainControl(m_add, m_add->text(),
                   tr("Varies one more thing at the same time. The number of runs grows by as many times as it has "
                      "values."));
    explainControl(
        m_kind, tr("Which settings are tried"),
        tr("The first choice tries every value with every value of the others. The second tries as many settings as "
           "there are runs for, spread evenly. The third tries many for a short time, and only the best go on."));
    explainControl(m_budget, tr("Runs that may be done"),
                   tr("How much a sample or a knock-out may take. Runs of a knock-out that end early count as the part "
                      "that they were."));
    explainControl(m_objective, m_objectiveLabel->text(),
                   tr("By what the best setting is chosen: who reaches the goal soonest, who sends least until then, "
                      "or who is most "
                      "accurate at the end. The others are told, too."));
    explainControl(m_limit, tr("Limit"),
                   tr("What the best setting may cost. Settings that exceed it are shown, but not chosen."));
    explainControl(m_limitValue, tr("Most that it may cost"),
                   tr("What the best setting may cost. Settings that exceed it are shown, but not chosen."));
    explainControl(m_protocols, m_protocolsLabel->text(),
                   tr("Every setting is tried with each of these. What a protocol does not have is left out for it."));
    explainControl(
        m_runLength, m_runLengthLabel->text(),
        tr("How far each run goes at most. A larger budget takes longer and shows the final quality better."));
    explainControl(
        m_seeds, m_seedsLabel->text(),
        tr("How often each setting is repeated with other random draws. With several it is told how sure the "
           "result is."));
}

}  // namespace gossip::ui
