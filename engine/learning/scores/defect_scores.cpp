// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/defect_scores.h"

#include <algorithm>
#include <utility>

namespace gossip {

DefectScores::DefectScores(std::vector<double> good, std::vector<double> defects)
    : m_good(std::move(good)),
      m_defects(std::move(defects))
{
    std::sort(m_good.begin(), m_good.end());
    std::sort(m_defects.begin(), m_defects.end());
}

InspectionErrors DefectScores::errorsAt(double threshold) const
{
    const auto below = [threshold](const std::vector<double>& scores) {
        return std::uint64_t(std::lower_bound(scores.begin(), scores.end(), threshold) - scores.begin());
    };
    return {below(m_defects), m_good.size() - below(m_good)};
}

std::vector<double> DefectScores::thresholds() const
{
    std::vector<double> scores(m_good.size() + m_defects.size());
    std::merge(m_good.begin(), m_good.end(), m_defects.begin(), m_defects.end(), scores.begin());
    scores.push_back(1.0);  // Adds a last threshold that lets all pieces pass, if one exists.
    scores.erase(std::unique(scores.begin(), scores.end()), scores.end());
    std::vector<double> found{0.0};
    for (std::size_t i = 1; i < scores.size(); ++i) {
        const double middle = scores[i - 1] + (scores[i] - scores[i - 1]) / 2.0;
        found.push_back(middle > scores[i - 1] ? middle : scores[i]);
    }
    const double usual = InspectionRule().threshold;
    if (const auto place = std::lower_bound(found.begin(), found.end(), usual);
        place == found.end() || *place != usual) {
        found.insert(place, usual);
    }
    return found;
}

}  // namespace gossip
