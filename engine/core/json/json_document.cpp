// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_document.h"

#include "engine/core/text/string_utils.h"
#include "engine/core/text/text_encoding.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace gossip {

namespace {

// Error messages show at most this many characters of untrusted text.
constexpr std::size_t kShownValueLength = 40;
constexpr std::size_t kShownPathLength = 200;

/// Why a text was not accepted as a JSON document.
struct JsonRejection {
    Error error;
    bool isSyntaxError = false;  ///< True if the text is not JSON at all, and false if it only breaks a limit.
};

/// Returns the line and the column of the position that follows \p before. Both are counted in characters from 1.
std::vector<TextArgument> lineAndColumnAfter(std::string_view before)
{
    const auto line = 1 + std::ranges::count(before, '\n');
    std::string_view lastLine = before;
    if (line > 1) {
        lastLine.remove_prefix(before.rfind('\n') + 1);
    }
    const auto startsCharacter = [](char byte) { return (byte & 0xC0) != 0x80; };  // UTF-8 continues with 10xxxxxx.
    const auto column = 1 + std::ranges::count_if(lastLine, startsCharacter);
    return {std::to_string(line), std::to_string(column)};
}

/// Returns the error for \p text, in which the parser stopped at the byte offset \p stoppedAt.
Error syntaxError(std::string_view text, std::size_t stoppedAt)
{
    return error(GOSSIP_TEXT("line %1, column %2: invalid JSON; check the commas, quotation marks, brackets and "
                             "numbers up to here, remove comments, and use / in paths"),
                 lineAndColumnAfter(text.substr(0, stoppedAt)));
}

/// SAX handler that rejects what nlohmann's parser would silently accept: duplicate keys, unbounded nesting, and
/// objects too large for its linear key lookup. It does not build a document.
class StrictJsonValidator : public nlohmann::json_sax<Json> {
public:
    explicit StrictJsonValidator(std::string_view text) : m_text(text) {}

    /// Returns why parsing was stopped, or nullopt if the text is acceptable.
    [[nodiscard]] const std::optional<JsonRejection>& rejection() const { return m_rejection; }

    bool null() override { return countValue(); }
    bool boolean(bool) override { return countValue(); }
    bool number_integer(number_integer_t) override { return countValue(); }
    bool number_unsigned(number_unsigned_t) override { return countValue(); }
    bool number_float(number_float_t number, const string_t& text) override
    {
        const std::string digits = text.substr(0, text.find_first_of("eE"));
        const bool hasUnderflowed = number == 0.0 && digits.find_first_of("123456789") != std::string::npos;
        if (hasUnderflowed) {
            return rejectSyntax(error(GOSSIP_TEXT("%1: %2 is too close to 0 to be represented; use 0 instead"),
                                      {path(), truncateForDisplay(text, kShownValueLength)}));
        }
        return countValue();
    }
    bool string(string_t&) override { return countValue(); }
    bool binary(binary_t&) override { return countValue(); }
    bool start_object(std::size_t) override { return open(true); }
    bool start_array(std::size_t) override { return open(false); }
    bool end_object() override { return close(); }
    bool end_array() override { return close(); }

    bool key(string_t& name) override
    {
        Level& level = m_levels.back();
        level.key = name;
        if (!level.keys.insert(name).second) {
            return reject(error(GOSSIP_TEXT("%1: this key appears twice"), {path()}));
        }
        if (level.keys.size() > kMaxKeys) {
            return reject(error(GOSSIP_TEXT("%1: too many keys; an object can have at most %2"),
                                {path(), std::to_string(kMaxKeys)}));
        }
        return true;
    }

    bool parse_error(std::size_t position, const std::string&, const nlohmann::detail::exception&) override
    {
        const std::size_t offset = std::max<std::size_t>(position, 1) - 1;  // The parser counts from 1.
        return rejectSyntax(syntaxError(m_text, std::min(offset, m_text.size())));
    }

private:
    /// An object or a list that is open at the parser's position.
    struct Level {
        bool isObject = false;
        std::string key = {};             ///< In an object: the key of the current value.
        std::size_t index = 0;            ///< In a list: the index of the current value.
        std::set<std::string> keys = {};  ///< In an object: all keys so far.
    };

    /// Records the reason and returns false, which stops the parser.
    bool reject(Error reason)
    {
        m_rejection = JsonRejection{.error = std::move(reason)};
        return false;
    }

