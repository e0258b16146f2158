// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/fragments.h"

#include <vector>

namespace gossip {

/// Epidemic Learning (de Vos et al.: "Epidemic Learning: Boosting Decentralized Learning with Randomized
/// Communication", NeurIPS 2023, arXiv 2310.01972): every tau local steps a worker sends its parameters to s random
/// others, and takes the plain mean of its own and all that came. Matrix form: row i has 1/(1 + kᵢ) for i and its kᵢ
/// senders. Messages: s/tau a step.
///
/// EL-Local: each sender draws among its neighbours. Rows sum to 1 but columns do not, so the mean of all wanders,
/// which is what GoSGD's weights mend. EL-Oracle: all draw one random s-regular graph (Seating), and in step they keep
/// the mean.
///
/// The paper's workers wait for the round's end. Ours mix what has come at their next step, which is the same where
/// steps are equally long and messages take no time.
class Epidemic : public Protocol {
public:
    enum class Draw { local, oracle };
    Epidemic(int tau, int receivers, Draw draw, int workers)
        : m_tau(std::uint32_t(tau)),
          m_receivers(std::size_t(receivers)),
          m_draw(draw),
          m_workers(workers)
    {}

    void mix(Peer& peer) override { average(peer, peer.parameters()); }
    void afterStep(Peer& peer) override;
    void receive(Peer& peer, ModelMessage message) override;
    bool welcome(Peer& peer, int rejoiner) override;
    void leave(Peer&) override { m_inbox.clear(); }

    [[nodiscard]] int waitingModels() const override { return m_inbox.size(); }
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

protected:
    [[nodiscard]] std::uint32_t round() const { return std::uint32_t(m_steps / m_tau); }
    [[nodiscard]] int workers() const { return m_workers; }
    [[nodiscard]] std::vector<int> drawReceivers(Peer& peer) const;
    /// \param own  what the message's values will be averaged with
    void keep(Peer& peer, ModelMessage& message, std::span<const float> own);
    /// Each number of \p x becomes the mean of itself and what has come for it.
    void average(Peer& peer, std::span<float> x);

private:
    virtual void share(Peer& peer);  ///< at a round's end

    std::uint32_t m_tau;
    std::size_t m_receivers;
    Draw m_draw;
    int m_workers;
    std::uint64_t m_steps = 0;
    FragmentInbox m_inbox;
};

}  // namespace gossip
