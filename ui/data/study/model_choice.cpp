// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/study/model_choice.h"

#include <algorithm>

namespace gossip::ui {

ModelChoice::ModelChoice(const StudySession& session) : m_session(session)
{
    connect(&session, &StudySession::replaced, this, [this] { m_arm.reset(); });
    connect(&session, &StudySession::changed, this, &ModelChoice::changed);
}

bool ModelChoice::isChosen(const StudyModel& candidate) const
{
    return candidate.arm == m_arm && candidate.site == m_site;
}

const StudyModel* ModelChoice::model() const
{
    const std::vector<StudyModel>& models = m_session.models();
    const auto chosen = std::ranges::find_if(models, [this](const StudyModel& one) { return isChosen(one); });
    if (chosen != models.end()) {
        return &*chosen;
    }
    return !models.empty() && armToExport(*m_session.study()) ? &models.front() : nullptr;
}

std::size_t ModelChoice::pointIndex() const
{
    const StudyModel& shown = *model();
    const auto byHand = std::ranges::find_if(
        shown.curve, [this](const OperatingPoint& point) { return point.threshold == m_threshold; });
    return isChosen(shown) && byHand != shown.curve.end() ? std::size_t(byHand - shown.curve.begin())
                                                          : shown.chosenIndex;
}

std::optional<double> ModelChoice::thresholdByHand() const
{
    return pointIndex() != model()->chosenIndex ? m_threshold : std::nullopt;
}

void ModelChoice::choose(const StudyModel& chosen, std::optional<double> threshold)
{
    m_arm = chosen.arm;
    m_site = chosen.site;
    m_threshold = threshold;
    Q_EMIT changed();
}

}  // namespace gossip::ui
