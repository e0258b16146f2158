// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/philox.h"
#include "engine/core/spec/network_spec.h"
#include "engine/exchange/network/postponement.h"

namespace gossip {

// Checkpoints are checked against these bounds on a message's size and on the time for which it is planned [s].
inline constexpr double kMaxMessageBytes = 1e15;
inline constexpr double kMaxPlannedS = 1e18;

/// Returns the time for which \p bytes, in packets with their TCP, IP and Ethernet headers, occupy a link [s].
/// \param bandwidthMbps  In 10^6 bit/s; 0 is unlimited.
double serializationS(double bandwidthMbps, double bytes);

/// Returns what the network cards count when \p bytes are sent: the packets with their headers, and an acknowledgment
/// for every second one (RFC 5681, section 4.2).
double tcpTrafficBytes(double bytes);

/// One direction of a lasting TCP connection, modeled one round trip at a time: slow start (RFC 5681 and 6928), the
/// restart after a pause (RFC 2861), CUBIC (RFC 9438) and loss probes (RFC 8985). Nothing is dropped or reordered. A
/// lost packet delays its message and those behind it, and shrinks the congestion window.
///
/// The constants are those of the RFCs and of Linux; none is fitted. BBR, bursts of loss and overflowing queues are not
/// modeled. All times are in seconds on the run's clock.
/// Threading: not thread-safe.
class TcpConnection {
public:
    /// When a message reaches the receiver.
    struct Arrival {
        double firstByteS = 0.0;
        double lastByteS = 0.0;
    };
    /// Sends \p bytes at \p nowS, or after the messages before them. The cost does not grow with \p bytes beyond a few
    /// hundred round trips.
    /// \param link  Supplies the latency, the bandwidth and the packet loss.
    /// \param random  Is used only if the link loses packets.
    Arrival send(double nowS, double bytes, const Link& link, RandomStream& random);

    /// Returns the time at which the latest packet leaves.
    [[nodiscard]] double sentS() const { return m_sentS; }
    /// Keeps the connection sending until \p timeS, because it shares its sender's bandwidth with others.
    void keepBusyUntil(double timeS);
    /// Withdraws all that was to be sent after \p nowS. The congestion window keeps its size.
    void cancelAfter(double nowS);
    /// Freezes the connection. As after any expiry of its timer, it goes on with slow start.
    void postpone(const Postponement& later);
    /// Returns the time from which the connection, if it stays idle, may be replaced by a new one.
    [[nodiscard]] double expiryS(const Link& link) const;

    void serialize(Archive& archive);

private:
    // These two are in packets. The larger is about what Linux's default send buffer holds.
    static constexpr double kInitialWindow = 10.0;
    static constexpr double kMaxWindow = 2048.0;

    struct Path;
    void resumeAfterPause(const Path& path, double startS);
    void beginRound(const Path& path);
    void adjustWindow();
    /// Sends as many of \p packets as the current round allows, and returns their number.
    double sendBurst(const Path& path, double packets, RandomStream& random);
    /// Draws whether any of a burst's \p packets is lost, and returns the time that the repair takes.
    double drawRepairS(const Path& path, double packets, bool endsMessage, RandomStream& random);
    void sendSteadily(const Path& path, double packets);

    double m_window = kInitialWindow;  ///< The congestion window. It is in packets, like the next three.
    double m_threshold = kMaxWindow;   ///< Slow start ends at this window.
    double m_windowAtLoss = 0.0;       ///< CUBIC's W_max, or 0 until the first loss.
    double m_sentInRound = 0.0;
    double m_roundEndS = 0.0;   ///< The time at which the round's first packet is acknowledged.
    double m_lossS = 0.0;       ///< The time from which CUBIC's curve counts.
    double m_sentS = 0.0;       ///< The time at which the latest packet has left.
    double m_deliveredS = 0.0;  ///< The time by which all packets so far have arrived.
    bool m_hasRoundLost = false;
};

}  // namespace gossip
