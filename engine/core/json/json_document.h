// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Strict parsing of JSON documents such as scenarios, access by key path, and the error messages for rejected keys and
/// values.
namespace gossip {

/// Preserves the order of keys, so that groups and faults are listed as they were written.
using Json = nlohmann::ordered_json;

inline constexpr std::size_t kMaxDocumentBytes = 1024 * 1024;
inline constexpr int kMaxDepth = 16;           ///< Levels of nested objects and lists.
inline constexpr std::size_t kMaxKeys = 1000;  ///< Per JSON object.
/// 2^53 − 1, the largest integer that every JSON parser reads exactly.
inline constexpr double kMaxSafeInteger = 9007199254740991.0;

/// Parses one JSON value, in any encoding of decodeText(). Rejects text longer than kMaxDocumentBytes, nesting deeper
/// than kMaxDepth, duplicate keys, NaN and Infinity.
Result<Json> parseStrictJson(std::string_view text);
/// Like parseStrictJson(), but returns nullopt if \p text is not JSON at all. The value of a setting is then treated
/// as plain text.
Result<std::optional<Json>> parseIfJson(std::string_view text);

/// Formats a value for an error message: as JSON, truncated to 40 characters.
std::string formatForError(const Json& value);
std::string formatForError(double value);
/// Returns "section.key", or just "key" if \p section is empty.
std::string pathTo(const std::string& section, const std::string& key);
std::string pathTo(const std::string& list, std::size_t index);  ///< Returns "list[3]", for example.

/// Splits a dotted path such as "a.b" into its keys. Empty keys are kept, so there is at least one.
std::vector<std::string> splitPath(std::string_view path);
/// Returns true if \p path is \p section or lies inside it, as "faults[0]" and "faults.x" lie inside "faults".
bool isWithin(std::string_view path, std::string_view section);
/// Returns the value at a dotted path such as "a.b", or nullptr.
const Json* findValue(const Json& document, std::string_view path);
/// Stores \p value at a dotted path and creates missing sections. Sections that already exist must be objects.
void setValueAtPath(Json& document, std::string_view path, Json value);
/// Removes the value at a dotted path, if there is one.
void eraseValue(Json& document, std::string_view path);
/// Recursively converts floating-point values that are whole numbers to integers, so that they are written without
/// ".0".
void normalizeWholeNumbers(Json& json);

/// Returns the entry of \p allowed that \p key is probably a misspelling of, or an empty string if none is close
/// enough.
std::string closestKey(const std::string& key, const std::vector<std::string>& allowed);
/// Returns the error for an unknown key. It suggests the most similar allowed key, if one is close enough.
Error unknownKey(const std::string& path, const std::string& key, const std::vector<std::string>& allowed);
/// Returns the error for a \p value at \p path that is none of \p allowed.
Error notAllowed(const std::string& path, const Json& value, const std::vector<std::string>& allowed);
/// Returns the error for a list entry at \p path that repeats an earlier one.
Error listedTwice(const std::string& path, const Json& value);
/// Returns the error for a number at \p path that lies outside [minimum, maximum].
Error outOfRange(const std::string& path, const Json& value, double minimum, double maximum);

}  // namespace gossip
