// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/live_views.h"

#include <utility>

namespace gossip::remote {

bool LiveViews::addUnsent(std::string view)
{
    if (view.size() > kMaxViewBytes) {
        return false;
    }
    m_unsent.push_back(std::make_shared<const std::string>(std::move(view)));
    return true;
}

void LiveViews::sendUnsent(transport::Wire& wire, const CommandLog* log, const NodeTable& table,
                           const std::string& ownKey)
{
    const std::vector<MessageBody> views = std::exchange(m_unsent, {});
    if (log == nullptr) {
        return;
    }
    for (const MessageBody& view : views) {
        for (const auto& [name, node] : table.byName()) {
            if (node.run == log->run.id && node.peer.key != ownKey) {
                sendUnlessLagging(wire, node, view);
            }
        }
    }
}

void LiveViews::sendUnlessLagging(transport::Wire& wire, const NodeTable::Entry& node, const MessageBody& view)
{
    constexpr std::size_t kMaxViewsInTransit = 2;
    auto& inTransit = m_inTransit[node.peer.name];
    std::erase_if(inTransit, [](const auto& each) { return each.expired(); });
    if (inTransit.size() >= kMaxViewsInTransit) {
        return;
    }
    // All receivers share the bytes of a view. Each gets an owner of its own, which only the wire keeps alive.
    const auto owner = std::make_shared<const MessageBody>(view);
    inTransit.push_back(owner);
    MessageSender{wire, node.run}.send(node.peer.process, ShownView(), transport::Lane::bulk,
                                       MessageBody(owner, view.get()));
}

void LiveViews::addReceived(MessageBody view)
{
    constexpr std::size_t kMaxKeptViews = 8;
    m_received.push_back(std::move(view));
    if (m_received.size() > kMaxKeptViews) {
        m_received.pop_front();
    }
}

std::vector<std::string> LiveViews::takeReceived()
{
    std::vector<std::string> views;
    for (const MessageBody& view : m_received) {
        views.push_back(*view);
    }
    m_received.clear();
    return views;
}

}  // namespace gossip::remote
