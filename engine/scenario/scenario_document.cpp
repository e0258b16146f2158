// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/scenario_document.h"

#include "engine/core/json/value_format.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/keys/keys.h"
#include "engine/scenario/migrations.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace scenario {

namespace {

/// One of the Settings, with its value parsed.
struct Change {
    std::string path;
    Json value;
};

/// Splits a list such as [TWF, HDF] whose quotation marks were omitted or removed by the shell. Returns an empty vector
/// if \p text is not such a list.
std::vector<std::string> splitUnquotedList(std::string_view text)
{
    if (text.size() < 3 || text.front() != '[' || text.back() != ']' || text.find('"') != std::string_view::npos) {
        return {};
    }
    std::vector<std::string> entries;
    for (std::size_t start = 1; start < text.size();) {
        const std::size_t end = std::min(text.find(',', start), text.size() - 1);
        const std::string_view entry = text.substr(start, end - start);
        const std::size_t first = std::min(entry.find_first_not_of(' '), entry.size());
        entries.emplace_back(entry.substr(first, entry.find_last_not_of(' ') + 1 - first));
        start = end + 1;
    }
    return entries;
}

/// Parses the value of a setting, which is JSON or unquoted text. For a key that expects names, values like 0 and
/// true are taken as names.
Result<Json> parseSettingValue(const std::string& text, const Key* key)
{
    GOSSIP_TRY_ASSIGN(const std::optional<Json> whole, parseIfJson(text));
    const bool isName = key != nullptr && key->info.type == FieldInfo::Type::text;
    if (whole && (!isName || whole->is_string())) {
        return *whole;
    }
    if (isName && key->info.entry == FieldInfo::Entry::list) {
        if (const std::vector<std::string> entries = splitUnquotedList(text); !entries.empty()) {
            return Json(entries);
        }
    }
    if (whole && whole->is_structured()) {
        return *whole;
    }
    return Json(text);
}

Result<Change> parseSetting(const std::string& setting)
{
    const std::size_t equals = setting.find('=');
    const std::string path = keyOfSetting(setting);
    const std::vector<std::string> parts = splitPath(path);
    const bool hasEmptyPart = std::ranges::count(parts, "") > 0;
    if (equals == std::string::npos || parts.size() > std::size_t(kMaxDepth) || hasEmptyPart) {
        return error(GOSSIP_TEXT("%1: not a valid key path; use key=value, such as training.batch=64"),
                     {truncateForDisplay(setting, 200)});
    }
    const Result<Json> value = parseSettingValue(setting.substr(equals + 1), findKey(path));
    if (!value) {
        return error(GOSSIP_TEXT("%1: invalid value: %2"), {truncateForDisplay(path, 200), value.error().message});
    }
    return Change{path, *value};
}

/// The order in which changes apply: a protocol or topology is chosen before its parameters are set, and a value for
/// one protocol comes after the general value that would replace it.
enum class ChangePhase { selection, general, perProtocol };

ChangePhase phaseOfChange(const Change& change)
{
    const std::string& path = change.path;
    if (path == "protocol" || path == "topology" || path == "protocol.id" || path == "topology.id") {
        return ChangePhase::selection;
    }
    return isWithin(path, kOverridesKey) ? ChangePhase::perProtocol : ChangePhase::general;
}

/// Returns the changes in the order in which they apply, without those that a later one replaces.
Result<std::vector<Change>> parseSettings(const Settings& settings)
{
    std::vector<Change> changes;
    for (const std::string& setting : settings) {
        GOSSIP_TRY_ASSIGN(Change change, parseSetting(setting));
        std::erase_if(changes, [&](const Change& earlier) { return isWithin(earlier.path, change.path); });
        changes.push_back(std::move(change));
    }
    std::ranges::stable_sort(changes, {}, phaseOfChange);
    return changes;
}

/// Like setValueAtPath(), for a document that may be malformed.
Result<void> setValue(Json& document, const std::string& path, const Json& value)
{
    for (std::size_t dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1)) {
        const std::string section = path.substr(0, dot);
        const Json* inside = findValue(document, section);
        if (inside != nullptr && !inside->is_object()) {
            return error(GOSSIP_TEXT("%1: %2 is not a section, so it has no keys"),
                         {truncateForDisplay(path, 200), truncateForDisplay(section, 200)});
        }
    }
    setValueAtPath(document, path, value);
    return {};
}

