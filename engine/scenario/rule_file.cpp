// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/rule_file.h"

#include "engine/core/json/json_document.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/rule/rule.h"

#include <filesystem>

namespace gossip {

namespace {

constexpr const char* kRuleOverridePath = "protocol_overrides.rule.script";

/// Returns the setting that gives \p key the rule \p text. Invalid UTF-8 is replaced.
std::string scriptSetting(const std::string& key, const std::string& text)
{
    const Json script = text.empty() ? "\n" : text;  // A scenario refuses an empty text.
    return key + "=" + script.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Error noRuleError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 has no rule. A rule is plain text of at most %2 characters."),
                 {path, formatCount(kMaxRuleCharacters)});
}

Result<std::string> ruleInScenarioFile(const std::string& text, const std::string& path)
{
    const Result<ScenarioDocument> document = ScenarioDocument::parse(text);
    if (!document) {
        return error(GOSSIP_TEXT("%1: %2"), {path, document.error().message});
    }
    // Every scenario has the default rule, which counts only if the scenario selects it.
    const std::string rule = ruleOf(*document);
    if (document->scenario().protocol.id != kRuleId && rule == ruleOf(ScenarioDocument())) {
        return noRuleError(path);
    }
    return rule;
}

Result<std::string> ruleInLuaFile(const std::string& text, const std::string& path)
{
    const Result<std::string> script = scriptFromFile(text);
    if (!script) {
        return error(GOSSIP_TEXT("%1: %2"), {path, script.error().message});
    }
    const Result<ScenarioDocument> document = withRule(ScenarioDocument(), *script);
    if (!document) {
        return noRuleError(path);
    }
    return ruleOf(*document);
}

}  // namespace

std::string ruleOf(const ScenarioDocument& document)
{
    // The window asks after every change of a setting, so the two common cases do not resolve the document again.
    if (document.scenario().protocol.id == kRuleId) {
        return scriptOf(document.scenario().protocol);
    }
    if (findValue(Json::parse(document.json()), kRuleOverridePath) == nullptr) {
        return ruleExamples().front().text;
    }
    const Result<ScenarioDocument> selected = document.with({std::string("protocol.id=") + kRuleId});
    return selected ? selected->scenario().protocol.script : ruleExamples().front().text;
}

Result<ScenarioDocument> withRule(const ScenarioDocument& document, const std::string& text)
{
    return document.with({scriptSetting(kRuleOverridePath, text)});
}

Settings ruleSettings(const std::string& text)
{
    return {std::string("protocol.id=") + kRuleId, scriptSetting("protocol.script", text)};
}

Result<std::string> readRuleFile(const std::string& path)
{
    std::error_code unreadable;
    const bool isFile = std::filesystem::is_regular_file(path, unreadable);  // Reading a pipe could block forever.
    const auto text = isFile ? platform::readFile(path, kMaxDocumentBytes) : std::nullopt;
    if (!text) {
        return error(GOSSIP_TEXT("%1 cannot be read. Choose a Lua file or a scenario file."), {path});
    }
    return ruleInFile(*text, path);
}

Result<std::string> ruleInFile(const std::string& text, const std::string& name)
{
    if (lowercaseExtension(name) == "json") {
        return ruleInScenarioFile(text, name);
    }
    return ruleInLuaFile(text, name);
}

}  // namespace gossip
