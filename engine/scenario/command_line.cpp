// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/command_line.h"

#include "engine/core/json/json_document.h"
#include "engine/core/platform/files.h"
#include "engine/core/platform/process.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/scenario_document.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <string_view>
#include <vector>

namespace gossip {

namespace {

/// Returns "key=value" for every scalar key and parameter in which \p to differs from \p from.
std::vector<std::string> differingSettings(const Scenario& from, const Scenario& to)
{
    std::vector<std::string> settings;
    for (const FieldInfo& field : editableFields(to)) {
        if (field.isList() || !hasEffect(to, field.path)) {
            continue;
        }
        const std::string value = fieldValue(to, field.path);
        if (value != fieldValue(from, field.path)) {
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
    const std::string json = platform::readFile(path, kMaxDocumentBytes).value_or("");
    const std::string folder = std::filesystem::path(path).parent_path().string();
    const Result<ScenarioDocument> base = ScenarioDocument::parse(json, {}, folder);
    if (!base) {
        return std::nullopt;
    }
    // The protocol applies first, and brings its tuning.
    Settings settings;
    if (base->scenario().protocol.id != scenario.protocol.id) {
        settings.push_back("protocol.id=" + scenario.protocol.id);
    }
    const Result<ScenarioDocument> tuned = base->with(settings);
    if (!tuned) {
        return std::nullopt;
    }
    std::ranges::copy(differingSettings(tuned->scenario(), scenario), std::back_inserter(settings));
    if (scenario.sites != tuned->scenario().sites) {
        settings.push_back("sites=" + fieldValue(scenario, "sites"));
    }
    if (scenario.interventions != tuned->scenario().interventions) {
        settings.push_back(faultsSetting(scenario));
    }
    const Result<ScenarioDocument> repeated = ScenarioDocument::parse(json, settings, folder);
    if (!repeated || toEffectiveJson(repeated->scenario()) != toEffectiveJson(scenario)) {
        return std::nullopt;  // A list or an object differs as well.
    }
    // The rival in a race also gets changes that mean nothing to it. A file may hold those, but a command may not.
    if (!refuseUnusedChoices(unusedSettings(repeated->scenario()), json, settings)) {
        return std::nullopt;
    }
    constexpr std::size_t kMaxOptionsLength = 1200;  // A longer command would fill a page of a report.
    const std::string options = formatSetOptions(settings);
    if (options.size() > kMaxOptionsLength) {
        return std::nullopt;
    }
    const std::string plainCommand = "gossiplab-cli " + command + " " + shellQuoted(scenario.name);
    return options.empty() ? plainCommand : plainCommand + " " + options;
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
        if (c == '\'') {
            quoted += "'\\''";  // This ends the quotation, adds an escaped apostrophe and begins a new quotation.
        } else {
            quoted += c;
        }
    }
    return quoted + "'";
}

std::string formatSetOptions(const std::vector<std::string>& settings)
{
    std::string options;
    for (const std::string& setting : settings) {
        if (!options.empty()) {
            options += ' ';
        }
        options += "--set " + shellQuoted(setting);
    }
    return options;
}

std::string faultsSetting(const Scenario& scenario)
{
    return "faults=" + fieldValue(scenario, "faults");
}

std::string startSubcommand(const Scenario& scenario)
{
    if (scenario.clock != Clock::distributed) {
        return "run";
    }
    // A scenario need not list its hosts, and then the command asks for two PCs.
    return "run --pcs " + std::to_string(std::max<std::size_t>(2, scenario.nodes.hosts.size()));
}

std::optional<std::string> bundledScenarioCommand(const Scenario& scenario, const std::string& command)
{
    const std::string path = resourceFolder() + "/scenarios/" + scenario.name + ".json";
    std::error_code ignored;
    if (!std::filesystem::exists(path, ignored)) {
        return std::nullopt;
    }
    return commandFromFile(scenario, path, command);
}

}  // namespace gossip