/// Copies the value at the path of \p key into the `protocol_overrides` of \p protocol, unless that has one already.
Result<void> keepAsOverride(Json& document, const std::string& protocol, const Key& key)
{
    const std::string path = overridePath(protocol, key);
    if (findValue(document, path) != nullptr) {
        return {};
    }
    return setValue(document, path, Json(*findValue(document, key.info.path)));
}

/// The section `protocol` cannot hold a gossip probability for a protocol that has none, so the protocols that would
/// inherit it get it as their own.
Result<void> passOnProbability(Json& document)
{
    if (findValue(document, kProbabilityKey) == nullptr) {
        return {};
    }
    const Json probability = *findValue(document, kProbabilityKey);
    for (const ProtocolInfo& protocol : protocols()) {
        const Key* key = findKey(kProbabilityKey, protocol.id);
        if (key != nullptr && probability != key->write(Scenario())) {
            GOSSIP_TRY(keepAsOverride(document, protocol.id, *key));
        }
    }
    eraseValue(document, kProbabilityKey);
    return {};
}

/// Prepares the section `protocol` for the protocol \p nextId. The selected one keeps its values in
/// `protocol_overrides`.
Result<void> putProtocolAside(Json& document, const Json& nextId)
{
    const ProtocolInfo* protocol = selectedProtocol(document);
    if (protocol == nullptr) {
        document.erase("protocol");  // The meaning of its parameters is unknown.
        return {};
    }
    for (const Key* key : overridableKeys(protocol->id)) {
        if (key->staysWithProtocol() && findValue(document, key->info.path) != nullptr) {
            GOSSIP_TRY(keepAsOverride(document, protocol->id, *key));
            eraseValue(document, key->info.path);
        }
    }
    const bool nextHasProbability =
        nextId.is_string() && findKey(kProbabilityKey, nextId.get<std::string>()) != nullptr;
    if (nextHasProbability) {
        return {};
    }
    return passOnProbability(document);
}

/// Removes the default parameters of other protocols, which remain when the user changes only the id in a file that
/// spells them out.
void dropDefaultsOfOtherProtocols(Json& document)
{
    const ProtocolInfo* selected = selectedProtocol(document);
    if (selected == nullptr) {
        return;
    }
    for (const Key& key : parameterKeys()) {
        const Json* value = findValue(document, key.info.path);
        if (value == nullptr || !key.belongsToProtocol()) {
            continue;
        }
        const bool isForOtherProtocol = findKey(key.info.path, selected->id) == nullptr;
        if (isForOtherProtocol && *value == key.write(Scenario())) {
            eraseValue(document, key.info.path);
        }
    }
}

/// Removes the entries of `protocol_overrides` that would hide a value at \p path.
void dropTuning(Json& document, const std::string& path)
{
    const ProtocolInfo* selected = selectedProtocol(document);
    for (const ProtocolInfo& protocol : protocols()) {
        for (const Key* key : overridableKeys(protocol.id)) {
            // A key that stays with its protocol concerns only the selected one. Any other key is for all protocols.
            if (key->info.path == path && (&protocol == selected || !key->staysWithProtocol())) {
                eraseValue(document, overridePath(protocol.id, *key));
            }
        }
    }
}

/// Removes the value \p name of every site. The points in a site's name may have divided it into nested objects.
void eraseOwnValues(Json& sites, const std::string& name)
{
    for (auto site = sites.begin(); site != sites.end();) {
        if (site->is_object()) {
            eraseOwnValues(*site, name);
        }
        const bool isGone = site->is_object() ? site->empty() : site.key() == name;
        site = isGone ? sites.erase(site) : std::next(site);
    }
}

/// Removes the sites' own values that would hide one of the \p changes for all sites.
void dropOwnValuesOfSites(Json& document, const std::vector<Change>& changes)
{
    if (!document.contains("sites") || !document["sites"].is_object()) {
        return;
    }
    for (const auto& [general, name] : siteValueNames()) {
        const auto setsIt = [&general](const Change& change) {
            return change.path == general ||
                   (isWithin(general, change.path) &&
                    findValue(change.value, general.substr(change.path.size() + 1)) != nullptr);
        };
        if (std::ranges::any_of(changes, setsIt)) {
            eraseOwnValues(document["sites"], name);
        }
    }
}

