// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/link_backlog.h"

#include <algorithm>

namespace gossip::remote {

void LinkBacklog::setRoundTrip(double seconds)
{
    const Lock lock(m_mutex);
    m_roundTripS = seconds;
}

void LinkBacklog::onSent(std::size_t bytes, double nowS)
{
    const Lock lock(m_mutex);
    m_pushes.push_back({double(bytes), nowS});
}

void LinkBacklog::onAcknowledged(double nowS)
{
    const Lock lock(m_mutex);
    if (m_pushes.empty()) {
        return;
    }
    m_secondsPerByte = std::max(0.0, nowS - earliestS()) / m_pushes.front().bytes;
    m_acknowledgedS = nowS;
    m_pushes.pop_front();
}

void LinkBacklog::clear()
{
    const Lock lock(m_mutex);
    m_pushes.clear();
}

double LinkBacklog::earliestS() const
{
    return std::max(m_pushes.front().sentS + m_roundTripS, m_acknowledgedS);
}

double LinkBacklog::seconds(double nowS) const
{
    const Lock lock(m_mutex);
    if (m_pushes.empty()) {
        return 0.0;
    }
    // This is when each push will be acknowledged. Its last byte leaves a round trip before that.
    double dueS = m_acknowledgedS;
    for (const Push& push : m_pushes) {
        dueS = std::max(dueS, push.sentS + m_roundTripS) + m_secondsPerByte * push.bytes;
    }
    const double overdueS = nowS - earliestS() - m_secondsPerByte * m_pushes.front().bytes;
    return std::max({0.0, dueS - m_roundTripS - nowS, overdueS});
}

bool LinkBacklog::isOverdue(double sentS, double nowS) const
{
    const Lock lock(m_mutex);
    return nowS >= sentS + m_roundTripS;
}

}  // namespace gossip::remote
