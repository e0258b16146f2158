// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/experiment_command.h"
#include "cli/scenario_file.h"
#include "cli/sweep_report.h"

#include <gossip/experiment/experiment.h>
#include <gossip/experiment/sweep_result.h>

#include <CLI/CLI.hpp>

#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <utility>

namespace gossip::cli {
namespace {

namespace fs = std::filesystem;

/// Arguments of the `sweep` command.
struct SweepArguments {
    std::string specification;  ///< A specification file or a sweep folder.
    ExperimentArguments common;
};

/// Returns a resolver that looks for a scenario file in \p folder first, then among the built-in scenarios.
ScenarioResolver makeScenarioResolver(const std::string& folder)
{
    return [folder](const std::string& name) -> Result<ScenarioText> {
        std::error_code unreadable;
        const std::string beside = (fs::path(folder) / name).string();
        const std::string& where = fs::is_regular_file(beside, unreadable) ? beside : name;
        const Result<std::string> text = readScenarioText(where);
        return text ? Result<ScenarioText>(ScenarioText{*text, scenarioFolder(where)}) : text.error();
    };
}

Result<ExperimentPlan> readSweepFile(const std::string& path)
{
    const Result<std::string> text = readTextFile(path, "Cannot read the specification %1: %2");
    GOSSIP_TRY(text);
    const std::string folder = fs::absolute(path).parent_path().string();
    return readSweep(*text, folder, makeScenarioResolver(folder));
}

/// Runs a sweep, or prints or continues the sweep in a folder. Returns the exit code.
int sweepCommand(SweepArguments arguments)
{
    const DataLoader load = experimentLoader(arguments.common.quiet);
    const auto print = [&arguments](const ExperimentOutcome& outcome, const std::string& folder) {
        return printOutput(arguments.common.json ? sweepResultJson(outcome.plan, outcome.rows)
                                                 : sweepText(outcome, folder));
    };
    std::error_code unreadable;  // Reading the file reports a more useful error.
    if (fs::is_directory(arguments.specification, unreadable)) {
        Result<ExperimentOutcome> there =
            openExperiment(arguments.specification, ExperimentKind::sweep, arguments.common);
        return there ? revisitExperiment(std::move(*there), arguments.common, load, print)
                     : printDiagnostic(there.error().str(), kExitBadInput);
    }
    Result<ExperimentPlan> plan = readSweepFile(arguments.specification);
    return plan ? runExperiment(std::move(*plan), arguments.common, load, print)
                : printDiagnostic(plan.error().str(), kExitBadInput);
}

/// The text below the options in `gossiplab-cli sweep --help`.
constexpr const char* kSweepHelp =
    "In a list, the keys of one entry change together. This one runs three protocols at four equal communication "
    "rates, each with three seeds:"
    R"(
  {"scenario": "paper-setting", "protocols": ["gosgd", "easgd", "local-sgd"],
   "seeds": [1, 2, 3], "kind": "list", "runs": [
    {"protocol.probability": 0.01, "protocol_overrides.easgd.tau": 100,
     "protocol_overrides.local-sgd.tau": 100},
    {"protocol.probability": 0.02, "protocol_overrides.easgd.tau": 50,
     "protocol_overrides.local-sgd.tau": 50},
    {"protocol.probability": 0.1, "protocol_overrides.easgd.tau": 10,
     "protocol_overrides.local-sgd.tau": 10},
    {"protocol.probability": 0.4, "protocol_overrides.easgd.tau": 3,
     "protocol_overrides.local-sgd.tau": 3}]}

Grid search and random search:
  {"scenario": "slow-network", "keys": {"protocol.probability": [0.01, 0.1, 1],
    "network.loss": {"from": 0, "to": 0.4, "count": 5}}}
  {"scenario": "slow-network", "kind": "random", "budget_runs": 20,
    "keys": {"protocol.probability": {"from": 0.001, "to": 1, "scale": "log"}}}

)"
    "The objective is time_to_target (the default), bytes_to_target or accuracy, with optional limits:\n"
    "  \"goal\": {\"best\": \"accuracy\", \"at_most\": {\"bytes_sent\": 1e9}}\n"
    "Without a target accuracy, the most accurate setting wins. \"keep\": \"figures\" keeps only the summary of each "
    "run. The default is three seeds. "
    "If the scenario has no validation data, 10 % is held out to choose the best setting.\n\n"
    "Ctrl-C stops and saves everything, and --resume continues. A second Ctrl-C exits immediately.\n"
    "Exit status: 0 success, 1 a run could not be started or saved, or all runs diverged, 2 invalid usage or input, "
    "128+N stopped by signal N.\n"
    R"(
Examples:
  gossiplab-cli sweep rates.json --dry-run
  gossiplab-cli sweep rates.json -o results/rates -j 4
  gossiplab-cli sweep results/rates --resume
  gossiplab-cli sweep rates.json --shard 2/8 -o results/rates-2)";

}  // namespace

void addSweepCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<SweepArguments>();
    CLI::App* sweep = app.add_subcommand("sweep", "Run a scenario with many settings to find the best one");
    sweep
        ->add_option("SPECIFICATION", arguments->specification,
                     "A JSON file that says what to vary (see below), or - for standard input. Give the folder of a "
                     "sweep to print its results")
        ->required();
    addExperimentOptions(*sweep, arguments->common);
    addShardOption(*sweep, arguments->common.options);
    sweep->footer(kSweepHelp);
    sweep->callback([arguments, &exitCode] { exitCode = sweepCommand(*arguments); });
}

}  // namespace gossip::cli
