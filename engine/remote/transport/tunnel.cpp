// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/tunnel.h"

#include "engine/remote/transport/member_list.h"

#include <sodium.h>

#include <algorithm>
#include <utility>

namespace gossip::transport {

void Segment::serialize(Archive& archive)
{
    archive(from, to, isFromNode, listVersion, epoch, peerEpoch);
    archive.enumeration(lane, Lane::bulk);
    archive(number, receivedBytes[0], receivedBytes[1], stampS, echoS, bytes, endsFrame);
}

SegmentCipher::SegmentCipher(const std::string& secret, const std::string& peerKey)
    : m_sharedKey(crypto_box_BEFORENMBYTES, '\0')
{
    if (crypto_box_beforenm(sodiumBytes(m_sharedKey), sodiumBytes(peerKey), sodiumBytes(secret)) != 0) {
        randombytes_buf(m_sharedKey.data(), m_sharedKey.size());  // Nothing can be exchanged with a degenerate key.
    }
}

/// The nonce is random, because all processes of the two members share the key.
std::string SegmentCipher::seal(const Segment& segment) const
{
    const std::string plain = toBytes(segment);
    std::string box(crypto_box_NONCEBYTES + crypto_box_MACBYTES + plain.size(), '\0');
    randombytes_buf(box.data(), crypto_box_NONCEBYTES);
    crypto_box_easy_afternm(sodiumBytes(box) + crypto_box_NONCEBYTES, sodiumBytes(plain), plain.size(),
                            sodiumBytes(box), sodiumBytes(m_sharedKey));
    return box;
}

std::optional<Segment> SegmentCipher::open(const std::string& box) const
{
    constexpr std::size_t kAddedBytes = crypto_box_NONCEBYTES + crypto_box_MACBYTES;
    if (box.size() < kAddedBytes) {
        return std::nullopt;
    }
    std::string plain(box.size() - kAddedBytes, '\0');
    const bool isAuthentic = crypto_box_open_easy_afternm(sodiumBytes(plain), sodiumBytes(box) + crypto_box_NONCEBYTES,
                                                          box.size() - crypto_box_NONCEBYTES, sodiumBytes(box),
                                                          sodiumBytes(m_sharedKey)) == 0;
    return isAuthentic ? fromBytes<Segment>(plain) : std::nullopt;
}

Tunnel::LaneState::LaneState()
    : connection([this](std::string_view frame, const std::shared_ptr<const std::string>& owner) {
          constexpr std::size_t kMaxQueuedBytes = std::size_t{32} << 20U;
          const auto kept = owner ? owner : std::make_shared<const std::string>(frame);
          queue.push_back(
              {owner ? frame : std::string_view(*kept), kept, Segment::kOverheadBytes + (owner ? 0 : frame.size())});
          queuedBytes += queue.back().costBytes;
          return queuedBytes < kMaxQueuedBytes;
      })
{}

Tunnel::Tunnel(std::uint64_t epoch, double nowS) : m_epoch(epoch), m_echoedS(nowS), m_lastDataS(nowS)
{
    for (LaneState& lane : m_lanes) {
        lane.lastReceivedS = nowS;
    }
    m_lanes.front().isKeepAliveDue = true;  // The greeting, or the answer to it.
}

void Tunnel::notePeer(const Segment& segment)
{
    m_isPeerNode = m_peerEpoch == 0 ? segment.isFromNode : m_isPeerNode;
    m_peerEpoch = segment.epoch;
    m_peerListVersion = std::max(m_peerListVersion, segment.listVersion);
    m_peerStampS = std::max(m_peerStampS, segment.stampS);
    ++m_lanes[std::size_t(segment.lane)].receivedSegments;
}

Connection::Received Tunnel::receive(const Segment& segment, double nowS, std::size_t maxBodyBytes,
                                     const BufferPool& buffers)
{
    LaneState& lane = m_lanes[std::size_t(segment.lane)];
    if (isBroken() || segment.peerEpoch != m_epoch || (m_peerEpoch != 0 && segment.epoch != m_peerEpoch)) {
        return {};
    }
    if (segment.number < lane.receivedSegments) {
        return Connection::Rejection{"replayed"};
    }
    if (segment.number > lane.receivedSegments) {
        close();
        return {};
    }
    if (lane.partialFrame.size() + segment.bytes.size() > Socket::kMaxFrameBytes) {
        close();
        return Connection::Rejection{"oversized"};
    }
    notePeer(segment);
    lane.lastReceivedS = nowS;
    m_echoedS = std::max(m_echoedS, segment.echoS);
    for (std::size_t i = 0; i < m_lanes.size(); ++i) {
        LaneState& each = m_lanes[i];
        each.acknowledgedBytes = std::clamp(segment.receivedBytes[i], each.acknowledgedBytes, each.sentBytes);
    }
    if (!std::exchange(m_isConfirmed, true)) {
        queueKeepAlives();
    }
    if (segment.bytes.empty()) {
        return {};
    }
    m_lastDataS = nowS;
    lane.receivedBytes += segment.bytes.size() + Segment::kOverheadBytes;
    if (lane.receivedBytes - lane.reportedBytes >= kWindowBytes / 4) {
        m_lanes.front().isKeepAliveDue = true;  // On the control lane, an acknowledgment does not wait behind a model.
    }
    lane.partialFrame += segment.bytes;
    return segment.endsFrame ? lane.connection.receiveFrame(std::exchange(lane.partialFrame, {}), maxBodyBytes, buffers)
                             : Connection::Received();
}

/// Keep-alives are numbered too and ignore the window, so they reveal the loss of the segments before them.
std::optional<Segment> Tunnel::nextSegment(double nowS)
{
    for (const Lane name : {Lane::control, Lane::bulk}) {
        LaneState& lane = m_lanes[std::size_t(name)];
        const bool hasData = !lane.queue.empty() && lane.sentBytes - lane.acknowledgedBytes < kWindowBytes;
        if (isBroken() || (!std::exchange(lane.isKeepAliveDue, false) && !hasData)) {
            continue;
        }
        Segment segment;
        segment.epoch = m_epoch;
        segment.peerEpoch = m_peerEpoch;
        segment.lane = name;
        segment.number = lane.sentSegments++;
        segment.stampS = nowS;
        segment.echoS = m_peerStampS;
        for (std::size_t i = 0; i < m_lanes.size(); ++i) {
            LaneState& each = m_lanes[i];
            segment.receivedBytes[i] = each.receivedBytes;
            each.reportedBytes = name == Lane::control ? each.receivedBytes : each.reportedBytes;
        }
        if (hasData) {
            std::string_view& unsent = lane.queue.front().unsent;
            segment.bytes = unsent.substr(0, Segment::kMaxBytes);
            unsent.remove_prefix(segment.bytes.size());
            segment.endsFrame = unsent.empty();
            if (segment.endsFrame) {
                lane.queuedBytes -= lane.queue.front().costBytes;
                lane.queue.pop_front();
            }
            lane.sentBytes += segment.bytes.size() + Segment::kOverheadBytes;
            m_lastDataS = nowS;
        }
        return segment;
    }
    return std::nullopt;
}

void Tunnel::queueKeepAlives()
{
    for (LaneState& lane : m_lanes) {
        lane.isKeepAliveDue = lane.isKeepAliveDue || m_isConfirmed;
    }
}

bool Tunnel::isBroken() const
{
    return std::ranges::any_of(m_lanes, [](const LaneState& lane) { return lane.connection.isBroken; });
}

bool Tunnel::hasFailed(double nowS, double silentS) const
{
    // A relay could save up keep-alives and hand them out after the peer has gone. Their echoes would be old.
    constexpr double kEchoTimeoutFactor = 5.0;
    // On both hops, the bulk lane waits behind whole models to and from the relay itself.
    constexpr double kBulkTimeoutFactor = 150.0;
    const auto& [control, bulk] = m_lanes;
    return isBroken() || nowS - std::max(control.lastReceivedS, bulk.lastReceivedS) >= silentS ||
           nowS - std::min(m_echoedS, control.lastReceivedS) >= kEchoTimeoutFactor * silentS ||
           nowS - bulk.lastReceivedS >= kBulkTimeoutFactor * silentS;
}

bool Tunnel::isIdle(double sinceS) const
{
    return m_lastDataS < sinceS && std::ranges::all_of(m_lanes, [](const LaneState& lane) {
               return lane.queue.empty() && lane.acknowledgedBytes == lane.sentBytes;
           });
}

}  // namespace gossip::transport
