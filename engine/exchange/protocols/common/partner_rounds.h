// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <set>
#include <vector>

namespace gossip {

/// Base class of the protocols in which, every tau local steps, a worker exchanges with a few partners that may change
/// from round to round. It sends, waits for the partners' messages of the same round, and combines them.
///
/// Fault handling: a worker does not wait for unreachable partners, nor longer than the timeout; missing or non-finite
/// messages are skipped. A worker that sends for a round that the receiver has already finished is informed of the
/// receiver's round and jumps to it, so partitioned, slow or restarted workers resynchronize. If a message arrives
/// after its wait has timed out, the timeout is doubled.
class PartnerRounds : public Protocol {
public:
    PartnerRounds(int tau, int workers, double timeoutS)
        : m_tau(std::uint32_t(tau)),
          m_workers(workers),
          m_timeoutS(timeoutS)
    {}

    void afterStep(NodeContext& context) override;
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onRejected(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;
    void onRestart(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override { return int(m_inbox.size()); }
    void serialize(Archive& archive) override;

protected:
    [[nodiscard]] std::uint32_t round() const { return m_round; }
    [[nodiscard]] int workers() const { return m_workers; }
    /// Sends \p values to one partner, provided that it is reachable and the link is free.
    /// \param receivers  Total number of receivers in this round.
    void send(NodeContext& context, int to, std::size_t receivers, std::span<const float> values,
              std::uint32_t tag = 0);

private:
    /// The partners expected to send in this round.
    [[nodiscard]] virtual std::vector<int> senders(const NodeContext& context) const = 0;
    virtual void sendToPartners(NodeContext& context) = 0;  ///< Sends this round's messages using send().
    /// Combines the partners' messages with the worker's parameters.
    /// \param received  Complete arrays from a subset of senders(), in the same order.
    virtual void combine(NodeContext& context, std::vector<ModelMessage> received) = 0;

    [[nodiscard]] std::vector<ModelMessage>::iterator messageFrom(int sender);
    void tryFinishRound(NodeContext& context);
    void finishRound(NodeContext& context);
    void advanceToRound(NodeContext& context, std::uint32_t round);
    void jumpTo(NodeContext& context, std::uint32_t round);
    [[nodiscard]] double currentTimeoutS() const;
    void sendCurrentRound(NodeContext& context, int to) const;

    std::uint32_t m_tau;
    int m_workers;
    double m_timeoutS;
    std::uint32_t m_round = 0;
    std::uint32_t m_phase = 0;  ///< Local steps taken in this round.
    bool m_waiting = false;
    bool m_timedOut = false;            ///< True if the previous round timed out.
    std::uint8_t m_doublings = 0;       ///< Number of times that the timeout has been doubled.
    std::set<int> m_skipped;            ///< Partners that were not sent to in this round and are not waited for.
    std::vector<ModelMessage> m_inbox;  ///< Messages of the current and later rounds, in order of arrival.
};

}  // namespace gossip
