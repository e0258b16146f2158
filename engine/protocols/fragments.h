// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

#include <map>

namespace gossip {

/// One of several nearly equal stretches of an array.
struct Stretch {
    std::size_t offset = 0;
    std::size_t count = 0;

    static Stretch of(std::size_t size, std::size_t number, std::size_t parts)
    {
        return {number * size / parts, (number + 1) * size / parts - number * size / parts};
    }
    template <class Value>
    [[nodiscard]] std::span<Value> in(std::span<Value> array) const
    {
        return array.subspan(offset, count);
    }
};

/// Parts of models that wait to be used: of each part the newest from each sender, in no more memory than they need.
class FragmentInbox {
public:
    struct Fragment {
        FlatArray values;
        std::uint32_t round = 0;  ///< these three as the message's
        std::uint32_t mark = 0;
        std::uint64_t senderStep = 0;
    };
    using BySender = std::map<int, Fragment>;  ///< all of one length

    /// \return how many senders' there are of that part
    std::size_t keep(const ModelMessage& message);
    [[nodiscard]] BySender take(std::size_t offset);
    [[nodiscard]] std::map<std::size_t, BySender> takeAll();  ///< by offset
    void clear() { m_parts.clear(); }
    [[nodiscard]] int size() const;

    void save(StateWriter& out) const;
    void load(StateReader& in, ArrayPool& arrays, int nodes);

private:
    std::map<std::size_t, BySender> m_parts;
};

}  // namespace gossip
