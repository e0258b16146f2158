// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/dropout.h"

#include "engine/core/spec/network_spec.h"

#include <algorithm>

namespace gossip {

double Silence::givenUpS() const
{
    return sinceS + kSilenceS;
}

Silence Silence::joinedWith(const Silence& other) const
{
    return {std::min(sinceS, other.sinceS), std::max(untilS, other.untilS)};
}

Silence Silence::withDropout(double atS, double forS, double roundTripS) const
{
    const double beganS = atS < untilS ? sinceS : atS;
    if (atS + forS <= untilS) {
        return *this;
    }
    return {beganS, beganS + silenceAfterDropoutS(atS + forS - beganS, roundTripS)};
}

// The numbers of round trips are fitted to real processes; results/forecast.md checks them on other dropouts.
double silenceAfterDropoutS(double dropoutS, double roundTripS)
{
    // Linux's retransmission timer begins at about 0.25 s, and doubles. The connection then has to speed up again.
    constexpr double kRecoveryRoundTrips = 5.0;
    constexpr double kJustInTimeS = kSilenceS - 0.01;
    for (const double retryS : {0.25, 0.75, 1.75}) {
        if (dropoutS <= retryS) {
            return dropoutS > 0.0 ? std::min(retryS + kRecoveryRoundTrips * roundTripS, kJustInTimeS) : 0.0;
        }
    }
    // A PC that dials sends a packet about once a second. The handshakes and the first status reports follow.
    constexpr double kDialS = 0.7;
    constexpr double kReconnectRoundTrips = 13.0;
    return dropoutS + kDialS + kReconnectRoundTrips * roundTripS;
}

}  // namespace gossip
