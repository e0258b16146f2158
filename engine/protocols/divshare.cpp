// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/divshare.h"

#include "protocols/saving.h"

#include <numeric>
#include <utility>

namespace gossip {

namespace {

/// std::shuffle differs between standard libraries.
template <class Value>
void shuffleAll(std::vector<Value>& values, RandomStream random)
{
    for (std::size_t left = values.size(); left > 1; --left) {
        std::swap(values[left - 1], values[random.below(std::uint32_t(left))]);
    }
}

}  // namespace

FlatArray DivShare::shuffled(Peer& peer, Stretch stretch)
{
    const std::span<const float> x = peer.parameters();
    if (m_places.empty()) {
        m_places.resize(x.size());
        std::iota(m_places.begin(), m_places.end(), 0U);
        shuffleAll(m_places, {peer.seed(), Purpose::fragments, std::uint32_t(workers())});
    }
    FlatArray values(stretch.count);
    for (std::size_t i = 0; i < values.size(); ++i) {
        values[i] = x[m_places[stretch.offset + i]];
    }
    return values;
}

void DivShare::mix(Peer& peer)
{
    m_stepBeganS = peer.nowS();
    if (waitingModels() == 0) {
        return;
    }
    const std::span<float> x = peer.parameters();
    FlatArray values = shuffled(peer, {0, x.size()});
    average(peer, values);
    for (std::size_t i = 0; i < x.size(); ++i) {
        x[m_places[i]] = values[i];
    }
}

void DivShare::share(Peer& peer)
{
    m_model = shuffled(peer, {0, peer.parameters().size()});
    m_queue.clear();
    for (std::uint32_t fragment = 0; fragment < m_fragments; ++fragment) {
        for (const int to : drawReceivers(peer)) {
            m_queue.push_back({to, fragment});
        }
    }
    shuffleAll(m_queue, {peer.seed(), Purpose::fragments, std::uint32_t(peer.id()), std::uint64_t(round()) << 32U});
    m_queued = std::uint32_t(m_queue.size());
}

/// The line is handed what it will begin to send before the next step is over, if that takes as long as this one.
void DivShare::afterStep(Peer& peer)
{
    Epidemic::afterStep(peer);
    double freeS = peer.nowS() - m_stepBeganS - peer.uplinkBusyS();
    for (; !m_queue.empty() && freeS >= 0.0 && peer.linkIsFree(m_queued); m_queue.pop_back()) {
        const Stretch stretch = Stretch::of(m_model.size(), m_queue.back().fragment, m_fragments);
        const Parcel parcel{.to = m_queue.back().to,
                            .values = stretch.in(std::span(m_model)),
                            .content = Content::part,
                            .round = round(),
                            .offset = stretch.offset};
        if (stretch.count > 0) {
            peer.send(parcel);
            freeS -= peer.secondsToSend(parcel);
        }
    }
}

void DivShare::receive(Peer& peer, ModelMessage message)
{
    if (message.content == Content::part) {  // else an answer to a rejoiner that has gone on already
        keep(peer, message, peer.vets() ? shuffled(peer, {message.offset, message.count}) : FlatArray());
    }
}

void DivShare::leave(Peer& peer)
{
    Epidemic::leave(peer);
    m_queue.clear();
}

void DivShare::save(StateWriter& out) const
{
    Epidemic::save(out);
    saveFlat(out, m_model);
    out.number(m_stepBeganS);
    out.integer(m_queued);
    out.integer(std::uint64_t(m_queue.size()));
    for (const Queued& each : m_queue) {
        out.integer(std::int32_t(each.to));
        out.integer(each.fragment);
    }
}

void DivShare::load(StateReader& in, ArrayPool& arrays)
{
    Epidemic::load(in, arrays);
    loadFlat(in, arrays, m_model);
    m_stepBeganS = in.number(0.0, kLongestS);
    m_queued = in.integer<std::uint32_t>();
    m_queue.resize(in.count(sizeof(Queued)));
    for (Queued& each : m_queue) {
        each = {in.integer<std::int32_t>(0, workers() - 1), in.integer<std::uint32_t>(0, m_fragments - 1)};
    }
}

}  // namespace gossip
