// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <algorithm>
#include <memory>
#include <vector>

/// Checkpoint helpers for state that several protocols share.
namespace gossip {

/// Saves or loads a membership that may be null.
inline void serializeMembership(Archive& archive, std::shared_ptr<const Membership>& members, int nodes)
{
    const bool hasMembers = archive.flag(members != nullptr);
    if (archive.isLoading()) {
        members = hasMembers ? std::make_shared<Membership>() : nullptr;
    }
    if (members) {
        const_cast<Membership&>(*members).serialize(archive, nodes);  // Saving only reads, and a loaded one is new.
    }
}

/// Saves or loads the payload of an encoded message, which is never null.
inline void serializeCode(Archive& archive, std::shared_ptr<const std::string>& code)
{
    std::string bytes = archive.isLoading() ? std::string() : *code;
    archive(bytes);
    if (archive.isLoading()) {
        code = std::make_shared<const std::string>(std::move(bytes));
    }
}

inline void serializeMessages(Archive& archive, std::vector<ModelMessage>& messages, int nodes)
{
    archive.sequence(messages, [&](ModelMessage& message) { message.serialize(archive, nodes); });
}

/// Like serializeMessages(), but loading fails if a message carries no values.
inline void serializeMessagesWithValues(Archive& archive, std::vector<ModelMessage>& messages, int nodes)
{
    serializeMessages(archive, messages, nodes);
    archive.require(std::ranges::all_of(messages, [](const ModelMessage& m) { return m.parameters != nullptr; }));
}

}  // namespace gossip
