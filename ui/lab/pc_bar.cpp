// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/pc_bar.h"

#include "ui/common/cluster/node_session.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"
#include "ui/lab/session/lab_session.h"

#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>
#include <optional>

namespace gossip::ui {

namespace {

/// Returns a sentence about the PCs that cannot reach each other directly, or nullopt if all can.
std::optional<QString> missingLinksSentence(const NodeStatus& status)
{
    const auto lacksLink = [](const ClusterNodeStatus& node) { return !node.unreachable.empty(); };
    const auto count = std::ranges::count_if(status.nodes, lacksLink);
    if (count == 0) {
        return std::nullopt;
    }
    if (count > 2) {
        return PcBar::tr("%1 PCs lack a direct link to some others.").arg(count);
    }
    const ClusterNodeStatus& first = *std::ranges::find_if(status.nodes, lacksLink);
    return PcBar::tr("%1 and %2 have no direct link.")
        .arg(QString::fromStdString(first.name), QString::fromStdString(first.unreachable.front()));
}

}  // namespace

PcBar::PcBar(LabSession& lab, QWidget* parent)
    : QFrame(parent),
      m_lab(lab),
      m_title(makeRoleLabel(QStringLiteral("title"), this)),
      m_remark(makeRoleLabel(QStringLiteral("muted"), this))
{
    m_title->setWordWrap(false);
    m_title->setTextFormat(Qt::PlainText);
    m_remark->setTextFormat(Qt::PlainText);
    auto* leave = new QPushButton(tr("Use this PC alone"));
    setRole(leave, "link");
    connect(leave, &QPushButton::clicked, &lab.pcs(), &LabPcs::returnToThisPc);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(12);
    row->addWidget(m_title);
    row->addWidget(m_remark, 1);
    row->addWidget(leave);
}

void PcBar::refresh()
{
    setVisible(m_lab.pcs().place() != LabPlace::thisPc);
    if (isHidden()) {
        return;
    }
    const std::size_t count = nodeCount();
    m_title->setText(count > 1 ? tr("On %1 real PCs").arg(count) : tr("No other PC is connected"));
    m_remark->setText(remark());
}

/// Returns the number of PCs in the run or, for a leader between runs, of those that are connected.
std::size_t PcBar::nodeCount() const
{
    if (m_lab.pcs().place() == LabPlace::following || m_lab.control().isInProgress()) {
        return m_lab.control().mainRun().scenario.nodes.hosts.size();
    }
    return m_lab.pcs().status().connectedNames().size();
}

QString PcBar::remark() const
{
    const NodeStatus& status = m_lab.pcs().status();
    if (!status.ownFailure.text.empty()) {
        return engineText(status.ownFailure);
    }
    const QString leader = status.nodes.empty() ? QString() : QString::fromStdString(status.nodes.front().name);
    const std::optional<JoinedRun> joined = m_lab.pcs().node()->joinedRun();
    const bool hasLostLeader = !status.isConnected || (!status.isLeader && joined && joined->hasLostLeader);
    if (hasLostLeader) {
        if (m_lab.control().isActive()) {
            return tr("%1 does not answer, so the scores and the traffic are this PC’s own. Check the cable here and "
                      "there.")
                .arg(leader);
        }
        return tr("%1 does not answer. This PC has kept its result.").arg(leader);
    }
    QStringList sentences;
    if (!m_lab.shownScenario().nodes.hosts.empty()) {
        sentences << tr("This PC is %1, in the blue frame.").arg(QString::fromStdString(status.self));
    }
    if (!status.isLeader) {
        sentences << tr("%1 controls the run.").arg(leader);
    } else if (!distributionNotes(m_lab.settings().scenario(), 1).empty()) {
        // For a single node, the only possible note is that simulated settings are dropped.
        sentences << tr("The real network replaces the simulated one.");
    }
    if (const std::optional<QString> missingLinks = missingLinksSentence(status)) {
        sentences << *missingLinks;
    }
    return sentences.join(u' ');
}

}  // namespace gossip::ui
