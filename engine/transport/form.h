// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/state.h"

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

/// Values in the bounded, checked form of core/state.h. Beside numbers, texts and the standard's containers, a type
/// travels when it has `fieldsOf(value)`, which ties its members, or save() and load(); an enumeration needs
/// `lastOf(value)`. A double is finite.
namespace gossip::transport {

template <class T>
void put(StateWriter& out, const T& value)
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
        put(out, fieldsOf(const_cast<T&>(value)));  // only read
    } else if constexpr (requires { value.save(out); }) {
        value.save(out);
    } else if constexpr (requires { value.has_value(); }) {
        out.flag(value.has_value());
        if (value) {
            put(out, *value);
        }
    } else if constexpr (requires { value.index(); }) {
        out.integer(std::uint8_t(value.index()));
        std::visit([&out](const auto& held) { put(out, held); }, value);
    } else if constexpr (requires { value.size(); }) {
        out.integer(std::uint64_t(value.size()));
        for (const auto& each : value) {
            put(out, each);
        }
    } else {
        std::apply([&](const auto&... field) { (put(out, field), ...); }, value);
    }
}

template <class T>
void take(StateReader& in, T& value);

template <class... Kinds>
void takeOneOf(StateReader& in, std::variant<Kinds...>& value)
{
    int left = in.integer<std::uint8_t>(0, sizeof...(Kinds) - 1);
    ((left-- == 0 ? take(in, value.template emplace<Kinds>()) : void()), ...);
}

template <class T>
void take(StateReader& in, T& value)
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
        take(in, fields);
    } else if constexpr (requires { value.load(in); }) {
        value.load(in);
    } else if constexpr (requires { value.has_value(); }) {
        if (in.flag()) {
            take(in, value.emplace());
        }
    } else if constexpr (requires { value.index(); }) {
        takeOneOf(in, value);
    } else if constexpr (requires { value.size(); }) {
        for (std::size_t left = in.count(1); left > 0 && !in.failed(); --left) {
            if constexpr (requires { value.emplace_back(); }) {
                take(in, value.emplace_back());
            } else {
                typename T::key_type key{};
                take(in, key);
                take(in, value[key]);
            }
        }
    } else {
        std::apply([&](auto&... field) { (take(in, field), ...); }, value);
    }
}

template <class T>
std::string bytesOf(const T& value)
{
    StateWriter out;
    put(out, value);
    return out.finish();
}

/// Empty: the bytes are not of such a value.
template <class T>
std::optional<T> valueIn(std::string_view bytes)
{
    StateReader in(bytes);
    T value{};
    take(in, value);
    return in.end() ? std::optional(std::move(value)) : std::nullopt;
}

}  // namespace gossip::transport
