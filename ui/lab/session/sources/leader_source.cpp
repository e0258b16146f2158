// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/leader_source.h"

#include "engine/remote/node/node.h"

#include <utility>

namespace gossip::ui {

LeaderSource::LeaderSource(DatasetLoader& loader, const LaunchRequest& request, const std::shared_ptr<Node>& leader)
    : LaunchedSource(loader, request),
      m_leader(leader),
      m_folder(reserveFolder())
{}

Result<void> LeaderSource::launch(const std::stop_token& stop)
{
    const std::shared_ptr<Node> leader = m_leader.lock();
    if (!leader) {
        return error(GOSSIP_TEXT("This PC no longer leads other PCs."));
    }
    const Scenario& scenario = m_document.scenario();
    const RunOptions options = optionsFor(scenario, m_folder);
    const auto shouldContinue = [&stop] { return !stop.stop_requested(); };
    GOSSIP_TRY_ASSIGN(std::unique_ptr<Run> engine, leader->startRun(scenario, m_dataset, options, shouldContinue));
    addRun(std::move(engine), options, m_folder);
    return {};
}

bool LeaderSource::drain()
{
    const bool isOver = LaunchedSource::drain();
    if (const std::shared_ptr<Node> leader = m_leader.lock()) {
        if (std::optional<std::string> frame = m_view.add(m_runs.front().latest)) {
            leader->showToMembers(std::move(*frame));
        }
    }
    return isOver;
}

}  // namespace gossip::ui
