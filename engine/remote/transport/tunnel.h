// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/remote/transport/connection.h"

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace gossip::transport {

/// The unit that is encrypted end to end and forwarded by a relay. Without bytes it is a greeting, a keep-alive or an
/// acknowledgment.
struct Segment {
    static constexpr std::size_t kMaxBytes = std::size_t{64} * 1024;
    /// Upper bound on what a segment takes besides its bytes, on the wire or in a queue.
    static constexpr std::size_t kOverheadBytes = 512;

    ProcessId from = 0;
    ProcessId to = 0;
    bool isFromNode = false;
    std::uint64_t listVersion = 0;
    std::uint64_t epoch = 0;      ///< The sender's number for this tunnel, higher than for all its earlier tunnels.
    std::uint64_t peerEpoch = 0;  ///< The receiver's number for it, or 0 in the greeting that starts a tunnel.
    Lane lane = Lane::control;
    std::uint64_t number = 0;                      ///< Counts the segments of this lane from 0.
    std::array<std::uint64_t, 2> receivedBytes{};  ///< What the sender has received on each lane, with overhead.
    double stampS = 0.0;                           ///< Send time on the sender's steady clock.
    double echoS = 0.0;                            ///< The newest stamp that the sender has received.
    std::string bytes;                             ///< A piece of one frame of a Connection.
    bool endsFrame = false;

    void serialize(Archive& archive);
};

/// Encrypts and authenticates segments between two members with their CURVE keys (libsodium's crypto_box).
class SegmentCipher {
public:
    SegmentCipher(const std::string& secret, const std::string& peerKey);
    [[nodiscard]] std::string seal(const Segment& segment) const;
    /// Returns nullopt unless one of the two members has sealed \p box.
    [[nodiscard]] std::optional<Segment> open(const std::string& box) const;

private:
    std::string m_sharedKey;
};

/// One end of a relayed connection with both lanes. It does no input or output itself. A tunnel opens when the peer has
/// repeated its epoch, which no recorded segment can do. Like a TCP connection it never continues after a gap.
///
/// Threading: one thread at a time. All times are in seconds on this process's steady clock.
class Tunnel {
public:
    /// The unacknowledged bytes of each lane. This is all that a relay has to hold for a slow receiver.
    static constexpr std::size_t kWindowBytes = std::size_t{1} << 20U;

    Tunnel(std::uint64_t epoch, double nowS);
    Tunnel(const Tunnel&) = delete;
    Tunnel& operator=(const Tunnel&) = delete;

    /// Makes this the answering end of the tunnel that \p greeting starts.
    void answer(const Segment& greeting) { notePeer(greeting); }
    /// Processes an authenticated segment. Segments of other tunnels are ignored.
    Connection::Received receive(const Segment& segment, double nowS, std::size_t maxBodyBytes,
                                 const BufferPool& buffers);
    /// Returns the connection whose frames are queued for nextSegment().
    Connection& connection(Lane lane) { return m_lanes[std::size_t(lane)].connection; }
    /// Returns the next segment that may be sent now. The caller fills in the fields before Segment::epoch.
    std::optional<Segment> nextSegment(double nowS);
    void queueKeepAlives();
    void close() { connection(Lane::control).isBroken = true; }

    [[nodiscard]] bool isOpen() const { return m_isConfirmed && !isBroken(); }
    /// Returns true if the tunnel is broken or the peer is silent.
    [[nodiscard]] bool hasFailed(double nowS, double silentS) const;
    /// Returns true if all data are acknowledged and none have passed since \p sinceS.
    [[nodiscard]] bool isIdle(double sinceS) const;
    [[nodiscard]] std::uint64_t peerEpoch() const { return m_peerEpoch; }
    [[nodiscard]] std::uint64_t peerListVersion() const { return m_peerListVersion; }
    [[nodiscard]] bool isPeerNode() const { return m_isPeerNode; }

private:
    struct QueuedFrame {
        std::string_view unsent;
        std::shared_ptr<const std::string> owner;
        std::size_t costBytes = 0;  ///< The memory that it takes. A body is shared with the sender and does not count.
    };
    struct LaneState {
        LaneState();

        Connection connection;
        std::deque<QueuedFrame> queue;
        std::size_t queuedBytes = 0;
        bool isKeepAliveDue = false;
        std::uint64_t sentSegments = 0;
        std::uint64_t sentBytes = 0;
        std::uint64_t acknowledgedBytes = 0;
        std::uint64_t receivedSegments = 0;
        std::uint64_t receivedBytes = 0;
        std::uint64_t reportedBytes = 0;  ///< The receivedBytes that were last sent on the control lane.
        double lastReceivedS = 0.0;
        std::string partialFrame;
    };

    [[nodiscard]] bool isBroken() const;
    void notePeer(const Segment& segment);

    const std::uint64_t m_epoch;
    std::uint64_t m_peerEpoch = 0;
    std::uint64_t m_peerListVersion = 0;
    bool m_isPeerNode = false;
    bool m_isConfirmed = false;
    double m_peerStampS = 0.0;
    double m_echoedS;  ///< The peer is known to have been alive at this time.
    double m_lastDataS;
    std::array<LaneState, 2> m_lanes;
};

}  // namespace gossip::transport
