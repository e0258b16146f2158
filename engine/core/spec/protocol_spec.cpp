// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/protocol_spec.h"

namespace gossip {

std::optional<double> initialExchangeProbability(const ProtocolSpec& spec)
{
    const auto found = spec.parameters.find("probability");
    return found == spec.parameters.end() ? std::nullopt : std::optional(found->second);
}

bool isPooled(const ProtocolSpec& spec)
{
    return spec.id == kPooledId;
}

}  // namespace gossip
