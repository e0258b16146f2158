// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/experiment_command.h"
#include "cli/race_report.h"
#include "cli/scenario_file.h"

#include <gossip/experiment/race_result.h>

#include <CLI/CLI.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the `race` command.
struct RaceArguments {
    std::string scenario;  ///< Without protocols, the folder of a race.
    std::vector<std::string> settings;
    ComparisonSpec race;
    ExperimentArguments common;
};

/// Runs several protocols under one scenario, or prints or continues the race in a folder. Returns the exit code.
int raceCommand(RaceArguments arguments)
{
    const DataLoader load = experimentLoader(arguments.common.quiet, DataWarnings::print);
    const auto print = [&arguments](const ExperimentOutcome& outcome, const std::string& folder) {
        const RaceResult result = raceResult(outcome.plan, outcome.rows);
        return printOutput(arguments.common.json ? raceJson(result) : raceText(result, folder));
    };
    if (arguments.race.protocols.empty()) {
        const bool changesPlan =
            !arguments.settings.empty() || !arguments.race.seeds.empty() || arguments.race.tunesLearningRate;
        if (changesPlan || !experimentKindOf(arguments.scenario)) {
            return printDiagnostic("--protocols is required for a new race", kExitBadInput);
        }
        Result<ExperimentOutcome> there = openExperiment(arguments.scenario, ExperimentKind::race, arguments.common);
        if (!there) {
            return printDiagnostic(there.error().str(), kExitBadInput);
        }
        return arguments.common.options.resume ? runExperiment(std::move(there->plan), arguments.common, load, print)
                                               : print(*there, arguments.scenario);
    }
    Result<Scenario> scenario = readScenario(arguments.scenario, arguments.settings);
    if (!scenario) {
        return printDiagnostic(scenario.error().str(), kExitBadInput);
    }
    arguments.race.scenario = std::move(*scenario);
    Result<ExperimentPlan> plan = planComparison(arguments.race);
    return plan ? runExperiment(std::move(*plan), arguments.common, load, print)
                : printDiagnostic(plan.error().str(), kExitBadInput);
}

}  // namespace

void addRaceCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<RaceArguments>();
    CLI::App* race = app.add_subcommand("race", "Run several protocols under one scenario and compare them; results go "
                                                "into one folder, a table to standard output");
    race->add_option("SCENARIO", arguments->scenario,
                     "A scenario file (JSON), the name of a shipped one (see run --help), or the folder of a race, "
                     "whose results are printed")
        ->required();
    race->add_option("--protocols", arguments->race.protocols,
                     "Who takes part in a new race, e.g. gosgd,easgd,allreduce (see list protocols)")
        ->type_name("ID,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    addSeedsOption(*race, arguments->race.seeds);
    race->add_option(
            "--set", arguments->settings,
            "Change one key of the scenario; for one protocol e.g. protocol_overrides.easgd.learning_rate=0.05")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    race->add_flag("--tune", arguments->race.tunesLearningRate,
                   "Give each protocol the best of 1, 0.3 and 3 times the learning rate, judged on validation data");
    addExperimentOptions(*race, arguments->common);
    addShardOption(*race, arguments->common.options);
    race->footer(
        "All have equal data, initial parameters and faults. Timed is stop.target_accuracy or else evaluation.goal, in "
        "evaluation.metric.\n"
        "If both are 0, all train until the scenario's stop limit and are ranked by final accuracy.\n"
        "Ctrl-C stops cleanly, and --resume goes on; a second Ctrl-C ends at once.\n"
        "Exit codes: 0 done, 1 a run could not be done or written, or all diverged, 2 bad usage or bad input.\n\n"
        "Examples:\n"
        "  gossiplab-cli race slow-network --protocols gosgd,easgd,allreduce --tune\n"
        "  gossiplab-cli race straggler --protocols gosgd,easgd --set protocol_overrides.easgd.tau=20 --out "
        "results/slow-one\n"
        "  gossiplab-cli race results/slow-one --resume");
    race->callback([arguments, &exitCode] { exitCode = raceCommand(*arguments); });
}

}  // namespace gossip::cli
