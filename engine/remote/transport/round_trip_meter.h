// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/frames.h"

#include <algorithm>
#include <deque>

namespace gossip::transport {

/// Measures the round-trip time of one connection with its keep-alives. Times are those of steadyS().
class RoundTripMeter {
public:
    static constexpr double kMaxRoundTripS = 5.0;  ///< A connection would not survive more, so such an echo is ignored.

    /// Sets the stamp and the echo of a keep-alive that is sent at \p nowS.
    void stamp(KeepAlive& outgoing, double nowS) const
    {
        outgoing.stampS = nowS;
        if (m_peerOffsetS) {
            outgoing.echoS = nowS + *m_peerOffsetS;
        }
    }

    /// Takes an untrusted keep-alive that has arrived at \p nowS.
    void record(const KeepAlive& incoming, double nowS)
    {
        m_peerOffsetS = incoming.stampS - nowS;
        if (!incoming.echoS) {
            return;
        }
        const double sampleS = nowS - *incoming.echoS;
        if (sampleS >= 0.0 && sampleS <= kMaxRoundTripS) {
            m_samplesS.push_back(sampleS);
        }
        if (m_samplesS.size() > kMaxSamples) {
            m_samplesS.pop_front();
        }
    }

    /// Returns the shortest of the latest samples, because retransmissions and a busy process only add to the time.
    [[nodiscard]] std::optional<double> roundTripS() const
    {
        if (m_samplesS.empty()) {
            return std::nullopt;
        }
        return std::ranges::min(m_samplesS);
    }

private:
    static constexpr std::size_t kMaxSamples = 8;

    std::optional<double> m_peerOffsetS;  ///< The peer's latest stamp minus the time of its arrival.
    std::deque<double> m_samplesS;
};

}  // namespace gossip::transport
