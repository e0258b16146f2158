// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_engine.h"

#include "engine/core/platform/process.h"
#include "engine/run/clocks/event_queue.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/run_state_names.h"

#include <fmt/core.h>

#include <algorithm>
#include <new>
#include <system_error>
#include <utility>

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
    return RunFolder::create(options.folder, document, options.logLevel, testsLatestModels(scenario, options));
}

SchedulerOptions schedulerOptionsFor(const RunSetup& setup, const RunOptions& options, Checkpoint* checkpoint)
{
    const ResumePoint* resumePoint = checkpoint ? checkpoint->resumePoint() : nullptr;
    return {.threads = setup.threads,
            .waitWhenStalled = options.waitWhenStalled,
            .saved = checkpoint && !resumePoint ? &checkpoint->archive() : nullptr,
            .resumePoint = resumePoint};
}

/// Returns the kind of the event that ends a run with \p outcome.
EventKind endEventKind(RunState outcome)
{
    switch (outcome) {
    case RunState::finished:
        return EventKind::finished;
    case RunState::stalled:
        return EventKind::stalled;
    case RunState::failed:
        return EventKind::failed;
    default:
        return EventKind::stopped;
    }
}

}  // namespace

// Rethrowing the current exception lets the handlers below tell its type. It must be called within a catch block.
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
    // std::thread reports with this error code (EAGAIN) that the system allows no more threads.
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
      m_scheduler(makeScheduler({m_setup.effective, m_setup.work, m_updates, m_ledger, placement}, m_setup.net,
                                schedulerOptionsFor(m_setup, options, checkpoint))),
      m_group(m_scheduler->group()),
      m_recorder(m_setup, *m_scheduler, m_updates, m_folder.get(), options),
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
    if (options.resume) {
        return restore(scenario, std::move(dataset), options, share, placement);
    }
    GOSSIP_TRY_ASSIGN(RunSetup prepared, prepareRun(scenario, std::move(dataset), options.threads, share));
    GOSSIP_TRY_ASSIGN(std::unique_ptr<RunFolder> folder, createRunFolder(prepared.scenario, options));
    return std::unique_ptr<RunEngine>(
        new RunEngine(std::move(prepared), std::move(folder), options, placement, nullptr));
}

Result<std::unique_ptr<RunEngine>> RunEngine::restore(const Scenario& scenario, DatasetPtr dataset,
                                                      const RunOptions& options, const std::optional<NodeShare>& share,
                                                      const Placement& placement)
{
    GOSSIP_TRY_ASSIGN(std::unique_ptr<RunFolder> folder, RunFolder::reopen(options.folder, options.logLevel));
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Checkpoint> checkpoint, Checkpoint::open(options.folder));
    GOSSIP_TRY_ASSIGN(const Scenario asStarted, checkpoint->asStarted(scenario));
    GOSSIP_TRY_ASSIGN(RunSetup prepared,
                      prepareRun(asStarted, std::move(dataset), options.threads, share, checkpoint->initialModel()));
    GOSSIP_TRY(checkpoint->checkCompatible(prepared));
    GOSSIP_TRY(checkpoint->migrate(prepared));
    std::unique_ptr<RunEngine> engine(
        new RunEngine(std::move(prepared), std::move(folder), options, placement, checkpoint.get()));
    GOSSIP_TRY(checkpoint->finishReading());
    GOSSIP_TRY(engine->restoreHistory(*checkpoint));
    return engine;
}

/// Prepares the folder for resuming and loads its records and events up to the checkpoint as this run's history.
Result<void> RunEngine::restoreHistory(const Checkpoint& checkpoint)
{
    const std::string& folder = m_folder->path();
    if (isFinishedInFolder()) {
        return error(GOSSIP_TEXT("The run in %1 is finished; to continue it, raise a stop limit"), {folder},
                     FailureKind::alreadyFinished);
    }
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, folderDocument(m_setup.scenario, m_options));
    GOSSIP_TRY(m_folder->resume(checkpoint.marks(), document, checkpoint.version()));
    const auto addToInterventionHistory = [this](const Event& event) { m_interventionHistory.add(event); };
    GOSSIP_TRY_ASSIGN(RunFiles past, readRunFolder(folder, addToInterventionHistory));
    GOSSIP_TRY(writeManualInterventions());
    if (!past.records.empty()) {
        m_recorder.resume(past.records);
    }
    m_updates.prependHistory(std::move(past.records), std::move(past.events));
    return {};
}

