// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_document.h"

#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace gossip {

namespace {

/// Returns the error for \p text, in which the parser stopped at the byte offset \p stoppedAt. Lines and columns are
/// counted in characters from 1.
Error syntaxError(std::string_view text, std::size_t stoppedAt)
{
    const std::size_t valid = validUtf8Length(text);
    const bool isUtf8 = valid == text.size();
    const std::string_view before = text.substr(0, isUtf8 ? stoppedAt : valid);
    const auto line = 1 + std::ranges::count(before, '\n');
    const std::string_view left = before.substr(before.rfind('\n') + 1);  // npos + 1 is 0
    const auto column = 1 + std::ranges::count_if(left, [](char c) { return (c & 0xC0) != 0x80; });
    return error(isUtf8
                     ? GOSSIP_TEXT("line %1, column %2: invalid JSON; check the commas, quotation marks, brackets and "
                                   "numbers up to here, remove comments, and use / in paths")
                     : GOSSIP_TEXT("line %1, column %2: the text is not UTF-8; save the file as UTF-8"),
                 {std::to_string(line), std::to_string(column)});
}

/// SAX handler that rejects what nlohmann's parser would silently accept: duplicate keys, unbounded nesting, and
/// objects too large for its linear key lookup. It does not build a document.
class StrictJsonValidator : public nlohmann::json_sax<Json> {
public:
    explicit StrictJsonValidator(std::string_view text) : m_text(text) {}

    bool null() override { return countValue(); }
    bool boolean(bool) override { return countValue(); }
    bool number_integer(number_integer_t) override { return countValue(); }
    bool number_unsigned(number_unsigned_t) override { return countValue(); }
    bool number_float(number_float_t number, const string_t& text) override
    {
        const std::string digits = text.substr(0, text.find_first_of("eE"));
        if (number == 0.0 && digits.find_first_of("123456789") != std::string::npos) {
            notJson = true;  // Treated like a syntax error, because no double can represent the number.
            return reject(gossip::error(GOSSIP_TEXT("%1: %2 is too close to 0 to be represented; use 0 instead"),
                                        {path(), truncateForDisplay(text, 40)}));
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
            return reject(gossip::error(GOSSIP_TEXT("%1: this key appears twice"), {path()}));
        }
        if (level.keys.size() > kMaxKeys) {
            return reject(gossip::error(GOSSIP_TEXT("%1: too many keys; an object can have at most %2"),
                                        {path(), std::to_string(kMaxKeys)}));
        }
        return true;
    }

    bool parse_error(std::size_t position, const std::string&, const nlohmann::detail::exception&) override
    {
        notJson = true;
        return reject(syntaxError(m_text, std::min(position - std::min<std::size_t>(position, 1), m_text.size())));
    }

    std::optional<Error> failure;
    bool notJson = false;

private:
    struct Level {
        bool object = false;
        std::string key;
        std::size_t index = 0;
        std::set<std::string> keys;
    };

    bool reject(Error error)
    {
        failure = std::move(error);
        return false;
    }

    bool countValue()
    {
        if (!m_levels.empty()) {
            ++m_levels.back().index;
        }
        return true;
    }

    bool open(bool object)
    {
        if (m_levels.size() >= kMaxDepth) {
            return reject(gossip::error(GOSSIP_TEXT("%1: nested too deeply; the limit is %2 levels"),
                                        {path(), std::to_string(kMaxDepth)}));
        }
        m_levels.push_back({object, {}, 0, {}});
        return true;
    }

    bool close()
    {
        m_levels.pop_back();
        return countValue();
    }

    [[nodiscard]] std::string path() const
    {
        std::string text;
        for (const Level& level : m_levels) {
            text = level.object ? pathTo(text, truncateForDisplay(level.key, 40)) : pathTo(text, level.index);
        }
        return truncateForDisplay(text, 200);
    }

