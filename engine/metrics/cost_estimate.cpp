// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/cost_estimate.h>

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <string_view>

namespace gossip {

namespace {

constexpr double kSecondsPerHour = 3600.0;
constexpr double kBytesPerGigabyte = 1e9;
// A worker is stalled if it completes no step for this many step durations.
constexpr double kStallThresholdSteps = 3.0;

}  // namespace

int currencyDecimals(const std::string& currency)
{
    static constexpr std::array<std::string_view, 4> kYen{"JPY", "yen", "¥", "円"};
    return std::find(kYen.begin(), kYen.end(), currency) != kYen.end() ? 0 : 2;
}

TextArgument currencyName(const std::string& currency)
{
    return currency == "JPY" ? translatable(GOSSIP_TEXT("yen")) : TextArgument(currency);
}

CostEstimate roundedForDisplay(CostEstimate estimate, const std::string& currency)
{
    const double scale = std::pow(10.0, currencyDecimals(currency));
    const auto round = [scale](double amount) { return std::round(amount * scale) / scale; };
    for (double* amount : {&estimate.machineCost, &estimate.trafficCost, &estimate.idleCost}) {
        *amount = round(*amount);
    }
    if (estimate.costToTarget) {  // It must not exceed the total, whose parts may have been rounded down.
        estimate.costToTarget = std::min(round(*estimate.costToTarget), estimate.cost());
    }
    return estimate;
}

CostEstimator::CostEstimator(const Scenario& scenario)
    : m_workers(effectiveWorkerCount(scenario)),
      m_stepS(1e-3 * scenario.workers.stepMs),
      m_outages(scenario),
      m_faults(scenario, findProtocol(scenario.protocol.id)->hasServer),
      m_isDown(std::size_t(m_workers) + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0), false),
      m_progress(std::size_t(m_workers))
{}

void CostEstimator::add(const Event& event)
{
    m_faults.replay(event);
    const int eventNode = event.worker == kServerNode ? m_workers : event.worker.value_or(-1);
    if (eventNode >= 0 && eventNode < int(m_isDown.size()) && event.kind != EventKind::rejected) {
        m_isDown[std::size_t(eventNode)] = event.kind == EventKind::diverged;
    }
    if (const FaultInstance* outage = m_outages.update(event)) {
        for (const int named : outage->fault.workers) {
            if (const auto node = std::size_t(named == kServerNode ? m_workers : named); node < m_isDown.size()) {
                m_isDown[node] = outage->isActive();
            }
        }
    }
    for (std::size_t node = 0; node < m_isDown.size(); ++node) {
        m_isDown[node] = m_isDown[node] || m_faults.isDown(int(node));
    }
    const int down = int(std::count(m_isDown.begin(), m_isDown.end(), true));
    const AvailabilityPeriod now{event.timeS, down, down > 0 || m_outages.isPartitioned() || areLiveNodesPartitioned()};
    if (now.down != m_periods.back().down || now.isOutage != m_periods.back().isOutage) {
        m_periods.push_back(now);
    }
}

bool CostEstimator::areLiveNodesPartitioned() const
{
    std::optional<int> first;
    for (int node = 0; m_faults.isPartitioned() && node < int(m_isDown.size()); ++node) {
        if (!m_isDown[std::size_t(node)]) {
            first = first.value_or(node);
            if (m_faults.isPartitionedBetween(*first, node)) {
                return true;
            }
        }
    }
    return false;
}

void CostEstimator::add(const Record& record)
{
    const int stalled = int(std::count_if(record.workers.begin(), record.workers.end(),
                                          [this](const WorkerRow& row) { return detectStall(row); }));
    if (stalled > 0) {
        const bool extendsLast =
            !m_stalls.empty() && m_stalls.back().toS == m_endS && m_stalls.back().workers == stalled;
        if (!extendsLast) {
            m_stalls.push_back({m_endS, m_endS, stalled});
        }
        m_stalls.back().toS = record.metrics.timeS;
    }
    m_endS = record.metrics.timeS;
    m_bytes = record.metrics.bytesSent;
}

