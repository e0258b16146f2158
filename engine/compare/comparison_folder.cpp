// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/comparison_folder.h"

#include "engine/compare/comparison_migration.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/compare/search/search.h"
#include "engine/compare/trial_directory.h"
#include "engine/core/json/json_document.h"
#include "engine/core/platform/files.h"
#include "engine/run/folder/run_files.h"

#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;

constexpr const char* kPlanFile = "experiment.json";

std::optional<std::string> readDocumentIn(const std::string& folder, const std::string& name)
{
    return platform::readFile((fs::path(folder) / name).string(), kMaxDocumentBytes);
}

Result<void> writeFileIn(const std::string& folder, const std::string& name, const std::string& text)
{
    return platform::writeFileAtomically((fs::path(folder) / name).string(), text);
}

std::optional<Json> storedPlan(const std::string& folder)
{
    const Result<Json> stored = parseStrictJson(readDocumentIn(folder, kPlanFile).value_or(""));
    if (!stored || !stored->contains("experiment")) {
        return std::nullopt;
    }
    return std::optional<Json>(std::in_place, *stored);
}

}  // namespace

bool isComparisonFolder(const std::string& folder)
{
    return readDocumentIn(folder, kPlanFile).has_value();
}

std::string trialFolder(const std::string& folder, const Trial& run)
{
    return (fs::path(folder) / "runs" / run.name).string();
}

Result<void> compare::checkCanContinue(const std::string& folder)
{
    const std::optional<Json> plan = storedPlan(folder);
    if (plan && versionOfPlan(*plan) != kPlanVersion) {
        return error(GOSSIP_TEXT("%1 holds a comparison of version %2; choose another folder"),
                     {folder, std::to_string(versionOfPlan(*plan))});
    }
    return {};
}

Result<ComparisonPlan> compare::readPlan(const std::string& folder)
{
    const auto text = readDocumentIn(folder, kPlanFile);
    if (!text) {
        return error(GOSSIP_TEXT("%1 has no experiment.json; choose the folder of a comparison or a study."), {folder});
    }
    const Result<Json> document = parseStrictJson(*text);
    if (!document) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"),
                     {(fs::path(folder) / kPlanFile).string(), document.error().message});
    }
    return readComparison(withEarlierPartRule(*document, folder).value_or(*text), folder);
}

Result<void> compare::writePlan(const ComparisonPlan& plan, const std::string& folder)
{
    GOSSIP_TRY(writeFileIn(folder, kPlanFile, storedPlanJson(plan, folder)));
    // The window and the command line take the scenario from this file.
    return writeFileIn(folder, "scenario.json", plan.scenario.fileText(folder));
}

Result<ComparisonOutcome> readComparisonFolder(const std::string& folder)
{
    ComparisonOutcome outcome;
    GOSSIP_TRY_ASSIGN(outcome.plan, compare::readPlan(folder));
    if (const std::optional<Json> stored = storedPlan(folder);
        stored && compare::versionOfPlan(*stored) < kPlanVersion) {
        GOSSIP_TRY(compare::migratePlan(outcome.plan, *stored, folder));
    }
    const bool hasRounds = outcome.plan.searches && outcome.plan.version >= compare::kFirstVersionOfTodaysSearch;
    compare::RowReader reader;
    // The folder stores only the first round of the plan. Each later round follows from the rows before it.
    bool hasUnreadRound = true;
    while (hasUnreadRound) {
        for (std::size_t run = outcome.rows.size(); run < outcome.plan.runs.size(); ++run) {
            GOSSIP_TRY_ASSIGN(std::optional<TrialResult> row, reader.read(outcome.plan, run, folder));
            if (row) {
                outcome.rows.push_back(std::move(*row));
            }
        }
        if (outcome.rows.size() != outcome.plan.runs.size()) {
            return outcome;
        }
        hasUnreadRound = hasRounds && compare::addSearchRound(outcome.plan, outcome.rows);
    }
    outcome.isComplete = outcome.rows.size() == outcome.plan.totalRuns;
    return outcome;
}

Result<Continuation> continuationOf(const std::string& folder)
{
    GOSSIP_TRY_ASSIGN(ComparisonPlan plan, compare::readPlan(folder));
    if (compare::checkCanContinue(folder)) {
        return Continuation{std::move(plan), folder};
    }
    std::error_code ignored;  // The folder has just been read.
    const std::string beside = fs::canonical(folder, ignored).string() + "-v" + std::to_string(kPlanVersion);
    return Continuation{std::move(plan), beside};
}

Result<void> compare::writeResultFiles(const ComparisonOutcome& outcome, const std::string& folder)
{
    return writeFileIn(folder, "runs.csv", trialsCsv(outcome.plan, outcome.rows));
}

Result<void> compare::writeFinalFiles(const ComparisonOutcome& outcome, const std::string& folder)
{
    GOSSIP_TRY(writeCurves(outcome.plan, outcome.rows, folder));
    return writeFileIn(folder, "comparison.csv", comparisonCsv(comparisonResult(outcome, folder)));
}

}  // namespace gossip
