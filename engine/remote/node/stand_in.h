// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <optional>
#include <string>
#include <vector>

namespace gossip::remote {

/// Knows which site leads a study in place of the leader, because its user has gone on without that. A stand-in gains
/// no other right: it can neither admit PCs nor start runs, and the leader leads again once the study is over.
/// Of two stand-ins that have not left each other out, the one that comes first in the offer leads. Every site applies
/// that rule by itself, so they agree without a vote.
/// Times are those of transport::steadyS().
/// Threading: one thread at a time.
class StandIn {
public:
    /// Reads what is on record in \p nodeFolder.
    explicit StandIn(const std::string& nodeFolder);

    [[nodiscard]] static std::string pathIn(const std::string& nodeFolder) { return nodeFolder + "/stand-in"; }

    /// Sets the study to which this PC has consented, or nullopt once that consent has ended.
    void setConsent(const std::optional<StudyOffer>& offer);
    /// Makes \p site lead the study of the consent without the sites \p leftOut, also after a restart.
    Result<void> follow(const transport::Member& site, const std::vector<std::string>& leftOut);
    /// Takes note of the sites that are left out in \p heartbeat, which is from the PC that this one follows.
    void recordLeftOut(const LeaderHeartbeat& heartbeat);
    /// Follows the stand-in for a little longer than the consent lasts, so that it learns how this site has ended.
    /// \param isAnnouncing  True while this PC offers a study to the others.
    void update(bool isAnnouncing, double nowS);

    /// Returns the stand-in if one is followed and is among \p members, and otherwise the leader, which comes first.
    [[nodiscard]] transport::Member leaderAmong(const std::vector<transport::Member>& members) const;
    /// Returns the sites without which the study of the consent goes on, as far as this PC has heard.
    [[nodiscard]] const std::vector<std::string>& leftOut() const { return m_leftOut; }
    /// Returns true if \p call asks this PC to go on with the study of its consent, without the leader, and its
    /// \p sender has not been left out.
    [[nodiscard]] bool isCall(const LeaderHeartbeat& call, const transport::Member& sender) const;
    /// Returns true if \p first comes before \p second in the offer of the consent.
    [[nodiscard]] bool precedes(const transport::Member& first, const transport::Member& second) const;
    /// Returns true if \p payload, which only a leader sends, is about the study that the stand-in leads.
    [[nodiscard]] bool maySend(const Payload& payload) const;
    /// Returns the report for a \p sender whose \p heartbeat offers a study that has gone on without it, or nullopt.
    [[nodiscard]] std::optional<Heartbeat> answerTo(const LeaderHeartbeat& heartbeat,
                                                    const transport::Member& sender) const;

private:
    /// It outlives the study, because the leader may return at any time.
    struct Record {
        std::uint64_t study = 0;
        transport::Member site = {};
        std::vector<std::string> leftOut = {};

        void serialize(Archive& archive) { archive(study, site, leftOut); }
    };
    struct RecordOfVersion5 : Record {
        void serialize(Archive& archive) { archive(study, site); }
    };

    [[nodiscard]] bool isLeftOut(const transport::Member& site) const;

    const std::string m_path;
    Record m_record;
    StudyOffer m_offer;  ///< That of the latest consent.
    std::vector<std::string> m_leftOut;
    bool m_hasConsent = false;
    bool m_isFollowed = false;
    double m_lastNeededS = 0.0;
};

}  // namespace gossip::remote
