// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/value_format.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/scenario/fields.h"

#include <functional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// The table of all scenario keys. It is the single source for parsing, defaults, validation, serialization and the
/// forms of the UI.
namespace gossip::scenario {

/// An inclusive range of values. For a text key it limits the length in characters.
struct Range {
    double minimum;
    double maximum;
};

/// One entry of the key table: the description of a scenario key and the functions that read and write it.
struct Key {
    FieldInfo info;
    bool isScalar = true;  ///< False for a list or object, which has its own reader.
    /// Returns the valid range given the scenario's other keys. Set only if that range can be narrower than the one in
    /// `info`.
    std::function<Range(const Scenario&)> effectiveRange = {};
    /// Returns the key's value. A discarded value means that the key is omitted from the document.
    std::function<Json(const Scenario&)> write;
    /// Validates a value and stores it in the scenario. The keys that it depends on must come earlier in the table.
    std::function<Result<void>(const Json&, Scenario&)> read;
};

using Keys = std::vector<Key>;

/// Returns all keys in document order.
const Keys& keys();
const Key* findKey(std::string_view path);

// Each of these functions appends the keys of one part of the document to the table.
void addRunKeys(Keys& keys);  ///< From schema_version to workload_options.
void addDatasetKeys(Keys& keys);
void addImportKeys(Keys& keys);   ///< dataset.import, split, classes, scaling
void addSurfaceKeys(Keys& keys);  ///< dataset.surface
void addModelKeys(Keys& keys);
void addTrainingKeys(Keys& keys);
void addWorkersKeys(Keys& keys);
void addCommunicationKeys(Keys& keys);  ///< protocol, topology, network
void addNodesKeys(Keys& keys);
void addTimeKeys(Keys& keys);  ///< faults, clock, stop, recording, evaluation

/// The label, help text and unit that a form shows for a key.
struct KeyTexts {
    std::string label;
    std::string help;
    std::string unit = {};
};

/// Creates a key for a list or object that has its own writer and reader.
Key compoundKey(const std::string& path, std::function<Json(const Scenario&)> write,
                std::function<Result<void>(const Json&, Scenario&)> read);

/// Creates a key whose format depends on earlier keys. \p formatFor returns the ValueFormat for a scenario, and
/// \p member a reference to the key's field in it.
template <class FormatFor, class Member>
Key dependentKey(const std::string& path, FormatFor formatFor, Member member)
{
    const auto write = [=](const Scenario& scenario) { return formatFor(scenario).write(member(scenario)); };
    const auto read = [=](const Json& json, Scenario& scenario) -> Result<void> {
        auto value = formatFor(scenario).read(json, path);
        GOSSIP_TRY(value);
        member(scenario) = std::move(*value);
        return {};
    };
    return compoundKey(path, write, read);
}

/// Creates a key that forms do not offer. \p member returns a reference to the key's field in a scenario.
template <class T, class Member>
Key formatKey(const std::string& path, const ValueFormat<T>& format, Member member)
{
    const auto formatFor = [format](const Scenario&) -> const ValueFormat<T>& { return format; };
    return dependentKey(path, formatFor, member);
}

/// Makes \p key one that forms offer.
Key asScalarKey(Key key, FieldInfo::Type type, Range range, KeyTexts texts);

/// Creates a key for a numeric or boolean field.
template <class Member>
Key valueKey(const std::string& path, Range range, KeyTexts texts, Member member)
{
    using Value = std::remove_cvref_t<decltype(member(std::declval<Scenario&>()))>;
    using Type = FieldInfo::Type;
    constexpr Type kType = std::is_same_v<Value, bool> ? Type::boolean
                           : std::is_integral_v<Value> ? Type::integer
                                                       : Type::number;
    return asScalarKey(formatKey(path, numberIn<Value>(range.minimum, range.maximum), member), kType, range,
                       std::move(texts));
}

/// Creates a key for a string field whose length in characters must lie within \p length.
template <class Member>
Key textKey(const std::string& path, Range length, KeyTexts texts, Member member)
{
    const ValueFormat<std::string> format = textOf(std::size_t(length.minimum), std::size_t(length.maximum));
    return asScalarKey(formatKey(path, format, member), FieldInfo::Type::text, length, std::move(texts));
}

/// Returns the ids of a catalog's entries.
template <class Info>
std::vector<std::string> idsOf(const std::vector<Info>& catalog)
{
    std::vector<std::string> ids;
    for (const Info& info : catalog) {
        ids.push_back(info.id);
    }
    return ids;
}

/// Creates a key whose value is one of the strings in \p choices. \p get returns the current string and \p set stores a
/// validated one.
Key stringChoiceKey(const std::string& path, std::vector<std::string> choices, KeyTexts texts,
                    std::function<std::string(const Scenario&)> get,
                    std::function<void(Scenario&, const std::string&)> set);

/// Creates a key for an enum field. Its choices are the names of the enumerators.
template <class Member>
Key enumKey(const std::string& path, KeyTexts texts, Member member)
{
    using Value = std::remove_cvref_t<decltype(member(std::declval<Scenario&>()))>;
    return stringChoiceKey(
        path, allEnumNames<Value>(), std::move(texts),
        [member](const Scenario& scenario) { return nameOf(member(scenario)); },
        [member](Scenario& scenario, const std::string& name) { member(scenario) = *enumFromName<Value>(name); });
}

/// Lets forms offer the compound key \p key as one line of text.
Key asOneLineKey(Key key, FieldInfo::Entry entry, KeyTexts texts);
/// Marks a text key as the path of a file or folder.
Key asFilePathKey(Key key);

/// Marks a compound key as a list of names, so that the names need no quotation marks in an override.
Key asNameList(Key list);

}  // namespace gossip::scenario
