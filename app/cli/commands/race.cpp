// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/poll_until_ended.h"
#include "cli/race_report.h"
#include "cli/scenario_file.h"
#include "cli/status_line.h"

#include <gossip/core/format.h>
#include <gossip/experiment/race.h>
#include <gossip/run_store/summary_writer.h>

#include <CLI/CLI.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossip::cli {
namespace {

/// Arguments of the `race` command.
struct RaceArguments {
    std::string scenario;
    std::vector<std::string> settings;
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds;  ///< If empty, the scenario's seed is used.
    std::string folder;                ///< If empty, runs/<name>-race-<UTC> is used.
    int threads = 0;
    bool json = false;
    bool quiet = false;
};

/// Shows the progress of a race on stderr.
class RaceProgressPrinter {
public:
    explicit RaceProgressPrinter(const Scenario& scenario) : m_scenario(scenario), m_status(isStderrTerminal()) {}

    void update(const std::vector<RaceRun>& runs)
    {
        m_isEndReported.resize(runs.size(), false);
        for (std::size_t i = 0; i < runs.size(); ++i) {
            if (runs[i].state == RaceRun::State::ended && !m_isEndReported[i]) {
                m_isEndReported[i] = true;
                m_status.printLine(runLabel(runs, i) + ": " + resultText(runs[i]));
            }
        }
        const auto running = std::find_if(runs.begin(), runs.end(),
                                          [](const RaceRun& run) { return run.state == RaceRun::State::running; });
        if (running != runs.end()) {
            m_status.show(runLabel(runs, std::size_t(running - runs.begin())) + ": " + stateText(*running) +
                          timeLeft(runs));
        }
    }
    void stopping() { m_status.show("Stopping; a second Ctrl-C ends at once without writing", true); }
    void finish() { m_status.clear(); }

private:
    static std::string runLabel(const std::vector<RaceRun>& runs, std::size_t run)
    {
        return runs[run].protocol + ", seed " + std::to_string(runs[run].seed) + " (" + std::to_string(run + 1) +
               " of " + std::to_string(runs.size()) + ")";
    }
    [[nodiscard]] std::string stateText(const RaceRun& run) const
    {
        return formatFixed(run.timeS, 1) + (m_scenario.clock == Clock::simulated ? " s of virtual time" : " s") +
               accuracyText(run);
    }
    [[nodiscard]] std::string accuracyText(const RaceRun& run) const
    {
        const bool isBalanced = m_scenario.evaluation.metric == Metric::balancedAccuracy;
        return run.curve.empty()
                   ? ""
                   : (isBalanced ? ", balanced accuracy " : ", accuracy ") + formatPercent(run.curve.back().accuracy);
    }
    [[nodiscard]] std::string resultText(const RaceRun& run) const
    {
        if (run.outcome == RunState::failed) {
            return run.reason.str();
        }
        if (m_scenario.effectiveTargetAccuracy() <= 0.0) {
            return "ended after " + stateText(run);
        }
        const std::string goal = run.target ? "goal after " + formatFixed(run.target->timeS, 1) + " s"
                                            : "goal not reached (stopped at " + formatFixed(run.timeS, 1) + " s)";
        return goal + accuracyText(run);
    }
    [[nodiscard]] std::string timeLeft(const std::vector<RaceRun>& runs) const
    {
        const double done = raceFractionDone(runs);
        const std::chrono::duration<double> passed = std::chrono::steady_clock::now() - m_began;
        return done > 0.0 ? ", " + formatDuration(passed.count() * (1.0 - done) / done) + " left" : "";
    }

