// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/group_view.h"

#include "engine/core/vector_ops.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/workers/islands.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <numeric>
#include <ranges>
#include <span>
#include <utility>

namespace gossip {

namespace {

/// Clears WorkerRow::isScored for the Byzantine workers, unless no honest worker is alive.
void excludeAttackers(const ActiveInterventions& interventions, std::vector<WorkerRow>& rows)
{
    const auto isHonest = [&interventions](const WorkerRow& row) {
        return row.alive && !interventions.corruption(row.worker);
    };
    if (std::ranges::none_of(rows, isHonest)) {
        return;
    }
    for (WorkerRow& row : rows) {
        row.isScored = !interventions.corruption(row.worker);
    }
}

/// Removes the workers that are not alive according to \p rows, and the islands that this leaves empty.
void removeDeadWorkers(std::vector<std::vector<int>>& islands, const std::vector<WorkerRow>& rows)
{
    for (std::vector<int>& island : islands) {
        std::erase_if(island, [&](int worker) { return !rows[std::size_t(worker)].alive; });
    }
    std::erase_if(islands, [](const std::vector<int>& island) { return island.empty(); });
}

WorkerState displayedStateOf(const Replica& worker, double slowFactor)
{
    switch (worker.state.load()) {
    case ReplicaState::crashed:
        return WorkerState::crashed;
    case ReplicaState::rejoining:
        return WorkerState::rejoining;
    case ReplicaState::diverged:
        return WorkerState::diverged;
    case ReplicaState::running:
        break;
    }
    if (worker.suspended) {
        return WorkerState::waiting;
    }
    return slowFactor > 1.0 ? WorkerState::slow : WorkerState::running;
}

}  // namespace

std::vector<int> GroupSnapshot::largestIsland() const
{
    if (islands.empty()) {
        return {};
    }
    return *std::ranges::max_element(islands, {}, [](const std::vector<int>& island) { return island.size(); });
}

std::optional<FlatArray> GroupSnapshot::meanOfLargestIsland() const
{
    std::vector<std::size_t> indices;
    for (const int worker : largestIsland()) {
        const auto place = std::ranges::lower_bound(living, worker);
        if (place != living.end() && *place == worker) {
            indices.push_back(std::size_t(place - living.begin()));
        }
    }
    if (indices.empty()) {
        return std::nullopt;
    }
    return metrics::averageModels(scoredModels(), indices);
}

std::optional<FlatArray> GroupSnapshot::outputModel() const
{
    return server && !server->empty() ? server : meanOfLargestIsland();
}

bool GroupView::allDiverged() const
{
    return std::ranges::all_of(m_shared.workerReplicas(),
                               [](const auto& worker) { return worker->state == ReplicaState::diverged; });
}

bool GroupView::anyWorkerCanStep() const
{
    // A rejoining worker counts, because it runs again without any command: with a peer's model, or else with its own.
    return std::ranges::any_of(m_shared.workerReplicas(), [](const auto& worker) {
        return (worker->state == ReplicaState::running && !worker->suspended) ||
               worker->state == ReplicaState::rejoining;
    });
}

RunStatus GroupView::status(double nowS) const
{
    const Lock unchanged(m_shared.interventionChangeMutex);
    RunStatus status;
    status.steps = stepsDone();
    status.epochs = m_shared.epochsDone();
    status.workers = statuses();
    if (server()) {
        status.server = ServerStatus{isAlive(*server()), m_shared.network.waitingAtServer(nowS)};
    }
    status.islands = islands();
    status.interventions = activeInterventions();
    status.network = status.interventions->network();
    status.probability = status.interventions->highestProbability();
    if (!anyWorkerCanStep()) {
        status.standstillS = std::max(0.0, nowS - m_shared.lastProgressS.load());
    }
    const Network::Totals totals = m_shared.network.totals(nowS);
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
        status.state = displayedStateOf(*worker, slow);
        status.steps = worker->steps.load();
        status.speed = 1.0 / slow;
        if (work().hasData()) {
            status.trainLoss = double(worker->newestLoss);
        } else if (m_shared.scenario.clock == Clock::simulated) {
            status.value = double(worker->x.front());
        }
        const ProtocolState shown = worker->protocol->state();
        status.inbox = shown.inbox;
        if (shown.probability) {
            status.probability = *shown.probability;
        }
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

bool GroupView::isLocalOnlyTraining() const
{
    return isLocalOnly(m_shared.scenario) &&
           std::ranges::all_of(islands(), [](const std::vector<int>& island) { return island.size() == 1; });
}

double GroupView::weightAwaitingResend() const
{
    SumWeight sum;
    for (const auto& worker : m_shared.replicas) {
        const Lock lock(worker->mutex);
        for (const auto& [key, message] : worker->unsent) {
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
        for (const auto& [key, message] : worker->unsent) {
            if (message.mergePolicy == MergePolicy::bySum) {
                ++count;
            }
        }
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
    // Those that a dropout holds back at the end are not waiting for a slow link.
    std::uint64_t heldBack = 0;
    const std::shared_ptr<const ActiveInterventions> faults = activeInterventions();
    for (const ExchangeRow& link : m_shared.network.exchanges()) {
        if (link.to != kAllPeers && faults->silenceBetween(link.from, link.to).exists()) {
            heldBack += link.sent - std::min(link.sent, link.delivered + link.lost);
        }
    }
    heldBack = std::min(heldBack, underWay);
    using Count = std::pair<std::uint64_t, DeliveryObstacle>;
    const auto [count, obstacle] = std::max({Count(m_shared.lostToPartitions.load(), DeliveryObstacle::partition),
                                             Count(m_shared.lostToDropouts + heldBack, DeliveryObstacle::dropout),
                                             Count(m_shared.lostToCrashes.load(), DeliveryObstacle::crash),
                                             Count(m_shared.lostAtRandom.load(), DeliveryObstacle::loss),
                                             Count(underWay - heldBack, DeliveryObstacle::delay)});
    // The most frequent of five reasons explains at least a fifth, unless other processes have lost the messages.
    const bool isKnown = count > 0 && 5 * count >= totals.lost + underWay;
    if (!isKnown) {
        return std::nullopt;
    }
    return obstacle;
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
        if (shown.ruleGotMessages) {
            gotMessages = true;
        }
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
        // In a protocol without sum-weights, the plain sum Σ x is conserved, so a message counts with weight 1.
        for (const Message* kept : shown.conserved) {
            visit(shown.weight ? kept->weight : SumWeight(1.0), kept->rawValues());
        }
        for (const auto& [key, message] : worker->unsent) {
            visit(message.mergePolicy == MergePolicy::bySum ? SumWeight(1.0) : message.weight, message.values());
        }
        if (worker->pendingRestore) {
            visit(worker->pendingRestore->weight, *worker->pendingRestore->parameters);
        }
    }
}

std::optional<double> GroupView::meanDrift() const
{
    // Mixing alone keeps the mean of the M models, so its drift is ‖Σ changeᵢ‖ / M; see MixingBalance.
    std::vector<double> sum(m_shared.work->parameterCount(), 0.0);
    std::uint64_t skippedCount = 0;
    for (const auto& worker : m_shared.workerReplicas()) {
        const Lock lock(worker->mutex);
        const MixingBalance* balance = worker->protocol->state().balance;
        if (balance && !balance->change.empty()) {
            addTo(sum, balance->change);
            skippedCount += balance->skippedCount;
        }
    }
    if (skippedCount == 0) {
        return std::nullopt;
    }
    const double norm = std::sqrt(std::inner_product(sum.begin(), sum.end(), sum.begin(), 0.0));
    return norm / double(workers());
}

GroupSnapshot GroupView::snapshot(double nowS)
{
    GroupSnapshot result;
    result.timeS = nowS;
    if (server()) {
        copyScoredModel(*server(), result.server.emplace());
    }
    result.islands = islands();
    StepStatistics total;
    std::vector<double> unheardS;
    std::optional<bool> hasLocalSteps;  // It is set if the protocol has rounds.
    for (const auto& owned : m_shared.workerReplicas()) {
        Replica& worker = *owned;
        const double slowFactor = m_shared.slowFactor(worker.id);
        const Lock lock(worker.mutex);
        const ProtocolState shown = worker.protocol->state();
        if (shown.synchronized) {
            hasLocalSteps = shown.synchronized->hasLocalSteps;
        }
        const WorkerRow row = rowOf(worker, shown, slowFactor, nowS);
        total += worker.statistics;
        worker.earlierStatistics += std::exchange(worker.statistics, {});
        const bool hasModel = m_shared.placement.isLocal(worker.id) || std::exchange(worker.hasFreshModel, false);
        if (row.alive && hasModel) {
            result.living.push_back(worker.id);
            result.parameters.push_back(worker.x);
        }
        result.rows.push_back(row);
        // Every report of a proxy sets this time; see ReplicaDirectory::updateProxy().
        unheardS.push_back(isLocal(worker.id) ? 0.0 : nowS - worker.suspendedSinceS);
    }
    m_shared.timeout.adaptTo(result.rows, unheardS);
    excludeAttackers(*activeInterventions(), result.rows);
    // On the live clock, a worker may have crashed since the islands were computed.
    removeDeadWorkers(result.islands, result.rows);
    if (hasLocalSteps.has_value()) {
        addSynchronizedModels(result, *hasLocalSteps);
    }
    if (hasRunningAverages()) {
        result.averages = result.latestModels();
        for (std::size_t i = 0; i < result.living.size(); ++i) {
            useRunningAverage(result.living[i], result.averages[i]);
        }
        result.hasLatestModels = std::ranges::all_of(result.living, [this](int worker) { return isLocal(worker); });
    }
    if (!work().hasData()) {
        for (std::size_t i = 0; i < result.living.size(); ++i) {
            result.rows[std::size_t(result.living[i])].value = double(result.parameters[i].front());
        }
    }
    result.metrics = closeInterval(total, nowS);
    result.metrics.workersAlive = int(std::ranges::count(result.rows, true, &WorkerRow::alive));
    const bool lacksServerModel = result.server && result.server->empty();
    result.isComplete = result.metrics.workersAlive == int(result.living.size()) && !lacksServerModel;
    return result;
}

WorkerRow GroupView::rowOf(const Replica& worker, const ProtocolState& shown, double slowFactor, double nowS) const
{
    WorkerRow row;
    row.timeS = nowS;
    row.worker = worker.id;
    row.steps = worker.steps.load();
    row.alive = worker.isAlive();
    row.speed = 1.0 / slowFactor;
    row.inbox = shown.inbox;
    row.waitedS = worker.waitedUntil(nowS);
    if (worker.statistics.lossCount > 0 && work().hasData()) {
        row.trainLoss = worker.statistics.lossSum / double(worker.statistics.lossCount);
    }
    if (worker.statistics.stalenessShare > 0.0) {
        row.staleness = worker.statistics.stalenessSum / worker.statistics.stalenessShare;
    }
    row.probability = shown.probability;
    if (shown.weight && row.alive) {
        row.sumWeight = shown.weight->value();
        row.log2SumWeight = shown.weight->log2();
    }
    return row;
}

/// Returns the metrics of the measurement interval that ends at \p nowS, and starts the next one.
/// \param statistics  The sum over all workers in this interval.
MetricsRow GroupView::closeInterval(const StepStatistics& statistics, double nowS)
{
    MetricsRow metrics;
    metrics.timeS = nowS;
    metrics.steps = stepsDone();
    metrics.epochs = m_shared.epochsDone();
    if (statistics.lossCount > 0 && work().hasData()) {
        metrics.trainLoss = statistics.lossSum / double(statistics.lossCount);
    }
    if (statistics.stalenessShare > 0.0) {
        metrics.stalenessMean = statistics.stalenessSum / statistics.stalenessShare;
    }
    const double elapsedS = nowS - m_lastSnapshotS;
    if (elapsedS > 0.0 && metrics.steps > m_stepsAtSnapshot && work().hasData()) {
        metrics.samplesPerSecond = double(metrics.steps - m_stepsAtSnapshot) * work().samplesPerStep() / elapsedS;
    }
    const Network::Totals totals = m_shared.network.totals(nowS);
    metrics.messagesSent = totals.sent;
    metrics.messagesDelivered = totals.delivered;
    metrics.messagesLost = totals.lost;
    metrics.bytesSent = totals.bytes;
    metrics.payloadBytes = double(totals.payloadBytes);
    m_lastSnapshotS = nowS;
    m_stepsAtSnapshot = metrics.steps;
    return metrics;
}

void GroupView::beginInterval(double nowS)
{
    m_lastSnapshotS = nowS;
    m_stepsAtSnapshot = stepsDone();
}

/// Puts the models of the last completed round into \p snapshot. Without local steps, the parameters between rounds
/// are only intermediate results, so these models replace them.
void GroupView::addSynchronizedModels(GroupSnapshot& snapshot, bool hasLocalSteps) const
{
    if (hasLocalSteps) {
        snapshot.atLastRound = snapshot.parameters;
    }
    std::vector<FlatArray>& models = hasLocalSteps ? snapshot.atLastRound : snapshot.parameters;
    for (const std::vector<int>& island : snapshot.islands) {
        useSynchronizedModels(island, snapshot.living, models);
    }
}

std::vector<int> GroupView::recentlyAliveWorkers() const
{
    constexpr double kMaxMissedShare = 0.1;
    constexpr double kMaxWaitS = 30.0;  // A final averaging can wait this long for a PC.
    const bool isAnyAlive = std::ranges::any_of(m_shared.workerReplicas(), &Replica::isAlive);
    double lastS = isAnyAlive ? m_shared.lastProgressS.load() : 0.0;
    std::map<int, double> upToDateUntilS;
    for (const auto& worker : m_shared.workerReplicas()) {
        const Lock lock(worker->mutex);
        if (!worker->isAlive() && worker->upToDateUntilS) {
            upToDateUntilS[worker->id] = *worker->upToDateUntilS;
            lastS = std::max(lastS, *worker->upToDateUntilS);
        }
    }
    for (const InterventionInstance& fault : activeInterventions()->active()) {
        if (isAnyAlive && fault.intervention.kind == InterventionKind::crash && fault.untilS() > lastS + kMaxWaitS) {
            for (const int worker : fault.intervention.workers) {
                upToDateUntilS.erase(worker);
            }
        }
    }
    std::erase_if(upToDateUntilS, [&](const auto& each) { return lastS - each.second > kMaxMissedShare * lastS; });
    return {std::from_range, upToDateUntilS | std::views::keys};
}

void GroupView::addRecentlyAlive(GroupSnapshot& snapshot) const
{
    snapshot.living = recentlyAliveWorkers();
    snapshot.parameters = modelsOf(snapshot.living);
}

std::vector<int> GroupView::workersOfOutputModel() const
{
    const auto isElsewhere = [this](int worker) {
        const Replica& replica = m_shared.at(worker);
        const Lock lock(replica.mutex);
        return replica.x.empty();
    };
    std::vector<int> largest;
    std::vector<std::vector<int>> all = islands();
    for (std::vector<int>& island : all) {
        std::erase_if(island, isElsewhere);
        if (island.size() > largest.size()) {
            largest = std::move(island);
        }
    }
    const bool isUnited = all.size() == 1 && !activeInterventions()->isPartitioned() && !isLocalOnlyTraining();
    if (largest.empty() || isUnited) {
        largest.append_range(recentlyAliveWorkers());
        std::ranges::sort(largest);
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
    copyLatestModel(id, out);
    useRunningAverage(id, out);
}

void GroupView::useRunningAverage(int id, FlatArray& model) const
{
    const Replica& replica = m_shared.at(id);
    const Lock lock(replica.mutex);
    if (replica.average && !replica.average->model().empty()) {
        const std::span<const float> average = replica.average->model();
        model.assign(average.begin(), average.end());
    }
}

void GroupView::copyLatestModel(int id, FlatArray& out) const
{
    const Replica& worker = m_shared.at(id);
    const Lock lock(worker.mutex);
    const std::optional<SynchronizedModels> synchronized = worker.protocol->state().synchronized;
    std::span<const float> model = worker.x;
    if (synchronized && !synchronized->latest.empty() && work().hasData()) {
        model = synchronized->latest;
    }
    out.assign(model.begin(), model.end());
}

std::vector<FlatArray> GroupView::modelsOf(const std::vector<int>& workers) const
{
    std::vector<FlatArray> models(workers.size());
    for (std::size_t i = 0; i < workers.size(); ++i) {
        copyLatestModel(workers[i], models[i]);
    }
    for (const std::vector<int>& island : islands()) {
        useSynchronizedModels(island, workers, models);
    }
    for (std::size_t i = 0; i < workers.size(); ++i) {
        useRunningAverage(workers[i], models[i]);
    }
    return models;
}

/// Replaces the models of the island's workers with their own results of the last round that all of them have
/// completed. Workers whose results differ, or that are more than one round apart, therefore still differ.
/// \param models  One per entry of \p workers, which ascend.
void GroupView::useSynchronizedModels(const std::vector<int>& island, const std::vector<int>& workers,
                                      std::vector<FlatArray>& models) const
{
    if (m_shared.scenario.clock == Clock::distributed) {  // The rounds of other nodes are unknown.
        for (std::size_t i = 0; i < workers.size(); ++i) {
            copyLatestModel(workers[i], models[i]);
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
    std::uint32_t commonRound = ofFirst->round;
    visitAll([&](int, const SynchronizedModels& own) { commonRound = std::min(commonRound, own.round); });
    visitAll([&](int worker, const SynchronizedModels& own) {
        const bool previousIsCommon = own.round == commonRound + 1 && !own.previous.empty();
        const std::span<const float> model = previousIsCommon ? own.previous : own.latest;
        const auto place = std::ranges::lower_bound(workers, worker);
        const bool isRequested = place != workers.end() && *place == worker;
        if (isRequested && !model.empty()) {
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
