// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race.h>

#include "core/elapsed.h"
#include "core/files.h"
#include "core/folder_lock.h"
#include "experiment/race_curve.h"
#include "experiment/race_files.h"
#include "run/run_setup.h"
#include "run_store/run_folder.h"
#include "scenario/protocol_overrides.h"

#include <gossip/core/mutex.h>
#include <gossip/core/process.h>
#include <gossip/experiment/race_folder.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/protocols/catalog.h>
#include <gossip/protocols/protocol.h>
#include <gossip/run/run.h>
#include <gossip/run/time_left.h>
#include <gossip/scenario/data_path.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr double kFirstSliceS = 0.01;  // On the run's clock.
constexpr double kTargetRoundS = 0.1;  // Real time that one slice of all active runs should take.

/// An active run and the index of its RaceRun entry.
struct ActiveRaceRun {
    std::size_t index;
    std::unique_ptr<Run> run;
    TargetAccuracyMonitor target;
    bool hasEnded = false;
};

/// Returns true if the run has ended without being stopped by the user.
bool ranToCompletion(const RaceRun& raceRun)
{
    return raceRun.state == RaceRun::State::ended && raceRun.outcome != RunState::stopped;
}

std::string nodeName(std::size_t node, const Scenario& scenario)
{
    const bool isServer = findProtocol(scenario.protocol.id)->hasServer && node == std::size_t(scenario.workers.count);
    return isServer ? "server" : std::to_string(node);
}

template <class Value>
Result<void> requireDistinct(const std::vector<Value>& values, const std::string& what, const auto& shown)
{
    std::set<Value> seen;
    for (const Value& value : values) {
        if (!seen.insert(value).second) {
            return error(GOSSIP_TEXT("%1: %2 is listed twice; allowed: once"), {what, shown(value)});
        }
    }
    return {};
}

Result<void> checkRaceOptions(const RaceOptions& options)
{
    if (options.protocols.empty()) {
        return error(GOSSIP_TEXT("A race needs at least one protocol"));
    }
    for (const std::string& protocol : options.protocols) {
        if (findProtocol(protocol) == nullptr) {
            std::string known;
            for (const ProtocolInfo& each : protocols()) {
                known += (known.empty() ? "" : ", ") + each.id;
            }
            return error(GOSSIP_TEXT("protocols: \"%1\" is not known; allowed: %2"), {protocol.substr(0, 40), known});
        }
    }
    if (Result<void> distinct =
            requireDistinct(options.protocols, "protocols", [](const std::string& id) { return id; });
        !distinct) {
        return distinct;
    }
    if (options.seeds.size() > kMaxSeeds) {
        return error(GOSSIP_TEXT("seeds: %1 are not allowed; allowed: at most %2"),
                     {std::to_string(options.seeds.size()), std::to_string(kMaxSeeds)});
    }
    return requireDistinct(options.seeds, "seeds", [](std::uint64_t seed) { return std::to_string(seed); });
}

/// Returns the step limit under which a protocol that enlarges the batch, as centralized training may, sees as many
/// samples as the others.
std::uint64_t stepsForEqualSamples(const Scenario& scenario)
{
    Scenario running = scenario;
    applyProtocolOverrides(running);
    const auto multiple = std::uint64_t(running.training.batch / scenario.training.batch);
    return (scenario.stop.steps + multiple - 1) / multiple;
}

}  // namespace

Result<Scenario> raceScenario(const Scenario& scenario, const std::string& protocol, std::uint64_t seed)
{
    Scenario own = scenario::withProtocol(scenario, protocol);
    own.seed = seed;
    Result<Scenario> checked = checkScenario(own);
    if (!checked) {
        return error(GOSSIP_TEXT("For %1: %2"), {protocol, translatable(checked.error().str())});
    }
    return checked;
}

struct Race::Impl {
    Impl(Scenario common, DatasetPtr data, RaceOptions wanted)
        : m_scenario(std::move(common)),
          m_data(std::move(data)),
          m_options(std::move(wanted))
    {}
    ~Impl();

    Result<void> prepare();
    void startControlThread()
    {
        m_controlThread = std::jthread([this] { controlLoop(); });
    }
    void controlLoop();
    void runInterleaved(std::size_t first, std::size_t count);
    void startRun(std::size_t index, std::vector<ActiveRaceRun>& activeRuns);
    void updateProgress(ActiveRaceRun& active);
    void finishRun(ActiveRaceRun& active);
    void writeTables();
    [[nodiscard]] std::vector<RaceRun> currentRuns() const;
    [[nodiscard]] std::string filePath(const std::string& name) const
    {
        return (fs::path(m_options.folder) / name).string();
    }
    [[nodiscard]] bool shouldStop() const { return m_isStopRequested || m_result.failure.has_value(); }

    Scenario m_scenario;
    DatasetPtr m_data;
    RaceOptions m_options;
    std::vector<Scenario> m_scenarios;  // One per run.
    std::optional<LocalizedText> m_precisionNote;
    std::optional<platform::FolderLock> m_lock;  // Locks the race folder; each run locks its own folder.
    std::atomic<bool> m_isStopRequested{false};

