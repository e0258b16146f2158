// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/simple_values.h"

#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

bool isFiniteJsonNumber(const Json& value)
{
    return value.is_number() && std::isfinite(value.get<double>());
}

bool isAllowedCharacter(char32_t character, LineMode lines)
{
    if (character == '\n') {
        return lines != LineMode::singleLine;
    }
    if (character == '\t') {
        return lines == LineMode::code;
    }
    return !isControl(character);
}

}  // namespace

Result<double> readNumber(const Json& value, const std::string& path, double minimum, double maximum)
{
    if (!isFiniteJsonNumber(value)) {
        return error(GOSSIP_TEXT("%1: %2 is not a number; it must be between %3 and %4"),
                     {path, formatForError(value), formatForError(minimum), formatForError(maximum)});
    }
    const double number = value.get<double>();
    if (number < minimum || number > maximum) {
        return outOfRange(path, value, minimum, maximum);
    }
    return number == 0.0 ? 0.0 : number;  // Normalize −0, which would be written back as different text.
}

Result<std::int64_t> readInteger(const Json& value, const std::string& path, double minimum, double maximum)
{
    const bool isWhole = isFiniteJsonNumber(value) && value.get<double>() == std::floor(value.get<double>());
    if (!isWhole) {
        return error(GOSSIP_TEXT("%1: %2 is not a whole number; it must be between %3 and %4"),
                     {path, formatForError(value), formatForError(minimum), formatForError(maximum)});
    }
    const double number = value.get<double>();
    if (number < minimum || number > maximum) {
        return outOfRange(path, value, minimum, maximum);
    }
    return static_cast<std::int64_t>(number);
}

Result<bool> readBoolean(const Json& value, const std::string& path)
{
    if (!value.is_boolean()) {
        return notAllowed(path, value, {"true", "false"});
    }
    return value.get<bool>();
}

Result<std::size_t> readChoice(const Json& value, const std::string& path, const std::vector<std::string>& choices)
{
    if (!value.is_string()) {
        return notAllowed(path, value, choices);
    }
    const auto found = std::ranges::find(choices, value.get<std::string>());
    if (found == choices.end()) {
        return notAllowed(path, value, choices);
    }
    return std::size_t(found - choices.begin());
}

Result<std::string> readText(const Json& value, const std::string& path, std::size_t minimum, std::size_t maximum,
                             LineMode lines)
{
    const std::string range = std::to_string(minimum) + "–" + std::to_string(maximum);
    if (!value.is_string()) {
        return error(GOSSIP_TEXT("%1: %2 is not a string; it must be a quoted string of %3 characters"),
                     {path, formatForError(value), range});
    }
    const std::string& text = value.get_ref<const std::string&>();
    const std::optional<std::vector<char32_t>> characters = decodeUtf8(text);
    if (!characters) {
        return error(GOSSIP_TEXT("%1: the text is not valid UTF-8; file and folder names must also be UTF-8"), {path});
    }
    if (characters->size() < minimum || characters->size() > maximum) {
        return error(GOSSIP_TEXT("%1: the text has %2 characters; it must have %3"),
                     {path, std::to_string(characters->size()), range});
    }
    if (!std::ranges::all_of(*characters, [lines](char32_t each) { return isAllowedCharacter(each, lines); })) {
        return error(GOSSIP_TEXT("%1: %2 contains control characters; use printable characters only"),
                     {path, formatForError(value)});
    }
    return text;
}

Result<void> requireObject(const Json& value, const std::string& path)
{
    if (!value.is_object()) {
        return error(GOSSIP_TEXT("%1: %2 is not an object; put keys and values in braces"),
                     {path, formatForError(value)});
    }
    return {};
}

Result<void> requireObject(const Json& value, const std::string& path, const std::vector<std::string>& known)
{
    GOSSIP_TRY(requireObject(value, path));
    for (const auto& [name, each] : value.items()) {
        if (std::find(known.begin(), known.end(), name) == known.end()) {
            return unknownKey(pathTo(path, name), name, known);
        }
    }
    return {};
}

Result<void> requireList(const Json& value, const std::string& path, std::size_t maxSize)
{
    if (!value.is_array()) {
        return error(GOSSIP_TEXT("%1: %2 is not a list; put the values in square brackets"),
                     {path, formatForError(value)});
    }
    if (value.size() > maxSize) {
        return error(GOSSIP_TEXT("%1: the list has %2 entries; the limit is %3"),
                     {path, std::to_string(value.size()), std::to_string(maxSize)});
    }
    return {};
}

}  // namespace gossip
