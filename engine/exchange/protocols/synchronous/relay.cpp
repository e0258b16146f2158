// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/synchronous/relay.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/checkpoint_helpers.h"

#include <utility>

namespace gossip {

std::vector<int> Relay::senders(const NodeContext& context) const
{
    const int id = context.id();
    const Topology& topology = context.topology();
    // A connected graph with M − 1 edges is a tree.
    if (topology.isSymmetric() && topology.linkCount() == 2 * std::uint64_t(workers() - 1)) {
        const Neighbors own = topology.out(id);
        return {own.begin(), own.end()};
    }
    std::vector<int> all = {(id - 1) / 2, 2 * id + 1, 2 * id + 2};
    std::erase_if(all, [&](int other) { return other == id || other >= workers(); });
    return all;
}

void Relay::sendToPartners(NodeContext& context)
{
    const std::span<const float> h = context.parameters();
    const std::vector<int> neighbors = senders(context);
    FlatArray sum;
    for (const int to : neighbors) {
        sum.assign(h.begin(), h.end());
        std::uint32_t count = 1;
        for (const ModelMessage& other : m_received) {
            if (other.from != to && other.parameters) {
                addScaled(sum, *other.parameters, 1.0F);
                count += other.tag;
            }
        }
        send(context, to, neighbors.size(), sum, count);
    }
}

void Relay::combine(NodeContext& context, std::vector<ModelMessage> received)
{
    const std::span<float> x = context.parameters();
    m_received = std::move(received);
    for (ModelMessage& message : m_received) {  // This also affects the sums that are relayed.
        context.robustify(message, x, message.tag);
    }
    std::uint32_t count = 1;
    for (const ModelMessage& message : m_received) {
        addScaled(x, message.values(), 1.0F);
        count += message.tag;
        context.recordMix(message.from, message.senderStep, double(message.tag) / workers());
    }
    for (float& value : x) {
        value /= float(count);
    }
    // The count has stabilized.
    if (std::exchange(m_count, count) == count && std::exchange(m_loggedCount, count) != count) {
        context.reportContributorCount(count);
    }
}

void Relay::onCrash(NodeContext& context)
{
    PartnerRounds::onCrash(context);
    m_received.clear();
}

void Relay::serialize(Archive& archive)
{
    PartnerRounds::serialize(archive);
    serializeMessages(archive, m_received, workers());
    archive(m_count, m_loggedCount);
}

}  // namespace gossip
