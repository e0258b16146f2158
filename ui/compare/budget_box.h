// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <QDoubleSpinBox>

namespace gossip::ui {

/// The field for how long each run of a race trains, in the unit of the scenario's own stop limit.
class BudgetBox : public QDoubleSpinBox {
    Q_OBJECT
public:
    explicit BudgetBox(QWidget* parent = nullptr);

    /// Shows the limit of \p stop in epochs, or else in steps, or else in seconds. Without any, it shows a few epochs.
    void propose(const gossip::StopSpec& stop);
    /// Returns true if the last proposal was made for the same limits.
    [[nodiscard]] bool wasProposedFor(const gossip::StopSpec& stop) const;
    /// Sets the limit of \p stop that has this field's unit.
    void applyTo(gossip::StopSpec& stop) const;

private:
    enum class Unit { epochs, steps, seconds };
    void showUnit();

    gossip::StopSpec m_proposedFor;
    Unit m_unit = Unit::epochs;
};

}  // namespace gossip::ui
