// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/experiment_command.h"
#include "cli/scenario_file.h"
#include "cli/status_line.h"
#include "cli/sweep_report.h"

#include <gossip/core/format.h>
#include <gossip/experiment/experiment.h>
#include <gossip/experiment/sweep_result.h>

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

namespace fs = std::filesystem;

/// Arguments of the `sweep` command.
struct SweepArguments {
    std::string specification;  ///< A specification file or a sweep folder.
    bool dryRun = false;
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

/// Returns the indices of the runs that this invocation would execute.
std::vector<std::size_t> runsToDo(const ExperimentPlan& plan, const std::vector<TrialResult>& ended,
                                  const ExperimentArguments& arguments)
{
    std::vector<std::size_t> runs = runsOfShard(plan, arguments.options.shard, arguments.options.shards);
    std::erase_if(runs, [&](std::size_t run) {
        return plan.kind != SweepKind::halving &&
               std::any_of(ended.begin(), ended.end(), [run](const TrialResult& row) { return row.run == run; });
    });
    return runs;
}

int dryRun(const ExperimentPlan& plan, const std::vector<TrialResult>& ended, const ExperimentArguments& arguments,
           const DataLoader& load)
{
    installSignalHandlers();  // Not earlier; see runCommand().
    const std::vector<std::size_t> runs = runsToDo(plan, ended, arguments);
    StatusLine status(isStderrTerminal());
    const auto progress = [&](double share) {
        if (!arguments.quiet && status.onTerminal()) {
            status.show("Trying settings: " + formatPercent(share));
        }
        return !stopRequested();
    };
    const Result<SweepEstimate> estimate = estimateSweep(plan, runs, load, arguments.options, progress);
    status.clear();
    if (!estimate) {
        return printDiagnostic(estimate.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    if (stopRequested()) {  // The settings that were not tried would appear with a wrong cost.
        return printDiagnostic("The dry run was stopped before the estimate was complete", kExitFailed);
    }
    return printOutput(arguments.json ? estimateJson(plan, runs, *estimate) : estimateText(plan, runs, *estimate));
}

/// Runs a sweep, estimates its cost (dry run), or prints the results in a sweep folder. Returns the exit code.
int sweepCommand(SweepArguments arguments)
{
    ExperimentOutcome sweep;
    std::error_code unreadable;  // Reading the file reports a more useful error.
    const bool isFolder = fs::is_directory(arguments.specification, unreadable);
    if (isFolder) {
        Result<ExperimentOutcome> there =
            openExperiment(arguments.specification, ExperimentKind::sweep, arguments.common);
        if (!there) {
            return printDiagnostic(there.error().str(), kExitBadInput);
        }
        sweep = std::move(*there);
    } else {
        Result<ExperimentPlan> plan = readSweepFile(arguments.specification);
        if (!plan) {
            return printDiagnostic(plan.error().str(), kExitBadInput);
        }
        sweep.plan = std::move(*plan);
    }
    const DataLoader load = experimentLoader(arguments.common.quiet);
    const auto print = [&arguments](const ExperimentOutcome& outcome, const std::string& folder) {
        return printOutput(arguments.common.json ? sweepResultJson(outcome.plan, outcome.rows)
                                                 : sweepText(outcome, folder));
    };
    if (arguments.dryRun) {
        return dryRun(sweep.plan, sweep.rows, arguments.common, load);
    }
    return isFolder && !arguments.common.options.resume
               ? print(sweep, arguments.specification)
               : runExperiment(std::move(sweep.plan), arguments.common, load, print);
}

/// The text below the options in `gossiplab-cli sweep --help`.
constexpr const char* kSweepHelp =
    R"(A specification: three protocols that exchange equally often, at four rates, each with three seeds.
Keys that belong together change together; what is for one protocol stands under protocol_overrides.
  {"scenario": "paper-setting", "protocols": ["gosgd", "easgd", "local-sgd"], "seeds": [1, 2, 3], "kind": "list", "runs": [
    {"protocol.probability": 0.01, "protocol_overrides.easgd.tau": 100, "protocol_overrides.local-sgd.tau": 100},
    {"protocol.probability": 0.02, "protocol_overrides.easgd.tau": 50, "protocol_overrides.local-sgd.tau": 50},
    {"protocol.probability": 0.1, "protocol_overrides.easgd.tau": 10, "protocol_overrides.local-sgd.tau": 10},
    {"protocol.probability": 0.4, "protocol_overrides.easgd.tau": 3, "protocol_overrides.local-sgd.tau": 3}]}

Every value with every other, or points that fill the ranges:
  {"scenario": "slow-network", "keys": {"protocol.probability": [0.01, 0.1, 1],
    "network.loss": {"from": 0, "to": 0.4, "count": 5}}}
  {"scenario": "slow-network", "kind": "random", "budget_runs": 20,
    "keys": {"protocol.probability": {"from": 0.001, "to": 1, "scale": "log"}}}

With "halving" in place of "random" only the best settings run to the end. What is best: "goal": {"best": "accuracy",
"at_most": {"bytes_sent": 1e9}}, or time_to_target (the default), or bytes_to_target. If the scenario has no target
accuracy, the most accurate setting is best. With "keep": "figures" only the summaries of runs stay on the disk.
Without "seeds" there are three. A scenario without a validation set gets one of 10 %, on which the best is chosen.

Ctrl-C stops cleanly, and --resume goes on. A kill loses at most what the runs under way did since their checkpoints.
Exit codes: 0 done, 1 a run could not be done or written, or all diverged, 2 bad usage or bad input.

Examples:
  gossiplab-cli sweep rates.json --dry-run
  gossiplab-cli sweep rates.json --out results/rates --workers 4
  gossiplab-cli sweep results/rates --resume
  gossiplab-cli sweep rates.json --shard 2/8 --out results/rates-2)";

}  // namespace

void addSweepCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<SweepArguments>();
    CLI::App* sweep = app.add_subcommand(
        "sweep", "Run a scenario with many settings to find the best; a table and what it shows to standard output");
    sweep
        ->add_option("SPECIFICATION", arguments->specification,
                     "What to run (a JSON file, see below), or the folder of a sweep, whose results are printed")
        ->required();
    sweep->add_flag("--dry-run", arguments->dryRun, "List the runs with the time and disk space they will take");
    addExperimentOptions(*sweep, arguments->common);
    addShardOption(*sweep, arguments->common.options);
    sweep->footer(kSweepHelp);
    sweep->callback([arguments, &exitCode] { exitCode = sweepCommand(*arguments); });
}

}  // namespace gossip::cli
