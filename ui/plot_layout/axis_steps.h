// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

namespace gossip::ui {

/// Returns the smallest value of the form {1, 2, 5} × 10^k that is not below \p least, which must be positive.
double niceStep(double least);

/// Returns the largest value of the form {1, 2, 5} × 10^k that is not above \p most, which must be positive.
double niceStepBelow(double most);

/// Returns at most \p maxLines ticks between \p low and \p high, at multiples of a 1-2-5 step.
std::vector<double> linearTicks(double low, double high, int maxLines);

/// Returns the ticks {1, 2, 5} × 10^k between two positive values. If there are more than \p maxLines, returns only the
/// powers of ten, or every n-th of them.
std::vector<double> logTicks(double low, double high, int maxLines);

/// The range of a value axis. It grows in 1-2-5 steps as soon as the data requires it, and shrinks only when fitTo() is
/// called.
class SteppedRange {
public:
    enum class Scale { linear, logarithmic };

    explicit SteppedRange(Scale scale = Scale::linear) : m_scale(scale), m_low(scale == Scale::linear ? 0.0 : 0.1) {}

    /// Extends the range to include the given interval. A linear range always includes 0; a logarithmic one requires
    /// \p low > 0.
    void growTo(double low, double high);
    /// Fits the range to the given interval, shrinking it if possible.
    void fitTo(double low, double high);
    void clear();

    [[nodiscard]] Scale scale() const { return m_scale; }
    [[nodiscard]] bool isEmpty() const { return m_empty; }  ///< True until the range has been fitted to data.
    [[nodiscard]] double low() const { return m_low; }
    [[nodiscard]] double high() const { return m_high; }
    [[nodiscard]] std::vector<double> ticks(int maxLines) const;

private:
    Scale m_scale;
    double m_highestValue = 0.0;
    bool m_empty = true;
    double m_low;
    double m_high = 1.0;
};

}  // namespace gossip::ui
