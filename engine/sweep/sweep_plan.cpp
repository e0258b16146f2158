// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/sweep_plan.h>

#include "scenario/tree.h"
#include "sweep/halving.h"
#include "sweep/paths.h"
#include "sweep/runs.h"
#include "sweep/specification.h"

#include <gossip/catalogue.h>
#include <gossip/race.h>
#include <gossip/utf8.h>

#include <algorithm>
#include <numeric>
#include <set>

namespace gossip {

namespace {

using scenario::Json;
using sweep::Setting;
using sweep::Specification;

constexpr std::string_view kOverridesPath = "protocol_overrides.";

std::string lastPart(const std::string& key)
{
    return key.substr(key.rfind('.') + 1);
}

bool hasParameter(const std::string& protocol, const std::string& name)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && std::any_of(info->parameters.begin(), info->parameters.end(),
                                          [&](const ParameterInfo& each) { return each.key == name; });
}

/// Whether a key is a parameter that only others of the sweep's protocols have.
bool isForeign(const SweepPlan& plan, const std::string& key, const std::string& protocol)
{
    return key.starts_with("protocol.") && !hasParameter(protocol, lastPart(key)) &&
           std::any_of(plan.protocols.begin(), plan.protocols.end(),
                       [&](const std::string& other) { return hasParameter(other, lastPart(key)); });
}

/// What the scenario sets for single protocols gives way to a key that is for all.
void dropOverrides(Json& document, const std::string& key)
{
    if (!(key.starts_with("protocol.") || key.starts_with("training.")) || !document.contains("protocol_overrides") ||
        !document["protocol_overrides"].is_object()) {
        return;
    }
    for (Json& own : document["protocol_overrides"]) {
        if (own.is_object()) {
            own.erase(lastPart(key));
        }
    }
}

/// Names come first, as others depend on them; what is for one protocol last, as it counts before what is for all.
int rankOf(const std::string& key)
{
    return key.ends_with(".id") ? 0 : key.starts_with(kOverridesPath) ? 2 : 1;
}

std::vector<std::size_t> inOrderOfRank(const std::vector<std::string>& keys)
{
    std::vector<std::size_t> order(keys.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::stable_sort(order.begin(), order.end(),
                     [&](std::size_t a, std::size_t b) { return rankOf(keys[a]) < rankOf(keys[b]); });
    return order;
}

Result<void> layKeysOver(Json& document, const SweepPlan& plan, const SweepRun& run)
{
    for (const std::size_t i : inOrderOfRank(plan.keys)) {
        const std::string& key = plan.keys[i];
        const Json* protocol = scenario::findValue(document, "protocol.id");
        const std::string id = protocol != nullptr && protocol->is_string() ? protocol->get<std::string>() : "";
        if (run.values[i].empty() || isForeign(plan, key, id)) {
            continue;
        }
        dropOverrides(document, key);
        if (Result<void> laid = scenario::layOver(document, key, Json::parse(run.values[i])); !laid) {
            return laid;
        }
    }
    return {};
}

/// What would be measured anew for every run would make them unlike each other.
Result<void> needNothingMeasured(const Scenario& scenario)
{
    if (scenario.workers.measureStep) {
        return error(GOSSIP_TEXT("workers.step_ms: \"measure\" differs from run to run; for a sweep give a number"));
    }
    if (scenario.training.precision == Precision::automatic) {
        return error(
            GOSSIP_TEXT("training.precision: \"auto\" may differ from run to run; for a sweep choose f32 or bf16"));
    }
    return {};
}

std::vector<Setting> allSettings(const Specification& read, std::size_t protocolCount)
{
    const std::size_t seeds = read.seeds.size();
    const auto budget = std::size_t(read.budgetRuns);
    switch (read.kind) {
    case SweepKind::list:
        return read.listed;
    case SweepKind::random:
        return sweep::spreadOut(read.axes, budget / (protocolCount * seeds));
    case SweepKind::halving:
        return sweep::spreadOut(read.axes, sweep::beginners(read.budgetRuns, seeds) / protocolCount);
    default:
        return sweep::grid(read.axes);
    }
}

Result<void> checkCount(const Specification& read, std::size_t protocolCount)
{
    const double settings = read.kind == SweepKind::list   ? double(read.listed.size())
                            : read.kind == SweepKind::grid ? sweep::gridSize(read.axes).value_or(0.0)
                                                           : 0.0;
    const double runs = settings * double(protocolCount * read.seeds.size());
    if (runs > double(kMostSweepRuns)) {
        return error(GOSSIP_TEXT("This comes to %1 runs; allowed: at most %2"),
                     {scenario::shown(runs), std::to_string(kMostSweepRuns)});
    }
    return {};
}

/// Adds the runs, without their names.
void addRuns(SweepPlan& plan, const std::vector<Setting>& settings)
{
    const bool halves = plan.kind == SweepKind::halving;  // whose first rounds have one seed
    const std::vector<std::string> own{""};
    for (const std::string& protocol : plan.protocols.empty() ? own : plan.protocols) {
        for (const Setting& setting : settings) {
            for (const std::uint64_t seed : plan.seeds) {
                if (!halves || seed == plan.seeds.front()) {
                    plan.runs.push_back({"", protocol, seed, setting});
                }
            }
        }
    }
}

/// Checks every setting with its first seed, and finds out which protocol each run has and which are the same.
Result<void> checkRuns(SweepPlan& plan)
{
    std::set<std::size_t> seen;  // hashes of whole scenarios
    std::string protocol;
    for (SweepRun& run : plan.runs) {
        if (run.seed != plan.seeds.front()) {
            run.protocol = protocol;  // of the same setting
            continue;
        }
        Result<Scenario> scenario = sweepScenario(plan, run);
        Result<void> checked = scenario ? needNothingMeasured(*scenario) : scenario.error();
        if (!checked) {
            const std::string setting = sweepSettingText(plan, run);
            return setting.empty() ? checked.error()
                                   : error(GOSSIP_TEXT("With %1: %2"), {setting, checked.error().str()});
        }
        run.protocol = protocol = scenario->protocol.id;
        if (!seen.insert(std::hash<std::string>()(toJson(*scenario))).second) {
            plan.repeated += plan.kind == SweepKind::halving ? 1 : plan.seeds.size();
        }
        if (&run == &plan.runs.front()) {
            plan.first = std::move(*scenario);
        }
    }
    return {};
}

/// Each round of halving has stop limits of its own.
Result<void> addRounds(SweepPlan& plan)
{
    const StopSpec& stop = plan.first.stop;
    const std::vector<std::string> limits = sweep::limitKeys(stop);
    if (limits.empty()) {
        return error(
            GOSSIP_TEXT("stop: nothing ends a run of this scenario; set stop.epochs, stop.seconds or stop.steps"));
    }
    for (const std::string& key : plan.keys) {
        if (key.starts_with("stop.")) {
            return error(GOSSIP_TEXT("%1: this is said by %2 for all runs; leave out one of them"),
                         {"keys." + key, "kind"});
        }
    }
    plan.keys.insert(plan.keys.end(), limits.begin(), limits.end());
    for (SweepRun& run : plan.runs) {
        const std::vector<std::string> own = sweep::limitsOf(stop, run.round);
        run.values.insert(run.values.end(), own.begin(), own.end());
    }
    plan.allRuns = sweep::runsOfAllRounds(plan.runs.size(), plan.seeds.size());
    return {};
}

}  // namespace

Result<SweepPlan> readSweep(std::string_view json, const std::string& folder, const NamedScenario& named)
{
    const Result<Specification> read = sweep::readSpecification(json, folder, named);
    if (!read) {
        return read.error();
    }
    const std::size_t protocolCount = std::max<std::size_t>(1, read->protocols.size());
    if (Result<void> counted = checkCount(*read, protocolCount); !counted) {
        return counted.error();
    }
    SweepPlan plan;
    plan.kind = read->kind;
    plan.scenario = read->scenario.dump();
    plan.protocols = read->protocols;
    plan.seeds = read->seeds;
    plan.keys = read->listedKeys;
    plan.goal = read->goal;
    plan.keepsFolders = read->keepsFolders;
    plan.specification = read->resolved.dump();
    if (plan.specification.size() > scenario::kMaxBytes) {  // with the scenario that it names
        return error(GOSSIP_TEXT("The scenario is too big: %1 bytes; allowed: at most %2"),
                     {std::to_string(plan.specification.size()), std::to_string(scenario::kMaxBytes)});
    }
    for (const sweep::Axis& axis : read->axes) {
        plan.keys.push_back(axis.key);
    }
    addRuns(plan, allSettings(*read, protocolCount));
    if (plan.runs.empty()) {
        return error(GOSSIP_TEXT("budget_runs: %1 is too little for so many protocols and seeds"),
                     {std::to_string(read->budgetRuns)});
    }
    if (Result<void> checked = checkRuns(plan); !checked) {
        return checked.error();
    }
    plan.allRuns = plan.runs.size();
    if (Result<void> added = plan.kind == SweepKind::halving ? addRounds(plan) : Result<void>(); !added) {
        return added.error();
    }
    for (std::size_t i = 0; i < plan.runs.size(); ++i) {
        plan.runs[i].name = sweep::runName(i, plan.allRuns, plan.runs[i]);
    }
    return plan;
}

std::string sweepJson(const SweepPlan& plan, const std::string& folder)
{
    const Json document = sweep::portable(Json::parse(plan.specification), folder);
    const std::string text = document.dump(2) + "\n";
    return text.size() <= scenario::kMaxBytes ? text : document.dump();  // of very long lists
}

Result<Scenario> sweepScenario(const SweepPlan& plan, const SweepRun& run)
{
    Json document = Json::parse(plan.scenario);
    Result<void> laid =
        run.protocol.empty() ? Result<void>() : scenario::layOver(document, "protocol.id", run.protocol);
    if (laid) {
        laid = layKeysOver(document, plan, run);
    }
    if (!laid) {
        return laid.error();
    }
    const Result<Scenario> read = scenario::readDocument(document);
    return read ? raceScenario(*read, read->protocol.id, run.seed) : read.error();
}

std::string sweepSettingText(const SweepPlan& plan, const SweepRun& run)
{
    std::string text;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        if (run.values[i].empty() || !sweep::heeds(plan, run.protocol, plan.keys[i])) {
            continue;
        }
        text += (text.empty() ? "" : ", ") + sweep::keyText(plan.keys[i], run.values[i]);
    }
    return text;
}