/// Returns true if the folder holds the results of a run that has reached the current stop limits.
bool RunEngine::isFinishedInFolder() const
{
    if (!m_folder->hasSummary()) {  // The run was killed before it wrote its results.
        return false;
    }
    const Result<RunFiles> files = readRunFolder(m_folder->path());
    if (!files || files->records.empty()) {
        return false;
    }
    const bool wasStopped = files->summary && files->summary->outcome == RunState::stopped;
    return !wasStopped && meetsStopLimits(files->records.back().metrics);
}

/// Returns true if a run whose last row is \p end has reached a stop limit.
bool RunEngine::meetsStopLimits(const MetricsRow& end) const
{
    constexpr double kRounding = 1e-9;  // The epoch count is a floating-point quotient.
    const StopSpec& stop = m_setup.scenario.stop;
    const bool meetsSteps = stop.steps > 0 && end.steps >= stop.steps;
    const bool meetsSeconds = stop.seconds > 0.0 && end.timeS >= stop.seconds;
    const bool meetsEpochs = stop.epochs > 0.0 && end.epochs >= stop.epochs * (1.0 - kRounding);
    return earlyEnd() || meetsSteps || meetsSeconds || meetsEpochs;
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

std::optional<StopCause> RunEngine::earlyEnd() const
{
    const SearchLimits limits = m_options.search.value_or(SearchLimits());
    const MetricsRow latest = m_recorder.latestMetrics();
    const std::optional<MetricsRow> reached = m_recorder.target().reached();
    if (reached && m_setup.scenario.stop.targetAccuracy > 0.0) {
        if (!limits.runsOn) {
            return StopCause::target;
        }
        return latest.timeS >= 2.0 * reached->timeS ? std::optional(StopCause::searchTime) : std::nullopt;
    }
    if (limits.maxSteps && latest.steps >= *limits.maxSteps) {
        return StopCause::searchSteps;
    }
    if (limits.cutoffS && latest.timeS >= *limits.cutoffS) {
        return StopCause::searchTime;
    }
    return std::nullopt;
}

void RunEngine::keepFirstFailure(const Result<void>& written)
{
    if (!written && !m_failure) {
        m_failure = written.error();
    }
}

Result<void> RunEngine::writeEvents()
{
    const std::vector<Event> events = m_updates.takeUnwrittenEvents();
    if (!m_folder) {
        return {};
    }
    // The loop continues after a failure, so that the log still gets the events. The folder repeats its first error.
    Result<void> written;
    for (const Event& event : events) {
        written = m_folder->append(event);
        m_interventionHistory.add(event);
    }
    GOSSIP_TRY(written);
    return writeManualInterventions();
}

/// Adds the faults that the user has injected or ended to scenario.json and the models, so that both reproduce this
/// run.
Result<void> RunEngine::writeManualInterventions()
{
    if (m_writtenManualChanges == m_interventionHistory.manualChanges()) {
        return {};
    }
    m_writtenManualChanges = m_interventionHistory.manualChanges();
    Scenario repeated = m_setup.scenario;
    repeated.interventions = m_interventionHistory.schedule();
    const Result<ScenarioDocument> document = folderDocument(repeated, m_options);
    if (!document) {  // A program can post faults that no scenario can express. That is no reason to end its run.
        return {};
    }
    m_models.setInterventions(repeated.interventions);
    return m_folder->writeScenario(*document);
}

bool RunEngine::prepareCheckpoint()
{
    if (m_isHalted) {
        m_recorder.flush();
    }
    keepFirstFailure(m_recorder.writeStatus());
    if (!m_failure) {
        keepFirstFailure(writeEvents());
    }
    const bool wantsCheckpoints = m_folder && m_options.writesCheckpoints && !m_hasLastCheckpoint;
    if (m_failure || !wantsCheckpoints || !m_recorder.isFlushed()) {
        return false;
    }
    // The last checkpoint precedes the final record, so that a resumed run looks as if it had never stopped. That of a
    // simulated run even precedes any effect of the step limit, so resuming with a higher limit gives the same result
    // as having used that limit from the start.
    m_hasLastCheckpoint = m_isHalted || (m_scheduler->isCallerDriven() && m_group.isInLastSteps());
    if (!m_hasLastCheckpoint && !m_checkpointer.isDue()) {
        return false;
    }
    keepFirstFailure(m_checkpointer.finish());
    return !m_failure;
}

std::string RunEngine::captureState(std::vector<std::uint64_t> commandIds)
{
    std::string bytes;
    m_scheduler->runQuiesced([&] {
        keepFirstFailure(writeEvents());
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
        keepFirstFailure(m_checkpointer.write(std::move(bytes)));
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

/// Returns the scheduler's reason for the end, corrected by what is known only afterward.
EndReason RunEngine::finalEndReason(const FinalModels& models) const
{
    const EndReason reason = m_scheduler->endReason();
    // Divergence is a result even without an evaluation, so it is kept.
    if (models.isBrief && reason != EndReason::diverged) {
        return EndReason::requested;  // Without its whole evaluation, a run at its limit is not finished.
    }
    // A run that has only waited for its time limit counts as stalled. Several PCs are exempt, because no process can
    // tell whether a message for its workers is on the way.
    if (reason == EndReason::seconds && m_scheduler->isStalled() && m_setup.scenario.clock != Clock::distributed) {
        return EndReason::stalled;
    }
    return reason;
}

RunEnding RunEngine::conclude(const std::optional<RemoteSnapshot>& remote)
{
    const StopCause earlyCause = earlyEnd().value_or(StopCause::target);  // The final record could change it.
    auto [finalRecord, finalModels] = m_recorder.finish(m_models.finalOutputModel(), remote, m_stopRequested);
    keepFirstFailure(m_recorder.writeStatus());
    RunEnding ending;
    ending.models = std::move(finalModels);
    History& history = ending.history;
    history.final = std::move(finalRecord);
    history.end = finalEndReason(ending.models);
    history.stopCause = m_stopRequested ? StopCause::user : earlyCause;
    history.failure = m_failure;
    history.target = m_recorder.target().target();
    history.atTarget = m_recorder.target().reached();
    history.consensusContraction = m_recorder.consensusRate().perRound();
    history.wallSeconds = m_checkpointer.wallSeconds();
    history.evaluationCpuSeconds = m_recorder.evaluationCpuSeconds();

    const auto interventions = m_group.activeInterventions();
    history.workers = m_group.workers();
    for (const std::vector<int>& island : m_group.islands()) {
        history.largestIsland = std::max(history.largestIsland, int(island.size()));
    }
    // The final averaging also waits for the workers that are briefly away.
    if (history.largestIsland > 0) {
        history.largestIsland = std::max(history.largestIsland, int(m_group.workersOfOutputModel().size()));
    }
    history.divergedWorkers = m_models.countDivergedWorkers();
    history.hasOutputModelDiverged =
        history.end == EndReason::diverged || m_models.hasOutputModelDiverged(history.final.metrics, ending.models);
    history.wasAttacked = std::ranges::any_of(interventions->all(), [](const InterventionInstance& each) {
        return each.intervention.kind == InterventionKind::corrupt;
    });
    history.needsAveraging = !m_group.isLocalOnlyTraining() && !m_group.server();
    addCommunicationTo(history);
    return ending;
}

void RunEngine::addCommunicationTo(History& history) const
{
    history.network = m_group.activeInterventions()->worstSiteLink();
    const double endS = history.final.metrics.timeS;
    history.exchanges = m_group.network().exchanges(endS);
    history.bytesByReplica = m_group.network().bytesByReplica(endS);
    history.busySByReplica = m_group.network().busyByReplica(endS);
    history.rejectedMessages = m_group.rejectedCount();
    history.deliveryObstacle = m_group.mainDeliveryObstacle();
    history.sendAttempts = m_group.sendAttempts();
    history.isRuleWithoutEffect = m_group.isRuleWithoutEffect();
    history.halfExchanges = m_group.incompleteExchanges();
    history.meanMoved = m_group.meanDrift();
    history.sumWeightLost = m_ledger.lostWeight();
    history.sumWeightWaiting = m_group.weightAwaitingResend();
}

void RunEngine::finish(RunEnding ending)
{
    m_summary = summarize(m_setup, ending.history, ending.models);
    logEnd();
    if (m_folder && !m_failure) {
        keepFirstFailure(writeResults(ending));
    }
    if (m_folder && m_failure) {  // Record why the run has failed, as far as the folder can still be written.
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
    // An error in the user's rule is the run's result, and would happen again if the run were resumed. So it gets a
    // summary, and its files must not depend on where the last time slice ended.
    const bool isRuleError = why.kind == FailureKind::rule;
    History history;
    if (isRuleError) {
        if (m_scheduler->isCallerDriven()) {
            m_recorder.flush();
        }
        history.exchanges = m_group.network().exchanges(m_scheduler->now());
    }
    history.final = m_recorder.takeLastRecord();
    history.failure = why;
    history.wallSeconds = m_checkpointer.wallSeconds();
    m_summary = summarize(m_setup, history, {});
    logEnd();
    if (m_folder) {
        (void)writeEvents();
        if (isRuleError) {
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
    const bool hasWholeEvaluation = !ending.models.isBrief && m_summary.score && m_summary.evaluation;
    if (m_options.writesPredictions && hasWholeEvaluation) {
        const auto predictions = predictionsOf(ending.models, *m_setup.data->dataset, m_setup.goodClass());
        GOSSIP_TRY(m_folder->writeFile("predictions.csv", predictionsCsv(predictions)));
    }
    GOSSIP_TRY(m_folder->writeExchanges(m_summary.exchanges));
    return m_folder->writeSummary(m_setup.scenario, m_summary, m_setup.classNames());
}

// --- Called from any thread ---

void RunEngine::apply(const RunCommand& command, std::optional<double> atS)
{
    if (const FlowCommand* flow = std::get_if<FlowCommand>(&command)) {
        applyFlow(*flow);
        return;
    }
    const auto& posted = std::get<InterventionCommand>(command);
    const Intervention* intervention = std::get_if<Intervention>(&posted);
    if (intervention == nullptr) {
        m_scheduler->post({posted, atS});
    } else if (const std::optional<Intervention> fitted =
                   m_group.activeInterventions()->restrictedToExistingReplicas(*intervention)) {
        m_scheduler->post({*fitted, atS});
    }
}

void RunEngine::applyFlow(FlowCommand flow)
{
    switch (flow) {
    case FlowCommand::pause:
        m_scheduler->pause();
        logRun(EventKind::paused);
        break;
    case FlowCommand::resume:
        logRun(EventKind::resumed);
        m_scheduler->resume();
        break;
    case FlowCommand::stop:
        stopLocally();
        break;
    case FlowCommand::reached:
        // Unlike stopLocally(), this does not mark the run as stopped, so it gets its whole final evaluation.
        m_scheduler->requestStop();
        break;
    }
}

/// Ends the run in this process, for FlowCommand::stop.
void RunEngine::stopLocally()
{
    const Lock lock(m_mutex);
    // A run that has reached its end here is left to finish. On several PCs, it is marked all the same, because
    // DistributedSession::abandon() may have ended it, which would otherwise be reported as a reached target. The mark
    // does not shorten the final evaluation there; see RecordScorer::canEndBriefly().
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

void RunEngine::logEnd()
{
    logRun(endEventKind(m_summary.outcome), fmt::format(R"({{"by":"{}"}})", nameOf(m_summary.stoppedBy)));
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
    // The simulated clock stops only at whole ticks, so it might never reach a horizon that lies between two.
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
