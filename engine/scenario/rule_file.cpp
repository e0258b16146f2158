// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/rule_file.h"

#include "engine/core/json/json_document.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/rule/rule.h"

#include <filesystem>

namespace gossip {

std::string ruleOf(const ScenarioDocument& document)
{
    const Result<ScenarioDocument> selected = document.with({std::string("protocol.id=") + kRuleId});
    return selected ? selected->scenario().protocol.script : ruleExamples().front().text;
}

Result<ScenarioDocument> withRule(const ScenarioDocument& document, const std::string& text)
{
    const Json script = text.empty() ? "\n" : text;  // A scenario refuses an empty text.
    return document.with(
        {"protocol_overrides.rule.script=" + script.dump(-1, ' ', false, Json::error_handler_t::replace)});
}

Result<std::string> readRuleFile(const std::string& path)
{
    std::error_code unreadable;
    const bool isFile = std::filesystem::is_regular_file(path, unreadable);  // Reading a pipe could block forever.
    const auto text = isFile ? platform::readFile(path, kMaxDocumentBytes) : std::nullopt;
    if (!text) {
        return error(GOSSIP_TEXT("%1 cannot be read. Choose a Lua file or a scenario file."), {path});
    }
    const bool isScenario = lowercaseExtension(path) == "json";
    const auto document = isScenario ? ScenarioDocument::parse(*text) : withRule({}, scriptFromFile(*text));
    if (isScenario && !document) {
        return error(GOSSIP_TEXT("%1: %2"), {path, document.error().message});
    }
    if (!document || (isScenario && document->scenario().protocol.id != kRuleId && ruleOf(*document) == ruleOf({}))) {
        return error(GOSSIP_TEXT("%1 has no rule. A rule is plain text of at most %2 characters."),
                     {path, formatCount(kMaxRuleCharacters)});
    }
    return ruleOf(*document);
}

}  // namespace gossip
