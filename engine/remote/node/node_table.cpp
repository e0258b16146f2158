// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node_table.h"

#include <algorithm>

namespace gossip::remote {
namespace {

bool lacksLink(const NodeTable::Entry& a, const NodeTable::Entry& b)
{
    return std::ranges::count(a.heartbeat.reachable, b.peer.name) == 0 ||
           std::ranges::count(b.heartbeat.reachable, a.peer.name) == 0;
}

/// Returns true if one of the two nodes has connected so recently that it may still be opening its links.
bool mayStillLink(const NodeTable::Entry& a, const NodeTable::Entry& b, double nowS)
{
    constexpr double kLinkingS = 4.0;
    return nowS - std::max(a.connectedS, b.connectedS) < kLinkingS;
}

/// Returns what to do about a member that is not connected. In the text, %1 is its name.
const char* absenceAdvice(bool hasOtherVersion, bool isLeaderAlone)
{
    if (hasOtherVersion) {
        return GOSSIP_TEXT("%1 has another version of Gossip Lab. Install the same version on all PCs.");
    }
    if (isLeaderAlone) {  // The fault is then probably the leader's own.
        return GOSSIP_TEXT("Check that Gossip Lab is open on %1, and the network cable or Wi-Fi there and on "
                           "this PC. It returns by itself.");
    }
    return GOSSIP_TEXT("Check that Gossip Lab is open on %1, and the network cable or Wi-Fi there. It "
                       "returns by itself.");
}

}  // namespace

void NodeTable::follow(const std::map<ProcessId, transport::PeerInfo>& peers, double nowS)
{
    std::erase_if(m_byName, [&peers](const auto& each) { return !peers.contains(each.second.peer.process); });
    for (const auto& [process, peer] : peers) {
        if (!peer.isRecorder && !m_byName.contains(peer.name)) {
            m_byName[peer.name] = {.peer = peer, .run = 0, .heartbeat = {}, .connectedS = nowS};
        }
    }
}

void NodeTable::record(const transport::PeerInfo& from, std::uint64_t run, const Heartbeat& heartbeat)
{
    Entry& entry = m_byName.at(from.name);
    entry.run = run;
    entry.heartbeat = heartbeat;
    entry.heartbeat.reachable.resize(std::min<std::size_t>(heartbeat.reachable.size(), kMaxMembers));
}

bool NodeTable::areLinksKnown(double nowS) const
{
    for (const auto& [name, entry] : m_byName) {
        for (const auto& [otherName, other] : m_byName) {
            if (mayStillLink(entry, other, nowS) && lacksLink(entry, other)) {
                return false;
            }
        }
    }
    return true;
}

std::vector<ClusterNodeStatus> NodeTable::statusOf(const std::vector<transport::Member>& members,
                                                   const std::optional<StudyOffer>& offer,
                                                   const std::set<std::string>& incompatibleKeys, double nowS) const
{
    std::vector<ClusterNodeStatus> nodes;
    for (const transport::Member& member : members) {
        ClusterNodeStatus& node = nodes.emplace_back(ClusterNodeStatus{member.name});
        const auto found = m_byName.find(member.name);
        if (found == m_byName.end()) {
            const bool isLeaderAlone = m_byName.size() < 2;
            node.metrics.problem = {absenceAdvice(incompatibleKeys.contains(member.key), isLeaderAlone), {member.name}};
            continue;
        }
        const Entry& entry = found->second;
        node.host = entry.peer.host;
        node.metrics = entry.heartbeat.metrics;
        const bool isAsked = offer && std::ranges::count(offer->members, member) > 0;
        // The heartbeat predates the offer. SiteConsent would take its `refused` from an earlier run or study for a
        // refusal of this study, and end it.
        if (isAsked && entry.heartbeat.study != offer->id) {
            node.metrics = {NodeState::asked};
        }
        for (const auto& [name, other] : m_byName) {
            if (lacksLink(entry, other) && !mayStillLink(entry, other, nowS)) {
                node.unreachable.push_back(name);
            }
        }
    }
    return nodes;
}

}  // namespace gossip::remote
