// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/leader_role.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {
namespace {

/// Returns false for loopback addresses and for IPv6 addresses that work only on one link.
bool isWorthShowing(const std::string& ip)
{
    return !ip.starts_with("127.") && ip != "::1" && !ip.starts_with("fe80");
}

/// Returns this node's addresses as a user would type them, those of IPv4 first.
std::vector<std::string> addressesToShow(int port)
{
    std::vector<std::string> ips;
    for (const auto& [ip, broadcastIp] : transport::localAddresses()) {
        if (isWorthShowing(ip)) {
            ips.push_back(ip);
        }
    }
    std::stable_partition(ips.begin(), ips.end(), [](const std::string& ip) { return !transport::isIpv6(ip); });
    if (port != kClusterPort) {
        for (std::string& ip : ips) {
            ip = transport::joinAddress(ip, std::to_string(port));
        }
    }
    return ips;
}

}  // namespace

// --- The join code ---

void LeaderRole::invite(const std::string& ownKey, double nowS)
{
    m_invitation = transport::Invitation(ownKey, nowS);
    m_hasChangedInvitation = true;
}

void LeaderRole::syncWithMesh(transport::EncryptedMesh& mesh)
{
    // Both copies can change: this one through invite() and announceStudy(), and the mesh's when the mesh lets the code
    // expire, as after the removal of a member. The flag says which copy wins.
    if (m_hasChangedInvitation) {
        mesh.invitation = m_invitation;
        m_hasChangedInvitation = false;
    }
    m_invitation = mesh.invitation;

    // The lanes of a member that leaves close one after the other, which must not look as if it were connecting.
    std::set<std::string> greeted = mesh.greetedKeys();
    std::erase_if(m_arrivedKeys, [&greeted](const std::string& key) { return !greeted.contains(key); });
    for (const auto& [process, peer] : mesh.connectedPeers()) {
        m_arrivedKeys.insert(peer.key);
    }
    std::erase_if(greeted, [this](const std::string& key) { return m_arrivedKeys.contains(key); });
    m_pendingKeys = {.incompatible = mesh.incompatibleKeys, .greeted = greeted};
}

void LeaderRole::refreshAddresses(int port)
{
    m_addresses = addressesToShow(port);
}

void LeaderRole::fillStatus(NodeStatus& status, double nowS) const
{
    status.addresses = m_addresses;
    if (m_invitation.isOpen(nowS)) {
        status.code = m_invitation.code().text();
    }
    status.codeLeftS = std::max(0.0, m_invitation.expiresS() - nowS);
    status.whyCodeExpired = m_invitation.whyExpired(nowS);
}

// --- The members ---

std::vector<ClusterNodeStatus> LeaderRole::statusOf(const std::vector<transport::Member>& members, double nowS) const
{
    return m_table.statusOf(members, m_study, m_pendingKeys, nowS);
}

// --- Announcements ---

void LeaderRole::announceStudy(LeaderHeartbeat study, double nowS)
{
    if (study.offer && m_invitation.isOpen(nowS)) {
        m_invitation.expire(GOSSIP_TEXT("The code has expired because a study has begun."), nowS);
        m_hasChangedInvitation = true;
    }
    m_study = std::move(study);
    m_table.forgetDropouts();
}

bool LeaderRole::refreshAnnouncements(std::uint64_t attempt)
{
    const std::uint64_t digest = m_run ? m_run->digest() : 0;
    const bool hasChanged = digest != m_runDigest || attempt != m_study.attempt;
    m_runDigest = digest;
    m_study.attempt = attempt;
    return hasChanged;
}

void LeaderRole::sendHeartbeats(transport::Wire& wire, const Multiplexer& multiplexer,
                                const std::vector<ClusterNodeStatus>& nodes) const
{
    MessageSender sender{wire, m_run ? m_run->run.id : 0};
    LeaderHeartbeat toSites = m_study;
    toSites.nodes = nodes;
    const LeaderHeartbeat toOthers{.nodes = nodes, .whyStudyEnded = m_study.whyStudyEnded};
    for (const auto& [process, peer] : multiplexer.peers()) {
        if (!peer.isRecorder) {
            sender.send(process, isSiteOfStudy(peer) ? toSites : toOthers);
        }
    }
    for (const ProcessId duplicate : multiplexer.duplicates()) {
        sender.send(duplicate, DuplicateNode());
    }
    for (const auto& [name, node] : m_table.byName()) {
        bringUpToDate(wire, node);
    }
}

bool LeaderRole::isSiteOfStudy(const transport::PeerInfo& peer) const
{
    return m_study.offer && std::ranges::count(m_study.offer->members, peer.key, &transport::Member::key) > 0;
}

bool LeaderRole::lacksManifest(const NodeTable::Entry& node) const
{
    const std::uint64_t run = m_run->run.id;
    const bool isProposal = m_run->manifest.initialNodes.empty();
    if (node.run == run) {
        // A run keeps the id of its proposal, so the node may know only that.
        return !isProposal && !node.heartbeat.hasStart;
    }
    // A node that has restarted must not begin a run that is over.
    const auto isRunning = [run](const auto& each) {
        return each.second.run == run && each.second.heartbeat.metrics.state == NodeState::running;
    };
    return isProposal || std::ranges::any_of(m_table.byName(), isRunning);
}

void LeaderRole::bringUpToDate(transport::Wire& wire, const NodeTable::Entry& node) const
{
    if (!m_run || !m_run->findRank(node.peer.name)) {
        return;
    }
    const bool needsManifest = lacksManifest(node);
    const bool lacksCommands = node.run == m_run->run.id && node.heartbeat.logDigest != m_runDigest;
    MessageSender sender{wire, m_run->run.id};
    if (needsManifest) {
        sender.send(node.peer.process, m_run->manifest);
    }
    if (needsManifest || lacksCommands) {
        sender.send(node.peer.process, m_run->entries());
    }
}

}  // namespace gossip::remote
