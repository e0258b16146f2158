// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario_document.h"

#include <string>

/// The user's rule in scenarios and files. All functions are thread-safe.
namespace gossip {

/// Returns the text that \p document would run if its protocol were the rule.
std::string ruleOf(const ScenarioDocument& document);

/// Returns \p document with \p text as its rule, but with the same protocol. Fails if no scenario can hold the text.
Result<ScenarioDocument> withRule(const ScenarioDocument& document, const std::string& text);

/// Returns the settings that make a scenario run the rule \p text.
Settings ruleSettings(const std::string& text);

/// Returns the text of a Lua file, or the rule of a scenario file (.json), whose other settings are ignored. The file
/// need not be trusted, and the rule need not compile. An error names the file.
Result<std::string> readRuleFile(const std::string& path);
/// Returns the same for a file called \p name whose content is \p text.
Result<std::string> ruleInFile(const std::string& text, const std::string& name);

}  // namespace gossip
