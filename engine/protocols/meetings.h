// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

#include <set>
#include <vector>

namespace gossip {

/// What protocols have in common in which, every tau local steps, a worker meets a few partners that may be others in
/// every round: it sends, waits for their messages of that very round, and combines.
///
/// Faults. Nobody waits for a partner that cannot be reached, nor for longer than the time-out; what is missing or not
/// finite is left out. Whoever sends for a round that its receiver has left behind is told where that one is, and goes
/// on there: so workers that were cut off, slow or dead come back into step. When a message comes that was given up too
/// soon, the time-out doubles.
class Meetings : public Protocol {
public:
    Meetings(int tau, int workers, double timeoutS)
        : m_tau(std::uint32_t(tau)),
          m_workers(workers),
          m_timeoutS(timeoutS)
    {}

    void afterStep(Peer& peer) override;
    [[nodiscard]] bool admits(const ModelMessage& message, std::size_t size) const override;
    void receive(Peer& peer, ModelMessage message) override;
    void rejected(Peer& peer, ModelMessage message) override;
    void onTimer(Peer& peer, std::uint64_t token) override;
    void adopt(Peer& peer, const ModelMessage& message) override;
    bool welcome(Peer& peer, int rejoiner) override;
    void leave(Peer& peer) override;
    void comeBack(Peer& peer) override;

    [[nodiscard]] int waitingModels() const override { return int(m_inbox.size()); }
    void save(StateWriter& out) const override;
    void load(StateReader& in, ArrayPool& arrays) override;

protected:
    [[nodiscard]] std::uint32_t round() const { return m_round; }
    [[nodiscard]] int workers() const { return m_workers; }
    /// To one of so many \p receivers of this round, if it can be reached and the link is free.
    void send(Peer& peer, int to, std::size_t receivers, std::span<const float> values, std::uint32_t mark = 0);

private:
    [[nodiscard]] virtual std::vector<int> senders(const Peer& peer) const = 0;  ///< of this round
    virtual void offer(Peer& peer) = 0;                                          ///< by send()
    /// \param heard  whole arrays of some of senders(), in their order
    virtual void combine(Peer& peer, std::vector<ModelMessage> heard) = 0;

    [[nodiscard]] std::vector<ModelMessage>::iterator from(int sender);
    void closeIfComplete(Peer& peer);
    void close(Peer& peer);
    void goOnAt(Peer& peer, std::uint32_t round);
    void jumpTo(Peer& peer, std::uint32_t round);
    [[nodiscard]] double patienceS() const;
    void tellRound(Peer& peer, int to) const;

    std::uint32_t m_tau;
    int m_workers;
    double m_timeoutS;
    std::uint32_t m_round = 0;
    std::uint32_t m_phase = 0;  ///< local steps of this round
    bool m_waits = false;
    bool m_gaveUp = false;              ///< in the round before
    std::uint8_t m_doublings = 0;       ///< of the time-out
    std::set<int> m_skipped;            ///< receivers that got nothing in this round, and are not waited for
    std::vector<ModelMessage> m_inbox;  ///< of this round and later ones, as they came
};

}  // namespace gossip
