// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <algorithm>

namespace gossip {

/// A worker's exchange probability p, optionally adapted within bounds using only local observations. The rules are:
///
/// Consensus: at each exchange, p ← p (D²/2 ÷ (target ‖x‖)²)^¼, where D is the distance to the received model. The
/// squared consensus distance is proportional to 1/p, and D² is twice that on average, so p settles where the relative
/// consensus distance equals the target. No paper adapts GoSGD's p; this rule is our own, inspired by Kong et al. 2021
/// (consensus control).
///
/// Network: p ← u × (step time ÷ time to transmit one message), using running means and u = 0.8. The worker sends as
/// often as its link allows without queuing. Based on NetMax (arXiv 2009.05766).
///
/// Tokens: based on the simple token account of Danner and Jelasity ("Token Account Algorithms", ICDCS 2018). The
/// worker earns one token for each message's worth of traffic budget, saves up to C, and spends one per message. p is 0
/// without a token, the maximum when the account is full or in the step after a model was received, and otherwise the
/// initial value. The worker thus sends at most budget × t by time t, and in any interval at most C messages more than
/// that interval's budget.
///
/// A probability set by a command becomes the new starting point of the adaptation; a probability of 0 is never
/// adapted.
class AdaptiveProbability {
public:
    enum class Kind { none, consensus, network, tokens };
    struct Options {
        double probability = kDefaultGossipProbability;  ///< Initial value of p.
        Kind kind = Kind::none;
        double minimum = 0.001;
        double maximum = 0.5;
        double target = 0.05;          ///< Consensus rule: target relative distance to the mean.
        double budgetMbPerH = 1000.0;  ///< Token rule: traffic budget.
        int capacity = 3;              ///< Token rule: account capacity C.

        [[nodiscard]] double bytesPerS() const { return budgetMbPerH * 1e6 / 3600.0; }
        void describe(OptionKeys& keys);
    };
    explicit AdaptiveProbability(const Options& options);

    [[nodiscard]] double probability() const { return m_probability; }
    /// Sets p by command. Repeating the same value has no effect.
    void setProbability(double probability);
    /// Updates p at the end of a step.
    /// \return The probability for this step's exchange decision.
    double onStep(Worker& worker);
    /// Credits the tokens earned so far. Returns true if the budget allows a message now, or there is no budget.
    [[nodiscard]] bool hasToken(const Worker& worker);
    void spendToken() { m_tokens = std::max(0.0, m_tokens - 1.0); }
    /// Call after the worker has sent its parameters.
    void onPush(const Worker& worker);
    /// Call just before the received model \p other is mixed into \p x.
    void onMix(std::span<const float> x, std::span<const float> other);

    void serialize(Archive& archive);

private:
    /// Sets p within its bounds, unless a command has set it to 0.
    void setClamped(double probability);
    void adaptToNetwork(const Worker& worker);
    /// Returns the time for which the latest push occupies the uplink [s], or 0 if the uplink is already idle again.
    [[nodiscard]] double lastPushDurationS(const Worker& worker) const;
    void adaptToTokens(const Worker& worker);

    Options m_options;
    double m_commanded;  ///< The latest commanded value, or the initial one.
    double m_probability;
    double m_lastStepS = -1.0;  ///< The time at which the last step ended; negative before the first step.
    double m_stepS = 0.0;       ///< This and m_messageS are running means; 0 until measured.
    double m_messageS = 0.0;
    bool m_pushed = false;  ///< True if the worker has pushed since the last step.
    double m_queueS = 0.0;  ///< Uplink backlog ahead of the latest push [s].
    double m_tokens = 0.0;
    double m_earnedS = 0.0;   ///< Time up to which tokens have been credited.
    bool m_hasMixed = false;  ///< True if a model was mixed in since the last step.
};

}  // namespace gossip
