// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/business.h>
#include <gossip/catalogue.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <string_view>

namespace gossip {

namespace {

constexpr double kSecondsOfAnHour = 3600.0;
constexpr double kBytesOfAGigabyte = 1e9;
constexpr double kLateSteps = 3.0;  // who finishes none for as long as these take stands still

}  // namespace

int decimalsOf(const std::string& currency)
{
    static constexpr std::array<std::string_view, 4> kYen{"JPY", "yen", "¥", "円"};
    return std::find(kYen.begin(), kYen.end(), currency) != kYen.end() ? 0 : 2;
}

Business rounded(Business business, const std::string& currency)
{
    const double unitsOfOne = std::pow(10.0, decimalsOf(currency));
    const auto round = [unitsOfOne](double amount) { return std::round(amount * unitsOfOne) / unitsOfOne; };
    for (double* amount : {&business.machineCost, &business.trafficCost, &business.idleCost}) {
        *amount = round(*amount);
    }
    if (business.costToTarget) {  // a part of the whole, also where the whole's parts were rounded down
        business.costToTarget = std::min(round(*business.costToTarget), business.cost());
    }
    return business;
}

BusinessMeter::BusinessMeter(const Scenario& scenario)
    : m_workers(workersInForce(scenario)),
      m_stepS(1e-3 * scenario.workers.stepMs),
      m_outages(scenario),
      m_disturbances(scenario, findProtocol(scenario.protocol.id)->hasServer),
      m_isDown(std::size_t(m_workers) + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0), false),
      m_courses(std::size_t(m_workers))
{}

void BusinessMeter::add(const Event& event)
{
    m_disturbances.take(event);
    const int told = event.worker == kServerNode ? m_workers : event.worker.value_or(-1);
    if (told >= 0 && told < int(m_isDown.size()) && event.kind != "rejected") {
        m_isDown[std::size_t(told)] = event.kind == "diverged";
    }
    if (const Disturbance* outage = m_outages.take(event)) {
        for (const int named : outage->fault.workers) {
            if (const auto node = std::size_t(named == kServerNode ? m_workers : named); node < m_isDown.size()) {
                m_isDown[node] = outage->inForce();
            }
        }
    }
    for (std::size_t node = 0; node < m_isDown.size(); ++node) {
        m_isDown[node] = m_isDown[node] || m_disturbances.isDown(int(node));
    }
    const int down = int(std::count(m_isDown.begin(), m_isDown.end(), true));
    const Stretch now{event.timeS, down, down > 0 || m_outages.isCut() || isCutBetweenLiving()};
    if (now.down != m_stretches.back().down || now.isOutage != m_stretches.back().isOutage) {
        m_stretches.push_back(now);
    }
}

bool BusinessMeter::isCutBetweenLiving() const
{
    std::optional<int> first;
    for (int node = 0; m_disturbances.isCut() && node < int(m_isDown.size()); ++node) {
        if (!m_isDown[std::size_t(node)]) {
            first = first.value_or(node);
            if (m_disturbances.isCutBetween(*first, node)) {
                return true;
            }
        }
    }
    return false;
}

void BusinessMeter::add(const Record& record)
{
    const int still = int(std::count_if(record.workers.begin(), record.workers.end(),
                                        [this](const WorkerRow& row) { return standsStill(row); }));
    if (still > 0) {
        const bool goesOn =
            !m_standstills.empty() && m_standstills.back().toS == m_endS && m_standstills.back().workers == still;
        if (!goesOn) {
            m_standstills.push_back({m_endS, m_endS, still});
        }
        m_standstills.back().toS = record.metrics.timeS;
    }
    m_endS = record.metrics.timeS;
    m_bytes = record.metrics.bytesSent;
}

/// Whether a worker that is up has finished no step since the record before, and is late by its own pace.
bool BusinessMeter::standsStill(const WorkerRow& row)
{
    if (row.worker >= m_workers) {
        return false;
    }
    Course& course = m_courses[std::size_t(row.worker)];
    const double usualS =
        m_stepS > 0.0 || course.steps == 0 ? m_stepS / row.speed : course.movedS / double(course.steps);
    if (row.alive && row.steps == course.steps) {
        return row.timeS - course.movedS > kLateSteps * usualS;
    }
    constexpr double kNotYet = std::numeric_limits<double>::infinity();  // since it was down
    course = {row.steps, row.alive ? row.timeS : kNotYet};
    return false;
}

/// Of all workers together. Both lists are ascending.
double BusinessMeter::stoodInOutagesS(double untilS) const
{
    double sumS = 0.0;
    std::size_t first = 0;
    for (const Standstill& still : m_standstills) {
        const double toS = std::min(still.toS, untilS);
        while (first + 1 < m_stretches.size() && m_stretches[first + 1].fromS <= still.fromS) {
            ++first;
        }
        for (std::size_t i = first; i < m_stretches.size() && m_stretches[i].fromS < toS; ++i) {
            const double endS = i + 1 < m_stretches.size() ? std::min(toS, m_stretches[i + 1].fromS) : toS;
            const double lastsS = std::max(0.0, endS - std::max(still.fromS, m_stretches[i].fromS));
            sumS += m_stretches[i].isOutage ? lastsS * still.workers : 0.0;
        }
    }
    return sumS;
}

BusinessMeter::Sums BusinessMeter::until(double timeS) const
{
    Sums sums;
    for (std::size_t i = 0; i < m_stretches.size(); ++i) {
        const Stretch& stretch = m_stretches[i];
        const double endS = i + 1 < m_stretches.size() ? std::min(timeS, m_stretches[i + 1].fromS) : timeS;
        const double lastsS = std::max(0.0, endS - stretch.fromS);
        sums.machineS += lastsS * (int(m_isDown.size()) - stretch.down);
        sums.idleS += lastsS * stretch.down;
        sums.outageS += stretch.isOutage ? lastsS : 0.0;
    }
    return sums;
}

Business BusinessMeter::result(const Prices& prices, const Summary* summary) const
{
    const Sums sums = until(m_endS);
    Business business;
    business.seconds = m_endS;
    business.machineHours = sums.machineS / kSecondsOfAnHour;
    business.gigabytes = double(m_bytes) / kBytesOfAGigabyte;
    business.machineCost = business.machineHours * prices.machineHour;
    business.trafficCost = business.gigabytes * prices.gigabyte;
    business.outageSeconds = sums.outageS;
    business.idleMachineHours = (sums.idleS + stoodInOutagesS(m_endS)) / kSecondsOfAnHour;
    business.idleCost = business.idleMachineHours * prices.machineHour;
    if (summary == nullptr || !summary->timeToTargetS || !summary->bytesToTarget) {
        return business;
    }
    business.secondsToTarget = summary->timeToTargetS;
    business.gigabytesToTarget = double(*summary->bytesToTarget) / kBytesOfAGigabyte;
    business.costToTarget = until(*summary->timeToTargetS).machineS / kSecondsOfAnHour * prices.machineHour +
                            *business.gigabytesToTarget * prices.gigabyte;
    return business;
}

}  // namespace gossip
