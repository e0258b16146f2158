// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/run_view.h"
#include "ui/lab/session/sources/launched_source.h"

namespace gossip {
class Node;
}

namespace gossip::ui {

/// One run on several PCs, which this PC leads. It sends the live view to the others, where a FollowerSource shows it.
class LeaderSource : public LaunchedSource {
public:
    /// \param request  Its document must have a worker for each PC; see withWorkerPerNode().
    LeaderSource(DatasetLoader& loader, const LaunchRequest& request, const std::shared_ptr<Node>& leader);

    [[nodiscard]] LabPlace place() const override { return LabPlace::leading; }
    bool drain() override;
    void leave() override { requestStop(); }  ///< The run ends on all PCs when their leader leaves.

private:
    Result<void> launch(const std::stop_token& stop) override;

    std::weak_ptr<Node> m_leader;
    QString m_folder;
    RunViewWriter m_view;
};

}  // namespace gossip::ui
