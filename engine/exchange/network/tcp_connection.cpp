// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/tcp_connection.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

constexpr double kPacketPayloadBytes = 1448.0;
constexpr double kPacketHeaderBytes = 66.0;

// Linux's limits of the retransmission timer, and the number of attempts after which it gives up.
constexpr double kMinTimerS = 0.2;
constexpr double kMaxTimerS = 120.0;
constexpr int kMaxRetransmissions = 15;

// RFC 9438 calls these β, C and α.
constexpr double kDecrease = 0.7;
constexpr double kCubicScale = 0.4;
constexpr double kRenoIncrease = 3.0 * (1.0 - kDecrease) / (1.0 + kDecrease);
constexpr double kMinWindow = 2.0;

}  // namespace

double serializationS(double bandwidthMbps, double bytes)
{
    const bool isLimited = bandwidthMbps > 0.0;
    if (!isLimited) {
        return 0.0;
    }
    const double headerBytes = kPacketHeaderBytes * std::ceil(bytes / kPacketPayloadBytes);
    return 8.0 * (bytes + headerBytes) / (1e6 * bandwidthMbps);
}

double tcpTrafficBytes(double bytes)
{
    const double packets = std::ceil(bytes / kPacketPayloadBytes);
    const double acknowledgments = std::ceil(packets / 2.0);
    return bytes + kPacketHeaderBytes * (packets + acknowledgments);
}

/// A link as one message finds it.
struct TcpConnection::Path {
    double roundTripS = 0.0;
    double packetS = 0.0;  ///< The mean time for which one of the message's packets occupies the link.
    double loss = 0.0;

    [[nodiscard]] double timerS() const { return kMinTimerS + roundTripS; }

    /// Returns the mean window of a long transfer: that of CUBIC or of Reno, whichever is larger (RFC 9438, section 5).
    [[nodiscard]] double steadyWindow() const
    {
        if (loss == 0.0) {
            return kMaxWindow;
        }
        const double cubicFactor = std::pow(kCubicScale * (3.0 + kDecrease) / (4.0 * (1.0 - kDecrease)), 0.25);
        const double cubic = cubicFactor * std::pow(roundTripS / loss, 0.75);
        const double reno = std::sqrt(1.5 / loss);
        return std::clamp(std::max(cubic, reno), kMinWindow, kMaxWindow);
    }

    /// Returns the mean time for which the connection stands still after a loss, because retransmissions are lost too.
    [[nodiscard]] double meanStallS() const
    {
        double stallS = 0.0;
        double chance = loss;
        double waitS = timerS();
        for (int attempt = 0; attempt < kMaxRetransmissions; ++attempt) {
            stallS += chance * waitS;
            chance *= loss;
            waitS = std::min(2.0 * waitS, kMaxTimerS);
        }
        return stallS;
    }
};

TcpConnection::Arrival TcpConnection::send(double nowS, double bytes, const Link& link, RandomStream& random)
{
    // Within this many bursts, slow start is over. The rest of a long message goes at the steady rate.
    constexpr int kBurstsBeforeSteadyRate = 32;
    constexpr double kMinSteadyRounds = 200.0;

    // Messages that wait behind others share packets.
    const bool isBackedUp = nowS < m_sentS;
    double packets = bytes / kPacketPayloadBytes;
    if (!isBackedUp) {
        packets = std::ceil(packets);
    }
    const Path path{.roundTripS = 2e-3 * link.latencyMs,
                    .packetS = serializationS(link.bandwidthMbps, bytes) / packets,
                    .loss = link.packetLoss};
    if (!isBackedUp) {
        resumeAfterPause(path, nowS);
    }
    const double firstByteS = m_sentS + 0.5 * path.roundTripS;
    for (int burst = 0; packets > 0.0; ++burst) {
        if (burst == kBurstsBeforeSteadyRate && packets > kMinSteadyRounds * path.steadyWindow()) {
            sendSteadily(path, packets);
            break;
        }
        packets -= sendBurst(path, packets, random);
    }
    return {.firstByteS = firstByteS, .lastByteS = m_deliveredS};
}

/// Moves the connection on to \p startS. For each timer interval without a packet, the window is halved.
void TcpConnection::resumeAfterPause(const Path& path, double startS)
{
    const double pauseS = startS - m_sentS;
    m_lossS += std::max(0.0, pauseS - path.roundTripS);  // CUBIC's clock stops while nothing is under way.
    m_sentS = startS;
    if (m_sentS >= m_roundEndS) {
        beginRound(path);
    }
    if (pauseS >= path.timerS() && m_window > kInitialWindow) {
        const double halvings = std::floor(pauseS / path.timerS());
        m_threshold = std::max(m_threshold, 0.75 * m_window);
        m_window = std::max(kInitialWindow, m_window * std::exp2(-halvings));
    }
}

void TcpConnection::beginRound(const Path& path)
{
    adjustWindow();
    m_roundEndS = m_sentS + path.roundTripS + path.packetS;
    m_sentInRound = 0.0;
    m_hasRoundLost = false;
}

