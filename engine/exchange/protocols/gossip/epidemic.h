// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/fragments.h"

#include <vector>

namespace gossip {

/// Epidemic Learning (de Vos et al.: "Epidemic Learning: Boosting Decentralized Learning with Randomized
/// Communication", NeurIPS 2023, arXiv 2310.01972). Every tau local steps, a worker sends its parameters to s random
/// workers; it takes the unweighted mean of its own model and all models received.
/// Matrix form: row i has 1/(1 + kᵢ) for i and each of its kᵢ senders. Messages: s/tau per step.
///
/// In EL-Local, each sender samples among its neighbors. Rows sum to 1 but columns do not, so the global mean drifts;
/// GoSGD's sum-weights correct exactly this. In EL-Oracle, all workers draw the same random s-regular graph (see
/// RandomMatching), which preserves the mean as long as they stay in step.
///
/// In the paper, workers wait for the end of the round. Here they mix what has arrived at their next step, which is
/// equivalent if steps take equally long and messages are instantaneous.
class Epidemic : public Protocol {
public:
    enum class Draw { local, oracle };
    Epidemic(int tau, int receivers, Draw draw, int workers)
        : m_tau(std::uint32_t(tau)),
          m_receivers(std::size_t(receivers)),
          m_draw(draw),
          m_workers(workers)
    {}

    void mix(NodeContext& context) override { average(context, context.parameters()); }
    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext&) override { m_inbox.clear(); }

    [[nodiscard]] int pendingModelCount() const override { return m_inbox.size(); }
    void serialize(Archive& archive) override;

protected:
    [[nodiscard]] std::uint32_t round() const { return std::uint32_t(m_steps / m_tau); }
    [[nodiscard]] int workers() const { return m_workers; }
    [[nodiscard]] std::vector<int> drawReceivers(NodeContext& context) const;
    /// Robustifies a message and stores it in the inbox.
    /// \param own  The values with which the message will be averaged.
    void store(NodeContext& context, ModelMessage& message, std::span<const float> own);
    /// Replaces each element of \p x with the mean of itself and the values received for it, and empties the inbox.
    void average(NodeContext& context, std::span<float> x);

private:
    virtual void share(NodeContext& context);  ///< Sends the model at the end of a round.

    std::uint32_t m_tau;
    std::size_t m_receivers;
    Draw m_draw;
    int m_workers;
    std::uint64_t m_steps = 0;
    FragmentInbox m_inbox;
};

}  // namespace gossip
