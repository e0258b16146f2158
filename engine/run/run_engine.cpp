// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_engine.h"

#include "engine/core/platform/process.h"
#include "engine/run/clocks/event_queue.h"
#include "engine/run/folder/run_files.h"

#include <fmt/core.h>

#include <algorithm>
#include <new>
#include <system_error>
#include <tuple>

namespace gossip {

namespace {

/// Returns what scenario.json holds for a run of \p scenario.
Result<ScenarioDocument> folderDocument(const Scenario& scenario, const RunOptions& options)
{
    return options.document.value_or(ScenarioDocument()).withValuesOf(scenario);
}

/// Returns null if the run is not to have a folder.
Result<std::unique_ptr<RunFolder>> createRunFolder(const Scenario& scenario, const RunOptions& options)
{
    if (options.folder.empty()) {
        return std::unique_ptr<RunFolder>();
    }
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, folderDocument(scenario, options));
    return RunFolder::create(options.folder, document, options.logLevel);
}

}  // namespace

Error errorOfCurrentException()
try {
    throw;
} catch (const ProtocolFailure& failure) {
    return failure.error;
} catch (const std::bad_alloc&) {
    return error(
        GOSSIP_TEXT(
            "There is not enough memory for this run. Use fewer workers, a smaller batch size or a smaller model."),
        {}, FailureKind::memory);
} catch (const std::exception& failure) {
    const auto* ofSystem = dynamic_cast<const std::system_error*>(&failure);
    if (ofSystem != nullptr && ofSystem->code() == std::errc::resource_unavailable_try_again) {
        return threadLimitError();
    }
    return error(GOSSIP_TEXT("An error has occurred in the program: %1"), {failure.what()});
}

RunEngine::RunEngine(RunSetup prepared, std::unique_ptr<RunFolder> folder, const RunOptions& options,
                     const Placement& placement, Checkpoint* checkpoint)
    : m_options(options),
      m_setup(std::move(prepared)),
      m_folder(std::move(folder)),
      m_updates(options.tracedWorkers),
      m_scheduler(
          makeScheduler({m_setup.effective, m_setup.work, m_updates, m_ledger, placement}, m_setup.net,
                        {m_setup.threads, options.waitWhenStalled, checkpoint ? &checkpoint->archive() : nullptr})),
      m_group(m_scheduler->group()),
      m_recorder(m_setup, *m_scheduler, m_updates, m_folder.get(), options.drawsDecisionMaps),
      m_checkpointer(m_setup, m_folder.get(), checkpoint ? checkpoint->wallSeconds() : 0.0),
      m_horizonS(options.horizonS)
{
    m_scheduler->setPace(options.pace);
    if (checkpoint) {
        serialize(checkpoint->archive(), m_savedCommandIds);
    }
}

void RunEngine::serialize(Archive& archive, std::vector<std::uint64_t>& commandIds)
{
    archive(m_recorder);
    if (m_setup.scenario.clock == Clock::distributed) {
        archive(commandIds);
    }
}

Result<std::unique_ptr<RunEngine>> RunEngine::create(const Scenario& scenario, DatasetPtr dataset,
                                                     const RunOptions& options, const std::optional<NodeShare>& share,
                                                     const Placement& placement)
{
    if (!options.resume) {
        GOSSIP_TRY_ASSIGN(RunSetup prepared, prepareRun(scenario, std::move(dataset), options.threads, share));
        GOSSIP_TRY_ASSIGN(std::unique_ptr<RunFolder> folder, createRunFolder(prepared.scenario, options));
        return std::unique_ptr<RunEngine>(
            new RunEngine(std::move(prepared), std::move(folder), options, placement, nullptr));
    }
    GOSSIP_TRY_ASSIGN(std::unique_ptr<RunFolder> folder, RunFolder::reopen(options.folder, options.logLevel));
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Checkpoint> opened, Checkpoint::open(options.folder));
    Checkpoint& checkpoint = *opened;
    GOSSIP_TRY_ASSIGN(const Scenario asStarted, checkpoint.asStarted(scenario));
    GOSSIP_TRY_ASSIGN(RunSetup prepared,
                      prepareRun(asStarted, std::move(dataset), options.threads, share, checkpoint.initialModel()));
    GOSSIP_TRY(checkpoint.checkCompatible(prepared));
    std::unique_ptr<RunEngine> engine(
        new RunEngine(std::move(prepared), std::move(folder), options, placement, &checkpoint));
    GOSSIP_TRY(checkpoint.finishReading());
    GOSSIP_TRY(engine->restoreHistory(checkpoint));
    return engine;
}