/// Removes the values that belong to the protocol, topology or model that \p change replaces.
Result<void> removeConflictingValues(Json& document, const Change& change)
{
    const auto& [path, value] = change;
    const Json* old = findValue(document, path);
    if (path == "protocol.id") {
        const Json oldId = old != nullptr ? *old : Json(ProtocolSpec().id);
        if (value != oldId) {
            return putProtocolAside(document, value);
        }
    } else if (path == "topology.id" && old != nullptr && value != *old) {
        document.erase("topology");
    } else if (path == "model.id") {
        eraseValue(document, "model.layers");
    } else if (path == "model.layers") {
        eraseValue(document, "model.id");
    }
    return {};
}

/// Writes a value where it takes effect, and removes what it replaces.
Result<void> applyChange(Json& document, const Change& change)
{
    const auto& [path, value] = change;
    if (value == omitted()) {
        eraseValue(document, path);
        return {};
    }
    GOSSIP_TRY(removeConflictingValues(document, change));
    GOSSIP_TRY(setValue(document, path, value));
    // An override would hide the new general value. The change may set a whole section, so this looks at every key
    // within it.
    for (const Keys* table : {&keys(), &parameterKeys()}) {
        for (const Key& key : *table) {
            if (key.isPerProtocol && isWithin(key.info.path, path) && findValue(document, key.info.path) != nullptr) {
                dropTuning(document, key.info.path);
            }
        }
    }
    return {};
}

/// Applies \p changes to \p document, and returns the scenario that it then describes.
Result<Scenario> applyChanges(Json& document, const std::vector<Change>& changes)
{
    for (const Change& change : changes) {
        GOSSIP_TRY(applyChange(document, change));
    }
    return resolve(document);
}

/// Returns \p changes, preceded by the changes of the keys that follow them (see Key::followedBy()).
std::vector<Change> withFollowingChanges(const Scenario& before, const std::vector<Change>& changes)
{
    Scenario after = before;
    for (const Key& key : keys()) {
        const auto change = std::ranges::find(changes, key.info.path, &Change::path);
        if (change != changes.end() && key.adaptOthers != nullptr) {
            const Scenario previous = after;
            // An invalid value is skipped here, and is reported when the changes are applied.
            if (key.read(change->value, key.info.path, after)) {
                key.adaptOthers(after, previous);
            }
        }
    }
    std::vector<Change> all;
    for (const Key& key : keys()) {
        Json value = key.write(after);
        if (value != omitted() && value != key.write(before)) {
            all.push_back({key.info.path, std::move(value)});
        }
    }
    // The user's changes come last, so that they replace any value that has merely followed.
    all.insert(all.end(), changes.begin(), changes.end());
    return all;
}

/// Returns the changes that turn the values of \p from into those of \p to, which has the same protocol. The value
/// omitted() stands for a key that has to be erased.
std::vector<Change> changesBetween(const Scenario& from, const Scenario& to)
{
    // The protocol's parameters are compared one by one. The row "protocol" writes only them, so as a change it would
    // replace the whole section, and lose the id and the timeout.
    std::vector<const Key*> compared;
    for (const Key& key : keys()) {
        if (key.info.path != "protocol") {
            compared.push_back(&key);
        }
    }
    for (const Key* key : overridableKeys(to.protocol.id)) {
        if (!key->owner.empty()) {
            compared.push_back(key);
        }
    }
    std::vector<Change> changes;
    for (const Key* key : compared) {
        Json value = key->write(to);
        if (value != key->write(from)) {
            changes.push_back({key->info.path, std::move(value)});
        }
    }
    return changes;
}

/// Returns the longer of \p path and the key of \p setting (KEY=VALUE, or only KEY) if one lies within the other. A
/// setting that gives a whole section, such as network={"loss": 0.1}, overlaps only the keys that its value contains.
std::optional<std::string> overlapOf(const std::string& setting, const std::string& path)
{
    const std::string key = keyOfSetting(setting);
    if (isWithin(key, path)) {
        return key;
    }
    if (!isWithin(path, key)) {
        return std::nullopt;
    }
    const bool givesSection = key != setting && path[key.size()] == '.';
    if (!givesSection) {
        return path;
    }
    const Json section = Json::parse(setting.substr(key.size() + 1), nullptr, false);
    const bool holdsPath = findValue(section, path.substr(key.size() + 1)) != nullptr;
    if (!holdsPath) {
        return std::nullopt;
    }
    return path;
}