    mutable Mutex m_mutex;
    ConditionVariable m_ended;
    std::vector<RaceRun> m_runs GOSSIP_GUARDED_BY(m_mutex);
    bool m_hasEnded GOSSIP_GUARDED_BY(m_mutex) = false;
    RaceResult m_result;           // Written by the control thread before it sets m_hasEnded.
    std::jthread m_controlThread;  // Declared last, so that it is joined before the other members are destroyed.
};

Race::Impl::~Impl()
{
    m_isStopRequested = true;
}

std::vector<RaceRun> Race::Impl::currentRuns() const
{
    const Lock lock(m_mutex);
    return m_runs;
}

/// Creates the list of runs and the race folder.
Result<void> Race::Impl::prepare()
{
    if (m_scenario.workload != Workload::training) {
        return error(
            GOSSIP_TEXT("A race compares accuracies, which this workload has none of; set workload to training"));
    }
    m_result.goal = m_scenario.effectiveTargetAccuracy();
    for (const std::uint64_t seed : m_options.seeds) {
        for (const std::string& protocol : m_options.protocols) {
            Result<Scenario> own = raceScenario(m_scenario, protocol, seed);
            GOSSIP_TRY(own);
            own->stop.steps = stepsForEqualSamples(*own);
            m_scenarios.push_back(std::move(*own));
            const Lock lock(m_mutex);
            m_runs.emplace_back();
            m_runs.back().protocol = protocol;
            m_runs.back().seed = seed;
        }
    }
    // Check that the scenario fits the data. Step time and precision are measured once and used for all runs.
    const Result<RunSetup> setup = prepareRun(m_scenarios.front(), m_data, m_options.threads);
    GOSSIP_TRY(setup);
    if (setup->precision) {
        m_precisionNote = precisionNote(*setup->precision);
    }
    for (Scenario& own : m_scenarios) {
        own.workers.stepMs = setup->scenario.workers.stepMs;
        own.workers.measureStep = false;
        own.training.precision = setup->scenario.training.precision;
    }
    if (m_options.folder.empty()) {
        return {};
    }
    Result<io::LockedFolder> made = io::createLockedFolder(m_options.folder);
    GOSSIP_TRY(made);
    m_lock.emplace(std::move(made->lock));
    return platform::writeFileAtomically(filePath("scenario.json"), toPortableJson(m_scenario, m_options.folder));
}

void Race::Impl::controlLoop()
{
    const Steady::time_point began = Steady::now();
    const bool together = m_options.sideBySide && m_scenario.clock == Clock::simulated;
    const std::size_t step = together ? m_options.protocols.size() : 1;
    for (std::size_t first = 0; first < m_scenarios.size() && !shouldStop(); first += step) {
        runInterleaved(first, step);
    }
    m_result.runs = currentRuns();
    m_result.isComplete = !m_result.failure && std::all_of(m_result.runs.begin(), m_result.runs.end(), ranToCompletion);
    concludeRace(m_result, m_scenario, m_options.protocols, {});
    if (!m_result.isComplete) {
        m_result.verdict.notes.push_back({GOSSIP_TEXT("The race was stopped before all runs came to their end."), {}});
    }
    if (m_precisionNote) {
        m_result.verdict.notes.push_back(*m_precisionNote);
    }
    m_result.wallSeconds = secondsSince(began);
    writeTables();
    if (!m_options.folder.empty() && !m_result.failure) {
        Result<void> written =
            platform::writeFileAtomically(filePath("standings.csv"), standingsCsv(m_result.standings));
        if (written) {
            written = platform::writeFileAtomically(filePath("race.json"), raceJson(m_scenario, m_result));
        }
        if (!written) {
            m_result.failure = written.error();
        }
    }
    m_lock.reset();
    const Lock lock(m_mutex);
    m_hasEnded = true;
    m_ended.notifyAll();
}

/// Advances \p count runs in turn, each by the same slice of its clock, until all have ended.
void Race::Impl::runInterleaved(std::size_t first, std::size_t count)
{
    std::vector<ActiveRaceRun> activeRuns;
    for (std::size_t index = first; index < first + count; ++index) {
        startRun(index, activeRuns);
    }
    double slice = kFirstSliceS;
    for (double untilS = slice; !activeRuns.empty(); untilS += slice) {
        const Steady::time_point began = Steady::now();
        for (ActiveRaceRun& active : activeRuns) {
            if (m_isStopRequested) {
                active.run->requestStop();
            }
            active.hasEnded = !active.run->runUntil(untilS);
            active.hasEnded ? finishRun(active) : updateProgress(active);
        }
        std::erase_if(activeRuns, [](const ActiveRaceRun& active) { return active.hasEnded; });
        slice *= std::clamp(kTargetRoundS / std::max(secondsSince(began), 1e-6), 0.5, 2.0);
    }
}

