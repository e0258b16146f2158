// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/cluster_view.h"

#include "cluster/islands.h"
#include "core/vector_ops.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <utility>

namespace gossip {

bool ClusterView::allDiverged() const
{
    return std::all_of(m_nodes.trainers().begin(), m_nodes.trainers().end(),
                       [](const auto& worker) { return worker->life == Life::diverged; });
}

bool ClusterView::anyoneCanStep() const
{
    return std::any_of(m_nodes.trainers().begin(), m_nodes.trainers().end(), [](const auto& worker) {
        return (worker->life == Life::running && !worker->held) || worker->life == Life::rejoining;
    });
}

void ClusterView::tellWaits(double nowS) const
{
    for (const auto& worker : m_nodes.trainers()) {
        const Lock lock(worker->mutex);
        if (worker->held) {
            m_nodes.listener.onWait(worker->id, worker->heldSinceS, nowS);
        }
    }
}

RunStatus ClusterView::status(double nowS) const
{
    const Lock unchanged(m_nodes.changing);
    RunStatus status;
    status.steps = stepsDone();
    status.epochs = m_nodes.epochsDone();
    status.workers = statuses();
    if (server()) {
        status.server = ServerStatus{isLiving(*server()), m_nodes.network.waitingAtServer(nowS)};
    }
    status.islands = islands();
    status.disturbances = disturbances();
    status.network = status.disturbances->network();
    status.probability = status.disturbances->highestProbability();
    status.standstillS = anyoneCanStep() ? 0.0 : std::max(0.0, nowS - m_nodes.lastProgressS.load());
    const Network::Totals totals = m_nodes.network.totals();
    status.messagesSent = totals.sent;
    status.bytesSent = totals.bytes;
    return status;
}

std::vector<WorkerStatus> ClusterView::statuses() const
{
    std::vector<WorkerStatus> all;
    for (const auto& worker : m_nodes.trainers()) {
        const double slow = m_nodes.slowFactor(worker->id);
        const Lock lock(worker->mutex);
        WorkerStatus status;
        status.state = worker->life == Life::crashed     ? WorkerState::crashed
                       : worker->life == Life::rejoining ? WorkerState::rejoining
                       : worker->life == Life::diverged  ? WorkerState::diverged
                       : worker->held                    ? WorkerState::waiting
                       : slow > 1.0                      ? WorkerState::slow
                                                         : WorkerState::running;
        status.steps = worker->steps.load();
        status.trainLoss = m_nodes.work->samplesPerStep() > 0 ? double(worker->newestLoss) : status.trainLoss;
        status.speed = 1.0 / slow;
        status.inbox = worker->protocol->waitingModels();
        status.probability = worker->protocol->probability().value_or(status.probability);
        if (const auto weight = worker->protocol->sumWeight(); weight && !weight->isZero()) {
            status.log2SumWeight = weight->log2();
        }
        all.push_back(status);
    }
    return all;
}

std::vector<std::vector<int>> ClusterView::islands() const
{
    return islandsOf(m_nodes);
}

double ClusterView::weightToBeSentAgain() const
{
    SumWeight sum;
    for (const auto& worker : m_nodes.replicas) {
        const Lock lock(worker->mutex);
        for (const auto& [receiver, message] : worker->unsent) {
            sum += message.weight;
        }
    }
    return sum.value();
}

std::uint64_t ClusterView::halfExchanges() const
{
    std::uint64_t count = m_nodes.halvesLost;
    for (const auto& worker : m_nodes.replicas) {
        const Lock lock(worker->mutex);
        count += std::uint64_t(std::count_if(worker->unsent.begin(), worker->unsent.end(), [](const auto& waiting) {
            return waiting.second.merging == Merging::bySum;
        }));
    }
    return count;
}

void ClusterView::visitWeights(const WeightVisitor& visit) const
{
    for (const auto& worker : m_nodes.replicas) {
        const Lock lock(worker->mutex);
        if (const auto weight = worker->protocol->sumWeight(); weight && m_nodes.placement.isHere(worker->id)) {
            visit(*weight, worker->x);
        }
        worker->protocol->visitWaiting(visit);
        for (const auto& [receiver, message] : worker->unsent) {
            visit(message.merging == Merging::bySum ? SumWeight(1.0) : message.weight, message.values());
        }
        if (worker->waitingAdoption) {
            visit(worker->waitingAdoption->weight, *worker->waitingAdoption->parameters);
        }
    }
}

ClusterView::Altered ClusterView::altered() const
{
    std::vector<double> sum(m_nodes.work->flatSize(), 0.0);
    std::uint64_t messages = 0;
    for (const auto& node : m_nodes.replicas) {
        const Lock lock(node->mutex);
        if (node->merge) {
            messages += node->merge->altered();
            addTo(std::span(sum).first(node->merge->moved().size()), node->merge->moved());
        }
    }
    return {messages, std::sqrt(std::inner_product(sum.begin(), sum.end(), sum.begin(), 0.0))};
}

std::optional<double> ClusterView::meanMoved() const
{
    std::vector<double> sum(m_nodes.work->flatSize(), 0.0);
    std::uint64_t leftOut = 0;
    for (const auto& worker : m_nodes.trainers()) {
        const Lock lock(worker->mutex);
        if (const MixingAccount* account = worker->protocol->mixingAccount(); account && !account->change.empty()) {
            addTo(sum, account->change);
            leftOut += account->leftOut;
        }
    }
    return leftOut == 0 ? std::nullopt
                        : std::optional(std::sqrt(std::inner_product(sum.begin(), sum.end(), sum.begin(), 0.0)) /
                                        double(workers()));
}

ClusterSnapshot ClusterView::snapshot(double nowS)
{
    ClusterSnapshot taken;
    taken.timeS = nowS;
    if (server()) {
        copyParameters(*server(), taken.server.emplace());
    }
    taken.islands = islands();
    Tally all;
    for (const auto& owned : m_nodes.trainers()) {
        Replica& worker = *owned;
        const double slow = m_nodes.slowFactor(worker.id);
        const Lock lock(worker.mutex);
        WorkerRow row;
        row.timeS = nowS;
        row.worker = worker.id;
        row.steps = worker.steps.load();
        row.alive = worker.life == Life::running;
        row.speed = 1.0 / slow;
        row.inbox = worker.protocol->waitingModels();
        row.waitedS = worker.waitedUntil(nowS);
        if (worker.tally.lossCount > 0 && m_nodes.work->samplesPerStep() > 0) {
            row.trainLoss = worker.tally.lossSum / double(worker.tally.lossCount);
        }
        if (worker.tally.stalenessShare > 0.0) {
            row.staleness = worker.tally.stalenessSum / worker.tally.stalenessShare;
        }
        row.probability = worker.protocol->probability();
        if (const auto weight = worker.protocol->sumWeight(); weight && row.alive) {
            row.sumWeight = weight->value();
            row.log2SumWeight = weight->log2();
        }
        all += worker.tally;
        worker.earlier += std::exchange(worker.tally, {});
        taken.metrics.workersAlive += row.alive ? 1 : 0;
        const bool isAtHand = m_nodes.placement.isHere(worker.id) || std::exchange(worker.isShown, false);
        if (row.alive && isAtHand) {
            if (m_nodes.work->samplesPerStep() == 0) {
                row.value = double(worker.x.front());
            }
            taken.living.push_back(worker.id);
            taken.parameters.push_back(worker.x);
        }
        taken.rows.push_back(row);
    }
    // On the live clock somebody may have gone down since the islands were looked at.
    for (std::vector<int>& island : taken.islands) {
        std::erase_if(island, [&](int worker) { return !taken.rows[std::size_t(worker)].alive; });
    }
    std::erase_if(taken.islands, [](const std::vector<int>& island) { return island.empty(); });
    taken.meanModelCouldExist = taken.islands.size() <= 1;
    MetricsRow& metrics = taken.metrics;
    metrics.timeS = nowS;
    metrics.steps = stepsDone();
    metrics.epochs = m_nodes.epochsDone();
    taken.isWhole = metrics.workersAlive == int(taken.living.size()) && !(taken.server && taken.server->empty());
    if (all.lossCount > 0 && m_nodes.work->samplesPerStep() > 0) {
        metrics.trainLoss = all.lossSum / double(all.lossCount);
    }
    if (all.stalenessShare > 0.0) {
        metrics.stalenessMean = all.stalenessSum / all.stalenessShare;
    }
    const double elapsed = nowS - m_lastSnapshotS;
    if (elapsed > 0.0 && metrics.steps > m_stepsAtSnapshot && m_nodes.work->samplesPerStep() > 0) {
        metrics.samplesPerSecond = double(metrics.steps - m_stepsAtSnapshot) * m_nodes.work->samplesPerStep() / elapsed;
    }
    const Network::Totals totals = m_nodes.network.totals();
    metrics.messagesSent = totals.sent;
    metrics.messagesDelivered = totals.delivered;
    metrics.messagesLost = totals.lost;
    metrics.bytesSent = totals.bytes;
    m_lastSnapshotS = nowS;
    m_stepsAtSnapshot = metrics.steps;
    return taken;
}

std::vector<int> ClusterView::workersOfOutputModel() const
{
    std::vector<int> all(m_nodes.trainers().size());
    std::iota(all.begin(), all.end(), 0);
    std::erase_if(all, [this](int worker) {
        const Replica& replica = m_nodes.at(worker);
        const Lock lock(replica.mutex);
        return replica.x.empty();
    });
    std::vector<int> living;
    std::copy_if(all.begin(), all.end(), std::back_inserter(living), [this](int worker) { return isLiving(worker); });
    return living.empty() ? all : living;
}

void ClusterView::copyParameters(int id, FlatArray& out) const
{
    const Replica& worker = m_nodes.at(id);
    const Lock lock(worker.mutex);
    out = worker.x;
}

void ClusterView::saveInterval(StateWriter& out) const
{
    out.number(m_lastSnapshotS);
    out.integer(m_stepsAtSnapshot);
}

void ClusterView::loadInterval(StateReader& in)
{
    m_lastSnapshotS = in.number();
    m_stepsAtSnapshot = in.integer<std::uint64_t>();
}

}  // namespace gossip
