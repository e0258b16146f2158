// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <limits>

namespace gossip::ui {

/// Tracks the range of the values that workers have held, and maps a value to its position on the heat map scale.
class ValueScale {
public:
    void include(double value)
    {
        m_low = std::min(m_low, value);
        m_high = std::max(m_high, value);
    }
    /// Returns the position of \p value from 0 to 1, or 0.5 while all values are equal.
    [[nodiscard]] double fraction(double value) const
    {
        return m_high > m_low ? std::clamp((value - m_low) / (m_high - m_low), 0.0, 1.0) : 0.5;
    }
    /// Returns the smallest increment by which the user can change a value.
    [[nodiscard]] double step() const { return m_high > m_low ? niceStep((m_high - m_low) / kSteps) : 1.0; }

private:
    static constexpr double kSteps = 100.0;

    double m_low = std::numeric_limits<double>::infinity();
    double m_high = -std::numeric_limits<double>::infinity();
};

}  // namespace gossip::ui
