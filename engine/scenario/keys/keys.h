// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/fields.h"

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

inline constexpr const char* kOverridesKey = "protocol_overrides";
inline constexpr const char* kProbabilityKey = "protocol.probability";

using Condition = std::function<bool(const Scenario&)>;

/// Something without which a key cannot change a run.
struct Requirement {
    Condition holds;
    LocalizedText reason;  ///< A sentence that tells the user why the key has no effect.
    bool isKept = false;   ///< See UnusedSetting::isKept.
    /// If `reason` says that a key must have one of certain values, these are the key and the values as JSON text. A
    /// form can then say the same with their labels.
    std::string key = {};
    std::vector<std::string> values = {};
};

/// Requires that the key \p path has one of \p values, which are spelled as in a file.
Requirement keyIs(const std::string& path, const std::vector<std::string>& values);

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
    Key& percent();  ///< See FieldInfo::isPercent.
    Key& reported(FieldInfo::Reported when);
    Key& onlyIf(Requirement requirement);  ///< Says that the key has no effect unless \p requirement holds.
    Key& omittedIf(Condition condition);   ///< Leaves the key out of documents.
    Key& perProtocol();                    ///< Allows the key in `protocol_overrides`.
    /// Says that the default follows from other keys, so that a file must not spell it out.
    Key& variableDefault();
    /// Sets the function that adapts other keys if a new value of this one does not fit them.
    Key& followedBy(Adapter adapter);

    [[nodiscard]] std::string name() const;  ///< Returns the last part of the path.
    /// Returns true for the parameters and the timeout, of which each protocol has its own.
    [[nodiscard]] bool belongsToProtocol() const { return isPerProtocol && info.path.starts_with("protocol."); }
    /// Returns true if the value in the section `protocol` holds only for the protocol that is named there. The gossip
    /// probability means the same in every protocol, so all inherit it.
    [[nodiscard]] bool staysWithProtocol() const { return belongsToProtocol() && info.path != kProbabilityKey; }
    /// Returns the first requirement that \p scenario does not meet, or null if the key has an effect.
    [[nodiscard]] const Requirement* unmetIn(const Scenario& scenario) const;
    /// Returns true if a file of \p scenario may hold a value for the key. That is so if the key has an effect, or if
    /// each requirement that fails has Requirement::isKept.
    [[nodiscard]] bool isKeptIn(const Scenario& scenario) const;

    FieldInfo info;
    Reader read;   ///< Validates and stores a value. The keys that it depends on must come earlier in the table.
    Writer write;  ///< Returns omitted() to leave the key out of the document.
    std::function<std::optional<std::string>(const std::string& value)> labelOf;  ///< May be empty.
    double (*maximumIn)(const Scenario&) = nullptr;  ///< Set if other keys can lower the maximum.
    std::vector<Requirement> requirements;
    Adapter adaptOthers = nullptr;
    bool isPerProtocol = false;
    bool hasVariableDefault = false;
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

/// What a path such as "sites.Factory C.latency_ms" stands for.
struct SiteKey {
    std::string site;
    const Key* general = nullptr;  ///< The key that sets the same value for all sites.
};
/// Returns nullopt unless \p path is that of one value of one site, which need not exist.
std::optional<SiteKey> findSiteKey(const std::string& path);
/// Returns the name that each value has in `sites`, by the key that sets it for all sites.
std::map<std::string, std::string> siteValueNames();

/// Returns the keys that `protocol_overrides` can set for \p protocol.
std::vector<const Key*> overridableKeys(const std::string& protocol);
/// Returns the path of \p key among the overrides of \p protocol, such as "protocol_overrides.easgd.tau".
std::string overridePath(const std::string& protocol, const Key& key);
/// Returns the protocol that \p document selects, or null if the catalog does not have it.
const ProtocolInfo* selectedProtocol(const Json& document);

/// Reads a value of \p field, which must not be a text. A choice yields its index, and a boolean 0 or 1.
Result<double> readScalar(const Json& json, const std::string& path, const FieldInfo& field);
/// The inverse of readScalar().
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