    bool rejectSyntax(Error reason)
    {
        m_rejection = JsonRejection{.error = std::move(reason), .isSyntaxError = true};
        return false;
    }

    bool countValue()
    {
        if (!m_levels.empty()) {
            ++m_levels.back().index;
        }
        return true;
    }

    bool open(bool isObject)
    {
        if (m_levels.size() >= kMaxDepth) {
            return reject(error(GOSSIP_TEXT("%1: nested too deeply; the limit is %2 levels"),
                                {path(), std::to_string(kMaxDepth)}));
        }
        m_levels.push_back({.isObject = isObject});
        return true;
    }

    bool close()
    {
        m_levels.pop_back();
        return countValue();
    }

    /// Returns the path of the current value, such as "faults[2].kind".
    [[nodiscard]] std::string path() const
    {
        std::string text;
        for (const Level& level : m_levels) {
            if (level.isObject) {
                text = pathTo(text, truncateForDisplay(level.key, kShownValueLength));
            } else {
                text = pathTo(text, level.index);
            }
        }
        return truncateForDisplay(text, kShownPathLength);
    }

    std::string_view m_text;
    std::vector<Level> m_levels;
    std::optional<JsonRejection> m_rejection;
};

/// Returns the error for a \p text that has a null byte at \p offset. UTF-16 is the usual cause.
Error nullByteError(std::size_t offset)
{
    return error(GOSSIP_TEXT("byte %1: the file contains a null byte; it must be UTF-8 text"),
                 {std::to_string(offset + 1)});
}

/// Returns the reason why \p text is rejected, or nullopt if it is valid.
std::optional<JsonRejection> validateJsonText(std::string_view text)
{
    if (text.size() > kMaxDocumentBytes) {
        return JsonRejection{.error =
                                 error(GOSSIP_TEXT("The scenario is too large: it has %1 bytes and the limit is %2"),
                                       {std::to_string(text.size()), std::to_string(kMaxDocumentBytes)})};
    }
    // nlohmann's parser would treat a null byte as the end of the text.
    const std::size_t nullByte = text.find('\0');
    if (nullByte != std::string_view::npos) {
        return JsonRejection{.error = nullByteError(nullByte), .isSyntaxError = true};
    }
    StrictJsonValidator validator(text);
    Json::sax_parse(text.begin(), text.end(), &validator);
    return validator.rejection();
}

/// Returns true if \p number is whole and within ±kMaxSafeInteger.
bool isSafeInteger(double number)
{
    return number == std::floor(number) && std::abs(number) <= kMaxSafeInteger;
}

/// Returns the Levenshtein distance, for which one row of the usual table is enough.
std::size_t editDistance(const std::string& a, const std::string& b)
{
    std::vector<std::size_t> row(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) {
        row[j] = j;
    }
    for (std::size_t i = 1; i <= a.size(); ++i) {
        std::size_t diagonal = row[0];
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const bool isSame = a[i - 1] == b[j - 1];
            const std::size_t replaced = isSame ? diagonal : diagonal + 1;
            diagonal = row[j];
            row[j] = std::min({row[j] + 1, row[j - 1] + 1, replaced});
        }
    }
    return row[b.size()];
}

}  // namespace

std::string closestKey(const std::string& key, const std::vector<std::string>& allowed)
{
    constexpr std::size_t kMaxComparedBytes = 100;
    if (key.size() > kMaxComparedBytes) {
        return {};
    }
    const std::size_t maxEdits = std::max<std::size_t>(2, key.size() / 3);
    std::string best;
    std::size_t bestDistance = maxEdits + 1;
    for (const std::string& candidate : allowed) {
        const std::size_t edits = editDistance(key, candidate);
        if (edits < bestDistance) {
            bestDistance = edits;
            best = candidate;
        }
    }
    return best;
}

Result<std::optional<Json>> parseIfJson(std::string_view text)
{
    if (const std::optional<JsonRejection> rejection = validateJsonText(text)) {
        if (rejection->isSyntaxError) {
            return std::optional<Json>{};
        }
        return rejection->error;
    }
    return std::optional<Json>{Json::parse(text.begin(), text.end(), nullptr, false)};
}

