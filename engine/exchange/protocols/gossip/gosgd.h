// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/adaptive_probability.h"
#include "engine/exchange/protocols/common/weighted_inbox.h"
#include "engine/exchange/protocols/registration.h"

#include <optional>

namespace gossip {

/// GoSGD (Blot, Picard, Cord, Thome: "Gossip training for deep learning", arXiv 1611.09726): after a step, with
/// probability p, half of the sum-weight w and a copy of the parameters are pushed to one uniformly random neighbor;
/// the receiver mixes by weight, x ← (w x + w_s x_s)/(w + w_s), w ← w + w_s. No worker ever waits. p may adapt to local
/// observations (see AdaptiveProbability).
///
/// Pending messages are merged by weight on arrival (Σw and Σw·x unchanged), so the inbox holds at most one model.
/// While the sender's link is busy (Worker::linkIsFreeTo()), nothing is pushed and the sender keeps its full weight.
class GoSgd : public Protocol {
public:
    using Options = AdaptiveProbability::Options;
    GoSgd(const Options& options, int workers) : m_weight(1.0 / workers), m_probability(options) {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] ProtocolState state() const override;
    void serialize(Archive& archive) override { archive(m_weight, m_inbox, m_probability); }

    /// Assumes that a token budget is used in full, and that any other p keeps its initial value.
    static ExpectedTraffic traffic(const Options& options, const TrafficInputs& run);

protected:
    /// Sends the parameters with half of the weight. \p outgoing supplies the receiver and the other fields.
    void push(Worker& worker, OutgoingMessage outgoing);
    [[nodiscard]] const SumWeight& weight() const { return m_weight; }

private:
    /// Called once after every step. Returns the worker to push to now, or nullopt if there is to be no push.
    virtual std::optional<int> nextReceiver(Worker& worker, double probability);

    SumWeight m_weight;
    WeightedInbox m_inbox;
    AdaptiveProbability m_probability;
};

}  // namespace gossip
