// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/comparison.h"

#include "experiment/axes.h"
#include "experiment/specification.h"
#include "experiment/specification_paths.h"
#include "experiment/sweep_names.h"
#include "scenario/keys.h"
#include "scenario/scenario_document.h"
#include "scenario/simple_values.h"

#include <gossip/scenario/effective_settings.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <system_error>
#include <tuple>
#include <utility>

namespace gossip {

namespace {

using scenario::Json;

constexpr const char* kLearningRateKey = "training.learning_rate";
constexpr std::size_t kMaxLearningRates = 10;

std::vector<double> learningRateGrid(double rate)
{
    std::vector<double> grid{rate};
    for (const double factor : {0.3, 3.0}) {
        // Three significant digits keep the names of the runs short.
        const double scale = std::pow(10.0, 2.0 - std::floor(std::log10(rate * factor)));
        const double other =
            std::min(std::round(rate * factor * scale) / scale, scenario::findKey(kLearningRateKey)->info.maximum);
        if (other > 0.0 && std::ranges::count(grid, other) == 0) {
            grid.push_back(other);
        }
    }
    return grid;
}

Trial comparisonTrial(const std::string& protocol, std::uint64_t seed, std::optional<double> rate, int round)
{
    Trial run{protocol + "-" + std::to_string(seed), protocol, seed, {}, round};
    if (rate) {
        run.values = {sweep::canonicalJson(*rate)};
        run.name += "-lr" + run.values.front();
    }
    return run;
}

Result<std::vector<double>> readLearningRates(const Json& given)
{
    GOSSIP_TRY(scenario::requireList(given, "learning_rates", kMaxLearningRates));
    const FieldInfo& range = scenario::findKey(kLearningRateKey)->info;
    std::vector<double> rates;
    for (const Json& value : given) {
        const Result<double> rate = scenario::readNumber(value, "learning_rates", range.minimum, range.maximum);
        GOSSIP_TRY(rate);
        if (std::ranges::count(rates, *rate) > 0) {
            return scenario::listedTwice("learning_rates", value);
        }
        rates.push_back(*rate);
    }
    return rates;
}

/// Adds the runs of the first round in the order in which they execute, and checks the scenario of every protocol and
/// rate.
Result<void> addFirstRound(ExperimentPlan& plan)
{
    for (const double rate : plan.learningRates) {
        plan.keys = {kLearningRateKey};
        for (const std::string& protocol : plan.protocols) {
            plan.runs.push_back(comparisonTrial(protocol, plan.seeds.front(), rate, 0));
        }
    }
    for (std::size_t i = 0; plan.learningRates.empty() && i < plan.seeds.size(); ++i) {
        for (const std::string& protocol : plan.protocols) {
            plan.runs.push_back(comparisonTrial(protocol, plan.seeds[i], std::nullopt, 0));
        }
    }
    plan.totalRuns =
        plan.protocols.size() * (std::max<std::size_t>(1, plan.learningRates.size()) + plan.seeds.size() - 1);
    for (std::size_t i = 0; i < plan.runs.size() && plan.runs[i].seed == plan.seeds.front(); ++i) {
        Result<Scenario> own = trialScenario(plan, plan.runs[i]);
        GOSSIP_TRY(own);
        if (i == 0) {
            plan.firstScenario = std::move(*own);
        }
    }
    return {};
}

}  // namespace

std::vector<std::uint64_t> sweep::defaultSeeds(std::uint64_t first)
{
    std::vector<std::uint64_t> seeds;
    for (std::uint64_t i = 0; i < kDefaultSeedCount; ++i) {
        seeds.push_back((first + i) % (std::uint64_t(scenario::kMaxSafeInteger) + 1));
    }
    return seeds;
}

Result<ExperimentPlan> sweep::readComparison(Json document, const std::string& folder)
{
    GOSSIP_TRY(scenario::requireObject(
        document, "",
        {"schema_version", "experiment", "scenario", "protocols", "seeds", "learning_rates", "description"}));
    if (document["schema_version"] != 1) {
        return scenario::notAllowed("schema_version", document["schema_version"], {"1"});
    }
    if (document["experiment"] != "race" && document["experiment"] != "study") {
        return scenario::notAllowed("experiment", document["experiment"], {"race", "study"});
    }
    GOSSIP_TRY(scenario::requireObject(document["scenario"], "scenario"));
    makeScenarioPathAbsolute(document["scenario"], folder);
    const Result<Scenario> common = scenario::readDocument(document["scenario"]);
    GOSSIP_TRY(common);
    // Plans are compared as text, and must be equal if they differ only in settings that have no effect.
    document["scenario"] = Json::parse(toEffectiveJson(*common));
    if (common->workload != Workload::training) {
        return error(
            GOSSIP_TEXT("A comparison needs accuracies, and this workload has none; set workload to training"));
    }
    Result<std::vector<std::string>> protocols = readProtocolIds(document["protocols"]);
    GOSSIP_TRY(protocols);
    if (protocols->empty()) {
        return error(GOSSIP_TEXT("A comparison needs at least one protocol"));
    }
    Result<std::vector<std::uint64_t>> seeds = readSeedList(document["seeds"]);
    GOSSIP_TRY(seeds);
    Result<std::vector<double>> rates = readLearningRates(document["learning_rates"]);
    GOSSIP_TRY(rates);
    ExperimentPlan plan;
    if (document.contains("description")) {
        GOSSIP_TRY(scenario::requireObject(document["description"], "description"));
        plan.description = document["description"].dump();
    }
    plan.experiment = document["experiment"] == "race" ? ExperimentKind::race : ExperimentKind::study;
    plan.scenario = document["scenario"].dump();
    plan.protocols = std::move(*protocols);
    plan.seeds = std::move(*seeds);
    plan.learningRates = std::move(*rates);
    plan.goal.best = common->effectiveTargetAccuracy() > 0.0 ? SweepMeasure::timeToTarget : SweepMeasure::accuracy;
    plan.specification = document.dump();
    GOSSIP_TRY(scenario::parseStrictJson(plan.specification));  // What is too large could not be read again.
    GOSSIP_TRY(addFirstRound(plan));
    return plan;
}

Result<ExperimentPlan> planComparison(const ComparisonSpec& comparison)
{
    Result<Scenario> common = checkScenario(comparison.scenario);
    GOSSIP_TRY(common);
    if (comparison.tunesLearningRate && common->dataset.split.validationShare <= 0.0) {
        common->dataset.split.validationShare = sweep::kDefaultValidationShare;
    }
    Json document{{"schema_version", 1},
                  {"experiment", nameOf(comparison.experiment)},
                  {"scenario", Json::parse(toJson(*common))},
                  {"protocols", comparison.protocols},
                  {"seeds", comparison.seeds.empty() ? sweep::defaultSeeds(common->seed) : comparison.seeds},
                  {"learning_rates", comparison.tunesLearningRate ? learningRateGrid(common->training.learningRate)
                                                                  : std::vector<double>()}};
    if (!comparison.description.empty()) {
        Result<Json> description = scenario::parseStrictJson(comparison.description);
        GOSSIP_TRY(description);
        document["description"] = std::move(*description);
    }
    std::error_code ignored;
    return sweep::readComparison(std::move(document), std::filesystem::current_path(ignored).string());
}

Scenario comparisonScenario(const ExperimentPlan& plan)
{
    return *parseScenario(plan.scenario);  // Planning has validated it.
}

Result<ExperimentPlan> sweep::withMeasuredSettings(const ExperimentPlan& plan, const Scenario& measured)
{
    if (!plan.firstScenario.workers.measureStep) {
        return plan;
    }
    Json document = Json::parse(plan.specification);
    const Json values = Json::parse(toJson(measured));
    const char* key = "workers.step_ms";
    scenario::setValueAtPath(document["scenario"], key, *scenario::findValue(values, key));
    Result<ExperimentPlan> resolved = readComparison(std::move(document), {});
    if (resolved) {
        resolved->runs = plan.runs;  // These may include a later round.
    }
    return resolved;
}

std::vector<ChosenTrials> chosenTrials(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    // The tuning runs come first in the plan, rate by rate.
    const std::size_t count = plan.protocols.size();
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
        ChosenTrials chosen{plan.protocols[first], std::nullopt, isTuned, {}};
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

bool sweep::addTunedRound(ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    if (plan.runs.size() == plan.totalRuns) {
        return false;
    }
    const std::vector<ChosenTrials> chosen = chosenTrials(plan, rows);
    if (!chosen.front().isTuned) {
        return false;
    }
    for (std::size_t i = 1; i < plan.seeds.size(); ++i) {
        for (const ChosenTrials& arm : chosen) {
            plan.runs.push_back(comparisonTrial(arm.protocol, plan.seeds[i], arm.learningRate, 1));
        }
    }
    return true;
}

}  // namespace gossip
