// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/fields.h"

#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/run/scenario/key_labels.h"
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/parser.h"
#include "engine/run/scenario/protocol_overrides.h"
#include "engine/run/scenario/scenario_document.h"
#include "engine/run/scenario/scenario_validation.h"
#include "engine/run/scenario/worker_count.h"

#include <algorithm>
#include <map>
#include <optional>
#include <type_traits>

namespace gossip {

namespace {

using scenario::Json;

/// The edge list is part of the key `topology`, but forms edit it separately.
constexpr auto kEdgeListPath = "topology.edges";

/// Refers to a parameter of the scenario's protocol or topology and to the map that holds its value.
template <class Values>
struct ParameterRef {
    const ParameterInfo* info;
    Values* values;
};

/// Finds the parameter for a path such as "protocol.probability". The values are const if \p AnyScenario is const.
template <class AnyScenario>
auto findParameter(AnyScenario& scenario, std::string_view path)
{
    using Found = ParameterRef<std::remove_reference_t<decltype((scenario.protocol.parameters))>>;
    const auto findIn = [&](const auto* described, const std::string& section, auto& values) -> std::optional<Found> {
        if (described == nullptr) {
            return std::nullopt;
        }
        const auto found = std::find_if(described->parameters.begin(), described->parameters.end(),
                                        [&](const ParameterInfo& each) { return section + each.key == path; });
        return found == described->parameters.end() ? std::nullopt : std::optional(Found{&*found, &values});
    };
    const auto parameter = findIn(findProtocol(scenario.protocol.id), "protocol.", scenario.protocol.parameters);
    return parameter ? parameter
                     : findIn(findTopology(scenario.topology.id), "topology.", scenario.topology.parameters);
}

/// Switches the step time to the default of the new \p clock, unless it was set to a custom value.
void adaptStepTimeToClock(WorkersSpec& workers, Clock clock)
{
    const Clock before = clock == Clock::simulated ? Clock::live : Clock::simulated;
    if (workers.measureStep || workers.stepMs == scenario::defaultStepMs(before) || workers.stepMs == 0.0) {
        workers.stepMs = scenario::defaultStepMs(clock);
    }
    workers.measureStep = false;
}

/// Gives each site the classes that it had, or else those that its first worker had. Without this, the sites and their
/// classes could only be changed together.
void adaptClassesToSites(Scenario& scenario, const Scenario& before)
{
    const Groups& earlier = before.dataset.partition.classes;
    const auto classesOf = [&](const std::string& site) {
        return std::ranges::find(earlier, site, &Groups::value_type::first);
    };
    Groups& classes = scenario.dataset.partition.classes;
    classes.clear();
    for (const auto& [site, members] : scenario.workers.groups) {
        auto held = classesOf(site);
        for (const auto& [earlierSite, earlierMembers] : before.workers.groups) {
            if (held == earlier.end() && std::ranges::count(earlierMembers, members.front()) > 0) {
                held = classesOf(earlierSite);
            }
        }
        if (held != earlier.end()) {
            classes.emplace_back(site, held->second);
        }
    }
}

void adaptToTopology(TopologySpec& topology, int workers)
{
    const TopologyInfo& info = *findTopology(topology.id);
    scenario::dropUnsupportedParameters(topology.parameters, info.parameters);
    if (info.hasEdgeList && topology.edges.empty() && workers > 1) {
        for (int worker = 0; worker < workers; ++worker) {
            topology.edges.emplace_back(worker, (worker + 1) % workers);  // An edge list starts as a directed ring.
        }
    }
}

/// Updates the keys that depend on the changed key \p path, so that the scenario stays consistent.
void updateDependentKeys(Scenario& scenario, const Scenario& before, std::string_view path)
{
    if (path == "workers.count") {
        scenario::adaptToWorkerCount(scenario, before.workers.count);
    } else if (path == "protocol.id") {
        scenario::dropUnsupportedParameters(scenario.protocol.parameters,
                                            findProtocol(scenario.protocol.id)->parameters);
    } else if (path == "topology.id") {
        adaptToTopology(scenario.topology, scenario.workers.count);
    } else if (path == "workers.groups") {
        adaptClassesToSites(scenario, before);
    } else if (path == "workload" && scenario.workload != before.workload) {
        scenario.stop = scenario::defaultStop(scenario.workload);
    } else if (path == "clock" && scenario.clock != before.clock) {
        adaptStepTimeToClock(scenario.workers, scenario.clock);
    }
}

Result<void> setKeyOrParameter(Scenario& scenario, std::string_view path, const Json& value)
{
    if (const auto parameter = findParameter(scenario, path)) {
        const Result<double> number = scenario::readParameter(value, std::string(path), *parameter->info);
        GOSSIP_TRY(number);
        (*parameter->values)[parameter->info->key] = *number;
        return {};
    }
    if (path == kEdgeListPath) {
        Json topology = scenario::writeTopology(scenario.topology);
        topology["edges"] = value;
        return setKeyOrParameter(scenario, "topology", topology);
    }
    const scenario::Key* key = scenario::findKey(path);
    if (key == nullptr) {
        return error(GOSSIP_TEXT("%1: unknown scenario key"), {truncateForDisplay(path, 200)});
    }
    return key->read(value, scenario);
}

void appendParameterFields(const std::string& section, const std::vector<ParameterInfo>& parameters,
                           std::vector<FieldInfo>& fields)
{
    using Type = FieldInfo::Type;
    for (const ParameterInfo& parameter : parameters) {
        const Type numeric = parameter.integer ? Type::integer : Type::number;
        fields.push_back({.path = section + "." + parameter.key,
                          .type = parameter.choices.empty() ? numeric : Type::choice,
                          .minimum = parameter.minimum,
                          .maximum = parameter.maximum,
                          .unit = parameter.unit,
                          .choices = parameter.choices,
                          .label = parameter.label,
                          .help = parameter.help});
    }
}

FieldInfo edgeListField()
{
    FieldInfo field = describeKey(kEdgeListPath);
    field.entry = FieldInfo::Entry::list;
    field.help = GOSSIP_TEXT(
        "Directed links between workers, numbered from 0. Example: [0, 1], [1, 0] links two workers both ways.");
    return field;
}

}  // namespace

const std::vector<FieldInfo>& scenarioFields()
{
    static const std::vector<FieldInfo> fields = [] {
        std::vector<FieldInfo> all;
        for (const scenario::Key& key : scenario::keys()) {
            if (key.isScalar) {
                all.push_back(key.info);
            }
        }
        return all;
    }();
    return fields;
}

std::vector<FieldInfo> editableFields(const Scenario& scenario)
{
    std::vector<FieldInfo> fields;
    for (const scenario::Key& key : scenario::keys()) {
        const std::string& path = key.info.path;
        if (path == "protocol") {
            appendParameterFields(path, findProtocol(scenario.protocol.id)->parameters, fields);
        } else if (path == "topology") {
            const TopologyInfo& topology = *findTopology(scenario.topology.id);
            appendParameterFields(path, topology.parameters, fields);
            if (topology.hasEdgeList) {
                fields.push_back(edgeListField());
            }
        } else if (path != "schema_version" && (key.isScalar || key.info.entry != FieldInfo::Entry::plain)) {
            fields.push_back(effectiveFieldInfo(scenario, path).value_or(key.info));
        }
    }
    return fields;
}

std::optional<FieldInfo> effectiveFieldInfo(const Scenario& scenario, std::string_view path)
{
    const scenario::Key* key = scenario::findKey(path);
    if (key == nullptr || !key->isScalar) {
        return std::nullopt;
    }
    FieldInfo info = key->info;
    if (key->effectiveRange) {
        const scenario::Range allowed = key->effectiveRange(scenario);
        info.minimum = allowed.minimum;
        info.maximum = allowed.maximum;
    }
    return info;
}

std::string fieldValue(const Scenario& scenario, std::string_view path)
{
    Json value(Json::value_t::discarded);
    if (const auto parameter = findParameter(scenario, path)) {
        const auto set = parameter->values->find(parameter->info->key);
        value = scenario::writeParameter(set == parameter->values->end() ? parameter->info->defaultValue : set->second,
                                         *parameter->info);
    } else if (const scenario::Key* key = scenario::findKey(path)) {
        value = key->write(scenario);
    } else if (path == kEdgeListPath) {
        value = scenario.topology.edges;
    }
    if (value.is_discarded()) {
        return "\"\"";
    }
    scenario::normalizeWholeNumbers(value);
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Result<void> setFieldValue(Scenario& scenario, std::string_view path, std::string_view jsonValue)
{
    const Result<Json> value = scenario::parseStrictJson(jsonValue);
    if (!value) {
        return error(GOSSIP_TEXT("%1: %2"), {truncateForDisplay(path, 200), value.error().message});
    }
    Scenario changed = scenario;
    GOSSIP_TRY(setKeyOrParameter(changed, path, *value));
    updateDependentKeys(changed, scenario, path);
    if (fieldValue(changed, path) != fieldValue(scenario, path)) {
        Json overrides = scenario::writeOverrides(changed.protocolOverrides);
        scenario::dropOverrides(overrides, path, *value);
        GOSSIP_TRY(setKeyOrParameter(changed, "protocol_overrides", overrides));
    }
    Result<Scenario> checked = checkScenario(changed);
    GOSSIP_TRY(checked);
    scenario = std::move(*checked);
    return {};
}

}  // namespace gossip
