// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

#include <vector>

namespace gossip {

/// What the protocols that move two workers towards each other have in common. Worker i offers x_i to j; j moves by
/// δ = a (x_i − x_j) and answers −δ, by which i moves, however late that comes. An offer alone moves nobody, and an
/// answer never expires, so at every instant the parameters of all and the answers under way have the same sum.
///
/// Messages: 2 an exchange. Of two offers that cross only that of the lower worker is answered; it refuses the other,
/// in a message without parameters. Who has waited for the time-out goes on, but makes no further offer while the
/// answer may still come: moves that are made up for too late would drive the workers apart. How long that is follows
/// from what answers took.
///
/// Sums are not kept where a message is lost for good: best-effort delivery, what is not finite, the sender's crash.
/// Cluster::halfExchanges() counts them.
class PairExchange : public Protocol {
public:
    PairExchange(double rate, int workers, double timeoutS)
        : m_rate(float(rate)),
          m_workers(workers),
          m_timeoutS(timeoutS),
          m_patienceS(timeoutS)
    {}

    [[nodiscard]] bool admits(const ModelMessage& message, std::size_t size) const override;
    void receive(Peer& peer, ModelMessage message) override;
    void rejected(Peer& peer, ModelMessage message) override;
    void onTimer(Peer& peer, std::uint64_t token) override;
    bool welcome(Peer& peer, int rejoiner) override;
    void leave(Peer& peer) override;

    [[nodiscard]] int waitingModels() const override { return int(m_inbox.size()); }
    void visitWaiting(const WeightVisitor& visit) const override;
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

protected:
    /// Offers the parameters, if the link is free and no answer to an earlier offer may still come.
    void offer(Peer& peer, int to);
    /// Works off what had to wait because of a step.
    void workOff(Peer& peer);
    /// The newest offer has no answer yet, and its time-out is not over.
    [[nodiscard]] bool isWaiting() const { return m_waits; }

private:
    /// Whether parameters may change although a step is in flight.
    [[nodiscard]] virtual bool changesDuringSteps() const = 0;
    [[nodiscard]] bool mayStillBeAnswered(const Peer& peer) const;
    void keep(ModelMessage message);
    void handle(Peer& peer, ModelMessage& message);
    void answer(Peer& peer, ModelMessage& offered);
    void refuse(Peer& peer, const ModelMessage& offered);
    void settle(Peer& peer, const ModelMessage& message);
    void goOn(Peer& peer);

    float m_rate;
    int m_workers;
    double m_timeoutS;
    double m_patienceS;    ///< how long an offer stays open
    bool m_open = false;   ///< an offer of ours has no answer yet
    bool m_waits = false;  ///< and the worker is to wait for it
    int m_partner = 0;     ///< of the newest offer, as the two below
    std::uint32_t m_round = 0;
    double m_offeredS = 0.0;
    std::vector<ModelMessage> m_inbox;  ///< of each sender at most one offer and one answer
};

}  // namespace gossip
