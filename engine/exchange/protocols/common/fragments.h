// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <map>

namespace gossip {

/// A contiguous range of the parameter array.
struct ParameterSlice {
    std::size_t offset = 0;
    std::size_t count = 0;

    /// Returns slice \p number when \p size elements are split into \p parts nearly equal slices.
    static ParameterSlice of(std::size_t size, std::size_t number, std::size_t parts)
    {
        return {number * size / parts, (number + 1) * size / parts - number * size / parts};
    }
    /// Returns this slice of \p array.
    template <class Value>
    [[nodiscard]] std::span<Value> in(std::span<Value> array) const
    {
        return array.subspan(offset, count);
    }
};

/// Buffers received model fragments. For each fragment it keeps the newest version from each sender, and stores only
/// the fragment's values rather than a full array.
class FragmentInbox {
public:
    struct Fragment {
        FlatArray values;
        std::uint32_t round = 0;  ///< This and the next two fields are copied from the message.
        std::uint32_t tag = 0;
        std::uint64_t senderStep = 0;
    };
    using BySender = std::map<int, Fragment>;  ///< All fragments have the same length.

    /// Stores the message's values unless a newer version from the same sender is present.
    /// \return The number of senders from which this fragment is now stored.
    std::size_t store(const ModelMessage& message);
    [[nodiscard]] BySender take(std::size_t offset);
    [[nodiscard]] std::map<std::size_t, BySender> takeAll();  ///< Removes and returns all fragments, keyed by offset.
    void clear() { m_parts.clear(); }
    [[nodiscard]] int size() const;

    void serialize(Archive& archive, int nodes);

private:
    std::map<std::size_t, BySender> m_parts;
};

}  // namespace gossip
