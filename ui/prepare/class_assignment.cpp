// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/prepare/class_assignment.h"

#include <QtGlobal>

#include <algorithm>
#include <string>
#include <utility>

namespace gossip::ui {

namespace {

std::vector<int> classHolders(const gossip::Scenario& scenario, const gossip::ClassMatrix& counts, int label)
{
    const auto& given = scenario.dataset.partition.holders;
    if (const auto byHand = given.find(label); byHand != given.end()) {
        return byHand->second;
    }
    std::vector<int> workers;
    for (std::size_t worker = 0; worker < counts.size(); ++worker) {
        if (counts[worker][std::size_t(label)] > 0) {
            workers.push_back(int(worker));
        }
    }
    return workers;
}

}  // namespace

std::vector<int> workersAtSameSite(const gossip::Scenario& scenario, int worker)
{
    for (const auto& [name, members] : scenario.workers.groups) {
        if (std::find(members.begin(), members.end(), worker) != members.end()) {
            return members;
        }
    }
    return {worker};
}

gossip::Scenario withClassAssigned(gossip::Scenario scenario, int label, std::vector<int> workers)
{
    std::sort(workers.begin(), workers.end());
    scenario.dataset.partition.holders[label] = std::move(workers);
    return scenario;
}

gossip::Result<gossip::Scenario> withClassToggled(const gossip::Scenario& scenario, const gossip::ClassMatrix& counts,
                                                  int label, int worker)
{
    std::vector<int> holders = classHolders(scenario, counts, label);
    if (std::erase(holders, worker) == 0) {
        holders.push_back(worker);
    }
    if (holders.empty()) {
        return gossip::error(
            QT_TRANSLATE_NOOP(
                "engine",
                "Only %1 holds class %2. Assign it to another worker first, so that its images are still used."),
            {scenario.workerName(worker), std::to_string(label)});
    }
    return withClassAssigned(scenario, label, std::move(holders));
}

}  // namespace gossip::ui
