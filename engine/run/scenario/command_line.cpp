// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/command_line.h"

#include "engine/core/json/json_document.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/system/files.h"
#include "engine/core/system/process.h"
#include "engine/run/scenario/effective_settings.h"
#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <vector>

namespace gossip {

namespace {

/// Loads a scenario file and applies \p settings in the same way as gossiplab-cli does. Returns nullopt on any error.
std::optional<Scenario> loadWithSettings(const std::string& path, const std::vector<std::string>& settings)
{
    std::error_code noPath;
    const std::string folder = std::filesystem::absolute(path, noPath).parent_path().string();
    Result<Scenario> scenario =
        parseScenario(platform::readFile(path, scenario::kMaxDocumentBytes).value_or(""), settings);
    if (!scenario) {
        return std::nullopt;
    }
    makePathsAbsolute(*scenario, folder);
    return *scenario;
}

/// Returns "key=value" for every scalar key and parameter in which \p to differs from \p from.
std::vector<std::string> differingSettings(const Scenario& from, const Scenario& to)
{
    std::vector<std::string> settings;
    for (const FieldInfo& field : editableFields(to)) {
        if (const std::string value = fieldValue(to, field.path);
            !field.isList() && hasEffect(to, field.path) && value != fieldValue(from, field.path)) {
            settings.push_back(field.path + "=" + value);
        }
    }
    return settings;
}

/// Returns the command that reproduces \p scenario from its bundled file \p path plus --set options, or nullopt if that
/// is not possible.
std::optional<std::string> commandFromFile(const Scenario& scenario, const std::string& path,
                                           const std::string& command)
{
    const std::optional<Scenario> base = loadWithSettings(path, {});
    if (!base) {
        return std::nullopt;
    }
    std::vector<std::string> settings = differingSettings(*base, scenario);
    std::optional<Scenario> repeated = loadWithSettings(path, settings);
    if (repeated && command == "run") {
        // `run` applies the overrides of a protocol that is chosen with --set, so their keys must be given too.
        const Result<Scenario> single = scenarioForSingleRun(*repeated, settings);
        for (const std::string& setting : differingSettings(single ? *single : *repeated, scenario)) {
            if (std::ranges::count(settings, setting) == 0) {
                settings.push_back(setting);
            }
        }
        repeated->protocolOverrides = scenario.protocolOverrides;  // They have no other effect on a single run.
    }
    if (!repeated || toEffectiveJson(*repeated) != toEffectiveJson(scenario)) {
        return std::nullopt;  // A list or an object differs as well.
    }
    return "gossiplab-cli " + command + " " + shellQuoted(scenario.name) + (settings.empty() ? "" : " ") +
           formatSetOptions(settings);
}

}  // namespace

std::string shellQuoted(const std::string& text)
{
    constexpr std::string_view kPlain = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_./=:,@%+-";
    if (!text.empty() && text.find_first_not_of(kPlain) == std::string::npos) {
        return text;
    }
    std::string quoted = "'";
    for (const char c : text) {
        quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return quoted + "'";
}

std::string formatSetOptions(const std::vector<std::string>& settings)
{
    std::string options;
    for (const std::string& setting : settings) {
        options += (options.empty() ? "--set " : " --set ") + shellQuoted(setting);
    }
    return options;
}

std::string startSubcommand(const Scenario& scenario)
{
    return scenario.clock == Clock::distributed ? "cluster start --join NAME.member" : "run";
}

std::optional<std::string> bundledScenarioCommand(const Scenario& scenario, const std::string& command)
{
    const std::string path = resourceFolder() + "/scenarios/" + scenario.name + ".json";
    std::error_code ignored;
    return std::filesystem::exists(path, ignored) ? commandFromFile(scenario, path, command) : std::nullopt;
}

}  // namespace gossip
