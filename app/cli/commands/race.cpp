// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/signals.h"
#include "cli/poll_until_ended.h"
#include "cli/race_report.h"
#include "cli/scenario_file.h"
#include "cli/status_line.h"

#include <gossip/core/format.h>
#include <gossip/experiment/race.h>
#include <gossip/run_store/summary_writer.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>

namespace gossip::cli {
namespace {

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

}  // namespace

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
    const Result<DatasetPtr> data = loadData(*scenario, arguments.quiet);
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

}  // namespace gossip::cli
