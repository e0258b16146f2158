// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_impl.h"

#include "engine/run/clocks/live_scheduler.h"
#include "engine/run/folder/run_files.h"

#include <algorithm>
#include <utility>

namespace gossip {

Run::Impl::Impl(RunSetup prepared, std::unique_ptr<io::RunFolder> folder, const RunOptions& options,
                Checkpoint* checkpoint)
    : m_coordinator(options.coordinator),
      m_setup(std::move(prepared)),
      m_folder(std::move(folder)),
      m_scheduler(makeScheduler(
          {m_setup.effective, m_setup.work, m_updates, m_ledger,
           m_coordinator ? m_coordinator->placement() : Placement()},
          m_setup.net, {m_setup.threads, options.waitWhenStalled, checkpoint ? &checkpoint->archive() : nullptr})),
      m_cluster(m_scheduler->cluster()),
      m_recorder(m_setup.scenario, m_cluster, *m_scheduler, m_setup.net, m_setup.data, m_updates, m_folder.get(),
                 m_coordinator.get()),
      m_checkpointer(m_setup, m_folder.get(), checkpoint ? checkpoint->wallSeconds() : 0.0),
      m_keepsState(options.writesCheckpoints),
      m_writesPredictions(options.writesPredictions),
      m_writesLocalModels(options.writesLocalModels),
      m_writesBackbone(options.writesBackbone),
      m_horizonS(options.horizonS)
{
    m_scheduler->setPace(options.pace);
    if (checkpoint) {
        serialize(checkpoint->archive(), m_savedCommandIds);
    }
}

void Run::Impl::serialize(Archive& archive, std::vector<std::uint64_t>& commandIds)
{
    archive(m_recorder);
    if (m_coordinator) {
        archive(commandIds);
    }
}

Result<std::unique_ptr<Run::Impl>> Run::Impl::fromCheckpoint(Checkpoint& checkpoint, const Scenario& wanted,
                                                             DatasetPtr dataset, std::unique_ptr<io::RunFolder> folder,
                                                             const RunOptions& options)
{
    const Result<Scenario> scenario = checkpoint.withSavedMeasurements(wanted);
    GOSSIP_TRY(scenario);
    Result<RunSetup> setup =
        prepareRun(*scenario, std::move(dataset), options.threads, localShareOf(options), checkpoint.initialModel());
    GOSSIP_TRY(setup);
    GOSSIP_TRY(checkpoint.checkCompatible(*setup));
    auto impl = std::make_unique<Impl>(std::move(*setup), std::move(folder), options, &checkpoint);
    GOSSIP_TRY(checkpoint.finishReading());
    return impl;
}

Result<std::unique_ptr<Run::Impl>> Run::Impl::resumeFromFolder(const Scenario& wanted, DatasetPtr dataset,
                                                               const RunOptions& options)
{
    Result<std::unique_ptr<io::RunFolder>> folder = io::RunFolder::reopen(options.folder, options.logLevel);
    GOSSIP_TRY(folder);
    Result<std::unique_ptr<Checkpoint>> checkpoint = Checkpoint::open(options.folder);
    GOSSIP_TRY(checkpoint);
    auto impl = fromCheckpoint(**checkpoint, wanted, std::move(dataset), std::move(*folder), options);
    GOSSIP_TRY(impl);
    GOSSIP_TRY((*impl)->restoreHistory(**checkpoint));
    (*impl)->launch(true);
    return impl;
}

/// Prepares the folder for resuming and loads its records and events up to the checkpoint as this run's history.
Result<void> Run::Impl::restoreHistory(const Checkpoint& checkpoint)
{
    const std::string& folder = m_folder->path();
    if (m_folder->hasSummary()) {  // Without a summary, the run was killed before it wrote its results.
        const Result<RunFiles> whole = readRunFolder(folder);
        if (whole && !whole->records.empty() && meetsStopLimits(whole->records.back().metrics)) {
            return error(GOSSIP_TEXT("The run in %1 is finished; to continue it, raise a stop limit"), {folder},
                         FailureKind::alreadyFinished);
        }
    }
    GOSSIP_TRY(m_folder->resume(checkpoint.marks(), m_setup.scenario));
    Result<RunFiles> past = readRunFolder(folder);
    GOSSIP_TRY(past);
    if (!past->records.empty()) {
        m_recorder.resume(past->records);
    }
    m_updates.prependHistory(std::move(past->records), std::move(past->events));
    return {};
}

std::optional<NodeShare> Run::Impl::localShareOf(const RunOptions& options)
{
    return options.coordinator ? std::optional(options.coordinator->share()) : std::nullopt;
}

void Run::Impl::launch(bool resumed)
{
    if (m_coordinator) {
        m_coordinator->attach({static_cast<LiveScheduler&>(*m_scheduler), m_updates, m_ledger, m_setup,
                               [this](double atS, const RunCommand& command) { apply(atS, command); }},
                              {m_savedCommandIds.begin(), m_savedCommandIds.end()});
    }
    m_controlThread = std::jthread([this, resumed] { controlLoop(resumed); });
}

Run::Impl::~Impl()
{
    leave();
    if (m_controlThread.joinable()) {
        m_controlThread.join();
    }
    if (m_coordinator) {
        m_coordinator->detach();
    }
}

bool Run::Impl::hasReachedTarget() const
{
    return m_setup.scenario.stop.targetAccuracy > 0.0 && m_recorder.target().reached();
}

/// Returns true if a run whose last row is \p end has reached a stop limit.
bool Run::Impl::meetsStopLimits(const MetricsRow& end) const
{
    constexpr double kRounding = 1e-9;  // The epoch count is a floating-point quotient.
    const StopSpec& stop = m_setup.scenario.stop;
    return hasReachedTarget() || (stop.steps > 0 && end.steps >= stop.steps) ||
           (stop.seconds > 0.0 && end.timeS >= stop.seconds) ||
           (stop.epochs > 0.0 && end.epochs >= stop.epochs * (1.0 - kRounding));
}

Result<void> Run::Impl::writeEvents()
{
    Result<void> written;
    for (const Event& event : m_updates.takeUnwrittenEvents()) {
        if (m_folder) {  // Continue after a failure, so that the log still gets the events.
            written = m_folder->append(event);
        }
    }
    return written;
}

Result<void> Run::Impl::saveState()
{
    Result<void> saved = m_checkpointer.finish();
    if (!m_folder || !m_keepsState || !saved) {
        return saved;
    }
    std::string state;
    // Must not be called under the scheduler's lock.
    const auto appliedIds = m_coordinator ? m_coordinator->appliedCommandIds() : std::set<std::uint64_t>();
    m_scheduler->runQuiesced([&] {
        saved = writeEvents();
        state = m_checkpointer.serialize([&](Archive& archive) {
            std::vector<std::uint64_t> commandIds(appliedIds.begin(), appliedIds.end());
            m_scheduler->serialize(archive);
            serialize(archive, commandIds);
        });
    });
    if (m_coordinator && m_coordinator->appliedCommandIds() != appliedIds) {
        return saved;  // It is unknown whether this state includes the latest command, so keep the previous checkpoint.
    }
    return saved ? m_checkpointer.write(std::move(state)) : saved;
}

void Run::Impl::controlLoop(bool resumed)
{
    if (m_coordinator) {
        m_coordinator->join();
    }
    if (!resumed) {
        logRun(EventKind::started,
               "protocol=" + m_setup.scenario.protocol.id + ";seed=" + std::to_string(m_setup.scenario.seed));
        m_recorder.recordStart();
    }
    m_scheduler->start();
    if (hasReachedTarget()) {  // The run was killed while it was ending.
        submit(FlowCommand::reached);
    }
    // The last checkpoint of a simulated run is taken before the step limit has had any effect, so resuming with a
    // higher limit gives the same result as having used that limit from the start.
    bool limited = false;
    Result<void> recorded;
    while (recorded && !m_scheduler->ended()) {
        m_scheduler->advance(std::min(m_recorder.nextS(), waitAtHorizon()));
        recorded = m_recorder.poll();
        if (hasReachedTarget()) {
            submit(FlowCommand::reached);
        }
        if (recorded) {
            recorded = writeEvents();
        }
        const bool lastSteps = m_scheduler->isCallerDriven() && m_cluster.isInLastSteps();
        if (recorded && !limited && (lastSteps || m_checkpointer.isDue()) && m_recorder.isFlushed()) {
            recorded = saveState();
            limited = lastSteps;
        }
    }
    m_scheduler->requestStop();
    while (!m_scheduler->ended()) {
        m_scheduler->advance(m_recorder.nextS());
    }
    m_scheduler->pause();  // Freeze the end time, however long the last evaluations take.
    if (m_coordinator) {
        m_coordinator->drain();
    }
    if (m_coordinator && m_setup.net) {
        std::optional<FlatArray> common = m_coordinator->averageFinalModels();
        const Lock lock(m_mutex);
        m_commonModel = std::move(common);
    }
    m_recorder.flush();
    if (recorded && m_recorder.writeStatus() && !limited) {
        // Saved before the final record, so that a resumed run looks as if it had never stopped.
        recorded = saveState();
    }
    finalize(recorded);
}

/// Publishes the run's progress to threads waiting in runUntil(). On the simulated clock, blocks while the run is at
/// the horizon.
/// \return The horizon.
double Run::Impl::waitAtHorizon()
{
    const Lock lock(m_mutex);
    m_settledS = m_scheduler->now();
    m_changed.notifyAll();
    while (m_settledS >= m_horizonS && m_scheduler->isCallerDriven() && m_scheduler->endReason() == ClusterEnd::none) {
        m_changed.wait(m_mutex);
    }
    return m_horizonS;
}

void Run::Impl::leave()
{
    const Lock lock(m_mutex);
    m_stopRequested = true;
    m_scheduler->requestStop();
    m_changed.notifyAll();
}

void Run::Impl::submit(RunCommand command)
{
    if (m_coordinator) {
        m_coordinator->issueCommand(std::move(command));
    } else {
        apply(0.0, command);
    }
}

void Run::Impl::apply(double atS, const RunCommand& command)
{
    if (const Command* posted = std::get_if<Command>(&command)) {
        const Fault* fault = std::get_if<Fault>(posted);
        const std::optional<Fault> fitted =
            fault ? m_cluster.activeFaults()->restrictedToExistingNodes(*fault) : std::nullopt;
        if (fitted || !fault) {
            m_scheduler->post({fitted ? *fitted : *posted, m_coordinator ? std::optional(atS) : std::nullopt});
        }
    } else {
        apply(std::get<FlowCommand>(command));
    }
}

void Run::Impl::apply(FlowCommand flow)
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

void Run::Impl::logRun(EventKind kind, const std::string& detail)
{
    m_updates.onEvent({m_scheduler->now(), kind, "run", detail});
}

RunState Run::Impl::stateNow() const
{
    const Lock lock(m_mutex);
    if (m_hasEnded) {
        return m_summary.outcome;
    }
    if (m_scheduler->endReason() != ClusterEnd::none) {
        return RunState::stopping;
    }
    if (m_scheduler->isPaused()) {
        return RunState::paused;
    }
    return m_scheduler->isStalled() ? RunState::stalled : RunState::running;
}

}  // namespace gossip
