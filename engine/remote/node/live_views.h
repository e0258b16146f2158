// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_table.h"
#include "engine/remote/session/command_log.h"

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace gossip::remote {

/// Carries the live views of a run (see run_view.h) from the leader's window to those of the members. Views are dropped
/// rather than queued without bound, so a slow link or a slow window only misses some.
/// Threading: one thread at a time.
class LiveViews {
public:
    static constexpr std::size_t kMaxViewBytes = 1'000'000;

    // --- On the leader ---

    /// Keeps \p view for the next call of sendUnsent(). Returns false, and drops the view, if it is too large.
    bool addUnsent(std::string view);
    void clearUnsent() { m_unsent.clear(); }
    /// Sends the waiting views to the nodes of \p table that are in the run, except to the one with \p ownKey.
    /// \param log  The leader's run. If it is null, the views are dropped.
    void sendUnsent(transport::Wire& wire, const CommandLog* log, const NodeTable& table, const std::string& ownKey);

    // --- On a member ---

    /// Keeps \p view, and drops the oldest one if there are too many.
    void addReceived(MessageBody view);
    void clearReceived() { m_received.clear(); }
    /// Removes and returns the received views, the oldest first.
    [[nodiscard]] std::vector<std::string> takeReceived();

private:
    void sendUnlessLagging(transport::Wire& wire, const NodeTable::Entry& node, const MessageBody& view);

    std::vector<MessageBody> m_unsent;
    /// The views that were handed to the wire, by the receiver's name. A pointer expires once its view is transmitted.
    std::map<std::string, std::vector<std::weak_ptr<const MessageBody>>> m_inTransit;
    std::deque<MessageBody> m_received;
};

}  // namespace gossip::remote