/// Sets the window of the next round from the outcome of the last one. A window that was not used does not grow.
void TcpConnection::adjustWindow()
{
    const bool wasWindowFull = m_sentInRound + 1.0 > m_window;
    if (m_hasRoundLost) {
        m_windowAtLoss = m_window;
        m_window = std::max(kMinWindow, kDecrease * m_window);
        m_threshold = m_window;
        m_lossS = m_sentS;
    } else if (m_window < m_threshold) {
        m_window = std::clamp(2.0 * m_sentInRound, m_window, m_threshold);
    } else if (wasWindowFull) {
        // RFC 9438, figures 1 and 2: the window follows a cubic curve that is flat where the last loss happened.
        const double recoveryS = std::cbrt(m_windowAtLoss * (1.0 - kDecrease) / kCubicScale);
        const double sinceRecoveryS = m_sentS - m_lossS - recoveryS;
        const double cubic = m_windowAtLoss + kCubicScale * sinceRecoveryS * sinceRecoveryS * sinceRecoveryS;
        m_window = std::clamp(cubic, m_window + kRenoIncrease, 1.5 * m_window);
    }
    m_window = std::min(m_window, kMaxWindow);
}

double TcpConnection::sendBurst(const Path& path, double packets, RandomStream& random)
{
    const bool isWindowFull = m_sentInRound >= std::floor(m_window);
    if (isWindowFull || m_sentS > m_roundEndS) {
        m_sentS = std::max(m_sentS, m_roundEndS);
        beginRound(path);
    }
    const double burst = std::min(packets, std::floor(m_window) - m_sentInRound);
    m_sentInRound += burst;
    m_sentS += burst * path.packetS;
    const double repairS = drawRepairS(path, burst, burst == packets, random);
    m_deliveredS = std::max(m_deliveredS, m_sentS + repairS + 0.5 * path.roundTripS);
    return burst;
}

double TcpConnection::drawRepairS(const Path& path, double packets, bool endsMessage, RandomStream& random)
{
    if (path.loss == 0.0) {
        return 0.0;
    }
    const double draw = random.uniform();
    const double anyLost = 1.0 - std::pow(1.0 - path.loss, packets);
    if (draw >= anyLost) {
        return 0.0;
    }
    m_hasRoundLost = true;
    // Later packets reveal a loss within a round trip. The loss of the last one takes a timer as well.
    double repairS = path.roundTripS;
    const bool isLastLost = endsMessage && draw < path.loss;
    if (isLastLost) {
        repairS += path.timerS();
    }
    // While retransmissions are lost too, the connection stands still.
    double waitS = path.timerS();
    for (int attempt = 0; attempt < kMaxRetransmissions && random.uniform() < path.loss; ++attempt) {
        repairS += waitS;
        m_roundEndS += waitS;
        waitS = std::min(2.0 * waitS, kMaxTimerS);
    }
    return repairS;
}

/// Sends \p packets at the mean rate of the rounds that they would take.
void TcpConnection::sendSteadily(const Path& path, double packets)
{
    const double window = path.steadyWindow();
    const double anyLost = 1.0 - std::pow(1.0 - path.loss, window);
    const double busyS = std::max(path.roundTripS + path.packetS, window * path.packetS);
    const double roundS = busyS + anyLost * path.meanStallS();
    m_sentS = std::max(m_sentS, m_roundEndS) + packets / window * roundS;
    m_deliveredS = std::max(m_deliveredS, m_sentS + 0.5 * path.roundTripS);
    m_window = window;
    m_threshold = window;
    m_windowAtLoss = window;
    m_lossS = m_sentS;
    m_roundEndS = m_sentS;
    m_hasRoundLost = false;
}

void TcpConnection::keepBusyUntil(double timeS)
{
    m_sentS = std::max(m_sentS, timeS);
}

void TcpConnection::cancelAfter(double nowS)
{
    for (double* timeS : {&m_roundEndS, &m_lossS, &m_sentS, &m_deliveredS}) {
        *timeS = std::min(*timeS, nowS);
    }
}

void TcpConnection::postpone(const Postponement& later)
{
    later(m_roundEndS, m_sentS, m_deliveredS);
    m_window = std::min(m_window, kInitialWindow);
}

double TcpConnection::expiryS(const Link& link) const
{
    // A real connection remembers a loss for good. Forgetting it keeps memory from growing with the number of pairs.
    constexpr double kLossMemoryS = 60.0;
    if (m_hasRoundLost || m_windowAtLoss > 0.0) {
        return m_deliveredS + kLossMemoryS;
    }
    // Without a loss, the connection is like a new one once the pause has shrunk its window.
    const double nextWindow = std::max(m_window, 2.0 * m_sentInRound);
    if (nextWindow <= kInitialWindow) {
        return m_roundEndS;
    }
    const Path path{.roundTripS = 2e-3 * link.latencyMs};
    const double halvings = std::ceil(std::log2(nextWindow / kInitialWindow));
    return m_sentS + halvings * path.timerS();
}

void TcpConnection::serialize(Archive& archive)
{
    archive.bounded(m_window, kMinWindow, kMaxWindow);
    archive.bounded(m_threshold, kMinWindow, kMaxWindow);
    archive.bounded(m_windowAtLoss, 0.0, kMaxWindow);
    archive.bounded(m_sentInRound, 0.0, 2.0 * kMaxWindow);
    for (double* timeS : {&m_roundEndS, &m_lossS, &m_sentS, &m_deliveredS}) {
        archive.bounded(*timeS, 0.0, kMaxPlannedS);
    }
    archive(m_hasRoundLost);
}

}  // namespace gossip
