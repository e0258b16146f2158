// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/outer_step/gasloc.h"

#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/common/random_matching.h"

namespace gossip {

std::vector<Topology::Weight> Gasloc::mixingRow(const NodeContext& context) const
{
    if (m_partners == Partners::neighbors) {
        return neighborWeights(context, round());
    }
    const RandomMatching matching{context.seed(), round(), workers()};
    const int partnerPosition = matching.positionOf(context.id()) ^ 1;
    return partnerPosition < workers() ? std::vector{Topology::Weight{matching.workerAt(partnerPosition), 0.5}}
                                       : std::vector<Topology::Weight>();
}

std::vector<int> Gasloc::senders(const NodeContext& context) const
{
    std::vector<int> all;
    for (const Topology::Weight& column : mixingRow(context)) {
        all.push_back(column.worker);
    }
    return all;
}

void Gasloc::sendToPartners(NodeContext& context)
{
    const std::span<float> x = context.parameters();
    m_outer.initializeOnce(x);
    if (m_momentum == Momentum::nesterov) {
        m_outer.applyLearningRate(x);
    }
    const std::vector<int> pair = m_partners == Partners::pairs ? senders(context) : std::vector<int>();
    const Neighbors receivers =
        m_partners == Partners::pairs ? Neighbors(pair) : context.topology().out(context.id(), round());
    for (const int to : receivers) {
        send(context, to, receivers.size(), x);
    }
}

void Gasloc::combine(NodeContext& context, std::vector<ModelMessage> received)
{
    const std::span<float> x = context.parameters();
    m_outer.initializeOnce(x);
    const FlatArray own(x.begin(), x.end());
    auto message = received.begin();
    for (const Topology::Weight& column : mixingRow(context)) {
        if (message == received.end() || message->from != column.worker) {
            continue;
        }
        context.robustify(*message, own);
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] += float(column.weight) * ((*message->parameters)[i] - own[i]);
        }
        context.recordMix(message->from, message->senderStep, column.weight);
        ++message;
    }
    if (m_momentum == Momentum::nesterov) {
        m_outer.applyMomentum(x, own);
    } else {
        m_outer.applyLearningRate(x);
        m_outer.applyMomentum(x, m_outer.anchor());
    }
}

void Gasloc::onCrash(NodeContext& context)
{
    PartnerRounds::onCrash(context);
    m_outer.reset();
}

void Gasloc::serialize(Archive& archive)
{
    PartnerRounds::serialize(archive);
    archive(m_outer);
}

}  // namespace gossip
