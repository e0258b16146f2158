// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/common/fragments.h"

#include "protocols/common/checkpoint_helpers.h"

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

void FragmentInbox::save(StateWriter& out) const
{
    out.integer(std::uint64_t(size()));
    for (const auto& [offset, part] : m_parts) {
        for (const auto& [from, fragment] : part) {
            out.integer(std::uint64_t(offset));
            out.integer(std::int32_t(from));
            saveSlice(out, fragment.values);
            out.integer(fragment.round);
            out.integer(fragment.tag);
            out.integer(fragment.senderStep);
        }
    }
}

void FragmentInbox::load(StateReader& in, ArrayPool& arrays, int nodes)
{
    const std::size_t length = arrays.acquire()->size();
    for (std::size_t left = in.count(1); left > 0 && !in.failed(); --left) {
        const auto offset = in.integer<std::uint64_t>(0, length);
        const int from = in.integer<std::int32_t>(0, nodes - 1);
        Fragment fragment{loadSlice(in), in.integer<std::uint32_t>(), in.integer<std::uint32_t>(),
                          in.integer<std::uint64_t>()};
        BySender& part = m_parts[offset];
        const std::size_t count = fragment.values.size();
        if (offset + count > length || (!part.empty() && part.begin()->second.values.size() != count)) {
            in.fail();
            return clear();
        }
        part[from] = std::move(fragment);
    }
}

}  // namespace gossip
