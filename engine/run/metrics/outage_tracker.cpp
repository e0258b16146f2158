// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/outage_tracker.h"

#include <algorithm>

namespace gossip {

const FaultInstance* OutageTracker::update(const Event& event)
{
    if (event.kind == EventKind::nodeCut) {
        return beginOutage(kPartitionOutage, FaultKind::partition, {}, event.timeS);
    }
    if (event.kind == EventKind::nodeHealed) {
        return endOutage(kPartitionOutage, event.timeS);
    }
    const auto node = std::ranges::find(m_workersByNode, event.subject, &Groups::value_type::first);
    if (node == m_workersByNode.end()) {
        return nullptr;
    }
    if (event.kind == EventKind::nodeSilent) {
        return beginOutage(event.subject, FaultKind::crash, node->second, event.timeS);
    }
    if (event.kind == EventKind::nodeUp) {
        return endOutage(event.subject, event.timeS);
    }
    return nullptr;
}

const FaultInstance* OutageTracker::beginOutage(const std::string& name, FaultKind kind,
                                                const std::vector<int>& workers, double timeS)
{
    if (m_ongoing.contains(name)) {
        return nullptr;
    }
    m_ongoing[name] = m_all.size();
    FaultInstance& outage = m_all.emplace_back();
    outage.fault.atS = timeS;
    outage.fault.kind = kind;
    outage.fault.workers = workers;
    return &outage;
}

const FaultInstance* OutageTracker::endOutage(const std::string& name, double timeS)
{
    const auto ongoing = m_ongoing.find(name);
    if (ongoing == m_ongoing.end()) {
        return nullptr;
    }
    FaultInstance& outage = m_all[ongoing->second];
    outage.endedS = timeS;
    m_ongoing.erase(ongoing);
    return &outage;
}

std::vector<FaultInstance> OutageTracker::combinedWith(const ActiveFaults& injected) const
{
    std::vector<FaultInstance> all = injected.all();
    all.insert(all.end(), m_all.begin(), m_all.end());
    return all;
}

}  // namespace gossip
