// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/pc_table.h"

#include <algorithm>

namespace gossip::remote {
namespace {

bool lacksLink(const PcTable::Entry& a, const PcTable::Entry& b)
{
    return std::ranges::count(a.heartbeat.reachable, b.peer.name) == 0 ||
           std::ranges::count(b.heartbeat.reachable, a.peer.name) == 0;
}

bool mayStillLink(const PcTable::Entry& a, const PcTable::Entry& b, double nowS)
{
    constexpr double kLinkingS = 4.0;
    return nowS - std::max(a.connectedS, b.connectedS) < kLinkingS;
}

}  // namespace

void PcTable::follow(const std::map<ProcessId, transport::PeerInfo>& peers, double nowS)
{
    std::erase_if(m_byName, [&peers](const auto& each) { return !peers.contains(each.second.peer.process); });
    for (const auto& [process, peer] : peers) {
        if (!peer.isRecorder && !m_byName.contains(peer.name)) {
            m_byName[peer.name] = {peer, 0, {}, nowS};
        }
    }
}

void PcTable::record(const transport::PeerInfo& from, std::uint64_t run, const Heartbeat& heartbeat)
{
    Entry& entry = m_byName.at(from.name);
    entry.run = run;
    entry.heartbeat = heartbeat;
    entry.heartbeat.reachable.resize(std::min<std::size_t>(heartbeat.reachable.size(), kMaxMembers));
}

bool PcTable::areLinksKnown(double nowS) const
{
    return std::ranges::all_of(m_byName, [&](const auto& a) {
        return std::ranges::none_of(m_byName, [&](const auto& b) {
            return mayStillLink(a.second, b.second, nowS) && lacksLink(a.second, b.second);
        });
    });
}

std::vector<PcStatus> PcTable::statusOf(const std::vector<transport::Member>& members,
                                        const std::optional<StudyOffer>& offer,
                                        const std::set<std::string>& incompatibleKeys, double nowS) const
{
    std::vector<PcStatus> pcs;
    for (const transport::Member& member : members) {
        PcStatus& pc = pcs.emplace_back(PcStatus{member.name});
        const auto found = m_byName.find(member.name);
        if (found == m_byName.end()) {
            // If nobody at all is connected, the fault is probably the leader's own.
            pc.metrics.problem = {
                incompatibleKeys.contains(member.key)
                    ? GOSSIP_TEXT("%1 has another version of Gossip Lab. Install the same version on all PCs.")
                : m_byName.size() < 2
                    ? GOSSIP_TEXT("Check that Gossip Lab is open on %1, and the network cable or Wi-Fi there and on "
                                  "this PC. It returns by itself.")
                    : GOSSIP_TEXT("Check that Gossip Lab is open on %1, and the network cable or Wi-Fi there. It "
                                  "returns by itself."),
                {member.name}};
            continue;
        }
        const Entry& entry = found->second;
        pc.host = entry.peer.host;
        pc.metrics = entry.heartbeat.metrics;
        if (offer && entry.heartbeat.study != offer->id && std::ranges::count(offer->members, member) > 0) {
            pc.metrics = {PcState::asked};
        }
        for (const auto& [name, other] : m_byName) {
            if (lacksLink(entry, other) && !mayStillLink(entry, other, nowS)) {
                pc.unreachable.push_back(name);
            }
        }
    }
    return pcs;
}

}  // namespace gossip::remote
