// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/scores/inspection.h"

#include <cstdint>
#include <vector>

namespace gossip {

/// The defect scores that one model gives to the pieces of one split, for counting the errors at any threshold.
class DefectScores {
public:
    DefectScores(std::vector<double> good, std::vector<double> defects);

    [[nodiscard]] PieceCounts pieces() const { return {m_defects.size(), m_good.size()}; }
    [[nodiscard]] InspectionErrors errorsAt(double threshold) const;
    /// Returns the candidate thresholds in increasing order: 0, the midpoint between every two adjacent scores, and the
    /// default threshold.
    [[nodiscard]] std::vector<double> thresholds() const;

private:
    std::vector<double> m_good;  // Both are sorted.
    std::vector<double> m_defects;
};

}  // namespace gossip
