// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/simple_values.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// Describes once how a value appears in a JSON document, for both reading and writing. The formats of lists and
/// objects are composed from those of their entries, such as `listOf(numberIn<double>(0, 1), 100)`.
namespace gossip {

/// Returns the value with which a key is left out of the document. No JSON text can produce it. The library's
/// "discarded" value would not do, because it is neither equal nor unequal to anything.
inline Json omitted()
{
    return Json::binary({});
}

/// Converts a value as the JSON library does by default.
template <class T>
Json plainJson(const T& value)
{
    return Json(value);
}

/// The pair of functions that read and write a value of type \p T.
template <class T>
struct ValueFormat {
    /// Validates a value. Error messages start with `path`.
    std::function<Result<T>(const Json& json, const std::string& path)> read;
    /// Writes invalid values too, so that reading them back reports the error.
    std::function<Json(const T&)> write = plainJson<T>;

    /// Adds a rule, which receives a value that was read and its path.
    [[nodiscard]] ValueFormat checkedBy(std::function<Result<void>(const T&, const std::string&)> rule) const
    {
        const auto readAndCheck = [inner = read, rule](const Json& json, const std::string& path) -> Result<T> {
            Result<T> value = inner(json, path);
            GOSSIP_TRY(value);
            GOSSIP_TRY(rule(*value, path));
            return value;
        };
        return {readAndCheck, write};
    }

    /// Refuses an empty value with \p message, in which %1 is the path.
    [[nodiscard]] ValueFormat nonEmpty(const char* message) const
    {
        return checkedBy([message](const T& value, const std::string& path) -> Result<void> {
            if (value.empty()) {
                return error(message, {path});
            }
            return {};
        });
    }

    /// Leaves the key out of the document if its value is empty.
    [[nodiscard]] ValueFormat omittedIfEmpty() const
    {
        return {read, [inner = write](const T& value) { return value.empty() ? omitted() : inner(value); }};
    }

