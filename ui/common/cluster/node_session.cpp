// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/cluster/node_session.h"

#include "ui/common/engine_text.h"

#include <QThread>

#include <cassert>

namespace gossip::ui {

namespace {

constexpr int kPcPollMs = 200;

}  // namespace

NodeSession::NodeSession(QObject* parent) : QObject(parent)
{
    m_timer.setInterval(kPcPollMs);
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &NodeSession::poll);
}

void NodeSession::invite()
{
    assert(QThread::currentThread() == thread());
    if (m_status.isLeader) {
        m_node->invite();
        poll();
        return;
    }
    replaceNode([options = m_options] {
        Result<std::unique_ptr<Node>> made = Node::lead(options);
        if (made) {
            (*made)->invite();
        }
        return made;
    });
}

void NodeSession::join(const QString& code, const QString& address)
{
    assert(QThread::currentThread() == thread());
    replaceNode(std::bind_front(&Node::join, m_options, code.toStdString(), address.toStdString()));
}

void NodeSession::leave()
{
    assert(QThread::currentThread() == thread());
    replaceNode([folder = m_options.folder] {
        forgetNodes(folder);
        return std::unique_ptr<Node>();
    });
}

void NodeSession::returnToPcs()
{
    const std::optional<RememberedNodes> known = rememberedNodes(m_options.folder);
    // The names include this PC's own, so with a single name there is no other PC to return to.
    if (!known || known->names.size() < 2) {
        return;
    }
    if (known->isLeader()) {
        replaceNode(std::bind_front(&Node::lead, m_options));
    } else {
        // Without a code, the PC returns to the leader that it remembers.
        join({}, {});
    }
}

void NodeSession::remove(const std::string& name)
{
    m_job.start([this, name, folder = m_options.folder] {
        // This changes only the file of members, which the running node watches. The next poll() shows the outcome.
        const Result<void> removed = removeNode(name, folder);
        return [this, removed] { m_failure = removed ? QString() : engineText(removed.error()); };
    });
}

void NodeSession::goOnWithout(const std::string& site)
{
    m_job.start([this, site, node = m_node] {
        const Result<void> leftOut = node->goOnWithout(site);
        return [this, leftOut] { m_failure = leftOut ? QString() : engineText(leftOut.error()); };
    });
}

void NodeSession::tryAgain()
{
    if (m_node) {
        m_node->tryAgain();
    }
}

void NodeSession::consentAgain()
{
    if (m_node) {
        m_node->consentAgain();
    }
}

void NodeSession::setProgress(std::optional<double> share)
{
    if (m_node) {
        m_node->setProgress(share);
    }
}

void NodeSession::replaceNode(const Factory& make)
{
    if (m_job.isBusy()) {
        return;
    }
    // The old node has to be destroyed in the background, before the new one takes its folder and port. The task may
    // be copied, so its copies share a single reference to that node.
    const auto old = std::make_shared<std::shared_ptr<Node>>(m_node);
    setNode(nullptr, {});
    m_job.start([this, make, old] {
        old->reset();
        Result<std::unique_ptr<Node>> made = make();
        std::shared_ptr<Node> node;
        Error failure;
        if (made) {
            node = std::move(*made);
        } else {
            failure = made.error();
        }
        return std::bind_front(&NodeSession::setNode, this, std::move(node), failure);
    });
}

void NodeSession::setNode(const std::shared_ptr<Node>& node, const Error& failure)
{
    m_node = node;
    m_failure = engineText(failure);
    Q_EMIT nodeChanged();
    poll();
}

void NodeSession::poll()
{
    m_status = m_node ? m_node->status() : NodeStatus();
    if (m_node) {
        m_timer.start();
    }
    Q_EMIT changed();
}

}  // namespace gossip::ui