void Race::Impl::startRun(std::size_t index, std::vector<ActiveRaceRun>& activeRuns)
{
    RunOptions options{.folder = {}, .threads = m_options.threads, .writesCheckpoints = false, .horizonS = 0.0};
    {
        const Lock lock(m_mutex);
        if (!m_options.folder.empty()) {
            options.folder = raceRunFolder(m_options.folder, m_runs[index].protocol, m_runs[index].seed);
        }
    }
    Result<std::unique_ptr<Run>> run = Run::start(m_scenarios[index], m_data, options);
    const Lock lock(m_mutex);
    if (run) {
        m_runs[index].state = RaceRun::State::running;
        activeRuns.push_back({index, std::move(*run), TargetAccuracyMonitor(m_scenarios[index])});
    } else {
        m_runs[index].state = RaceRun::State::ended;
        m_runs[index].outcome = RunState::failed;
        m_runs[index].reason = run.error().message;
    }
}

/// Copies the new progress and records of an active run to its RaceRun entry.
void Race::Impl::updateProgress(ActiveRaceRun& active)
{
    RunUpdate update;
    active.run->drain(update);
    const Lock lock(m_mutex);
    RaceRun& raceRun = m_runs[active.index];
    raceRun.timeS = update.status.timeS;
    raceRun.steps = update.status.steps;
    raceRun.messages = update.status.messagesSent;
    raceRun.bytes = update.status.bytesSent;
    raceRun.progress = shareDone(m_scenarios[active.index].stop, update.status);
    race::appendToCurve(update.delta.records, m_scenario.evaluation.metric, active.target, raceRun);
}

void Race::Impl::finishRun(ActiveRaceRun& active)
{
    const Summary summary = active.run->wait();
    updateProgress(active);
    {
        const Lock lock(m_mutex);
        RaceRun& raceRun = m_runs[active.index];
        raceRun.state = RaceRun::State::ended;
        raceRun.outcome = summary.outcome;
        raceRun.reason = summary.reason;
        raceRun.stoppedBy = summary.stoppedBy;
        raceRun.hasNotLearned = summary.hasWarning(RunWarning::notLearned);
        raceRun.epochs = summary.final.metrics.epochs;
        raceRun.extraTransfer = summary.extraTransfer;
        raceRun.progress = 1.0;
        const Scenario& own = m_scenarios[active.index];
        const auto most = std::max_element(summary.bytesByNode.begin(), summary.bytesByNode.end());
        raceRun.busiestNode = nodeName(std::size_t(most - summary.bytesByNode.begin()), own);
        raceRun.busiestNodeBytes = *most;
        const auto longest = std::max_element(summary.busySByNode.begin(), summary.busySByNode.end());
        raceRun.bottleneckNode = nodeName(std::size_t(longest - summary.busySByNode.begin()), own);
        raceRun.bottleneckShare = raceRun.timeS > 0.0 ? *longest / raceRun.timeS : 0.0;
    }
    if (summary.stoppedBy == "error") {
        m_result.failure = Error{summary.reason};
    }
    active.run.reset();
    writeTables();
}

void Race::Impl::writeTables()
{
    if (m_options.folder.empty() || m_result.failure) {
        return;
    }
    const std::vector<RaceRun> lanes = currentRuns();
    Result<void> written = platform::writeFileAtomically(filePath(race::runsTable().fileName), race::runsCsv(lanes));
    if (written) {
        written = platform::writeFileAtomically(filePath(race::curvesTable().fileName), race::curvesCsv(lanes));
    }
    if (!written) {
        m_result.failure = written.error();
    }
}

Race::Race(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Race::~Race() = default;

Result<std::unique_ptr<Race>> Race::start(const Scenario& scenario, DatasetPtr dataset, const RaceOptions& options)
try {
    Result<Scenario> checked = checkScenario(scenario);
    GOSSIP_TRY(checked);
    GOSSIP_TRY(checkRaceOptions(options));
    RaceOptions resolved = options;
    if (resolved.seeds.empty()) {
        resolved.seeds = {checked->seed};
    }
    auto impl = std::make_unique<Impl>(std::move(*checked), std::move(dataset), std::move(resolved));
    GOSSIP_TRY(impl->prepare());
    impl->startControlThread();
    return std::unique_ptr<Race>(new Race(std::move(impl)));
} catch (const std::system_error& failure) {
    if (failure.code() == std::errc::resource_unavailable_try_again) {
        return threadLimitError();
    }
    throw;
}

void Race::requestStop()
{
    m_impl->m_isStopRequested = true;
}

std::vector<RaceRun> Race::runs() const
{
    return m_impl->currentRuns();
}

bool Race::hasEnded() const
{
    const Lock lock(m_impl->m_mutex);
    return m_impl->m_hasEnded;
}

const RaceResult& Race::wait()
{
    const Lock lock(m_impl->m_mutex);
    while (!m_impl->m_hasEnded) {
        m_impl->m_ended.wait(m_impl->m_mutex);
    }
    return m_impl->m_result;
}

}  // namespace gossip
