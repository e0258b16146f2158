// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/experiment_folder.h"

#include "core/files.h"
#include "experiment/comparison.h"
#include "experiment/halving.h"
#include "experiment/specification.h"
#include "experiment/sweep_names.h"
#include "experiment/trial_directory.h"

#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;

constexpr const char* kOldSweepFile = "sweep.json";  // Where version 0.2.0 stored the plan of a sweep.

std::optional<std::string> readDocumentIn(const std::string& folder, const char* name)
{
    return platform::readFile((fs::path(folder) / name).string(), scenario::kMaxDocumentBytes);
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
    if (const auto text = readDocumentIn(folder, sweep::kPlanFile)) {
        return kindOfPlan(scenario::parseStrictJson(*text));
    }
    std::error_code ignored;
    return fs::exists(fs::path(folder) / kOldSweepFile, ignored) ? std::optional(ExperimentKind::sweep) : std::nullopt;
}

std::string trialFolder(const std::string& folder, const Trial& run)
{
    return (fs::path(folder) / "runs" / run.name).string();
}

Result<ExperimentPlan> sweep::readPlan(const std::string& folder)
{
    const auto current = readDocumentIn(folder, kPlanFile);
    const auto text = current ? current : readDocumentIn(folder, kOldSweepFile);
    if (!text) {
        return error(
            GOSSIP_TEXT("%1 has no experiment.json; choose a folder that a race, a sweep or a study has written."),
            {folder});
    }
    if (Result<Json> document = scenario::parseStrictJson(*text); kindOfPlan(document) != ExperimentKind::sweep) {
        return readComparison(std::move(*document), folder);
    }
    const Result<Specification> read = readSpecification(*text, folder, {});
    GOSSIP_TRY(read);
    return planSweep(*read, current.has_value());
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
    } while (outcome.rows.size() == first && sweep::addRound(outcome.plan, outcome.rows));
    outcome.isComplete = outcome.rows.size() == first;  // If all runs have rows here, no further round follows.
    return outcome;
}

Result<void> sweep::writeResultFiles(const ExperimentOutcome& outcome, const std::string& folder)
{
    const auto write = [&folder](const std::string& name, const std::string& text) {
        return platform::writeFileAtomically((fs::path(folder) / name).string(), text);
    };
    GOSSIP_TRY(write(std::string(nameOf(outcome.plan.experiment)) + ".csv", sweepCsv(outcome.plan, outcome.rows)));
    switch (outcome.plan.experiment) {
    case ExperimentKind::race:
    case ExperimentKind::study:
    case ExperimentKind::sweep:
        break;
    }
    return {};
}

}  // namespace gossip