/// Prepares the folder for resuming and loads its records and events up to the checkpoint as this run's history.
Result<void> RunEngine::restoreHistory(const Checkpoint& checkpoint)
{
    const std::string& folder = m_folder->path();
    if (m_folder->hasSummary()) {  // Without a summary, the run was killed before it wrote its results.
        const Result<RunFiles> whole = readRunFolder(folder);
        const bool wasStopped = whole && whole->summary && whole->summary->outcome == RunState::stopped;
        if (whole && !wasStopped && !whole->records.empty() && meetsStopLimits(whole->records.back().metrics)) {
            return error(GOSSIP_TEXT("The run in %1 is finished; to continue it, raise a stop limit"), {folder},
                         FailureKind::alreadyFinished);
        }
    }
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, folderDocument(m_setup.scenario, m_options));
    GOSSIP_TRY(m_folder->resume(checkpoint.marks(), document));
    GOSSIP_TRY_ASSIGN(RunFiles past, readRunFolder(folder));
    for (const Event& event : past.events) {
        m_faultHistory.add(event);
    }
    GOSSIP_TRY(writeManualFaults());
    if (!past.records.empty()) {
        m_recorder.resume(past.records);
    }
    m_updates.prependHistory(std::move(past.records), std::move(past.events));
    return {};
}

/// Returns true if a run whose last row is \p end has reached a stop limit.
bool RunEngine::meetsStopLimits(const MetricsRow& end) const
{
    constexpr double kRounding = 1e-9;  // The epoch count is a floating-point quotient.
    const StopSpec& stop = m_setup.scenario.stop;
    return hasReachedTarget() || (stop.steps > 0 && end.steps >= stop.steps) ||
           (stop.seconds > 0.0 && end.timeS >= stop.seconds) ||
           (stop.epochs > 0.0 && end.epochs >= stop.epochs * (1.0 - kRounding));
}

// --- Running ---

void RunEngine::begin()
{
    if (!m_options.resume) {
        logRun(EventKind::started,
               fmt::format(R"({{"protocol":"{}","seed":{}}})", m_setup.scenario.protocol.id, m_setup.scenario.seed));
        m_recorder.recordStart();
    }
    m_scheduler->start();
}

bool RunEngine::advance()
{
    if (m_failure || m_scheduler->ended()) {
        return false;
    }
    m_scheduler->advance(std::min(m_recorder.nextS(), waitAtHorizon()));
    return true;
}

/// Publishes the run's progress to threads waiting in runUntil(). On the simulated clock, blocks while the run is at
/// the horizon.
/// \return The horizon.
double RunEngine::waitAtHorizon()
{
    const Lock lock(m_mutex);
    m_settledS = m_scheduler->now();
    m_changed.notifyAll();
    while (m_settledS >= m_horizonS && m_scheduler->isCallerDriven() && m_scheduler->endReason() == EndReason::none) {
        m_changed.wait(m_mutex);
    }
    return m_horizonS;
}

bool RunEngine::hasReachedTarget() const
{
    return m_setup.scenario.stop.targetAccuracy > 0.0 && m_recorder.target().reached();
}

bool RunEngine::check(const Result<void>& written)
{
    if (!written && !m_failure) {
        m_failure = written.error();
    }
    return !m_failure;
}

Result<void> RunEngine::writeEvents()
{
    Result<void> written;
    for (const Event& event : m_updates.takeUnwrittenEvents()) {
        if (m_folder) {  // Continue after a failure, so that the log still gets the events.
            written = m_folder->append(event);
            m_faultHistory.add(event);
        }
    }
    GOSSIP_TRY(written);
    return writeManualFaults();
}

/// Keeps scenario.json a file that repeats this run, whatever the user has done during it.
Result<void> RunEngine::writeManualFaults()
{
    if (m_writtenManualChanges == m_faultHistory.manualChanges()) {
        return {};
    }
    m_writtenManualChanges = m_faultHistory.manualChanges();
    Scenario repeated = m_setup.scenario;
    repeated.faults = m_faultHistory.schedule();
    const Result<ScenarioDocument> document = folderDocument(repeated, m_options);
    // A program can give commands that no schedule can hold. That is no reason to end its run.
    return document ? m_folder->writeScenario(*document) : Result<void>();
}

bool RunEngine::prepareCheckpoint()
{
    if (m_isHalted) {
        m_recorder.flush();
    }
    if (!check(m_recorder.writeStatus()) || !check(writeEvents()) || !m_folder || !m_options.writesCheckpoints ||
        m_hasLastCheckpoint || !m_recorder.isFlushed()) {
        return false;
    }
    // The last checkpoint precedes the final record, so that a resumed run looks as if it had never stopped. That of a
    // simulated run even precedes any effect of the step limit, so resuming with a higher limit gives the same result
    // as having used that limit from the start.
    m_hasLastCheckpoint = m_isHalted || (m_scheduler->isCallerDriven() && m_group.isInLastSteps());
    return (m_hasLastCheckpoint || m_checkpointer.isDue()) && check(m_checkpointer.finish());
}

