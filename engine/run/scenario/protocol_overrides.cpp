// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/protocol_overrides.h"

#include "engine/core/json/simple_values.h"
#include "engine/run/scenario/scenario_document.h"

#include <utility>
#include <vector>

namespace gossip::scenario {

namespace {

std::vector<const Key*> overridableKeys(const std::string& protocol)
{
    std::vector<const Key*> found;
    for (const Keys* table : {&keys(), &parameterKeys()}) {
        for (const Key& key : *table) {
            if (key.isPerProtocol || (key.owner == protocol && key.info.path.starts_with("protocol."))) {
                found.push_back(&key);
            }
        }
    }
    return found;
}

Json defaultFor(const ProtocolInfo& protocol, const std::string& path)
{
    Scenario plain;
    plain.protocol.id = protocol.id;
    return findKey(path, plain)->write(plain);
}

/// Returns the protocols in which the overridable key \p path means what it does in the protocol of \p document.
std::vector<const ProtocolInfo*> protocolsSharing(const Json& document, std::string_view path)
{
    const ProtocolInfo* current = protocolOf(document);
    const Key* key = current != nullptr ? findKey(path, current->id) : nullptr;
    if (key == nullptr || findOverridableKey(current->id, key->name()) != key) {
        return {};
    }
    std::vector<const ProtocolInfo*> sharing;
    for (const ProtocolInfo& protocol : protocols()) {
        if (const Key* own = findKey(path, protocol.id); own != nullptr && own->info.label == key->info.label) {
            sharing.push_back(&protocol);
        }
    }
    return sharing;
}

/// Removes the defaults and parameters of the protocol \p old from \p document, and adds the choices to \p chosen.
void takeChoices(Json& document, const ProtocolInfo& old, ChosenParameters& chosen)
{
    for (const char* path : {"protocol.timeout_s", "network.delivery"}) {
        if (const Json* value = findValue(document, path); value != nullptr && *value == defaultFor(old, path)) {
            eraseValue(document, path);
        }
    }
    for (const ParameterInfo& parameter : old.parameters) {
        const std::string path = "protocol." + parameter.key;
        const Json* value = findValue(document, path);
        // An invalid value stays, so that it is reported.
        if (value == nullptr || !readScalar(*value, path, findKey(path, old.id)->info)) {
            continue;
        }
        if (*value != defaultFor(old, path) || chosen.contains({path, parameter.label})) {
            chosen[{path, parameter.label}] = value->dump();
        }
        eraseValue(document, path);
    }
}

}  // namespace

const ProtocolInfo* protocolOf(const Json& document)
{
    const Json* id = findValue(document, "protocol.id");
    return findProtocol(id == nullptr ? ProtocolSpec().id : id->is_string() ? id->get<std::string>() : "");
}

const Key* findOverridableKey(const std::string& protocol, const std::string& name)
{
    for (const Key* key : overridableKeys(protocol)) {
        if (key->name() == name) {
            return key;
        }
    }
    return nullptr;
}

Json writeOverrides(const ProtocolOverrides& overrides)
{
    Json json = Json::object();
    for (const auto& [protocol, values] : overrides) {
        Json& section = json[protocol] = Json::object();
        for (const auto& [name, value] : values) {
            const Key* key = findOverridableKey(protocol, name);
            section[name] = key != nullptr ? writeScalar(value, key->info) : Json(value);
        }
    }
    return json;
}

Result<ProtocolOverrides> readOverrides(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path, idsOf(protocols())));
    ProtocolOverrides overrides;
    for (const auto& [id, section] : json.items()) {
        std::map<std::string, double>& values = overrides[id];
        std::vector<std::string> allowed;
        for (const Key* key : overridableKeys(id)) {
            if (const std::string& name = allowed.emplace_back(key->name()); section.contains(name)) {
                const Result<double> value = readScalar(section[name], pathTo(pathTo(path, id), name), key->info);
                GOSSIP_TRY(value);
                values[name] = *value;
            }
        }
        GOSSIP_TRY(requireObject(section, pathTo(path, id), allowed));
    }
    return overrides;
}

ChosenParameters switchProtocol(Json& document, const Json& id, ChosenParameters earlier)
{
    const ProtocolInfo* old = protocolOf(document);
    if (old == nullptr) {
        document.erase("protocol");  // The meaning of its parameters is unknown.
    }
    setValueAtPath(document, "protocol.id", id);
    const ProtocolInfo* next = protocolOf(document);
    if (old == nullptr || next == nullptr || next == old) {
        return earlier;
    }
    takeChoices(document, *old, earlier);
    for (const auto& [meaning, text] : earlier) {
        const auto& [path, label] = meaning;
        const Key* key = findKey(path, next->id);
        if (const Json value = Json::parse(text);
            key != nullptr && key->info.label == label && readScalar(value, path, key->info)) {
            setValueAtPath(document, path, value);
        }
    }
    return earlier;
}

void dropOverrides(Json& document, std::string_view path)
{
    for (const ProtocolInfo* protocol : protocolsSharing(document, path)) {
        eraseValue(document, "protocol_overrides." + protocol->id + "." + splitPath(path).back());
    }
}

void shareChosenDefault(Json& document, const std::string& path)
{
    const Json value = *findValue(document, path);
    for (const ProtocolInfo* protocol : protocolsSharing(document, path)) {
        if (value == defaultFor(*protocolOf(document), path) && value != defaultFor(*protocol, path)) {
            // This fails only if the overrides are malformed, which resolve() reports.
            static_cast<void>(
                overrideValue(document, "protocol_overrides." + protocol->id + "." + splitPath(path).back(), value));
        }
    }
}

Result<Scenario> withOwnOverrides(const Scenario& scenario)
{
    Json document = documentOf(scenario);
    const Json own = document["protocol_overrides"].value(scenario.protocol.id, Json::object());
    document.erase("protocol_overrides");
    for (const auto& [name, value] : own.items()) {
        setValueAtPath(document, findOverridableKey(scenario.protocol.id, name)->info.path, value);
    }
    return resolve(std::move(document));
}

}  // namespace gossip::scenario
