// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/rule/rule_syntax.h"

#include "engine/core/text/format.h"
#include "engine/core/text/text_encoding.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/rule/lua_api.h"
#include "engine/exchange/protocols/rule/lua_errors.h"
#include "engine/exchange/protocols/rule/rule.h"

#include <algorithm>
#include <cctype>
#include <memory>
#include <new>

namespace gossip {

namespace {

/// If \p text begins with a long bracket such as [[ or [==[, returns the bracket that closes it.
std::optional<std::string> closingLongBracket(std::string_view text)
{
    if (!text.starts_with('[')) {
        return std::nullopt;
    }
    const std::size_t second = text.find_first_not_of('=', 1);
    if (second == std::string_view::npos || text[second] != '[') {
        return std::nullopt;
    }
    return "]" + std::string(second - 1, '=') + "]";
}

/// Returns the length of the quoted text with which \p text begins, including its quotation marks.
std::size_t quotedLength(std::string_view text)
{
    const char quote = text.front();
    std::size_t end = 1;
    while (end < text.size() && text[end] != quote) {
        if (text[end] == '\\') {
            ++end;  // The escaped character cannot end the text.
        }
        ++end;
    }
    return end + 1;
}

/// Returns the length of the comment or quoted text with which \p text begins, or 0 if it begins with code. If that is
/// never closed, the length may exceed that of \p text.
std::size_t nonCodeLength(std::string_view text)
{
    const bool isComment = text.starts_with("--");
    const std::string_view body = isComment ? text.substr(2) : text;
    if (const std::optional<std::string> closing = closingLongBracket(body)) {
        return std::min(text.find(*closing), text.size()) + closing->size();
    }
    if (isComment) {
        return std::min(text.find('\n'), text.size());
    }
    if (text.starts_with('"') || text.starts_with('\'')) {
        return quotedLength(text);
    }
    return 0;
}

int lineAt(std::string_view text, std::size_t position)
{
    return 1 + int(std::ranges::count(text.substr(0, position), '\n'));
}

/// Refuses the texts that a scenario cannot hold.
std::optional<RuleError> checkCharacters(std::string_view script)
{
    const std::optional<std::vector<char32_t>> characters = decodeUtf8(script);
    if (!characters) {
        return RuleError{lineAt(script, validUtf8Length(script)), {GOSSIP_TEXT("Save the rule as UTF-8 text."), {}}};
    }
    if (characters->empty() || characters->size() > kMaxRuleCharacters) {
        return RuleError{0, {GOSSIP_TEXT("A rule must have 1 to %1 characters."), {formatCount(kMaxRuleCharacters)}}};
    }
    const auto hidden =
        std::ranges::find_if(*characters, [](char32_t c) { return isControl(c) && c != '\n' && c != '\t'; });
    if (hidden != characters->end()) {
        return RuleError{1 + int(std::count(characters->begin(), hidden, U'\n')),
                         {GOSSIP_TEXT("This line has an invisible control character. Type it again."), {}}};
    }
    return std::nullopt;
}

}  // namespace

std::string rule::codeOf(std::string_view script)
{
    std::string code(script);
    for (std::size_t at = 0; at < script.size();) {
        const std::size_t length = nonCodeLength(script.substr(at));
        for (std::size_t i = at; i < std::min(at + length, script.size()); ++i) {
            if (code[i] != '\n') {
                code[i] = ' ';
            }
        }
        at += std::max<std::size_t>(length, 1);
    }
    return code;
}

std::string rule::withReproducibleLength(std::string_view script)
{
    const std::string code = codeOf(script);
    std::string rewritten;
    for (std::size_t i = 0; i < script.size(); ++i) {
        if (code[i] == '#') {
            rewritten += " true^";
        } else {
            rewritten += script[i];
        }
    }
    return rewritten;
}

Error RuleError::toError() const
{
    if (line <= 0) {
        return {message, FailureKind::rule, line};
    }
    const LocalizedText withLine{GOSSIP_TEXT("Line %1 of the rule: %2"), {std::to_string(line), message}};
    return {withLine, FailureKind::rule, line};
}

std::optional<RuleError> checkRule(std::string_view script)
{
    if (std::optional<RuleError> mistake = checkCharacters(script)) {
        return mistake;
    }
    // With a table of globals of its own, a rule could keep variables that a checkpoint would miss.
    const std::string code = rule::codeOf(script);
    for (std::size_t at = code.find("_ENV"); at != std::string::npos; at = code.find("_ENV", at + 1)) {
        const bool followsLetter = at > 0 && std::isalpha(static_cast<unsigned char>(code[at - 1])) != 0;
        if (!followsLetter) {
            return RuleError{lineAt(code, at), {GOSSIP_TEXT("“%1” is not available in a rule."), {"_ENV"}}};
        }
    }
    const std::unique_ptr<lua_State, decltype(&lua_close)> lua(luaL_newstate(), lua_close);
    if (!lua) {
        throw std::bad_alloc();
    }
    if (luaL_loadbufferx(lua.get(), script.data(), script.size(), rule::kChunkName, "t") != LUA_OK) {
        return rule::explainSyntaxError(lua_tostring(lua.get(), -1), code);
    }
    // The program could not call a hook that is local.
    const std::size_t localFunction = ("\n" + code).find("\nlocal function");
    if (localFunction != std::string::npos) {
        return RuleError{lineAt(code, localFunction),
                         {GOSSIP_TEXT("Remove the word “local” before “%1”."), {"function"}}};
    }
    return std::nullopt;
}

Result<void> checkRuleOf(const ProtocolSpec& spec)
{
    if (spec.id != kRuleId) {
        return {};
    }
    if (const std::optional<RuleError> mistake = checkRule(scriptOf(spec))) {
        return mistake->toError();
    }
    return {};
}

Result<std::string> scriptFromFile(std::string_view bytes)
{
    GOSSIP_TRY_ASSIGN(DecodedText decoded, decodeText(bytes));
    std::erase(decoded.text, '\r');
    return std::move(decoded.text);
}

}  // namespace gossip
