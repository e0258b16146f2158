// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/worker_count.h"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace gossip::scenario {

namespace {

/// Returns an unused name for a new worker, derived from its group or, without a group, from its index.
std::string uniqueWorkerName(const WorkersSpec& workers, int worker, const std::string& group, std::size_t members)
{
    const auto isFree = [&](const std::string& name) {
        return std::find(workers.names.begin(), workers.names.end(), name) == workers.names.end();
    };
    std::string name = group.empty() ? std::to_string(worker) : group + "-" + std::to_string(members);
    while (!isFree(name)) {
        name += "'";
    }
    return name;
}

void addWorker(WorkersSpec& workers, int worker)
{
    const auto smallest =
        std::min_element(workers.groups.begin(), workers.groups.end(),
                         [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
    const bool grouped = smallest != workers.groups.end();
    if (grouped) {
        smallest->second.push_back(worker);
    }
    if (!workers.names.empty()) {
        workers.names.push_back(
            uniqueWorkerName(workers, worker, grouped ? smallest->first : "", grouped ? smallest->second.size() : 0));
    }
    if (!workers.speed.empty()) {
        workers.speed.push_back(1.0);
    }
}

bool listsWorker(const std::vector<int>& workers, int worker)
{
    return std::ranges::find(workers, worker) != workers.end();
}

/// Returns the number of workers on the same side of \p partition as \p worker, out of \p count.
int sideSize(const Fault& partition, int worker, int count)
{
    int unlisted = count;
    for (const std::vector<int>& side : partition.groups) {
        if (listsWorker(side, worker)) {
            return int(side.size());
        }
        unlisted -= int(side.size());
    }
    return unlisted;
}

/// Returns a value that is the larger, the less the experiment changes without \p worker.
auto dispensability(const Scenario& scenario, int worker, int count)
{
    std::size_t siteSize = 0;
    for (const auto& [name, members] : scenario.workers.groups) {
        siteSize = listsWorker(members, worker) ? members.size() : siteSize;
    }
    int smallestSide = count;
    bool isNamedByFault = false;
    for (const Fault& fault : scenario.faults) {
        smallestSide = std::min(smallestSide, sideSize(fault, worker, count));
        isNamedByFault =
            isNamedByFault || listsWorker(fault.workers, worker) || fault.from == worker || fault.to == worker;
    }
    return std::tuple(siteSize != 1, !isNamedByFault, siteSize, smallestSide);
}

/// Removes the element of \p worker from a list that is empty or has one element per worker.
template <class T>
void eraseElementOf(std::vector<T>& perWorker, int worker)
{
    if (std::size_t(worker) < perWorker.size()) {
        perWorker.erase(perWorker.begin() + worker);
    }
}

void removeWorker(Scenario& scenario, int removed)
{
    const auto renumbered = [removed](int worker) { return worker > removed ? worker - 1 : worker; };
    const auto removeFrom = [&](std::vector<int>& workers) {
        std::erase(workers, removed);
        std::ranges::transform(workers, workers.begin(), renumbered);
    };
    eraseElementOf(scenario.workers.names, removed);
    eraseElementOf(scenario.workers.speed, removed);
    eraseElementOf(scenario.startValues, removed);
    for (auto& [name, members] : scenario.workers.groups) {
        removeFrom(members);
    }

    std::map<int, double> labelNoise;
    for (const auto& [worker, share] : scenario.dataset.labelNoiseByWorker) {
        if (worker != removed) {
            labelNoise[renumbered(worker)] = share;
        }
    }
    scenario.dataset.labelNoiseByWorker = std::move(labelNoise);

    // A fault goes with its only worker, because an empty list can mean all workers.
    std::erase_if(scenario.faults, [removed](const Fault& fault) {
        return fault.workers == std::vector{removed} || fault.from == removed || fault.to == removed;
    });
    for (Fault& fault : scenario.faults) {
        removeFrom(fault.workers);
        std::ranges::for_each(fault.groups, removeFrom);
        fault.from = renumbered(fault.from);
        fault.to = renumbered(fault.to);
    }
}

/// Removes the sites without workers. Their classes go with them, or a site would be best off alone.
void removeEmptySites(Scenario& scenario)
{
    for (const auto& site : scenario.workers.groups) {
        std::erase_if(scenario.dataset.partition.classes,
                      [&site](const auto& held) { return site.second.empty() && held.first == site.first; });
    }
    std::erase_if(scenario.workers.groups, [](const auto& site) { return site.second.empty(); });
}

}  // namespace

void adaptToWorkerCount(Scenario& scenario, int before)
{
    for (int worker = before; worker < scenario.workers.count; ++worker) {
        addWorker(scenario.workers, worker);
        if (!scenario.startValues.empty()) {
            scenario.startValues.push_back(0.0);
        }
    }
    for (int count = before; count > scenario.workers.count; --count) {
        int chosen = 0;
        for (int worker = 1; worker < count; ++worker) {
            if (dispensability(scenario, worker, count) >= dispensability(scenario, chosen, count)) {
                chosen = worker;
            }
        }
        removeWorker(scenario, chosen);
    }
    // Samples that record their site cannot move to another one.
    if (scenario.dataset.partition.kind != PartitionKind::sites) {
        removeEmptySites(scenario);
    }
}

}  // namespace gossip::scenario
