// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <cstdint>
#include <set>
#include <unordered_set>
#include <utility>
#include <vector>

namespace gossip::ui {

/// The marker that represents a message on the map. `late` means a long delay or a retransmission; `stale` means that
/// the model is many sender steps old.
enum class MessageMarker { model, late, stale, request, reply };

/// The animation state of one message that is shown on the map.
struct AnimatedMessage {
    enum class Phase { flying, waiting, lost, rejected, arrived };

    gossip::MessageTrace trace;  ///< The latest trace reported by the engine.
    double startS = 0.0;         ///< Start time on the animation clock.
    double durationS = 0.0;
    Phase phase = Phase::flying;
    double phaseStartS = 0.0;  ///< Time at which the current phase began.
    double progress = 0.0;     ///< Fraction of the path covered, 0–1.
    bool isReply = false;      ///< True if the message comes from the server or answers a request.
    MessageMarker marker = MessageMarker::model;
    std::uint64_t sentAtStep = 0;  ///< The sender's last known step count when the message was sent.
};

/// Decides which messages the map shows and tracks how far each has traveled. Times are on the animation clock, which
/// stops while the run is paused.
///
/// At most kMaxAnimated messages are shown at once. When more are sent, only every n-th is shown; n follows the message
/// rate in 1-2-5 steps and is available as samplingInterval().
class MessageAnimator {
public:
    static constexpr std::size_t kMaxAnimated = 40;
    static constexpr double kMinDurationS = 0.35;   ///< A shorter animation would not be noticed.
    static constexpr double kLateS = 1.0;           ///< Messages with at least this real delay are drawn as late.
    static constexpr double kLostAtProgress = 0.6;  ///< Fraction of the path at which a lost message stops.
    static constexpr double kFadeS = 0.4;
    static constexpr double kArrivalS = 0.15;
    /// A waiting message is dropped if its fate stays unknown this long.
    static constexpr double kFateTimeoutS = 10.0;
    static constexpr std::uint64_t kStaleSteps = 10;  ///< A model that is at least this many steps old is stale.

    /// Sets the server's node number, or -1 if there is no server. Messages to it are drawn as requests, messages from
    /// it as replies.
    void setServer(int node) { m_server = node; }
    [[nodiscard]] int server() const { return m_server; }
    /// Updates the workers' step counts, which determine the age of the models in flight.
    void setSteps(const std::vector<gossip::WorkerStatus>& workers);

    /// Adds or updates messages from the engine's traces. One batch may contain both the sending and the fate of a
    /// message.
    void add(const std::vector<gossip::MessageTrace>& traces, double nowS);
    /// Advances all animations to \p nowS and removes those that have finished.
    void advance(double nowS);
    void clear();  ///< Removes all messages but keeps the server's number.

    [[nodiscard]] const std::vector<AnimatedMessage>& messages() const { return m_messages; }
    [[nodiscard]] bool isEmpty() const { return m_messages.empty(); }
    /// Returns n, where one in n messages is shown.
    [[nodiscard]] std::uint64_t samplingInterval() const { return m_samplingInterval; }

private:
    void adjustSamplingForBurst(const std::vector<gossip::MessageTrace>& traces);
    void launch(const gossip::MessageTrace& trace, double nowS);
    void advanceMessage(AnimatedMessage& message, double nowS) const;
    void adjustSampling(double nowS);
    [[nodiscard]] std::uint64_t stepsOf(int node) const;
    [[nodiscard]] bool classifyAsReply(const gossip::MessageTrace& trace);
    [[nodiscard]] MessageMarker markerOf(const AnimatedMessage& message) const;

    std::vector<AnimatedMessage> m_messages;
    /// IDs of messages that are not shown and whose fate is still unknown.
    std::unordered_set<std::uint64_t> m_skipped;
    std::uint64_t m_counter = 0;  ///< Counts new messages, for sampling.
    std::uint64_t m_samplingInterval = 1;
    double m_windowStartS = 0.0;
    double m_windowDurationSumS = 0.0;  ///< Sum of the animation durations in the current window.
    int m_server = -1;
    std::vector<std::uint64_t> m_steps;
    std::set<std::pair<int, int>> m_pendingRequests;  ///< Unanswered requests, as (sender, receiver).
};

}  // namespace gossip::ui
