// SPDX-License-Identifier: GPL-3.0-or-later
// The end of a training run on several PCs: the final averaging, and the test of its model at every site.
#include "engine/core/vector_ops.h"
#include "engine/remote/session/distributed_session.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace gossip::distributed {

namespace {

bool isOfSameModel(const FinalStatus& a, const FinalStatus& b)
{
    return a.contributors && a.contributors == b.contributors && a.modelChecksum == b.modelChecksum;
}

}  // namespace

/// Returns how long to wait for a PC that is still connected. It may be sending a large model over a slow link.
double DistributedSession::finalTimeoutS() const
{
    constexpr double kTimeoutFactor = 10.0;
    return kTimeoutFactor * spec().deadAfterS;
}

/// A partition that was injected as a fault also divides the final averaging. A host goes with its first node.
int DistributedSession::partitionSideOf(int host) const
{
    return cluster().activeFaults()->sides()[std::size_t(std::ranges::find(m_hostOf, host) - m_hostOf.begin())];
}

std::vector<FinalAveraging::Peer> DistributedSession::finalPeers() const
{
    std::vector<FinalAveraging::Peer> peers;
    for (int index = 0; index < int(m_hosts.size()); ++index) {
        const RemoteProcess& host = m_hosts[std::size_t(index)];
        if (host.isUp() && host.report.phase >= SessionPhase::drained &&
            (isObserver() || partitionSideOf(index) == partitionSideOf(m_role.host))) {
            peers.push_back({host.process, index, host.report.final});
        }
    }
    return peers;
}

bool DistributedSession::hearsAllThatOthersHear() const
{
    const std::uint64_t unheard = unreachableHosts();
    return std::ranges::none_of(m_hosts, [unheard](const RemoteProcess& host) {
        return host.isUp() && (unheard & ~host.report.unreachableHosts) != 0;
    });
}

void DistributedSession::contribute()
{
    const auto counts = [this](int node) GOSSIP_REQUIRES(m_mutex) {
        return cluster().isLocal(node) && cluster().isAlive(node) && !cluster().isPrivate(node) && !m_endsBehind &&
               cluster().activeFaults()->sides()[std::size_t(node)] == partitionSideOf(m_role.host);
    };
    Contribution own;
    FlatArray mean;
    FlatArray model;
    for (int worker = 0; worker < cluster().workers(); ++worker) {
        if (counts(worker)) {
            cluster().copyParameters(worker, model);
            mean.resize(model.size());
            mixInto(mean, model, 1.0F / float(++own.workers));
        }
    }
    if (const std::optional<int> server = cluster().server(); server && counts(*server)) {
        cluster().copyParameters(*server, mean);
        own.isServerModel = true;
    }
    m_averaging->setOwnContribution(own, mean);
}

std::optional<FlatArray> DistributedSession::averageFinalModels()
{
    const Lock lock(m_mutex);
    if (cluster().isTrainingAlone() || (isObserver() && spec().evaluation == Evaluator::local)) {
        m_averaging->finishAlone();
        return std::nullopt;
    }
    if (!isObserver()) {
        contribute();
    }
    if (m_phase == SessionPhase::ended) {
        // A PC that has just returned may reach only some of the others yet, and must not average without the rest.
        constexpr double kReconnectFactor = 3.0;
        waitUntil([this]() GOSSIP_REQUIRES(m_mutex) { return hearsAllThatOthersHear(); },
                  transport::steadyS() + kReconnectFactor * spec().silentS);
        m_averagingDeadlineS = transport::steadyS() + finalTimeoutS();
        m_wire->wake();
        // The collector gives up first, so that the others still get its result.
        waitUntil([this]() GOSSIP_REQUIRES(m_mutex) { return m_averaging->isFinished(); },
                  m_averagingDeadlineS + finalTimeoutS());
    }
    m_averaging->finishAlone();
    return m_averaging->model();
}

