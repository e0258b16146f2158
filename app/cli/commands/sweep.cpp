// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/signals.h"
#include "cli/poll_until_ended.h"
#include "cli/scenario_file.h"
#include "cli/status_line.h"
#include "cli/sweep_report.h"

#include <gossip/core/format.h>
#include <gossip/experiment/sweep.h>
#include <gossip/run_store/summary_writer.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

namespace gossip::cli {
namespace {

namespace fs = std::filesystem;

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

Result<SweepPlan> readSweepFile(const std::string& path)
{
    const Result<std::string> text = readTextFile(path, "Cannot read the specification %1: %2");
    GOSSIP_TRY(text);
    const std::string folder = fs::absolute(path).parent_path().string();
    return readSweep(*text, folder, makeScenarioResolver(folder));
}

/// Shows the progress of a sweep on stderr.
class SweepProgressPrinter {
public:
    explicit SweepProgressPrinter(const Sweep& sweep) : m_sweep(sweep), m_status(isStderrTerminal())
    {
        for (const SweepRow& row : sweep.rows()) {
            m_reportedRuns.insert(row.run);  // This run ended before the sweep was resumed.
        }
    }

    void update()
    {
        const SweepProgress now = m_sweep.progress();
        const std::shared_ptr<const SweepPlan> plan = m_sweep.plan();
        for (const SweepRow& row : m_sweep.rows()) {
            if (m_reportedRuns.insert(row.run).second) {
                m_status.printLine(plan->runs[row.run].name + ": " + resultText(row));
            }
        }
        std::string line = std::to_string(now.ended) + " of " + std::to_string(now.total) + " runs";
        if (!now.active.empty()) {
            const SweepProgress::ActiveRun& first = now.active.front();
            line += ", " + first.name + " at " + formatFixed(100.0 * first.progress, 0) + " %";
            line += now.active.size() > 1 ? " and " + std::to_string(now.active.size() - 1) + " more" : "";
        }
        m_status.show(line + (now.secondsLeft ? ", " + formatDuration(*now.secondsLeft) + " left" : ""));
    }
    void stopping() { m_status.show("Stopping; a second Ctrl-C ends at once without writing", true); }
    void finish() { m_status.clear(); }

private:
    static std::string resultText(const SweepRow& row)
    {
        if (row.outcome == RunState::failed) {
            return "diverged";
        }
        const std::string goal = row.timeToTargetS ? "goal after " + formatFixed(*row.timeToTargetS, 1) + " s, " : "";
        return goal + (row.testAccuracy ? "accuracy " + formatPercent(*row.testAccuracy)
                                        : "distance " + formatFixed(row.consensusDistance.value_or(0.0), 4));
    }

    const Sweep& m_sweep;
    StatusLine m_status;
    std::set<std::size_t> m_reportedRuns;
};

int printOutcome(const SweepOutcome& outcome, const std::string& folder, bool json)
{
    return printOutput(json ? sweepResultJson(outcome.plan, outcome.rows) : sweepText(outcome, folder));
}

/// Returns the indices of the runs that this invocation would execute.
std::vector<std::size_t> runsToDo(const SweepPlan& plan, const std::vector<SweepRow>& ended,
                                  const SweepArguments& arguments)
{
    std::vector<std::size_t> runs = runsOfShard(plan, arguments.shard, arguments.shards);
    std::erase_if(runs, [&](std::size_t run) {
        return plan.kind != SweepKind::halving &&
               std::any_of(ended.begin(), ended.end(), [run](const SweepRow& row) { return row.run == run; });
    });
    return runs;
}

int dryRun(const SweepPlan& plan, const std::vector<SweepRow>& ended, const SweepArguments& arguments,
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
    return printOutput(arguments.json ? estimateJson(plan, runs, *estimate) : estimateText(plan, runs, *estimate));
}

std::string defaultSweepFolder(const SweepPlan& plan, const SweepArguments& arguments)
{
    Scenario named = plan.firstScenario;
    named.name += "-sweep";
    if (arguments.shards > 1) {
        named.name += "-" + std::to_string(arguments.shard) + "of" + std::to_string(arguments.shards);
    }
    return defaultRunFolder(named);
}

int runSweep(SweepPlan plan, const SweepArguments& arguments, const DataLoader& load)
{
    const std::string folder = arguments.folder.empty() ? defaultSweepFolder(plan, arguments) : arguments.folder;
    const Result<std::unique_ptr<Sweep>> sweep = Sweep::start(std::move(plan), load,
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
    const SweepOutcome& outcome = (*sweep)->wait();
    if (status) {
        status->update();
        status->finish();
    }
    const int printed = printOutcome(outcome, folder, arguments.json);
    if (outcome.failure) {
        return printDiagnostic(outcome.failure->str(), kExitFailed);
    }
    if (!outcome.problems.empty() && !stopRequested()) {
        const SweepProblem& first = outcome.problems.front();
        return printDiagnostic(std::to_string(outcome.problems.size()) + " runs could not be done; the first, " +
                                   first.name + ": " + first.reason.str(),
                               kExitFailed);
    }
    const bool allFailed =
        !outcome.rows.empty() && std::all_of(outcome.rows.begin(), outcome.rows.end(),
                                             [](const SweepRow& row) { return row.outcome == RunState::failed; });
    return allFailed ? printDiagnostic("In every run the training of all workers diverged; try smaller learning rates",
                                       kExitFailed)
                     : printed;
}

}  // namespace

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
        Result<SweepPlan> plan = readSweepFile(arguments.specification);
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
    Result<SweepOutcome> there = readSweepFolder(arguments.folder);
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

}  // namespace gossip::cli