std::string RunEngine::captureState(std::vector<std::uint64_t> commandIds)
{
    std::string bytes;
    m_scheduler->runQuiesced([&] {
        check(writeEvents());
        bytes = m_checkpointer.serialize([&](Archive& archive) {
            m_scheduler->serialize(archive);
            serialize(archive, commandIds);
        });
    });
    return bytes;
}

void RunEngine::writeCheckpoint(std::string bytes)
{
    if (!m_failure) {
        check(m_checkpointer.write(std::move(bytes)));
    }
}

// --- Ending ---

void RunEngine::halt()
{
    m_scheduler->requestStop();
    while (!m_scheduler->ended()) {
        m_scheduler->advance(m_recorder.nextS());
    }
    m_scheduler->pause();
    m_scheduler->waitUntilIdle();
    m_isHalted = true;
}

RunEnding RunEngine::conclude(const std::optional<RemoteSnapshot>& remote)
{
    RunEnding ending;
    History& history = ending.history;
    std::tie(history.final, ending.models) = m_recorder.finish(m_models.finalOutputModel(), remote, m_stopRequested);
    check(m_recorder.writeStatus());
    history.end = m_scheduler->endReason();
    // On several PCs, no process can tell whether a message for its workers is on the way.
    if (history.end == EndReason::seconds && m_scheduler->isStalled() && m_setup.scenario.clock != Clock::distributed) {
        history.end = EndReason::stalled;
    }
    if (ending.models.isBrief && history.end != EndReason::diverged) {
        history.end = EndReason::requested;  // Without its whole evaluation, a run at its limit is not finished.
    }
    history.stopCause = m_stopRequested ? StopCause::user : StopCause::target;
    history.failure = m_failure;
    history.target = m_recorder.target().target();
    history.atTarget = m_recorder.target().reached();
    history.consensusContraction = m_recorder.consensusRate().perRound();
    history.wallSeconds = m_checkpointer.wallSeconds();
    history.evaluationCpuSeconds = m_recorder.evaluationCpuSeconds();

    const auto faults = m_group.activeFaults();
    history.workers = m_group.workers();
    for (const std::vector<int>& island : m_group.islands()) {
        history.largestIsland = std::max(history.largestIsland, int(island.size()));
    }
    history.divergedWorkers = m_models.countDivergedWorkers();
    history.hasOutputModelDiverged =
        history.end == EndReason::diverged || m_models.hasOutputModelDiverged(history.final.metrics, ending.models);
    history.wasAttacked = std::ranges::any_of(
        faults->all(), [](const FaultInstance& each) { return each.fault.kind == FaultKind::corrupt; });
    history.needsAveraging = !m_group.isTrainingAlone() && !m_group.server();

    history.network = faults->network();
    history.exchanges = m_group.network().exchanges();
    history.bytesByReplica = m_group.network().bytesByReplica();
    history.busySByReplica = m_group.network().busyByReplica(history.final.metrics.timeS);
    history.rejectedMessages = m_group.rejectedCount();
    history.deliveryObstacle = m_group.mainDeliveryObstacle();
    history.sendAttempts = m_group.sendAttempts();
    history.isRuleWithoutEffect = m_group.isRuleWithoutEffect();
    history.halfExchanges = m_group.incompleteExchanges();
    history.meanMoved = m_group.meanDrift();
    history.sumWeightLost = m_ledger.lostWeight();
    history.sumWeightWaiting = m_group.weightAwaitingResend();
    return ending;
}

void RunEngine::finish(RunEnding ending)
{
    m_summary = summarize(m_setup, ending.history, ending.models);
    logRun(m_summary.outcome == RunState::finished  ? EventKind::finished
           : m_summary.outcome == RunState::stalled ? EventKind::stalled
           : m_summary.outcome == RunState::failed  ? EventKind::failed
                                                    : EventKind::stopped,
           fmt::format(R"({{"by":"{}"}})", m_summary.stoppedBy));
    if (m_folder && (m_failure || !check(writeResults(ending)))) {
        ending.history.failure = m_failure;
        m_summary = summarize(m_setup, ending.history, ending.models);
        (void)writeEvents();
        (void)m_folder->writeSummary(m_setup.scenario, m_summary, m_setup.classNames());
    }
    releaseFolderAndWaiters();
}

