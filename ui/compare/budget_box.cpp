// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/budget_box.h"

#include "ui/common/language.h"
#include "ui/compare/comparison_limits.h"

#include <gossip/experiment/race_conditions.h>

#include <algorithm>
#include <cstdint>

namespace gossip::ui {

BudgetBox::BudgetBox(QWidget* parent) : QDoubleSpinBox(parent)
{
    setCorrectionMode(CorrectToNearestValue);  // Clamp instead of reverting to the previous value.
    onLanguageChange(this, [this] { showUnit(); });
    propose({}, kMinEpochs);
}

void BudgetBox::propose(const gossip::Scenario& scenario, double epochs)
{
    const auto steps = double(gossip::stepBudgetOf(scenario));
    m_isInSteps = steps > 0.0;
    setDecimals(m_isInSteps ? 0 : 1);
    setRange(m_isInSteps ? 1.0 : kMinEpochs, m_isInSteps ? std::max(kMaxSteps, steps) : kMaxEpochs);
    setSingleStep(m_isInSteps ? 100.0 : 1.0);
    setValue(m_isInSteps ? steps : epochs);
    showUnit();
}

void BudgetBox::applyTo(gossip::StopSpec& stop) const
{
    if (m_isInSteps) {
        stop.steps = std::uint64_t(value());
    } else {
        stop.epochs = value();
    }
}

void BudgetBox::showUnit()
{
    setSuffix(m_isInSteps ? tr(" steps") : tr(" epochs"));
}

}  // namespace gossip::ui
