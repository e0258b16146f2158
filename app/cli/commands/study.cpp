// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/number_options.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "cli/study_report.h"
#include "cli/user_data.h"
#include "datasets/catalog/inspect.h"

#include <gossip/experiment/experiment.h>
#include <gossip/experiment/study.h>
#include <gossip/scenario/parser.h>

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the `study` command.
struct StudyArguments {
    std::string path;  ///< The user's data, a scenario or a study folder.
    std::vector<std::uint64_t> seeds;
    std::vector<std::string> settings;  ///< Scenario overrides of the form "a.b=value".
    ProductionAssumptions prices;
    std::string folder;
    bool resume = false;
    bool json = false;
    bool quiet = false;
};

/// Returns the scenario that the argument names, or the one that is proposed for the data that it names.
Result<Scenario> scenarioToStudy(const StudyArguments& arguments)
{
    std::error_code unreadable;
    if (arguments.path.ends_with(".json") || !std::filesystem::exists(arguments.path, unreadable)) {
        return readScenario(arguments.path, arguments.settings);
    }
    std::vector<std::string> importSettings;
    std::ranges::copy_if(arguments.settings, std::back_inserter(importSettings), [](const std::string& setting) {
        return setting.starts_with("dataset.") && !setting.starts_with("dataset.partition");
    });
    const Result<datasets::ImportResult> import = inspectUserData(arguments.path, importSettings, arguments.quiet);
    GOSSIP_TRY(import);
    return parseScenario(toJson(import->report.proposal), arguments.settings, ".");
}

Result<ExperimentPlan> planNewStudy(const StudyArguments& arguments)
{
    const Result<Scenario> given = scenarioToStudy(arguments);
    GOSSIP_TRY(given);
    const Scenario scenario = studyScenario(*given);
    const Result<datasets::ImportResult> loaded =
        datasets::loadWithWarnings(scenario.dataset, [](double) { return !stopRequested(); });
    GOSSIP_TRY(loaded);
    return planStudy(scenario, loaded->data, datasets::seriousWarnings(loaded->report), arguments.seeds);
}

int printStudy(const std::string& folder, const StudyArguments& arguments)
{
    const bool hasPrices = arguments.prices != ProductionAssumptions();
    const Result<Study> study = hasPrices ? setStudyPrices(folder, arguments.prices) : readStudy(folder);
    if (!study) {
        return printDiagnostic(study.error().str(), kExitFailed);
    }
    return printOutput(arguments.json ? studyJson(*study) : studyText(*study, folder));
}

int studyCommand(const StudyArguments& arguments)
{
    installSignalHandlers();
    if (experimentKindOf(arguments.path)) {
        return printStudy(arguments.path, arguments);
    }
    Result<ExperimentPlan> plan = planNewStudy(arguments);
    if (!plan) {
        return printDiagnostic(plan.error().str(), kExitBadInput);
    }
    const auto run = Experiment::start(*plan, [](const Scenario& s) { return loadData(s, true); },
                                       {.folder = arguments.folder, .resume = arguments.resume});
    if (!run) {
        return printDiagnostic(run.error().str(), kExitBadInput);
    }
    if (const auto failure = (*run)->wait().failure) {
        printDiagnostic(failure->str(), kExitFailed);
    }
    return printStudy(arguments.folder, arguments);
}

constexpr const char* kStudyHelp =
    R"(The study trains each site alone, by gossip and centralized. Each tries the same three learning rates and keeps
the best on validation data. With three seeds that is 15 runs. Data without sites are divided into three.

Ctrl-C stops cleanly, and --resume continues.
Exit codes: 0 done, whatever the answer; 1 a run could not be done or written; 2 bad usage or bad input.

Examples:
  gossiplab-cli study our-images --out results/study
  gossiplab-cli study results/study --prices prices.json
  gossiplab-cli report results/study
  gossiplab-cli study three-plants --seeds 1-5)";

}  // namespace

void addStudyCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<StudyArguments>();
    CLI::App* study =
        app.add_subcommand("study", "Find out whether training together by gossip is worth it on your data");
    study
        ->add_option("PATH", arguments->path,
                     "Your images or table (as for the command data), a scenario, or the folder of a study, whose "
                     "results are printed")
        ->required();
    study
        ->add_option("--set", arguments->settings,
                     "Change one key of the import or the scenario, e.g. dataset.import.good_class=OK; may be repeated")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    addPricesFileOption(*study, arguments->prices);
    study->add_option("--out", arguments->folder, "Folder");
    study->add_flag("--resume", arguments->resume, "Continue");
    study->add_flag("--json", arguments->json, "JSON");
    study->footer(kStudyHelp);
    study->callback([arguments, &exitCode] { exitCode = studyCommand(*arguments); });
}

}  // namespace gossip::cli
