// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/command.h"
#include "cluster/peer_view.h"

#include <atomic>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

namespace gossip {

/// Who lives: changes what is in force, and lets nodes crash, diverge and come back accordingly.
/// Threading: safe from every thread; under no replica's lock but where one is required.
class Lives {
public:
    explicit Lives(Nodes& nodes) : m_nodes(nodes) {}

    /// Does what the command says and logs it. \return what began and ended; what began with `forS` is to be ended by
    /// expire() at its time
    Disturbances::Change obey(const Command& command, double nowS, Outbox& outbox);
    /// Ends disturbances at once, those that are still in force. \return what has ended
    Disturbances::Change expire(const std::vector<std::uint64_t>& ids, double nowS, Outbox& outbox);
    /// A rejoiner's peer did not answer in time: asks the next, if it still waits.
    void askAgain(const RejoinTicket& rejoiner, double nowS, Outbox& outbox);

    /// While a process that comes late is away, its nodes are as if crashed; then they rejoin as after a crash or,
    /// where nobody lives, go on each from its own state.
    void setAway(bool isAway, double nowS, Outbox& outbox);

    /// Its parameters are not finite any more.
    void diverge(Replica& replica, double nowS) REQUIRES(replica.mutex);
    /// A rejoiner takes over what its peer has sent.
    void adopt(Replica& replica, const ModelMessage& message, PeerView& view) REQUIRES(replica.mutex);

private:
    template <class Act>
    Disturbances::Change disturb(const Act& act, const std::vector<int>& revived, double nowS, Outbox& outbox);
    Disturbances::Change act(const Fault& fault, double nowS, Outbox& outbox);
    Disturbances::Change takeBack(std::uint64_t number, double nowS, Outbox& outbox);
    Disturbances::Change restoreAll(double nowS, Outbox& outbox);
    void logChange(const Disturbances& now, const Disturbances::Change& change);
    void followDisturbances(const std::vector<int>& revived, double nowS, Outbox& outbox);
    void leave(Replica& replica, Life becomes, double nowS) REQUIRES(replica.mutex);
    void rejoin(Replica& replica, double nowS, Outbox& outbox);
    void askNextPeer(Replica& rejoiner, double nowS, Outbox& outbox);
    [[nodiscard]] std::optional<int> nextPeerToAsk(Replica& rejoiner) REQUIRES(rejoiner.mutex);
    [[nodiscard]] std::vector<int> peersToAsk(int rejoiner) const;
    void goOn(Replica& replica, PeerView& view, std::optional<int> helper) REQUIRES(replica.mutex);

    Nodes& m_nodes;
    std::atomic<bool> m_isAway{false};
    std::atomic<bool> m_asksNobody{false};
    std::deque<std::pair<std::uint64_t, Disturbances::Change>>
        m_obeyed GUARDED_BY(m_nodes.changing);  ///< by a command's number, the newest
};

}  // namespace gossip
