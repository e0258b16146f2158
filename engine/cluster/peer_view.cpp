// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/peer_view.h"

#include "core/compression.h"
#include "core/vector_ops.h"
#include "exporters/event_texts.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// What a broken worker sends instead of its parameters.
void corrupt(std::span<float> x, CorruptMode mode, RandomStream& noise)
{
    constexpr float kScale = 10.0F;
    const auto change = [x](const auto& each) { std::transform(x.begin(), x.end(), x.begin(), each); };
    switch (mode) {
    case CorruptMode::nan:
        return change([](float) { return std::numeric_limits<float>::quiet_NaN(); });
    case CorruptMode::noise:
        return change([&noise, rms = std::sqrt(squaredNorm(x) / double(x.size()))](float value) {
            return value + float(rms * noise.normal());
        });
    case CorruptMode::signFlip:
        return change([](float value) { return -value; });
    case CorruptMode::scale:
        return change([](float value) { return kScale * value; });
    case CorruptMode::labelFlip:
        return;  // it sends what it has learnt
    }
}

}  // namespace

Compression PeerView::compressionOf(const Parcel& parcel) const
{
    return parcel.exact ? Compression::none : m_nodes.scenario.network.compression;
}

std::size_t PeerView::payloadOf(const Parcel& parcel) const
{
    // The flat array has padding that nobody would send.
    const double share = double(parcel.values.size()) / double(m_nodes.work->flatSize());
    const auto parameters = std::size_t(std::llround(share * double(m_nodes.work->parameterCount())));
    return parcel.bytes.value_or(wireBytes(parameters, compressionOf(parcel)) +
                                 (parcel.weight.isZero() ? 0 : kWeightBytes));
}

bool PeerView::reaches(int node) const
{
    return m_nodes.at(node).isLiving() && m_nodes.network.connected(m_replica.id, node);
}

int PeerView::messagesUnderWay() const
{
    const Transport* transport = m_nodes.placement.transport;
    return m_nodes.network.underWay(m_replica.id, m_nowS) + (transport ? transport->waiting(m_replica.id) : 0);
}

void PeerView::send(const Parcel& parcel)
{
    m_replica.mutex.isHeld();
    ModelMessage& message = m_outbox.emplace_back();
    message.from = m_replica.id;
    message.to = parcel.to;
    message.count = parcel.values.size();
    message.weight = parcel.weight;
    message.content = parcel.content;
    message.kind = parcel.kind;
    message.round = parcel.round;
    message.mark = parcel.mark;
    message.merging = parcel.merging;
    message.members = parcel.members;
    message.payloadBytes = payloadOf(parcel);
    message.senderStep = m_replica.steps.load();
    message.senderLife = m_replica.lives.load();
    message.giveUpS = parcel.patienceS > 0.0 ? m_nowS + parcel.patienceS : 0.0;
    if (!parcel.values.empty()) {
        message.offset = parcel.offset;
        message.parameters = m_nodes.arrays.take();
        const auto carried = std::span<float>(*message.parameters).subspan(parcel.offset, parcel.values.size());
        std::copy(parcel.values.begin(), parcel.values.end(), carried.begin());
        if (m_replica.corruption) {
            corrupt(carried, *m_replica.corruption, m_replica.corruptNoise);
        }
        roundAsSent(carried, compressionOf(parcel));
    }
}

void PeerView::noteMixed(int from, std::uint64_t senderStep, double share)
{
    m_replica.mutex.isHeld();
    const std::uint64_t now = m_nodes.stepsOf[std::size_t(from)].load();
    m_replica.tally.stalenessSum += share * double(now - std::min(now, senderStep));
    m_replica.tally.stalenessShare += share;
}

void PeerView::vet(const Offered& offered, std::span<const float> own)
{
    m_replica.mutex.isHeld();
    if (m_replica.merge) {
        m_replica.merge->apply(offered, own);
    }
}

void PeerView::noteCounted(std::uint32_t workers)
{
    m_nodes.listener.onEvent(exporters::eventOfCount(m_nowS, m_replica.id, int(workers)));
}

void PeerView::hold()
{
    m_replica.mutex.isHeld();
    if (!m_replica.held) {
        m_replica.held = true;
        m_replica.heldSinceS = m_nowS;
    }
}

void PeerView::resume()
{
    m_replica.mutex.isHeld();
    if (m_replica.held) {
        endWait();
        makeRunnable();
    }
}

void PeerView::endWait()
{
    m_replica.mutex.isHeld();
    m_replica.held = false;
    m_replica.waitedS += m_nowS - m_replica.heldSinceS;
    m_nodes.listener.onWait(m_replica.id, m_replica.heldSinceS, m_nowS);
}

void PeerView::after(double delayS, std::uint64_t token)
{
    m_timers.emplace_back(m_nowS + delayS, TimerTicket{m_replica.id, m_replica.lives.load(), token});
}

void PeerView::tellHost()
{
    for (const auto& [atS, ticket] : m_timers) {
        m_nodes.host.wake(ticket, atS);
    }
    m_timers.clear();
    if (m_runnable && m_replica.id < m_nodes.workers()) {
        m_nodes.host.mayStep(m_replica.id);
    }
    m_runnable = false;
}

}  // namespace gossip