/// Moves the parameters and the timeout of \p protocol from `protocol_overrides` into the section `protocol`. Its
/// overrides of general keys stay where they are.
void moveOverridesIntoSection(Json& document, const std::string& protocol)
{
    for (const Key* key : overridableKeys(protocol)) {
        const std::string tuned = overridePath(protocol, *key);
        const Json* value = findValue(document, tuned);
        if (value != nullptr && key->staysWithProtocol()) {
            setValueAtPath(document, key->info.path, Json(*value));
            eraseValue(document, tuned);
        }
    }
}

/// Replaces the values in \p file, which are those of a run of \p scenario, by the general ones that also hold for
/// other protocols. Those are the values that the user has \p given, or else the defaults.
void restoreGeneralValues(Json& file, const Json& given, const Scenario& scenario)
{
    for (const Key& key : keys()) {
        const std::string& path = key.info.path;
        if (path == "protocol" || path == "topology" || path == kOverridesKey) {
            continue;
        }
        const Json* value = findValue(given, path);
        if (value != nullptr && key.isKeptIn(scenario)) {
            setValueAtPath(file, path, *value);
        } else if (key.hasVariableDefault) {
            eraseValue(file, path);
        } else if (key.isPerProtocol && findValue(file, path) != nullptr) {
            setValueAtPath(file, path, key.write(Scenario()));
        }
    }
}

std::string dump(const Json& document, int indent = -1)
{
    return document.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace

void changePaths(Json& object, std::string (*change)(const std::string&, const std::string&), const std::string& folder)
{
    for (const char* key : kPathKeys) {
        const bool isSetting = object.contains(key);
        const Json* path = isSetting ? &object[key] : findValue(object, key);
        if (path == nullptr || !path->is_string() || !holdsPath(key, path->get<std::string>())) {
            continue;
        }
        const std::string changed = change(path->get<std::string>(), folder);
        if (isSetting) {
            object[key] = changed;
        } else {
            setValueAtPath(object, key, changed);
        }
    }
}

}  // namespace scenario

ScenarioDocument::ScenarioDocument() : ScenarioDocument(*parse("{}")) {}

ScenarioDocument::ScenarioDocument(const Scenario& scenario) : m_scenario(scenario)
{
    const auto isChosen = [&scenario](const scenario::Key& key) { return !scenario::isLeftToProtocol(key, scenario); };
    m_json = scenario::dump(scenario::documentOf(scenario, isChosen));
}

ScenarioDocument::ScenarioDocument(std::string json, Scenario scenario)
    : m_json(std::move(json)),
      m_scenario(std::move(scenario))
{}

Result<ScenarioDocument> ScenarioDocument::parse(std::string_view json, const Settings& settings,
                                                 const std::string& folder)
{
    using namespace scenario;
    GOSSIP_TRY_ASSIGN(Json original, parseStrictJson(json));
    if (!original.is_object()) {
        return error(GOSSIP_TEXT("The scenario is %1; it must be a JSON object such as {\"schema_version\": 1}"),
                     {formatForError(original)});
    }
    GOSSIP_TRY(migrate(original));
    GOSSIP_TRY_ASSIGN(const std::vector<Change> changes, parseSettings(settings));
    dropDefaultsOfOtherProtocols(original);
    dropOwnValuesOfSites(original, changes);
    if (!folder.empty()) {
        changePaths(original, absolutePath, folder);
    }

    Json document = original;
    Result<Scenario> resolved = applyChanges(document, changes);
    if (!resolved) {  // The second attempt lets the keys that depend on the changed ones follow them.
        if (const Result<Scenario> before = resolve(original)) {
            document = original;
            resolved = applyChanges(document, withFollowingChanges(*before, changes));
        }
    }
    GOSSIP_TRY(resolved);
    if (!folder.empty()) {
        changePaths(document, absolutePath, ".");
        makePathsAbsolute(*resolved, ".");
    }
    return ScenarioDocument(dump(document), std::move(*resolved));
}

Result<ScenarioDocument> ScenarioDocument::with(const Settings& settings) const
{
    return parse(m_json, settings);
}

