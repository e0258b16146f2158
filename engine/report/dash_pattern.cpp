// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/dash_pattern.h"

#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>

namespace gossip {

namespace {

/// Returns the index of the pattern of a family's first protocol. The family's other protocols use the patterns that
/// follow.
std::size_t firstPatternOf(ProtocolFamily family)
{
    switch (family) {
    case ProtocolFamily::allReduce:
        return 2;
    case ProtocolFamily::localSgd:
        return 3;
    case ProtocolFamily::localOnly:
        return 4;
    case ProtocolFamily::server:
        return 5;
    default:
        return 0;
    }
}

}  // namespace

std::vector<double> dashPatternOf(const std::string& protocol)
{
    static const std::vector<std::vector<double>> kPatterns = {{},
                                                               {5, 1},
                                                               {4, 2},
                                                               {8, 2},
                                                               {1, 2},
                                                               {4, 2, 1, 2},
                                                               {1, 1, 1, 4},
                                                               {7, 1, 1, 1},
                                                               {1, 0.7},
                                                               {3, 5},
                                                               {1, 1, 1, 1, 1, 4},
                                                               {3, 1, 3, 4},
                                                               {1, 4},
                                                               {2.5, 1}};
    const ProtocolInfo* info = findProtocol(protocol);
    if (info == nullptr) {
        return {};
    }
    // `info` points into protocols(), so this counts the protocols of its family that are listed before it.
    const auto indexInFamily = std::count_if(protocols().data(), info,
                                             [info](const ProtocolInfo& each) { return each.family == info->family; });
    return kPatterns[(firstPatternOf(info->family) + std::size_t(indexInFamily)) % kPatterns.size()];
}

}  // namespace gossip
