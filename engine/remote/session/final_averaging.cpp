// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/final_averaging.h"

#include "engine/core/checksum.h"
#include "engine/core/vector_ops.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace gossip::remote {

namespace {

std::uint64_t hostBit(int host)
{
    return host == Placement::kObserver ? 0 : std::uint64_t{1} << host;
}

bool hasModelToGive(const Contribution& contribution)
{
    return contribution.workers > 0 || contribution.isServerModel;
}

bool isStillAveraging(const FinalAveraging::Peer& peer)
{
    return peer.host != Placement::kObserver && !peer.status.contributors;
}

}  // namespace

void FinalAveraging::setOwnContribution(const Contribution& contribution, const FlatArray& model)
{
    if (hasModelToGive(contribution) && allFinite(model)) {
        m_own = contribution;
        m_ownModel = m_codec.encodeModel(model);
    }
    add(m_host, m_own, model);
}

/// The server's model is the result of a protocol that has one. Otherwise every worker counts the same.
void FinalAveraging::add(int host, const Contribution& contribution, const FlatArray& model)
{
    m_status.received |= hostBit(host);
    if (!hasModelToGive(contribution)) {
        return;
    }
    m_collectedHosts |= hostBit(host);
    m_collected.workers += contribution.workers;
    if (contribution.isServerModel || m_mean.empty()) {
        m_mean = model;
        m_collected.isServerModel = contribution.isServerModel;
    } else if (!m_collected.isServerModel) {
        mixInto(m_mean, model, float(contribution.workers) / float(m_collected.workers));
    }
}

/// Returns the host to get the common model from, or null if this host has to compute it. A finished model is taken
/// only if it is no worse than what the others could still make: it may come from a PC that was cut off.
const FinalAveraging::Peer* FinalAveraging::chooseSource(const std::vector<Peer>& peers) const
{
    const auto attainable = std::ranges::count_if(peers, isStillAveraging) + (hasModelToGive(m_own) ? 1 : 0);
    const Peer* best = nullptr;
    for (const Peer& peer : peers) {
        const std::optional<std::uint64_t>& hosts = peer.status.contributors;
        if (hosts && ((*hosts & hostBit(m_host)) != 0 || std::popcount(*hosts) >= attainable) &&
            (!best || std::popcount(*hosts) > std::popcount(*best->status.contributors))) {
            best = &peer;
        }
    }
    const auto first = std::ranges::find_if(peers, isStillAveraging);
    const bool collects = first != peers.end() && (first->host < m_host || m_host == Placement::kObserver);
    return best ? best : collects ? &*first : nullptr;
}

void FinalAveraging::advance(const std::vector<Peer>& peers, bool isOverdue)
{
    if (!isFinished()) {
        const Peer* source = chooseSource(peers);
        m_status.source = source ? std::optional(source->host) : std::nullopt;
        const auto isAwaited = [this](const Peer& peer) {
            return isStillAveraging(peer) && (m_status.received & hostBit(peer.host)) == 0;
        };
        if (!source && (isOverdue || std::ranges::none_of(peers, isAwaited))) {
            finish(m_collectedHosts, m_mean.empty() ? nullptr : m_codec.encodeModel(m_mean));
        } else if (source && m_host != Placement::kObserver && isStillAveraging(*source) &&
                   (source->status.received & hostBit(m_host)) == 0) {
            transmit(source->process, m_own, m_ownModel);
        }
    }
    for (const Peer& peer : peers) {
        if (isFinished() && peer.status.source == m_host) {
            transmit(peer.process, CommonModel{*m_status.contributors}, m_common);
        }
    }
    std::erase_if(m_transfers,
                  [&peers](const auto& each) { return std::ranges::count(peers, each.first, &Peer::process) == 0; });
}

void FinalAveraging::finishAlone()
{
    if (!isFinished()) {
        finish(m_ownModel ? hostBit(m_host) : 0, m_ownModel);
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
    m_transfers.clear();
}

void FinalAveraging::transmit(ProcessId to, Payload payload, const MessageBody& body)
{
    Transfer& transfer = m_transfers[to];
    if (!transfer.queued.expired() || transport::steadyS() < transfer.repeatS) {
        return;
    }
    const auto owner = std::make_shared<const MessageBody>(body);
    transfer = {owner, transport::steadyS() + transfer.delayS, 2.0 * transfer.delayS};
    m_sender.send(to, std::move(payload), transport::Lane::bulk, body ? MessageBody(owner, body.get()) : nullptr);
}

RejectReason FinalAveraging::handleMessage(int host, const Contribution& contribution, const MessageBody& body)
{
    if (isFinished() || (m_status.received & hostBit(host)) != 0) {
        return nullptr;
    }
    const std::optional<FlatArray> model = m_codec.decodeModel(body);
    const bool isUsable = model && allFinite(*model);
    add(host, isUsable ? contribution : Contribution(), isUsable ? *model : FlatArray());
    return isUsable || !hasModelToGive(contribution) ? nullptr : kMalformed;
}

RejectReason FinalAveraging::handleMessage(int host, const CommonModel& common, const MessageBody& body)
{
    if (isFinished() || m_status.source != host) {
        return nullptr;
    }
    const std::optional<FlatArray> model = m_codec.decodeModel(body);
    if (common.contributors != 0 && !(model && allFinite(*model))) {
        return kMalformed;
    }
    finish(common.contributors, common.contributors != 0 ? body : nullptr);
    return nullptr;
}

}  // namespace gossip::remote
