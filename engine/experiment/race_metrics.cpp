// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/race_metrics.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip::race {

std::optional<SeedStats> computeSeedStats(std::vector<double> values)
{
    std::erase_if(values, [](double value) { return !std::isfinite(value); });
    if (values.empty()) {
        return std::nullopt;
    }
    const auto [least, most] = std::minmax_element(values.begin(), values.end());
    const double mean = std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
    return SeedStats{int(values.size()), std::clamp(mean, *least, *most), *least, *most};
}

bool isGossip(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && info->exchanges && !info->barrier && !info->hasServer;
}

}  // namespace gossip::race
