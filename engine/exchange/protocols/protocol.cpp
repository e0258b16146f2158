// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol.h"

#include "engine/core/vector_ops.h"

namespace gossip {

void MixingBalance::begin(std::span<const float> x)
{
    change.resize(x.size());
    addScaled(change, x, -1.0F);
}

void MixingBalance::end(std::span<const float> x)
{
    addScaled(change, x, 1.0F);
}

void MixingBalance::serialize(Archive& archive)
{
    archive.parameters(change);
    archive(skippedCount);
}

}  // namespace gossip