void RunEngine::fail(const Error& why)
{
    m_scheduler->requestStop();
    m_scheduler->pause();
    try {
        m_scheduler->waitUntilIdle();
    } catch (const std::exception&) {
        // This repeats the exception of a step, which the caller has reported already.
    }
    History history;
    if (why.kind == FailureKind::rule) {  // Its files must not depend on where the last time slice ended.
        if (m_scheduler->isCallerDriven()) {
            m_recorder.flush();
        }
        history.exchanges = m_group.network().exchanges();
    }
    history.final = m_recorder.takeLastRecord();
    history.failure = why;
    history.wallSeconds = m_checkpointer.wallSeconds();
    m_summary = summarize(m_setup, history, {});
    logRun(EventKind::failed, fmt::format(R"({{"by":"{}"}})", m_summary.stoppedBy));
    if (m_folder) {
        (void)writeEvents();
        if (why.kind == FailureKind::rule) {  // It is the run's result, and would happen again if the run were resumed.
            (void)m_folder->writeExchanges(m_summary.exchanges);
            (void)m_folder->writeSummary(m_setup.scenario, m_summary, m_setup.classNames());
        } else {
            m_folder->logSummary(m_summary);
        }
    }
    releaseFolderAndWaiters();
}

void RunEngine::releaseFolderAndWaiters()
{
    if (m_folder) {
        (void)m_checkpointer.finish();  // Ensures that nothing is written later, even after a failure.
        m_folder->unlock();
    }
    const Lock lock(m_mutex);
    m_hasEnded = true;
    m_changed.notifyAll();
}

Result<void> RunEngine::writeResults(const RunEnding& ending)
{
    GOSSIP_TRY(writeEvents());
    GOSSIP_TRY(m_checkpointer.finish());
    if (m_setup.net && !ending.history.hasOutputModelDiverged) {
        GOSSIP_TRY(m_models.save(ending.models, m_options, *m_folder));
    }
    for (const auto& [name, contents] : ending.otherFiles) {
        GOSSIP_TRY(m_folder->writeFile(name, contents));
    }
    if (m_options.writesPredictions && !ending.models.isBrief && m_summary.score && m_summary.evaluation) {
        GOSSIP_TRY(m_folder->writeFile(
            "predictions.csv",
            predictionsCsv(predictionsOf(ending.models, *m_setup.data->dataset, m_setup.goodClass()))));
    }
    GOSSIP_TRY(m_folder->writeExchanges(m_summary.exchanges));
    return m_folder->writeSummary(m_setup.scenario, m_summary, m_setup.classNames());
}

// --- Called from any thread ---

void RunEngine::apply(const RunCommand& command, std::optional<double> atS)
{
    if (const Command* posted = std::get_if<Command>(&command)) {
        const Fault* fault = std::get_if<Fault>(posted);
        const std::optional<Fault> fitted =
            fault ? m_group.activeFaults()->restrictedToExistingReplicas(*fault) : std::nullopt;
        if (fitted || !fault) {
            m_scheduler->post({fitted ? *fitted : *posted, atS});
        }
    } else {
        applyFlow(std::get<FlowCommand>(command));
    }
}

void RunEngine::applyFlow(FlowCommand flow)
{
    switch (flow) {
    case FlowCommand::pause:
        m_scheduler->pause();
        return logRun(EventKind::paused);
    case FlowCommand::resume:
        logRun(EventKind::resumed);
        return m_scheduler->resume();
    case FlowCommand::stop:
        return leave();
    case FlowCommand::reached:
        return m_scheduler->requestStop();
    }
}

void RunEngine::leave()
{
    const Lock lock(m_mutex);
    // A run that has reached its end here is left to finish. On several PCs, the session may have asked for the end.
    if (m_scheduler->endReason() == EndReason::none || m_setup.scenario.clock == Clock::distributed) {
        markAsStopped();
    }
    m_scheduler->requestStop();
    m_changed.notifyAll();
}

void RunEngine::logRun(EventKind kind, const std::string& detail)
{
    m_updates.onEvent({m_scheduler->now(), kind, "run", detail});
}

RunState RunEngine::state() const
{
    const Lock lock(m_mutex);
    if (m_hasEnded) {
        return m_summary.outcome;
    }
    if (m_scheduler->endReason() != EndReason::none) {
        return RunState::stopping;
    }
    if (m_scheduler->isPaused()) {
        return RunState::paused;
    }
    return m_scheduler->isStalled() ? RunState::stalled : RunState::running;
}

void RunEngine::setHorizon(double untilS)
{
    const Lock lock(m_mutex);
    m_horizonS = toSeconds(toTicks(untilS));
    m_changed.notifyAll();
}

bool RunEngine::runUntil(double untilS)
{
    setHorizon(untilS);
    const Lock lock(m_mutex);
    while (!m_hasEnded && m_settledS < m_horizonS) {
        m_changed.wait(m_mutex);
    }
    return !m_hasEnded;
}

const Summary& RunEngine::wait()
{
    const Lock lock(m_mutex);
    while (!m_hasEnded) {
        m_changed.wait(m_mutex);
    }
    return m_summary;
}

bool RunEngine::hasEnded() const
{
    const Lock lock(m_mutex);
    return m_hasEnded;
}

}  // namespace gossip
