// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/link.h"

#include "engine/core/result.h"

#include <algorithm>
#include <array>

namespace gossip {

namespace {

/// Returns the lower of two bandwidths, of which 0 is unlimited.
double narrowerMbps(double a, double b)
{
    return a == 0.0 || b == 0.0 ? std::max(a, b) : std::min(a, b);
}

}  // namespace

std::span<const LinkField> linkFields()
{
    using enum LinkUnit;
    using enum LinkScope;
    static constexpr auto kRows = std::to_array<LinkField>({
        {"latency_ms", &Link::latencyMs, &LinkChange::latencyMs, milliseconds, both, GOSSIP_TEXT("latency %1 ms")},
        {"jitter_ms", &Link::jitterMs, &LinkChange::jitterMs, milliseconds, singleLink, GOSSIP_TEXT("jitter %1 ms")},
        {"bandwidth_mbps", &Link::bandwidthMbps, &LinkChange::bandwidthMbps, megabitsPerSecond, both,
         GOSSIP_TEXT("bandwidth %1 Mbit/s")},
        {"upload_mbps", &Link::uploadMbps, &LinkChange::uploadMbps, megabitsPerSecond, site,
         GOSSIP_TEXT("upload %1 Mbit/s")},
        {"packet_loss", &Link::packetLoss, &LinkChange::packetLoss, probability, both, GOSSIP_TEXT("packet loss %1")},
        {"loss", &Link::loss, &LinkChange::loss, probability, singleLink, GOSSIP_TEXT("dropped messages %1")},
        {"dropouts", &Link::dropouts, &LinkChange::dropouts, shareOfTime, site, GOSSIP_TEXT("dropouts %1")},
    });
    static_assert(kRows.size() == sizeof(Link) / sizeof(double), "Every member of LinkValues needs a row.");
    return kRows;
}

void changeLink(Link& link, const LinkChange& change)
{
    for (const LinkField& field : linkFields()) {
        link.*field.value = (change.*field.change).value_or(link.*field.value);
    }
}

void changeLink(LinkChange& link, const LinkChange& change)
{
    for (const LinkField& field : linkFields()) {
        if (change.*field.change) {
            link.*field.change = change.*field.change;
        }
    }
}

void takeWorse(Link& link, const Link& other)
{
    const double upMbps = narrowerMbps(uplinkMbps(link), uplinkMbps(other));
    for (const LinkField& field : linkFields()) {
        double& value = link.*field.value;
        const double theirs = other.*field.value;
        value = field.unit == LinkUnit::megabitsPerSecond ? narrowerMbps(value, theirs) : std::max(value, theirs);
    }
    link.uploadMbps = upMbps == link.bandwidthMbps ? 0.0 : upMbps;
}

bool hasSameSpeed(const Link& a, const Link& b)
{
    return a.latencyMs == b.latencyMs && a.bandwidthMbps == b.bandwidthMbps && a.packetLoss == b.packetLoss;
}

double uplinkMbps(const Link& link)
{
    return link.uploadMbps > 0.0 ? link.uploadMbps : link.bandwidthMbps;
}

Link pathBetween(const Link& from, const Link& to)
{
    Link path = from;
    takeWorse(path, to);
    path.bandwidthMbps = narrowerMbps(uplinkMbps(from), to.bandwidthMbps);
    path.uploadMbps = 0.0;
    return path;
}

}  // namespace gossip
