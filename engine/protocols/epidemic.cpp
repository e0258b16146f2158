// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/epidemic.h"

#include "core/vector_ops.h"
#include "protocols/seating.h"

#include <algorithm>

namespace gossip {

std::vector<int> Epidemic::drawReceivers(Peer& peer) const
{
    std::vector<int> drawn;
    if (m_draw == Draw::oracle) {
        const Seating seating{peer.seed(), round(), m_workers};
        const int own = seating.seatOf(peer.id());
        for (int ahead = 1; ahead < m_workers && drawn.size() < m_receivers; ++ahead) {
            drawn.push_back(seating.workerAt((own + ahead) % m_workers));
        }
        return drawn;
    }
    const Neighbours all = peer.neighbours();
    for (std::size_t last = all.size() - std::min(m_receivers, all.size()); last < all.size();
         ++last) {  // Floyd's sample
        const int one = all[peer.random().below(std::uint32_t(last) + 1)];
        drawn.push_back(std::find(drawn.begin(), drawn.end(), one) == drawn.end() ? one : all[last]);
    }
    return drawn;
}

void Epidemic::afterStep(Peer& peer)
{
    if (++m_steps % m_tau == 0) {
        share(peer);
    }
}

void Epidemic::share(Peer& peer)
{
    const std::vector<int> receivers = drawReceivers(peer);
    for (const int to : peer.linkIsFree(receivers.size()) ? receivers : std::vector<int>()) {
        peer.send({.to = to, .values = peer.parameters(), .round = round()});
    }
}

void Epidemic::receive(Peer& peer, ModelMessage message)
{
    keep(peer, message, peer.parameters().subspan(message.offset, message.count));
}

void Epidemic::keep(Peer& peer, ModelMessage& message, std::span<const float> own)
{
    peer.vet(message, own);
    m_inbox.keep(message);
}

void Epidemic::average(Peer& peer, std::span<float> x)
{
    for (const auto& [offset, part] : m_inbox.takeAll()) {
        float count = 1.0F;
        for (const auto& [from, fragment] : part) {
            mixInto(x.subspan(offset, fragment.values.size()), fragment.values, 1.0F / ++count);
            peer.noteMixed(from, fragment.senderStep, 1.0 / double(1 + part.size()));
        }
    }
}

bool Epidemic::welcome(Peer& peer, int rejoiner)
{
    peer.send({.to = rejoiner, .values = peer.parameters(), .round = round()});
    return true;
}

void Epidemic::save(StateWriter& out) const
{
    out.integer(m_steps);
    m_inbox.save(out);
}

void Epidemic::load(StateReader& in, ArrayPool& arrays)
{
    m_steps = in.integer<std::uint64_t>();
    m_inbox.load(in, arrays, m_workers);
}

}  // namespace gossip
