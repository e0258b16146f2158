// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/effective_settings.h"

#include "engine/core/spec/data_path.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/keys/keys.h"
#include "engine/run/scenario/scenario_document.h"

#include <algorithm>
#include <array>
#include <cstddef>

namespace gossip {

namespace {

/// A key, or all keys of a section, and the condition under which it has an effect.
struct EffectRule {
    std::string_view path;
    bool (*holds)(const Scenario&);
};

bool hasTrainingWorkload(const Scenario& s)
{
    return s.workload == Workload::training;
}

bool trainsOnUserData(const Scenario& s)
{
    return hasTrainingWorkload(s) && !s.dataset.path.empty();
}

bool trainsOnBuiltInData(const Scenario& s)
{
    return hasTrainingWorkload(s) && s.dataset.path.empty();
}

bool trainsWithSgd(const Scenario& s)
{
    return hasTrainingWorkload(s) && s.training.optimizer == Optimizer::sgd;
}

template <PartitionKind kKind>
bool trainsWithPartition(const Scenario& s)
{
    return hasTrainingWorkload(s) && s.dataset.partition.kind == kKind;
}

template <Schedule kKind>
bool trainsWithSchedule(const Scenario& s)
{
    return hasTrainingWorkload(s) && s.training.schedule.kind == kKind;
}

/// The elastic protocols can derive their pull from the learning rate, even in a workload without training.
bool usesLearningRate(const Scenario& s)
{
    const auto rho = s.protocol.parameters.find("rho");
    return hasTrainingWorkload(s) || (rho != s.protocol.parameters.end() && rho->second > 0.0);
}

/// The first rule that matches a key decides. A key that no rule matches always has an effect. No rule of a training
/// key may depend on the protocol, because the protocols of a comparison share one scenario.
constexpr auto kEffectRules = std::to_array<EffectRule>({
    {"workload_options.dimension", [](const Scenario& s) { return !hasTrainingWorkload(s); }},
    {"workload_options.start", [](const Scenario& s) { return s.workload == Workload::averaging; }},
    {"dataset.id", trainsOnBuiltInData},
    {"dataset.surface",
     [](const Scenario& s) { return trainsOnBuiltInData(s) && s.dataset.id.starts_with("surface"); }},
    {"dataset.import.good_class", hasTrainingWorkload},
    {"dataset.import", trainsOnUserData},
    {"dataset.split.validation_share", hasTrainingWorkload},
    {"dataset.split.seed",
     [](const Scenario& s) {
         return trainsOnUserData(s) || (hasTrainingWorkload(s) && s.dataset.split.validationShare > 0.0);
     }},
    {"dataset.split", trainsOnUserData},
    {"dataset.partition.alpha", trainsWithPartition<PartitionKind::dirichlet>},
    {"dataset.partition.shards_per_worker", trainsWithPartition<PartitionKind::shards>},
    {"dataset.partition.labels_per_worker", trainsWithPartition<PartitionKind::labels>},
    {"dataset.partition.exponent", trainsWithPartition<PartitionKind::quantity>},
    {"dataset.partition.classes", trainsWithPartition<PartitionKind::groups>},
    {"dataset", hasTrainingWorkload},
    {"model", hasTrainingWorkload},
    {"training.learning_rate", usesLearningRate},
    {"training.momentum", trainsWithSgd},
    {"training.nesterov", trainsWithSgd},
    {"training.schedule.at_epochs", trainsWithSchedule<Schedule::step>},
    {"training.schedule.factor", trainsWithSchedule<Schedule::step>},
    {"training.schedule.decay_share", trainsWithSchedule<Schedule::wsd>},
    {"training.schedule.epochs",
     [](const Scenario& s) { return hasTrainingWorkload(s) && s.training.schedule.needsLength(); }},
    {"training", hasTrainingWorkload},
    {"workers.step_jitter", [](const Scenario& s) { return s.clock == Clock::simulated; }},
    {"protocol_overrides", [](const Scenario& s) { return !s.protocolOverrides.empty(); }},
    {"stop.epochs", hasTrainingWorkload},
    {"stop.target_accuracy", hasTrainingWorkload},
    {"evaluation.every_s", [](const Scenario&) { return true; }},  // Every workload takes a record at these times.
    {"evaluation", hasTrainingWorkload},
});

bool isInSection(std::string_view path, std::string_view section)
{
    return path.starts_with(section) && (path.size() == section.size() || path[section.size()] == '.');
}

/// Returns false for a parameter that belongs to another variant of the protocol than the selected one.
bool isOfSelectedVariant(const ProtocolSpec& spec, std::string_view key)
{
    const ProtocolInfo* protocol = findProtocol(spec.id);
    if (protocol == nullptr) {
        return true;
    }
    std::string choice;
    for (const ParameterInfo& info : protocol->parameters) {
        if (info.key == key) {
            return info.onlyFor.empty() || choice.empty() || std::ranges::count(info.onlyFor, choice) > 0;
        }
        if (!info.choices.empty()) {
            const auto set = spec.parameters.find(info.key);
            const auto index = std::size_t(set == spec.parameters.end() ? info.defaultValue : set->second);
            choice = info.choices[std::min(index, info.choices.size() - 1)];
        }
    }
    return true;
}

/// Removes the value at \p path, and the sections that this leaves empty.
void eraseAtPath(scenario::Json& section, std::string_view path)
{
    const std::size_t dot = path.find('.');
    const auto found = section.find(std::string(path.substr(0, dot)));
    if (found == section.end()) {
        return;
    }
    if (dot != std::string_view::npos) {
        eraseAtPath(*found, path.substr(dot + 1));
    }
    if (dot == std::string_view::npos || found->empty()) {
        section.erase(found);
    }
}

}  // namespace

bool hasEffect(const Scenario& scenario, std::string_view path)
{
    if (constexpr std::string_view kProtocol = "protocol."; path.starts_with(kProtocol)) {
        return isOfSelectedVariant(scenario.protocol, path.substr(kProtocol.size()));
    }
    const auto rule =
        std::ranges::find_if(kEffectRules, [path](const EffectRule& each) { return isInSection(path, each.path); });
    return rule == kEffectRules.end() || rule->holds(scenario);
}

std::string toEffectiveJson(const Scenario& scenario)
{
    scenario::Json document = scenario::documentOf(scenario);
    const Scenario defaults;
    for (const scenario::Key& key : scenario::keys()) {
        // Whether an import key matters depends on the files, so it is kept only if it was set.
        const bool isUnsetImportKey =
            isInSection(key.info.path, "dataset.import") && key.write(scenario) == key.write(defaults);
        if (isUnsetImportKey || !hasEffect(scenario, key.info.path)) {
            eraseAtPath(document, key.info.path);
        }
    }
    for (const ParameterInfo& info : findProtocol(scenario.protocol.id)->parameters) {
        // In a comparison, the overrides may select the variant that inherits this value.
        const auto set = scenario.protocol.parameters.find(info.key);
        const bool mayBeInherited = !scenario.protocolOverrides.empty() && set != scenario.protocol.parameters.end() &&
                                    set->second != info.defaultValue;
        if (!mayBeInherited && !isOfSelectedVariant(scenario.protocol, info.key)) {
            eraseAtPath(document, "protocol." + info.key);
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
    for (const ParameterInfo& info : protocol->parameters) {
        const auto set = spec.parameters.find(info.key);
        if (set == spec.parameters.end()) {
            continue;
        }
        // A default of 0 stands for "off" or "automatic", and would be misread as a value.
        const bool isUnset = set->second == info.defaultValue && (!info.choices.empty() || info.defaultValue == 0.0);
        if (!isUnset && isOfSelectedVariant(spec, info.key)) {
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
