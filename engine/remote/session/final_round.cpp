// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/final_round.h"

#include "engine/core/vector_ops.h"
#include "engine/run/workers/rank_mask.h"

#include <algorithm>
#include <bit>

namespace gossip::remote {

namespace {

bool isOfSameModel(const FinalStatus& a, const FinalStatus& b)
{
    return a.contributors && a.contributors == b.contributors && a.modelChecksum == b.modelChecksum;
}

}  // namespace

/// A partition that was injected as a fault also divides the final averaging. A node goes with its first replica.
int FinalRound::partitionSideOf(int rank) const
{
    const auto firstReplica = std::ranges::find(m_roster.rankOf, rank) - m_roster.rankOf.begin();
    return m_run.group().activeInterventions()->sides()[std::size_t(firstReplica)];
}

/// Returns the nodes that have stopped training and that this process may average with.
std::vector<FinalAveraging::Peer> FinalRound::finalPeers() const
{
    std::vector<FinalAveraging::Peer> peers;
    for (int rank = 0; rank < m_roster.nodeCount(); ++rank) {
        const RemoteProcess& node = m_roster.nodeAt(rank);
        // A `drained` node is about to contribute, so it is waited for. One that is still running has already been
        // waited for in DistributedSession::drain().
        if (!node.isUp() || node.report.phase < SessionPhase::drained) {
            continue;
        }
        if (m_roster.isObserver() || partitionSideOf(rank) == partitionSideOf(m_roster.role.rank)) {
            peers.push_back({node.process, rank, node.report.final});
        }
    }
    return peers;
}

void FinalRound::contribute(bool areOutdated)
{
    const auto contributes = [&](int replica) {
        return m_run.group().isLocal(replica) && m_run.group().isAlive(replica) && !areOutdated &&
               m_run.group().activeInterventions()->sides()[std::size_t(replica)] ==
                   partitionSideOf(m_roster.role.rank);
    };
    Contribution own;
    FlatArray mean;
    FlatArray model;
    for (int worker = 0; worker < m_run.group().workers(); ++worker) {
        if (contributes(worker)) {
            m_run.group().copyScoredModel(worker, model);
            mean.resize(model.size());
            ++own.workers;
            mixInto(mean, model, 1.0F / float(own.workers));
        }
    }
    if (const std::optional<int> server = m_run.group().server(); server && contributes(*server)) {
        m_run.group().copyScoredModel(*server, mean);
        own.isServerModel = true;
    }
    averaging.setOwnContribution(own, mean);
}

void FinalRound::advance()
{
    if (!m_deadlineS) {
        return;
    }
    std::vector<FinalAveraging::Peer> peers = finalPeers();
    if (m_roster.spec().evaluation == Evaluator::observer) {
        for (const auto& [process, observer] : m_roster.observers) {
            peers.push_back({process, Placement::kObserver, observer.report.final});
        }
    }
    averaging.advance(peers, transport::steadyS() > *m_deadlineS);
}

RejectReason FinalRound::handleMessage(int rank, const Payload& payload, const MessageBody& body)
{
    if (const auto* common = std::get_if<CommonModel>(&payload)) {
        return averaging.handleMessage(rank, *common, body);
    }
    const auto* contribution = std::get_if<Contribution>(&payload);
    if (contribution == nullptr || m_roster.isObserver() || !isPossible(rank, *contribution)) {
        return kMalformed;
    }
    return averaging.handleMessage(rank, *contribution, body);
}

/// Returns true if the node of \p rank holds the replicas for which \p contribution speaks.
bool FinalRound::isPossible(int rank, const Contribution& contribution) const
{
    const int server = m_run.group().workers();
    if (contribution.isServerModel && !m_roster.holds(rank, server)) {
        return false;
    }
    return contribution.workers <= m_roster.log.shareOf(rank).workers.size();
}

/// Returns the status that identifies the model of this process's result. An observer that may not have the model
/// reports on the one that most nodes contributed to.
FinalStatus FinalRound::referenceStatus() const
{
    FinalStatus reference = averaging.status();
    // `contributors` is an optional. It equals 0 if the averaging has finished without a model, and not while it is
    // unset.
    if (m_roster.isObserver() && reference.contributors == 0) {
        for (const FinalAveraging::Peer& peer : finalPeers()) {
            if (std::popcount(peer.status.contributors.value_or(0)) > std::popcount(*reference.contributors)) {
                reference = peer.status;
            }
        }
    }
    return reference;
}

bool FinalRound::haveOthersTested() const
{
    return std::ranges::all_of(finalPeers(), [](const auto& peer) { return peer.status.counts.has_value(); });
}

std::vector<SiteResult> FinalRound::siteResults() const
{
    const std::size_t classes = m_run.engine.setup().data->dataset->classNames.size();
    const FinalStatus reference = referenceStatus();
    // Without a common model each node has tested its own. That is of interest only in local-only training.
    const bool areOthersOfInterest = reference.contributors != 0 || m_run.group().isLocalOnlyTraining();
    std::vector<SiteResult> sites;
    for (int rank = 0; rank < m_roster.nodeCount(); ++rank) {
        const bool isOwn = rank == m_roster.role.rank;
        const FinalStatus& status = isOwn ? reference : m_roster.nodeAt(rank).report.final;
        const bool isComparable = isOwn || (areOthersOfInterest && isOfSameModel(status, reference));
        std::vector<ClassCounts> counts;
        if (isComparable && status.counts && status.counts->size() == classes) {
            counts = *status.counts;
        }
        const bool hasContributed = hasRank(*reference.contributors, rank);
        sites.push_back({m_roster.nameOf(rank), hasContributed, std::move(counts)});
    }
    return sites;
}

}  // namespace gossip::remote
