// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/synchronous/local_sgd.h"

namespace gossip {

LocalSgd::LocalSgd(int tau, int workers, double timeoutS)
    : m_ring(workers, timeoutS,
             {.phase = [this] { return m_phase; },
              .onStateReplaced = [this](NodeContext& context, std::uint32_t phase) { resumeAtPhase(context, phase); },
              .onAveraged =
                  [this](NodeContext& context) {
                      m_phase = 0;
                      onAveraged(context);
                  }}),
      m_tau(std::uint32_t(tau))
{}

void LocalSgd::afterStep(NodeContext& context)
{
    m_ring.processDeferred(context);
    if (m_ring.isActive()) {
        return;
    }
    ++m_phase;
    if (m_phase >= m_tau) {
        m_ring.begin(context);
    }
}

void LocalSgd::sendState(NodeContext& context, int rejoiner)
{
    m_ring.answerRejoin(context, rejoiner);
}

void LocalSgd::resumeAtPhase(NodeContext& context, std::uint32_t phase)
{
    onStateReplaced(context);
    m_phase = phase;
    if (m_phase >= m_tau) {
        m_ring.begin(context);
    }
}

void LocalSgd::serialize(Archive& archive)
{
    archive(m_phase, m_ring);
}

void AllReduceSgd::mix(NodeContext& context)
{
    LocalSgd::mix(context);
    if (m_latest.empty()) {  // The worker starts from the initial model or from one that it has adopted.
        m_latest.assign(context.parameters().begin(), context.parameters().end());
    }
}

void AllReduceSgd::onAveraged(NodeContext&)
{
    m_previous.swap(m_latest);
    m_ring.takeMean(m_latest);
}

void AllReduceSgd::onStateReplaced(NodeContext&)
{
    m_latest.clear();
    m_previous.clear();
}

void AllReduceSgd::serialize(Archive& archive)
{
    archive.parameters(m_latest);
    archive.parameters(m_previous);
    LocalSgd::serialize(archive);
}

}  // namespace gossip
