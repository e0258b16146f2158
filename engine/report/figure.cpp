// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/figure.h"

#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>

namespace gossip::report {

ColorRole colorRoleOf(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    if (info == nullptr) {
        return ColorRole::gossip;
    }
    switch (info->family) {
    case ProtocolFamily::gossip:
        return ColorRole::gossip;
    case ProtocolFamily::allReduce:
        return ColorRole::allReduce;
    case ProtocolFamily::localSgd:
        return ColorRole::localSgd;
    case ProtocolFamily::server:
        return ColorRole::server;
    case ProtocolFamily::localOnly:
        return ColorRole::localOnly;
    case ProtocolFamily::centralized:
        return ColorRole::centralized;
    }
    return ColorRole::ink;
}

Color freeShadeOf(ColorRole hue, const std::vector<Color>& taken)
{
    Color rarest(hue);
    for (int shade = 1; shade < kLineStyles; ++shade) {
        if (std::ranges::count(taken, Color(hue, shade)) < std::ranges::count(taken, rarest)) {
            rarest.shade = shade;
        }
    }
    return rarest;
}

std::vector<double> dashesOf(Color color)
{
    const std::vector<std::vector<double>> patterns = {{}, {7, 2}, {4, 2, 1, 2, 1, 2}};
    return patterns[std::size_t(color.shade / kShades) % patterns.size()];
}

double sharePosition(double from, double to, double value)
{
    constexpr double kWideRatio = 20.0;
    const double low = std::min(from, to);
    const bool isWide = low > 0.0 && std::max(from, to) > kWideRatio * low;
    const auto placeOf = [isWide](double each) { return isWide ? std::log(each) : each; };
    const double width = placeOf(to) - placeOf(from);
    if (width == 0.0) {
        return 1.0;
    }
    return (placeOf(value) - placeOf(from)) / width;
}

}  // namespace gossip::report