void DistributedSession::advanceFinalAveraging()
{
    if (m_averagingDeadlineS > 0.0) {
        std::vector<FinalAveraging::Peer> peers = finalPeers();
        for (const auto& [process, observer] : m_observers) {
            if (spec().evaluation == Evaluator::observer) {
                peers.push_back({process, Placement::kObserver, observer.report.final});
            }
        }
        m_averaging->advance(peers, transport::steadyS() > m_averagingDeadlineS);
    }
    if (m_averaging && m_averaging->status() != m_reportedFinal) {
        m_reportedFinal = m_averaging->status();
        m_reportedLiving.clear();
    }
}

RejectReason DistributedSession::handleFinalModel(int host, const Payload& payload, const MessageBody& body)
{
    if (const auto* common = std::get_if<CommonModel>(&payload); common && m_averaging) {
        return m_averaging->handleMessage(host, *common, body);
    }
    const auto* contribution = std::get_if<Contribution>(&payload);
    const bool isPossible = contribution && m_averaging && !isObserver() &&
                            contribution->workers <= m_commandLog->shareOf(host).workers.size() &&
                            (!contribution->isServerModel || holds(host, cluster().workers()));
    return isPossible ? m_averaging->handleMessage(host, *contribution, body) : kMalformed;
}

/// Returns the status that identifies the model of this process's result. An observer that may not have the model
/// reports on the one that most PCs contributed to.
FinalStatus DistributedSession::referenceStatus() const
{
    FinalStatus reference = m_averaging->status();
    if (isObserver() && reference.contributors == 0) {
        for (const FinalAveraging::Peer& peer : finalPeers()) {
            if (std::popcount(peer.status.contributors.value_or(0)) > std::popcount(*reference.contributors)) {
                reference = peer.status;
            }
        }
    }
    return reference;
}

std::vector<SiteResult> DistributedSession::exchangeTestCounts(std::vector<ClassCounts> counts)
{
    const Lock lock(m_mutex);
    const std::size_t classes = m_run->engine.setup().data->dataset->classNames.size();
    if (!isObserver()) {
        m_averaging->setCounts(std::move(counts));
        m_wire->wake();
    }
    const auto allHaveTested = [this]() GOSSIP_REQUIRES(m_mutex) {
        // This process may exit right after its run, so its own counts must have been sent.
        return m_reportedFinal == m_averaging->status() &&
               std::ranges::all_of(finalPeers(), [](const auto& peer) { return peer.status.counts.has_value(); });
    };
    if (m_phase == SessionPhase::ended) {
        waitUntil(allHaveTested, transport::steadyS() + finalTimeoutS());
    } else if (isObserver()) {
        return {};
    }
    const FinalStatus reference = referenceStatus();
    std::vector<SiteResult> sites;
    for (int host = 0; host < int(m_hosts.size()); ++host) {
        const FinalStatus& status = host == m_role.host ? reference : m_hosts[std::size_t(host)].report.final;
        // Without a common model each PC has tested its own. That is of interest only if it was meant to train alone.
        const bool isComparable = host == m_role.host || (isOfSameModel(status, reference) &&
                                                          (reference.contributors != 0 || cluster().isTrainingAlone()));
        const bool hasTested = isComparable && status.counts && status.counts->size() == classes;
        sites.push_back({nameOf(host), (*reference.contributors >> host & 1U) != 0,
                         hasTested ? *status.counts : std::vector<ClassCounts>()});
    }
    return sites;
}

bool DistributedSession::hasTakenPrivateSteps() const
{
    const Lock lock(m_mutex);
    bool hasTaken = m_run.has_value();
    for (const int worker : share().workers) {
        hasTaken = hasTaken && !cluster().isPrivate(worker);
    }
    return hasTaken;
}

bool DistributedSession::sharesFinalModel() const
{
    const Lock lock(m_mutex);
    return m_reportedFinal.contributors.value_or(0) != 0 && spec().evaluation == Evaluator::observer;
}

}  // namespace gossip::distributed
