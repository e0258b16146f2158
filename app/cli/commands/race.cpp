// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/shared_options.h"

#include "cli/common/output.h"
#include "cli/experiment_command.h"
#include "cli/race_report.h"
#include "cli/scenario_file.h"

#include <gossip/experiment/race_result.h>
#include <gossip/protocols/catalog.h>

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
            return printDiagnostic("--protocols is required for a new comparison", kExitBadInput);
        }
        Result<ExperimentOutcome> there = openExperiment(arguments.scenario, ExperimentKind::race, arguments.common);
        return there ? revisitExperiment(std::move(*there), arguments.common, load, print)
                     : printDiagnostic(there.error().str(), kExitBadInput);
    }
    if (arguments.race.protocols == std::vector<std::string>{"all"}) {
        arguments.race.protocols.clear();
        for (const ProtocolInfo& protocol : protocols()) {
            arguments.race.protocols.push_back(protocol.id);
        }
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
    CLI::App* race = app.add_subcommand("race", "Compare several protocols on one scenario");
    addScenarioArgument(*race, arguments->scenario, ". Give the folder of a comparison to print its results");
    race->add_option("--protocols", arguments->race.protocols,
                     "Protocols to compare, e.g. gosgd,easgd,allreduce (see list protocols), or all")
        ->type_name("ID,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    addSeedsOption(*race, arguments->race.seeds);
    addSetOption(*race, arguments->settings, "protocol_overrides.easgd.tau=20");
    race->add_flag("--tune", arguments->race.tunesLearningRate,
                   "Tune each protocol: try 1, 0.3 and 3 times the learning rate and keep the best on validation data");
    addExperimentOptions(*race, arguments->common);
    addShardOption(*race, arguments->common.options);
    race->footer(
        "All protocols get the same data, initial parameters and faults. They are ranked by the time to reach "
        "stop.target_accuracy or, if that is 0, evaluation.goal. If both are 0, they are ranked by final accuracy.\n"
        "\n"
        "Ctrl-C stops and saves everything, and --resume continues. A second Ctrl-C exits immediately.\n"
        "Exit status: 0 success, 1 a run could not be started or saved, or all runs diverged, 2 invalid usage or "
        "input, 128+N stopped by signal N.\n"
        "\n"
        "Examples:\n"
        "  gossiplab-cli race slow-network --protocols gosgd,easgd,allreduce --tune\n"
        "  gossiplab-cli race straggler --protocols gosgd,easgd -j 4 -o results/slow\n"
        "  gossiplab-cli race results/slow --resume");
    race->callback([arguments, &exitCode] { exitCode = raceCommand(*arguments); });
}

}  // namespace gossip::cli
