// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_history.h"

namespace gossip::ui {

std::vector<LabRunPtr> RunHistory::endedRuns() const
{
    std::vector<LabRunPtr> ended = m_runs;
    std::erase_if(ended, [](const LabRunPtr& run) { return !run->summary; });
    return ended;
}

void RunHistory::append(const std::shared_ptr<LabRun>& run)
{
    run->number = m_runs.empty() ? 1 : m_runs.back()->number + 1;
    if (m_runs.size() == kMaxRuns) {
        m_runs.erase(m_runs.begin());
    }
    m_runs.push_back(run);
}

void RunHistory::replaceStep(const LabRunPtr& run)
{
    forgetIf([&run](const LabRun& earlier) { return earlier.number == run->number; });
    m_runs.push_back(run);
}

void RunHistory::forgetIf(const std::function<bool(const LabRun&)>& shouldForget)
{
    std::erase_if(m_runs, [&shouldForget](const LabRunPtr& run) { return shouldForget(*run); });
}

std::vector<LabRunPtr> RunHistory::shownRuns() const
{
    if (!m_selected) {
        return {};
    }
    const LabRunPtr opponent = m_selected->opponent.lock();
    std::vector<LabRunPtr> shown;
    for (const LabRunPtr& run : m_runs) {
        if (run == m_selected || run == opponent) {
            shown.push_back(run);
        }
    }
    return shown;
}

void RunHistory::select(const LabRunPtr& run)
{
    m_selected = run;
    Q_EMIT runSelected();
}

}  // namespace gossip::ui
