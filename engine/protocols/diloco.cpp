// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/diloco.h"

namespace gossip {

void Diloco::mix(Peer& peer)
{
    LocalSgd::mix(peer);
    m_outer.begin(peer.parameters());
}

void Diloco::averaged(Peer& peer)
{
    const std::span<float> x = peer.parameters();
    m_outer.begin(x);
    m_outer.scale(x);
    m_outer.carry(x, x);
}

void Diloco::save(StateWriter& out) const
{
    LocalSgd::save(out);
    m_outer.save(out);
}

void Diloco::load(StateReader& in, ArrayPool& arrays)
{
    LocalSgd::load(in, arrays);
    m_outer.load(in, arrays);
}

}  // namespace gossip
