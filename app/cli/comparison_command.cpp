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
#include "engine/compare/plan/variant_names.h"
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <memory>
#include <numeric>
#include <optional>
#include <set>
#include <thread>
#include <utility>

namespace gossip::cli {
namespace {

/// Returns true if an error in the user's gossip rule ended the run.
bool wasStoppedByRule(const TrialResult& row)
{
    return row.stoppedBy == StoppedBy::rule;
}

/// Shows the progress of a comparison on stderr.
class ComparisonProgressPrinter {
public:
    ComparisonProgressPrinter(const Comparison& comparison, bool quiet) : m_comparison(comparison), m_status(quiet)
    {
        for (const TrialResult& row : comparison.rows()) {
            m_reportedRuns.insert(row.run);  // This run ended before the comparison was resumed.
        }
    }

    void update()
    {
        const ComparisonProgress now = m_comparison.progress();
        const std::vector<TrialResult> rows = m_comparison.rows();
        // The plan can grow, so it is read last. It then has all of these runs.
        const std::shared_ptr<const ComparisonPlan> plan = m_comparison.plan();
        for (const TrialResult& row : rows) {
            // The hundreds of tuning runs of a search are no results, and only count in the progress.
            if (m_reportedRuns.insert(row.run).second && !plan->runs[row.run].isTuning) {
                m_status.printLine(plan->runs[row.run].name + ": " + resultText(row, *plan));
            }
        }
        m_status.show(progressText(now, *plan));
    }
    void stopping() { m_status.showStopping(); }
    void finish() { m_status.clear(); }

private:
    static std::string progressText(const ComparisonProgress& progress, const ComparisonPlan& plan)
    {
        const char* const outOf = progress.total > plan.runs.size() ? " of about " : " of ";
        std::string line = std::to_string(progress.ended) + outOf + std::to_string(progress.total) + " runs";
        if (!progress.active.empty()) {
            const TrialResult& first = progress.active.front();
            line += ", " + plan.runs[first.run].name + " at " + formatFixed(100.0 * first.progress, 0) + " %";
        }
        if (progress.active.size() > 1) {
            line += " and " + std::to_string(progress.active.size() - 1) + " more";
        }
        if (progress.secondsLeft) {
            line += ", " + formatDuration(*progress.secondsLeft) + " left";
        }
        return line;
    }

    static std::string resultText(const TrialResult& row, const ComparisonPlan& plan)
    {
        if (row.outcome == RunState::failed) {
            return wasStoppedByRule(row) ? row.reason.str() : "diverged";
        }
        if (plan.hasLargerModel) {
            return "idle time " + formatCompactPercent(row.waitedShare.value_or(0.0));
        }
        std::string text;
        if (row.timeToTargetS) {
            text = "target reached after " + formatFixed(*row.timeToTargetS, 1) + " s, ";
        }
        if (row.score) {
            return text + metricName(plan.firstScenario.evaluation.metric) + " " + formatPercent(*row.score);
        }
        return text + "consensus distance " + formatFixed(row.consensusDistance.value_or(0.0), 4);
    }

    const Comparison& m_comparison;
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
    std::vector<std::size_t> runs(plan.runs.size());
    std::iota(runs.begin(), runs.end(), 0);
    std::erase_if(runs, [&](std::size_t run) {
        return std::any_of(ended.begin(), ended.end(), [run](const TrialResult& row) { return row.run == run; });
    });
    const std::size_t later = plan.totalRuns - plan.runs.size();  // A search can only estimate these.
    Json document{{"runs", Json::array()}, {"all_runs", runs.size() + later}};
    std::string text;
    for (const std::size_t run : runs) {
        const Trial& trial = plan.runs[run];
        const std::string setting = variantSettingsText(plan, plan.variants[trial.variant]);
        text += trial.name;
        if (!setting.empty()) {
            text += "  " + setting;
        }
        text += "\n";
        document["runs"].push_back(Json{{"run", trial.name}, {"setting", setting}});
    }
    if (later > 0) {
        text += "and about " + std::to_string(later) + " more runs, which depend on the results of those\n";
    }
    if (arguments.json) {
        return printOutput(document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n");
    }
    return printOutput(text + "Runs in total: " + std::to_string(runs.size() + later) + "\n");
}

/// Prints why a comparison has failed, if it has, and returns its exit code.
/// \param printed  The exit code of printing the results.
int comparisonExitCode(const ComparisonOutcome& outcome, int printed)
{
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
    const auto hasFailed = [](const TrialResult& row) { return row.outcome == RunState::failed; };
    const bool allFailed = !outcome.rows.empty() && std::ranges::all_of(outcome.rows, hasFailed);
    if (!allFailed) {
        return printed;
    }
    if (wasStoppedByRule(outcome.rows.front())) {
        return printDiagnostic("Every run failed. " + outcome.rows.front().reason.str(), kExitFailed);
    }
    return printDiagnostic("Training diverged in every run; try a lower learning rate", kExitFailed);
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
            "--seeds", setSeeds,
            "Seeds to run, e.g. 1,2,5-8 (default: five, or ten with --tune, from the scenario's seed on)")
        ->type_name("N,...")
        ->delimiter(',')
        ->allow_extra_args(false);
}

DataLoader comparisonLoader(bool quiet, WarningOutput warnings)
{
    return [quiet, warnings, callingThread = std::this_thread::get_id()](const Scenario& scenario) {
        if (std::this_thread::get_id() != callingThread) {
            return loadData(scenario, /*quiet=*/true);  // The comparison is running and shows its own progress.
        }
        return loadData(scenario, quiet, warnings);
    };
}

Result<ComparisonOutcome> openComparisonFolder(const std::string& folder, ComparisonArguments& arguments)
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
        if (printSyntaxErrors(plan)) {
            return kExitBadInput;
        }
        return printPlannedRuns(plan, {}, arguments);
    }
    ComparisonOptions options = arguments.options;
    if (options.resume && options.folder.empty()) {
        return printDiagnostic("--resume needs the output folder; give it as the first argument or with --out",
                               kExitBadInput);
    }
    // This comes only now, so that Ctrl-C ends the process at once while the scenario is being read from a pipe.
    installSignalHandlers();
    FolderReservation reservation;
    if (options.folder.empty()) {
        options.folder = reservation.reserve(defaultComparisonFolder(plan));
    }
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Comparison> comparison, Comparison::start(std::move(plan), load, options));
    ComparisonProgressPrinter status(*comparison, arguments.quiet);
    pollUntilEnded(*comparison, status, [&status] { status.update(); });
    const ComparisonOutcome& outcome = comparison->wait();
    status.update();
    status.finish();
    const int printed = print(outcome, options.folder);
    return comparisonExitCode(outcome, printed);
}

Result<int> revisitComparison(ComparisonOutcome outcome, const ComparisonArguments& arguments, const DataLoader& load,
                              const OutcomePrinter& print)
{
    if (arguments.dryRun) {
        return printPlannedRuns(outcome.plan, outcome.rows, arguments);
    }
    if (arguments.options.resume) {
        return runComparison(std::move(outcome.plan), arguments, load, print);
    }
    return print(outcome, arguments.options.folder);
}

}  // namespace gossip::cli
