// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/sweep.h"

#include "engine/core/json/json_document.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/scenario/key_labels.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

constexpr const char* kBandwidthKey = "network.bandwidth_mbps";
constexpr double kAcceptedDelay = 0.1;

/// Returns the variant of a line that has the lowest bandwidth and is still about as fast as the fastest, or null if
/// none reaches the target in all its runs.
const VariantResult* leastBandwidthOf(const ComparisonResult& result, const std::vector<std::size_t>& line)
{
    std::vector<const VariantResult*> reaching;
    for (const std::size_t index : line) {
        const VariantResult& variant = result.variants[index];
        if (variant.timeToKeptTargetS() && variant.reached == variant.runs && result.sweptValueOf(variant)) {
            reaching.push_back(&variant);
        }
    }
    if (reaching.empty()) {
        return nullptr;
    }
    const auto timeOf = [](const VariantResult* variant) { return variant->timeToTargetS->mean; };
    const double limitS = (1.0 + kAcceptedDelay) * timeOf(std::ranges::min(reaching, {}, timeOf));
    std::erase_if(reaching, [&](const VariantResult* variant) { return timeOf(variant) > limitS; });
    return std::ranges::min(reaching, {}, [&](const VariantResult* variant) { return *result.sweptValueOf(*variant); });
}

}  // namespace

std::optional<std::size_t> compare::sweptKeyOf(const ComparisonPlan& plan)
{
    std::vector<std::size_t> varied;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        // A value that merely goes with a protocol or a name, such as the text of a rule, is not varied.
        const auto hasOtherValueInSameLine = [&](const Variant& variant) {
            return std::ranges::any_of(plan.variants, [&](const Variant& other) {
                return other.protocol == variant.protocol && other.name == variant.name &&
                       other.values[key] != variant.values[key];
            });
        };
        if (std::ranges::any_of(plan.variants, hasOtherValueInSameLine)) {
            varied.push_back(key);
        }
    }
    if (varied.size() != 1) {
        return std::nullopt;
    }
    const auto isNumberOrUnset = [&](const Variant& variant) {
        const std::string& json = variant.values[varied.front()];
        return variant.trafficBudget == 0.0 && (json.empty() || Json::parse(json).is_number());
    };
    if (!std::ranges::all_of(plan.variants, isNumberOrUnset)) {
        return std::nullopt;
    }
    return varied.front();
}

std::optional<double> ComparisonResult::sweptValueOf(const VariantResult& variant) const
{
    const std::string& json = variant.variant.values[*sweptKey];
    if (json.empty()) {
        return std::nullopt;
    }
    const auto value = Json::parse(json).get<double>();
    const bool isUnlimited = plan.keys[*sweptKey] == kBandwidthKey && value == 0.0;
    return isUnlimited ? HUGE_VAL : value;
}

std::vector<std::vector<std::size_t>> ComparisonResult::lines() const
{
    std::vector<std::string> names;
    std::vector<std::vector<std::size_t>> all;
    for (std::size_t i = 0; i < variants.size(); ++i) {
        const std::string name = variants[i].line.str();
        const auto place = std::size_t(std::ranges::find(names, name) - names.begin());
        if (place == names.size()) {
            names.push_back(name);
            all.emplace_back();
        }
        all[place].push_back(i);
    }
    return all;
}

void compare::adviseOnBandwidth(ComparisonResult& result)
{
    if (!result.sweptKey || result.plan.keys[*result.sweptKey] != kBandwidthKey || !result.ranksByTime) {
        return;
    }
    std::vector<LocalizedText> needs;
    for (const std::vector<std::size_t>& line : result.lines()) {
        if (const VariantResult* least = leastBandwidthOf(result, line)) {
            const LocalizedText bandwidth = valueLabel(kBandwidthKey, least->variant.values[*result.sweptKey]);
            needs.push_back({GOSSIP_TEXT("%1 for %2"), {bandwidth, least->line}});
        }
    }
    if (needs.empty()) {
        return;
    }
    result.verdict = {GOSSIP_TEXT("Bandwidth that is enough: %1."), {joinedTexts(GOSSIP_TEXT("%1; %2"), needs)}};
    result.explanation = {GOSSIP_TEXT("That is the lowest of those tried that costs at most %1 more time."),
                          {formatCompactPercent(kAcceptedDelay)}};
}

}  // namespace gossip
