// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/gasloc.h"

#include "protocols/neighbour_rounds.h"
#include "protocols/seating.h"

namespace gossip {

std::vector<Topology::Weight> Gasloc::row(const Peer& peer) const
{
    if (m_partners == Partners::neighbours) {
        return neighbourWeights(peer, round());
    }
    const Seating seating{peer.seed(), round(), workers()};
    const int beside = seating.seatOf(peer.id()) ^ 1;
    return beside < workers() ? std::vector{Topology::Weight{seating.workerAt(beside), 0.5}}
                              : std::vector<Topology::Weight>();
}

std::vector<int> Gasloc::senders(const Peer& peer) const
{
    std::vector<int> all;
    for (const Topology::Weight& column : row(peer)) {
        all.push_back(column.worker);
    }
    return all;
}

void Gasloc::offer(Peer& peer)
{
    const std::span<float> x = peer.parameters();
    m_outer.begin(x);
    if (m_momentum == Momentum::nesterov) {
        m_outer.scale(x);
    }
    const std::vector<int> pair = m_partners == Partners::pairs ? senders(peer) : std::vector<int>();
    const Neighbours receivers =
        m_partners == Partners::pairs ? Neighbours(pair) : peer.topology().out(peer.id(), round());
    for (const int to : receivers) {
        send(peer, to, receivers.size(), x);
    }
}

void Gasloc::combine(Peer& peer, std::vector<ModelMessage> heard)
{
    const std::span<float> x = peer.parameters();
    m_outer.begin(x);
    const FlatArray own(x.begin(), x.end());
    auto message = heard.begin();
    for (const Topology::Weight& column : row(peer)) {
        if (message == heard.end() || message->from != column.worker) {
            continue;
        }
        peer.vet(*message, own);
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] += float(column.weight) * ((*message->parameters)[i] - own[i]);
        }
        peer.noteMixed(message->from, message->senderStep, column.weight);
        ++message;
    }
    if (m_momentum == Momentum::nesterov) {
        m_outer.carry(x, own);
    } else {
        m_outer.scale(x);
        m_outer.carry(x, m_outer.anchor());
    }
}

void Gasloc::leave(Peer& peer)
{
    Meetings::leave(peer);
    m_outer.forget();
}

void Gasloc::save(StateWriter& out) const
{
    Meetings::save(out);
    m_outer.save(out);
}

void Gasloc::load(StateReader& in, ArrayPool& arrays)
{
    Meetings::load(in, arrays);
    m_outer.load(in, arrays);
}

}  // namespace gossip
