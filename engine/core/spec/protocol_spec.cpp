// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/protocol_spec.h"

namespace gossip {

std::optional<double> initialExchangeProbability(const ProtocolSpec& spec)
{
    const auto found = spec.parameters.find("probability");
    if (found == spec.parameters.end()) {
        return std::nullopt;
    }
    return found->second;
}

bool isCentralized(const ProtocolSpec& spec)
{
    return spec.id == kCentralizedId;
}

}  // namespace gossip
