// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/common/label_names.h"

#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <tuple>

namespace gossip::datasets {

namespace {

/// Gives each name in one field of the samples its most frequent spelling, and appends the spellings that it replaces
/// to \p replaced.
void unifyField(std::vector<Sample>& samples, std::string Sample::*field, std::vector<std::string>& replaced)
{
    std::map<std::string, std::size_t> counts;
    for (const Sample& sample : samples) {
        ++counts[sample.*field];
    }
    std::map<std::string, std::string> usualByKey;
    for (const auto& [name, count] : counts) {
        std::string& usual = usualByKey.try_emplace(classKey(name), name).first->second;
        if (count > counts.at(usual)) {
            usual = name;
        }
    }
    std::map<std::string, std::string> renamed;
    for (const auto& [name, count] : counts) {
        renamed[name] = usualByKey.at(classKey(name));
        if (renamed[name] != name) {
            replaced.push_back(name + " → " + renamed[name]);
        }
    }
    for (Sample& sample : samples) {
        sample.*field = renamed.at(sample.*field);
    }
}

}  // namespace

std::string_view trimmed(std::string_view text)
{
    static constexpr auto kSpaces = std::to_array<std::string_view>({" ", "\t", "\r", "\n", "\u00A0", "\u3000"});
    const auto isVisibleAscii = [](char c) { return c > ' ' && isAscii(c); };
    if (text.empty() || (isVisibleAscii(text.front()) && isVisibleAscii(text.back()))) {
        return text;  // This holds for nearly all cells of a table.
    }
    std::size_t previousSize = 0;
    while (text.size() != previousSize) {
        previousSize = text.size();
        for (const std::string_view space : kSpaces) {
            if (text.starts_with(space)) {
                text.remove_prefix(space.size());
            }
            if (text.ends_with(space)) {
                text.remove_suffix(space.size());
            }
        }
    }
    return text;
}

bool isBlank(std::string_view cell)
{
    static constexpr auto kMarkers =
        std::to_array<std::string_view>({"", "na", "n/a", "#n/a", "nan", "null", "-", "?"});
    constexpr std::size_t kMaxMarkerLength = 4;
    return cell.size() <= kMaxMarkerLength && std::ranges::count(kMarkers, toLowerAscii(cell)) > 0;
}

std::string cleanName(std::string_view name)
{
    name = trimmed(name);
    return isBlank(name) ? std::string() : std::string(name);
}

bool holdsBothVerdicts(const std::set<std::string_view>& values)
{
    constexpr std::size_t kMaxValues = 32;  // A column with more holds free text, which may say anything.
    if (values.size() > kMaxValues) {
        return false;
    }
    const auto holds = [&values](ClassMeaning meaning) {
        return std::ranges::count(values, meaning, meaningOfClassName) > 0;
    };
    return holds(ClassMeaning::good) && holds(ClassMeaning::defect);
}

void sortNames(std::vector<std::string>& names)
{
    std::ranges::sort(names, {}, [](const std::string& name) {
        const std::optional<double> number = parseCsvNumber(name);
        const bool isNumber = number && std::isfinite(*number);
        const double rank = isNumber ? *number : std::numeric_limits<double>::infinity();
        return std::tuple(rank, std::string_view(name));
    });
}

std::optional<Split> splitFromName(std::string_view name)
{
    static const std::map<std::string, Split> kSplits{
        {"train", Split::training}, {"training", Split::training}, {"学習", Split::training},
        {"訓練", Split::training},  {"test", Split::test},         {"testing", Split::test},
        {"評価", Split::test},      {"テスト", Split::test},       {"試験", Split::test},
        {"val", Split::validation}, {"valid", Split::validation},  {"validation", Split::validation},
        {"dev", Split::validation}, {"検証", Split::validation}};
    std::string word = classKey(name);
    std::erase_if(word, [](char c) { return c == '-' || c == '_' || c == '.'; });
    for (const std::string_view tail : {"set", "data", "images", "データ", "用"}) {
        if (word.ends_with(tail)) {
            word.resize(word.size() - tail.size());
        }
    }
    const auto found = kSplits.find(word);
    if (found == kSplits.end()) {
        return std::nullopt;
    }
    return found->second;
}

void unifySpellings(Manifest& manifest)
{
    std::vector<std::string> replaced;
    unifyField(manifest.samples, &Sample::foundClass, replaced);
    unifyField(manifest.samples, &Sample::site, replaced);
    if (!replaced.empty()) {
        manifest.warnings.push_back(
            {.kind = DataWarning::Kind::changedData,
             .text = {GOSSIP_TEXT("Names that differ only by case, width, spaces or number format count as one: %1"),
                      {formatNameList(replaced)}}});
    }
}

}  // namespace gossip::datasets
