// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/message.h"

#include <cstddef>
#include <cstdint>
#include <span>

namespace gossip {

/// A Message on its way, with what the router and the links need to deliver it. Protocols never see these fields.
struct RoutedMessage : Message {
    using Message::code, Message::count, Message::offset, Message::parameters;

    MergePolicy mergePolicy = MergePolicy::never;
    std::uint32_t attempts = 0;
    std::size_t payloadBytes = 0;  ///< Size on the wire without the header.
    /// The sender's crash count; pending retransmissions are dropped when it crashes.
    std::uint64_t senderIncarnation = 0;
    std::uint64_t id = 0;    ///< Assigned at each transmission attempt.
    double sentS = 0.0;      ///< Time of the latest attempt [s].
    double deadlineS = 0.0;  ///< No retransmission after this time [s]; 0 means no deadline.

    /// Returns the values that the message carries, or an empty span.
    [[nodiscard]] std::span<const float> values() const
    {
        return parameters ? rawValues().first(count) : std::span<float>();
    }
    /// Merges another message of the same kind and sender into this one, according to `mergePolicy`.
    void merge(const RoutedMessage& other) { Message::merge(other, mergePolicy); }

    void serialize(Archive& archive)
    {
        Message::serialize(archive);
        archive.enumeration(mergePolicy, MergePolicy::bySum);
        archive(payloadBytes, senderIncarnation, id, attempts);
        archive.seconds(sentS, deadlineS);
    }
};

}  // namespace gossip