namespace sweep {

std::string runName(std::size_t place, std::size_t all, const SweepRun& run)
{
    const std::string number = std::to_string(place + 1);
    const std::size_t digits = std::to_string(all).size();
    return std::string(digits - std::min(digits, number.size()), '0') + number + "-" + run.protocol + "-" +
           std::to_string(run.seed);
}

std::string unquoted(const std::string& json)
{
    const Json value = Json::parse(json, nullptr, false);
    return value.is_string() ? value.get<std::string>() : json;
}

std::optional<double> numberIn(const std::string& json)
{
    const Json value = Json::parse(json, nullptr, false);
    return value.is_number() ? std::optional(value.get<double>()) : std::nullopt;
}

std::string keyText(const std::string& key, const std::string& json)
{
    return shortened(key.starts_with(kOverridesPath) ? lastPart(key) : key, 100) + " " + shortened(unquoted(json), 40);
}

std::string settingName(const SweepPlan& plan, const SweepRun& run)
{
    const std::string values = sweepSettingText(plan, run);
    return values.empty() ? run.protocol : run.protocol + " (" + values + ")";
}

bool heeds(const SweepPlan& plan, const std::string& protocol, const std::string& key)
{
    if (key.starts_with(kOverridesPath)) {
        return key.starts_with(std::string(kOverridesPath) + protocol + ".");
    }
    const bool isRoundsOwn = plan.kind == SweepKind::halving && key.starts_with("stop.");
    return !isRoundsOwn && key != "protocol.id" && !isForeign(plan, key, protocol);
}

}  // namespace sweep

}  // namespace gossip
