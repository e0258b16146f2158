// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <utility>
#include <vector>

/// Chooses round values for the ticks and the ends of a chart's axes.
namespace gossip::ui {

/// Returns the smallest value of the form {1, 2, 5} × 10^k that is not below \p least, which must be positive.
double niceStep(double least);

/// Returns at most \p maxLines ticks between \p low and \p high, at multiples of a 1-2-5 step.
std::vector<double> linearTicks(double low, double high, int maxLines);

/// Returns the ticks {1, 2, 5} × 10^k between two positive values. If there are more than \p maxLines, falls back to
/// {1, 3} × 10^k, then to the powers of ten, and then to every n-th of them.
std::vector<double> logTicks(double low, double high, int maxLines);

/// Returns the ends of a linear axis that includes 0 and both values, at multiples of a 1-2-5 step.
std::pair<double, double> roundedRange(double low, double high);

}  // namespace gossip::ui
