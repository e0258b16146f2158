// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/rule/rule.h"

#include <string_view>

/// Rewords Lua's error messages for a reader who has never seen Lua.
namespace gossip::rule {

/// The name under which a rule is compiled. Lua's messages begin with it, without the "=".
inline constexpr const char* kChunkName = "=rule";

/// Explains the message of Lua's compiler, and finds the line at which the user should look.
/// \param code  The codeOf() the text that failed to compile.
RuleError explainSyntaxError(std::string_view message, std::string_view code);

/// Explains the message of an error that Lua raised while it ran the rule.
LocalizedText explainRuntimeError(std::string_view message);

}  // namespace gossip::rule
