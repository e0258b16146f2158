// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/conclusion.h"

#include "engine/experiment/study/verdict.h"

namespace gossip::study {

void Conclusion::addModels(StudyArm arm, std::uint64_t seed, const std::vector<TestedModel>& models)
{
    for (const Parts parts : {Parts::own, Parts::other}) {
        m_errors[{arm, parts}][seed] = m_scorer.errorsOf(models, parts);
    }
    if (seed != m_study.seeds.front()) {
        return;
    }
    for (std::size_t site = 0; site < m_study.data.sites.size(); ++site) {
        const TestedModel& model = models[models.size() == 1 ? 0 : site];
        m_study.arms[std::size_t(arm)].bySite.push_back(m_scorer.countErrors(model.answers, model.threshold, site));
    }
    // On several PCs, the lone models answer other sites' samples only with consent, and only at their own thresholds.
    const bool asksSharedModel =
        arm == StudyArm::gossip && m_study.data.isOnSeveralPcs && m_study.data.goodClass && !m_study.disagreeingSite;
    if (models.size() > 1 || asksSharedModel) {
        m_study.disagreeingSite = m_scorer.disagreeingSite(models);
    }
}

void Conclusion::conclude(const std::vector<std::size_t>& copied)
{
    m_study.margin = m_scorer.margin();
    m_study.chanceScore = m_scorer.chanceScore();
    if (m_study.seeds.empty()) {
        m_study.verdict = verdictOf(m_study);
        return;
    }
    for (const StudyArm arm : kStudyArms) {
        StudyArmResult& result = m_study.arms[std::size_t(arm)];
        if (!result.hasDiverged) {
            result.own = m_scorer.resultOf(m_errors[{arm, Parts::own}]);
        }
        if (!result.hasDiverged && m_hasOtherTest) {
            result.other = m_scorer.resultOf(m_errors[{arm, Parts::other}]);
        }
    }
    compareArms(copied);
}

/// Returns an empty estimate if either arm has diverged.
Estimate Conclusion::gainOf(StudyArm first, StudyArm second, Parts parts) const
{
    return m_study.arm(first).hasDiverged || m_study.arm(second).hasDiverged
               ? Estimate()
               : m_scorer.gainOf(m_errors.at({first, parts}), m_errors.at({second, parts}));
}

void Conclusion::compareArms(const std::vector<std::size_t>& copied)
{
    m_study.ownGain = gainOf(StudyArm::gossip, StudyArm::local, Parts::own);
    m_study.centralizedLead = gainOf(StudyArm::centralized, StudyArm::gossip, Parts::own);
    const bool isCompared = m_study.ownGain.count > 0;
    if (isCompared && m_hasOtherTest) {
        m_study.otherGain = gainOf(StudyArm::gossip, StudyArm::local, Parts::other);
    }
    m_study.isCentralizedUsable = isUsable(m_study, StudyArm::centralized);
    m_study.verdict = verdictOf(m_study);
    if (isCompared && m_study.verdict == StudyVerdict::open) {
        const Estimate overSeeds = m_scorer.gainOverSeedsOnly(m_errors[{StudyArm::gossip, Parts::own}],
                                                              m_errors[{StudyArm::local, Parts::own}]);
        m_study.samplesToDecide = samplesToDecide(m_study, overSeeds);
    }
    if (isCompared) {
        chooseShownSamples(m_study.verdict == StudyVerdict::togetherIfDefectsSpread ? Parts::other : Parts::own,
                           copied);
    }
}

void Conclusion::chooseShownSamples(Parts parts, const std::vector<std::size_t>& copied)
{
    constexpr std::size_t kShownSamples = 3;
    const SampleValues& alone = m_errors[{StudyArm::local, parts}][m_study.seeds.front()];
    const SampleValues& together = m_errors[{StudyArm::gossip, parts}][m_study.seeds.front()];
    for (const std::size_t sample : copied) {
        const bool isMissed = together[sample] > 0.0;
        std::vector<std::size_t>& shown = isMissed ? m_study.stillMissed : m_study.foundOnlyTogether;
        if ((isMissed || alone[sample] > 0.0) && shown.size() < kShownSamples) {
            shown.push_back(sample);
        }
    }
}

}  // namespace gossip::study
