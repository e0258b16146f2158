// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "scenario/simple_values.h"
#include "spec/enum_names.h"

#include <gossip/scenario/fields.h>
#include <gossip/spec/scenario.h>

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
    bool isScalar = true;             ///< False for a list or object, which has its own reader.
    bool isOmittedAtDefault = false;  ///< True for a newer key, so that the scenarios of older runs stay equal.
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

/// Validates \p value against the key's own rules and stores it in \p scenario.
Result<void> readKey(const Key& key, const Json& value, Scenario& scenario);

// Each of these functions appends the keys of one part of the document to the table.
void addRunKeys(Keys& keys);  ///< From schema_version to workload_options.
void addDatasetKeys(Keys& keys);
void addImportKeys(Keys& keys);   ///< dataset.import, split, classes, scaling
void addSurfaceKeys(Keys& keys);  ///< dataset.surface
void addModelKeys(Keys& keys);
void addTrainingKeys(Keys& keys);
void addWorkersKeys(Keys& keys);
void addCommunicationKeys(Keys& keys);  ///< protocol, topology, network
void addTraceKeys(Keys& keys);          ///< network.matrix, network.trace, workers.trace
void addNodesKeys(Keys& keys);
void addTimeKeys(Keys& keys);  ///< faults, clock, stop, recording, evaluation

/// Replaces the names of CSV trace files in \p document with the files' lines, so that the scenario is self-contained.
/// \param folder  The directory that the names are relative to. If it is empty, no files are read.
Result<void> inlineTraceFiles(Json& document, const std::string& folder);

/// The label, help text and unit that a form shows for a key.
struct KeyTexts {
    std::string label;
    std::string help;
    std::string unit = {};
};

FieldInfo makeFieldInfo(std::string path, FieldInfo::Type type, Range range, KeyTexts texts);

/// Creates a key for a numeric or boolean field. \p member returns a reference to that field of a scenario.
template <class Member>
Key valueKey(const std::string& path, Range range, KeyTexts texts, Member member)
{
    using Value = std::remove_cvref_t<decltype(member(std::declval<Scenario&>()))>;
    using Type = FieldInfo::Type;
    constexpr Type kType = std::is_same_v<Value, bool> ? Type::boolean
                           : std::is_integral_v<Value> ? Type::integer
                                                       : Type::number;
    Key key;
    key.info = makeFieldInfo(path, kType, range, std::move(texts));
    key.write = [member](const Scenario& scenario) { return Json(member(scenario)); };
    key.read = [=](const Json& json, Scenario& scenario) -> Result<void> {
        const auto value = [&] {
            if constexpr (kType == Type::boolean) {
                return readBoolean(json, path);
            } else if constexpr (kType == Type::integer) {
                return readInteger(json, path, range.minimum, range.maximum);
            } else {
                return readNumber(json, path, range.minimum, range.maximum);
            }
        }();
        GOSSIP_TRY(value);
        member(scenario) = static_cast<Value>(*value);
        return {};
    };
    return key;
}

/// Creates a key for a string field whose length in characters must lie within \p length.
template <class Member>
Key textKey(const std::string& path, Range length, KeyTexts texts, Member member)
{
    Key key;
    key.info = makeFieldInfo(path, FieldInfo::Type::text, length, std::move(texts));
    key.write = [member](const Scenario& scenario) { return Json(member(scenario)); };
    key.read = [member, path, length](const Json& json, Scenario& scenario) -> Result<void> {
        const Result<std::string> text = readText(json, path, std::size_t(length.minimum), std::size_t(length.maximum));
        GOSSIP_TRY(text);
        member(scenario) = *text;
        return {};
    };
    return key;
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

/// Creates a key for a list or object that has its own writer and reader.
Key compoundKey(const std::string& path, std::function<Json(const Scenario&)> write,
                std::function<Result<void>(const Json&, Scenario&)> read);
/// Marks a compound key as a list of names, so that the names need no quotation marks in an override.
Key asNameList(Key list);

}  // namespace gossip::scenario
