// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/scenario_document.h"

#include "engine/core/json/simple_values.h"
#include "engine/core/json/value_format.h"
#include "engine/core/text/utf8.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/protocol_overrides.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace gossip::scenario {

namespace {

/// Returns the names allowed directly inside \p section, in table order.
std::vector<std::string> keyNamesInSection(const std::string& section)
{
    const std::string prefix = section.empty() ? "" : section + ".";
    std::vector<std::string> names;
    for (const Key& key : keys()) {
        if (!key.info.path.starts_with(prefix)) {
            continue;
        }
        const std::string rest = key.info.path.substr(prefix.size());
        const std::string name = rest.substr(0, rest.find('.'));
        if (std::find(names.begin(), names.end(), name) == names.end()) {
            names.push_back(name);
        }
    }
    return names;
}

Result<void> checkSection(const Json& section, const std::string& path)
{
    const std::vector<std::string> known = keyNamesInSection(path);
    for (const auto& [name, value] : section.items()) {
        const std::string where = pathTo(path, name);
        // Compare names, not paths: a name that contains a dot could be mistaken for a key of another section.
        if (std::find(known.begin(), known.end(), name) == known.end()) {
            return unknownKey(where, name, known);
        }
        if (findKey(where) != nullptr) {
            continue;
        }
        GOSSIP_TRY(requireObject(value, where));
        GOSSIP_TRY(checkSection(value, where));
    }
    return {};
}

/// Removes the parameters of the document's topology, unless that is the topology \p id.
void dropOtherTopology(Json& document, const Json& id)
{
    const Json old = document.value("topology", Json::object()).value("id", Json(TopologySpec().id));
    for (const Key& key : parameterKeys()) {
        if (old != id && old == key.owner && key.info.path.starts_with("topology.")) {
            eraseValue(document, key.info.path);
        }
    }
}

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

/// Parses the value of an override, which is JSON or unquoted text. For a key that expects names, values like 0 and
/// true are taken as names.
Result<Json> parseOverrideValue(const std::string& text, const Key* key)
{
    const Result<std::optional<Json>> whole = parseIfJson(text);
    GOSSIP_TRY(whole);
    const bool isName = key != nullptr && key->info.type == FieldInfo::Type::text;
    if (*whole && (!isName || (*whole)->is_string())) {
        return **whole;
    }
    if (isName && key->info.entry == FieldInfo::Entry::list) {
        if (const std::vector<std::string> entries = splitUnquotedList(text); !entries.empty()) {
            return Json(entries);
        }
    }
    return *whole && (*whole)->is_structured() ? **whole : Json(text);
}

bool isValidKeyPath(const std::string& path)
{
    const std::vector<std::string> parts = splitPath(path);
    return parts.size() <= std::size_t(kMaxDepth) &&
           std::none_of(parts.begin(), parts.end(), [](const std::string& part) { return part.empty(); });
}

Error invalidKeyPathError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1: not a valid key path; use key=value, such as training.batch=64"),
                 {truncateForDisplay(path, 200)});
}

Result<void> applySetting(Json& document, const std::string& assignment)
{
    const std::size_t equals = assignment.find('=');
    const std::string path = assignment.substr(0, equals);
    if (equals == std::string::npos || !isValidKeyPath(path)) {
        return invalidKeyPathError(assignment);
    }
    const Result<Json> value = parseOverrideValue(assignment.substr(equals + 1), findKey(path));
    if (!value) {
        return error(GOSSIP_TEXT("%1: invalid value: %2"), {truncateForDisplay(path, 200), value.error().message});
    }
    return overrideValue(document, path, *value);
}

}  // namespace

std::vector<std::string> splitPath(std::string_view path)
{
    std::vector<std::string> parts;
    for (std::size_t start = 0; start <= path.size();) {
        const std::size_t end = std::min(path.find('.', start), path.size());
        parts.emplace_back(path.substr(start, end - start));
        start = end + 1;
    }
    return parts;
}

const Json* findValue(const Json& document, std::string_view path)
{
    const Json* at = &document;
    for (const std::string& name : splitPath(path)) {
        if (!at->is_object()) {
            return nullptr;
        }
        const auto found = at->find(name);
        if (found == at->end()) {
            return nullptr;
        }
        at = &*found;
    }
    return at;
}

