// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/comparison_command.h"

#include "cli/common/number_options.h"
#include "cli/common/numbers.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/json.h"
#include "cli/poll_until_ended.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "engine/compare/plan/planning.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <thread>
#include <utility>

namespace gossip::cli {
namespace {

/// Shows the progress of an experiment on stderr.
class ComparisonProgressPrinter {
public:
    ComparisonProgressPrinter(const Comparison& experiment, bool quiet) : m_experiment(experiment), m_status(quiet)
    {
        for (const TrialResult& row : experiment.rows()) {
            m_reportedRuns.insert(row.run);  // This run ended before the experiment was resumed.
        }
    }

    void update()
    {
        const ComparisonProgress now = m_experiment.progress();
        const std::vector<TrialResult> rows = m_experiment.rows();
        const std::shared_ptr<const ComparisonPlan> plan =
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
    void stopping() { m_status.showStopping(); }
    void finish() { m_status.clear(); }

private:
    static std::string resultText(const TrialResult& row, Metric metric)
    {
        if (row.outcome == RunState::failed) {
            return row.stoppedBy == "rule" ? row.reason.str() : "diverged";
        }
        const std::string goal =
            row.timeToTargetS ? "target reached after " + formatFixed(*row.timeToTargetS, 1) + " s, " : "";
        const std::string name = std::string(metricName(metric)) + " ";
        return goal + (row.score ? name + formatPercent(*row.score)
                                 : "consensus distance " + formatFixed(row.consensusDistance.value_or(0.0), 4));
    }

    const Comparison& m_experiment;
    StatusLine m_status;
    std::set<std::size_t> m_reportedRuns;
};

std::string defaultComparisonFolder(const ComparisonPlan& plan)
{
    Scenario named = plan.firstScenario;
    named.name += "-compare";
    return defaultRunFolder(named);
}

/// Reports every variant whose rule does not compile, and returns true if there is one.
bool printSyntaxErrors(const ComparisonPlan& plan)
{
    bool hasErrors = false;
    std::set<std::size_t> checked;
    for (const Trial& run : plan.runs) {
        if (run.protocol != kRuleId || !checked.insert(run.variant).second) {
            continue;
        }
        if (const Result<void> compiled = checkRuleOf(trialScenario(plan, run)->protocol); !compiled) {
            hasErrors = true;
            const LocalizedText name = compare::variantName(plan, plan.variants[run.variant]);
            printDiagnostic(name.str() + ": " + compiled.error().str(), kExitBadInput);
        }
    }
    return hasErrors;
}

/// Lists the runs that this invocation would execute. Returns the exit code.
int printPlannedRuns(const ComparisonPlan& plan, const std::vector<TrialResult>& ended,
                     const ComparisonArguments& arguments)
{
    std::vector<std::size_t> runs = executionOrder(plan);
    std::erase_if(runs, [&](std::size_t run) {
        return std::any_of(ended.begin(), ended.end(), [run](const TrialResult& row) { return row.run == run; });
    });
    const std::size_t later = plan.totalRuns - plan.runs.size();
    Json document{{"runs", Json::array()}, {"all_runs", runs.size() + later}};
    std::string text;
    for (const std::size_t run : runs) {
        const Trial& trial = plan.runs[run];
        const std::string setting = variantSettingsText(plan, plan.variants[trial.variant]);
        text += trial.name + (setting.empty() ? "" : "  " + setting) + "\n";
        document["runs"].push_back(Json{{"run", trial.name}, {"setting", setting}});
    }
    if (later > 0) {
        text += "and " + std::to_string(later) + " more runs with the best settings\n";
    }
    return printOutput(arguments.json ? document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n"
                                      : text + "Runs in total: " + std::to_string(runs.size() + later) + "\n");
}

}  // namespace

void addComparisonOptions(CLI::App& command, ComparisonArguments& arguments)
{
    constexpr OptionRange kParallelRunsRange{0, 256};
    ComparisonOptions& options = arguments.options;
    addOutOption(
        command, options.folder,
        "Output folder; the same command, started several times, shares the runs in it (default: runs/<name>-" +
            command.get_name() + "-<time>)");
    command.add_flag("--dry-run", arguments.dryRun, "List the runs and exit");
    command.add_flag("--resume", options.resume,
                     "Keep the finished runs in the folder and resume the others from their checkpoints");
    addNumberOption(
        command, "-j,--jobs", options.parallelRuns, kParallelRunsRange,
        "Number of parallel runs (default: one per thread on the simulated clock if memory allows, otherwise one)");
    addThreadsOption(command, options.threads, "Total number of training threads");
    command.add_flag("--json", arguments.json, "Print the results as JSON");
    addQuietFlag(command, arguments.quiet);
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
            "--seeds", setSeeds, "Seeds to run, e.g. 1,2,5-8 (default: five, from the scenario's seed on)")
        ->type_name("N,...")
        ->delimiter(',')
        ->allow_extra_args(false);
}

DataLoader comparisonLoader(bool quiet, DataWarnings warnings)
{
    return [quiet, warnings, here = std::this_thread::get_id()](const Scenario& scenario) {
        // On the experiment's threads, its progress line is already shown.
        return std::this_thread::get_id() == here ? loadData(scenario, quiet, warnings) : loadData(scenario, true);
    };
}

Result<ComparisonOutcome> openExperiment(const std::string& folder, ComparisonArguments& arguments)
{
    if (!arguments.options.folder.empty()) {
        return error("Both --out and the first argument name a folder; leave out one of them");
    }
    arguments.options.folder = folder;
    return readComparisonFolder(folder);
}

Result<int> runComparison(ComparisonPlan plan, const ComparisonArguments& arguments, const DataLoader& load,
                          const OutcomePrinter& print)
{
    if (arguments.dryRun) {
        return printSyntaxErrors(plan) ? kExitBadInput : printPlannedRuns(plan, {}, arguments);
    }
    ComparisonOptions options = arguments.options;
    if (options.resume && options.folder.empty()) {
        return printDiagnostic("--resume needs the output folder; give it as the first argument or with --out",
                               kExitBadInput);
    }
    installSignalHandlers();  // Not earlier; see runCommand().
    FolderReservation reservation;
    if (options.folder.empty()) {
        options.folder = reservation.reserve(defaultComparisonFolder(plan));
    }
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Comparison> experiment, Comparison::start(std::move(plan), load, options));
    ComparisonProgressPrinter status(*experiment, arguments.quiet);
    pollUntilEnded(*experiment, status, [&status] { status.update(); });
    const ComparisonOutcome& outcome = experiment->wait();
    status.update();
    status.finish();
    const int printed = print(outcome, options.folder);
    if (outcome.failure) {
        return printDiagnostic(outcome.failure->str(), kExitFailed);
    }
    if (stopRequested()) {
        return signalExitCodeOr(printed);
    }
    if (!outcome.problems.empty()) {
        const ComparisonProblem& first = outcome.problems.front();
        return printDiagnostic("Runs that could not be completed: " + std::to_string(outcome.problems.size()) +
                                   ". The first was " + first.name + ": " + first.reason.str(),
                               kExitFailed);
    }
    const bool allFailed =
        !outcome.rows.empty() && std::all_of(outcome.rows.begin(), outcome.rows.end(),
                                             [](const TrialResult& row) { return row.outcome == RunState::failed; });
    if (!allFailed) {
        return printed;
    }
    const TrialResult& first = outcome.rows.front();
    return printDiagnostic(first.stoppedBy == "rule" ? "Every run failed. " + first.reason.str()
                                                     : "Training diverged in every run; try a lower learning rate",
                           kExitFailed);
}

Result<int> revisitComparison(ComparisonOutcome outcome, const ComparisonArguments& arguments, const DataLoader& load,
                              const OutcomePrinter& print)
{
    if (arguments.dryRun) {
        return printPlannedRuns(outcome.plan, outcome.rows, arguments);
    }
    return arguments.options.resume ? runComparison(std::move(outcome.plan), arguments, load, print)
                                    : Result<int>(print(outcome, arguments.options.folder));
}

}  // namespace gossip::cli
