// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/run_replay.h"

#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

RunReplay::RunReplay(RunFiles files, RunState end)
    : m_files(std::move(files)),
      m_end(end),
      m_activeInterventions(m_files.scenario, findProtocol(m_files.scenario.protocol.id)->hasServer)
{}

bool RunReplay::next(RunUpdate& update)
{
    const std::size_t all = m_files.records.size();
    if (m_nextRecord == all) {
        return false;
    }
    update = {};
    const std::size_t until = std::min(all, m_nextRecord + 1 + all / kMaxUpdates);
    for (; m_nextRecord < until; ++m_nextRecord) {
        Record& record = m_files.records[m_nextRecord];
        const bool isLast = m_nextRecord + 1 == all;  // The last record brings all remaining events.
        replayEvents(isLast ? INFINITY : record.metrics.timeS, update.delta.events);
        // Only an evaluation records the groups that cannot reach each other, so its finding holds until the next one.
        if (record.metrics.testAccuracy) {
            m_averagedModelAttainable = record.groups.empty();
        }
        record.averagedModelAttainable = m_averagedModelAttainable;
        update.delta.records.push_back(std::move(record));
    }
    update.status.state = m_nextRecord < all ? RunState::running : m_end;
    fillStatus(update.delta.records.back(), update);
    return true;
}

void RunReplay::replayEvents(double untilS, std::vector<Event>& events)
{
    for (; m_nextEvent < m_files.events.size() && m_files.events[m_nextEvent].timeS <= untilS; ++m_nextEvent) {
        applyEvent(m_files.events[m_nextEvent]);
        events.push_back(std::move(m_files.events[m_nextEvent]));
    }
}

void RunReplay::fillStatus(const Record& record, RunUpdate& update)
{
    const MetricsRow& row = record.metrics;
    update.status.timeS = row.timeS;
    update.status.steps = row.steps;
    update.status.epochs = row.epochs;
    update.status.messagesSent = row.messagesSent;
    update.status.bytesSent = row.bytesSent;
    if (!m_sharedInterventions) {
        m_sharedInterventions = std::make_shared<const ActiveInterventions>(m_activeInterventions);
    }
    update.status.interventions = m_sharedInterventions;
    update.status.network = m_activeInterventions.network();
    update.status.probability = m_activeInterventions.highestProbability();
    update.status.workers.resize(std::size_t(m_files.scenario.workers.count));
    for (const WorkerRow& worker : record.workers) {
        update.status.workers[std::size_t(worker.worker)] = statusOf(worker);
    }
    if (findProtocol(m_files.scenario.protocol.id)->hasServer) {
        update.status.server = ServerStatus{!m_activeInterventions.isDown(kServerReplica), 0};
    }
    update.status.islands = islandsOf(record);
}

WorkerState RunReplay::stateOf(const WorkerRow& row) const
{
    if (row.alive) {
        return row.speed < 1.0 ? WorkerState::slow : WorkerState::running;
    }
    if (m_diverged.contains(row.worker)) {
        return WorkerState::diverged;
    }
    // The row says only that the worker is not alive, so the cause is inferred. A real PC can be down without an
    // injected fault. On one PC, a worker whose crash has ended is still rejoining.
    if (m_activeInterventions.isDown(row.worker) || m_files.scenario.clock == Clock::distributed) {
        return WorkerState::crashed;
    }
    return WorkerState::rejoining;
}

WorkerStatus RunReplay::statusOf(const WorkerRow& row) const
{
    WorkerStatus status;
    status.state = stateOf(row);
    status.steps = row.steps;
    status.trainLoss = row.trainLoss.value_or(NAN);
    status.speed = row.speed;
    status.inbox = row.inbox;
    status.log2SumWeight = row.log2SumWeight.value_or(NAN);
    status.probability = row.probability.value_or(NAN);
    return status;
}

void RunReplay::applyEvent(const Event& event)
{
    if (event.intervention) {
        m_activeInterventions.replay(event);
        m_sharedInterventions.reset();
    } else if (event.worker && event.kind == EventKind::diverged) {
        m_diverged.insert(*event.worker);
    } else if (event.worker && event.kind == EventKind::rejoined) {
        m_diverged.erase(*event.worker);
    }
}

/// Returns the groups of live workers that can reach each other. If \p record lists none, the sides of the present
/// partition stand in for them.
std::vector<std::vector<int>> RunReplay::islandsOf(const Record& record) const
{
    std::vector<std::vector<int>> islands;
    if (!record.groups.empty()) {
        for (const GroupRow& group : record.groups) {
            islands.push_back(group.workers);
        }
        return islands;
    }
    const std::vector<int>& sides = m_activeInterventions.sides();
    islands.resize(std::size_t(*std::max_element(sides.begin(), sides.end())) + 1);
    for (const WorkerRow& row : record.workers) {
        if (row.alive) {
            islands[std::size_t(sides[std::size_t(row.worker)])].push_back(row.worker);
        }
    }
    std::erase_if(islands, [](const std::vector<int>& island) { return island.empty(); });
    return islands;
}

}  // namespace gossip::ui
