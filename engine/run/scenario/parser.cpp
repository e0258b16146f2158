// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/parser.h"

#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/table_data.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/protocol_overrides.h"
#include "engine/run/scenario/removed_features.h"
#include "engine/run/scenario/scenario_document.h"
#include "engine/run/scenario/scenario_validation.h"

#include <algorithm>
#include <set>

namespace gossip {

namespace scenario {

Result<Scenario> resolve(Json document)
{
    if (!document.is_object()) {
        return error(GOSSIP_TEXT("The scenario is %1; it must be a JSON object such as {\"schema_version\": 1}"),
                     {formatForError(document)});
    }
    GOSSIP_TRY(dropRemovedFeatures(document));
    GOSSIP_TRY(checkKeys(document));
    if (findValue(document, "model.id") != nullptr && findValue(document, "model.layers") != nullptr) {
        return error(GOSSIP_TEXT("model: both id and layers are set; use only one of them"));
    }
    document.emplace("protocol", Json::object());  // Reading the section gives the parameters their defaults.
    Scenario scenario;
    for (const Key& key : keys()) {
        if (const Json* value = findValue(document, key.info.path)) {
            GOSSIP_TRY(key.read(*value, key.info.path, scenario));
        }
    }
    if (const Json* stop = findValue(document, "stop"); stop == nullptr || stop->empty()) {
        scenario.stop = defaultStop(scenario.workload);
    }
    if (!scenario.model.backbone.empty() && scenario.model.layers.empty() &&
        findValue(document, "model.id") == nullptr) {
        scenario.model.id = kPatchHead;
    }
    if (findValue(document, "workers.step_ms") == nullptr) {
        scenario.workers.stepMs = defaultStepMs(scenario.clock);
    }
    GOSSIP_TRY(checkCrossKeyConstraints(scenario));
    return scenario;
}

namespace {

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

}  // namespace scenario

Result<Scenario> parseScenario(std::string_view json, const std::vector<std::string>& overrides)
{
    Result<scenario::Json> document = scenario::parseStrictJson(json);
    GOSSIP_TRY(document);
    if (document->is_object()) {
        GOSSIP_TRY(scenario::applySettings(*document, overrides));
    }
    return scenario::resolve(std::move(*document));
}

Result<Scenario> scenarioForSingleRun(const Scenario& scenario, const std::vector<std::string>& overrides)
{
    const bool choosesProtocol =
        std::ranges::any_of(overrides, [](const std::string& each) { return each.starts_with("protocol.id="); });
    return choosesProtocol ? scenario::withOwnOverrides(scenario) : scenario;
}

Result<Scenario> withProtocol(const Scenario& scenario, const std::string& id, ChosenParameters& chosen)
{
    scenario::Json document = scenario::documentOf(scenario);
    chosen = scenario::switchProtocol(document, id, chosen);
    return scenario::resolve(std::move(document));
}

Result<Scenario> checkScenario(const Scenario& scenario)
{
    GOSSIP_TRY(scenario::checkGroupNames(scenario.workers.groups, "workers.groups"));
    GOSSIP_TRY(scenario::checkGroupNames(scenario.dataset.partition.classes, "dataset.partition.classes"));
    return scenario::resolve(scenario::documentOf(scenario));
}

std::string toJson(const Scenario& scenario)
{
    using scenario::Json;
    return scenario::documentOf(scenario).dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
