// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/experiment_plan.h>

#include "experiment/comparison.h"
#include "experiment/specification.h"
#include "experiment/specification_paths.h"
#include "experiment/sweep_names.h"
#include "experiment/sweep_runs.h"
#include "scenario/protocol_overrides.h"
#include "scenario/scenario_document.h"

#include <gossip/core/utf8.h>
#include <gossip/protocols/catalog.h>
#include <gossip/protocols/protocol.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <numeric>
#include <set>

namespace gossip {

namespace {

using scenario::Json;
using sweep::Setting;
using sweep::Specification;

constexpr std::string_view kOverridesPath = "protocol_overrides.";

std::string lastKeyComponent(const std::string& key)
{
    return key.substr(key.rfind('.') + 1);
}

bool hasParameter(const std::string& protocol, const std::string& name)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && std::any_of(info->parameters.begin(), info->parameters.end(),
                                          [&](const ParameterInfo& each) { return each.key == name; });
}

/// Returns true if \p key is a parameter that \p protocol lacks but another protocol of the sweep has.
bool belongsToOtherProtocol(const ExperimentPlan& plan, const std::string& key, const std::string& protocol)
{
    return key.starts_with("protocol.") && !hasParameter(protocol, lastKeyComponent(key)) &&
           std::any_of(plan.protocols.begin(), plan.protocols.end(),
                       [&](const std::string& other) { return hasParameter(other, lastKeyComponent(key)); });
}

/// Returns the position at which a key is applied. Ids come first, because other keys depend on them. Per-protocol
/// overrides come last, because they take precedence over keys for all protocols.
int keyPriority(const std::string& key)
{
    return key.ends_with(".id") ? 0 : key.starts_with(kOverridesPath) ? 2 : 1;
}

std::vector<std::size_t> keyApplicationOrder(const std::vector<std::string>& keys)
{
    std::vector<std::size_t> order(keys.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::stable_sort(order.begin(), order.end(),
                     [&](std::size_t a, std::size_t b) { return keyPriority(keys[a]) < keyPriority(keys[b]); });
    return order;
}

Result<void> applySweptKeys(Json& document, const ExperimentPlan& plan, const Trial& run)
{
    for (const std::size_t i : keyApplicationOrder(plan.keys)) {
        const std::string& key = plan.keys[i];
        const Json* protocol = scenario::findValue(document, "protocol.id");
        const std::string id = protocol != nullptr && protocol->is_string() ? protocol->get<std::string>() : "";
        if (run.values[i].empty() || belongsToOtherProtocol(plan, key, id)) {
            continue;
        }
        GOSSIP_TRY(scenario::overrideValue(document, key, Json::parse(run.values[i])));
    }
    return {};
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

std::vector<Setting> allSettings(const Specification& read, std::size_t protocolCount)
{
    const std::size_t seeds = read.seeds.size();
    const auto budget = std::size_t(read.budgetRuns);
    switch (read.kind) {
    case SweepKind::list:
        return read.listed;
    case SweepKind::random:
        return sweep::sampleSettings(read.axes, budget / (protocolCount * seeds));
    default:
        return sweep::gridSettings(read.axes);
    }
}

Result<void> checkRunCount(const Specification& read, std::size_t protocolCount)
{
    const double settings = read.kind == SweepKind::list   ? double(read.listed.size())
                            : read.kind == SweepKind::grid ? sweep::gridSize(read.axes).value_or(0.0)
                                                           : 0.0;
    const double runs = settings * double(protocolCount * read.seeds.size());
    if (runs > double(kMaxSweepRuns)) {
        return error(GOSSIP_TEXT("This would take %1 runs, but the limit is %2"),
                     {scenario::formatForError(runs), std::to_string(kMaxSweepRuns)});
    }
    return {};
}

/// Adds the runs to the plan, leaving their names empty.
void addRuns(ExperimentPlan& plan, const std::vector<Setting>& settings)
{
    const std::vector<std::string> own{""};
    for (const std::string& protocol : plan.protocols.empty() ? own : plan.protocols) {
        for (const Setting& setting : settings) {
            for (const std::uint64_t seed : plan.seeds) {
                plan.runs.push_back({"", protocol, seed, setting});
            }
        }
    }
}

/// Gives a scenario that trains a validation set, because the best setting must not be chosen on the test set.
Result<void> addValidationSet(Specification& read)
{
    constexpr const char* kShareKey = "dataset.split.validation_share";
    const Json* workload = scenario::findValue(read.scenario, "workload");
    const Json* share = scenario::findValue(read.scenario, kShareKey);
    if ((workload == nullptr || *workload == "training") && (share == nullptr || *share == 0)) {
        GOSSIP_TRY(scenario::overrideValue(read.scenario, kShareKey, sweep::kDefaultValidationShare));
        read.resolved["scenario"] = read.scenario;
        scenario::normalizeWholeNumbers(read.resolved);
    }
    return {};
}

/// Rejects two scenario documents whose results would be measured differently, and so could not be ranked.
Result<void> requireSameYardstick(const Json& first, const Json& other)
{
    for (const char* key :
         {"evaluation.goal", "stop.target_accuracy", "evaluation.metric", "dataset.split", "dataset.test_limit"}) {
        const Json* a = scenario::findValue(first, key);
        const Json* b = scenario::findValue(other, key);
        if (a != b && (a == nullptr || b == nullptr || *a != *b)) {
            return error(
                GOSSIP_TEXT(
                    "%1 decides how results are measured, so it must be the same for all runs; set it in the scenario"),
                {key});
        }
    }
    return {};
}

/// Validates every setting with its first seed, fills in each run's protocol and counts duplicate runs.
Result<void> checkRuns(ExperimentPlan& plan)
{
    std::set<std::size_t> seen;  // Hashes of whole scenarios.
    std::string protocol;
    Json first;
    for (Trial& run : plan.runs) {
        if (run.seed != plan.seeds.front()) {
            run.protocol = protocol;  // Same setting as the previous run.
            continue;
        }
        Result<Scenario> scenario = trialScenario(plan, run);
        Result<void> checked = scenario ? sweep::requireNoMeasuredSettings(*scenario) : scenario.error();
        if (!checked) {
            const std::string setting = sweepSettingText(plan, run);
            return setting.empty() ? checked.error()
                                   : error(GOSSIP_TEXT("With %1: %2"), {setting, checked.error().message});
        }
        run.protocol = protocol = scenario->protocol.id;
        const Json document = scenario::documentOf(*scenario);
        if (first.is_null()) {
            first = document;
        }
        GOSSIP_TRY(requireSameYardstick(first, document));
        if (!seen.insert(std::hash<std::string>()(toJson(*scenario))).second) {
            plan.duplicateRuns += plan.seeds.size();
        }
        if (&run == &plan.runs.front()) {
            plan.firstScenario = std::move(*scenario);
        }
    }
    return {};
}

}  // namespace

Result<ExperimentPlan> sweep::planSweep(Specification read)
{
    GOSSIP_TRY(addValidationSet(read));
    const std::size_t protocolCount = std::max<std::size_t>(1, read.protocols.size());
    GOSSIP_TRY(checkRunCount(read, protocolCount));
    ExperimentPlan plan;
    plan.kind = read.kind;
    plan.scenario = read.scenario.dump();
    plan.protocols = read.protocols;
    plan.seeds = read.seeds;
    plan.keys = read.listedKeys;
    plan.goal = read.goal;
    plan.keepsFolders = read.keepsFolders;
    plan.specification = read.resolved.dump();
    if (plan.specification.size() > scenario::kMaxDocumentBytes) {  // The size includes the embedded scenario.
        return error(GOSSIP_TEXT("The scenario is too large: it has %1 bytes and the limit is %2"),
                     {std::to_string(plan.specification.size()), std::to_string(scenario::kMaxDocumentBytes)});
    }
    for (const sweep::Axis& axis : read.axes) {
        plan.keys.push_back(axis.key);
    }
    addRuns(plan, allSettings(read, protocolCount));
    if (plan.runs.empty()) {
        return error(GOSSIP_TEXT("budget_runs: %1 is too small for this many protocols and seeds"),
                     {std::to_string(read.budgetRuns)});
    }
    GOSSIP_TRY(checkRuns(plan));
    // Without a target, only the accuracy can be ranked.
    if (plan.firstScenario.effectiveTargetAccuracy() <= 0.0) {
        plan.goal.best = SweepMeasure::accuracy;
        Json resolved = read.resolved;
        resolved["goal"]["best"] = nameOf(plan.goal.best);
        plan.specification = resolved.dump();
    }
    plan.totalRuns = plan.runs.size();
    for (std::size_t i = 0; i < plan.runs.size(); ++i) {
        plan.runs[i].name = sweep::runName(i, plan.totalRuns, plan.runs[i]);
    }
    return plan;
}

Result<ExperimentPlan> readSweep(std::string_view json, const std::string& folder, const ScenarioResolver& resolver)
{
    const Result<Specification> read = sweep::readSpecification(json, folder, resolver);
    GOSSIP_TRY(read);
    return sweep::planSweep(*read);
}

std::string experimentJson(const ExperimentPlan& plan, const std::string& folder)
{
    const Json document = sweep::withPortablePaths(Json::parse(plan.specification), folder);
    const std::string text = document.dump(2) + "\n";
    // Very long lists fit only without indentation.
    return text.size() <= scenario::kMaxDocumentBytes ? text : document.dump();
}

Result<Scenario> trialScenario(const ExperimentPlan& plan, const Trial& run)
{
    Json document = Json::parse(plan.scenario);
    // A sweep may vary parameters that only the run's protocol has, so it switches the protocol first.
    const bool isSweep = plan.experiment == ExperimentKind::sweep;
    if (isSweep && !run.protocol.empty()) {
        GOSSIP_TRY(scenario::overrideValue(document, "protocol.id", run.protocol));
    }
    GOSSIP_TRY(applySweptKeys(document, plan, run));
    const Result<Scenario> read = scenario::readDocument(document);
    GOSSIP_TRY(read);
    const std::string& protocol = isSweep ? read->protocol.id : run.protocol;
    Scenario own = scenario::withProtocol(*read, protocol);
    own.seed = run.seed;
    Result<Scenario> checked = checkScenario(own);
    if (!checked) {
        return error(GOSSIP_TEXT("For %1: %2"), {protocol, checked.error().message});
    }
    checked->stop.steps = stepsWithEqualSamples(*checked);
    return checked;
}

std::string sweepSettingText(const ExperimentPlan& plan, const Trial& run)
{
    std::string text;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (run.values[i].empty() || !sweep::keyAppliesTo(plan, run.protocol, plan.keys[i])) {
            continue;
        }
        text += (text.empty() ? "" : ", ") + sweep::formatKeyValue(plan.keys[i], run.values[i]);
    }
    return text;
}

namespace sweep {

Result<void> requireNoMeasuredSettings(const Scenario& scenario)
{
    if (scenario.workers.measureStep) {
        return error(GOSSIP_TEXT("workers.step_ms: \"measure\" differs from run to run; for a sweep give a number"));
    }
    return {};
}

std::string runName(std::size_t index, std::size_t all, const Trial& run)
{
    const std::string number = std::to_string(index + 1);
    const std::size_t digits = std::to_string(all).size();
    return std::string(digits - std::min(digits, number.size()), '0') + number + "-" + run.protocol + "-" +
           std::to_string(run.seed);
}

std::string unquoted(const std::string& json)
{
    const Json value = Json::parse(json, nullptr, false);
    return value.is_string() ? value.get<std::string>() : json;
}

std::optional<double> parseJsonNumber(const std::string& json)
{
    const Json value = Json::parse(json, nullptr, false);
    return value.is_number() ? std::optional(value.get<double>()) : std::nullopt;
}

std::string formatKeyValue(const std::string& key, const std::string& json)
{
    return truncateForDisplay(key.starts_with(kOverridesPath) ? lastKeyComponent(key) : key, 100) + " " +
           truncateForDisplay(unquoted(json), 40);
}

std::string settingName(const ExperimentPlan& plan, const Trial& run)
{
    const std::string values = sweepSettingText(plan, run);
    return values.empty() ? run.protocol : run.protocol + " (" + values + ")";
}

bool keyAppliesTo(const ExperimentPlan& plan, const std::string& protocol, const std::string& key)
{
    if (key.starts_with(kOverridesPath)) {
        return key.starts_with(std::string(kOverridesPath) + protocol + ".");
    }
    return key != "protocol.id" && !belongsToOtherProtocol(plan, key, protocol);
}

}  // namespace sweep

}  // namespace gossip
