// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/effective_settings.h"

#include "engine/core/spec/data_path.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/scenario_document.h"

#include <algorithm>

namespace gossip {

bool hasEffect(const Scenario& scenario, std::string_view path)
{
    const scenario::Key* key = scenario::findKey(path, scenario);
    return key == nullptr || key->hasEffect(scenario);
}

std::string toEffectiveJson(const Scenario& scenario)
{
    const Scenario defaults;
    scenario::Json document = scenario::documentOf(scenario, [&](const scenario::Key& key) {
        // Whether an import key matters depends on the files, so it is kept only if it was set.
        return key.hasEffect(scenario) &&
               (!key.info.path.starts_with("dataset.import.") || key.write(scenario) != key.write(defaults));
    });
    for (const ParameterInfo& info : findProtocol(scenario.protocol.id)->parameters) {
        // In a comparison, the overrides may select the variant that inherits this value.
        const auto set = scenario.protocol.parameters.find(info.key);
        const bool mayBeInherited = !scenario.protocolOverrides.empty() && set != scenario.protocol.parameters.end() &&
                                    set->second != info.defaultValue;
        if (!mayBeInherited && !hasEffect(scenario, "protocol." + info.key)) {
            document["protocol"].erase(info.key);
        }
    }
    return document.dump(2, ' ', false, scenario::Json::error_handler_t::replace) + "\n";
}

Scenario withoutProtocolOverrides(Scenario scenario)
{
    scenario.protocolOverrides.clear();
    return scenario;
}

std::vector<EffectiveSettings> effectiveSettings(const Scenario& common, std::vector<Scenario> arms)
{
    for (Scenario& arm : arms) {
        applyProtocolOverrides(arm);
        if (arm.protocol.parameters.contains("compressor")) {  // Such a protocol sends its own encoding unchanged.
            arm.network.compression = Compression::none;
        }
    }
    std::vector<std::string> differing;
    for (const FieldInfo& field : scenarioFields()) {
        // The default delivery follows from the protocol, so it is not a choice.
        if (field.path == "seed" || field.path == "network.delivery" || field.path.starts_with("protocol.")) {
            continue;
        }
        const std::string shared = fieldValue(common, field.path);
        if (std::ranges::any_of(arms, [&](const Scenario& arm) { return fieldValue(arm, field.path) != shared; })) {
            differing.push_back(field.path);
        }
    }
    std::vector<EffectiveSettings> all;
    for (const Scenario& arm : arms) {
        std::vector<std::string> keys = differing;
        const std::vector<std::string> parameters = activeParameterKeys(arm.protocol);
        keys.insert(keys.end(), parameters.begin(), parameters.end());
        if (effectiveTimeout(arm.protocol) != effectiveTimeout({arm.protocol.id, {}, arm.protocol.parameters})) {
            keys.emplace_back("protocol.timeout_s");
        }
        EffectiveSettings& settings = all.emplace_back();
        for (const std::string& key : keys) {
            settings.push_back({key, fieldValue(arm, key)});
        }
    }
    return all;
}

std::vector<std::string> activeParameterKeys(const ProtocolSpec& spec)
{
    std::vector<std::string> keys;
    const ProtocolInfo* protocol = findProtocol(spec.id);
    if (protocol == nullptr) {
        return keys;
    }
    Scenario scenario;
    scenario.protocol = spec;
    for (const ParameterInfo& info : protocol->parameters) {
        const auto set = spec.parameters.find(info.key);
        if (set == spec.parameters.end()) {
            continue;
        }
        // A default of 0 stands for "off" or "automatic", and would be misread as a value.
        const bool isUnset = set->second == info.defaultValue && (!info.choices.empty() || info.defaultValue == 0.0);
        if (!isUnset && hasEffect(scenario, "protocol." + info.key)) {
            keys.push_back("protocol." + info.key);
        }
    }
    return keys;
}

std::string toPortableJson(Scenario scenario, const std::string& folder)
{
    for (const auto& [key, path] : pathsOf(scenario)) {
        *path = portablePath(*path, folder);
    }
    return toEffectiveJson(scenario);
}

}  // namespace gossip
