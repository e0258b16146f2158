// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/synchronous/gossip_pga.h"

#include <utility>

namespace gossip {

GossipPga::GossipPga(int period, int workers, double timeoutS)
    : m_period(std::uint32_t(period)),
      m_neighbors(timeoutS, workers),
      m_ring(workers, timeoutS,
             {.phase = [this] { return m_phase; },
              .onStateReplaced = [this](NodeContext& context, std::uint32_t phase) { resumeAtPhase(context, phase); },
              .onAveraged = [this](NodeContext&) { m_phase = 0; }})
{}

void GossipPga::afterStep(NodeContext& context)
{
    m_ring.processDeferred(context);
    if (m_ring.isActive()) {
        return;
    }
    ++m_phase;
    if (m_phase >= m_period) {
        m_ring.begin(context);
        return;
    }
    m_mixing = true;
    context.suspend();
    m_neighbors.begin(context, round());
    m_neighbors.startWaiting(context);
    tryFinishMixing(context);
}

void GossipPga::tryFinishMixing(NodeContext& context)
{
    if (m_mixing && m_neighbors.tryMix(context)) {
        m_mixing = false;
        context.resume();
    }
}

bool GossipPga::isValidMessage(const ModelMessage& message, std::size_t size) const
{
    return NeighborRounds::handles(message) ? message.isWhole() && message.content == MessageContent::part
                                            : RingAverage::isValidMessage(message, size);
}

void GossipPga::receive(NodeContext& context, ModelMessage message)
{
    if (RingAverage::handles(message)) {
        m_ring.receive(context, std::move(message));
    } else if (NeighborRounds::handles(message)) {
        context.robustify(message, context.parameters());
        m_neighbors.receive(context, std::move(message));
        tryFinishMixing(context);
    }
}

void GossipPga::onRejected(NodeContext& context, ModelMessage message)
{
    if (RingAverage::handles(message)) {
        m_ring.onRejected(context, std::move(message));
    } else if (NeighborRounds::handles(message)) {
        m_neighbors.onRejected(context, std::move(message));
        tryFinishMixing(context);
    }
}

void GossipPga::onTimer(NodeContext& context, std::uint32_t token)
{
    m_ring.onTimer(context, token);
    m_neighbors.onTimer(context, token);
    tryFinishMixing(context);
}

/// Continues after the state was replaced. Neighbors are notified even if this worker goes straight into a global
/// average, so that they do not wait for it. Members still waiting in an average that others have finished are notified
/// too, because this worker may have to wait for them.
void GossipPga::resumeAtPhase(NodeContext& context, std::uint32_t phase)
{
    m_mixing = false;
    m_phase = phase;
    m_neighbors.announceRestart(context, round());
    m_ring.announce(context);
    if (m_phase >= m_period) {
        m_ring.begin(context);
    }
}

void GossipPga::sendState(NodeContext& context, int rejoiner)
{
    m_ring.answerRejoin(context, rejoiner);
}

void GossipPga::onCrash(NodeContext&)
{
    m_mixing = false;
    m_neighbors.restart(round());
    m_ring.onCrash();
}

void GossipPga::serialize(Archive& archive)
{
    archive(m_phase, m_mixing, m_neighbors, m_ring);
}

}  // namespace gossip
