// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/divshare.h"

#include <numeric>
#include <utility>

namespace gossip {

namespace {

/// Fisher–Yates shuffle. std::shuffle gives different results in different standard libraries.
template <class Value>
void portableShuffle(std::vector<Value>& values, RandomStream random)
{
    for (std::size_t left = values.size(); left > 1; --left) {
        std::swap(values[left - 1], values[random.below(std::uint32_t(left))]);
    }
}

}  // namespace

FlatArray DivShare::shuffled(NodeContext& context, ParameterSlice slice)
{
    const std::span<const float> x = context.parameters();
    if (m_permutation.empty()) {
        m_permutation.resize(x.size());
        std::iota(m_permutation.begin(), m_permutation.end(), 0U);
        portableShuffle(m_permutation, {context.seed(), RandomPurpose::fragments, std::uint32_t(workers())});
    }
    FlatArray values(slice.count);
    for (std::size_t i = 0; i < values.size(); ++i) {
        values[i] = x[m_permutation[slice.offset + i]];
    }
    return values;
}

void DivShare::mix(NodeContext& context)
{
    m_stepBeganS = context.nowS();
    if (pendingModelCount() == 0) {
        return;
    }
    const std::span<float> x = context.parameters();
    FlatArray values = shuffled(context, {0, x.size()});
    average(context, values);
    for (std::size_t i = 0; i < x.size(); ++i) {
        x[m_permutation[i]] = values[i];
    }
}

void DivShare::share(NodeContext& context)
{
    m_model = shuffled(context, {0, context.parameters().size()});
    m_queue.clear();
    for (std::uint32_t fragment = 0; fragment < m_fragments; ++fragment) {
        for (const int to : drawReceivers(context)) {
            m_queue.push_back({to, fragment});
        }
    }
    portableShuffle(m_queue, {context.seed(), RandomPurpose::fragments, std::uint32_t(context.id()),
                              std::uint64_t(round()) << 32U});
    m_queued = std::uint32_t(m_queue.size());
}

/// Sends as many fragments as the link can start before the next step ends, assuming that it takes as long as this one.
void DivShare::afterStep(NodeContext& context)
{
    Epidemic::afterStep(context);
    double freeS = context.nowS() - m_stepBeganS - context.uplinkBusyS();
    for (; !m_queue.empty() && freeS >= 0.0 && context.linkIsFree(m_queued); m_queue.pop_back()) {
        const ParameterSlice slice = ParameterSlice::of(m_model.size(), m_queue.back().fragment, m_fragments);
        const OutgoingMessage outgoing{.to = m_queue.back().to,
                                       .values = slice.in(std::span(m_model)),
                                       .content = MessageContent::part,
                                       .round = round(),
                                       .offset = slice.offset};
        if (slice.count > 0) {
            context.send(outgoing);
            freeS -= context.secondsToSend(outgoing);
        }
    }
}

void DivShare::receive(NodeContext& context, ModelMessage message)
{
    if (message.content == MessageContent::part) {  // Anything else is a late reply to a completed rejoin.
        store(context, message,
              context.hasRobustAggregator() ? shuffled(context, {message.offset, message.count}) : FlatArray());
    }
}

void DivShare::onCrash(NodeContext& context)
{
    Epidemic::onCrash(context);
    m_queue.clear();
}

void DivShare::serialize(Archive& archive)
{
    Epidemic::serialize(archive);
    archive.parameters(m_model);
    archive.seconds(m_stepBeganS);
    archive(m_queued);
    archive.sequence(m_queue, [&](QueuedFragment& each) {
        archive.bounded(each.to, 0, workers() - 1);
        archive.bounded(each.fragment, 0, m_fragments - 1);
    });
}

}  // namespace gossip
