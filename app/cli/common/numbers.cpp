// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/numbers.h"

#include "engine/compare/plan/comparison_plan.h"
#include "engine/core/text/format.h"

#include <charconv>
#include <cmath>
#include <optional>
#include <system_error>

namespace gossip::cli {
namespace {

std::optional<double> parseFiniteNumber(const std::string& text)
{
    double value = 0.0;
    const char* const end = text.data() + text.size();
    const auto [stopped, code] = std::from_chars(text.data(), end, value);
    const bool isNumber = !text.empty() && stopped == end && code == std::errc() && std::isfinite(value);
    if (!isNumber) {
        return std::nullopt;
    }
    return value;
}

bool isAllowedBy(const OptionRange& range, double value)
{
    if (range.isInteger && value != std::floor(value)) {
        return false;
    }
    return value >= range.minimum && value <= range.maximum;
}

}  // namespace

Result<double> readNumber(const std::string& text, const OptionRange& range)
{
    const std::optional<double> value = parseFiniteNumber(text);
    if (value && isAllowedBy(range, *value)) {
        return *value;
    }
    const std::string given = text.empty() ? "an empty value" : text;
    const std::string expected = range.isInteger ? "an integer" : "a number";
    return error("%1 is not allowed; expected " + expected + " from %2 to %3",
                 {given, formatFixed(range.minimum, 0), formatFixed(range.maximum, 0)});
}

Result<std::vector<std::uint64_t>> readSeeds(const std::vector<std::string>& parts)
{
    std::vector<std::uint64_t> seeds;
    for (const std::string& part : parts) {
        const std::size_t dash = part.find('-', 1);  // A dash at the start would be a minus sign.
        const Result<double> first = readNumber(part.substr(0, dash), kSeedRange);
        Result<double> last = first;
        if (dash != std::string::npos) {
            last = readNumber(part.substr(dash + 1), kSeedRange);
        }
        if (!first || !last || *last < *first) {
            return error("%1 is not allowed; expected seeds or ranges of seeds, such as 1,2,5-8", {part});
        }
        if (*last - *first >= double(kMaxSeeds)) {
            return error("%1 is too large a range; use at most %2 seeds", {part, std::to_string(kMaxSeeds)});
        }
        for (auto seed = std::uint64_t(*first); seed <= std::uint64_t(*last); ++seed) {
            seeds.push_back(seed);
        }
    }
    return seeds;
}

}  // namespace gossip::cli
