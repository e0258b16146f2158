// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/disturbances.h>
#include <gossip/outages.h>
#include <gossip/records.h>
#include <gossip/scenario.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What a run would cost, with prices that a person sets: for a proof of concept, not for an invoice.
namespace gossip {

struct Prices {
    double machineHour = 0.0;      ///< of one machine, in `currency`
    double gigabyte = 0.0;         ///< of 10^9 bytes sent
    std::string currency = "JPY";  ///< any text
};

/// Seconds are the run's clock, so virtual ones on the simulated clock. Machine time counts machines that were up,
/// whether they computed or waited; a server is one of them.
struct Business {
    double seconds = 0.0;                   ///< length of the run
    std::optional<double> secondsToTarget;  ///< empty: not reached
    double machineHours = 0.0;
    double gigabytes = 0.0;  ///< sent
    std::optional<double> gigabytesToTarget;
    double machineCost = 0.0;
    double trafficCost = 0.0;
    std::optional<double> costToTarget;  ///< machines and traffic until the goal
    double outageSeconds = 0.0;          ///< somebody was down, or a cut stood between some who lived
    double idleMachineHours = 0.0;       ///< of machines that were down, or up without a step during an outage
    double idleCost = 0.0;               ///< of those; what was up is in machineCost, too

    [[nodiscard]] double cost() const { return machineCost + trafficCost; }
};

/// Of shown amounts: yen have none, other currencies two.
int decimalsOf(const std::string& currency);
/// \p business with its amounts as they are shown: rounded one by one, so that the parts add up to cost().
Business rounded(Business business, const std::string& currency);

/// Gathers a run's events and records, from its start or from its files, and prices them. Outages are taken from the
/// events, to the instant; who was up and did not get on, from the steps that the records count.
class BusinessMeter {
public:
    /// Measures nothing.
    BusinessMeter() = default;
    explicit BusinessMeter(const Scenario& scenario);

    /// Both ascending in time, each by itself.
    void add(const Event& event);
    void add(const Record& record);
    /// \param summary  of the ended run, for the goal; null while it goes on
    [[nodiscard]] Business result(const Prices& prices, const Summary* summary) const;

private:
    /// How it stood from some time on.
    struct Stretch {
        double fromS = 0.0;
        int down = 0;
        bool isOutage = false;
    };
    /// So many workers were up and finished no step.
    struct Standstill {
        double fromS = 0.0;
        double toS = 0.0;
        int workers = 0;
    };
    /// Of one worker, as far as its records tell.
    struct Course {
        std::uint64_t steps = 0;
        double movedS = 0.0;  ///< the newest record that counted another step
    };
    struct Sums {
        double machineS = 0.0;
        double idleS = 0.0;
        double outageS = 0.0;
    };
    [[nodiscard]] Sums until(double timeS) const;
    [[nodiscard]] bool isCutBetweenLiving() const;
    [[nodiscard]] bool standsStill(const WorkerRow& row);
    [[nodiscard]] double stoodInOutagesS(double untilS) const;

    int m_workers = 0;
    double m_stepS = 0.0;  ///< of a worker at full speed; 0: not known
    Outages m_outages;
    Disturbances m_disturbances;
    std::vector<bool> m_isDown;  ///< by node, a server behind the workers: crashed or diverged, and not back yet
    std::vector<Stretch> m_stretches{Stretch()};
    std::vector<Course> m_courses;          ///< by worker
    std::vector<Standstill> m_standstills;  ///< ascending, apart from each other
    double m_endS = 0.0;
    std::uint64_t m_bytes = 0;
};

}  // namespace gossip
