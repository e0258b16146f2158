// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/poll_until_ended.h"
#include "cli/scenario_file.h"
#include "cli/status_line.h"
#include "cli/sweep_report.h"

#include <gossip/core/format.h>
#include <gossip/experiment/experiment.h>
#include <gossip/run_store/summary_writer.h>

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

namespace fs = std::filesystem;

/// Arguments of the `sweep` command.
struct SweepArguments {
    std::string specification;  ///< A specification file or a sweep folder.
    bool dryRun = false;
    bool resume = false;
    int shard = 1;
    int shards = 1;
    int workers = 1;     ///< Number of runs that execute in parallel.
    std::string folder;  ///< If empty, runs/<name>-sweep-<UTC> is used.
    int threads = 0;
    bool json = false;
    bool quiet = false;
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

/// Shows the progress of a sweep on stderr.
class SweepProgressPrinter {
public:
    explicit SweepProgressPrinter(const Experiment& sweep) : m_sweep(sweep), m_status(isStderrTerminal())
    {
        for (const TrialResult& row : sweep.rows()) {
            m_reportedRuns.insert(row.run);  // This run ended before the sweep was resumed.
        }
    }

    void update()
    {
        const ExperimentProgress now = m_sweep.progress();
        const std::shared_ptr<const ExperimentPlan> plan = m_sweep.plan();
        for (const TrialResult& row : m_sweep.rows()) {
            if (m_reportedRuns.insert(row.run).second) {
                m_status.printLine(plan->runs[row.run].name + ": " +
                                   resultText(row, plan->firstScenario.evaluation.metric));
            }
        }
        std::string line = std::to_string(now.ended) + " of " + std::to_string(now.total) + " runs";
        if (!now.active.empty()) {
            const ExperimentProgress::ActiveRun& first = now.active.front();
            line += ", " + first.name + " at " + formatFixed(100.0 * first.progress, 0) + " %";
            line += now.active.size() > 1 ? " and " + std::to_string(now.active.size() - 1) + " more" : "";
        }
        m_status.show(line + (now.secondsLeft ? ", " + formatDuration(*now.secondsLeft) + " left" : ""));
    }
    void stopping() { m_status.show("Stopping; a second Ctrl-C ends at once without writing", true); }
    void finish() { m_status.clear(); }

private:
    static std::string resultText(const TrialResult& row, Metric metric)
    {
        if (row.outcome == RunState::failed) {
            return "diverged";
        }
        const std::string goal = row.timeToTargetS ? "goal after " + formatFixed(*row.timeToTargetS, 1) + " s, " : "";
        if (metric == Metric::balancedAccuracy && row.balancedAccuracy) {
            return goal + "balanced accuracy " + formatPercent(*row.balancedAccuracy);
        }
        return goal + (row.testAccuracy ? "accuracy " + formatPercent(*row.testAccuracy)
                                        : "distance " + formatFixed(row.consensusDistance.value_or(0.0), 4));
    }

