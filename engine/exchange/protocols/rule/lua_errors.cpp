// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/rule/lua_errors.h"

#include "engine/core/text/utf8.h"

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <string>

namespace gossip::rule {

namespace {

/// An explanation that applies if any of the signs appears in a line or in a message.
struct Hint {
    std::initializer_list<std::string_view> signs;
    const char* text;
};

bool appearsIn(std::string_view text, std::string_view sign)
{
    return text.find(sign) != std::string_view::npos;
}

/// Returns the text of the first hint that applies to \p text, or null.
const char* findHint(std::initializer_list<Hint> hints, std::string_view text)
{
    for (const Hint& hint : hints) {
        if (std::ranges::any_of(hint.signs, [text](std::string_view sign) { return appearsIn(text, sign); })) {
            return hint.text;
        }
    }
    return nullptr;
}

/// Returns what follows the first \p mark in \p text, or nothing if there is none.
std::string_view textAfter(std::string_view text, std::string_view mark)
{
    const std::size_t at = text.find(mark);
    return at == std::string_view::npos ? std::string_view() : text.substr(at + mark.size());
}

/// Returns the number that follows the first \p mark in \p text, or 0 if there is none.
int numberAfter(std::string_view text, std::string_view mark)
{
    const std::string_view rest = textAfter(text, mark);
    int number = 0;
    std::from_chars(rest.data(), rest.data() + rest.size(), number);
    return number;
}

/// Returns the first name or token that \p text has in single quotation marks.
std::string firstQuoted(std::string_view text)
{
    constexpr std::size_t kMaxCharacters = 40;
    const std::string_view rest = textAfter(text, "'");
    return truncateForDisplay(rest.substr(0, rest.find('\'')), kMaxCharacters);
}

/// Returns Lua's message without the "rule:12: " with which it may begin.
std::string withoutPosition(std::string_view message)
{
    constexpr std::size_t kMaxCharacters = 200;
    if (message.starts_with("rule:")) {
        message = textAfter(message, ": ");
    }
    return truncateForDisplay(message, kMaxCharacters);
}

/// Returns the first character of \p line that is not ASCII, if there is one.
std::optional<std::string_view> firstNonAsciiCharacter(std::string_view line)
{
    const auto first = std::ranges::find_if(line, [](char c) { return (c & 0x80) != 0; });
    if (first == line.end()) {
        return std::nullopt;
    }
    const std::string_view rest = line.substr(std::size_t(first - line.begin()));
    constexpr std::size_t kMaxCharacterBytes = 4;
    std::size_t bytes = 1;
    while (bytes < kMaxCharacterBytes && validUtf8Length(rest.substr(0, bytes)) == 0) {
        ++bytes;
    }
    return rest.substr(0, bytes);
}

/// Explains the mistake if \p line has a full-width character, or syntax of another programming language.
std::optional<LocalizedText> explainForeignSyntax(std::string_view line)
{
    if (const std::optional<std::string_view> character = firstNonAsciiCharacter(line)) {
        return LocalizedText{GOSSIP_TEXT("The character “%1” can stand only in a comment. Use plain half-width "
                                         "letters, digits, signs and spaces."),
                             {truncateForDisplay(*character, 1)}};
    }
    // A line break is put before the line, so that a sign can match its start.
    const char* hint = findHint(
        {{{"!="}, GOSSIP_TEXT("Write ~= for “is not equal to”, instead of !=.")},
         {{"+=", "-=", "*=", "/=", "++"}, GOSSIP_TEXT("Lua has no +=, ++ or the like. Write it out: n = n + 1.")},
         {{"&&", "||", "!"}, GOSSIP_TEXT("Write the words and, or, not instead of &&, ||, !.")},
         {{"**"}, GOSSIP_TEXT("Write a ^ b for a power, instead of a ** b.")},
         {{"\n//", "\n# ", " // ", " # ", "/*"}, GOSSIP_TEXT("A comment begins with two hyphens: -- like this.")},
         {{"\ndef ", "elif ", ":", ") {", "){"},
          GOSSIP_TEXT("Lua has no colons or braces around blocks. Write: function f() ... end, or: if a then ... "
                      "elseif b then ... else ... end.")}},
        "\n" + std::string(line));
    if (hint == nullptr) {
        return std::nullopt;
    }
    return LocalizedText{hint, {}};
}

/// Returns the explanation of a message of Lua's compiler, or null if there is none.
const char* syntaxHint(std::string_view message)
{
    return findHint(
        {{{"'then' expected near '='"}, GOSSIP_TEXT("Write == to compare. A single = gives a variable a value.")},
         {{"'then' expected"}, GOSSIP_TEXT("“then” is missing after the condition: if a < b then ... end.")},
         {{"'do' expected", "'in' expected"},
          GOSSIP_TEXT("A loop is written as: for i = 1, n do ... end, or: while a < b do ... end.")},
         {{"'end' expected"},
          GOSSIP_TEXT("An “end” is missing in the block that begins here. Every function, if, for and while needs "
                      "its own.")},
         {{"<eof> expected near 'end'"},
          GOSSIP_TEXT("This “end” closes nothing. There is one too many, here or above.")},
         {{"')' expected", "'}' expected", "']' expected"},
          GOSSIP_TEXT("A bracket is not closed, or a comma or an operator is missing inside it.")},
         {{"unfinished"}, GOSSIP_TEXT("A quoted text or a long comment is not closed.")},
         {{"near <eof>"}, GOSSIP_TEXT("The rule ends in the middle of a statement.")}},
        message);
}

/// Returns the explanation of a runtime error, or null if there is none.
const char* runtimeHint(std::string_view message)
{
    return findHint(
        {{{"'for'", "for iterator"},
          GOSSIP_TEXT("A for loop needs numbers, as in: for i = 1, n do, or a table, as in: for k, v in pairs(t) do.")},
         {{"index a vector"}, GOSSIP_TEXT("The single elements of a vector cannot be read or changed.")},
         {{"attempt to index"}, GOSSIP_TEXT("Only a table has entries. Create one first: t = {}.")},
         {{"attempt to call"},
          GOSSIP_TEXT("Something that is not a function is followed by brackets. Check its spelling, or write * to "
                      "multiply.")},
         {{"a nil value", "with nil", "compare nil", "two nil", "got nil", "got no value", "index is nil"},
          GOSSIP_TEXT("A value is missing (nil). It may be an entry that the table does not have, or a number that "
                      "was not sent.")},
         {{"a function value", "with function", "compare function"},
          GOSSIP_TEXT("A function is used as a number. Add brackets to call it, as in random().")},
         {{"vector"}, GOSSIP_TEXT("A vector is used where a number is needed. norm(v) gives its length as a number.")},
         {{"attempt to perform arithmetic", "attempt to compare", "number expected"},
          GOSSIP_TEXT("Something that is not a number is used in a calculation or a comparison.")},
         {{"'n%0'", "'n//0'", "divide by zero"}, GOSSIP_TEXT("A number is divided by zero.")}},
        message);
}

/// Returns \p code from the start of \p line on. Lines are counted from 1.
std::string_view codeFromLine(std::string_view code, int line)
{
    for (int i = 1; i < line; ++i) {
        code = textAfter(code, "\n");
    }
    return code;
}

/// Returns the number of the last line of \p code that is not blank.
int lastNonBlankLine(std::string_view code)
{
    const std::string_view beforeLastCharacter = code.substr(0, code.find_last_not_of(" \t\n"));
    return 1 + int(std::ranges::count(beforeLastCharacter, '\n'));
}

/// Returns the token at which Lua has noticed a syntax error, or an empty text if the message quotes none.
std::string offendingToken(std::string_view message)
{
    return firstQuoted(textAfter(message, " near "));
}

/// Returns the line of the mistake itself. Lua notices a missing word or bracket only at the next token, which may be
/// on a later line, \p reportedLine.
int lineOfMistake(std::string_view message, std::string_view code, int reportedLine)
{
    const int lineOfOpenBlock = numberAfter(message, " at line ");
    if (lineOfOpenBlock > 0) {
        return lineOfOpenBlock;
    }
    const std::string_view rest = codeFromLine(code, reportedLine);
    const std::size_t indentation = std::min(rest.find_first_not_of(" \t"), rest.size());
    const bool tokenBeginsLine = rest.substr(indentation).starts_with(offendingToken(message));
    const bool lacksKeyword = appearsIn(message, "'then' expected") || appearsIn(message, "'do' expected");
    if (tokenBeginsLine && lacksKeyword) {  // The keyword belongs at the end of the code before this line.
        return lastNonBlankLine(code.substr(0, code.size() - rest.size()));
    }
    return reportedLine;
}

}  // namespace

RuleError explainSyntaxError(std::string_view message, std::string_view code)
{
    const int line = numberAfter(message, "rule:");
    const std::string_view rest = codeFromLine(code, line);
    if (std::optional<LocalizedText> foreign = explainForeignSyntax(rest.substr(0, rest.find('\n')))) {
        return {line, std::move(*foreign)};
    }
    const int lastLine = lastNonBlankLine(code);
    if (const char* hint = syntaxHint(message)) {
        return {std::min(lineOfMistake(message, code, line), lastLine), {hint, {}}};
    }
    const std::string token = offendingToken(message);
    if (!token.empty()) {
        return {line,
                {GOSSIP_TEXT("“%1” is not expected here. Look for a missing or mistyped word or sign just before it."),
                 {token}}};
    }
    return {std::min(line, lastLine), {GOSSIP_TEXT("Lua reports: %1"), {withoutPosition(message)}}};
}

LocalizedText explainRuntimeError(std::string_view message)
{
    const char* hint = runtimeHint(message);
    if (hint == nullptr) {
        return {GOSSIP_TEXT("Lua reports: %1"), {withoutPosition(message)}};
    }
    // Lua names the variable in parentheses, or writes a question mark for an entry whose key was computed.
    const std::string name = firstQuoted(textAfter(message, " value ("));
    const bool isPlaceholder = name == "?" || name.starts_with("for ") || name == "integer index";
    if (name.empty() || isPlaceholder) {
        return {hint, {}};
    }
    return {GOSSIP_TEXT("%1 Look at “%2”."), {translatable(hint), name}};
}

}  // namespace gossip::rule
