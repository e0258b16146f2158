// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/result/sweep.h"

#include "engine/compare/plan/larger_model.h"
#include "engine/core/json/json_document.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/scenario/fields.h"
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

/// A value that merely goes with a protocol or a name, such as the text of a rule, is not varied.
bool isVariedWithinALine(const ComparisonPlan& plan, std::size_t key)
{
    return std::ranges::any_of(plan.variants, [&](const Variant& variant) {
        return std::ranges::any_of(plan.variants, [&](const Variant& other) {
            const bool isSameLine = other.protocol == variant.protocol && other.name == variant.name;
            return isSameLine && other.values[key] != variant.values[key];
        });
    });
}

/// Returns true if all values of `plan.keys[key]` are numbers that the user chose, not a traffic budget.
bool hasChosenNumbers(const ComparisonPlan& plan, std::size_t key)
{
    return std::ranges::all_of(plan.variants, [key](const Variant& variant) {
        const std::string& json = variant.values[key];
        return variant.trafficBudget == 0.0 && (json.empty() || Json::parse(json).is_number());
    });
}

/// Returns the value of the swept key as JSON. It is empty if \p variant has no use for that key.
std::string sweptJsonOf(const ComparisonResult& result, const VariantResult& variant)
{
    const std::vector<std::string>& keys = result.plan.keys;
    const auto found = std::ranges::find(keys, *result.sweptKey);
    if (found == keys.end()) {
        return fieldValue(result.plan.scenario.scenario(), *result.sweptKey);
    }
    return variant.variant.values[std::size_t(found - keys.begin())];
}

}  // namespace

std::optional<std::string> compare::sweptKeyOf(const ComparisonPlan& plan)
{
    std::size_t variedCount = 0;
    std::optional<std::string> firstNumber;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (isRunSizeKey(plan, plan.keys[key]) || !isVariedWithinALine(plan, key)) {
            continue;
        }
        ++variedCount;
        if (!firstNumber && hasChosenNumbers(plan, key)) {
            firstNumber = plan.keys[key];
        }
    }
    if (plan.hasLargerModel) {
        return firstNumber.value_or(kModelSizeKey);
    }
    return variedCount == 1 ? firstNumber : std::nullopt;
}

LocalizedText compare::sweptValueLabel(const ComparisonResult& result, const VariantResult& variant)
{
    return valueLabel(*result.sweptKey, sweptJsonOf(result, variant));
}

std::optional<double> ComparisonResult::sweptValueOf(const VariantResult& variant) const
{
    const std::string json = sweptJsonOf(*this, variant);
    if (json.empty()) {
        return std::nullopt;
    }
    const auto value = Json::parse(json).get<double>();
    const bool isUnlimited = sweptKey == kBandwidthKey && value == 0.0;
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
    if (result.sweptKey != kBandwidthKey || !result.ranksByTime) {
        return;
    }
    std::vector<LocalizedText> needs;
    for (const std::vector<std::size_t>& line : result.lines()) {
        if (const VariantResult* least = leastBandwidthOf(result, line)) {
            needs.push_back({GOSSIP_TEXT("%1 for %2"), {sweptValueLabel(result, *least), least->line}});
        }
    }
    if (needs.empty()) {
        return;
    }
    result.verdict = {GOSSIP_TEXT("Bandwidth that is enough: %1."), {joinedTexts(GOSSIP_TEXT("%1; %2"), needs)}};
    const LocalizedText explanation{GOSSIP_TEXT("That is the lowest of those tried that costs at most %1 more time."),
                                    {formatCompactPercent(kAcceptedDelay)}};
    result.explanation = {explanation};
}

}  // namespace gossip
