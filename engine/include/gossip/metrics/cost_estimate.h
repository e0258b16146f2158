// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/metrics/outage_tracker.h>
#include <gossip/metrics/records.h>
#include <gossip/network/active_faults.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Estimates the cost of a run from user-supplied prices. The estimate is meant for a proof of concept, not for
/// billing.
namespace gossip {

/// User-supplied unit prices.
struct Prices {
    double machineHour = 0.0;      ///< Price of one machine for one hour, in `currency`.
    double gigabyte = 0.0;         ///< Price of 10^9 bytes sent.
    std::string currency = "JPY";  ///< Free text.
};

/// The estimated cost of a run. Times are on the run's clock, so they are virtual on the simulated clock. Machine time
/// counts every machine that was up, whether it computed or waited, including a server.
struct CostEstimate {
    double seconds = 0.0;                   ///< Duration of the run.
    std::optional<double> secondsToTarget;  ///< Unset if the target accuracy was not reached.
    double machineHours = 0.0;
    double gigabytes = 0.0;  ///< Total data sent.
    std::optional<double> gigabytesToTarget;
    double machineCost = 0.0;
    double trafficCost = 0.0;
    std::optional<double> costToTarget;  ///< Machine and traffic cost until the target accuracy was reached.
    double outageSeconds = 0.0;          ///< Time during which a node was down or live nodes were partitioned.
    /// Time that machines were down, or were up but completed no step during an outage.
    double idleMachineHours = 0.0;
    /// Cost of the idle time. The part during which machines were up is also included in machineCost.
    double idleCost = 0.0;

    [[nodiscard]] double cost() const { return machineCost + trafficCost; }
};

/// Returns the number of decimals with which amounts are displayed: 0 for yen and 2 for other currencies.
int currencyDecimals(const std::string& currency);
/// Returns the name that follows an amount in a sentence. Only that of the yen is translatable.
TextArgument currencyName(const std::string& currency);
/// Returns \p estimate with each amount rounded for display, so that the displayed parts add up to cost().
CostEstimate roundedForDisplay(CostEstimate estimate, const std::string& currency);

/// Accumulates the events and records of a run, either live or from its files, and computes a CostEstimate. The exact
/// times of outages come from the events. Workers that were up but stalled are detected from the step counts in the
/// records.
class CostEstimator {
public:
    /// Creates an estimator without any workers.
    CostEstimator() = default;
    explicit CostEstimator(const Scenario& scenario);

    /// Events must be added in chronological order, and so must records. The two sequences are independent.
    void add(const Event& event);
    void add(const Record& record);
    /// Returns the cost of the run so far.
    /// \param summary  The summary of the ended run, needed for Summary::totalBytes() and the cost to reach the target
    /// accuracy. Null while the run is in progress.
    [[nodiscard]] CostEstimate result(const Prices& prices, const Summary* summary) const;

private:
    /// The availability of the cluster from `fromS` until the next period begins.
    struct AvailabilityPeriod {
        double fromS = 0.0;
        int down = 0;
        bool isOutage = false;
    };
    /// An interval during which `workers` workers were up but completed no step.
    struct StallInterval {
        double fromS = 0.0;
        double toS = 0.0;
        int workers = 0;
    };
    /// The progress of one worker according to its records.
    struct WorkerProgress {
        std::uint64_t steps = 0;
        double lastProgressS = 0.0;  ///< Time of the latest record in which the step count increased.
    };
    struct TimeTotals {
        double machineS = 0.0;
        double idleS = 0.0;
        double outageS = 0.0;
    };
    [[nodiscard]] TimeTotals totalsUntil(double timeS) const;
    [[nodiscard]] bool areLiveNodesPartitioned() const;
    [[nodiscard]] bool detectStall(const WorkerRow& row);
    [[nodiscard]] double stalledDuringOutagesS(double untilS) const;

    int m_workers = 0;
    double m_stepS = 0.0;  ///< Step duration of a worker at full speed; 0 if unknown.
    OutageTracker m_outages;
    ActiveFaults m_faults;
    /// Per node, with the server last: true if it has crashed or diverged and has not recovered.
    std::vector<bool> m_isDown;
    std::vector<AvailabilityPeriod> m_periods{AvailabilityPeriod()};
    std::vector<WorkerProgress> m_progress;  ///< Per worker.
    std::vector<StallInterval> m_stalls;     ///< Chronological and non-overlapping.
    double m_endS = 0.0;
    std::uint64_t m_bytes = 0;
};

}  // namespace gossip
