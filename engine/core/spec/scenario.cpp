// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/scenario.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/worker_sites.h"

#include <algorithm>

namespace gossip {

std::vector<int> Scenario::groupOfWorker() const
{
    if (workers.groups.empty()) {
        return {};
    }
    std::vector<int> groups(std::size_t(std::max(workers.count, 0)), -1);
    for (std::size_t group = 0; group < workers.groups.size(); ++group) {
        const std::vector<int>& members = workers.groups[group].second;
        for (const int worker : members) {
            if (worker >= 0 && worker < workers.count) {
                groups[std::size_t(worker)] = int(group);
            }
        }
    }
    return groups;
}

std::size_t Scenario::topologyChangeCountAt(double timeS) const
{
    const auto next = std::partition_point(topologyChanges.begin(), topologyChanges.end(),
                                           [timeS](const TopologyChange& each) { return each.atS <= timeS; });
    return std::size_t(next - topologyChanges.begin());
}

std::string Scenario::workerName(int worker) const
{
    if (worker == kServerReplica) {
        return "server";
    }
    const bool hasName = worker >= 0 && std::size_t(worker) < workers.names.size();
    if (hasName) {
        return workers.names[std::size_t(worker)];
    }
    const std::vector<std::string> held = sitesOfWorker(workers, worker);
    return held.size() > 1 ? nameAfterSites(held) : std::to_string(worker);
}

std::string clockName(Clock clock)
{
    return nameOf(clock);
}

int effectiveWorkerCount(const Scenario& scenario)
{
    return isCentralized(scenario.protocol) ? 1 : scenario.workers.count;
}

}  // namespace gossip
