// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/experiment_plan.h"

#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/comparison/varied_keys.h"
#include "engine/experiment/planning.h"
#include "engine/run/scenario/fields.h"
#include "engine/run/scenario/parser.h"
#include "engine/run/scenario/protocol_overrides.h"
#include "engine/run/scenario/scenario_document.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

using scenario::Json;

/// Returns the position at which a key is applied. Ids come first, because other keys depend on them. Per-protocol
/// overrides come last, because they take precedence over keys for all protocols.
int keyPriority(const std::string& key)
{
    return key.ends_with(".id") ? 0 : key.starts_with("protocol_overrides.") ? 2 : 1;
}

/// Returns the step limit under which a protocol that enlarges the batch, as centralized training may, sees as many
/// samples as the others.
std::uint64_t stepsWithEqualSamples(const Scenario& scenario)
{
    Scenario running = scenario;
    applyProtocolOverrides(running);
    const auto multiple = std::uint64_t(std::max(1, running.training.batch / scenario.training.batch));
    return (scenario.stop.steps + multiple - 1) / multiple;
}

}  // namespace

Result<Scenario> experiment::armScenario(Json document, const Json& settings)
{
    // Another number of workers takes their names, sites and speeds with it, unless the arm sets those too.
    constexpr const char* kCount = "workers.count";
    const auto hasWorkerLists = [](const Json& object, const std::string& prefix) {
        return object.contains(prefix + "names") || object.contains(prefix + "groups") ||
               object.contains(prefix + "speed");
    };
    const bool resizes = settings.contains(kCount) && !hasWorkerLists(settings, "workers.") &&
                         hasWorkerLists(document.value("workers", Json()), "");
    for (const int priority : {0, 1, 2}) {
        for (const auto& [key, value] : settings.items()) {
            if (keyPriority(key) == priority && !(resizes && key == kCount)) {
                GOSSIP_TRY(scenario::overrideValue(document, key, value));
            }
        }
    }
    const Result<Scenario> read = scenario::resolve(std::move(document));
    GOSSIP_TRY(read);
    Result<Scenario> checked = scenario::withOwnOverrides(*read);
    if (!checked) {
        return error(GOSSIP_TEXT("For %1: %2"), {read->protocol.id, checked.error().message});
    }
    GOSSIP_TRY(resizes ? setFieldValue(*checked, kCount, settings[kCount].dump()) : Result<void>());
    checked->stop.steps = stepsWithEqualSamples(*checked);
    return checked;
}

Result<Scenario> trialScenario(const ExperimentPlan& plan, const Trial& run)
{
    Json settings{{"protocol.id", run.protocol}, {"seed", run.seed}};
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (const std::string& value = plan.arms[run.arm].values[i]; !value.empty()) {
            settings[plan.keys[i]] = Json::parse(value);
        }
    }
    if (run.learningRate) {
        settings[experiment::kLearningRateKey] = *run.learningRate;
    }
    if (run.exchangeRate) {
        settings[exchangeRateKey(run.protocol)] = Json::parse(experiment::canonicalJson(*run.exchangeRate));
    }
    Result<Scenario> own = experiment::armScenario(Json::parse(plan.scenario), settings);
    if (own && plan.arms[run.arm].trafficBudget > 0.0) {
        experiment::preferLeastTraffic(*own);
    }
    return own;
}

Scenario comparisonScenario(const ExperimentPlan& plan)
{
    return *parseScenario(plan.scenario);  // Planning has validated it.
}

std::string experiment::unquoted(const std::string& json)
{
    const Json value = Json::parse(json, nullptr, false);
    return value.is_string() ? value.get<std::string>() : json;
}

std::string armSettingsText(const ExperimentPlan& plan, const Arm& arm)
{
    std::string text;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (!arm.values[i].empty()) {
            text += (text.empty() ? "" : ", ") + plan.keys[i] + " " +
                    truncateForDisplay(experiment::unquoted(arm.values[i]), 40);
        }
    }
    return text;
}

double experiment::roundedToDigits(double value, int digits)
{
    return Json::parse(formatSignificant(value, digits)).get<double>();
}

}  // namespace gossip
