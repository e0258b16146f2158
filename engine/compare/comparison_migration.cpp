// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/comparison_migration.h"

#include "engine/compare/plan/planning.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/version.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/run_migration.h"
#include "engine/scenario/migrations.h"

#include <algorithm>
#include <map>
#include <optional>

namespace gossip::compare {

namespace {

constexpr const char* kNetworkModelKey = "network_model";

using CellsByColumn = std::map<std::string, std::string>;

/// Returns the run of a line of runs.csv, unless it is none of the plan's.
std::optional<Trial> trialIn(const ComparisonPlan& plan, CellsByColumn& cells)
{
    Trial read;
    read.isTuning = cells["tuning"] == "1" || (cells["tuning"].empty() && cells["chosen"] != "1");
    if (const std::string& isAveraged = cells[kRunningAverageKey]; !isAveraged.empty()) {
        read.tuned.runningAverage = isAveraged == "1";
    }
    const bool isReadable = parseCsvField(cells["seed"], read.seed) &&
                            parseCsvField(cells[kLearningRateKey], read.tuned.learningRate) &&
                            parseCsvField(cells["exchange_rate"], read.tuned.exchangeRate) &&
                            parseCsvField(cells["coupling"], read.tuned.coupling);
    if (!isReadable) {
        return std::nullopt;
    }
    for (read.variant = 0; read.variant < plan.variants.size(); ++read.variant) {
        read.protocol = plan.variants[read.variant].protocol;
        if (trialName(plan, read) == cells["run"] && trialScenario(plan, read)) {
            return read;
        }
    }
    return std::nullopt;
}

void adoptRunsOfSearch(ComparisonPlan& plan, const std::string& folder)
{
    plan.runs.clear();
    plan.recommended.assign(plan.variants.size(), std::nullopt);
    CsvReader table(folder + "/runs.csv");
    table.next();
    const std::vector<std::string> columns = table.fields();
    while (table.next()) {
        CellsByColumn cells;
        for (std::size_t i = 0; i < std::min(columns.size(), table.fields().size()); ++i) {
            cells[columns[i]] = table.fields()[i];
        }
        if (const std::optional<Trial> run = trialIn(plan, cells)) {
            addTrial(plan, *run);
            if (cells["chosen"] == "1" && !run->isTuning) {
                plan.recommended[run->variant] = run->tuned;
            }
        }
    }
    const bool isComplete = std::ranges::count(plan.recommended, std::optional<TunedValues>()) == 0;
    plan.totalRuns = isComplete ? plan.runs.size() : std::max(plan.totalRuns, plan.runs.size() + 1);
}

}  // namespace

int versionOfPlan(const Json& stored)
{
    if (const Json version = stored.value(kVersionKey, Json()); version.is_number_integer()) {
        return version.get<int>();
    }
    return stored.value(kNetworkModelKey, Json()) == "tcp, link traffic" ? 4 : 3;
}

Result<void> migratePlanKeys(Json& file, const std::string& folder)
{
    if (!file.is_object() || !file.contains("experiment")) {
        return {};
    }
    if (versionOfPlan(file) > kPlanVersion) {
        return newerVersionError(folder);
    }
    // Version 3.0 stored a list of learning rates to tune with. The search takes the place of one that is not empty.
    if (!file.value("learning_rates", Json()).empty()) {
        file["tune"] = true;
    }
    for (const char* key : {kNetworkModelKey, "search_rules", "learning_rates"}) {
        file.erase(key);
    }
    // Up to version 5, the values of a trouble left those of the sites in place without naming them.
    const Json* sites = findValue(file, "scenario.sites");
    if (versionOfPlan(file) == 5 && sites != nullptr && file.value("variants", Json()).is_array()) {
        const Json own = *sites;
        for (Json& variant : file["variants"]) {
            if (variant.contains("trouble") && variant["set"].is_object() && !variant["set"].empty()) {
                variant["set"]["sites"] = variant["set"].value("sites", own);
            }
        }
    }
    return {};
}

std::optional<std::string> withEarlierPartRule(Json stored, const std::string& folder)
{
    const Result<Scenario> scenario = readFolderScenario(folder);
    if (!scenario || !hasEarlierPartRule(scenario->dataset) || findValue(stored, "scenario.dataset.path") == nullptr) {
        return std::nullopt;
    }
    stored.merge_patch(
        {{"scenario", {{"dataset", {{"import", {{"part_pattern", scenario->dataset.import->partPattern}}}}}}}});
    return stored.dump();
}

Result<void> migratePlan(ComparisonPlan& plan, const Json& stored, const std::string& folder)
{
    plan.version = versionOfPlan(stored);
    if (plan.version == 5) {  // Its sites kept their own values, even where the variants set one for all.
        const Json* sites = findValue(stored, "scenario.sites");
        GOSSIP_TRY_ASSIGN(plan.scenario, plan.scenario.with(sites ? Settings{"sites=" + sites->dump()} : Settings()));
        return {};
    }
    GOSSIP_TRY_ASSIGN(plan.scenario, plan.scenario.with(earlierTimeoutSettings(plan.scenario, plan.protocols)));
    GOSSIP_TRY(planFirstRound(plan));
    if (plan.searches && !plan.tooFewDefects) {
        adoptRunsOfSearch(plan, folder);
    }
    return {};
}

}  // namespace gossip::compare
