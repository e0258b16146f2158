// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <vector>

namespace gossip {

/// Base class of the protocols that move two workers toward each other. Worker i offers x_i to worker j; j moves by δ =
/// a (x_i − x_j) and answers with −δ, which i applies however late it arrives. An offer alone changes no parameters and
/// an answer never expires, so the sum of all parameters and all answers in flight is constant.
///
/// An exchange costs two messages. If two offers cross, only that of the lower-numbered worker is answered; this worker
/// refuses the other offer with a message without parameters. A worker whose wait times out continues training but
/// makes no further offer while the answer may still arrive, because corrections that are applied too late would drive
/// the workers apart. That period adapts to the observed response times.
///
/// The sum is not preserved if an answer is lost permanently (best-effort delivery, non-finite values, a crash of the
/// sender). Cluster::incompleteExchanges() counts these cases.
class PairExchange : public Protocol {
public:
    PairExchange(double rate, int workers, double timeoutS)
        : m_rate(float(rate)),
          m_workers(workers),
          m_timeoutS(timeoutS),
          m_offerLifetimeS(timeoutS)
    {}

    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onRejected(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override { return int(m_inbox.size()); }
    void visitPending(const WeightVisitor& visit) const override;
    void serialize(Archive& archive) override;

protected:
    /// Offers the parameters to \p to, provided that the link is free and no answer to an earlier offer may still
    /// arrive.
    void offer(NodeContext& context, int to);
    /// Handles the messages that were deferred because a step was in progress.
    void processDeferred(NodeContext& context);
    /// Returns true if the latest offer is unanswered and has not timed out.
    [[nodiscard]] bool isWaiting() const { return m_waiting; }

private:
    /// Returns true if the parameters may be modified while a step is in progress.
    [[nodiscard]] virtual bool changesDuringSteps() const = 0;
    [[nodiscard]] bool mayStillBeAnswered(const NodeContext& context) const;
    void defer(ModelMessage message);
    void handle(NodeContext& context, ModelMessage& message);
    void answer(NodeContext& context, ModelMessage& offered);
    void refuse(NodeContext& context, const ModelMessage& offered);
    void resolveOffer(NodeContext& context, const ModelMessage& message);
    void closeOffer(NodeContext& context);

    float m_rate;
    int m_workers;
    double m_timeoutS;
    double m_offerLifetimeS;   ///< How long an offer stays open [s].
    bool m_offerOpen = false;  ///< True if this worker's latest offer is unanswered.
    bool m_waiting = false;    ///< True if the worker should also wait for the answer.
    int m_partner = 0;         ///< Partner of the latest offer; the next two fields describe that offer too.
    std::uint32_t m_round = 0;
    double m_offeredS = 0.0;
    std::vector<ModelMessage> m_inbox;  ///< At most one offer and one answer per sender.
};

}  // namespace gossip
