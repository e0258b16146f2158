// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/protocol_spec.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The protocol kRuleId, which the user writes in Lua 5.4 as the scenario's `protocol.script`.
///
/// A scenario may hold a text with errors, so that an unfinished rule can be saved and opened. Every error, also one of
/// syntax, ends the run with FailureKind::rule and Summary::ruleLine, and Summary::reason begins with the line. To
/// refuse a text that does not compile before a run begins, call checkRuleOf().
///
/// Each call of `print` becomes an Event of EventKind::printed in RunDelta::events, with the worker and the text.
///
/// Threading: all functions are thread-safe.
namespace gossip {

inline constexpr std::size_t kMaxRuleCharacters = 20'000;
/// The workers of a run share this many printed lines equally. A worker's further lines are dropped.
inline constexpr int kMaxPrintedLines = 2000;
inline constexpr std::size_t kMaxPrintedCharacters = 200;  ///< A longer line is cut off.

/// A mistake in a rule.
struct RuleError {
    int line = 0;           ///< Counted from 1, or 0 if the mistake has no line.
    LocalizedText message;  ///< Whole sentences for a reader who does not know Lua. They do not repeat `line`.

    /// Returns an error of FailureKind::rule, whose message begins with the line.
    [[nodiscard]] Error toError() const;
};

/// Returns the first syntax error of \p script, or an error if it is empty or too long. The text is only compiled, so
/// nothing of it runs.
std::optional<RuleError> checkRule(std::string_view script);

/// Returns checkRule() of the rule in \p spec. Other protocols always pass.
Result<void> checkRuleOf(const ProtocolSpec& spec);

/// Returns the text that the protocol kRuleId runs for \p spec, which is the default if ProtocolSpec::script is empty.
const std::string& scriptOf(const ProtocolSpec& spec);

/// Returns the text of a rule's file as a scenario holds it: by decodeText(), and without carriage returns.
Result<std::string> scriptFromFile(std::string_view bytes);

/// Returns one short line that stands for \p script in tables: the title of an example, or else a checksum.
std::string ruleLabel(const std::string& script);

/// A rule that comes with the program.
struct RuleExample {
    std::string id;     ///< The name of its file in resources/rules, without the extension.
    std::string title;  ///< Marked with GOSSIP_TEXT.
    std::string text;
    std::string japaneseText;  ///< The same code with Japanese comments.
};

/// Returns the examples. The first is GoSGD, whose `text` is the default of `protocol.script`.
const std::vector<RuleExample>& ruleExamples();

/// Something that a rule can use.
struct RuleReferenceRow {
    std::string code;
    std::string meaning;  ///< Marked with GOSSIP_TEXT.
};

/// Returns the whole reference, for the editor and the manual.
const std::vector<RuleReferenceRow>& ruleReference();

}  // namespace gossip
