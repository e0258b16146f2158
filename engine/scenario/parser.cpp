// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/parser.h"

#include "engine/core/json/simple_values.h"
#include "engine/core/json/value_format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/table_data.h"
#include "engine/scenario/keys/keys.h"
#include "engine/scenario/scenario_document.h"
#include "engine/scenario/scenario_validation.h"

#include <algorithm>
#include <set>

namespace gossip {

namespace scenario {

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

/// Rejects the names in \p section and its subsections that the table of keys does not have.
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

/// Puts the values that `protocol_overrides` has for the selected protocol in place of the general ones.
Result<void> applyOwnOverrides(Json& document)
{
    if (!document.contains(kOverridesKey)) {
        return {};
    }
    Scenario unused;  // Values are read into it only to validate them.
    GOSSIP_TRY(findKey(kOverridesKey)->read(document[kOverridesKey], kOverridesKey, unused));
    const ProtocolInfo* protocol = selectedProtocol(document);
    if (protocol == nullptr || !document["protocol"].is_object()) {
        return {};  // Reading the section reports this.
    }
    for (const Key* key : overridableKeys(protocol->id)) {
        if (const Json* value = findValue(document, overridePath(protocol->id, *key))) {
            // The general value is validated now, because the override is about to replace it.
            if (const Json* general = findValue(document, key->info.path)) {
                GOSSIP_TRY(key->read(*general, key->info.path, unused));
            }
            setValueAtPath(document, key->info.path, Json(*value));
        }
    }
    document.erase(kOverridesKey);
    return {};
}

/// Rejects duplicate group names, which a scenario built in memory can contain but a JSON object cannot.
Result<void> checkGroupNames(const Groups& groups, const std::string& path)
{
    std::set<std::string> seen;
    for (const auto& [name, members] : groups) {
        if (!seen.insert(name).second) {
            return error(GOSSIP_TEXT("%1: this key appears twice"), {pathTo(path, name)});
        }
    }
    return {};
}

}  // namespace

Result<Scenario> resolve(Json document)
{
    GOSSIP_TRY(checkSection(document, ""));
    if (findValue(document, "model.id") != nullptr && findValue(document, "model.layers") != nullptr) {
        return error(GOSSIP_TEXT("model: both id and layers are set; use only one of them"));
    }
    document.emplace("protocol", Json::object());  // Reading the section gives the parameters their defaults.
    GOSSIP_TRY(applyOwnOverrides(document));
    Scenario scenario;
    for (const Key& key : keys()) {
        if (const Json* value = findValue(document, key.info.path)) {
            GOSSIP_TRY(key.read(*value, key.info.path, scenario));
        }
    }
    const Json* stop = findValue(document, "stop");
    if (stop == nullptr || stop->empty()) {
        scenario.stop = defaultStop(scenario.workload);
    }
    const bool choosesModel = !scenario.model.layers.empty() || findValue(document, "model.id") != nullptr;
    if (!scenario.model.backbone.empty() && !choosesModel) {
        scenario.model.id = kPatchHead;
    }
    if (findValue(document, "workers.step_ms") == nullptr) {
        scenario.workers.stepMs = defaultStepMs(scenario.clock);
    }
    GOSSIP_TRY(checkCrossKeyConstraints(scenario));
    return scenario;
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

bool isLeftToProtocol(const Key& key, const Scenario& scenario)
{
    if (key.info.path == "network.delivery") {
        return scenario.network.delivery == Delivery::protocolDefault;
    }
    return key.info.path == "protocol.timeout_s" && !scenario.protocol.timeoutS;
}

}  // namespace scenario

Result<Scenario> parseScenario(std::string_view json, const std::vector<std::string>& settings)
{
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, ScenarioDocument::parse(json, settings));
    return document.scenario();
}

Result<Scenario> checkScenario(const Scenario& scenario)
{
    GOSSIP_TRY(scenario::checkGroupNames(scenario.workers.groups, "workers.groups"));
    GOSSIP_TRY(scenario::checkGroupNames(scenario.dataset.partition.classes, "dataset.partition.classes"));
    return scenario::resolve(scenario::documentOf(scenario));
}

std::string toJson(const Scenario& scenario)
{
    return scenario::documentOf(scenario).dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