Result<ScenarioDocument> ScenarioDocument::withValuesOf(const Scenario& wanted) const
{
    using namespace scenario;
    Json document = Json::parse(m_json);
    Result<Scenario> resolved = applyChanges(document, {{"protocol.id", wanted.protocol.id}});
    // A change can move the default of another key, as the clock does for the step time. The second pass sets those.
    for (int pass = 0; pass < 2 && resolved; ++pass) {
        resolved = applyChanges(document, changesBetween(*resolved, wanted));
    }
    if (resolved && changesBetween(*resolved, wanted).empty()) {
        return ScenarioDocument(dump(document), std::move(*resolved));
    }
    // The document's other values do not fit the wanted protocol.
    GOSSIP_TRY_ASSIGN(const Scenario checked, checkScenario(wanted));
    return ScenarioDocument(checked);
}

Result<ScenarioDocument> ScenarioDocument::withSitesFollowing(const std::string& key) const
{
    using namespace scenario;
    Json document = Json::parse(m_json);
    dropOwnValuesOfSites(document, {{key, nullptr}});
    return parse(dump(document));
}

Result<ScenarioDocument> ScenarioDocument::withInterventions(std::vector<Intervention> interventions) const
{
    Scenario changed = m_scenario;
    changed.interventions = std::move(interventions);
    return withValuesOf(changed);
}

std::string ScenarioDocument::fileText(const std::string& folder) const
{
    using namespace scenario;
    Json given = Json::parse(m_json);
    for (const UnusedSetting& unused : unusedSettings(m_scenario)) {
        if (!unused.isKept) {
            dropTuning(given, unused.path);
        }
    }
    moveOverridesIntoSection(given, m_scenario.protocol.id);
    // The file starts as the values of this run, which include the selected protocol's overrides. The general values
    // and the overrides are then separated again, so that the file also gives the same runs with other protocols.
    Json file = Json::parse(toEffectiveJson(m_scenario));
    restoreGeneralValues(file, given, m_scenario);
    if (const Json* general = findValue(given, kProbabilityKey)) {
        setValueAtPath(file, kProbabilityKey, *general);
    } else if (std::ranges::count(tunedKeys(), kProbabilityKey) > 0) {
        eraseValue(file, kProbabilityKey);  // The other protocols would inherit it.
    }
    for (const auto& [protocol, values] : given[kOverridesKey].items()) {
        if (!values.empty()) {
            file[kOverridesKey][protocol] = values;
        }
    }
    if (!folder.empty()) {
        changePaths(file, portablePath, folder);
    }
    normalizeWholeNumbers(file);
    return dump(file, 2) + "\n";
}

std::vector<std::string> ScenarioDocument::tunedKeys() const
{
    using namespace scenario;
    const Json document = Json::parse(m_json);
    std::vector<std::string> paths;
    for (const Key* key : overridableKeys(m_scenario.protocol.id)) {
        if (findValue(document, overridePath(m_scenario.protocol.id, *key)) != nullptr) {
            paths.push_back(key->info.path);
        }
    }
    return paths;
}

Result<void> refuseUnusedChoices(const std::vector<UnusedSetting>& unused, std::string_view json,
                                 const Settings& settings)
{
    if (unused.empty()) {
        return {};
    }
    // The file is resolved with only the choice of protocol applied. A value that has an effect there has lost it
    // through the other settings, and is accepted.
    Settings protocol = settings;
    std::erase_if(protocol, [](const std::string& setting) { return keyOfSetting(setting) != "protocol.id"; });
    const Result<ScenarioDocument> file = ScenarioDocument::parse(json, protocol);
    const std::vector<UnusedSetting> inFile = file ? unusedSettings(file->scenario()) : unused;
    for (const UnusedSetting& each : unused) {
        for (const std::string& setting : settings) {
            if (const std::optional<std::string> path = scenario::overlapOf(setting, each.path)) {
                return Error{UnusedSetting{*path, each.reason}.text()};
            }
        }
        const bool isUnusedInFile = std::ranges::count(inFile, each.path, &UnusedSetting::path) > 0;
        if (isUnusedInFile && !each.isKept) {
            return Error{each.text()};
        }
    }
    return {};
}

std::string keyOfSetting(const std::string& setting)
{
    return setting.substr(0, setting.find('='));
}

}  // namespace gossip
