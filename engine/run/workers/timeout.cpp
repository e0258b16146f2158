// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/timeout.h"

#include "engine/exchange/network/link_traffic.h"
#include "engine/exchange/network/tcp_connection.h"
#include "engine/exchange/network/transfer_time.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// Returns \p link without a loss of everything. No answer will come then, so there is no reason to wait longer for it.
Link withoutCut(Link link)
{
    link.packetLoss = link.packetLoss < 1.0 ? link.packetLoss : 0.0;
    return link;
}

/// Returns the worst latency, jitter, bandwidth and packet loss that any working link has under the active faults.
Link slowestLinkOf(const ActiveInterventions& interventions)
{
    Link slowest = interventions.network();
    for (const InterventionInstance& instance : interventions.all()) {
        if (!instance.isActive()) {
            continue;
        }
        Link link = slowest;
        changeLink(link, instance.intervention);
        // A fault of the whole network overrides what earlier ones did to single links.
        if (instance.intervention.kind == InterventionKind::network) {
            slowest = link;
        } else {
            takeWorse(slowest, withoutCut(link));
        }
    }
    slowest = withoutCut(slowest);
    for (int replica = 0; replica < interventions.replicaCount(); ++replica) {
        takeWorse(slowest, withoutCut(interventions.conditionsOf(replica)));
    }
    takeWorse(slowest, {.bandwidthMbps = interventions.worstSiteLink().bandwidthMbps});
    return slowest;
}

/// A question and its answer take two transfers, and a retransmission two more. Each may be the unluckiest of all
/// workers, and may queue behind all other models.
double answerOverS(const Link& link, double serverMs, double bytes, int workers)
{
    const double delayS = transferS(link, bytes, {.total = workers}) + 2e-3 * link.jitterMs;
    const double perWorkerS = 2.0 * serializationS(link.bandwidthMbps, bytes) + 1e-3 * serverMs;
    return 4.0 * delayS + workers * perWorkerS;
}

}  // namespace

Timeout::Timeout(const Scenario& scenario, const RunConstants& constants) : m_scenario(scenario), m_constants(constants)
{}

void Timeout::adaptTo(const ActiveInterventions& interventions)
{
    const WorkersSpec& workers = m_scenario.workers;
    const Link slowest = slowestLinkOf(interventions);
    std::vector<double> stepsS;
    for (int worker = 0; worker < workers.count; ++worker) {
        const double speed = workers.speed.empty() ? 1.0 : workers.speed[std::size_t(worker)];
        stepsS.push_back(m_constants.stepS / speed * interventions.slowFactor(worker));
    }
    const Lock lock(m_mutex);
    if (slowest != m_slowestLink) {  // The estimate takes a small simulation, and most faults leave the links alone.
        m_slowestLink = slowest;
        m_answerS = answerOverS(slowest, m_scenario.network.serverMs, double(m_constants.modelBytes + kHeaderBytes),
                                workers.count);
    }
    m_plannedLagS = lagS(stepsS);
    update();
}

void Timeout::adaptTo(const std::vector<WorkerRow>& rows, const std::vector<double>& unheardS)
{
    if (m_scenario.clock == Clock::simulated) {
        return;
    }
    const Lock lock(m_mutex);
    const bool isFirstCall = m_paces.empty();
    m_paces.resize(rows.size());
    std::vector<double> stepsS;
    for (const WorkerRow& row : rows) {
        Pace& pace = m_paces[std::size_t(row.worker)];
        const double busyS = row.timeS - row.waitedS;
        if (isFirstCall || !row.alive) {
            pace = {.busyS = busyS, .steps = row.steps};
            continue;
        }
        if (row.steps > pace.steps) {
            const double stepS = (busyS - pace.busyS) / double(row.steps - pace.steps);
            pace = {.busyS = busyS, .steps = row.steps, .stepS = stepS};
        }
        // The step in progress may already have taken longer than the earlier ones.
        stepsS.push_back(std::max(pace.stepS, busyS - unheardS[std::size_t(row.worker)] - pace.busyS));
    }
    m_measuredLagS = lagS(stepsS);
    update();
}

/// Returns how much later than the fastest worker the slowest can come to an exchange, if their steps take \p stepsS.
double Timeout::lagS(const std::vector<double>& stepsS) const
{
    const ProtocolInfo& protocol = *findProtocol(m_scenario.protocol.id);
    if (stepsS.empty() || protocol.hasServer) {  // A server answers at once.
        return 0.0;
    }
    const auto [fastestS, slowestS] = std::ranges::minmax(stepsS);
    double steps = 1.0;
    if (protocol.barrier) {
        steps = 1.0 / exchangesPerStep(m_scenario.protocol);
    } else if (protocol.needsFixedLinks) {  // A worker may wait for each of its neighbors in turn.
        steps = std::max(1, m_scenario.workers.count - 1);
    }
    // Jitter makes about one step in 30,000 take longer than this. The deviations of several steps add as squares.
    const double longestS = slowestS * std::exp(4.0 * m_scenario.workers.stepJitter);
    // The last term is for a peer that has just begun a step, and keeps the timeout from tying with the arrival.
    return steps * (slowestS - fastestS) + std::sqrt(steps) * (longestS - slowestS) + slowestS;
}

void Timeout::update()
{
    const double neededS = m_answerS + std::max(m_plannedLagS, m_measuredLagS);
    m_seconds = m_scenario.protocol.timeoutS.value_or(std::max(kLeastDefaultTimeoutS, neededS));
}

}  // namespace gossip
