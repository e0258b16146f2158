// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/diagnostics_history.h"

namespace gossip::ui {

void DiagnosticsHistory::reset()
{
    *this = {};
}

void DiagnosticsHistory::add(const gossip::Record& record)
{
    if (!record.diagnostics) {
        return;
    }
    m_newest = record.diagnostics;
    if (!m_newest->trajectories) {
        return;  // Diagnostics between evaluations have no matrices, so only the latest is kept.
    }
    m_newestEvaluated = m_newest;
    if (m_evaluationCount++ % m_stride != 0) {
        return;
    }
    m_entries.push_back(m_newest);
    if (m_entries.size() <= kMaxEntries) {
        return;
    }
    std::vector<std::shared_ptr<const gossip::Diagnostics>> kept;
    for (std::size_t i = 0; i < m_entries.size(); i += 2) {
        kept.push_back(std::move(m_entries[i]));
    }
    m_entries = std::move(kept);
    m_stride *= 2;
    m_evaluationCount = 1;
}

std::shared_ptr<const gossip::Diagnostics> DiagnosticsHistory::at(std::optional<double> timeS) const
{
    return !timeS || (m_newest && m_newest->timeS <= *timeS) ? m_newest : evaluatedAt(timeS);
}

std::shared_ptr<const gossip::Diagnostics> DiagnosticsHistory::evaluatedAt(std::optional<double> timeS) const
{
    if (!timeS || (m_newestEvaluated && m_newestEvaluated->timeS <= *timeS)) {
        return m_newestEvaluated;
    }
    for (auto kept = m_entries.rbegin(); kept != m_entries.rend(); ++kept) {
        if ((*kept)->timeS <= *timeS) {
            return *kept;
        }
    }
    return nullptr;
}

}  // namespace gossip::ui