    const Experiment& m_sweep;
    StatusLine m_status;
    std::set<std::size_t> m_reportedRuns;
};

int printOutcome(const ExperimentOutcome& outcome, const std::string& folder, bool json)
{
    return printOutput(json ? sweepResultJson(outcome.plan, outcome.rows) : sweepText(outcome, folder));
}

/// Returns the indices of the runs that this invocation would execute.
std::vector<std::size_t> runsToDo(const ExperimentPlan& plan, const std::vector<TrialResult>& ended,
                                  const SweepArguments& arguments)
{
    std::vector<std::size_t> runs = runsOfShard(plan, arguments.shard, arguments.shards);
    std::erase_if(runs, [&](std::size_t run) {
        return plan.kind != SweepKind::halving &&
               std::any_of(ended.begin(), ended.end(), [run](const TrialResult& row) { return row.run == run; });
    });
    return runs;
}

int dryRun(const ExperimentPlan& plan, const std::vector<TrialResult>& ended, const SweepArguments& arguments,
           const DataLoader& load)
{
    const std::vector<std::size_t> runs = runsToDo(plan, ended, arguments);
    StatusLine status(isStderrTerminal());
    const auto progress = [&](double share) {
        if (!arguments.quiet && status.onTerminal()) {
            status.show("Trying settings: " + formatPercent(share));
        }
        return !stopRequested();
    };
    const Result<SweepEstimate> estimate =
        estimateSweep(plan, runs, load, {.workers = arguments.workers, .threads = arguments.threads}, progress);
    status.clear();
    if (!estimate) {
        return printDiagnostic(estimate.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    if (stopRequested()) {  // The settings that were not tried would appear with a wrong cost.
        return printDiagnostic("The dry run was stopped before the estimate was complete", kExitFailed);
    }
    return printOutput(arguments.json ? estimateJson(plan, runs, *estimate) : estimateText(plan, runs, *estimate));
}

std::string defaultSweepFolder(const ExperimentPlan& plan, const SweepArguments& arguments)
{
    Scenario named = plan.firstScenario;
    named.name += "-sweep";
    if (arguments.shards > 1) {
        named.name += "-" + std::to_string(arguments.shard) + "of" + std::to_string(arguments.shards);
    }
    return defaultRunFolder(named);
}

int runSweep(ExperimentPlan plan, const SweepArguments& arguments, const DataLoader& load)
{
    const std::string folder = arguments.folder.empty() ? defaultSweepFolder(plan, arguments) : arguments.folder;
    const Result<std::unique_ptr<Experiment>> sweep = Experiment::start(std::move(plan), load,
                                                                        {.folder = folder,
                                                                         .resume = arguments.resume,
                                                                         .shard = arguments.shard,
                                                                         .shards = arguments.shards,
                                                                         .workers = arguments.workers,
                                                                         .threads = arguments.threads});
    if (!sweep) {
        return printDiagnostic(sweep.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    std::optional<SweepProgressPrinter> status;
    if (!arguments.quiet) {
        status.emplace(**sweep);
    }
    pollUntilEnded(**sweep, status, [](SweepProgressPrinter* shown) {
        if (shown != nullptr) {
            shown->update();
        }
    });
    const ExperimentOutcome& outcome = (*sweep)->wait();
    if (status) {
        status->update();
        status->finish();
    }
    const int printed = printOutcome(outcome, folder, arguments.json);
    if (outcome.failure) {
        return printDiagnostic(outcome.failure->str(), kExitFailed);
    }
    if (!outcome.problems.empty() && !stopRequested()) {
        const ExperimentProblem& first = outcome.problems.front();
        return printDiagnostic(std::to_string(outcome.problems.size()) + " runs could not be done; the first, " +
                                   first.name + ": " + first.reason.str(),
                               kExitFailed);
    }
    const bool allFailed =
        !outcome.rows.empty() && std::all_of(outcome.rows.begin(), outcome.rows.end(),
                                             [](const TrialResult& row) { return row.outcome == RunState::failed; });
    return allFailed ? printDiagnostic("In every run the training diverged; try smaller learning rates", kExitFailed)
                     : printed;
}

/// Runs a sweep, estimates its cost (dry run), or prints the results in a sweep folder.
/// \return The exit code: kExitFailed if a run could not be executed, the results could not be written, all runs
/// diverged, or a dry run was interrupted.
int sweepCommand(const SweepArguments& given)
{
    SweepArguments arguments = given;
    const DataLoader load = [&, here = std::this_thread::get_id()](const Scenario& scenario) {
        // On a sweep thread, the sweep's progress line is already shown.
        const bool hasBegun = std::this_thread::get_id() != here;
        return loadData(scenario, arguments.quiet || hasBegun);
    };
    std::error_code unreadable;  // Reading the file reports a more useful error.
    if (!fs::is_directory(arguments.specification, unreadable)) {
        Result<ExperimentPlan> plan = readSweepFile(arguments.specification);
        if (!plan) {
            return printDiagnostic(plan.error().str(), kExitBadInput);
        }
        installSignalHandlers();  // Not earlier; see runCommand().
        return arguments.dryRun ? dryRun(*plan, {}, arguments, load) : runSweep(std::move(*plan), arguments, load);
    }
    if (!arguments.folder.empty()) {
        return printDiagnostic("--out names a folder, and so does SPECIFICATION; leave out one of them", kExitBadInput);
    }
    arguments.folder = arguments.specification;
    Result<ExperimentOutcome> there = readExperimentFolder(arguments.folder);
    if (!there) {
        return printDiagnostic(there.error().str(), kExitBadInput);
    }
    if (!arguments.dryRun && !arguments.resume) {
        return printOutcome(*there, arguments.folder, arguments.json);
    }
    installSignalHandlers();
    return arguments.dryRun ? dryRun(there->plan, there->rows, arguments, load)
                            : runSweep(std::move(there->plan), arguments, load);
}

/// Parses a shard such as "2/8", the second of eight. Throws CLI::ValidationError if it is invalid.
void parseShard(const std::string& text, SweepArguments& arguments)
{
    constexpr OptionRange kShards{1, 10000};
    const std::size_t slash = std::min(text.find('/'), text.size());
    const Result<double> shards = readNumber(text.substr(std::min(slash + 1, text.size())), kShards);
    const Result<double> shard = readNumber(text.substr(0, slash), {1, shards ? *shards : 1});
    if (!shard || !shards) {
        throw CLI::ValidationError("--shard",
                                   (text.empty() ? "nothing" : text) +
                                       " is not allowed; allowed: a share and how many there are, as in 2/8");
    }
    arguments.shard = int(*shard);
    arguments.shards = int(*shards);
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
    constexpr OptionRange kParallelRunsRange{1, 256};
    CLI::App* sweep = app.add_subcommand(
        "sweep", "Run a scenario with many settings to find the best; a table and what it shows to standard output");
    sweep
        ->add_option("SPECIFICATION", arguments->specification,
                     "What to run (a JSON file, see below), or the folder of a sweep, whose results are printed")
        ->required();
    sweep->add_flag("--dry-run", arguments->dryRun, "List the runs with the time and disk space they will take");
    sweep->add_flag(
        "--resume", arguments->resume,
        "Go on with an interrupted sweep: what has ended stays, what broke off goes on from its checkpoint");
    sweep
        ->add_option_function<std::string>(
            "--shard", [arguments](const std::string& text) { parseShard(text, *arguments); },
            "Do only the K-th of N shares, on this PC; the folders' runs/ put together are the whole sweep")
        ->type_name("K/N");
    addNumberOption(*sweep, "--workers", arguments->workers, kParallelRunsRange, "Runs side by side (default: 1)");
    addThreadsOption(*sweep, arguments->threads, "Training threads of all runs together");
    sweep
        ->add_option("--out", arguments->folder,
                     "Folder for the results, new or empty (default: runs/<name>-sweep-<time>)")
        ->type_name("DIR")
        ->check(
            CLI::Validator([](std::string& folder) { return folder.empty() ? "the folder's name is empty" : ""; }, ""));
    sweep->add_flag("--json", arguments->json, "Print JSON instead of the table");
    sweep->add_flag("--quiet", arguments->quiet, "No progress on standard error");
    sweep->footer(kSweepHelp);
    sweep->callback([arguments, &exitCode] { exitCode = sweepCommand(*arguments); });
}

}  // namespace gossip::cli
