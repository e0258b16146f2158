// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/plan/comparison_plan.h"

#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/varied_keys.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/protocols/rule/rule.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

/// Returns the step limit under which a protocol that enlarges the batch, as centralized training may, sees as many
/// samples as the others.
std::uint64_t stepsWithEqualSamples(const Scenario& scenario)
{
    Scenario running = scenario;
    adaptToProtocol(running);
    const auto multiple = std::uint64_t(std::max(1, running.training.batch / scenario.training.batch));
    return (scenario.stop.steps + multiple - 1) / multiple;
}

}  // namespace

Settings compare::settingsOf(const Json& values)
{
    Settings settings;
    for (const auto& [key, value] : values.items()) {
        settings.push_back(key + "=" + value.dump());
    }
    return settings;
}

Result<Scenario> compare::variantScenario(const ScenarioDocument& document, const Json& values)
{
    const Result<ScenarioDocument> own = document.with(settingsOf(values));
    if (!own) {
        return error(GOSSIP_TEXT("For %1: %2"), {values["protocol.id"].get<std::string>(), own.error().message});
    }
    Scenario scenario = own->scenario();
    scenario.stop.steps = stepsWithEqualSamples(scenario);
    return scenario;
}

Result<Scenario> trialScenario(const ComparisonPlan& plan, const Trial& run)
{
    Json settings{{"protocol.id", run.protocol}, {"seed", run.seed}};
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        const std::string& value = plan.variants[run.variant].values[i];
        if (!value.empty()) {
            settings[plan.keys[i]] = Json::parse(value);
        }
    }
    if (run.learningRate) {
        settings[compare::kLearningRateKey] = *run.learningRate;
    }
    if (run.exchangeRate) {
        settings[exchangeRateKey(run.protocol)] = Json::parse(compare::canonicalJson(*run.exchangeRate));
    }
    Result<Scenario> own = compare::variantScenario(plan.scenario, settings);
    if (own && plan.variants[run.variant].trafficBudget > 0.0) {
        compare::preferLeastTraffic(*own);
    }
    return own;
}

std::string compare::valueText(const std::string& key, const std::string& json)
{
    const Json value = Json::parse(json, nullptr, false);
    if (!value.is_string()) {
        return json;
    }
    return key.ends_with(".script") ? ruleLabel(value.get<std::string>()) : value.get<std::string>();
}

std::string variantSettingsText(const ComparisonPlan& plan, const Variant& variant)
{
    constexpr std::size_t kMaxValueLength = 40;
    std::vector<std::string> parts;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (!variant.values[i].empty()) {
            const std::string value = compare::valueText(plan.keys[i], variant.values[i]);
            parts.push_back(plan.keys[i] + " " + truncateForDisplay(value, kMaxValueLength));
        }
    }
    return commaSeparated(parts);
}

double compare::roundedToDigits(double value, int digits)
{
    return Json::parse(formatSignificant(value, digits)).get<double>();
}

}  // namespace gossip
