// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/discovery.h"
#include "engine/remote/transport/invitation.h"

namespace gossip::transport {

/// Why a PC is not connected to its leader; see NodeStatus.
struct LeaderProblem {
    LocalizedText text = {};
    bool needsAddress = false;
    bool needsCode = false;
};

/// A PC's search for its leader, from a code or from the end of a connection until it is connected. It tells from what
/// it hears what is wrong. If the user has given the leader's address, it contacts only that. Otherwise it asks where
/// the leader was last, and broadcasts until the leader answers.
/// Threading: one thread at a time.
class LeaderSearch {
public:
    /// \param code  Nullopt if the leader's key is known.
    /// \param broadcasts  Must outlive this object.
    LeaderSearch(const PcMembership& membership, std::optional<JoinCode> code, BroadcastSchedule& broadcasts);

    /// Returns the members that have answered since the last call. A PC that has no members yet takes the first key
    /// that fits the code as its leader's.
    std::vector<Finder::Found> poll(PcMembership& membership);
    void setRefusal(JoinRefusal refusal) { m_refusal = refusal; }
    [[nodiscard]] bool isRefused() const { return m_refusal.has_value(); }
    /// \param leader  Its name, which is empty while this PC is joining.
    [[nodiscard]] LeaderProblem problem(const std::string& leader) const;

private:
    std::vector<Finder::Found> collectAnswers();

    Finder m_finder;
    BroadcastSchedule& m_broadcasts;
    const std::string m_givenAddress;  ///< Empty if the user has given none.
    const std::optional<JoinCode> m_code;
    const double m_beganS = steadyS();
    std::string m_leaderAddress;  ///< Empty unless the leader has answered lately.
    double m_firstAnswerS = 0.0;
    double m_lastAnswerS = 0.0;
    bool m_hasHeardOtherCode = false;
    std::optional<JoinRefusal> m_refusal;
};

}  // namespace gossip::transport