/// Updates the worker's progress. Returns true if the worker is up, has completed no step since the previous record,
/// and is overdue relative to its own pace.
bool CostEstimator::detectStall(const WorkerRow& row)
{
    if (row.worker >= m_workers) {
        return false;
    }
    WorkerProgress& progress = m_progress[std::size_t(row.worker)];
    const double typicalStepS =
        m_stepS > 0.0 || progress.steps == 0 ? m_stepS / row.speed : progress.lastProgressS / double(progress.steps);
    if (row.alive && row.steps == progress.steps) {
        return row.timeS - progress.lastProgressS > kStallThresholdSteps * typicalStepS;
    }
    // The worker has made no step since it was down.
    constexpr double kNotYet = std::numeric_limits<double>::infinity();
    progress = {row.steps, row.alive ? row.timeS : kNotYet};
    return false;
}

/// Returns the time that workers were stalled during outages, summed over all workers. Relies on both lists being
/// chronological.
double CostEstimator::stalledDuringOutagesS(double untilS) const
{
    double sumS = 0.0;
    std::size_t first = 0;
    for (const StallInterval& stalled : m_stalls) {
        const double toS = std::min(stalled.toS, untilS);
        while (first + 1 < m_periods.size() && m_periods[first + 1].fromS <= stalled.fromS) {
            ++first;
        }
        for (std::size_t i = first; i < m_periods.size() && m_periods[i].fromS < toS; ++i) {
            const double endS = i + 1 < m_periods.size() ? std::min(toS, m_periods[i + 1].fromS) : toS;
            const double durationS = std::max(0.0, endS - std::max(stalled.fromS, m_periods[i].fromS));
            sumS += m_periods[i].isOutage ? durationS * stalled.workers : 0.0;
        }
    }
    return sumS;
}

CostEstimator::TimeTotals CostEstimator::totalsUntil(double timeS) const
{
    TimeTotals sums;
    for (std::size_t i = 0; i < m_periods.size(); ++i) {
        const AvailabilityPeriod& period = m_periods[i];
        const double endS = i + 1 < m_periods.size() ? std::min(timeS, m_periods[i + 1].fromS) : timeS;
        const double durationS = std::max(0.0, endS - period.fromS);
        sums.machineS += durationS * (int(m_isDown.size()) - period.down);
        sums.idleS += durationS * period.down;
        sums.outageS += period.isOutage ? durationS : 0.0;
    }
    return sums;
}

CostEstimate CostEstimator::result(const Prices& prices, const Summary* summary) const
{
    Transfer extra;
    if (summary != nullptr) {
        extra = {summary->totalSeconds() - summary->final.metrics.timeS,
                 summary->totalBytes() - summary->final.metrics.bytesSent};
    }
    const TimeTotals sums = totalsUntil(m_endS + extra.seconds);
    CostEstimate estimate;
    estimate.seconds = m_endS + extra.seconds;
    estimate.machineHours = sums.machineS / kSecondsPerHour;
    estimate.gigabytes = double(m_bytes + extra.bytes) / kBytesPerGigabyte;
    estimate.machineCost = estimate.machineHours * prices.machineHour;
    estimate.trafficCost = estimate.gigabytes * prices.gigabyte;
    estimate.outageSeconds = sums.outageS;
    estimate.idleMachineHours = (sums.idleS + stalledDuringOutagesS(m_endS)) / kSecondsPerHour;
    estimate.idleCost = estimate.idleMachineHours * prices.machineHour;
    if (summary == nullptr || !summary->timeToTargetS || !summary->bytesToTarget) {
        return estimate;
    }
    estimate.secondsToTarget = summary->timeToTargetS;
    estimate.gigabytesToTarget = double(*summary->bytesToTarget) / kBytesPerGigabyte;
    estimate.costToTarget = totalsUntil(*summary->timeToTargetS).machineS / kSecondsPerHour * prices.machineHour +
                            *estimate.gigabytesToTarget * prices.gigabyte;
    return estimate;
}

}  // namespace gossip
