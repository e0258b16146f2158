// SPDX-License-Identifier: GPL-3.0-or-later
#include "transport/knocks.h"

#include "transport/wire.h"

#include <zmq.h>

#include <algorithm>
#include <utility>

namespace gossip::transport {

void Knocks::take(const Socket::Event& event)
{
    constexpr int kOutcomes = ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |
                              ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH;
    constexpr std::size_t kMostUnknown = std::size_t{4} * kMostMembers;
    if (event.kind == ZMQ_EVENT_ACCEPTED) {
        ++m_handshakes;
        m_unknown.insert(event.value);
        if (m_unknown.size() > kMostUnknown) {
            cutConnection(event.value);  // else strangers could take all descriptors, and the run's files with them
        }
    } else if (event.kind == ZMQ_EVENT_DISCONNECTED) {
        m_unknown.erase(event.value);
    } else if ((event.kind & kOutcomes) != 0 && m_handshakes > 0) {
        --m_handshakes;
    }
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL) {
        count();
    }
}

/// Of what is not even ZeroMQ nothing is told but its end.
void Knocks::conclude()
{
    for (; m_handshakes > m_unknown.size(); --m_handshakes) {
        count();
    }
}

void Knocks::count()
{
    if (m_recent++ == 0) {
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
