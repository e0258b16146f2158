// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/enum_names.h"

#include <nlohmann/json.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace gossip {

/// Writes or reads one JSON object of a file that the program itself produces, so that a single function lists the
/// fields for both directions:
///
///     void transferFields(JsonArchive& json, Transfer& transfer)
///     {
///         json.field("seconds", transfer.seconds);
///         json.field("bytes", transfer.bytes);
///     }
///
/// The input is untrusted. A field that is missing or invalid keeps its value, a list loses its invalid entries, and
/// invalidKey() names the first such field. Integers must not be negative. Not thread-safe.
class JsonArchive {
public:
    using Output = nlohmann::ordered_json;
    using Input = nlohmann::json;  ///< Sorted, because parsing an ordered object takes quadratic time.

    struct NoFields {};  ///< Stands for the list of fields of a value that is not an object.

    /// Creates an archive that writes.
    JsonArchive() = default;
    /// Creates an archive that reads \p input, which must outlive it.
    explicit JsonArchive(const Input& input) : m_input(&input) {}

    [[nodiscard]] bool isReading() const { return m_input != nullptr; }
    [[nodiscard]] const Output& output() const { return m_output; }
    /// Returns the first key that could not be read or failed require(), or an empty string if there is none.
    [[nodiscard]] const std::string& invalidKey() const { return m_invalidKey; }

    /// Writes or reads a number, boolean, string, enumerator or object, or an optional or a vector of these. For an
    /// object, \p fields is the function that lists its fields.
    template <class T, class Fields = NoFields>
    void field(const char* key, T& value, const Fields& fields = {})
    {
        if (isReading()) {
            require(key, decode(input(key), value, fields));
        } else {
            m_output[key] = encode(value, fields);
        }
    }

    /// Like field(), but the key may be missing or null. An unset optional and an empty list are not written.
    template <class T, class Fields = NoFields>
    void optionalField(const char* key, T& value, const Fields& fields = {})
    {
        if (isReading()) {
            if (!input(key).is_null()) {
                field(key, value, fields);
            }
            return;
        }
        Output json = encode(value, fields);
        // For the JSON library, null and a list or object without entries are empty, but no string is.
        if (!json.empty() || std::is_arithmetic_v<T>) {
            m_output[key] = std::move(json);
        }
    }

    /// Writes a value that the program does not read back. If \p value is a function, it is called only for writing.
    template <class T>
    void derived(const char* key, T value)
    {
        if (isReading()) {
            return;
        }
        if constexpr (std::is_invocable_v<T>) {
            derived(key, value());
        } else {
            m_output[key] = encode(value, NoFields());
        }
    }

    /// Marks \p key as invalid unless \p condition holds.
    void require(const char* key, bool condition)
    {
        if (!condition && m_invalidKey.empty()) {
            m_invalidKey = key;
        }
    }

    /// Returns the unchecked value of \p key, or null if it is missing. The archive must be reading.
    [[nodiscard]] const Input& input(const char* key) const
    {
        static const Input kNull;
        const auto found = m_input->find(key);
        return found != m_input->end() ? *found : kNull;
    }

private:
    static constexpr std::size_t kMaxStringBytes = 16'384;

    template <class T, class Fields>
    static Output encode(T& value, const Fields& fields)
    {
        if constexpr (!std::is_same_v<Fields, NoFields>) {
            JsonArchive object;
            fields(object, value);
            return object.m_output;
        } else if constexpr (std::is_enum_v<T>) {
            return nameOf(value);
        } else {
            return value;
        }
    }

    template <class T, class Fields>
    static Output encode(std::optional<T>& value, const Fields& fields)
    {
        return value ? encode(*value, fields) : Output();
    }

    template <class T, class Fields>
    static Output encode(std::vector<T>& values, const Fields& fields)
    {
        Output list = Output::array();
        for (T& value : values) {
            list.push_back(encode(value, fields));
        }
        return list;
    }

    template <class T>
    static bool hasType(const Input& json)
    {
        if constexpr (std::is_same_v<T, std::string>) {
            return json.is_string() && json.get_ref<const std::string&>().size() <= kMaxStringBytes;
        } else if constexpr (std::is_same_v<T, bool>) {
            return json.is_boolean();
        } else if constexpr (std::is_integral_v<T>) {
            return json.is_number_unsigned() && std::in_range<T>(json.get<std::uint64_t>());
        } else {
            return json.is_number();
        }
    }

    /// The overloads of decode() read \p json into \p value, and return false if any part of it is invalid.
    template <class T, class Fields>
    static bool decode(const Input& json, T& value, const Fields& fields)
    {
        if constexpr (!std::is_same_v<Fields, NoFields>) {
            JsonArchive object(json);
            fields(object, value);
            return json.is_object() && object.m_invalidKey.empty();
        } else if constexpr (std::is_enum_v<T>) {
            if (!json.is_string()) {
                return false;
            }
            const std::optional<T> named = enumFromName<T>(json.get<std::string>());
            if (named) {
                value = *named;
            }
            return named.has_value();
        } else {
            if (!hasType<T>(json)) {
                return false;
            }
            value = json.get<T>();
            return true;
        }
    }

    template <class T, class Fields>
    static bool decode(const Input& json, std::optional<T>& value, const Fields& fields)
    {
        if (json.is_null()) {
            return true;
        }
        T read{};
        if (!decode(json, read, fields)) {
            return false;
        }
        value = std::move(read);
        return true;
    }

    template <class T, class Fields>
    static bool decode(const Input& json, std::vector<T>& values, const Fields& fields)
    {
        if (!json.is_array()) {
            return false;
        }
        values.clear();
        for (const Input& entry : json) {
            T read{};
            if (decode(entry, read, fields)) {
                values.push_back(std::move(read));
            }
        }
        return values.size() == json.size();
    }

    const Input* m_input = nullptr;
    Output m_output = Output::object();
    std::string m_invalidKey;
};

}  // namespace gossip