void setValueAtPath(Json& document, std::string_view path, Json value)
{
    Json* at = &document;
    for (const std::string& name : splitPath(path)) {
        at = &(*at)[name];
    }
    *at = std::move(value);
}

void eraseValue(Json& document, std::string_view path)
{
    const std::size_t dot = path.find('.');
    const std::string name(path.substr(0, dot));
    if (!document.contains(name)) {
        return;
    }
    if (dot == std::string_view::npos) {
        document.erase(name);
    } else {
        eraseValue(document[name], path.substr(dot + 1));
    }
}

Result<void> checkKeys(const Json& document)
{
    return checkSection(document, "");
}

Result<void> overrideValue(Json& document, const std::string& path, const Json& value)
{
    if (!isValidKeyPath(path)) {
        return invalidKeyPathError(path);
    }
    const std::vector<std::string> parts = splitPath(path);
    std::string section;
    for (std::size_t i = 0; i + 1 < parts.size(); ++i) {
        section = pathTo(section, parts[i]);
        const Json* inside = findValue(document, section);
        if (inside != nullptr && !inside->is_object()) {
            return error(GOSSIP_TEXT("%1: %2 is not a section, so it has no keys"),
                         {truncateForDisplay(path, 200), truncateForDisplay(section, 200)});
        }
    }
    if (path == "protocol.id") {
        switchProtocol(document, value);
    } else if (path == "topology.id") {
        dropOtherTopology(document, value);
    } else if (path == "model.id" || path == "model.layers") {
        eraseValue(document, path == "model.id" ? "model.layers" : "model.id");
    }
    dropOverrides(document, path);
    setValueAtPath(document, path, value);
    return {};
}

Result<void> applySettings(Json& document, const std::vector<std::string>& settings)
{
    std::map<std::string, std::string> forAllProtocols;  // By path.
    std::vector<std::string> forOneProtocol;
    for (const std::string& setting : settings) {
        const std::string path = setting.substr(0, setting.find('='));
        if (path.starts_with("protocol_overrides")) {
            forOneProtocol.push_back(setting);
            continue;
        }
        GOSSIP_TRY(applySetting(document, setting));
        std::erase_if(forAllProtocols, [&](const auto& earlier) { return earlier.first.starts_with(path + "."); });
        if (path == "network.delivery" || (path.starts_with("protocol.") && path != "protocol.id")) {
            forAllProtocols[path] = setting;
        }
    }
    // A value that came before `protocol.id` is meant for the new protocol too, if that has the key.
    const ProtocolInfo* protocol = protocolOf(document);
    for (const auto& [path, setting] : forAllProtocols) {
        if (protocol != nullptr && findKey(path, protocol->id) != nullptr) {
            GOSSIP_TRY(applySetting(document, setting));
            shareChosenDefault(document, path);
        }
    }
    // These come last, because a value for all protocols would remove them.
    for (const std::string& setting : forOneProtocol) {
        GOSSIP_TRY(applySetting(document, setting));
    }
    return {};
}

void normalizeWholeNumbers(Json& json)
{
    if (json.is_structured()) {
        for (Json& each : json) {
            normalizeWholeNumbers(each);
        }
    } else if (json.is_number_float()) {
        const double number = json.get<double>();
        if (number == std::floor(number) && std::abs(number) <= kMaxSafeInteger) {
            json = static_cast<std::int64_t>(number);
        }
    }
}

Json documentOf(const Scenario& scenario, const std::function<bool(const Key&)>& isWanted)
{
    Json document = Json::object();
    for (const Key& key : keys()) {
        Json value = key.write(scenario);
        if (value == omitted() || (isWanted && !isWanted(key))) {
            continue;
        }
        if (document.contains(key.info.path)) {  // Parameters are merged with the section's other keys.
            document[key.info.path].update(value);
        } else {
            setValueAtPath(document, key.info.path, std::move(value));
        }
    }
    normalizeWholeNumbers(document);
    return document;
}

}  // namespace gossip::scenario
