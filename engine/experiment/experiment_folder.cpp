// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/experiment_folder.h"

#include "core/files.h"
#include "experiment/comparison.h"
#include "experiment/specification.h"
#include "experiment/study/study_results.h"
#include "experiment/sweep_names.h"
#include "experiment/trial_directory.h"
#include "run_store/json_access.h"

#include <gossip/experiment/race_result.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/run_files.h>
#include <gossip/scenario/data_path.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;

constexpr const char* kPlanFile = "experiment.json";
constexpr const char* kOldSweepFile = "sweep.json";  // Where version 0.2.0 stored the plan of a sweep.

std::optional<std::string> readDocumentIn(const std::string& folder, const std::string& name)
{
    return platform::readFile((fs::path(folder) / name).string(), scenario::kMaxDocumentBytes);
}

Result<void> writeFileIn(const std::string& folder, const std::string& name, const std::string& text)
{
    return platform::writeFileAtomically((fs::path(folder) / name).string(), text);
}

/// Returns true if a race of version 0.2.0, which stored no plan, wrote \p folder.
bool isOldRaceFolder(const fs::path& folder)
{
    std::error_code ignored;
    return fs::exists(folder / "scenario.json", ignored) && !fs::exists(folder / "metrics.csv", ignored) &&
           (fs::exists(folder / "race.csv", ignored) || fs::is_directory(folder / "runs", ignored));
}

/// Reconstructs the plan of such a race from the runs that race.json lists or, if it was killed, that it had started.
Result<ExperimentPlan> readOldRacePlan(const std::string& folder)
{
    constexpr std::size_t kMaxRaceJsonBytes = 16 << 20;
    const Result<Scenario> common = readFolderScenario(folder);
    GOSSIP_TRY(common);
    ComparisonSpec race{.scenario = *common, .protocols = {}};
    const auto add = [&race](const std::string& protocol, std::uint64_t seed) {
        if (findProtocol(protocol) == nullptr) {
            return;
        }
        if (std::ranges::count(race.protocols, protocol) == 0) {
            race.protocols.push_back(protocol);
        }
        if (race.seeds.size() < kMaxSeeds && std::ranges::count(race.seeds, seed) == 0) {
            race.seeds.push_back(seed);
        }
    };
    const auto text = platform::readFile((fs::path(folder) / "race.json").string(), kMaxRaceJsonBytes);
    const auto conclusions = nlohmann::json::parse(text.value_or(""), nullptr, false);
    for (const auto& run : io::memberOrNull(conclusions, "runs")) {
        const auto& protocol = io::memberOrNull(run, "protocol");
        if (const auto& seed = io::memberOrNull(run, "seed"); protocol.is_string() && seed.is_number_unsigned()) {
            add(protocol.get<std::string>(), seed.get<std::uint64_t>());
        }
    }
    std::error_code ignored;
    std::optional<Scenario> measured;
    bool equalizesSamples = false;
    const fs::directory_iterator entries(fs::path(folder) / "runs", ignored);
    for (const fs::path& run : std::set<fs::path>(fs::begin(entries), fs::end(entries))) {
        if (Result<Scenario> own = readFolderScenario(run.string())) {
            add(own->protocol.id, own->seed);
            equalizesSamples = equalizesSamples || own->stop.steps != common->stop.steps;
            measured = std::move(*own);
        }
    }
    Result<ExperimentPlan> plan = planComparison(race);
    if (plan && measured) {
        plan = sweep::withMeasuredSettings(*plan, *measured);
    }
    GOSSIP_TRY(plan);
    plan->equalizesSamples = equalizesSamples;
    return plan;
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

std::string planFileName(const std::string& folder)
{
    // A user may keep a specification named sweep.json anywhere, but only a sweep's folder also has its table.
    std::error_code ignored;
    const auto has = [&](const char* name) { return fs::exists(fs::path(folder) / name, ignored); };
    return !has(kPlanFile) && has(kOldSweepFile) && has("sweep.csv") ? kOldSweepFile : kPlanFile;
}

std::optional<ExperimentKind> experimentKindOf(const std::string& folder)
{
    if (const auto text = readDocumentIn(folder, planFileName(folder))) {
        return kindOfPlan(scenario::parseStrictJson(*text));
    }
    return isOldRaceFolder(folder) ? std::optional(ExperimentKind::race) : std::nullopt;
}

std::string trialFolder(const std::string& folder, const Trial& run)
{
    return (fs::path(folder) / "runs" / run.name).string();
}

Result<ExperimentPlan> sweep::readPlan(const std::string& folder)
{
    const std::string file = planFileName(folder);
    const auto text = readDocumentIn(folder, file);
    if (!text && isOldRaceFolder(folder)) {
        return readOldRacePlan(folder);
    }
    if (!text) {
        return error(GOSSIP_TEXT("%1 has no experiment.json; choose the folder of a comparison, a sweep or a study."),
                     {folder});
    }
    Result<Json> document = scenario::parseStrictJson(*text);
    if (!document) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {(fs::path(folder) / file).string(), document.error().message});
    }
    if (kindOfPlan(document) != ExperimentKind::sweep) {
        return readComparison(std::move(*document), folder);
    }
    const Result<Specification> read = readSpecification(*text, folder, {});
    GOSSIP_TRY(read);
    return planSweep(*read, file == kPlanFile ? SweepRules::current : SweepRules::version020);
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
