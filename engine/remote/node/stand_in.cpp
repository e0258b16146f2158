// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/stand_in.h"

#include "engine/core/archive.h"
#include "engine/core/platform/files.h"

#include <algorithm>

namespace gossip::remote {

StandIn::StandIn(const std::string& nodeFolder) : m_path(pathIn(nodeFolder))
{
    constexpr std::size_t kMaxBytes = 1 << 16;
    const std::string bytes = platform::readFile(m_path, kMaxBytes).value_or("");
    m_record = fromBytes<Record>(bytes).value_or(fromBytes<RecordOfVersion5>(bytes).value_or(RecordOfVersion5()));
}

void StandIn::setConsent(const std::optional<StudyOffer>& offer)
{
    m_hasConsent = offer.has_value();
    if (offer) {
        m_offer = *offer;
        m_isFollowed = offer->id == m_record.study;
        m_leftOut = m_isFollowed ? m_record.leftOut : std::vector<std::string>();
    }
}

Result<void> StandIn::follow(const transport::Member& site, const std::vector<std::string>& leftOut)
{
    if (!m_hasConsent) {
        return error(GOSSIP_TEXT("This PC takes part in no unfinished study."));
    }
    const Record record{m_offer.id, site, leftOut};
    GOSSIP_TRY(platform::writeFileAtomically(m_path, toBytes(record), platform::FileReaders::owner));
    m_record = record;
    m_leftOut = leftOut;
    m_isFollowed = true;
    return {};
}

void StandIn::recordLeftOut(const LeaderHeartbeat& heartbeat)
{
    if (heartbeat.offer != m_offer || heartbeat.leftOut == m_leftOut) {
        return;
    }
    m_leftOut = heartbeat.leftOut;
    if (m_isFollowed) {
        (void)follow(m_record.site, heartbeat.leftOut);  // If that cannot be stored, it still holds until a restart.
    }
}

void StandIn::update(bool isAnnouncing, double nowS)
{
    constexpr double kLastHeartbeatsS = 3.0;
    if (m_hasConsent || isAnnouncing) {
        m_lastNeededS = nowS;
    } else if (nowS - m_lastNeededS > kLastHeartbeatsS) {
        m_isFollowed = false;
    }
}

transport::Member StandIn::leaderAmong(const std::vector<transport::Member>& members) const
{
    if (m_isFollowed && std::ranges::count(members, m_record.site) > 0) {
        return m_record.site;
    }
    return members.empty() ? transport::Member() : members.front();
}

bool StandIn::isLeftOut(const transport::Member& site) const
{
    return site == m_offer.members.front() || std::ranges::contains(m_leftOut, site.name);
}

bool StandIn::isCall(const LeaderHeartbeat& call, const transport::Member& sender) const
{
    if (!m_hasConsent || call.offer != m_offer || isLeftOut(sender)) {
        return false;
    }
    const std::vector<transport::Member> sites = m_offer.sitesWithout(call.leftOut);
    return std::ranges::count(sites, sender) > 0 && std::ranges::count(sites, m_offer.members.front()) == 0;
}

bool StandIn::precedes(const transport::Member& first, const transport::Member& second) const
{
    return std::ranges::find(m_offer.members, first) < std::ranges::find(m_offer.members, second);
}

bool StandIn::maySend(const Payload& payload) const
{
    if (const auto* heartbeat = std::get_if<LeaderHeartbeat>(&payload)) {
        return !heartbeat->offer || heartbeat->offer == m_offer;
    }
    return std::holds_alternative<StudyShares>(payload);
}

std::optional<Heartbeat> StandIn::answerTo(const LeaderHeartbeat& heartbeat, const transport::Member& sender) const
{
    if (!heartbeat.offer || heartbeat.offer->id != m_record.study || sender == m_record.site) {
        return std::nullopt;
    }
    const bool canStillFollow = m_hasConsent && m_isFollowed && !isLeftOut(sender);
    if (canStillFollow) {
        return std::nullopt;
    }
    const LocalizedText news{GOSSIP_TEXT("%1 has gone on with the study without %2."),
                             {m_record.site.name, sender.name}};
    return Heartbeat{.metrics = {.state = NodeState::ended, .problem = news}, .study = m_record.study};
}

}  // namespace gossip::remote
