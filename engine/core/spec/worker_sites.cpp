// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/worker_sites.h"

#include "engine/core/list_search.h"

#include <set>

namespace gossip {

std::vector<std::string> sitesOfWorker(const WorkersSpec& workers, int worker)
{
    std::vector<std::string> sites;
    for (const auto& [site, members] : workers.groups) {
        if (contains(members, worker)) {
            sites.push_back(site);
        }
    }
    return sites;
}

bool hasWorkerWithSeveralSites(const WorkersSpec& workers)
{
    std::set<int> seen;
    for (const auto& [site, members] : workers.groups) {
        for (const int worker : members) {
            if (!seen.insert(worker).second) {
                return true;
            }
        }
    }
    return false;
}

std::string nameAfterSites(const std::vector<std::string>& sites)
{
    std::string name;
    for (const std::string& site : sites) {
        if (!name.empty()) {
            name += '+';
        }
        name += site;
    }
    return name;
}

}  // namespace gossip
