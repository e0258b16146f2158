// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/server/server_client.h"

namespace gossip {

/// Asynchronous EASGD (Zhang, Choromanska, LeCun: "Deep learning with Elastic Averaging SGD", arXiv 1412.6651,
/// algorithm 1). Every tau local steps, the worker and the server move toward each other: e = α (x − x̃), x̃ ← x̃ + e
/// and x ← x − η g(x) − e, where the gradient is taken at x before the move and α = η ρ.
/// Matrix form of an exchange: the row of x̃ is (1 − α, α), the row of x is (α, 1 − α). Messages: 2/tau per step (x to
/// the server, e back).
///
/// EAMSGD (algorithm 2) adds Nesterov momentum δ in the worker. Like PyTorch, our SGD stores Nesterov's look-ahead
/// point x + δ v as its parameters, so the elastic move acts on that point.
class Easgd : public ServerClient {
public:
    using ServerClient::ServerClient;
    std::span<const float> gradientPoint(std::span<const float> x) override;
    void afterStep(NodeContext& context) override;
    void onCrash(NodeContext& context) override;

    void serialize(Archive& archive) override;

protected:
    std::span<const float> valuesToPush(NodeContext& context) override { return context.parameters(); }
    void applyReply(NodeContext& context, std::span<const float> answer, bool late) override;

private:
    FlatArray m_before;  ///< x before the elastic move, where the next gradient is taken.
    bool m_useBefore = false;
};

/// The EASGD server, which holds the center variable x̃.
class EasgdServer : public ParameterServer {
public:
    EasgdServer(double alpha, double timeoutS) : ParameterServer(timeoutS, MergePolicy::bySum), m_alpha(float(alpha)) {}

private:
    void handlePush(std::span<float> center, std::span<float> message) override;
    float m_alpha;
};

}  // namespace gossip
