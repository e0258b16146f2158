// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/experiment_folder.h"

#include "core/files.h"
#include "experiment/comparison.h"
#include "experiment/specification.h"
#include "experiment/study/study_results.h"
#include "experiment/sweep_names.h"
#include "experiment/trial_directory.h"

#include <gossip/experiment/race_result.h>
#include <gossip/scenario/data_path.h>

#include <filesystem>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;

constexpr const char* kPlanFile = "experiment.json";

std::optional<std::string> readDocumentIn(const std::string& folder, const std::string& name)
{
    return platform::readFile((fs::path(folder) / name).string(), scenario::kMaxDocumentBytes);
}

Result<void> writeFileIn(const std::string& folder, const std::string& name, const std::string& text)
{
    return platform::writeFileAtomically((fs::path(folder) / name).string(), text);
}

/// A sweep's plan is its specification, which does not name a kind.
ExperimentKind kindOfPlan(const Result<Json>& plan)
{
    const bool isNamed = plan && plan->is_object() && plan->contains("experiment");
    return !isNamed                           ? ExperimentKind::sweep
           : (*plan)["experiment"] == "study" ? ExperimentKind::study
                                              : ExperimentKind::race;
}

}  // namespace

std::optional<ExperimentKind> experimentKindOf(const std::string& folder)
{
    if (const auto text = readDocumentIn(folder, kPlanFile)) {
        return kindOfPlan(scenario::parseStrictJson(*text));
    }
    return std::nullopt;
}

std::string trialFolder(const std::string& folder, const Trial& run)
{
    return (fs::path(folder) / "runs" / run.name).string();
}

Result<ExperimentPlan> sweep::readPlan(const std::string& folder)
{
    const auto text = readDocumentIn(folder, kPlanFile);
    if (!text) {
        return error(GOSSIP_TEXT("%1 has no experiment.json; choose the folder of a comparison, a sweep or a study."),
                     {folder});
    }
    Result<Json> document = scenario::parseStrictJson(*text);
    if (!document) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"),
                     {(fs::path(folder) / kPlanFile).string(), document.error().message});
    }
    if (kindOfPlan(document) != ExperimentKind::sweep) {
        return readComparison(std::move(*document), folder);
    }
    const Result<Specification> read = readSpecification(*text, folder, {});
    GOSSIP_TRY(read);
    return planSweep(*read);
}

Result<void> sweep::writePlan(const ExperimentPlan& plan, const std::string& folder)
{
    GOSSIP_TRY(writeFileIn(folder, kPlanFile, experimentJson(plan, folder)));
    // The window and the command line take this file to repeat a race.
    return plan.experiment == ExperimentKind::race
               ? writeFileIn(folder, "scenario.json", toPortableJson(comparisonScenario(plan), folder))
               : Result<void>();
}

Result<ExperimentOutcome> readExperimentFolder(const std::string& folder)
{
    Result<ExperimentPlan> plan = sweep::readPlan(folder);
    GOSSIP_TRY(plan);
    ExperimentOutcome outcome;
    outcome.plan = std::move(*plan);
    std::size_t first = 0;
    do {
        const Result<std::vector<TrialResult>> rows = sweep::readFinishedRows(outcome.plan, first, folder);
        GOSSIP_TRY(rows);
        outcome.rows.insert(outcome.rows.end(), rows->begin(), rows->end());
        first = outcome.plan.runs.size();
    } while (outcome.rows.size() == first && sweep::addTunedRound(outcome.plan, outcome.rows));
    outcome.isComplete = outcome.rows.size() == first;  // If all runs have rows here, no further round follows.
    return outcome;
}

Result<void> sweep::writeResultFiles(const ExperimentOutcome& outcome, const std::string& folder)
{
    const ExperimentPlan& plan = outcome.plan;
    GOSSIP_TRY(writeFileIn(folder, std::string(nameOf(plan.experiment)) + ".csv", trialsCsv(plan, outcome.rows)));
    switch (plan.experiment) {
    case ExperimentKind::race: {
        const RaceResult race = raceResult(plan, outcome.rows);
        GOSSIP_TRY(writeFileIn(folder, "standings.csv", standingsCsv(race.standings)));
        return writeFileIn(folder, "race.json", raceJson(race));
    }
    case ExperimentKind::study:
        return study::writeStudyFile(outcome, folder);
    case ExperimentKind::sweep:
        break;
    }
    return {};
}

}  // namespace gossip
