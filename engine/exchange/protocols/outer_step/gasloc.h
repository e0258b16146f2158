// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/partner_rounds.h"
#include "engine/exchange/protocols/outer_step/outer_step.h"

#include <utility>

namespace gossip {

/// DiLoCo's OuterStep combined with gossip. After tau local steps from Θ to X, with W the mixing matrix of the topology
/// or of random pairs:
///
/// - Based on GASLoC (arXiv 2606.11081, following secondary descriptions): U = Θ + η (X − Θ), Θ' = W U + γ (U −
///   U_before)
/// - NoLoCo (Kolehmainen et al., arXiv 2506.10911): Θ' = Θ + η (W X − Θ) + γ (Θ − Θ_before)
///
/// If W is doubly stochastic, the workers' mean follows Nesterov's recursion under the first rule, for any graph, and
/// the heavy-ball recursion under the second. In the NoLoCo paper, pairs exchange θ and the drift; only their sum
/// matters, so only the sum is sent here.
/// Messages: 1/tau per step and partner. With an odd number of workers, one is unpaired in each round.
class Gasloc : public PartnerRounds {
public:
    enum class Partners { pairs, neighbors };
    enum class Momentum { nesterov, heavyBall };
    struct Options {
        int tau;
        Partners partners;
        Momentum momentum;
        int workers;
        double timeoutS;
    };
    Gasloc(const Options& options, OuterStep outer)
        : PartnerRounds(options.tau, options.workers, options.timeoutS),
          m_partners(options.partners),
          m_momentum(options.momentum),
          m_outer(std::move(outer))
    {}

    void mix(NodeContext& context) override { m_outer.initializeOnce(context.parameters()); }
    void onCrash(NodeContext& context) override;
    void serialize(Archive& archive) override;

private:
    [[nodiscard]] std::vector<int> senders(const NodeContext& context) const override;
    void sendToPartners(NodeContext& context) override;
    void combine(NodeContext& context, std::vector<ModelMessage> received) override;
    /// This worker's row of W without the diagonal entry.
    [[nodiscard]] std::vector<Topology::Weight> mixingRow(const NodeContext& context) const;

    Partners m_partners;
    Momentum m_momentum;
    OuterStep m_outer;
};

}  // namespace gossip
