// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/final_averaging.h"

#include "engine/core/checksum.h"
#include "engine/core/vector_ops.h"
#include "engine/run/workers/rank_mask.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace gossip::remote {

namespace {

bool hasModelToGive(const Contribution& contribution)
{
    return contribution.workers > 0 || contribution.isServerModel;
}

bool isStillAveraging(const FinalAveraging::Peer& peer)
{
    return peer.rank != Placement::kObserver && !peer.status.contributors;
}

}  // namespace

void FinalAveraging::setOwnContribution(const Contribution& contribution, const FlatArray& model)
{
    if (hasModelToGive(contribution) && allFinite(model)) {
        m_own = contribution;
        m_ownModel = m_codec.encodeValues(model);
    }
    // Every node begins a total, since any may become the collector. Without a usable model, m_own is still empty, and
    // this only marks the node as received.
    add(m_rank, m_own, model);
}

/// The server's model is the result of a protocol that has one. Otherwise every worker counts the same.
void FinalAveraging::add(int rank, const Contribution& contribution, const FlatArray& model)
{
    m_status.received |= rankBit(rank);
    if (!hasModelToGive(contribution)) {
        return;
    }
    m_collectedRanks |= rankBit(rank);
    m_collected.workers += contribution.workers;
    if (contribution.isServerModel || m_mean.empty()) {
        m_mean = model;
        m_collected.isServerModel = contribution.isServerModel;
    } else if (!m_collected.isServerModel) {
        // This is a running mean, weighted by workers: mean += (n / total) · (model − mean).
        mixInto(m_mean, model, float(contribution.workers) / float(m_collected.workers));
    }
}

/// Returns the peer whose finished model has the most contributors, or null. A model without this node's contribution
/// counts only if it is no worse than what the others could still make: it may come from a node that was cut off.
const FinalAveraging::Peer* FinalAveraging::bestFinishedPeer(const std::vector<Peer>& peers) const
{
    auto attainable = std::ranges::count_if(peers, isStillAveraging);
    if (hasModelToGive(m_own)) {
        ++attainable;
    }
    const Peer* best = nullptr;
    int bestCount = 0;
    for (const Peer& peer : peers) {
        if (!peer.status.contributors) {
            continue;
        }
        const int count = std::popcount(*peer.status.contributors);
        const bool isAcceptable = hasRank(*peer.status.contributors, m_rank) || count >= attainable;
        if (isAcceptable && (best == nullptr || count > bestCount)) {
            best = &peer;
            bestCount = count;
        }
    }
    return best;
}

/// Returns the node to get the common model from, or null if this node has to compute it.
const FinalAveraging::Peer* FinalAveraging::chooseSource(const std::vector<Peer>& peers) const
{
    if (const Peer* finished = bestFinishedPeer(peers)) {
        return finished;
    }
    const auto lowest = std::ranges::find_if(peers, isStillAveraging);
    if (lowest != peers.end() && (lowest->rank < m_rank || m_rank == Placement::kObserver)) {
        return &*lowest;
    }
    return nullptr;
}

void FinalAveraging::advance(const std::vector<Peer>& peers, bool isOverdue)
{
    if (!isFinished()) {
        if (const Peer* source = chooseSource(peers)) {
            follow(*source);
        } else {
            collect(peers, isOverdue);
        }
    }
    if (isFinished()) {
        for (const Peer& peer : peers) {
            if (peer.status.source == m_rank) {
                transmit(peer.process, CommonModel{*m_status.contributors}, m_common);
            }
        }
    }
    std::erase_if(m_transfers, [&peers](const auto& each) {
        return std::ranges::find(peers, each.first, &Peer::process) == peers.end();
    });
}

/// Expects the common model from \p source, and sends it this node's contribution if it still needs that.
void FinalAveraging::follow(const Peer& source)
{
    m_status.source = source.rank;
    const bool needsContribution = isStillAveraging(source) && !hasRank(source.status.received, m_rank);
    if (m_rank != Placement::kObserver && needsContribution) {
        transmit(source.process, m_own, m_ownModel);
    }
}

/// Acts as the collector, which finishes once it has all contributions or the time is up.
void FinalAveraging::collect(const std::vector<Peer>& peers, bool isOverdue)
{
    m_status.source.reset();
    const auto isAwaited = [this](const Peer& peer) {
        return isStillAveraging(peer) && !hasRank(m_status.received, peer.rank);
    };
    if (isOverdue || std::ranges::none_of(peers, isAwaited)) {
        finish(m_collectedRanks, m_mean.empty() ? nullptr : m_codec.encodeValues(m_mean));
    }
}

void FinalAveraging::finishLocally()
{
    if (!isFinished()) {
        finish(m_ownModel ? rankBit(m_rank) : 0, m_ownModel);
    }
}

void FinalAveraging::finish(std::uint64_t contributors, MessageBody model)
{
    m_common = std::move(model);
    m_status.source.reset();
    m_status.contributors = contributors;
    m_status.modelChecksum = m_common ? checksum(*m_common) : 0;
    m_ownModel.reset();
    m_mean = {};
    // From now on the transfers carry the common model, which must not inherit the delays of the contribution.
    m_transfers.clear();
}

void FinalAveraging::transmit(ProcessId to, Payload payload, const MessageBody& body)
{
    Transfer& transfer = m_transfers[to];
    if (!transfer.queued.expired() || transport::steadyS() < transfer.repeatS) {
        return;
    }
    // The wire gets an alias of the body with its own reference count, which shows when it has left the queue.
    const auto owner = std::make_shared<const MessageBody>(body);
    MessageBody alias = body ? MessageBody(owner, body.get()) : nullptr;
    transfer.queued = owner;
    transfer.repeatS = transport::steadyS() + transfer.delayS;
    transfer.delayS *= 2.0;
    m_sender.send(to, std::move(payload), transport::Lane::bulk, std::move(alias));
}

RejectReason FinalAveraging::handleMessage(int rank, const Contribution& contribution, const MessageBody& body)
{
    // A contribution is kept even while this node follows another. The sender may have noticed first that the collector
    // is gone, or may have no link to it.
    if (isFinished() || hasRank(m_status.received, rank)) {
        return nullptr;
    }
    const std::optional<FlatArray> model = m_codec.decodeModel(body);
    if (model && allFinite(*model)) {
        add(rank, contribution, *model);
        return nullptr;
    }
    add(rank, Contribution(), FlatArray());  // The node is no longer waited for.
    return hasModelToGive(contribution) ? kMalformed : nullptr;
}

RejectReason FinalAveraging::handleMessage(int rank, const CommonModel& common, const MessageBody& body)
{
    if (isFinished() || m_status.source != rank) {
        return nullptr;
    }
    if (common.contributors == 0) {
        finish(0, nullptr);
        return nullptr;
    }
    const std::optional<FlatArray> model = m_codec.decodeModel(body);
    if (!model || !allFinite(*model)) {
        return kMalformed;
    }
    finish(common.contributors, body);
    return nullptr;
}

}  // namespace gossip::remote
