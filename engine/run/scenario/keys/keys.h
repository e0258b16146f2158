// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/scenario/fields.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The table of all scenario keys. Parsing, validation, writing, forms, reports and the manual take what they know
/// about a key from its row. A new key needs a member of Scenario, whose initializer is its default, and a row in one
/// of the files keys_*.cpp.
/// Threading: the table is immutable once it is built.
namespace gossip::scenario {

using Condition = std::function<bool(const Scenario&)>;
using ValueLabels = std::map<std::string, const char*>;  ///< Translatable labels by the spelling of a value in JSON.

/// One row of the table. Rows (rows.h) creates it, and the functions that return `Key&` add to it.
struct Key {
    using Reader = std::function<Result<void>(const Json& json, const std::string& path, Scenario& scenario)>;
    using Writer = std::function<Json(const Scenario&)>;
    using Adapter = void (*)(Scenario& edited, const Scenario& before);

    /// Sets the translatable texts. Forms and the manual offer only the keys that have a help text.
    Key& texts(const char* label, const char* help = "", const char* unit = "");
    Key& labels(ValueLabels byValue);
    /// Tells forms which values a key with its own format takes. For a text, the range limits the length.
    Key& takes(FieldInfo::Type type, double minimum = 0.0, double maximum = 0.0);
    Key& takes(std::vector<std::string> choices);
    Key& enteredAs(FieldInfo::Entry entry);
    Key& percent();
    Key& reported(FieldInfo::Reported when);
    /// Adds a condition without which the key cannot change a run. The condition of a training key must not depend on
    /// the protocol, because the protocols of a comparison share one scenario.
    Key& onlyIf(Condition condition);
    Key& omittedIf(Condition condition);  ///< Leaves the key out of documents.
    Key& perProtocol();                   ///< Allows the key in `protocol_overrides`.
    /// Sets the function that adapts other keys when a form has changed this one.
    Key& afterEdit(Adapter adapter);

    [[nodiscard]] std::string name() const;  ///< Returns the last part of the path.
    [[nodiscard]] bool hasEffect(const Scenario& scenario) const;

    FieldInfo info;
    Reader read;   ///< Validates and stores a value. The keys that it depends on must come earlier in the table.
    Writer write;  ///< Returns omitted() to leave the key out of the document.
    std::function<std::optional<std::string>(const std::string& value)> labelOf;  ///< May be empty.
    double (*maximumIn)(const Scenario&) = nullptr;  ///< Set if other keys can lower the maximum.
    std::vector<Condition> conditions;
    Adapter adaptOthers = nullptr;
    bool isPerProtocol = false;
    std::string owner;  ///< For a parameter: the id of its protocol or topology.
};

using Keys = std::vector<Key>;

/// Returns all keys in document order. The keys `protocol` and `topology` stand for the parameters in these sections.
const Keys& keys();
/// Returns a row for each parameter of each protocol and topology, made from their catalogs.
const Keys& parameterKeys();

/// Returns the row of keys() with this path, or null.
const Key* findKey(std::string_view path);
/// Also finds the parameters of the protocol or topology \p owner. If that is empty, the first owner is taken.
const Key* findKey(std::string_view path, const std::string& owner);
/// Also finds the parameters of the scenario's protocol and topology.
const Key* findKey(std::string_view path, const Scenario& scenario);

/// Reads a value of \p field, which must not be a text. A choice yields its index, and a boolean 0 or 1.
Result<double> readScalar(const Json& json, const std::string& path, const FieldInfo& field);
Json writeScalar(double value, const FieldInfo& field);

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

}  // namespace gossip::scenario