    const Scenario& m_scenario;
    StatusLine m_status;
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
    std::vector<bool> m_isEndReported;  ///< By run.
};

std::string raceOutputFolder(const RaceArguments& arguments, Scenario scenario)
{
    scenario.name += "-race";
    return arguments.folder.empty() ? defaultRunFolder(scenario) : arguments.folder;
}

/// Runs several protocols under one scenario until all have ended or the user presses Ctrl-C.
/// \return The exit code: kExitFailed if the results could not be written or all runs failed. A single diverging
/// protocol is a valid result.
int raceCommand(const RaceArguments& arguments)
{
    const Result<Scenario> scenario = readScenario(arguments.scenario, arguments.settings);
    if (!scenario) {
        return printDiagnostic(scenario.error().str(), kExitBadInput);
    }
    installSignalHandlers();  // Not earlier; see runCommand().
    std::optional<RaceProgressPrinter> progress;
    if (!arguments.quiet) {
        progress.emplace(*scenario);
    }
    const Result<DatasetPtr> data = loadData(*scenario, arguments.quiet, DataWarnings::print);
    if (!data) {
        return printDiagnostic(data.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    const std::string folder = raceOutputFolder(arguments, *scenario);
    const Result<std::unique_ptr<Race>> race = Race::start(
        *scenario, *data,
        {.protocols = arguments.protocols, .seeds = arguments.seeds, .folder = folder, .threads = arguments.threads});
    if (!race) {
        return printDiagnostic(race.error().str(), kExitBadInput);
    }
    pollUntilEnded(**race, progress, [&race](RaceProgressPrinter* shown) {
        if (shown != nullptr) {
            shown->update((*race)->runs());
        }
    });
    const RaceResult& result = (*race)->wait();
    if (progress) {
        progress->update(result.runs);
        progress->finish();
    }
    const int printed = printOutput(arguments.json ? raceJson(*scenario, result) : raceText(*scenario, result, folder));
    if (result.failure) {
        return printDiagnostic(result.failure->str(), kExitFailed);
    }
    const bool allFailed = std::all_of(result.runs.begin(), result.runs.end(), [](const RaceRun& run) {
        return run.state == RaceRun::State::ended && run.outcome == RunState::failed;
    });
    return allFailed ? printDiagnostic(result.runs.front().reason.str(), kExitFailed) : printed;
}

}  // namespace

void addRaceCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<RaceArguments>();
    CLI::App* race = app.add_subcommand("race", "Run several protocols under one scenario and compare them; results go "
                                                "into one folder, a table to standard output");
    race->add_option("SCENARIO", arguments->scenario,
                     "A scenario file (JSON), or the name of a shipped one (see run --help)")
        ->required();
    race->add_option("--protocols", arguments->protocols,
                     "Who takes part, e.g. gosgd,easgd,allreduce (see list protocols)")
        ->required()
        ->type_name("ID,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    const auto setSeeds = [arguments](const std::vector<std::string>& parts) {
        Result<std::vector<std::uint64_t>> seeds = readSeeds(parts);
        if (!seeds) {
            throw CLI::ValidationError("--seeds", seeds.error().str());
        }
        arguments->seeds = std::move(*seeds);
    };
    race->add_option_function<std::vector<std::string>>(
            "--seeds", setSeeds, "Every protocol runs with each of them, e.g. 1,2,5-8 (default: the scenario's)")
        ->type_name("N,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    race->add_option(
            "--set", arguments->settings,
            "Change one key of the scenario; for one protocol e.g. protocol_overrides.easgd.learning_rate=0.05")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    race->add_option("--out", arguments->folder,
                     "Folder for the results, new or empty (default: runs/<name>-race-<time>)")
        ->type_name("DIR")
        ->check(
            CLI::Validator([](std::string& folder) { return folder.empty() ? "the folder's name is empty" : ""; }, ""));
    addThreadsOption(*race, arguments->threads, "Training threads");
    race->add_flag("--json", arguments->json, "Print race.json instead of the table");
    race->add_flag("--quiet", arguments->quiet, "No progress on standard error");
    race->footer(
        "All have equal data, initial parameters and faults. Timed is stop.target_accuracy or else evaluation.goal, in "
        "evaluation.metric.\n"
        "If both are 0, all train until the scenario's stop limit and are ranked by final accuracy.\n"
        "Ctrl-C stops cleanly with everything so far written; a second one ends at once.\n"
        "Exit codes: 0 done, 1 no run came to its end, or the results could not be written, 2 bad usage or bad "
        "input.\n\n"
        "Examples:\n"
        "  gossiplab-cli race slow-network --protocols gosgd,easgd,allreduce --seeds 1,2,3\n"
        "  gossiplab-cli race straggler --protocols gosgd,easgd --set protocol_overrides.easgd.tau=20 --out "
        "results/slow-one");
    race->callback([arguments, &exitCode] { exitCode = raceCommand(*arguments); });
}

}  // namespace gossip::cli
