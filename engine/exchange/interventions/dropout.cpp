// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/dropout.h"

#include "engine/core/spec/network_spec.h"

#include <algorithm>
#include <cmath>

namespace gossip {

double Silence::givenUpS() const
{
    return sinceS + kSilenceS;
}

Silence Silence::joinedWith(const Silence& other) const
{
    return {std::min(sinceS, other.sinceS), std::max(untilS, other.untilS)};
}

double silenceAfterDropoutS(double dropoutS)
{
    // Linux's retransmission timer begins at 0.2 s plus the round trip, for which 50 ms stand, and doubles.
    for (const double retryS : {0.0, 0.25, 0.75, 1.75}) {
        if (dropoutS <= retryS) {
            return retryS;
        }
    }
    // A PC that dials sends a packet about once a second. The handshake and the first status report follow.
    constexpr double kReconnectS = 0.5;
    return kSilenceS + std::ceil(std::max(0.0, dropoutS - kSilenceS)) + kReconnectS;
}

}  // namespace gossip
