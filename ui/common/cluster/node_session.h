// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/remote/node/node.h"
#include "ui/common/background_job.h"

#include <QTimer>

namespace gossip::ui {

/// This PC as one of several. It owns the window's only Node, and has none until the PC invites, joins or returns.
///
/// Threading: GUI thread only. Nodes are created and destroyed in the background, because that can take seconds.
/// While that or remove() is under way, a request that needs to replace the node is silently dropped: join(), leave(),
/// returnToPcs(), and invite() on a PC that does not lead yet. During a replacement, node() is null.
class NodeSession : public QObject {
    Q_OBJECT
public:
    explicit NodeSession(QObject* parent = nullptr);

    [[nodiscard]] NodeOptions& options() { return m_options; }  ///< They apply to the next node.
    /// May be null. Keep a copy only within a background task, since the next node needs the folder and the port.
    [[nodiscard]] const std::shared_ptr<Node>& node() const { return m_node; }
    /// Returns true while this PC sends queries to find its leader.
    [[nodiscard]] bool isLookingForLeader() const
    {
        return m_node && !m_status.isLeader && !m_status.isConnected && !m_status.needsCode;
    }
    [[nodiscard]] const NodeStatus& status() const { return m_status; }  ///< It is empty without a node.
    [[nodiscard]] const QString& failure() const { return m_failure; }   ///< Of the latest request; may be empty.
    /// Returns true if this PC has consented to a study that is unfinished, even if its leader is away.
    [[nodiscard]] bool hasUnfinishedStudy() const { return m_node && m_node->hasUnfinishedStudy(); }

    void invite();                                           ///< Leads, if this PC does not yet, and makes a new code.
    void join(const QString& code, const QString& address);  ///< See Node::join().
    void leave();                                            ///< Also forgets the other PCs.
    void returnToPcs();                         ///< Leads or joins the PCs that this one remembers, if there are any.
    void remove(const std::string& name);       ///< See removeNode().
    void goOnWithout(const std::string& site);  ///< See Node::goOnWithout().
    void tryAgain();                            ///< See Node::tryAgain().
    void consentAgain();                        ///< See Node::consentAgain().
    void setProgress(std::optional<double> share);  ///< See Node::setProgress().

Q_SIGNALS:
    void nodeChanged();  ///< It is followed by changed().
    void changed();      ///< Is emitted several times a second while there is a node.

private:
    using Factory = std::function<Result<std::unique_ptr<Node>>()>;
    void replaceNode(const Factory& make);
    void setNode(const std::shared_ptr<Node>& node, const Error& failure);
    void poll();

    NodeOptions m_options{datasets::builtInSource()};
    std::shared_ptr<Node> m_node;
    NodeStatus m_status;
    QString m_failure;
    QTimer m_timer;
    BackgroundJob m_job;
};

}  // namespace gossip::ui
