// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/model_progress.h"

#include "engine/run/workers/islands.h"

#include <algorithm>
#include <utility>

namespace gossip {

void ModelProgress::creditSteps()
{
    if (m_shared.scenario.workload != Workload::training || !m_shared.exchanges) {
        return;
    }
    std::vector<std::uint64_t> newSteps;
    for (const auto& replica : m_shared.replicas) {
        const std::uint64_t steps = replica->steps;
        const std::uint64_t credited = std::exchange(entryOf(replica->id).creditedSteps, steps);
        newSteps.push_back(steps - std::min(steps, credited));
    }
    for (const std::vector<int>& group : networkComponentsOf(m_shared)) {
        creditGroup(group, newSteps);
    }
    const std::uint64_t highest = highestSteps();
    for (Entry& entry : m_entries) {
        if (entry.modelSteps == highest) {
            entry.isBehind = false;
        }
    }
}

/// Gives every replica of a connected \p group the group's highest count plus the new steps of all its replicas.
void ModelProgress::creditGroup(const std::vector<int>& group, const std::vector<std::uint64_t>& newSteps)
{
    std::uint64_t before = 0;
    std::uint64_t since = 0;
    for (const int replica : group) {
        before = std::max(before, stepsOf(replica));
        since += newSteps[std::size_t(replica)];
    }
    for (const int replica : group) {
        entryOf(replica).modelSteps = before + since;
    }
}

void ModelProgress::onRestart(int replica, int source)
{
    Entry& entry = entryOf(replica);
    entry.modelSteps = stepsOf(source);
    entry.isBehind = entry.modelSteps < highestSteps();
}

std::uint64_t ModelProgress::highestSteps() const
{
    std::uint64_t highest = 0;
    for (const Entry& entry : m_entries) {
        highest = std::max(highest, entry.modelSteps.load());
    }
    return highest;
}

void ModelProgress::serialize(Archive& archive)
{
    for (Entry& entry : m_entries) {
        archive(entry.modelSteps, entry.isBehind, entry.creditedSteps);
    }
}

}  // namespace gossip
