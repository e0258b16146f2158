// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/protocol_overrides.h"

#include "engine/exchange/protocols/catalog.h"
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"

#include <algorithm>
#include <array>

namespace gossip::scenario {

namespace {

constexpr std::array kOverridableTrainingKeys = {"learning_rate", "momentum", "nesterov", "weight_decay"};
constexpr const char* kTimeoutKeyName = "timeout_s";

bool isOverridableTrainingKey(const std::string& name)
{
    return std::find(kOverridableTrainingKeys.begin(), kOverridableTrainingKeys.end(), name) !=
           kOverridableTrainingKeys.end();
}

/// Reads a scalar value within the range of \p field. Booleans are returned as 0 or 1.
Result<double> readScalarOverride(const Json& value, const std::string& path, const FieldInfo& field)
{
    if (field.type != FieldInfo::Type::boolean) {
        return readNumber(value, path, field.minimum, field.maximum);
    }
    const Result<bool> flag = readBoolean(value, path);
    GOSSIP_TRY(flag);
    return *flag ? 1.0 : 0.0;
}

Result<double> readOverride(const Json& value, const std::string& path, const std::string& name,
                            const ProtocolInfo& protocol)
{
    if (isOverridableTrainingKey(name) || name == kTimeoutKeyName) {
        return readScalarOverride(value, path,
                                  findKey((name == kTimeoutKeyName ? "protocol." : "training.") + name)->info);
    }
    std::vector<std::string> allowed(kOverridableTrainingKeys.begin(), kOverridableTrainingKeys.end());
    allowed.emplace_back(kTimeoutKeyName);
    for (const ParameterInfo& parameter : protocol.parameters) {
        if (parameter.key == name) {
            return readParameter(value, path, parameter);
        }
        allowed.push_back(parameter.key);
    }
    return unknownKey(path, name, allowed);
}

void applyProtocolOverride(Scenario& scenario, const std::string& name, double value)
{
    TrainingSpec& training = scenario.training;
    if (name == "learning_rate") {
        training.learningRate = value;
    } else if (name == "momentum") {
        training.momentum = value;
    } else if (name == "nesterov") {
        training.nesterov = value != 0.0;
    } else if (name == "weight_decay") {
        training.weightDecay = value;
    } else if (name == kTimeoutKeyName) {
        scenario.protocol.timeoutS = value;
    } else {
        scenario.protocol.parameters[name] = value;
    }
}

}  // namespace

Json writeOverrides(const ProtocolOverrides& overrides)
{
    Json json = Json::object();
    for (const auto& [protocol, values] : overrides) {
        Json& section = json[protocol] = Json::object();
        for (const auto& [name, value] : values) {
            section[name] = name == "nesterov" ? Json(value != 0.0) : Json(value);
        }
        const ProtocolInfo* info = findProtocol(protocol);
        for (const ParameterInfo& parameter : info != nullptr ? info->parameters : std::vector<ParameterInfo>()) {
            if (const auto set = values.find(parameter.key); set != values.end()) {
                section[parameter.key] = writeParameter(set->second, parameter);
            }
        }
    }
    return json;
}

Result<ProtocolOverrides> readOverrides(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    ProtocolOverrides overrides;
    for (const auto& [id, section] : json.items()) {
        const std::string where = pathTo(path, id);
        const ProtocolInfo* protocol = findProtocol(id);
        if (protocol == nullptr) {
            return unknownKey(where, id, idsOf(protocols()));
        }
        GOSSIP_TRY(requireObject(section, where));
        overrides[id];
        for (const auto& [name, value] : section.items()) {
            const Result<double> number = readOverride(value, pathTo(where, name), name, *protocol);
            GOSSIP_TRY(number);
            overrides[id][name] = *number;
        }
    }
    return overrides;
}

void dropOverrides(Json& overrides, std::string_view path, const Json& value)
{
    const std::string name(path.substr(path.rfind('.') + 1));
    if (!overrides.is_object() || path != (isOverridableTrainingKey(name) ? "training." : "protocol.") + name) {
        return;
    }
    for (Json& own : overrides) {
        if (own.is_object() && own.erase(name) > 0 && name == kTimeoutKeyName) {
            own[name] = value;  // Unlike the other keys, the timeout does not carry over to another protocol.
        }
    }
}

void dropUnsupportedParameters(std::map<std::string, double>& values, const std::vector<ParameterInfo>& supported)
{
    std::erase_if(values, [&](const auto& parameter) {
        return std::none_of(supported.begin(), supported.end(), [&](const ParameterInfo& each) {
            return each.key == parameter.first &&
                   (each.choices.empty() || parameter.second < double(each.choices.size()));
        });
    });
}

Scenario withProtocol(const Scenario& scenario, const std::string& protocol)
{
    Scenario changed = scenario;
    if (protocol != scenario.protocol.id) {
        changed.protocol.id = protocol;
        changed.protocol.timeoutS.reset();
        dropUnsupportedParameters(changed.protocol.parameters, findProtocol(protocol)->parameters);
    }
    if (const auto found = scenario.protocolOverrides.find(protocol); found != scenario.protocolOverrides.end()) {
        for (const auto& [name, value] : found->second) {
            applyProtocolOverride(changed, name, value);
        }
    }
    changed.protocolOverrides.clear();
    return changed;
}

}  // namespace gossip::scenario
