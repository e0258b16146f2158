// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"

#include <cstddef>
#include <deque>

namespace gossip::remote {

/// Estimates from acknowledgments how long a new push would wait for the earlier ones on a real link. All times are in
/// seconds on the run's clock.
/// Threading: thread-safe.
class LinkBacklog {
public:
    void setRoundTrip(double seconds);
    void onSent(std::size_t bytes, double nowS);
    /// Takes the oldest push off the link.
    void onAcknowledged(double nowS);
    /// Forgets the pushes, because the connection that has carried them is gone.
    void clear();

    /// Returns the time that the pushes still need at the latest speed, or for which the oldest is overdue if that is
    /// longer.
    [[nodiscard]] double seconds(double nowS) const;
    /// Returns true if a push that has left at \p sentS could have been acknowledged by now.
    [[nodiscard]] bool isOverdue(double sentS, double nowS) const;

private:
    struct Push {
        double bytes;
        double sentS;
    };
    /// Returns when the oldest push would have been acknowledged if it took no time to send.
    [[nodiscard]] double earliestS() const GOSSIP_REQUIRES(m_mutex);

    mutable Mutex m_mutex;
    std::deque<Push> m_pushes GOSSIP_GUARDED_BY(m_mutex);
    double m_roundTripS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    double m_acknowledgedS GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    double m_secondsPerByte GOSSIP_GUARDED_BY(m_mutex) = 0.0;
};

}  // namespace gossip::remote
