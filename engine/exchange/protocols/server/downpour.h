// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/server/server_client.h"

namespace gossip {

/// Downpour SGD (Dean et al.: "Large Scale Distributed Deep Networks", NIPS 2012; as formulated in arXiv 1412.6651,
/// algorithm 3). A worker takes tau local steps, pushes their sum to the server, x̃ ← x̃ + Σ(−η g), and continues from
/// the server's parameters, x ← x̃.
/// Matrix form of an exchange: the push adds the worker's sum to x̃, and the pull replaces the worker's row with that
/// of x̃. Messages: 2/tau per step.
class Downpour : public ServerClient {
public:
    using ServerClient::ServerClient;
    void mix(NodeContext& context) override;

    void serialize(Archive& archive) override;

protected:
    std::span<const float> valuesToPush(NodeContext& context) override;
    void applyReply(NodeContext& context, std::span<const float> answer, bool late) override;
    void onStateRestored(std::span<const float> x) override { m_base.assign(x.begin(), x.end()); }

private:
    FlatArray m_base;  ///< x at the latest pull or push; the next push is x minus this.
    FlatArray m_sum;
};

/// The parameter server of Downpour SGD: adds each pushed update to its parameters and replies with the result.
class DownpourServer : public ParameterServer {
public:
    using ParameterServer::ParameterServer;

private:
    /// A push is an update rather than a model, so it is compared with zero.
    void robustifyPush(NodeContext& context, ModelMessage& pushed) const override;
    void handlePush(std::span<float> center, std::span<float> message) override;
};

}  // namespace gossip
