// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/run_settings.h"

#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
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

/// Adds the values in which the link or the PC of a site differs from those of all sites.
void addOwnSiteSettings(const Scenario& scenario, RunSettings& settings)
{
    const nlohmann::json sites = nlohmann::json::parse(fieldValue(scenario, "sites"));
    for (const auto& [site, own] : sites.items()) {
        for (const auto& [name, value] : own.items()) {
            const std::string key = kSiteSettingPrefix + site + '.' + name;
            const auto general = settings.find(describeKey(key).path);
            if (general != settings.end() && general->second != value.dump()) {
                settings[key] = value.dump();
            }
        }
    }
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
    for (const char* key : {"workers.speed", "topology_changes"}) {  // No form has a field for these.
        if (hasEffect(used, key)) {
            settings[key] = fieldValue(used, key);
        }
    }
    addOwnSiteSettings(used, settings);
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

std::optional<std::string> settingValue(const RunSettings& run, const std::string& key)
{
    auto found = run.find(key);
    if (found == run.end() && key.starts_with(kSiteSettingPrefix)) {
        found = run.find(describeKey(key).path);
    }
    return found == run.end() ? std::nullopt : std::optional(found->second);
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
    // A run in which a site has no value of its own has the value of all sites.
    for (const auto& first : firstValues) {
        const std::string key(first.first);
        const auto hasOtherValue = [&](const RunSettings* run) {
            const std::optional<std::string> value = settingValue(*run, key);
            return value && *value != first.second;
        };
        if (key.starts_with(kSiteSettingPrefix) && std::ranges::any_of(runs, hasOtherValue)) {
            differing.insert(key);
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

}  // namespace gossip