Result<Json> parseStrictJson(std::string_view text)
{
    DecodedText decoded;
    if (text.size() <= kMaxDocumentBytes) {  // A longer text has been cut off, perhaps within a character.
        GOSSIP_TRY_ASSIGN(decoded, decodeText(text));
        text = decoded.text;
    }
    if (const std::optional<JsonRejection> rejection = validateJsonText(text)) {
        return rejection->error;
    }
    return Json::parse(text.begin(), text.end(), nullptr, false);
}

std::string formatForError(double value)
{
    if (std::isnan(value)) {
        return "NaN";
    }
    if (std::isinf(value)) {
        return value > 0 ? "Infinity" : "-Infinity";
    }
    if (isSafeInteger(value)) {
        return std::to_string(static_cast<std::int64_t>(value));
    }
    return Json(value).dump();
}

std::string formatForError(const Json& value)
{
    if (value.is_number_float()) {
        return formatForError(value.get<double>());
    }
    return truncateForDisplay(value.dump(-1, ' ', false, Json::error_handler_t::replace), kShownValueLength);
}

std::string pathTo(const std::string& section, const std::string& key)
{
    return section.empty() ? key : section + "." + key;
}

std::string pathTo(const std::string& list, std::size_t index)
{
    std::string path = list;
    return path.append("[").append(std::to_string(index)).append("]");
}

std::vector<std::string> splitPath(std::string_view path)
{
    std::vector<std::string> parts;
    for (std::size_t start = 0; start <= path.size();) {
        const std::size_t end = std::min(path.find('.', start), path.size());
        parts.emplace_back(path.substr(start, end - start));
        start = end + 1;
    }
    return parts;
}

bool isWithin(std::string_view path, std::string_view section)
{
    if (!path.starts_with(section)) {
        return false;
    }
    const std::string_view rest = path.substr(section.size());
    return rest.empty() || rest.starts_with('.') || rest.starts_with('[');
}

const Json* findValue(const Json& document, std::string_view path)
{
    const Json* at = &document;
    for (const std::string& name : splitPath(path)) {
        if (!at->is_object()) {
            return nullptr;
        }
        const auto found = at->find(name);
        if (found == at->end()) {
            return nullptr;
        }
        at = &*found;
    }
    return at;
}

void setValueAtPath(Json& document, std::string_view path, Json value)
{
    Json* at = &document;
    for (const std::string& name : splitPath(path)) {
        at = &(*at)[name];
    }
    *at = std::move(value);
}

void eraseValue(Json& document, std::string_view path)
{
    const std::size_t dot = path.find('.');
    const std::string name(path.substr(0, dot));
    if (!document.contains(name)) {
        return;
    }
    if (dot == std::string_view::npos) {
        document.erase(name);
    } else {
        eraseValue(document[name], path.substr(dot + 1));
    }
}

void normalizeWholeNumbers(Json& json)
{
    if (json.is_structured()) {
        for (Json& each : json) {
            normalizeWholeNumbers(each);
        }
    } else if (json.is_number_float()) {
        const double number = json.get<double>();
        if (isSafeInteger(number)) {
            json = static_cast<std::int64_t>(number);
        }
    }
}

Error unknownKey(const std::string& path, const std::string& key, const std::vector<std::string>& allowed)
{
    const std::string shownPath = truncateForDisplay(path, kShownPathLength);
    const std::string suggestion = closestKey(key, allowed);
    if (!suggestion.empty()) {
        return error(GOSSIP_TEXT("%1: unknown key; did you mean %2? Valid keys are %3"),
                     {shownPath, suggestion, commaSeparated(allowed)});
    }
    return error(GOSSIP_TEXT("%1: unknown key; valid keys are %2"), {shownPath, commaSeparated(allowed)});
}

Error notAllowed(const std::string& path, const Json& value, const std::vector<std::string>& allowed)
{
    return error(GOSSIP_TEXT("%1: %2 is not valid; it must be one of %3"),
                 {path, formatForError(value), commaSeparated(allowed)});
}

Error listedTwice(const std::string& path, const Json& value)
{
    return error(GOSSIP_TEXT("%1: %2 is listed twice"), {path, formatForError(value)});
}

Error outOfRange(const std::string& path, const Json& value, double minimum, double maximum)
{
    return error(GOSSIP_TEXT("%1: %2 is out of range; it must be between %3 and %4"),
                 {path, formatForError(value), formatForError(minimum), formatForError(maximum)});
}

}  // namespace gossip
