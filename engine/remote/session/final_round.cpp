// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/final_round.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <bit>

namespace gossip::remote {

namespace {

bool isOfSameModel(const FinalStatus& a, const FinalStatus& b)
{
    return a.contributors && a.contributors == b.contributors && a.modelChecksum == b.modelChecksum;
}

}  // namespace

/// A partition that was injected as a fault also divides the final averaging. A host goes with its first replica.
int FinalRound::partitionSideOf(int host) const
{
    return m_run.group()
        .activeFaults()
        ->sides()[std::size_t(std::ranges::find(m_roster.hostOf, host) - m_roster.hostOf.begin())];
}

std::vector<FinalAveraging::Peer> FinalRound::finalPeers() const
{
    std::vector<FinalAveraging::Peer> peers;
    for (int index = 0; index < int(m_roster.hosts.size()); ++index) {
        const RemoteProcess& host = m_roster.hosts[std::size_t(index)];
        if (host.isUp() && host.report.phase >= SessionPhase::drained &&
            (m_roster.isObserver() || partitionSideOf(index) == partitionSideOf(m_roster.role.host))) {
            peers.push_back({host.process, index, host.report.final});
        }
    }
    return peers;
}

void FinalRound::contribute(bool areOutdated)
{
    const auto counts = [&](int replica) {
        return m_run.group().isLocal(replica) && m_run.group().isAlive(replica) && !areOutdated &&
               m_run.group().activeFaults()->sides()[std::size_t(replica)] == partitionSideOf(m_roster.role.host);
    };
    Contribution own;
    FlatArray mean;
    FlatArray model;
    for (int worker = 0; worker < m_run.group().workers(); ++worker) {
        if (counts(worker)) {
            m_run.group().copyScoredModel(worker, model);
            mean.resize(model.size());
            mixInto(mean, model, 1.0F / float(++own.workers));
        }
    }
    if (const std::optional<int> server = m_run.group().server(); server && counts(*server)) {
        m_run.group().copyParameters(*server, mean);
        own.isServerModel = true;
    }
    averaging.setOwnContribution(own, mean);
}

void FinalRound::advance()
{
    if (m_deadlineS > 0.0) {
        std::vector<FinalAveraging::Peer> peers = finalPeers();
        for (const auto& [process, observer] : m_roster.observers) {
            if (m_roster.spec().evaluation == Evaluator::observer) {
                peers.push_back({process, Placement::kObserver, observer.report.final});
            }
        }
        averaging.advance(peers, transport::steadyS() > m_deadlineS);
    }
}

RejectReason FinalRound::handleMessage(int host, const Payload& payload, const MessageBody& body)
{
    if (const auto* common = std::get_if<CommonModel>(&payload)) {
        return averaging.handleMessage(host, *common, body);
    }
    const auto* contribution = std::get_if<Contribution>(&payload);
    const bool isPossible = contribution && !m_roster.isObserver() &&
                            contribution->workers <= m_roster.log.shareOf(host).workers.size() &&
                            (!contribution->isServerModel || m_roster.holds(host, m_run.group().workers()));
    return isPossible ? averaging.handleMessage(host, *contribution, body) : kMalformed;
}

/// Returns the status that identifies the model of this process's result. An observer that may not have the model
/// reports on the one that most PCs contributed to.
FinalStatus FinalRound::referenceStatus() const
{
    FinalStatus reference = averaging.status();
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
    std::vector<SiteResult> sites;
    for (int host = 0; host < int(m_roster.hosts.size()); ++host) {
        const FinalStatus& status =
            host == m_roster.role.host ? reference : m_roster.hosts[std::size_t(host)].report.final;
        // Without a common model each PC has tested its own. That is of interest only if it was meant to train alone.
        const bool isComparable =
            host == m_roster.role.host ||
            (isOfSameModel(status, reference) && (reference.contributors != 0 || m_run.group().isTrainingAlone()));
        const bool hasTested = isComparable && status.counts && status.counts->size() == classes;
        sites.push_back({m_roster.nameOf(host), (*reference.contributors >> host & 1U) != 0,
                         hasTested ? *status.counts : std::vector<ClassCounts>()});
    }
    return sites;
}

}  // namespace gossip::remote
