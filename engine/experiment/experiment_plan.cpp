// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/experiment_plan.h"

#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/experiment/comparison/varied_keys.h"
#include "engine/experiment/planning.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/run/scenario/parser.h"
#include "engine/run/scenario/protocol_overrides.h"
#include "engine/run/scenario/scenario_document.h"

#include <algorithm>
#include <set>
#include <tuple>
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

void addTrial(ExperimentPlan& plan, std::size_t arm, std::uint64_t seed, std::optional<double> rate, int round)
{
    const std::string& protocol = plan.arms[arm].protocol;
    std::string name = protocol + "-" + std::to_string(seed) + (rate ? "-lr" + experiment::canonicalJson(*rate) : "");
    if (plan.arms.size() > plan.protocols.size()) {
        const std::string number = std::to_string(arm + 1);
        name = std::string(std::to_string(plan.arms.size()).size() - number.size(), '0') + number + "-" + name;
    }
    plan.runs.push_back({std::move(name), protocol, seed, arm, rate, round});
}

Result<study::TunedRates> ratesAfterTuning(const ExperimentPlan& plan, const std::vector<TrialResult>& rows,
                                           const std::string& folder)
{
    if (plan.experiment == ExperimentKind::study) {
        const Result<study::StudyFolder> files = study::StudyFolder::open(folder, plan);
        GOSSIP_TRY(files);
        return study::tunedRates(*files, plan, rows);
    }
    study::TunedRates rates;
    for (const ChosenTrials& chosen : chosenTrials(plan, rows)) {
        rates.push_back({*chosen.learningRate});
    }
    return rates;
}

}  // namespace

Result<Scenario> experiment::armScenario(Json document, const Json& settings)
{
    for (const int priority : {0, 1, 2}) {
        for (const auto& [key, value] : settings.items()) {
            if (keyPriority(key) == priority) {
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
    return experiment::armScenario(Json::parse(plan.scenario), settings);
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

Result<void> experiment::addFirstRound(ExperimentPlan& plan)
{
    const bool tunes = !plan.learningRates.empty();
    for (std::size_t i = 0; i < (tunes ? plan.learningRates.size() : plan.seeds.size()); ++i) {
        for (std::size_t arm = 0; arm < plan.arms.size(); ++arm) {
            addTrial(plan, arm, plan.seeds[tunes ? 0 : i], tunes ? std::optional(plan.learningRates[i]) : std::nullopt,
                     0);
        }
    }
    plan.totalRuns = plan.runs.size() + (tunes ? plan.arms.size() * (plan.seeds.size() - 1) : 0);
    Result<Scenario> first = trialScenario(plan, plan.runs.front());
    GOSSIP_TRY(first);
    plan.firstScenario = std::move(*first);
    return {};
}

std::vector<ChosenTrials> chosenTrials(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    // The tuning runs come first in the plan, rate by rate.
    const std::size_t count = plan.arms.size();
    std::vector<const TrialResult*> tried(count * plan.learningRates.size(), nullptr);
    for (const TrialResult& row : rows) {
        if (row.run < tried.size() && row.isDone()) {
            tried[row.run] = &row;
        }
    }
    const bool isTuned = !tried.empty() && std::ranges::count(tried, nullptr) == 0;
    const auto merit = [&tried](std::size_t run) {
        return std::tuple(tried[run]->outcome != RunState::failed, tried[run]->validationScore);
    };

    std::vector<ChosenTrials> all;
    for (std::size_t first = 0; first < count; ++first) {
        std::size_t best = first;
        for (std::size_t run = first; isTuned && run < tried.size(); run += count) {
            best = merit(run) > merit(best) ? run : best;
        }
        ChosenTrials chosen{plan.arms[first].protocol, std::nullopt, isTuned, {}};
        if (!tried.empty()) {
            chosen.learningRate = plan.learningRates[best / count];
            chosen.runs.push_back(best);
        }
        for (std::size_t run = tried.size() + first; run < plan.runs.size(); run += count) {
            chosen.runs.push_back(run);
        }
        all.push_back(std::move(chosen));
    }
    return all;
}

Result<bool> experiment::addTunedRound(ExperimentPlan& plan, const std::vector<TrialResult>& rows,
                                       const std::string& folder)
{
    if (plan.runs.size() == plan.totalRuns || !chosenTrials(plan, rows).front().isTuned) {
        return false;
    }
    const Result<study::TunedRates> rates = ratesAfterTuning(plan, rows, folder);
    GOSSIP_TRY(rates);
    for (std::size_t i = 1; i < plan.seeds.size(); ++i) {
        for (std::size_t arm = 0; arm < rates->size(); ++arm) {
            for (const double rate : std::set<double>((*rates)[arm].begin(), (*rates)[arm].end())) {
                addTrial(plan, arm, plan.seeds[i], rate, 1);
            }
        }
    }
    plan.totalRuns = plan.runs.size();
    return true;
}

}  // namespace gossip
