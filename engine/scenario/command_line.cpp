// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/command_line.h>

#include "core/files.h"
#include "scenario/document.h"

#include <gossip/data_path.h>
#include <gossip/process.h>

#include <array>
#include <charconv>
#include <filesystem>
#include <string_view>
#include <vector>

namespace gossip {

namespace {

/// As the command line reads a file.
std::optional<Scenario> readAs(const std::string& path, const std::vector<std::string>& settings)
{
    std::error_code noPath;
    const std::string folder = std::filesystem::absolute(path, noPath).parent_path().string();
    Result<Scenario> scenario =
        parseScenario(platform::readFile(path, scenario::kMaxBytes).value_or(""), settings, folder);
    if (!scenario) {
        return std::nullopt;
    }
    makePathAbsolute(scenario->dataset, folder);
    return *scenario;
}

/// "key=value" for every simple key in which the scenarios differ.
std::vector<std::string> differences(const Scenario& from, const Scenario& to)
{
    std::vector<std::string> settings;
    for (const FieldInfo& field : scenarioFields()) {
        if (const std::string value = fieldValue(to, field.path); value != fieldValue(from, field.path)) {
            settings.push_back(field.path + "=" + value);
        }
    }
    const auto parameters = [&settings](const std::string& section, const auto& before, const auto& after) {
        for (const auto& [key, value] : after) {
            if (const auto found = before.find(key); found == before.end() || found->second != value) {
                std::array<char, 32> text{};
                const auto end = std::to_chars(text.data(), text.data() + text.size(), value).ptr;
                settings.push_back(section + "." + key + "=" + std::string(text.data(), end));
            }
        }
    };
    parameters("protocol", from.protocol.parameters, to.protocol.parameters);
    parameters("topology", from.topology.parameters, to.topology.parameters);
    return settings;
}

/// \param name  how the command line is told of the file
std::optional<std::string> byFile(const Scenario& scenario, const std::string& path, const std::string& name,
                                  const std::string& command)
{
    const std::optional<Scenario> base = readAs(path, {});
    if (!base) {
        return std::nullopt;
    }
    const std::vector<std::string> settings = differences(*base, scenario);
    const std::optional<Scenario> repeated = readAs(path, settings);
    if (!repeated || toJson(*repeated) != toJson(scenario)) {
        return std::nullopt;  // a list or an object differs, too
    }
    std::string line = "gossiplab-cli " + command + " " + shellQuoted(name);
    for (const std::string& setting : settings) {
        line += " --set " + shellQuoted(setting);
    }
    return line;
}

/// Texts of scenarios hold no raw line feeds.
std::string inOneLine(const std::string& json)
{
    std::string line;
    bool isIndent = false;
    for (const char c : json) {
        isIndent = c == '\n' || (isIndent && c == ' ');
        if (!isIndent) {
            line += c;
        }
    }
    return line;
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

std::string startingCommand(const Scenario& scenario)
{
    return scenario.clock == Clock::distributed ? "control --join NAME.member start" : "run";
}

std::optional<std::string> shippedCommand(const Scenario& scenario, const std::string& command)
{
    const std::string path = sharedFolder() + "/scenarios/" + scenario.name + ".json";
    std::error_code ignored;
    return std::filesystem::exists(path, ignored) ? byFile(scenario, path, scenario.name, command) : std::nullopt;
}

std::string commandLine(const Scenario& scenario, const std::string& path, const std::string& command)
{
    if (!path.empty()) {
        if (const auto line = byFile(scenario, path, path, command)) {
            return *line;
        }
    }
    if (const auto line = shippedCommand(scenario, command)) {
        return *line;
    }
    return "printf %s " + shellQuoted(inOneLine(toJson(scenario))) + " | gossiplab-cli " + command + " /dev/stdin";
}

}  // namespace gossip
