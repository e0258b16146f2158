// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/relay.h"

#include "core/vector_ops.h"
#include "protocols/saving.h"

#include <utility>

namespace gossip {

std::vector<int> Relay::senders(const Peer& peer) const
{
    const int id = peer.id();
    const Topology& topology = peer.topology();
    if (topology.isSymmetric() && topology.linkCount() == 2 * std::uint64_t(workers() - 1)) {  // all are connected
        const Neighbours own = topology.out(id);
        return {own.begin(), own.end()};
    }
    std::vector<int> all = {(id - 1) / 2, 2 * id + 1, 2 * id + 2};
    std::erase_if(all, [&](int other) { return other == id || other >= workers(); });
    return all;
}

void Relay::offer(Peer& peer)
{
    const std::span<const float> h = peer.parameters();
    const std::vector<int> neighbours = senders(peer);
    FlatArray sum;
    for (const int to : neighbours) {
        sum.assign(h.begin(), h.end());
        std::uint32_t count = 1;
        for (const ModelMessage& other : m_heard) {
            if (other.from != to && other.parameters) {
                addScaled(sum, *other.parameters, 1.0F);
                count += other.mark;
            }
        }
        send(peer, to, neighbours.size(), sum, count);
    }
}

void Relay::combine(Peer& peer, std::vector<ModelMessage> heard)
{
    const std::span<float> x = peer.parameters();
    m_heard = std::move(heard);
    for (ModelMessage& message : m_heard) {  // what is passed on, too
        peer.vet(message, x, message.mark);
    }
    std::uint32_t count = 1;
    for (const ModelMessage& message : m_heard) {
        addScaled(x, message.values(), 1.0F);
        count += message.mark;
        peer.noteMixed(message.from, message.senderStep, double(message.mark) / workers());
    }
    for (float& value : x) {
        value /= float(count);
    }
    if (std::exchange(m_count, count) == count && std::exchange(m_logged, count) != count) {  // it has come to rest
        peer.noteCounted(count);
    }
}

void Relay::leave(Peer& peer)
{
    Meetings::leave(peer);
    m_heard.clear();
}

void Relay::save(StateWriter& out) const
{
    Meetings::save(out);
    saveMessages(out, m_heard);
    out.integer(m_count);
    out.integer(m_logged);
}

void Relay::load(StateReader& in, ArrayPool& arrays)
{
    Meetings::load(in, arrays);
    loadMessages(in, arrays, workers(), m_heard);
    m_count = in.integer<std::uint32_t>();
    m_logged = in.integer<std::uint32_t>();
}

}  // namespace gossip
