// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/state_stream.h>

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

/// Serialization on top of the bounded, validated format of StateWriter and StateReader. Besides numbers, strings and
/// standard containers, a type is serializable if it has `fieldsOf(value)`, which ties its members, or the members
/// save() and load(). An enumeration needs `lastOf(value)`, which returns its last enumerator. Doubles must be finite.
namespace gossip::transport {

/// Appends \p value to \p out.
template <class T>
void serialize(StateWriter& out, const T& value)
{
    if constexpr (std::is_same_v<T, bool> || std::is_enum_v<T>) {
        out.integer(std::uint8_t(value));
    } else if constexpr (std::is_integral_v<T>) {
        out.integer(value);
    } else if constexpr (std::is_same_v<T, float>) {
        out.floats({&value, 1});
    } else if constexpr (std::is_same_v<T, double>) {
        out.number(value);
    } else if constexpr (std::is_same_v<T, std::string>) {
        out.text(value);
    } else if constexpr (requires(T & any) { fieldsOf(any); }) {
        serialize(out, fieldsOf(const_cast<T&>(value)));  // The fields are only read.
    } else if constexpr (requires { value.save(out); }) {
        value.save(out);
    } else if constexpr (requires { value.has_value(); }) {
        out.flag(value.has_value());
        if (value) {
            serialize(out, *value);
        }
    } else if constexpr (requires { value.index(); }) {
        out.integer(std::uint8_t(value.index()));
        std::visit([&out](const auto& held) { serialize(out, held); }, value);
    } else if constexpr (requires { value.size(); }) {
        out.integer(std::uint64_t(value.size()));
        for (const auto& each : value) {
            serialize(out, each);
        }
    } else {
        std::apply([&](const auto&... field) { (serialize(out, field), ...); }, value);
    }
}

/// Reads \p value from \p in. Errors are recorded in the reader.
template <class T>
void deserialize(StateReader& in, T& value);

template <class... Kinds>
void deserializeVariant(StateReader& in, std::variant<Kinds...>& value)
{
    int left = in.integer<std::uint8_t>(0, sizeof...(Kinds) - 1);
    ((left-- == 0 ? deserialize(in, value.template emplace<Kinds>()) : void()), ...);
}

template <class T>
void deserialize(StateReader& in, T& value)
{
    if constexpr (std::is_same_v<T, bool>) {
        value = in.flag();
    } else if constexpr (std::is_enum_v<T>) {
        value = T(in.integer<std::uint8_t>(0, std::uint8_t(lastOf(T()))));
    } else if constexpr (std::is_integral_v<T>) {
        value = in.integer<T>();
    } else if constexpr (std::is_same_v<T, float>) {
        in.floats({&value, 1});
    } else if constexpr (std::is_same_v<T, double>) {
        value = in.number(std::numeric_limits<double>::lowest(), std::numeric_limits<double>::max());
    } else if constexpr (std::is_same_v<T, std::string>) {
        value = in.text();
    } else if constexpr (requires { fieldsOf(value); }) {
        auto fields = fieldsOf(value);
        deserialize(in, fields);
    } else if constexpr (requires { value.load(in); }) {
        value.load(in);
    } else if constexpr (requires { value.has_value(); }) {
        if (in.flag()) {
            deserialize(in, value.emplace());
        }
    } else if constexpr (requires { value.index(); }) {
        deserializeVariant(in, value);
    } else if constexpr (requires { value.size(); }) {
        for (std::size_t left = in.count(1); left > 0 && !in.failed(); --left) {
            if constexpr (requires { value.emplace_back(); }) {
                deserialize(in, value.emplace_back());
            } else {
                typename T::key_type key{};
                deserialize(in, key);
                deserialize(in, value[key]);
            }
        }
    } else {
        std::apply([&](auto&... field) { (deserialize(in, field), ...); }, value);
    }
}

template <class T>
std::string toBytes(const T& value)
{
    StateWriter out;
    serialize(out, value);
    return out.finish();
}

/// Deserializes a T from \p bytes. Returns nullopt unless they are exactly one valid T.
template <class T>
std::optional<T> fromBytes(std::string_view bytes)
{
    StateReader in(bytes);
    T value{};
    deserialize(in, value);
    return in.end() ? std::optional(std::move(value)) : std::nullopt;
}

}  // namespace gossip::transport