    /// Leaves the key out of the document if its value is \p usual.
    [[nodiscard]] ValueFormat omittedAt(const T& usual) const
    {
        return {read, [inner = write, usual](const T& value) { return value == usual ? omitted() : inner(value); }};
    }
};

/// A number or an integer within [minimum, maximum], or a boolean.
template <class T>
ValueFormat<T> numberIn(double minimum, double maximum)
{
    return {[=](const Json& json, const std::string& path) -> Result<T> {
        if constexpr (std::is_same_v<T, bool>) {
            return readBoolean(json, path);
        } else if constexpr (std::is_integral_v<T>) {
            GOSSIP_TRY_ASSIGN(const std::int64_t number, readInteger(json, path, minimum, maximum));
            return static_cast<T>(number);
        } else {
            GOSSIP_TRY_ASSIGN(const double number, readNumber(json, path, minimum, maximum));
            return static_cast<T>(number);
        }
    }};
}

/// A text of \p minimum to \p maximum characters; see readText().
inline ValueFormat<std::string> textOf(std::size_t minimum, std::size_t maximum, LineMode lines = LineMode::singleLine)
{
    return {[=](const Json& json, const std::string& path) { return readText(json, path, minimum, maximum, lines); }};
}

/// An enumerator that is written by name. \p rows is a table of structs with the members `kind` and `name`.
template <class Row, class Kind = decltype(Row::kind)>
ValueFormat<Kind> kindFrom(const std::vector<Row>& rows)
{
    std::vector<Kind> kinds;
    std::vector<std::string> names;
    for (const Row& row : rows) {
        kinds.push_back(row.kind);
        names.emplace_back(row.name);
    }
    const auto read = [kinds, names](const Json& json, const std::string& path) -> Result<Kind> {
        GOSSIP_TRY_ASSIGN(const std::size_t index, readChoice(json, path, names));
        return kinds[index];
    };
    const auto write = [kinds, names](const Kind& kind) {
        const auto index = std::size_t(std::ranges::find(kinds, kind) - kinds.begin());
        return Json(names.at(index));
    };
    return {read, write};
}

/// An enumerator that has EnumNames.
template <class E>
ValueFormat<E> enumOf()
{
    const auto read = [](const Json& json, const std::string& path) -> Result<E> {
        GOSSIP_TRY_ASSIGN(const std::size_t index, readChoice(json, path, allEnumNames<E>()));
        return EnumNames<E>::kAll[index].first;
    };
    const auto write = [](const E& value) { return Json(nameOf(value)); };
    return {read, write};
}

/// A value whose key is left out if it is unset.
template <class T>
ValueFormat<std::optional<T>> optionalOf(const ValueFormat<T>& format)
{
    const auto read = [format](const Json& json, const std::string& path) -> Result<std::optional<T>> {
        GOSSIP_TRY_ASSIGN(const T value, format.read(json, path));
        return std::optional(value);
    };
    const auto write = [format](const std::optional<T>& value) { return value ? format.write(*value) : omitted(); };
    return {read, write};
}

/// A list of at most \p maxSize entries.
template <class T>
ValueFormat<std::vector<T>> listOf(const ValueFormat<T>& entry, std::size_t maxSize)
{
    const auto read = [entry, maxSize](const Json& json, const std::string& path) -> Result<std::vector<T>> {
        GOSSIP_TRY(requireList(json, path, maxSize));
        std::vector<T> values;
        for (const Json& each : json) {
            GOSSIP_TRY_ASSIGN(T value, entry.read(each, pathTo(path, values.size())));
            values.push_back(std::move(value));
        }
        return values;
    };
    const auto write = [entry](const std::vector<T>& values) {
        Json json = Json::array();
        for (const T& value : values) {
            json.push_back(entry.write(value));
        }
        return json;
    };
    return {read, write};
}

/// Like listOf(), but no entry may appear twice.
template <class T>
ValueFormat<std::vector<T>> distinctListOf(const ValueFormat<T>& entry, std::size_t maxSize)
{
    const auto requireDistinct = [entry](const std::vector<T>& values, const std::string& path) -> Result<void> {
        std::set<T> seen;
        for (std::size_t i = 0; i < values.size(); ++i) {
            const bool isNew = seen.insert(values[i]).second;
            if (!isNew) {
                return listedTwice(pathTo(path, i), entry.write(values[i]));
            }
        }
        return {};
    };
    return listOf(entry, maxSize).checkedBy(requireDistinct);
}

/// An object whose keys are names that the user chooses. \p Map is a std::map or a vector of pairs.
template <class Map, class T>
ValueFormat<Map> mapOf(const ValueFormat<T>& entry, std::size_t maxNameLength)
{
    const auto read = [entry, maxNameLength](const Json& json, const std::string& path) -> Result<Map> {
        GOSSIP_TRY(requireObject(json, path));
        constexpr std::size_t kShownNameLength = 100;
        Map values;
        for (const auto& [name, each] : json.items()) {
            const std::string where = pathTo(path, truncateForDisplay(name, kShownNameLength));
            GOSSIP_TRY(readText(name, where, 1, maxNameLength));
            GOSSIP_TRY_ASSIGN(T value, entry.read(each, where));
            values.insert(values.end(), typename Map::value_type(name, std::move(value)));
        }
        return values;
    };
    const auto write = [entry](const Map& values) {
        Json json = Json::object();
        for (const auto& [name, value] : values) {
            json[name] = entry.write(value);
        }
        return json;
    };
    return {read, write};
}

/// One key of an object that stands for a \p Struct.
template <class Struct>
struct ObjectField {
    /// \tparam Owner  Struct, or one of its bases.
    template <class T, class Owner>
    ObjectField(std::string name, T Owner::*member, const ValueFormat<T>& format)
        : key(std::move(name)),
          read([member, format](const Json& json, const std::string& path, Struct& object) -> Result<void> {
              GOSSIP_TRY_ASSIGN(T value, format.read(json, path));
              object.*member = std::move(value);
              return {};
          }),
          write([member, format](const Struct& object) { return format.write(object.*member); })
    {}

    std::string key;
    std::function<Result<void>(const Json&, const std::string&, Struct&)> read;
    std::function<Json(const Struct&)> write;
};

template <class Struct>
using ObjectFields = std::vector<ObjectField<Struct>>;

/// Reads those of \p fields that \p json has into \p object. Any other key is an error.
template <class Struct>
Result<void> readFields(const ObjectFields<Struct>& fields, const Json& json, const std::string& path, Struct& object)
{
    std::vector<std::string> known;
    for (const ObjectField<Struct>& field : fields) {
        known.push_back(field.key);
    }
    GOSSIP_TRY(requireObject(json, path, known));
    for (const ObjectField<Struct>& field : fields) {
        if (json.contains(field.key)) {
            GOSSIP_TRY(field.read(json[field.key], pathTo(path, field.key), object));
        }
    }
    return {};
}

/// Returns a JSON object with the \p fields of \p object, except those that are omitted().
template <class Struct>
Json writeFields(const ObjectFields<Struct>& fields, const Struct& object)
{
    Json json = Json::object();
    for (const ObjectField<Struct>& field : fields) {
        Json value = field.write(object);
        if (value != omitted()) {
            json[field.key] = std::move(value);
        }
    }
    return json;
}

}  // namespace gossip
