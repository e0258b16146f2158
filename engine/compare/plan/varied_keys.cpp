// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/plan/varied_keys.h"

#include "engine/core/json/simple_values.h"
#include "engine/core/philox.h"
#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <set>

namespace gossip::compare {

namespace {

constexpr std::size_t kMaxAxes = 12;
constexpr std::size_t kMaxAxisValues = 1000;
constexpr double kMaxAxisMagnitude = 1e15;

double roundToFourDigits(double value)
{
    const std::string text = formatSignificant(value, 4);
    double rounded = value;
    std::from_chars(text.data(), text.data() + text.size(), rounded);
    return rounded;
}

Result<Axis> readRange(const Json& json, const std::string& path, const std::string& key)
{
    GOSSIP_TRY(requireObject(json, path, {"from", "to", "count", "scale"}));
    const Json scale = json.value("scale", Json("linear"));
    if (scale != "linear" && scale != "log") {
        return notAllowed(pathTo(path, "scale"), scale, {"linear", "log"});
    }
    const bool isLogarithmic = scale == "log";
    const double least = isLogarithmic ? 1e-15 : -kMaxAxisMagnitude;
    GOSSIP_TRY_ASSIGN(const double from,
                      readNumber(json.value("from", Json()), pathTo(path, "from"), least, kMaxAxisMagnitude));
    GOSSIP_TRY_ASSIGN(const double to,
                      readNumber(json.value("to", Json()), pathTo(path, "to"), from, kMaxAxisMagnitude));
    const ValueRange range{.from = from,
                           .to = to,
                           .isLogarithmic = isLogarithmic,
                           .isInteger = describeKey(key).type == FieldInfo::Type::integer};
    Axis axis{key, {}, range};
    if (!json.contains("count")) {
        return axis;
    }
    GOSSIP_TRY_ASSIGN(const std::int64_t count,
                      readInteger(json["count"], pathTo(path, "count"), 2, double(kMaxAxisValues)));
    for (std::int64_t i = 0; i < count; ++i) {
        const std::string value = canonicalJson(range.at(double(i) / double(count - 1)));
        if (axis.values.empty() || axis.values.back() != value) {  // A narrow integer range yields duplicates.
            axis.values.push_back(value);
        }
    }
    return axis;
}

Result<Axis> readValues(const Json& json, const std::string& path, const std::string& key)
{
    if (!json.is_array() || json.empty()) {
        return error(GOSSIP_TEXT("%1: %2 is invalid; expected a list of values such as [0.01, 0.1], or a range such as "
                                 "{\"from\": 0.01, \"to\": 1, \"count\": 5, \"scale\": \"log\"}"),
                     {path, formatForError(json)});
    }
    GOSSIP_TRY(requireList(json, path, kMaxAxisValues));
    Axis axis{key, {}};
    for (std::size_t i = 0; i < json.size(); ++i) {
        const std::string value = canonicalJson(json[i]);
        if (std::find(axis.values.begin(), axis.values.end(), value) != axis.values.end()) {
            return listedTwice(pathTo(path, i), json[i]);
        }
        axis.values.push_back(value);
    }
    return axis;
}

}  // namespace

std::string canonicalJson(const Json& value)
{
    Json tidy = value;
    normalizeWholeNumbers(tidy);
    return tidy.dump();
}

double ValueRange::at(double fraction) const
{
    const double exact = isLogarithmic ? from * std::pow(to / from, fraction) : from + fraction * (to - from);
    if (isInteger) {
        return std::clamp(std::nearbyint(exact), from, to);
    }
    if (fraction <= 0.0) {
        return from;
    }
    if (fraction >= 1.0) {
        return to;
    }
    return std::clamp(roundToFourDigits(exact), from, to);
}

std::string Axis::at(double fraction) const
{
    if (values.empty()) {
        return canonicalJson(range->at(fraction));
    }
    return values[std::min(std::size_t(fraction * double(values.size())), values.size() - 1)];
}

Result<std::vector<Axis>> readAxes(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    if (json.size() > kMaxAxes) {
        return error(GOSSIP_TEXT("%1: too many keys; an object can have at most %2"), {path, std::to_string(kMaxAxes)});
    }
    std::vector<Axis> axes;
    for (const auto& [key, value] : json.items()) {
        const std::string where = pathTo(path, truncateForDisplay(key, 200));
        GOSSIP_TRY_ASSIGN(Axis axis, value.is_object() ? readRange(value, where, key) : readValues(value, where, key));
        axes.push_back(std::move(axis));
    }
    return axes;
}

std::optional<double> gridSize(const std::vector<Axis>& axes)
{
    double size = 1.0;
    for (const Axis& axis : axes) {
        if (axis.values.empty()) {
            return std::nullopt;
        }
        size *= double(axis.values.size());
    }
    return size;
}

std::vector<Combination> gridCombinations(const std::vector<Axis>& axes)
{
    std::vector<Combination> combinations{{}};
    for (const Axis& axis : axes) {
        std::vector<Combination> longer;
        for (const Combination& combination : combinations) {
            for (const std::string& value : axis.values) {
                longer.push_back(combination);
                longer.back().push_back(value);
            }
        }
        combinations = std::move(longer);
    }
    return combinations;
}

std::vector<Combination> sampleCombinations(const std::vector<Axis>& axes, std::size_t count)
{
    const std::optional<double> size = gridSize(axes);
    if (size && *size <= double(count)) {
        return gridCombinations(axes);
    }
    constexpr std::size_t kTries = 20;  // Attempts per combination; narrow integer ranges yield duplicates.
    // The seed is fixed, so that a file always gives the same variants.
    RandomStream random(0, RandomPurpose::search, 0);
    std::set<Combination> seen;
    std::vector<Combination> combinations;
    for (std::size_t i = 0; i < kTries * count && combinations.size() < count; ++i) {
        Combination combination;
        for (const Axis& axis : axes) {
            combination.push_back(axis.at(random.uniform()));
        }
        if (seen.insert(combination).second) {
            combinations.push_back(std::move(combination));
        }
    }
    return combinations;
}

}  // namespace gossip::compare
