// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/fragments.h"

#include <numeric>
#include <utility>

namespace gossip {

std::size_t FragmentInbox::store(const ModelMessage& message)
{
    const std::span<const float> values = message.values();
    BySender& part = m_parts[message.offset];
    std::erase_if(part, [&](const auto& other) { return other.second.values.size() != values.size(); });
    if (Fragment& kept = part[message.from]; message.round >= kept.round) {  // Otherwise the message is outdated.
        kept = {{values.begin(), values.end()}, message.round, message.tag, message.senderStep};
    }
    return part.size();
}

FragmentInbox::BySender FragmentInbox::take(std::size_t offset)
{
    const auto found = m_parts.extract(offset);
    return found ? std::move(found.mapped()) : BySender();
}

std::map<std::size_t, FragmentInbox::BySender> FragmentInbox::takeAll()
{
    return std::exchange(m_parts, {});
}

int FragmentInbox::size() const
{
    return std::accumulate(m_parts.begin(), m_parts.end(), 0,
                           [](int sum, const auto& part) { return sum + int(part.second.size()); });
}

void FragmentInbox::serialize(Archive& archive, int nodes)
{
    const std::size_t length = archive.arrayPool().arraySize();
    const auto serializeFragment = [&](std::size_t& offset, int& from, Fragment& fragment) {
        archive.bounded(offset, 0, length);
        archive.bounded(from, 0, nodes - 1);
        archive(fragment.values, fragment.round, fragment.tag, fragment.senderStep);
    };
    // The nested maps are stored as one flat list, so each direction has its own loop.
    std::size_t left = archive.count(std::size_t(size()));
    if (!archive.isLoading()) {
        for (auto& [key, part] : m_parts) {
            for (auto& [sender, fragment] : part) {
                std::size_t offset = key;
                int from = sender;
                serializeFragment(offset, from, fragment);
            }
        }
        return;
    }
    for (; left > 0 && !archive.failed(); --left) {
        std::size_t offset = 0;
        int from = 0;
        Fragment fragment;
        serializeFragment(offset, from, fragment);
        BySender& part = m_parts[offset];
        const std::size_t count = fragment.values.size();
        archive.require(offset + count <= length && (part.empty() || part.begin()->second.values.size() == count));
        part[from] = std::move(fragment);
    }
}

}  // namespace gossip
