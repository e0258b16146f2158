// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/name_fields.h"

#include "datasets/folders/name_digits.h"
#include "datasets/io/file_names.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/format.h"

#include <algorithm>
#include <set>

namespace gossip::datasets {
namespace {

constexpr std::string_view kFieldSeparators = " !\"#$%&'()*+,-.:;<=>?@[\\]^_`{|}~";

/// Returns the length of the field with which \p text begins.
std::size_t lengthOfFirstField(std::string_view text, std::string_view className)
{
    const std::size_t searchFrom = text.starts_with(className) ? className.size() : 0;
    return std::min(text.find_first_of(kFieldSeparators, searchFrom), text.size());
}

std::string wordForField(std::size_t field)
{
    if (field == kBaseField) {
        return "base";
    }
    if (field == kDayField) {
        return "day";
    }
    if (field > kLastNumberField) {
        return "digits" + std::to_string(field - kLastNumberField);
    }
    if (field > kBaseField) {
        return "number" + std::to_string(field - kBaseField);
    }
    return field == 0 ? "folder" : "field" + std::to_string(field);
}

std::optional<std::size_t> fieldOfWord(std::string_view word)
{
    for (std::size_t field = 0; field <= kDayField; ++field) {
        if (word == wordForField(field)) {
            return field;
        }
    }
    return std::nullopt;
}

std::optional<std::string> valueOfField(const Sample& sample, std::size_t field)
{
    const auto valueAt = [](const auto& values, std::size_t place) {
        return place < values.size() ? std::optional(std::string(values[place])) : std::nullopt;
    };
    if (field == kDayField) {
        return dateInFolders(folderPartOf(sample.name));
    }
    if (field > kLastNumberField) {
        return valueAt(numbersIn(stemOf(sample.name)), field - kLastNumberField - 1);
    }
    if (field > kBaseField) {
        return valueAt(fieldsWithNumbersFirst(sample), field - kBaseField);
    }
    return field == kBaseField ? std::string(baseOfName(sample)) : valueAt(fieldsOfName(sample), field);
}

}  // namespace

std::vector<std::string_view> fieldsOfName(const Sample& sample)
{
    std::vector<std::string_view> fields{folderPartOf(sample.name)};
    std::string_view rest = stemOf(sample.name);
    while (rest.find_first_not_of(kFieldSeparators) != std::string_view::npos) {
        rest.remove_prefix(rest.find_first_not_of(kFieldSeparators));
        const bool isLast = fields.size() == kMaxNameFields;
        const std::size_t length = isLast ? rest.size() : lengthOfFirstField(rest, sample.foundClass);
        fields.push_back(rest.substr(0, length));
        rest.remove_prefix(length);
    }
    return fields;
}

std::vector<std::string_view> fieldsWithNumbersFirst(const Sample& sample)
{
    std::vector<std::string_view> fields = fieldsOfName(sample);
    std::stable_partition(fields.begin() + 1, fields.end(), containsDigit);
    return fields;
}

std::string_view baseOfName(const Sample& sample)
{
    constexpr std::ptrdiff_t kMaxPhotoDigits = 2;
    const std::string_view stem = stemOf(sample.name);
    const auto isNoLetter = [](char c) {
        return isAsciiDigit(c) || kFieldSeparators.find(c) != std::string_view::npos;
    };
    const auto letters = std::find_if_not(stem.rbegin(), stem.rend(), isAsciiDigit);
    const auto number = std::find_if(letters, stem.rend(), isNoLetter);
    if (letters - stem.rbegin() > kMaxPhotoDigits || number == stem.rend() || !isAsciiDigit(*number)) {
        return stem;
    }
    return {stem.begin(), number.base()};
}

std::string partPatternOf(const FieldNumbers& fields)
{
    if (fields.empty()) {
        return kNone;
    }
    std::string pattern;
    for (const std::size_t field : fields) {
        pattern += '+' + wordForField(field);
    }
    return pattern.substr(1);
}

std::optional<FieldNumbers> fieldsOfPartPattern(std::string_view pattern)
{
    std::set<std::size_t> fields;
    for (std::size_t begin = 0; begin <= pattern.size();) {
        const std::size_t end = std::min(pattern.find('+', begin), pattern.size());
        const std::optional<std::size_t> field = fieldOfWord(pattern.substr(begin, end - begin));
        if (!field) {
            return std::nullopt;
        }
        fields.insert(*field);
        begin = end + 1;
    }
    return FieldNumbers(fields.begin(), fields.end());
}

std::vector<std::vector<std::string>> exampleNameFields(std::span<const Sample> samples)
{
    constexpr std::size_t kMinColumns = 3;  // These are the folder and two fields.
    std::vector<const Sample*> usable;
    std::size_t longest = 0;
    std::size_t columns = 0;
    for (const Sample& sample : samples) {
        if (!sample.isUsable()) {
            continue;
        }
        if (const std::size_t count = fieldsOfName(sample).size(); count >= columns) {
            columns = count;
            longest = usable.size();
        }
        usable.push_back(&sample);
    }
    if (columns < kMinColumns) {
        return {};
    }
    const std::size_t middle = usable.size() / 2;
    std::vector<std::vector<std::string>> examples;
    for (const std::size_t i : std::set{middle, std::min(middle + 1, usable.size() - 1), longest}) {
        const std::vector<std::string_view> fields = fieldsOfName(*usable[i]);
        examples.emplace_back(fields.begin(), fields.end()).resize(columns);
    }
    return examples;
}

std::string partNamedBy(const Sample& sample, const FieldNumbers& fields)
{
    std::string part;
    for (const std::size_t field : fields) {
        const std::optional<std::string> value = valueOfField(sample, field);
        if (!value) {
            return {};
        }
        if (!part.empty() && !part.ends_with('/')) {
            part += '_';
        }
        part += *value;
    }
    return part;
}

void assignPartsByFields(std::span<Sample> samples, const FieldNumbers& fields)
{
    for (Sample& sample : samples) {
        sample.part = partNamedBy(sample, fields);
    }
}

bool hasNamedParts(std::span<const Sample> samples)
{
    return std::ranges::any_of(samples, [](const Sample& each) { return !each.part.empty(); });
}

LocalizedText describeNamedParts(std::span<const Sample> samples, bool areBursts)
{
    std::set<std::string_view> parts;
    for (const Sample& sample : samples) {
        if (sample.isUsable() && !sample.part.empty()) {
            parts.insert(sample.part);
        }
    }
    if (parts.empty()) {
        return {};
    }
    const char* text = GOSSIP_TEXT("Images that share a name such as \"%1\" count as one part (parts: %2).");
    if (areBursts) {
        text = GOSSIP_TEXT("Images whose times or numbers follow each other closely, as from \"%1\" on, count as one "
                           "part (parts: %2).");
    }
    return {text, {std::string(*parts.begin()), formatCount(parts.size())}};
}

}  // namespace gossip::datasets
