// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/run_settings.h"

#include "engine/core/list_search.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <set>

namespace gossip {

namespace {

/// Returns true for a key that does not change what the workers do, or for which settingsInEffect() has another.
bool isLeftOutOfRunSettings(const std::string& key)
{
    static const std::set<std::string> keys = {"name",          "title",          "description",     "workload",
                                               "dataset.id",    "dataset.path",   "model.id",        "model.layers",
                                               "workers.names", "workers.groups", "protocol.script", "clock"};
    constexpr std::array kSections = {"recording.", "checkpoint.", "nodes."};
    const auto holdsKey = [&key](const char* section) { return key.starts_with(section); };
    return keys.contains(key) || std::ranges::any_of(kSections, holdsKey);
}

std::string dataSettingOf(const Scenario& scenario)
{
    if (scenario.workload != Workload::training) {
        return fieldValue(scenario, "workload");
    }
    return fieldValue(scenario, scenario.dataset.path.empty() ? "dataset.id" : "dataset.path");
}

std::string paceSettingOf(const Scenario& scenario)
{
    switch (paceOf(scenario)) {
    case RunPace::slowed:
        return R"("slowed")";
    case RunPace::fullSpeed:
        return R"("full-speed")";
    case RunPace::simulated:
        return R"("simulated")";
    case RunPace::severalPcs:
        break;
    }
    return R"("several-pcs")";
}

/// Returns how many of the \p runs have each value of \p key.
std::map<std::string, int> countSettingValues(const std::vector<const RunSettings*>& runs, const std::string& key)
{
    std::map<std::string, int> counts;
    for (const RunSettings* run : runs) {
        if (const auto found = run->find(key); found != run->end()) {
            ++counts[found->second];
        }
    }
    return counts;
}

bool isMostCommonValue(const std::vector<const RunSettings*>& runs, const std::string& key, const std::string& value)
{
    std::map<std::string, int> others = countSettingValues(runs, key);
    const int count = others[value];
    others.erase(value);
    return std::ranges::all_of(others, [count](const auto& other) { return other.second < count; });
}

}  // namespace

RunPace paceOf(const Scenario& scenario)
{
    switch (scenario.clock) {
    case Clock::simulated:
        return RunPace::simulated;
    case Clock::distributed:
        return RunPace::severalPcs;
    case Clock::live:
        break;
    }
    return scenario.workers.stepMs > 0.0 ? RunPace::slowed : RunPace::fullSpeed;
}

RunSettings settingsInEffect(const Scenario& scenario)
{
    const Scenario used = withoutUnusedInterventions(scenario);
    RunSettings settings;
    for (const FieldInfo& field : editableFields(used)) {
        if (!isLeftOutOfRunSettings(field.path) && hasEffect(used, field.path)) {
            settings[field.path] = fieldValue(used, field.path);
        }
    }
    settings["faults"] = fieldValue(used, "faults");
    for (const char* key : {"workers.speed", "topology_changes", "sites"}) {  // No form has a field for these.
        if (hasEffect(used, key)) {
            settings[key] = fieldValue(used, key);
        }
    }
    settings[kDataSetting] = dataSettingOf(used);
    settings[kPaceSetting] = paceSettingOf(used);
    if (used.workload == Workload::training) {
        settings[kModelSetting] = fieldValue(used, used.model.id.empty() ? "model.layers" : "model.id");
    }
    if (paceOf(used) == RunPace::fullSpeed) {
        settings.erase("workers.step_ms");
    }
    if (settings.contains("workers.speed")) {
        std::vector<double> unusualSpeeds = used.workers.speed;
        std::erase(unusualSpeeds, 1.0);
        settings["workers.speed"] = nlohmann::json(unusualSpeeds).dump();
    }
    return settings;
}

const std::vector<std::string>& mainSettings()
{
    static const std::vector<std::string> keys = {
        "protocol.id", "workers.count",          "protocol.probability", "protocol.tau", "faults",
        kDataSetting,  "dataset.partition.kind", kModelSetting,          kPaceSetting};
    return keys;
}

std::vector<std::string> differingSettings(const std::vector<const RunSettings*>& runs)
{
    std::map<std::string_view, std::string_view> firstValues;
    std::set<std::string> differing;
    for (const RunSettings* run : runs) {
        for (const auto& [key, value] : *run) {
            const std::string_view firstValue = firstValues.try_emplace(key, value).first->second;
            if (value != firstValue) {
                differing.insert(key);
            }
        }
    }
    std::vector<std::string> keys;
    for (const std::string& key : mainSettings()) {
        if (differing.erase(key) > 0) {
            keys.push_back(key);
        }
    }
    keys.insert(keys.end(), differing.begin(), differing.end());
    return keys;
}

std::vector<std::string> distinguishingSettings(const RunSettings& run, const std::vector<const RunSettings*>& runs,
                                                const std::vector<std::string>& differing)
{
    std::vector<const RunSettings*> lookAlikes = runs;
    std::vector<std::string> unusualKeys;
    std::optional<std::string> lastTellingKey;
    for (const std::string& key : differing) {
        if (!run.contains(key)) {
            continue;
        }
        const std::string& value = run.at(key);
        const auto hasOtherValue = [&](const RunSettings* other) {
            return other->contains(key) && other->at(key) != value;
        };
        const bool tellsApart = std::erase_if(lookAlikes, hasOtherValue) > 0;
        if (tellsApart) {
            lastTellingKey = key;
        }
        if (!isMostCommonValue(runs, key, value) && (tellsApart || contains(mainSettings(), key))) {
            unusualKeys.push_back(key);
        }
    }
    if (unusualKeys.empty() && lastTellingKey) {
        return {*lastTellingKey};
    }
    return unusualKeys;
}

}  // namespace gossip
