// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/follower_source.h"

#include "engine/remote/node/node.h"

#include <algorithm>

namespace gossip::ui {

FollowerSource::FollowerSource(const JoinedRun& joined, const std::shared_ptr<Node>& member)
    : RunSource(ScenarioDocument(joined.run->scenario())),
      m_member(member),
      m_view(joined.run->scenario())
{
    m_dataset = joined.dataset;
    m_runs.push_back(
        {.engine = joined.run, .scenario = joined.run->scenario(), .folder = QString::fromStdString(joined.folder)});
}

bool FollowerSource::readFrames()
{
    const std::shared_ptr<Node> member = m_member.lock();
    if (!member) {
        return false;
    }
    const std::vector<std::string> frames = member->takeShown();
    for (const std::string& frame : frames) {
        m_view.add(frame);
    }
    return !frames.empty();
}

/// The leader tests the models of all PCs, so it ends later than this PC. The view therefore goes on until the leader's
/// last frame has come, the leader has fallen silent, or the user has left.
bool FollowerSource::drain()
{
    constexpr int kFrameTimeoutMs = 3000;
    SourceRun& run = m_runs.front();
    const bool hasNewFrames = readFrames();
    const bool hasEnded = run.engine->hasEnded();
    if (!hasEnded || hasNewFrames) {
        m_nextFrameDeadline.setRemainingTime(kFrameTimeoutMs);
    }
    const RunState shownState = run.latest.status.state;
    // The other outcomes wait for the timeout: a stalled run may go on, and a failed one may lack a final record.
    const bool hasLastFrame = shownState == RunState::finished || shownState == RunState::stopped;
    const bool isOver = hasEnded && (hasLastFrame || m_hasLeft || m_nextFrameDeadline.hasExpired());
    // The leader's last frame will not come, so the view ends with this PC's own final record.
    if (isOver && !hasLastFrame) {
        m_view.add(run.engine->wait().final);
    }
    m_view.drain(run.latest);
    // The view may still say running or paused. Those two precede `stopping` in RunState, so an outcome is kept.
    if (hasEnded || m_hasLeft) {
        run.latest.status.state = std::max(run.latest.status.state, RunState::stopping);
    }
    return isOver;
}

void FollowerSource::leave()
{
    m_hasLeft = true;
    RunSource::leave();
}

}  // namespace gossip::ui
