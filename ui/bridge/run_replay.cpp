// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/run_replay.h"

#include <gossip/catalogue.h>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

RunReplay::RunReplay(gossip::RunFiles files, gossip::RunState end)
    : m_files(std::move(files)),
      m_end(end),
      m_disturbances(m_files.scenario, gossip::findProtocol(m_files.scenario.protocol.id)->hasServer)
{}

bool RunReplay::next(gossip::RunUpdate& update)
{
    const std::size_t all = m_files.records.size();
    if (m_record == all) {
        return false;
    }
    update = {};
    const std::size_t until = std::min(all, m_record + 1 + all / kMostUpdates);
    for (; m_record < until; ++m_record) {
        gossip::Record& record = m_files.records[m_record];
        takeEvents(m_record + 1 == all ? INFINITY : record.metrics.timeS, update.news.events);
        if (record.metrics.testAccuracy) {
            m_meanCouldExist = record.groups.empty();
        }
        record.meanModelCouldExist = m_meanCouldExist;
        update.news.records.push_back(std::move(record));
    }
    update.now.state = m_record < all ? RunState::running : m_end;
    takeStatus(update.news.records.back(), update);
    return true;
}

void RunReplay::takeEvents(double untilS, std::vector<gossip::Event>& events)
{
    for (; m_event < m_files.events.size() && m_files.events[m_event].timeS <= untilS; ++m_event) {
        take(m_files.events[m_event]);
        events.push_back(std::move(m_files.events[m_event]));
    }
}

void RunReplay::takeStatus(const gossip::Record& record, gossip::RunUpdate& update)
{
    const gossip::MetricsRow& row = record.metrics;
    update.now.timeS = row.timeS;
    update.now.steps = row.steps;
    update.now.epochs = row.epochs;
    update.now.messagesSent = row.messagesSent;
    update.now.bytesSent = row.bytesSent;
    if (!m_told) {
        m_told = std::make_shared<const gossip::Disturbances>(m_disturbances);
    }
    update.now.disturbances = m_told;
    update.now.network = m_disturbances.network();
    update.now.probability = m_disturbances.highestProbability();
    update.now.workers.resize(std::size_t(m_files.scenario.workers.count));
    for (const gossip::WorkerRow& worker : record.workers) {
        update.now.workers[std::size_t(worker.worker)] = statusOf(worker);
    }
    if (gossip::findProtocol(m_files.scenario.protocol.id)->hasServer) {
        update.now.server = gossip::ServerStatus{!m_disturbances.isDown(gossip::kServerNode), 0};
    }
    update.now.islands = islandsOf(record);
}

gossip::WorkerStatus RunReplay::statusOf(const gossip::WorkerRow& row) const
{
    gossip::WorkerStatus status;
    status.state = row.alive                         ? (row.speed < 1.0 ? WorkerState::slow : WorkerState::running)
                   : m_diverged.contains(row.worker) ? WorkerState::diverged
                   : m_disturbances.isDown(row.worker) || m_files.scenario.clock == gossip::Clock::distributed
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

void RunReplay::take(const gossip::Event& event)
{
    if (event.fault) {
        m_disturbances.take(event);
        m_told.reset();
    } else if (event.worker && event.kind == "diverged") {
        m_diverged.insert(*event.worker);
    } else if (event.worker && event.kind == "rejoined") {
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
    const std::vector<int>& sides = m_disturbances.sides();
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
