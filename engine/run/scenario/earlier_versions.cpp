// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/earlier_versions.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

namespace gossip::scenario {

namespace {

constexpr std::array kRemovedLists{"network.matrix", "network.trace", "workers.trace"};  // They were empty by default.
/// Each protocol comes with the last version that had it.
constexpr std::array kRemovedProtocols{std::pair("decoupled", "1.0"), std::pair("divshare", "1.0"),
                                       std::pair("gasloc", "1.0"),    std::pair("noloco", "1.0"),
                                       std::pair("relay", "1.0"),     std::pair("epidemic", "2.0")};
constexpr std::array kRemovedParameters{"merge", "clip_radius", "merge_senders", "trim", "p_end", "schedule_steps"};

/// Erases the removed parameters from \p section, which is at \p path and holds the settings of the protocol \p id.
Result<void> dropRemovedParameters(Json& section, const std::string& path, const Json& id)
{
    const ProtocolInfo* protocol = id.is_string() ? findProtocol(id.get<std::string>()) : nullptr;
    if (protocol == nullptr || !section.is_object()) {
        return {};  // The parser reports this.
    }
    // A program may have registered its own protocol with such a parameter.
    const auto isRemoved = [protocol](const char* key) {
        return std::ranges::count(protocol->parameters, key, &ParameterInfo::key) == 0;
    };
    if (isRemoved("merge") && section.value("merge", Json("none")) != "none") {
        return error(GOSSIP_TEXT("%1: robust aggregation was removed after version 2.0; delete this key"),
                     {pathTo(path, "merge")});
    }
    if (isRemoved("p_end") && section.value("adapt", Json()) == "schedule") {
        return error(
            GOSSIP_TEXT(
                "%1: the mode schedule was removed after version 2.0; use probability faults to change p during a run"),
            {pathTo(path, "adapt")});
    }
    for (const char* key : kRemovedParameters) {
        if (isRemoved(key)) {
            section.erase(key);
        }
    }
    return {};
}

constexpr const char* kOldColorKey = "dataset.import.colour";
constexpr const char* kColorKey = "dataset.import.color";

void useAmericanSpelling(Json& document)
{
    if (const Json* old = findValue(document, kOldColorKey); old != nullptr && !findValue(document, kColorKey)) {
        setValueAtPath(document, kColorKey, Json(*old));
        eraseValue(document, kOldColorKey);
    }
    if (const Json* color = findValue(document, kColorKey); color != nullptr && *color == "grey") {
        setValueAtPath(document, kColorKey, "gray");
    }
}

}  // namespace

Result<void> dropRemovedFeatures(Json& document)
{
    useAmericanSpelling(document);
    for (const char* path : kRemovedLists) {
        if (const Json* value = findValue(document, path); value != nullptr && *value != Json::array()) {
            return error(GOSSIP_TEXT("%1: this key was removed after version 1.0; use link or slow faults instead"),
                         {path});
        }
        eraseValue(document, path);
    }
    for (const auto& [id, lastVersion] : kRemovedProtocols) {
        if (findProtocol(id) == nullptr) {  // A program may have registered its own protocol under this id.
            eraseValue(document, pathTo("protocol_overrides", id));
        }
    }
    if (const auto all = document.find("protocol_overrides"); all != document.end() && all->is_object()) {
        for (const auto& [id, section] : all->items()) {
            GOSSIP_TRY(dropRemovedParameters(section, pathTo("protocol_overrides", id), id));
        }
    }
    const auto section = document.find("protocol");
    if (section == document.end() || !section->is_object()) {
        return {};
    }
    const Json id = section->value("id", Json(ProtocolSpec().id));
    GOSSIP_TRY(refuseRemovedProtocol(id));
    return dropRemovedParameters(*section, "protocol", id);
}

void dropSpelledOutDefaults(Json& document)
{
    const ProtocolInfo* protocol = selectedProtocol(document);
    const Json* delivery = findValue(document, "network.delivery");
    if (protocol != nullptr && delivery != nullptr && findValue(document, "protocol.timeout_s") != nullptr &&
        *delivery == (protocol->reliable ? "reliable" : "best-effort")) {
        eraseValue(document, "network.delivery");
    }
}

void shareParametersAsVersion2(Json& document)
{
    const ProtocolInfo* selected = selectedProtocol(document);
    const Result<Scenario> scenario = parseScenario(document.dump());
    if (selected == nullptr || !scenario) {
        return;
    }
    for (const std::string& path : changedKeysWithin(*scenario, {"protocol"})) {
        const Key* own = findKey(path, selected->id);
        const Json* given = findValue(document, path);
        const Json value = given != nullptr ? *given : Json();
        for (const ProtocolInfo& protocol : protocols()) {
            const Key* key = findKey(path, protocol.id);
            if (&protocol != selected && key != nullptr && key->belongsToProtocol() &&
                key->info.label == own->info.label && readScalar(value, path, key->info) &&
                findValue(document, overridePath(protocol.id, *key)) == nullptr) {
                setValueAtPath(document, overridePath(protocol.id, *key), value);
            }
        }
    }
}

std::string currentSpelling(const std::string& path)
{
    return path == kOldColorKey ? kColorKey : path;
}

Result<void> refuseRemovedParameter(const std::string& path)
{
    const std::string name = splitPath(path).back();
    if (path.starts_with("protocol") && std::ranges::count(kRemovedParameters, name) > 0 &&
        findKey("protocol." + name, "") == nullptr) {
        return error(GOSSIP_TEXT("%1: this key was removed after version 2.0"), {path});
    }
    return {};
}

Result<void> refuseRemovedProtocol(const Json& id)
{
    for (const auto& [removed, lastVersion] : kRemovedProtocols) {
        if (id == removed && findProtocol(removed) == nullptr) {
            return error(GOSSIP_TEXT("protocol.id: %1 was removed after version %2; choose another protocol"),
                         {removed, lastVersion});
        }
    }
    return {};
}

}  // namespace gossip::scenario
