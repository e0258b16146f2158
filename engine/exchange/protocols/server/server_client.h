// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

namespace gossip {

/// Base class for the worker side of parameter-server protocols. Every tau local steps, the worker sends values to the
/// server and waits for the reply. After a timeout it continues training without the exchange. A rejoining worker
/// restores the server's parameters. Messages: 2/tau per step.
class ServerClient : public Protocol {
public:
    ServerClient(int tau, double timeoutS) : m_tau(std::uint32_t(tau)), m_timeoutS(timeoutS) {}

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override { return m_lateReply ? 1 : 0; }
    void serialize(Archive& archive) override;

protected:
    /// Returns the values to push. They must stay valid until the message has been copied.
    virtual std::span<const float> valuesToPush(NodeContext& context) = 0;
    /// Applies the server's reply. Called only when the parameters may be written.
    /// \param late  True if the worker has stepped since it pushed.
    virtual void applyReply(NodeContext& context, std::span<const float> answer, bool late) = 0;
    /// Called after the parameters were restored from the server.
    virtual void onStateRestored(std::span<const float> /*x*/) {}

private:
    std::uint32_t m_tau;
    double m_timeoutS;
    std::uint32_t m_sinceExchange = 0;
    std::uint32_t m_round = 0;
    bool m_waiting = false;
    ArrayPool::PooledArray m_lateReply;  ///< A reply that arrived during a step, after the timeout.
};

/// Base class for the server side of parameter-server protocols. It replies to each push immediately.
class ParameterServer : public Protocol {
public:
    /// \param answers  Merge policy of the replies. Replies that can be merged never expire, regardless of the worker's
    /// timeout.
    explicit ParameterServer(double timeoutS, MergePolicy answers = MergePolicy::never)
        : m_timeoutS(timeoutS),
          m_replyMergePolicy(answers)
    {}
    void receive(NodeContext& context, ModelMessage message) override;
    void sendState(NodeContext& context, int rejoiner) override;

private:
    /// Robustifies a push. By default it is treated as a model and compared with the server's parameters.
    virtual void robustifyPush(NodeContext& context, ModelMessage& pushed) const
    {
        context.robustify(pushed, context.parameters());
    }
    /// Updates the server's parameters \p center from \p message and overwrites \p message with the reply.
    virtual void handlePush(std::span<float> center, std::span<float> message) = 0;
    double m_timeoutS;
    MergePolicy m_replyMergePolicy;
};

}  // namespace gossip
