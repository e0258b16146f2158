// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

namespace gossip::ui {

/// Spreads labels along a vertical line so that they do not overlap, minimizing the sum of squared displacements.
///
/// \param wanted  The preferred center of each label, most important label first; need not be sorted by position.
/// \param gap  The minimum distance between two centers, in the same unit.
/// \return The centers, within [\p low, \p high]. If not all labels fit, the last ones are omitted.
std::vector<double> placeLabels(const std::vector<double>& wanted, double gap, double low, double high);

}  // namespace gossip::ui
