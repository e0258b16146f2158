// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/outage_tracker.h"

#include <algorithm>

namespace gossip {

const InterventionInstance* OutageTracker::update(const Event& event)
{
    if (event.kind == EventKind::nodeCut) {
        return beginOutage(kPartitionOutage, InterventionKind::partition, {}, event.timeS);
    }
    if (event.kind == EventKind::nodeHealed) {
        return endOutage(kPartitionOutage, event.timeS);
    }
    const auto node = std::ranges::find(m_workersByNode, event.subject, &Groups::value_type::first);
    if (node == m_workersByNode.end()) {
        return nullptr;
    }
    if (event.kind == EventKind::nodeSilent) {
        return beginOutage(event.subject, InterventionKind::crash, node->second, event.timeS);
    }
    if (event.kind == EventKind::nodeUp) {
        return endOutage(event.subject, event.timeS);
    }
    return nullptr;
}

const InterventionInstance* OutageTracker::beginOutage(const std::string& name, InterventionKind kind,
                                                       const std::vector<int>& workers, double timeS)
{
    if (m_ongoing.contains(name)) {
        return nullptr;
    }
    m_ongoing[name] = m_all.size();
    InterventionInstance& outage = m_all.emplace_back();
    outage.intervention.atS = timeS;
    outage.intervention.kind = kind;
    outage.intervention.workers = workers;
    return &outage;
}

const InterventionInstance* OutageTracker::endOutage(const std::string& name, double timeS)
{
    const auto ongoing = m_ongoing.find(name);
    if (ongoing == m_ongoing.end()) {
        return nullptr;
    }
    InterventionInstance& outage = m_all[ongoing->second];
    outage.endedS = timeS;
    m_ongoing.erase(ongoing);
    return &outage;
}

std::vector<InterventionInstance> OutageTracker::combinedWith(const ActiveInterventions& injected) const
{
    std::vector<InterventionInstance> all = injected.all();
    all.insert(all.end(), m_all.begin(), m_all.end());
    return all;
}

}  // namespace gossip
