// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/roster.h"

#include <algorithm>

namespace gossip::remote {

bool Roster::holds(int host, int replica) const
{
    return std::size_t(replica) < hostOf.size() && hostOf[std::size_t(replica)] == host;
}

bool Roster::isInitialNode() const
{
    const auto& founders = log.manifest.initialNodes;
    return std::any_of(founders.begin(), founders.end(),
                       [this](const auto& each) { return each.second == role.process; });
}

std::uint64_t Roster::unreachableHosts() const
{
    std::uint64_t mask = 0;
    for (std::size_t host = 0; host < hosts.size(); ++host) {
        mask |= std::uint64_t(!hosts[host].isUp() && int(host) != role.host) << host;
    }
    return mask;
}

bool Roster::hearsAllThatOthersHear() const
{
    const std::uint64_t unheard = unreachableHosts();
    return std::ranges::none_of(hosts, [unheard](const RemoteProcess& host) {
        return host.isUp() && (unheard & ~host.report.unreachableHosts) != 0;
    });
}

bool Roster::isHeardByLeader(int host) const
{
    return hosts.front().isUp() && (hosts.front().report.unreachableHosts >> host & 1U) == 0;
}

bool Roster::hasLostLink() const
{
    std::uint64_t there = 0;
    std::uint64_t unheard = 0;
    for (std::size_t hostIndex = 0; hostIndex < hosts.size(); ++hostIndex) {
        if (const RemoteProcess& host = hosts[hostIndex]; host.isUp() && host.report.phase == SessionPhase::running) {
            there |= std::uint64_t{1} << hostIndex;
            unheard |= host.report.unreachableHosts & host.heardHosts;
        }
    }
    return (there & unheard) != 0;
}

bool Roster::allHaveReached(SessionPhase phase) const
{
    return std::all_of(hosts.begin(), hosts.end(),
                       [phase](const RemoteProcess& host) { return !host.isUp() || host.report.phase >= phase; });
}

bool Roster::mayJoin(double waitedS, bool isRunEnding) const
{
    // Initial nodes wait longer, because the others have agreed to take part.
    constexpr double kInitialNodeTimeoutFactor = 5.0;
    bool allAreHeard = true;
    bool hasBegun = false;
    bool yields = false;  // If all hosts restart at once, the one with the lowest index goes first.
    for (int hostIndex = 0; hostIndex < int(hosts.size()); ++hostIndex) {
        const RemoteProcess& host = hosts[std::size_t(hostIndex)];
        const bool isHeard = host.isUp() && host.report.logDigest == log.digest();
        const bool isExpected = hostIndex != role.host && log.manifest.initialNodes.contains(nameOf(hostIndex)) &&
                                (host.isLinked || !isHeardByLeader(hostIndex));
        allAreHeard = allAreHeard && (isHeard || !isExpected);
        hasBegun = hasBegun || (isHeard && host.report.phase != SessionPhase::waiting);
        yields = yields || (isHeard && hostIndex < role.host);
    }
    if (isInitialNode()) {
        return allAreHeard || waitedS > kInitialNodeTimeoutFactor * spec().silentS;
    }
    const bool mayBeFirst = (!isObserver() && !yields) || isRunEnding;
    return (hasBegun && allAreHeard) || (waitedS > spec().silentS && (hasBegun || mayBeFirst));
}

std::map<ProcessId, WeightBalance> Roster::finalBalances(const WeightBalance& own) const
{
    std::map<ProcessId, WeightBalance> balances{{role.process, own}};
    for (const RemoteProcess& host : hosts) {
        if (host.report.balance) {
            balances[host.process] = *host.report.balance;
        }
    }
    return balances;
}

void Roster::completePcStatus(std::vector<PcStatus>& pcs) const
{
    for (PcStatus& pc : pcs) {
        const std::optional<int> hostIndex = log.findHost(pc.name);
        const RemoteProcess* host = hostIndex ? &hosts[std::size_t(*hostIndex)] : nullptr;
        pc.workers = hostIndex ? spec().hosts[std::size_t(*hostIndex)].second : std::vector<int>();
        if (host && !host->clockSamples.empty()) {
            const auto [errorS, offsetS] = *std::min_element(host->clockSamples.begin(), host->clockSamples.end());
            pc.clockErrorMs = 1e3 * errorS;
            pc.clockOffsetMs = 1e3 * offsetS;
        }
        if (host && host->lastDetails) {
            pc.modelledBytes = 0;
            for (const ExchangeRow& row : host->lastDetails->exchanges) {
                *pc.modelledBytes += holds(*hostIndex, row.to) ? 0 : row.bytes;
            }
        }
    }
}

}  // namespace gossip::remote
