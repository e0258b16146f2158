// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/cluster/pc_session.h"

#include "ui/common/engine_text.h"

namespace gossip::ui {

namespace {

constexpr int kPcPollMs = 200;

}  // namespace

PcSession::PcSession(QObject* parent) : QObject(parent)
{
    m_timer.setInterval(kPcPollMs);
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &PcSession::poll);
}

void PcSession::invite()
{
    if (m_status.isLeader) {
        m_node->invite();
        return poll();
    }
    replaceNode([options = m_options] {
        Result<std::unique_ptr<Node>> made = Node::lead(options);
        if (made) {
            (*made)->invite();
        }
        return made;
    });
}

void PcSession::join(const QString& code, const QString& address)
{
    replaceNode(std::bind_front(&Node::join, m_options, code.toStdString(), address.toStdString()));
}

void PcSession::leave()
{
    replaceNode([folder = m_options.folder] {
        forgetPcs(folder);
        return std::unique_ptr<Node>();
    });
}

void PcSession::returnToPcs()
{
    const std::optional<RememberedPcs> known = rememberedPcs(m_options.folder);
    if (known && known->names.size() > 1) {
        known->isLeader() ? replaceNode(std::bind_front(&Node::lead, m_options)) : join({}, {});
    }
}

void PcSession::remove(const std::string& pc)
{
    m_job.start([this, pc, folder = m_options.folder] {
        return
            [this, removed = removePc(pc, folder)] { m_failure = removed ? QString() : engineText(removed.error()); };
    });
}

void PcSession::setProgress(std::optional<double> share)
{
    if (m_node) {
        m_node->setProgress(share);
    }
}

void PcSession::replaceNode(const Factory& make)
{
    if (m_job.isBusy()) {
        return;
    }
    // The task is copied, so its copies share one reference to the old node.
    const auto old = std::make_shared<std::shared_ptr<Node>>(m_node);
    setNode(nullptr, {});
    m_job.start([this, make, old] {
        old->reset();
        Result<std::unique_ptr<Node>> made = make();
        return std::bind_front(&PcSession::setNode, this, std::shared_ptr<Node>(made ? std::move(*made) : nullptr),
                               made ? Error() : made.error());
    });
}

void PcSession::setNode(const std::shared_ptr<Node>& node, const Error& failure)
{
    m_node = node;
    m_failure = engineText(failure);
    Q_EMIT nodeChanged();
    poll();
}

void PcSession::poll()
{
    m_status = m_node ? m_node->status() : NodeStatus();
    if (m_node) {
        m_timer.start();
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui
