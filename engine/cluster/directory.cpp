// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/directory.h"

#include <utility>

namespace gossip {

namespace {

Tally growthOf(const Tally& before, const Tally& now)
{
    const bool beganAnew = now.lossCount < before.lossCount;
    return beganAnew ? now
                     : Tally{now.lossSum - before.lossSum, now.lossCount - before.lossCount,
                             now.stalenessSum - before.stalenessSum, now.stalenessShare - before.stalenessShare};
}

}  // namespace

std::vector<NodeReport> Directory::tell(double nowS) const
{
    std::vector<NodeReport> reports;
    for (const auto& replica : m_nodes.replicas) {
        if (m_nodes.placement.isHere(replica->id)) {
            const Lock lock(replica->mutex);
            reports.push_back({.node = replica->id,
                               .life = replica->life,
                               .held = replica->held,
                               .waitedS = replica->waitedUntil(nowS),
                               .newestLoss = replica->newestLoss,
                               .tally = Tally(replica->earlier) += replica->tally,
                               .inbox = replica->protocol->waitingModels(),
                               .weight = replica->protocol->sumWeight(),
                               .probability = replica->protocol->probability()});
        }
    }
    return reports;
}

std::vector<std::uint64_t> Directory::steps() const
{
    return {m_nodes.stepsOf.begin(), m_nodes.stepsOf.end()};
}

void Directory::hear(const NodeReport& report, std::uint64_t deafTo, double nowS)
{
    Replica& standIn = m_nodes.at(report.node);
    const Lock lock(standIn.mutex);
    NodeReport& newest = static_cast<HeardProtocol&>(*standIn.protocol).newest;
    standIn.tally += growthOf(newest.tally, report.tally);
    newest = report;
    standIn.life = report.life;
    standIn.held = report.held;
    standIn.heldSinceS = nowS;
    standIn.waitedS = report.waitedS;
    standIn.newestLoss = report.newestLoss;
    standIn.deafTo = deafTo;
}

void Directory::hearSteps(int node, std::uint64_t steps, double nowS)
{
    Replica& replica = m_nodes.at(node);
    if (steps <= replica.steps) {
        return;
    }
    const Lock lock(replica.mutex);
    if (steps > replica.steps && (!m_nodes.placement.isHere(node) || replica.life == Life::crashed)) {
        m_nodes.steps.addElsewhere(steps - replica.steps.exchange(steps));
        m_nodes.lastProgressS = nowS;
    }
}

void Directory::lose(int host)
{
    for (const auto& replica : m_nodes.replicas) {
        if (m_nodes.placement.host(replica->id) == host) {
            const Lock lock(replica->mutex);
            replica->life = Life::crashed;
            replica->held = false;
        }
    }
}

void Directory::show(int node, FlatArray x)
{
    Replica& standIn = m_nodes.at(node);
    const Lock lock(standIn.mutex);
    standIn.x = std::move(x);
    standIn.isShown = true;
}

}  // namespace gossip
