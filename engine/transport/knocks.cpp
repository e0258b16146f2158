// SPDX-License-Identifier: GPL-3.0-or-later
#include "transport/knocks.h"

#include "transport/wire.h"

#include <zmq.h>

#include <algorithm>
#include <utility>

namespace gossip::transport {

void Knocks::take(const Socket::Event& event, bool isOfMember)
{
    constexpr int kFailures =
        ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL | ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH;
    // Of what is not even ZeroMQ nothing is told but its end.
    const bool wasRubbish = event.kind == ZMQ_EVENT_DISCONNECTED && !m_hasJustFailed && !isOfMember && m_handshakes > 0;
    m_hasJustFailed = (event.kind & kFailures) != 0;
    if (event.kind == ZMQ_EVENT_ACCEPTED) {
        if (constexpr int kMostAtOnce = 4 * kMostMembers; ++m_handshakes > kMostAtOnce) {
            cutConnection(event.value);  // else strangers could take all descriptors, and the run's files with them
        }
    } else if (wasRubbish || m_hasJustFailed || event.kind == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
        m_handshakes = std::max(0, m_handshakes - 1);
    }
    if ((wasRubbish || event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) && m_recent++ == 0) {
        m_sinceS = steadyS();
    }
}

void Knocks::excuse(std::uint64_t tries)
{
    m_recent -= std::min(m_recent, tries);
}

std::uint64_t Knocks::takeUnexcused()
{
    constexpr double kForExcusesS = 3.0;
    return steadyS() - m_sinceS > kForExcusesS ? std::exchange(m_recent, 0) : 0;
}

}  // namespace gossip::transport
