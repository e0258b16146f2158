// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/ring_average.h"

namespace gossip {

/// Local SGD (Stich: "Local SGD Converges Fast and Communicates Little", arXiv 1805.09767): every tau local steps, all
/// workers average their parameters by ring all-reduce.
/// Matrix form: K = 11ᵀ/M when tau divides t, otherwise I. Messages: 2(M − 1)/tau per step, each 1/M of the parameters.
class LocalSgd : public Protocol {
public:
    LocalSgd(int tau, int workers, double timeoutS);

    void mix(NodeContext& context) override { m_ring.processDeferred(context); }
    void afterStep(NodeContext& context) override;
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override
    {
        return RingAverage::isValidMessage(message, size);
    }
    void receive(NodeContext& context, ModelMessage message) override { m_ring.receive(context, std::move(message)); }
    void onRejected(NodeContext& context, ModelMessage message) override
    {
        m_ring.onRejected(context, std::move(message));
    }
    void onTimer(NodeContext& context, std::uint32_t token) override { m_ring.onTimer(context, token); }
    void restoreState(NodeContext& context, const ModelMessage& message) override
    {
        m_ring.restoreState(context, message);
    }
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext&) override { m_ring.onCrash(); }
    void onRestart(NodeContext& context) override { m_ring.onRestart(context); }
    void serialize(Archive& archive) override;

protected:
    std::uint32_t m_phase = 0;  ///< Local steps since the last average.
    RingAverage m_ring;

private:
    virtual void onAveraged(NodeContext&) {}  ///< Called when the parameters have become the mean.
    /// Called after adopting another worker's state, or after a restart.
    virtual void onStateReplaced(NodeContext&) {}
    void resumeAtPhase(NodeContext& context, std::uint32_t phase);

    std::uint32_t m_tau;
};

/// All-reduce SGD (x ← x − η mean_j g_j), which is local SGD with tau = 1. The workers start identically, and the
/// update (including momentum, Nesterov and weight decay) is linear in parameters, momentum and gradient. Averaging the
/// updated parameters at every step, with each worker keeping its own momentum, therefore gives the same parameters as
/// averaging the gradients. With gradient clipping, these are the workers' clipped gradients.
///
/// The parameters that a worker contributes to a round are only an intermediate result, so it keeps its synchronized
/// models for measurements. It needs two, because the workers do not finish a round at the same instant.
class AllReduceSgd final : public LocalSgd {
public:
    AllReduceSgd(int workers, double timeoutS) : LocalSgd(1, workers, timeoutS) {}

    void mix(NodeContext& context) override;
    [[nodiscard]] std::optional<SynchronizedModels> synchronizedModels() const override
    {
        return SynchronizedModels{m_ring.round(), m_latest, m_previous};
    }
    void serialize(Archive& archive) override;

private:
    void onAveraged(NodeContext&) override;
    void onStateReplaced(NodeContext&) override;

    FlatArray m_latest;
    FlatArray m_previous;
};

}  // namespace gossip
