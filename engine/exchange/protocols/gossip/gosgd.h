// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/adaptive_probability.h"
#include "engine/exchange/protocols/protocol.h"

namespace gossip {

/// GoSGD (Blot, Picard, Cord, Thome: "Gossip training for deep learning", arXiv 1611.09726): after a step, with
/// probability p, half of the sum-weight w and a copy of the parameters are pushed to one uniformly random neighbor;
/// the receiver mixes by weight, x ← (w x + w_s x_s)/(w + w_s), w ← w + w_s. No worker ever waits. p may adapt to local
/// observations (see AdaptiveProbability).
///
/// Pending messages are merged by weight on arrival (Σw and Σw·x unchanged), so the inbox holds at most one model.
/// While the sender's link is busy (NodeContext::linkIsFree()), nothing is pushed and the sender keeps its full weight.
class GoSgd : public Protocol {
public:
    GoSgd(const AdaptiveProbability::Options& probability, int workers);

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    bool reclaim(ModelMessage& message) override;
    void onCrash(NodeContext& context) override;
    void onRestart(NodeContext& context) override;
    void setProbability(double probability) override { m_adaptation.setProbability(probability); }

    [[nodiscard]] int pendingModelCount() const override { return m_inbox ? 1 : 0; }
    [[nodiscard]] std::optional<SumWeight> sumWeight() const override { return m_weight; }
    void visitPending(const WeightVisitor& visit) const override;
    [[nodiscard]] std::optional<double> probability() const override { return m_adaptation.probability(); }
    void serialize(Archive& archive) override;

protected:
    /// Sends the parameters with half of the weight. \p outgoing supplies the receiver and the other fields.
    void push(NodeContext& context, OutgoingMessage outgoing);
    [[nodiscard]] const SumWeight& weight() const { return m_weight; }

private:
    /// A sender that contributed to the inbox. There is one entry per sender, however many messages it has sent.
    struct Origin {
        int from = 0;
        double senderStep = 0.0;  ///< Weighted mean over that sender's merged messages.
        SumWeight weight;
    };
    /// Called once after every step. Returns the worker to push to now, or nullopt if there is to be no push.
    virtual std::optional<int> nextReceiver(NodeContext& context, double probability);
    void mergeIntoInbox(ModelMessage& message);
    void recordOrigin(const ModelMessage& message);

    int m_workers;
    SumWeight m_weight;
    ArrayPool::PooledArray m_inbox;
    SumWeight m_inboxWeight;
    std::vector<Origin> m_origins;
    AdaptiveProbability m_adaptation;
    SumWeight m_weightAtCrash;
};

}  // namespace gossip
