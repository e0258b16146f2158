// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/measurements/moment_log.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr std::size_t kMinMoments = 20;
constexpr std::size_t kMaxMoments = 2000;
constexpr std::size_t kMaxRememberedWorkerRows = 100'000;  // A moment holds a few hundred bytes per worker.

}  // namespace

void MomentLog::add(const LabMoment& moment, int workerCount)
{
    if (!m_moments.empty() && moment.status.timeS < m_moments.back().status.timeS + m_intervalS) {
        return;
    }
    m_moments.push_back(moment);
    const std::size_t affordable = kMaxRememberedWorkerRows / std::size_t(workerCount);
    if (m_moments.size() > std::clamp(affordable, kMinMoments, kMaxMoments)) {
        // Every second moment is dropped, and later ones are remembered as rarely as the remaining ones.
        std::size_t index = 0;
        std::erase_if(m_moments, [&index](const LabMoment&) { return index++ % 2 == 1; });
        m_intervalS = moment.status.timeS / double(m_moments.size());
    }
}

const LabMoment* MomentLog::at(double timeS) const
{
    if (m_moments.empty()) {
        return nullptr;
    }
    const auto later =
        std::ranges::upper_bound(m_moments, timeS, {}, [](const LabMoment& moment) { return moment.status.timeS; });
    return later == m_moments.begin() ? &*later : &*std::prev(later);
}

}  // namespace gossip::ui
