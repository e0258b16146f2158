// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/run_overview.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

std::vector<gossip::Fault> activeFaultsOfKind(const gossip::RunStatus& now, gossip::FaultKind kind)
{
    std::vector<gossip::Fault> faults;
    if (now.faults) {
        for (const gossip::FaultInstance& each : now.faults->active()) {
            if (each.fault.kind == kind) {
                faults.push_back(each.fault);
            }
        }
    }
    return faults;
}

/// Returns the start of the latest active partition fault. If the network split without one (for example, a ring lost
/// two workers), returns the current time.
double partitionStartS(const gossip::RunStatus& now)
{
    const std::vector<gossip::Fault> cuts = activeFaultsOfKind(now, gossip::FaultKind::partition);
    return cuts.empty() ? now.timeS : cuts.back().atS;
}

/// Returns when the partition that began at \p sinceS was healed. If it ended without a heal (for example, a worker
/// rejoined a ring), returns the current time.
double partitionEndS(const gossip::RunStatus& now, double sinceS)
{
    double endS = sinceS;
    if (now.faults) {
        for (const gossip::FaultInstance& each : now.faults->all()) {
            if (each.fault.kind == gossip::FaultKind::partition && !each.isActive()) {
                endS = std::max(endS, each.endedS);
            }
        }
    }
    return endS > sinceS ? endS : now.timeS;
}

}  // namespace

void RunOverviewTracker::start(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset)
{
    m_facts = {};
    m_targetTracker = gossip::TargetAccuracyMonitor(scenario);
    m_facts.workers = gossip::effectiveWorkerCount(scenario);
    m_facts.targetAccuracy = m_targetTracker.target();
    m_facts.metric = scenario.evaluation.metric;
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(scenario.protocol.id);
    m_protocolSends = m_facts.exchanges = protocol == nullptr || protocol->exchanges;
    m_hasProbability = gossip::initialExchangeProbability(scenario.protocol).has_value();
    if (dataset) {
        const int limit = scenario.dataset.testLimit;
        const int images = int(dataset->test.count());
        m_facts.testImageCounts =
            gossip::evaluationSampleCounts(scenario.evaluation, limit > 0 ? std::min(limit, images) : images);
    }
    m_facts.singleSiteLimit = gossip::singleSiteAccuracyLimit(scenario, dataset);
}

void RunOverviewTracker::apply(const gossip::RunUpdate& update)
{
    m_facts.state = update.status.state;
    // At probability 0 the workers are isolated, but this is not a partition.
    m_facts.exchanges = m_protocolSends && (!m_hasProbability || update.status.probability > 0.0);
    m_facts.timeS = update.status.timeS;
    m_facts.steps = update.status.steps;
    m_facts.bytesSent = update.status.bytesSent;
    m_facts.messagesSent = update.status.messagesSent;
    m_facts.messageLoss = update.status.network.loss;
    m_facts.components = update.status.islands;
    m_facts.hasLinkFaults = !activeFaultsOfKind(update.status, gossip::FaultKind::link).empty();
    applyPartition(update);  // Must come first, because records are compared with the time of the heal.
    for (const gossip::Record& record : update.delta.records) {
        applyRecord(record);
    }
    applyWorkers(update);
}

void RunOverviewTracker::finish(const gossip::Scenario& scenario, const gossip::Summary& summary)
{
    m_facts.result = gossip::finalScore(scenario, summary);
    m_facts.hasNotLearned = summary.hasWarning(gossip::RunWarning::notLearned);
    m_facts.extraBytes = summary.extraTransfer.bytes;
    if (summary.timeToTargetS) {  // Includes the final averaging, as the results and the lessons do.
        m_facts.targetReachedS = summary.timeToTargetS;
    }
}

void applyRecord(const gossip::Record& record, RunOverview& facts)
{
    const gossip::MetricsRow& row = record.metrics;
    const auto updateIfSet = [](std::optional<double>& known, const std::optional<double>& value) {
        if (value) {
            known = value;
        }
    };
    const std::optional<double> localMean = gossip::meanLocalScore(row, facts.metric);
    const bool isSinceHeal = localMean && facts.healedS && row.timeS > *facts.healedS;
    if (isSinceHeal && !facts.workerAccuracyMeanAtHeal) {
        facts.workerAccuracyMeanAtHeal = facts.workerAccuracyMean;
    }
    updateIfSet(facts.workerAccuracyMean, localMean);
    updateIfSet(facts.workerAccuracyMin, gossip::lowestLocalScore(row, facts.metric));
    updateIfSet(facts.consensusDistance, row.consensusDistance);
    updateIfSet(facts.relativeDistance, row.relativeConsensusDistance);
    updateIfSet(facts.valueMean, row.valueMean);
    updateIfSet(facts.samplesPerSecond, row.samplesPerSecond);
    if (!row.testAccuracy) {
        return;  // No new evaluation: keep the last accuracy together with its attainability.
    }
    facts.accuracy = gossip::scoreOf(row, facts.metric);
    facts.attainableAccuracy = gossip::attainableAccuracy(record, facts.metric);
    facts.usedValidation = row.validationScore.has_value();
    facts.averagedBalancedAccuracy = row.balancedAccuracy;
    facts.averagedModelAttainable = record.averagedModelAttainable;
    if (!record.groups.empty() || record.averagedModelAttainable) {
        facts.islands = record.groups;
    }
}

void RunOverviewTracker::applyRecord(const gossip::Record& record)
{
    ui::applyRecord(record, m_facts);
    m_targetTracker.add(record);
    if (const auto reached = m_targetTracker.reached()) {
        m_facts.targetReachedS = reached->timeS;
    }
    const std::optional<double> accuracy = gossip::scoreOf(record.metrics, m_facts.metric);
    const bool passed = m_facts.singleSiteLimit && record.averagedModelAttainable && accuracy > m_facts.singleSiteLimit;
    if (passed && !m_facts.singleSiteLimitPassedS) {
        m_facts.singleSiteLimitPassedS = record.metrics.timeS;
    }
}

void RunOverviewTracker::applyWorkers(const gossip::RunUpdate& update)
{
    if (!update.status.workers.empty()) {
        m_facts.workers = int(update.status.workers.size());
    }
    m_facts.down.clear();
    m_facts.diverged.clear();
    m_facts.slow.clear();
    for (int i = 0; i < int(update.status.workers.size()); ++i) {
        const gossip::WorkerStatus& worker = update.status.workers[std::size_t(i)];
        if (worker.state == gossip::WorkerState::crashed || worker.state == gossip::WorkerState::diverged) {
            m_facts.down.push_back(i);
        }
        if (worker.state == gossip::WorkerState::diverged) {
            m_facts.diverged.push_back(i);
        }
        if (worker.state == gossip::WorkerState::slow) {
            m_facts.slow.push_back(i);
        }
    }
}

void RunOverviewTracker::applyPartition(const gossip::RunUpdate& update)
{
    const bool cut = m_facts.exchanges && update.status.islands.size() > 1;
    if (cut && !m_facts.partitionedSinceS) {
        m_facts.partitionedSinceS = partitionStartS(update.status);
    } else if (!cut && m_facts.partitionedSinceS) {
        const double sinceS = *std::exchange(m_facts.partitionedSinceS, std::nullopt);
        if (!activeFaultsOfKind(update.status, gossip::FaultKind::partition).empty()) {
            return;  // The partition is still active; one side is entirely down, or no worker is sending.
        }
        m_facts.healedS = partitionEndS(update.status, sinceS);
        m_facts.workerAccuracyMeanAtHeal.reset();
    }
}

}  // namespace gossip::ui
