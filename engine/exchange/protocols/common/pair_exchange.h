// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <algorithm>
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
/// sender). GroupView::incompleteExchanges() counts these cases.
class PairExchange : public Protocol {
public:
    /// The first kind is that of Protocol::sendState(), which sends no header.
    enum class Kind : std::uint8_t { rejoinState, offer, answer, refusal };
    using Header = RoundHeader<Kind::refusal>;  ///< A reply has the round of its offer.
    using Headers = HeaderTypes<Header>;

    /// \param rate  The moving rate a. At 0.5, the two workers meet at their average.
    explicit PairExchange(double rate) : m_rate(float(rate)) {}

    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    [[nodiscard]] ProtocolState state() const override;
    void serialize(Archive& archive) override;

protected:
    /// Offers the parameters to \p to, provided that the link is free and no answer to an earlier offer may still
    /// arrive.
    void offer(Worker& worker, int to);
    /// Handles the messages that were deferred because a step was in progress.
    void processDeferred(Worker& worker);
    /// Makes the worker wait if its latest offer is unanswered and has not timed out.
    void waitForAnswer(Worker& worker) const
    {
        if (m_waiting) {
            worker.wait();
        }
    }

private:
    /// Returns true if the parameters may be modified while a step is in progress.
    [[nodiscard]] virtual bool changesDuringSteps() const = 0;
    [[nodiscard]] bool mayStillBeAnswered(const Worker& worker) const;
    [[nodiscard]] double offerLifetimeS(const Worker& worker) const
    {
        return std::max(worker.timeoutS(), m_offerLifetimeS);
    }
    /// Keeps a message until the step ends. A new offer supersedes the sender's earlier one; answers from the same
    /// sender are summed.
    void defer(Message message);
    void process(Worker& worker, Message& message);
    void replyToOffer(Worker& worker, Message& offered);
    /// Moves this worker by δ and sends −δ back, in the array of \p offered.
    void answer(Worker& worker, Message& offered);
    void refuse(Worker& worker, const Message& offered);
    /// Closes the open offer if \p message is its answer or refusal.
    void resolveOffer(Worker& worker, const Message& message);
    void closeOffer(Worker& worker);

    float m_rate;
    double m_offerLifetimeS = 0.0;  ///< How long an offer stays open [s], if that is longer than the timeout.
    bool m_offerOpen = false;       ///< True if this worker's latest offer is unanswered.
    bool m_waiting = false;         ///< True if the worker should also wait for the answer.
    int m_partner = 0;              ///< Partner of the latest offer; the next two fields describe that offer too.
    std::uint32_t m_round = 0;
    double m_offeredS = 0.0;
    std::vector<Message> m_inbox;  ///< At most one offer and one answer per sender.
};

}  // namespace gossip
