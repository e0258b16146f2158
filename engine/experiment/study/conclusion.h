// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/scorer.h"
#include "engine/experiment/study/study.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace gossip::study {

/// Fills in the scores, gains and verdict of a Study from the answers of its models, wherever they were trained.
class Conclusion {
public:
    /// \param study  Its seeds and diverged arms must be set before the first addModels(). Like \p scorer, it must
    /// outlive this object.
    /// \param hasAnswersToOthers  False if the lone models have not answered the other sites' samples.
    Conclusion(Study& study, const Scorer& scorer, bool hasAnswersToOthers)
        : m_study(study),
          m_scorer(scorer),
          m_hasOtherTest(hasAnswersToOthers && scorer.canTest(Parts::other))
    {}

    /// Call this for every seed of every arm that has not diverged.
    /// \param models  One per site, or one for all.
    void addModels(StudyArm arm, std::uint64_t seed, const std::vector<TestedModel>& models);
    /// \param copied  The indices of the test samples that can be shown.
    void conclude(const std::vector<std::size_t>& copied);

private:
    [[nodiscard]] Estimate gainOf(StudyArm first, StudyArm second, Parts parts) const;
    void compareArms(const std::vector<std::size_t>& copied);
    void chooseShownSamples(Parts parts, const std::vector<std::size_t>& copied);

    Study& m_study;
    const Scorer& m_scorer;
    const bool m_hasOtherTest;
    std::map<std::pair<StudyArm, Parts>, ErrorsBySeed> m_errors;
};

}  // namespace gossip::study