    std::string_view m_text;
    std::vector<Level> m_levels;
};

/// Returns the reason why \p text is rejected, or nullopt if it is valid. Sets \p notJson if the text is not JSON at
/// all.
std::optional<Error> validateJsonText(std::string_view text, bool& notJson)
{
    if (text.size() > kMaxDocumentBytes) {
        return error(GOSSIP_TEXT("The scenario is too large: it has %1 bytes and the limit is %2"),
                     {std::to_string(text.size()), std::to_string(kMaxDocumentBytes)});
    }
    if (text.starts_with("\xEF\xBB\xBF")) {  // Skip the byte order mark, which editors do not count as a column.
        text.remove_prefix(3);
    }
    StrictJsonValidator validator(text);
    // nlohmann's parser treats a zero byte as the end of the text.
    if (const std::size_t zero = text.find('\0'); zero != std::string_view::npos) {
        notJson = true;
        if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
            return error(GOSSIP_TEXT("The scenario is encoded in UTF-16; save the file as UTF-8"));
        }
        return error(GOSSIP_TEXT("byte %1: the file contains a null byte; it must be UTF-8 text"),
                     {std::to_string(zero + 1)});
    }
    Json::sax_parse(text.begin(), text.end(), &validator);
    notJson = validator.notJson;
    return validator.failure;
}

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
            const std::size_t replaced = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
            diagonal = row[j];
            row[j] = std::min({row[j] + 1, row[j - 1] + 1, replaced});
        }
    }
    return row[b.size()];
}

}  // namespace

std::string closestKey(const std::string& key, const std::vector<std::string>& allowed)
{
    std::string best;
    std::size_t bestDistance = std::max<std::size_t>(2, key.size() / 3) + 1;
    if (key.size() > 100) {
        return best;
    }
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
    bool notJson = false;
    if (const std::optional<Error> failure = validateJsonText(text, notJson); notJson) {
        return std::optional<Json>{};
    } else if (failure) {
        return *failure;
    }
    return std::optional<Json>{Json::parse(text.begin(), text.end(), nullptr, false)};
}

Result<Json> parseStrictJson(std::string_view text)
{
    bool notJson = false;
    if (const std::optional<Error> failure = validateJsonText(text, notJson)) {
        return *failure;
    }
    return Json::parse(text.begin(), text.end(), nullptr, false);
}

std::string formatForError(double value)
{
    if (!std::isfinite(value)) {
        return std::isnan(value) ? "NaN" : value > 0 ? "Infinity" : "-Infinity";
    }
    if (value == std::floor(value) && std::abs(value) <= kMaxSafeInteger) {
        return std::to_string(static_cast<std::int64_t>(value));
    }
    return Json(value).dump();
}

std::string formatForError(const Json& value)
{
    if (value.is_number_float()) {
        return formatForError(value.get<double>());
    }
    return truncateForDisplay(value.dump(-1, ' ', false, Json::error_handler_t::replace), 40);
}

std::string join(const std::vector<std::string>& parts)
{
    std::string text;
    for (const std::string& part : parts) {
        text.append(text.empty() ? "" : ", ").append(part);
    }
    return text;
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
    return path.starts_with(section) &&
           (path.size() == section.size() || path[section.size()] == '.' || path[section.size()] == '[');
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
        if (number == std::floor(number) && std::abs(number) <= kMaxSafeInteger) {
            json = static_cast<std::int64_t>(number);
        }
    }
}

Error unknownKey(const std::string& path, const std::string& key, const std::vector<std::string>& allowed)
{
    const std::string shownPath = truncateForDisplay(path, 200);
    if (const std::string suggestion = closestKey(key, allowed); !suggestion.empty()) {
        return error(GOSSIP_TEXT("%1: unknown key; did you mean %2? Valid keys are %3"),
                     {shownPath, suggestion, join(allowed)});
    }
    return error(GOSSIP_TEXT("%1: unknown key; valid keys are %2"), {shownPath, join(allowed)});
}

Error notAllowed(const std::string& path, const Json& value, const std::vector<std::string>& allowed)
{
    return error(GOSSIP_TEXT("%1: %2 is not valid; it must be one of %3"),
                 {path, formatForError(value), join(allowed)});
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
