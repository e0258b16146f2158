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

/// Returns \p name, with as many primes appended as it takes to tell it from the names of the other \p workers.
std::string uniqueWorkerName(const WorkersSpec& workers, std::string name)
{
    while (std::ranges::find(workers.names, name) != workers.names.end()) {
        name += "'";
    }
    return name;
}

/// Adds \p worker to the smallest site and names it after that. Without sites, it is named after its index.
void addWorker(WorkersSpec& workers, int worker)
{
    std::string name = std::to_string(worker);
    if (!workers.groups.empty()) {
        const auto sizeOf = [](const auto& site) { return site.second.size(); };
        auto& [site, members] = *std::ranges::min_element(workers.groups, {}, sizeOf);
        members.push_back(worker);
        if (!site.empty()) {
            name = site + "-" + std::to_string(members.size());
        }
    }
    if (!workers.names.empty()) {
        workers.names.push_back(uniqueWorkerName(workers, name));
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

/// Returns a sort key that is larger for a worker whose removal changes the scenario less. In this order, it matters
/// that no site becomes empty, that no fault loses its worker, that the site is large, and that the partition side is.
auto dispensability(const Scenario& scenario, int worker, int count)
{
    std::size_t siteSize = 0;
    for (const auto& [name, members] : scenario.workers.groups) {
        if (listsWorker(members, worker)) {
            siteSize = members.size();
        }
    }
    int smallestSide = count;
    bool isNamedByFault = false;
    for (const Fault& fault : scenario.faults) {
        smallestSide = std::min(smallestSide, sideSize(fault, worker, count));
        if (listsWorker(fault.workers, worker) || fault.from == worker || fault.to == worker) {
            isNamedByFault = true;
        }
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

/// Removes the sites without workers. Their classes go with them, because a site that inherited them would no longer
/// gain from training with the others.
void removeEmptySites(Scenario& scenario)
{
    for (const auto& site : scenario.workers.groups) {
        if (site.second.empty()) {
            std::erase_if(scenario.dataset.partition.classes,
                          [&site](const auto& held) { return held.first == site.first; });
        }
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
        // Of equally dispensable workers, the last one is removed, so that the fewest are renumbered.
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
