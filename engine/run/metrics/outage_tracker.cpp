// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/outage_tracker.h"

#include <algorithm>

namespace gossip {

const FaultInstance* OutageTracker::update(const Event& event)
{
    const bool isPartitionEvent = event.kind == EventKind::pcCut || event.kind == EventKind::pcHealed;
    const auto host = std::ranges::find(m_hosts, event.subject, &Groups::value_type::first);
    if (!isPartitionEvent && host == m_hosts.end()) {
        return nullptr;
    }
    const std::string name = isPartitionEvent ? "" : event.subject;
    if ((event.kind == EventKind::pcCut || event.kind == EventKind::pcSilent) &&
        m_ongoing.try_emplace(name, m_all.size()).second) {
        Fault& fault = m_all.emplace_back().fault;
        fault.atS = event.timeS;
        fault.kind = isPartitionEvent ? FaultKind::partition : FaultKind::crash;
        fault.workers = isPartitionEvent ? std::vector<int>() : host->second;
        return &m_all.back();
    }
    if ((event.kind == EventKind::pcHealed || event.kind == EventKind::pcUp) && m_ongoing.contains(name)) {
        FaultInstance& ended = m_all[m_ongoing.extract(name).mapped()];
        ended.endedS = event.timeS;
        return &ended;
    }
    return nullptr;
}

std::vector<FaultInstance> OutageTracker::combinedWith(const ActiveFaults& injected) const
{
    std::vector<FaultInstance> all = injected.all();
    all.insert(all.end(), m_all.begin(), m_all.end());
    return all;
}

}  // namespace gossip
