// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/run_view.h"
#include "ui/lab/session/sources/run_source.h"

#include <QDeadlineTimer>

namespace gossip {
class Node;
struct JoinedRun;
}  // namespace gossip

namespace gossip::ui {

/// A run that another PC leads and in which this PC trains. The updates are the leader's view of all PCs, or this PC's
/// own while the leader is gone. The summary and the models are always this PC's own. The run has already started, so
/// there is nothing to load.
class FollowerSource : public RunSource {
public:
    FollowerSource(const JoinedRun& joined, const std::shared_ptr<Node>& member);

    [[nodiscard]] LabPlace place() const override { return LabPlace::following; }
    bool drain() override;
    void submit(const RunAction&) override {}  ///< Only the leader commands the run.
    void requestStop() override { leave(); }   ///< A member can stop only its own workers.
    void leave() override;

private:
    /// Passes the frames that have arrived to m_view. Returns false if there were none.
    bool readFrames();

    std::weak_ptr<Node> m_member;
    RunViewReader m_view;
    QDeadlineTimer m_nextFrameDeadline;
    bool m_hasLeft = false;
};

}  // namespace gossip::ui
