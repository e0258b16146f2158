// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/protocols/protocol.h>

#include <set>
#include <vector>

/// Checkpoint helpers for state that several protocols share.
namespace gossip {

/// Saves an array that is either empty or of the parameters' size.
inline void saveFlat(StateWriter& out, const FlatArray& array)
{
    out.flag(!array.empty());
    out.floats(array);
}
inline void loadFlat(StateReader& in, ArrayPool& arrays, FlatArray& array)
{
    array.clear();
    if (in.flag()) {
        const ArrayPool::PooledArray loan = arrays.acquire();
        in.floats(*loan);
        array = *loan;
    }
}

/// Saves an array of any length, such as a fragment.
inline void saveSlice(StateWriter& out, std::span<const float> values)
{
    out.integer(std::uint64_t(values.size()));
    out.floats(values);
}
inline FlatArray loadSlice(StateReader& in)
{
    FlatArray values(in.count(sizeof(float)));
    in.floats(values);
    return values;
}

inline void saveWorkerNumbers(StateWriter& out, const std::set<int>& workers)
{
    out.integer(std::uint64_t(workers.size()));
    for (const int worker : workers) {
        out.integer(std::int32_t(worker));
    }
}
inline std::set<int> loadWorkerNumbers(StateReader& in, int count)
{
    std::set<int> workers;
    for (std::size_t left = in.count(sizeof(std::int32_t)); left > 0 && !in.failed(); --left) {
        workers.insert(in.integer<std::int32_t>(0, count - 1));
    }
    return workers;
}

inline void saveMembership(StateWriter& out, const std::shared_ptr<const Membership>& members)
{
    out.flag(members != nullptr);
    if (members) {
        members->save(out);
    }
}
inline std::shared_ptr<const Membership> loadMembership(StateReader& in, int nodes)
{
    if (!in.flag()) {
        return nullptr;
    }
    Membership loaded;
    loaded.load(in, nodes);
    return std::make_shared<const Membership>(std::move(loaded));
}

inline void saveMessages(StateWriter& out, const std::vector<ModelMessage>& messages)
{
    out.integer(std::uint64_t(messages.size()));
    for (const ModelMessage& message : messages) {
        message.save(out);
    }
}
inline void loadMessages(StateReader& in, ArrayPool& arrays, int nodes, std::vector<ModelMessage>& messages)
{
    messages.clear();
    for (std::size_t left = in.count(1); left > 0 && !in.failed(); --left) {
        messages.emplace_back().load(in, arrays, nodes);
    }
}

}  // namespace gossip
