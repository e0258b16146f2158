// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/faults.h"

#include <gossip/metrics/run_status.h>
#include <gossip/protocols/catalog.h>

#include <cmath>
#include <memory>
#include <string>

/// Fake run updates for testing what the window draws.
namespace gossip::fake {

/// Two sites of equal size, each with half of the classes.
inline Scenario twoSites(int workers = 8)
{
    Scenario scenario;
    scenario.name = "two-plants";
    scenario.protocol.id = "gosgd";
    scenario.workers.count = workers;
    std::vector<int> a;
    std::vector<int> b;
    for (int i = 0; i < workers; ++i) {
        const bool first = i < workers / 2;
        (first ? a : b).push_back(i);
        scenario.workers.names.push_back((first ? "A-" : "B-") + std::to_string(first ? i + 1 : i - workers / 2 + 1));
    }
    scenario.workers.groups = {{"A", a}, {"B", b}};
    scenario.dataset.partition.kind = PartitionKind::groups;
    scenario.dataset.partition.classes = {{"A", {0, 1, 2, 3, 4}}, {"B", {5, 6, 7, 8, 9}}};
    return scenario;
}

inline Scenario noGroups(int workers)
{
    Scenario scenario;
    scenario.protocol.id = "gosgd";
    scenario.workers.count = workers;
    return scenario;
}

/// Returns a complete update for one point in time: all workers run, accuracy rises and consensus distance falls.
inline RunUpdate updateAt(const Scenario& scenario, double timeS, bool evaluated = true)
{
    RunUpdate update;
    update.status.timeS = timeS;
    update.status.workers.resize(std::size_t(scenario.workers.count));
    update.status.islands.emplace_back();
    update.status.faults =
        std::make_shared<const ActiveFaults>(scenario, findProtocol(scenario.protocol.id)->hasServer);
    Record record;
    record.metrics.timeS = timeS;
    record.metrics.steps = std::uint64_t(timeS * 33.0 * scenario.workers.count);
    record.metrics.bytesSent = std::uint64_t(timeS * 33.0 * scenario.workers.count * 0.1 * 177768.0);
    record.metrics.messagesSent = std::uint64_t(timeS * 33.0 * scenario.workers.count * 0.1);
    record.metrics.workersAlive = scenario.workers.count;
    record.metrics.trainLoss = 0.4 + 1.9 * std::exp(-timeS / 6.0);
    record.metrics.consensusDistance = timeS > 0.0 ? 2.2 * std::exp(-timeS / 60.0) + 0.1 * std::sin(timeS) : 0.0;
    const double mean = 0.82 - 0.72 * std::exp(-timeS / 6.0) + 0.012 * std::sin(17.0 * timeS);
    for (int i = 0; i < scenario.workers.count; ++i) {
        update.status.islands.front().push_back(i);
        WorkerRow row;
        row.timeS = timeS;
        row.worker = i;
        row.steps = record.metrics.steps / std::uint64_t(scenario.workers.count);
        row.trainLoss = *record.metrics.trainLoss + 0.1 * std::sin(timeS * (1.0 + 0.1 * i) + i);
        if (evaluated) {
            row.testAccuracy = mean + 0.06 * std::sin(double(i) + timeS);
        }
        update.status.workers[std::size_t(i)].steps = row.steps;
        record.workers.push_back(row);
    }
    if (evaluated) {
        record.metrics.testAccuracy = mean;
        record.metrics.averagedAccuracy = mean + 0.05;
        record.metrics.workerAccuracyMin = mean - 0.06;
    }
    update.delta.records.push_back(record);
    return update;
}

/// Returns a later update of the same run, with the same active faults.
inline RunUpdate updateAfter(const RunUpdate& before, const Scenario& scenario, double timeS)
{
    RunUpdate update = updateAt(scenario, timeS);
    update.status.faults = before.status.faults;
    return update;
}

inline Event eventOf(double timeS, const Fault& fault)
{
    Event event;
    event.timeS = timeS;
    event.kind = EventKind::fault;
    event.fault = fault;
    return event;
}

/// Adds the fault's event to the update and makes the fault active.
inline void injectFault(RunUpdate& update, const Fault& fault)
{
    auto since = std::make_shared<ActiveFaults>(*update.status.faults);
    since->apply(fault, update.status.timeS);
    update.status.faults = std::move(since);
    update.delta.events.push_back(eventOf(update.status.timeS, fault));
}

inline Fault partitionBetweenSites(const Scenario& scenario)
{
    Fault fault;
    fault.kind = FaultKind::partition;
    for (const auto& [name, workers] : scenario.workers.groups) {
        fault.groups.push_back(workers);
    }
    return fault;
}

using gossip::test::faultOf;

/// Partitions the two sites, so that each has its own averaged model and no global one is attainable.
inline void cutOff(RunUpdate& update, const Scenario& scenario, double a, double b)
{
    update.status.islands.clear();
    for (const auto& [name, workers] : scenario.workers.groups) {
        update.status.islands.push_back(workers);
    }
    for (Record& record : update.delta.records) {
        record.averagedModelAttainable = false;
        record.metrics.testAccuracy = (a + b) / 2.0;
        for (const auto& [name, workers] : scenario.workers.groups) {
            record.groups.push_back({record.metrics.timeS, name, workers, name == "A" ? a : b});
        }
    }
}

}  // namespace gossip::fake
