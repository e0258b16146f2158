// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/scenario/effective_settings.h>

#include <gossip/protocols/catalog.h>
#include <gossip/protocols/protocol.h>
#include <gossip/scenario/fields.h>

#include <algorithm>
#include <cstddef>

namespace gossip {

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
    std::string choice;
    for (const ParameterInfo& info : protocol->parameters) {
        const auto set = spec.parameters.find(info.key);
        if (set == spec.parameters.end()) {
            continue;
        }
        const bool isChoice = !info.choices.empty();
        choice = isChoice ? info.choices[std::min(std::size_t(set->second), info.choices.size() - 1)] : choice;
        const bool isDefaultChoice = isChoice && set->second == info.defaultValue;
        if (!isDefaultChoice && (info.onlyFor.empty() || std::ranges::count(info.onlyFor, choice) > 0)) {
            keys.push_back("protocol." + info.key);
        }
    }
    return keys;
}

}  // namespace gossip
