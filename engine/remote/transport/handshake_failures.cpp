// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/handshake_failures.h"

#include "engine/remote/transport/wire.h"

#include <zmq.hpp>

#include <algorithm>
#include <utility>

namespace gossip::transport {

void HandshakeFailures::recordEvent(const Socket::Event& event)
{
    constexpr int kOutcomes = ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |
                              ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH;
    if (event.kind == ZMQ_EVENT_ACCEPTED) {
        ++m_pendingHandshakes;
    } else if ((event.kind & kOutcomes) != 0 && m_pendingHandshakes > 0) {
        --m_pendingHandshakes;
    }
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        countFailure();
    }
}

/// If a peer does not speak ZeroMQ at all, the only event after the accept is the disconnect.
void HandshakeFailures::finishEvents(std::size_t anonymous)
{
    for (; m_pendingHandshakes > anonymous; --m_pendingHandshakes) {
        countFailure();
    }
}

void HandshakeFailures::countFailure()
{
    if (m_recent++ == 0) {
        m_sinceS = steadyS();
    }
}

void HandshakeFailures::discount(std::uint64_t tries)
{
    m_recent -= std::min(m_recent, tries);
}

std::uint64_t HandshakeFailures::takeCount()
{
    constexpr double kGracePeriodS = 3.0;
    return steadyS() - m_sinceS > kGracePeriodS ? std::exchange(m_recent, 0) : 0;
}

}  // namespace gossip::transport
