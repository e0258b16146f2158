// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_pcs.h"

#include "engine/remote/node/node.h"
#include "engine/remote/session/distribution.h"
#include "engine/remote/session/run_view.h"
#include "ui/common/cluster/node_session.h"
#include "ui/lab/session/lab_lesson.h"

namespace gossip::ui {

void LabPcs::attach(const NodeSession& session)
{
    m_session = &session;
    connect(m_session, &NodeSession::changed, this, &LabPcs::onSessionChanged);
}

const NodeStatus& LabPcs::status() const
{
    return m_session->status();
}

const std::shared_ptr<Node>& LabPcs::node() const
{
    return m_session->node();
}

std::optional<double> LabPcs::slowestRoundTripMs() const
{
    if (m_session == nullptr) {
        return std::nullopt;
    }
    return gossip::slowestRoundTripMs(status().nodes);
}

Result<void> LabPcs::checkCanRun(const ScenarioDocument& document, const std::string& protocol) const
{
    if (place() != LabPlace::leading) {
        return {};
    }
    GOSSIP_TRY_ASSIGN(const ScenarioDocument switched, document.with({"protocol.id=" + protocol}));
    GOSSIP_TRY_ASSIGN(const Scenario onPcs, withWorkerPerNode(switched, status().connectedNames()));
    return checkLinks(onPcs, status().nodes);
}

LabPlace LabPcs::place() const
{
    return m_lesson.isActive() ? LabPlace::thisPc : m_place;
}

void LabPcs::stopFollowing()
{
    if (isFollowing()) {
        m_place = LabPlace::thisPc;
    }
}

void LabPcs::moveTo(LabPlace next)
{
    const bool willFollow = next == LabPlace::following;
    Q_EMIT aboutToMove(isFollowing() != willFollow);
    m_place = next;
    Q_EMIT moved();
}

void LabPcs::onSessionChanged()
{
    if (hasLostRole()) {
        returnToThisPc();
    }
    if (node() && !status().isLeader) {
        followNewRun();
    }
    if (m_place != LabPlace::thisPc) {
        Q_EMIT statusChanged();
    }
    std::vector<std::vector<std::string>> missingLinks;
    std::ranges::transform(status().nodes, std::back_inserter(missingLinks), &ClusterNodeStatus::unreachable);
    if (missingLinks != m_missingLinks) {
        m_missingLinks = missingLinks;
        Q_EMIT linksChanged();
    }
}

/// Returns true if the user has left the PCs that the Lab runs on.
bool LabPcs::hasLostRole() const
{
    if (m_place == LabPlace::thisPc) {
        return false;
    }
    const bool wasLeader = m_place == LabPlace::leading;
    return !node() || status().isLeader != wasLeader;
}

void LabPcs::followNewRun()
{
    const std::optional<JoinedRun> joined = node()->joinedRun();
    if (!joined || joined->id == m_followedRunId) {
        return;
    }
    m_followedRunId = joined->id;
    Q_EMIT leaderRunBegan();
    moveTo(LabPlace::following);
    Q_EMIT followRequested(*joined);
}

}  // namespace gossip::ui
