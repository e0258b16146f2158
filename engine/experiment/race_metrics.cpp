// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/race_metrics.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <cmath>

namespace gossip::race {

std::optional<SeedStats> computeSeedStats(SeedValues values)
{
    std::erase_if(values, [](const auto& entry) { return !std::isfinite(entry.second); });
    if (values.empty()) {
        return std::nullopt;
    }
    const auto [least, most] = std::ranges::minmax_element(values, {}, &SeedValues::value_type::second);
    return SeedStats{estimateMean(values), least->second, most->second, values};
}

bool isGossip(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && info->exchanges && !info->barrier && !info->hasServer;
}

}  // namespace gossip::race
