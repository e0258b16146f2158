// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/budget_box.h"

#include "ui/common/language.h"
#include "ui/compare/comparison_limits.h"

#include <algorithm>
#include <cmath>
#include <cstdint>

namespace gossip::ui {

BudgetBox::BudgetBox(QWidget* parent) : QDoubleSpinBox(parent)
{
    setCorrectionMode(CorrectToNearestValue);  // Clamp instead of reverting to the previous value.
    onLanguageChange(this, [this] { showUnit(); });
    propose({});
}

void BudgetBox::propose(const gossip::StopSpec& stop)
{
    constexpr double kEpochsWithoutLimit = 8.0;
    m_proposedFor = stop;
    m_unit = stop.epochs > 0.0    ? Unit::epochs
             : stop.steps > 0     ? Unit::steps
             : stop.seconds > 0.0 ? Unit::seconds
                                  : Unit::epochs;
    const bool isInSteps = m_unit == Unit::steps;
    const double limit = isInSteps                 ? double(stop.steps)
                         : m_unit == Unit::seconds ? stop.seconds
                         : stop.epochs > 0.0       ? stop.epochs
                                                   : kEpochsWithoutLimit;
    // The range and the decimals give way to the scenario, so that an untouched field does not change it.
    setDecimals(isInSteps ? 0 : std::round(10.0 * limit) / 10.0 == limit ? 1 : 4);
    setRange(std::min(isInSteps ? 1.0 : kMinEpochs, limit),
             std::max(m_unit == Unit::epochs ? kMaxEpochs : kMaxSteps, limit));
    setSingleStep(isInSteps ? 100.0 : 1.0);
    setValue(limit);
    showUnit();
}

bool BudgetBox::wasProposedFor(const gossip::StopSpec& stop) const
{
    return stop.epochs == m_proposedFor.epochs && stop.steps == m_proposedFor.steps &&
           stop.seconds == m_proposedFor.seconds;
}

void BudgetBox::applyTo(gossip::StopSpec& stop) const
{
    if (m_unit == Unit::steps) {
        stop.steps = std::uint64_t(value());
    } else {
        (m_unit == Unit::seconds ? stop.seconds : stop.epochs) = value();
    }
}

void BudgetBox::showUnit()
{
    setSuffix(m_unit == Unit::steps ? tr(" steps") : m_unit == Unit::seconds ? tr(" s") : tr(" epochs"));
}

}  // namespace gossip::ui
