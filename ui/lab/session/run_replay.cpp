// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/run_replay.h"

#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

RunReplay::RunReplay(gossip::RunFiles files, gossip::RunState end)
    : m_files(std::move(files)),
      m_end(end),
      m_activeFaults(m_files.scenario, gossip::findProtocol(m_files.scenario.protocol.id)->hasServer)
{}

bool RunReplay::next(gossip::RunUpdate& update)
{
    const std::size_t all = m_files.records.size();
    if (m_nextRecord == all) {
        return false;
    }
    update = {};
    const std::size_t until = std::min(all, m_nextRecord + 1 + all / kMaxUpdates);
    for (; m_nextRecord < until; ++m_nextRecord) {
        gossip::Record& record = m_files.records[m_nextRecord];
        replayEvents(m_nextRecord + 1 == all ? INFINITY : record.metrics.timeS, update.delta.events);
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

void RunReplay::replayEvents(double untilS, std::vector<gossip::Event>& events)
{
    for (; m_nextEvent < m_files.events.size() && m_files.events[m_nextEvent].timeS <= untilS; ++m_nextEvent) {
        applyEvent(m_files.events[m_nextEvent]);
        events.push_back(std::move(m_files.events[m_nextEvent]));
    }
}

void RunReplay::fillStatus(const gossip::Record& record, gossip::RunUpdate& update)
{
    const gossip::MetricsRow& row = record.metrics;
    update.status.timeS = row.timeS;
    update.status.steps = row.steps;
    update.status.epochs = row.epochs;
    update.status.messagesSent = row.messagesSent;
    update.status.bytesSent = row.bytesSent;
    if (!m_sharedFaults) {
        m_sharedFaults = std::make_shared<const gossip::ActiveFaults>(m_activeFaults);
    }
    update.status.faults = m_sharedFaults;
    update.status.network = m_activeFaults.network();
    update.status.probability = m_activeFaults.highestProbability();
    update.status.workers.resize(std::size_t(m_files.scenario.workers.count));
    for (const gossip::WorkerRow& worker : record.workers) {
        update.status.workers[std::size_t(worker.worker)] = statusOf(worker);
    }
    if (gossip::findProtocol(m_files.scenario.protocol.id)->hasServer) {
        update.status.server = gossip::ServerStatus{!m_activeFaults.isDown(gossip::kServerReplica), 0};
    }
    update.status.islands = islandsOf(record);
}

gossip::WorkerStatus RunReplay::statusOf(const gossip::WorkerRow& row) const
{
    gossip::WorkerStatus status;
    status.state = row.alive                         ? (row.speed < 1.0 ? WorkerState::slow : WorkerState::running)
                   : m_diverged.contains(row.worker) ? WorkerState::diverged
                   : m_activeFaults.isDown(row.worker) || m_files.scenario.clock == gossip::Clock::distributed
                       ? WorkerState::crashed
                       : WorkerState::rejoining;
    status.steps = row.steps;
    status.trainLoss = row.trainLoss.value_or(NAN);
    status.speed = row.speed;
    status.inbox = row.inbox;
    status.log2SumWeight = row.log2SumWeight.value_or(NAN);
    status.probability = row.probability.value_or(NAN);
    return status;
}

void RunReplay::applyEvent(const gossip::Event& event)
{
    if (event.fault) {
        m_activeFaults.replay(event);
        m_sharedFaults.reset();
    } else if (event.worker && event.kind == gossip::EventKind::diverged) {
        m_diverged.insert(*event.worker);
    } else if (event.worker && event.kind == gossip::EventKind::rejoined) {
        m_diverged.erase(*event.worker);
    }
}

std::vector<std::vector<int>> RunReplay::islandsOf(const gossip::Record& record) const
{
    std::vector<std::vector<int>> islands;
    if (!record.groups.empty()) {
        for (const gossip::GroupRow& group : record.groups) {
            islands.push_back(group.workers);
        }
        return islands;
    }
    const std::vector<int>& sides = m_activeFaults.sides();
    islands.resize(std::size_t(*std::max_element(sides.begin(), sides.end())) + 1);
    for (const gossip::WorkerRow& row : record.workers) {
        if (row.alive) {
            islands[std::size_t(sides[std::size_t(row.worker)])].push_back(row.worker);
        }
    }
    std::erase_if(islands, [](const std::vector<int>& island) { return island.empty(); });
    return islands;
}

}  // namespace gossip::ui
