// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <type_traits>

namespace gossip {

class MessageHeader;

/// The type-erased operations on one of the structs that a MessageHeader can hold. Its address identifies the type.
struct HeaderType {
    void (*serialize)(MessageHeader& header, Archive& archive);
    void (*merge)(MessageHeader& header, const MessageHeader& other);
};

/// The protocol's own fields of a message. It holds nothing, or a small struct that the protocol defines
/// and lists in Protocol::Headers:
///
///     struct Header {
///         std::uint32_t round = 0;
///         int origin = 0;
///         void serialize(Archive& archive)
///         {
///             archive(round);
///             archive.replica(origin);
///         }
///     };
///     using Headers = HeaderTypes<Header>;
///
///     worker.send({.to = peer, .values = worker.parameters(), .header = Header{m_round, worker.id()}});
///     const auto [round, origin] = message.header.as<Header>();
///
/// Headers from other PCs and from checkpoints are loaded by the struct's serialize(), so a protocol never sees one
/// that is outside the bounds given there. If two messages are merged (see MergePolicy), the first keeps its header,
/// unless the struct has a function `void merge(const Header& other)`.
///
/// The struct is stored in place, without an allocation. On the modeled network it is part of kHeaderBytes.
class MessageHeader {
public:
    static constexpr std::size_t kMaxBytes = 40;

    MessageHeader() = default;
    template <class Header>
    MessageHeader(const Header& header)  // NOLINT(google-explicit-constructor)
        : m_type(&kTypeOf<Header>)
    {
        static_assert(std::is_trivially_copyable_v<Header> && sizeof(Header) <= kMaxBytes,
                      "A header is a struct of a few numbers.");
        std::memcpy(m_bytes.data(), &header, sizeof(Header));
    }

    template <class Header>
    [[nodiscard]] bool is() const
    {
        return m_type == &kTypeOf<Header>;
    }
    /// Returns the struct, or a default one if this header holds nothing or a struct of another type.
    template <class Header>
    [[nodiscard]] Header as() const
    {
        Header header;
        if (is<Header>()) {
            std::memcpy(static_cast<void*>(&header), m_bytes.data(), sizeof(Header));
        }
        return header;
    }
    /// Returns null if this header holds nothing.
    [[nodiscard]] const HeaderType* type() const { return m_type; }

    /// Calls the struct's merge(), if it has one.
    void merge(const MessageHeader& other);
    /// The struct must be among the archive's header types.
    void serialize(Archive& archive);

private:
    template <class Header>
    static void serializeAs(MessageHeader& header, Archive& archive)
    {
        Header typed = header.as<Header>();
        typed.serialize(archive);
        if (archive.isLoading()) {
            header = typed;
        }
    }
    template <class Header>
    static void mergeAs([[maybe_unused]] MessageHeader& header, [[maybe_unused]] const MessageHeader& other)
    {
        if constexpr (requires { &Header::merge; }) {
            Header typed = header.as<Header>();
            typed.merge(other.as<Header>());
            header = typed;
        }
    }
    template <class Header>
    static constexpr HeaderType kTypeOf{serializeAs<Header>, mergeAs<Header>};

    template <class... Headers>
    friend struct HeaderTypes;

    const HeaderType* m_type = nullptr;
    std::array<std::byte, kMaxBytes> m_bytes{};
};

/// Lists the structs that the messages of one protocol can have as their header.
template <class... Headers>
struct HeaderTypes {
    static constexpr std::array<const HeaderType*, sizeof...(Headers)> kAll{&MessageHeader::kTypeOf<Headers>...};
};

/// The header of a protocol with several kinds of message, each of which belongs to a numbered round.
/// \tparam kLastKind  The last enumerator of the protocol's kinds.
template <auto kLastKind>
struct RoundHeader {
    decltype(kLastKind) kind = {};
    std::uint32_t round = 0;

    void merge(const RoundHeader& other) { round = std::max(round, other.round); }
    void serialize(Archive& archive)
    {
        archive.enumeration(kind, kLastKind);
        archive(round);
    }
};

}  // namespace gossip
