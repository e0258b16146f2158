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
    m_overview = {};
    m_targetTracker = gossip::TargetAccuracyMonitor(scenario);
    m_overview.workers = gossip::effectiveWorkerCount(scenario);
    m_overview.targetAccuracy = m_targetTracker.target();
    m_overview.metric = scenario.evaluation.metric;
    const gossip::ProtocolInfo* protocol = gossip::findProtocol(scenario.protocol.id);
    m_protocolSends = m_overview.exchanges = protocol == nullptr || protocol->exchanges;
    m_hasProbability = gossip::initialExchangeProbability(scenario.protocol).has_value();
    if (dataset) {
        const int limit = scenario.dataset.testLimit;
        const int images = int(dataset->test.count());
        m_overview.testImages =
            gossip::evaluationSampleCount(scenario.evaluation, limit > 0 ? std::min(limit, images) : images);
    }
    m_overview.singleSiteLimit = gossip::singleSiteAccuracyLimit(scenario, dataset);
}

void RunOverviewTracker::apply(const gossip::RunUpdate& update)
{
    m_overview.state = update.status.state;
    // At probability 0 the workers are isolated, but this is not a partition.
    m_overview.exchanges = m_protocolSends && (!m_hasProbability || update.status.probability > 0.0);
    m_overview.timeS = update.status.timeS;
    m_overview.steps = update.status.steps;
    m_overview.bytesSent = update.status.bytesSent;
    m_overview.messagesSent = update.status.messagesSent;
    m_overview.messageLoss = update.status.network.loss;
    m_overview.components = update.status.islands;
    m_overview.hasLinkFaults = !activeFaultsOfKind(update.status, gossip::FaultKind::link).empty();
    applyPartition(update);  // Must come first, because records are compared with the time of the heal.
    for (const gossip::Record& record : update.delta.records) {
        applyRecord(record);
    }
    applyWorkers(update);
}

void RunOverviewTracker::finish(const gossip::Scenario& scenario, const gossip::Summary& summary)
{
    m_overview.result = gossip::finalScore(scenario, summary);
    m_overview.hasNotLearned = summary.hasWarning(gossip::RunWarning::notLearned);
    if (summary.timeToTargetS) {  // Includes the final averaging, as the results and the lessons do.
        m_overview.targetReachedS = summary.timeToTargetS;
    }
}

void applyRecord(const gossip::Record& record, RunOverview& overview)
{
    const gossip::MetricsRow& row = record.metrics;
    const auto updateIfSet = [](std::optional<double>& known, const std::optional<double>& value) {
        if (value) {
            known = value;
        }
    };
    const std::optional<double> localMean = gossip::scoreOf(row, overview.metric);
    const bool isSinceHeal = localMean && overview.healedS && row.timeS > *overview.healedS;
    if (isSinceHeal && !overview.accuracyAtHeal) {
        overview.accuracyAtHeal = overview.accuracy;
    }
    updateIfSet(overview.workerAccuracyMin, gossip::lowestLocalScore(row, overview.metric));
    updateIfSet(overview.consensusDistance, row.consensusDistance);
    updateIfSet(overview.relativeDistance, row.relativeConsensusDistance);
    updateIfSet(overview.valueMean, row.valueMean);
    updateIfSet(overview.samplesPerSecond, row.samplesPerSecond);
    if (!row.testAccuracy) {
        return;  // No new evaluation: keep the last accuracy together with its attainability.
    }
    overview.accuracy = gossip::scoreOf(row, overview.metric);
    overview.averagedAccuracy = gossip::averagedScore(row, overview.metric);
    overview.usedValidation = row.validationScore.has_value();
    overview.balancedAccuracy = row.balancedAccuracy;
    overview.averagedModelAttainable = record.averagedModelAttainable;
    if (!record.groups.empty() || record.averagedModelAttainable) {
        overview.islands = record.groups;
    }
}

void RunOverviewTracker::applyRecord(const gossip::Record& record)
{
    ui::applyRecord(record, m_overview);
    m_targetTracker.add(record);
    if (const auto reached = m_targetTracker.reached()) {
        m_overview.targetReachedS = reached->timeS;
    }
    const std::optional<double> accuracy = gossip::scoreOf(record.metrics, m_overview.metric);
    const bool passed =
        m_overview.singleSiteLimit && record.averagedModelAttainable && accuracy > m_overview.singleSiteLimit;
    if (passed && !m_overview.singleSiteLimitPassedS) {
        m_overview.singleSiteLimitPassedS = record.metrics.timeS;
    }
}

void RunOverviewTracker::applyWorkers(const gossip::RunUpdate& update)
{
    if (!update.status.workers.empty()) {
        m_overview.workers = int(update.status.workers.size());
    }
    m_overview.down.clear();
    m_overview.diverged.clear();
    m_overview.slow.clear();
    for (int i = 0; i < int(update.status.workers.size()); ++i) {
        const gossip::WorkerStatus& worker = update.status.workers[std::size_t(i)];
        if (worker.state == gossip::WorkerState::crashed || worker.state == gossip::WorkerState::diverged) {
            m_overview.down.push_back(i);
        }
        if (worker.state == gossip::WorkerState::diverged) {
            m_overview.diverged.push_back(i);
        }
        if (worker.state == gossip::WorkerState::slow) {
            m_overview.slow.push_back(i);
        }
    }
}

void RunOverviewTracker::applyPartition(const gossip::RunUpdate& update)
{
    const bool cut = m_overview.exchanges && update.status.islands.size() > 1;
    if (cut && !m_overview.partitionedSinceS) {
        m_overview.partitionedSinceS = partitionStartS(update.status);
    } else if (!cut && m_overview.partitionedSinceS) {
        const double sinceS = *std::exchange(m_overview.partitionedSinceS, std::nullopt);
        if (!activeFaultsOfKind(update.status, gossip::FaultKind::partition).empty()) {
            return;  // The partition is still active; one side is entirely down, or no worker is sending.
        }
        m_overview.healedS = partitionEndS(update.status, sinceS);
        m_overview.accuracyAtHeal.reset();
    }
}

}  // namespace gossip::ui
