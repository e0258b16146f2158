// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/experiment_command.h"

#include "cli/common/number_options.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/poll_until_ended.h"
#include "cli/status_line.h"

#include <gossip/core/format.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/run_store/summary_writer.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <thread>
#include <utility>

namespace gossip::cli {
namespace {

/// Shows the progress of an experiment on stderr.
class ExperimentProgressPrinter {
public:
    explicit ExperimentProgressPrinter(const Experiment& experiment)
        : m_experiment(experiment),
          m_status(isStderrTerminal())
    {
        for (const TrialResult& row : experiment.rows()) {
            m_reportedRuns.insert(row.run);  // This run ended before the experiment was resumed.
        }
    }

    void update()
    {
        const ExperimentProgress now = m_experiment.progress();
        const std::vector<TrialResult> rows = m_experiment.rows();
        const std::shared_ptr<const ExperimentPlan> plan =
            m_experiment.plan();  // Read last, so that it has all of these runs.
        for (const TrialResult& row : rows) {
            if (m_reportedRuns.insert(row.run).second) {
                m_status.printLine(plan->runs[row.run].name + ": " +
                                   resultText(row, plan->firstScenario.evaluation.metric));
            }
        }
        std::string line = std::to_string(now.ended) + " of " + std::to_string(now.total) + " runs";
        if (!now.active.empty()) {
            const TrialResult& first = now.active.front();
            line += ", " + plan->runs[first.run].name + " at " + formatFixed(100.0 * first.progress, 0) + " %";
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
        const std::string name = std::string(metricName(metric)) + " ";
        return goal + (row.score ? name + formatPercent(*row.score)
                                 : "distance " + formatFixed(row.consensusDistance.value_or(0.0), 4));
    }

    const Experiment& m_experiment;
    StatusLine m_status;
    std::set<std::size_t> m_reportedRuns;
};

std::string commandOf(ExperimentKind kind)
{
    return kind == ExperimentKind::race ? "race" : kind == ExperimentKind::sweep ? "sweep" : "study";
}

std::string defaultExperimentFolder(const ExperimentPlan& plan, const ExperimentOptions& options)
{
    Scenario named = plan.firstScenario;
    named.name += "-" + commandOf(plan.experiment);
    if (options.shards > 1) {
        named.name += "-" + std::to_string(options.shard) + "of" + std::to_string(options.shards);
    }
    return defaultRunFolder(named);
}

/// Parses a shard such as "2/8", the second of eight. Throws CLI::ValidationError if it is invalid.
void parseShard(const std::string& text, ExperimentOptions& options)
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
    options.shard = int(*shard);
    options.shards = int(*shards);
}

}  // namespace

void addExperimentOptions(CLI::App& command, ExperimentArguments& arguments)
{
    constexpr OptionRange kParallelRunsRange{0, 256};
    ExperimentOptions& options = arguments.options;
    command.add_flag("--resume", options.resume,
                     "Continue in the folder: ended runs stay, interrupted ones go on from their checkpoints");
    addNumberOption(command, "--workers", options.workers, kParallelRunsRange,
                    "Runs in parallel (default 0: one per thread on the simulated clock, as far as memory allows)");
    addThreadsOption(command, options.threads, "Training threads of all runs together");
    command
        .add_option("--out", options.folder,
                    "Folder for the results, new or empty (default: runs/<name>-" + command.get_name() + "-<time>)")
        ->type_name("DIR")
        ->check(
            CLI::Validator([](std::string& folder) { return folder.empty() ? "the folder's name is empty" : ""; }, ""));
    command.add_flag("--json", arguments.json, "Print JSON instead of the table");
    command.add_flag("--quiet", arguments.quiet, "No progress on standard error");
}

void addShardOption(CLI::App& command, ExperimentOptions& options)
{
    command
        .add_option_function<std::string>(
            "--shard", [&options](const std::string& text) { parseShard(text, options); },
            "Do only the K-th of N shares, on this PC; then put the folders' runs/ together and use --resume")
        ->type_name("K/N");
}

void addSeedsOption(CLI::App& command, std::vector<std::uint64_t>& seeds)
{
    const auto setSeeds = [&seeds](const std::vector<std::string>& parts) {
        Result<std::vector<std::uint64_t>> read = readSeeds(parts);
        if (!read) {
            throw CLI::ValidationError("--seeds", read.error().str());
        }
        seeds = std::move(*read);
    };
    command
        .add_option_function<std::vector<std::string>>(
            "--seeds", setSeeds,
            "Everything runs with each of them, e.g. 1,2,5-8 (default: the scenario's and the next two)")
        ->type_name("N,...")
        ->delimiter(',')
        ->allow_extra_args(false);
}

DataLoader experimentLoader(bool quiet, DataWarnings warnings)
{
    return [quiet, warnings, here = std::this_thread::get_id()](const Scenario& scenario) {
        // On the experiment's threads, its progress line is already shown.
        return std::this_thread::get_id() == here ? loadData(scenario, quiet, warnings) : loadData(scenario, true);
    };
}

Result<ExperimentOutcome> openExperiment(const std::string& folder, ExperimentKind kind, ExperimentArguments& arguments)
{
    if (!arguments.options.folder.empty()) {
        return error("--out names a folder, and so does the first argument; leave out one of them");
    }
    arguments.options.folder = folder;
    Result<ExperimentOutcome> outcome = readExperimentFolder(folder);
    if (outcome && outcome->plan.experiment != kind) {
        return error("%1 holds a %2; use gossiplab-cli %2", {folder, commandOf(outcome->plan.experiment)});
    }
    return outcome;
}

int runExperiment(ExperimentPlan plan, const ExperimentArguments& arguments, const DataLoader& load,
                  const OutcomePrinter& print)
{
    ExperimentOptions options = arguments.options;
    if (options.resume && options.folder.empty()) {
        return printDiagnostic("--resume needs the folder of the results; give it as the first argument or with --out",
                               kExitBadInput);
    }
    installSignalHandlers();  // Not earlier; see runCommand().
    if (options.folder.empty()) {
        options.folder = defaultExperimentFolder(plan, options);
    }
    const Result<std::unique_ptr<Experiment>> experiment = Experiment::start(std::move(plan), load, options);
    if (!experiment) {
        return printDiagnostic(experiment.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    std::optional<ExperimentProgressPrinter> status;
    if (!arguments.quiet) {
        status.emplace(**experiment);
    }
    pollUntilEnded(**experiment, status, [](ExperimentProgressPrinter* shown) {
        if (shown != nullptr) {
            shown->update();
        }
    });
    const ExperimentOutcome& outcome = (*experiment)->wait();
    if (status) {
        status->update();
        status->finish();
    }
    const int printed = print(outcome, options.folder);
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

}  // namespace gossip::cli
