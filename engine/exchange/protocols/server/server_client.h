// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

namespace gossip {

/// Base class for the worker side of parameter-server protocols. Every tau local steps, the worker sends values to the
/// server and waits for the reply. After a timeout it continues training without the exchange. A rejoining worker
/// restores the server's parameters. Messages: 2/tau per step.
///
/// Staleness counts the steps of a sender, and a server takes none, so these protocols report no staleness.
class ServerClient : public Protocol {
public:
    /// The first kind is that of Protocol::sendState(), which sends no header. A refusal has no values, and takes
    /// the place of the answer to a corrupt push.
    enum class Kind : std::uint8_t { rejoinState, push, answer, refusal };
    using Header = RoundHeader<Kind::refusal>;  ///< An answer or a refusal has the round of its push.
    using Headers = HeaderTypes<Header>;

    /// \param replies  The merge policy with which the server replies.
    ServerClient(int tau, MergePolicy replies) : m_tau(std::uint32_t(tau)), m_replyMergePolicy(replies) {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    [[nodiscard]] ProtocolState state() const override { return {.inbox = m_lateReply ? 1 : 0}; }
    void serialize(Archive& archive) override;

protected:
    /// A reply is late if the worker has timed out and gone on without it.
    enum class Arrival { inTime, late };

    [[nodiscard]] bool isWaiting() const { return m_waiting; }
    /// Returns the values to push. They must stay valid until the message has been copied.
    virtual std::span<const float> valuesToPush(Worker& worker) = 0;
    /// Applies the server's reply. Called only when the parameters may be written.
    virtual void applyReply(Worker& worker, std::span<const float> reply, Arrival arrival) = 0;
    /// Called after the parameters were restored from the server.
    virtual void onStateRestored(std::span<const float> /*x*/) {}

private:
    /// Lets the worker go on without an answer, if it is waiting for that of \p round.
    void stopWaitingFor(Worker& worker, std::uint32_t round);

    std::uint32_t m_tau;
    MergePolicy m_replyMergePolicy;
    std::uint32_t m_sinceExchange = 0;
    std::uint32_t m_round = 0;
    bool m_waiting = false;
    std::optional<Message> m_lateReply;  ///< A reply that arrived during a step, after the timeout.
};

/// Base class for the server side of parameter-server protocols. It replies to each push immediately.
class ParameterServer : public Protocol {
public:
    /// \param replies  Merge policy of the replies. Replies that can be merged never expire, regardless of the worker's
    /// timeout.
    explicit ParameterServer(MergePolicy replies) : m_replyMergePolicy(replies) {}

    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void serialize(Archive&) override {}

private:
    /// Updates the server's parameters from \p push.
    /// \return The values of the reply.
    virtual std::span<const float> applyPush(Worker& server, Message& push) = 0;

    MergePolicy m_replyMergePolicy;
};

}  // namespace gossip
