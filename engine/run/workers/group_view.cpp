// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/group_view.h"

#include "engine/core/vector_ops.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/workers/islands.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <span>
#include <utility>

namespace gossip {

namespace {

/// Sets WorkerRow::isScored.
void excludeAttackers(const ActiveFaults& faults, std::vector<WorkerRow>& rows)
{
    const auto isHonest = [&faults](const WorkerRow& row) { return row.alive && !faults.corruption(row.worker); };
    if (std::ranges::none_of(rows, isHonest)) {
        return;
    }
    for (WorkerRow& row : rows) {
        row.isScored = !faults.corruption(row.worker);
    }
}

}  // namespace

bool GroupView::allDiverged() const
{
    return std::all_of(m_shared.workerReplicas().begin(), m_shared.workerReplicas().end(),
                       [](const auto& worker) { return worker->state == ReplicaState::diverged; });
}

bool GroupView::anyWorkerCanStep() const
{
    return std::any_of(m_shared.workerReplicas().begin(), m_shared.workerReplicas().end(), [](const auto& worker) {
        return (worker->state == ReplicaState::running && !worker->suspended) ||
               worker->state == ReplicaState::rejoining;
    });
}

RunStatus GroupView::status(double nowS) const
{
    const Lock unchanged(m_shared.faultChangeMutex);
    RunStatus status;
    status.steps = stepsDone();
    status.epochs = m_shared.epochsDone();
    status.workers = statuses();
    if (server()) {
        status.server = ServerStatus{isAlive(*server()), m_shared.network.waitingAtServer(nowS)};
    }
    status.islands = islands();
    status.faults = activeFaults();
    status.network = status.faults->network();
    status.probability = status.faults->highestProbability();
    status.standstillS = anyWorkerCanStep() ? 0.0 : std::max(0.0, nowS - m_shared.lastProgressS.load());
    const Network::Totals totals = m_shared.network.totals();
    status.messagesSent = totals.sent;
    status.bytesSent = totals.bytes;
    return status;
}

std::vector<WorkerStatus> GroupView::statuses() const
{
    std::vector<WorkerStatus> all;
    for (const auto& worker : m_shared.workerReplicas()) {
        const double slow = m_shared.slowFactor(worker->id);
        const Lock lock(worker->mutex);
        WorkerStatus status;
        status.state = worker->state == ReplicaState::crashed     ? WorkerState::crashed
                       : worker->state == ReplicaState::rejoining ? WorkerState::rejoining
                       : worker->state == ReplicaState::diverged  ? WorkerState::diverged
                       : worker->suspended                        ? WorkerState::waiting
                       : slow > 1.0                               ? WorkerState::slow
                                                                  : WorkerState::running;
        status.steps = worker->steps.load();
        status.trainLoss = m_shared.work->samplesPerStep() > 0 ? double(worker->newestLoss) : status.trainLoss;
        status.speed = 1.0 / slow;
        if (m_shared.work->samplesPerStep() == 0 && m_shared.scenario.clock == Clock::simulated) {
            status.value = double(worker->x.front());
        }
        const ProtocolState shown = worker->protocol->state();
        status.inbox = shown.inbox;
        status.probability = shown.probability.value_or(status.probability);
        if (shown.weight && !shown.weight->isZero()) {
            status.log2SumWeight = shown.weight->log2();
        }
        all.push_back(status);
    }
    return all;
}

std::vector<std::vector<int>> GroupView::islands() const
{
    return islandsOf(m_shared);
}

bool GroupView::isTrainingAlone() const
{
    return trainsAlone(m_shared.scenario) &&
           std::ranges::all_of(islands(), [](const std::vector<int>& island) { return island.size() == 1; });
}

double GroupView::weightAwaitingResend() const
{
    SumWeight sum;
    for (const auto& worker : m_shared.replicas) {
        const Lock lock(worker->mutex);
        for (const auto& [receiver, message] : worker->unsent) {
            sum += message.weight;
        }
    }
    return sum.value();
}

std::uint64_t GroupView::incompleteExchanges() const
{
    std::uint64_t count = m_shared.lostExchangeReplies;
    for (const auto& worker : m_shared.replicas) {
        const Lock lock(worker->mutex);
        count += std::uint64_t(std::count_if(worker->unsent.begin(), worker->unsent.end(), [](const auto& waiting) {
            return waiting.second.mergePolicy == MergePolicy::bySum;
        }));
    }
    return count;
}

SendAttempts GroupView::sendAttempts() const
{
    SendAttempts sum;
    for (const auto& replica : m_shared.replicas) {
        const Lock lock(replica->mutex);
        sum.all += replica->sendAttempts.all;
        sum.blocked += replica->sendAttempts.blocked;
    }
    return sum;
}

std::optional<DeliveryObstacle> GroupView::mainDeliveryObstacle() const
{
    const Network::Totals totals = m_shared.network.totals();
    const std::uint64_t underWay = totals.sent - std::min(totals.sent, totals.delivered + totals.lost);
    using Count = std::pair<std::uint64_t, DeliveryObstacle>;
    const auto [count, obstacle] = std::max({Count(m_shared.lostToPartitions.load(), DeliveryObstacle::partition),
                                             Count(m_shared.lostToCrashes.load(), DeliveryObstacle::crash),
                                             Count(m_shared.lostAtRandom.load(), DeliveryObstacle::loss),
                                             Count(underWay, DeliveryObstacle::delay)});
    // The most frequent of four reasons explains at least a quarter, unless other processes have lost the messages.
    const bool isKnown = count > 0 && 4 * count >= totals.lost + underWay;
    return isKnown ? std::optional(obstacle) : std::nullopt;
}

bool GroupView::isRuleWithoutEffect() const
{
    bool gotMessages = false;
    for (const auto& worker : m_shared.workerReplicas()) {
        const Lock lock(worker->mutex);
        const ProtocolState shown = worker->protocol->state();
        if (shown.ruleChangedModel) {
            return false;
        }
        gotMessages = gotMessages || shown.ruleGotMessages;
    }
    return gotMessages;
}

void GroupView::visitWeights(const WeightVisitor& visit) const
{
    for (const auto& worker : m_shared.replicas) {
        const Lock lock(worker->mutex);
        const ProtocolState shown = worker->protocol->state();
        if (shown.weight && m_shared.placement.isLocal(worker->id)) {
            visit(*shown.weight, worker->x);
        }
        for (const Message* kept : shown.conserved) {
            visit(shown.weight ? kept->weight : SumWeight(1.0), kept->rawValues());
        }
        for (const auto& [receiver, message] : worker->unsent) {
            visit(message.mergePolicy == MergePolicy::bySum ? SumWeight(1.0) : message.weight, message.values());
        }
        if (worker->pendingRestore) {
            visit(worker->pendingRestore->weight, *worker->pendingRestore->parameters);
        }
    }
}

std::optional<double> GroupView::meanDrift() const
{
    std::vector<double> sum(m_shared.work->flatSize(), 0.0);
    std::uint64_t leftOut = 0;
    for (const auto& worker : m_shared.workerReplicas()) {
        const Lock lock(worker->mutex);
        if (const MixingBalance* account = worker->protocol->state().balance; account && !account->change.empty()) {
            addTo(sum, account->change);
            leftOut += account->skippedCount;
        }
    }
    return leftOut == 0 ? std::nullopt
                        : std::optional(std::sqrt(std::inner_product(sum.begin(), sum.end(), sum.begin(), 0.0)) /
                                        double(workers()));
}

GroupSnapshot GroupView::snapshot(double nowS)
{
    GroupSnapshot result;
    result.timeS = nowS;
    if (server()) {
        copyParameters(*server(), result.server.emplace());
    }
    result.islands = islands();
    StepStatistics all;
    std::optional<bool> hasLocalSteps;  // It is set if the protocol has rounds.
    for (const auto& owned : m_shared.workerReplicas()) {
        Replica& worker = *owned;
        const double slow = m_shared.slowFactor(worker.id);
        const Lock lock(worker.mutex);
        WorkerRow row;
        row.timeS = nowS;
        row.worker = worker.id;
        row.steps = worker.steps.load();
        row.alive = worker.state == ReplicaState::running;
        row.speed = 1.0 / slow;
        const ProtocolState shown = worker.protocol->state();
        if (shown.synchronized) {
            hasLocalSteps = shown.synchronized->hasLocalSteps;
        }
        row.inbox = shown.inbox;
        row.waitedS = worker.waitedUntil(nowS);
        if (worker.tally.lossCount > 0 && m_shared.work->samplesPerStep() > 0) {
            row.trainLoss = worker.tally.lossSum / double(worker.tally.lossCount);
        }
        if (worker.tally.stalenessShare > 0.0) {
            row.staleness = worker.tally.stalenessSum / worker.tally.stalenessShare;
        }
        row.probability = shown.probability;
        if (const auto weight = shown.weight; weight && row.alive) {
            row.sumWeight = weight->value();
            row.log2SumWeight = weight->log2();
        }
        all += worker.tally;
        worker.earlierTally += std::exchange(worker.tally, {});
        result.metrics.workersAlive += row.alive ? 1 : 0;
        const bool isAtHand = m_shared.placement.isLocal(worker.id) || std::exchange(worker.hasFreshModel, false);
        if (row.alive && isAtHand) {
            result.living.push_back(worker.id);
            result.parameters.push_back(worker.x);
        }
        result.rows.push_back(row);
    }
    excludeAttackers(*activeFaults(), result.rows);
    // On the live clock, a worker may have crashed since the islands were computed.
    for (std::vector<int>& island : result.islands) {
        std::erase_if(island, [&](int worker) { return !result.rows[std::size_t(worker)].alive; });
    }
    std::erase_if(result.islands, [](const std::vector<int>& island) { return island.empty(); });
    if (hasLocalSteps) {
        std::vector<FlatArray>& models = *hasLocalSteps ? result.atLastRound = result.parameters : result.parameters;
        for (const std::vector<int>& island : result.islands) {
            useSynchronizedModels(island, result.living, models);
        }
    }
    for (std::size_t i = 0; i < result.living.size() && m_shared.work->samplesPerStep() == 0; ++i) {
        result.rows[std::size_t(result.living[i])].value = double(result.parameters[i].front());
    }
    MetricsRow& metrics = result.metrics;
    metrics.timeS = nowS;
    metrics.steps = stepsDone();
    metrics.epochs = m_shared.epochsDone();
    result.isComplete = metrics.workersAlive == int(result.living.size()) && !(result.server && result.server->empty());
    if (all.lossCount > 0 && m_shared.work->samplesPerStep() > 0) {
        metrics.trainLoss = all.lossSum / double(all.lossCount);
    }
    if (all.stalenessShare > 0.0) {
        metrics.stalenessMean = all.stalenessSum / all.stalenessShare;
    }
    const double elapsed = nowS - m_lastSnapshotS;
    if (elapsed > 0.0 && metrics.steps > m_stepsAtSnapshot && m_shared.work->samplesPerStep() > 0) {
        metrics.samplesPerSecond =
            double(metrics.steps - m_stepsAtSnapshot) * m_shared.work->samplesPerStep() / elapsed;
    }
    const Network::Totals totals = m_shared.network.totals();
    metrics.messagesSent = totals.sent;
    metrics.messagesDelivered = totals.delivered;
    metrics.messagesLost = totals.lost;
    metrics.bytesSent = totals.bytes;
    m_lastSnapshotS = nowS;
    m_stepsAtSnapshot = metrics.steps;
    return result;
}

std::vector<int> GroupView::workersOfOutputModel() const
{
    const auto isElsewhere = [this](int worker) {
        const Replica& replica = m_shared.at(worker);
        const Lock lock(replica.mutex);
        return replica.x.empty();
    };
    std::vector<int> largest;
    for (std::vector<int>& island : islands()) {
        std::erase_if(island, isElsewhere);
        if (island.size() > largest.size()) {
            largest = std::move(island);
        }
    }
    if (largest.empty()) {
        largest.resize(m_shared.workerReplicas().size());
        std::iota(largest.begin(), largest.end(), 0);
        std::erase_if(largest, isElsewhere);
    }
    return largest;
}

void GroupView::copyParameters(int id, FlatArray& out) const
{
    const Replica& worker = m_shared.at(id);
    const Lock lock(worker.mutex);
    out = worker.x;
}

void GroupView::copyScoredModel(int id, FlatArray& out) const
{
    const Replica& worker = m_shared.at(id);
    const Lock lock(worker.mutex);
    const std::span<const float> latest = worker.protocol->state().synchronized.value_or(SynchronizedModels()).latest;
    const std::span<const float> model = latest.empty() || work().samplesPerStep() == 0 ? worker.x : latest;
    out.assign(model.begin(), model.end());
}

std::vector<FlatArray> GroupView::modelsOf(const std::vector<int>& workers) const
{
    std::vector<FlatArray> models(workers.size());
    for (std::size_t i = 0; i < workers.size(); ++i) {
        copyScoredModel(workers[i], models[i]);
    }
    for (const std::vector<int>& island : islands()) {
        useSynchronizedModels(island, workers, models);
    }
    return models;
}

/// Replaces the models of the island's workers with their own results of the last round that all of them have
/// completed. Workers whose results differ, or that are more than one round apart, therefore still differ.
/// \param models  One per entry of \p workers, which ascend.
void GroupView::useSynchronizedModels(const std::vector<int>& island, const std::vector<int>& workers,
                                      std::vector<FlatArray>& models) const
{
    if (m_shared.scenario.clock == Clock::distributed) {  // The rounds of other PCs are unknown.
        for (std::size_t i = 0; i < workers.size(); ++i) {
            copyScoredModel(workers[i], models[i]);
        }
        return;
    }
    // No further round can complete while one worker is locked, so the others keep the models of the common round.
    const Replica& first = m_shared.at(island.front());
    const Lock holdsRound(first.mutex);
    const std::optional<SynchronizedModels> ofFirst = first.protocol->state().synchronized;
    if (!ofFirst) {
        return;
    }
    const auto visitAll = [&](const auto& visit) {
        visit(island.front(), *ofFirst);
        for (const int worker : std::span(island).subspan(1)) {
            const Replica& other = m_shared.at(worker);
            const Lock lock(other.mutex);
            visit(worker, *other.protocol->state().synchronized);
        }
    };
    std::uint32_t common = ofFirst->round;
    visitAll([&](int, const SynchronizedModels& own) { common = std::min(common, own.round); });
    visitAll([&](int worker, const SynchronizedModels& own) {
        const auto model = own.round == common + 1 && !own.previous.empty() ? own.previous : own.latest;
        const auto place = std::ranges::lower_bound(workers, worker);
        if (place != workers.end() && *place == worker && !model.empty()) {
            models[std::size_t(place - workers.begin())].assign(model.begin(), model.end());
        }
    });
}

void GroupView::serializeInterval(Archive& archive)
{
    archive.anyNumber(m_lastSnapshotS);
    archive(m_stepsAtSnapshot);
}

}  // namespace gossip
