// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QDoubleSpinBox>

namespace gossip::ui {

/// The field for how long each run of a race or sweep trains: in epochs, or in steps if the scenario has a budget in
/// steps (see gossip::stepBudgetOf()).
class BudgetBox : public QDoubleSpinBox {
    Q_OBJECT
public:
    explicit BudgetBox(QWidget* parent = nullptr);

    /// Shows the scenario's budget in steps if it has one, or else \p epochs.
    void propose(const gossip::Scenario& scenario, double epochs);
    /// Sets the limit of \p stop that has this field's unit.
    void applyTo(gossip::StopSpec& stop) const;

private:
    void showUnit();

    bool m_isInSteps = false;
};

}  // namespace gossip::ui
