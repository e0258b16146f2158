// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/run_impl.h"

#include "cluster/live_scheduler.h"
#include "network/fault_state.h"
#include "transport/form.h"

#include <gossip/run_files.h>

#include <algorithm>
#include <utility>

namespace gossip {

Run::Impl::Impl(RunSetup prepared, std::unique_ptr<exporters::RunFolder> folder, const RunOptions& options,
                Checkpoint* checkpoint)
    : m_part(options.part),
      m_setup(std::move(prepared)),
      m_folder(std::move(folder)),
      m_feed(m_setup.scenario.recordTimeline && m_folder),
      m_scheduler(makeScheduler(
          {m_setup.effective, m_setup.work, m_feed, m_ledger, m_part ? m_part->placement() : Placement()}, m_setup.net,
          {m_setup.threads, options.waitWhenStalled, checkpoint ? &checkpoint->reader() : nullptr})),
      m_cluster(m_scheduler->cluster()),
      m_recorder(m_setup.scenario, m_cluster, *m_scheduler, m_setup.net, m_setup.data, m_feed, m_folder.get(),
                 m_part.get()),
      m_checkpointer(m_setup, m_folder.get(), checkpoint ? checkpoint->wallSeconds() : 0.0),
      m_keepsState(options.keepsState),
      m_timeline(m_setup.scenario.faults),
      m_horizonS(options.horizonS)
{
    m_scheduler->setPace(options.pace);
    if (checkpoint) {
        m_recorder.load(checkpoint->reader());
        m_feed.load(checkpoint->reader(), m_cluster.workers(), m_cluster.server().has_value());
        constexpr bool kMayNameServer = true;  // a timeline may name one that this protocol lacks
        m_timeline = loadFaults(checkpoint->reader(), m_setup.scenario.workers.count, kMayNameServer);
        if (m_part) {
            transport::take(checkpoint->reader(), m_savedOrders);
        }
    }
}

Result<std::unique_ptr<Run::Impl>> Run::Impl::loaded(Checkpoint& checkpoint, const Scenario& wanted, DatasetPtr dataset,
                                                     std::unique_ptr<exporters::RunFolder> folder,
                                                     const RunOptions& options)
{
    const Result<Scenario> scenario = checkpoint.measured(wanted);
    if (!scenario) {
        return scenario.error();
    }
    Result<RunSetup> setup =
        prepareRun(*scenario, std::move(dataset), options.threads, checkpoint.precision(), shareIn(options));
    if (!setup) {
        return setup.error();
    }
    if (Result<void> accepted = checkpoint.accepts(*setup); !accepted) {
        return accepted.error();
    }
    auto impl = std::make_unique<Impl>(std::move(*setup), std::move(folder), options, &checkpoint);
    if (Result<void> loaded = checkpoint.end(); !loaded) {
        return loaded.error();
    }
    return impl;
}

Result<std::unique_ptr<Run::Impl>> Run::Impl::resumed(const Scenario& wanted, DatasetPtr dataset,
                                                      const RunOptions& options)
{
    Result<std::unique_ptr<exporters::RunFolder>> folder =
        exporters::RunFolder::reopen(options.folder, options.logLevel);
    if (!folder) {
        return folder.error();
    }
    Result<std::unique_ptr<Checkpoint>> checkpoint = Checkpoint::open(options.folder);
    if (!checkpoint) {
        return checkpoint.error();
    }
    auto impl = loaded(**checkpoint, wanted, std::move(dataset), std::move(*folder), options);
    if (!impl) {
        return impl.error();
    }
    if (Result<void> taken = (*impl)->takeUp(**checkpoint); !taken) {
        return taken.error();
    }
    (*impl)->begin(true);
    return impl;
}

/// Makes the folder ready, and what it holds up to the checkpoint this run's own past.
Result<void> Run::Impl::takeUp(const Checkpoint& checkpoint)
{
    const std::string& folder = m_folder->path();
    if (m_folder->hasSummary()) {  // else it was killed before it had written its results
        const Result<RunFiles> whole = readRunFolder(folder);
        if (whole && !whole->records.empty() && isOver(whole->records.back().metrics)) {
            return error(GOSSIP_TEXT("The run in %1 is finished; to let it go on, raise a stop limit"), {folder});
        }
    }
    if (Result<void> opened = m_folder->goOn(checkpoint.marks(), m_setup.scenario); !opened) {
        return opened;
    }
    Result<RunFiles> past = readRunFolder(folder);
    if (!past) {
        return past.error();
    }
    if (!past->records.empty()) {
        m_recorder.goOn(past->records.back());
    }
    m_feed.begin(std::move(past->records), std::move(past->events));
    return {};
}

std::optional<PcShare> Run::Impl::shareIn(const RunOptions& options)
{
    return options.part ? std::optional(options.part->share()) : std::nullopt;
}

void Run::Impl::begin(bool resumed)
{
    if (m_part) {
        m_part->attach({static_cast<LiveScheduler&>(*m_scheduler),
                        m_feed,
                        m_ledger,
                        {m_setup.effective, m_setup.net},
                        [this](const distributed::Order& order) { obey(order); }},
                       {m_savedOrders.begin(), m_savedOrders.end()});
    }
    m_conductor = std::jthread([this, resumed] { conduct(resumed); });
}

Run::Impl::~Impl()
{
    leave();
    if (m_conductor.joinable()) {
        m_conductor.join();
    }
    if (m_part) {
        m_part->detach();
    }
}

bool Run::Impl::hasReachedTarget() const
{
    return m_setup.scenario.stop.targetAccuracy > 0.0 && m_recorder.target().reached();
}

/// Whether a run that ended with this row has done all that the stop limits ask for.
bool Run::Impl::isOver(const MetricsRow& end) const
{
    constexpr double kRounding = 1e-9;  // epochs are a quotient
    const StopSpec& stop = m_setup.scenario.stop;
    return hasReachedTarget() || (stop.steps > 0 && end.steps >= stop.steps) ||
           (stop.seconds > 0.0 && end.timeS >= stop.seconds) ||
           (stop.epochs > 0.0 && end.epochs >= stop.epochs * (1.0 - kRounding));
}

Result<void> Run::Impl::writeEvents()
{
    Result<void> written;
    for (const Event& event : m_feed.takeUnwrittenEvents()) {
        if (m_folder) {  // after a failure, too: the log tells on
            written = m_folder->append(event);
        }
    }
    return m_folder && written ? m_folder->append(m_feed.takeTimeline()) : written;
}

Result<void> Run::Impl::saveState()
{
    Result<void> saved = m_checkpointer.finish();
    if (!m_folder || !m_keepsState || !saved) {
        return saved;
    }
    std::string state;
    const auto orders = m_part ? m_part->ordersInState() : std::set<std::uint64_t>();  // not under the scheduler's lock
    m_scheduler->hold([&] {
        saved = writeEvents();
        state = m_checkpointer.take([&](StateWriter& out) {
            m_scheduler->save(out);
            m_recorder.save(out);
            m_feed.save(out);
            saveFaults(out, timeline());
            if (m_part) {
                transport::put(out, orders);
            }
        });
    });
    if (m_part && m_part->ordersInState() != orders) {
        return saved;  // whether the newest is in this state nobody knows; the one before stays
    }
    return saved ? m_checkpointer.write(std::move(state)) : saved;
}

void Run::Impl::conduct(bool resumed)
{
    if (m_part) {
        m_part->join();
    }
    if (!resumed) {
        logRun("started",
               "protocol=" + m_setup.scenario.protocol.id + ";seed=" + std::to_string(m_setup.scenario.seed));
        m_recorder.recordStart();
    }
    m_scheduler->start();
    if (hasReachedTarget()) {  // it was killed while it ended
        order(distributed::Flow::reached);
    }
    // A simulated run's newest state is of before its step limit changed anything: with a higher one it goes on as if
    // it had been so from the beginning.
    bool limited = false;
    Result<void> recorded;
    while (recorded && !m_scheduler->ended()) {
        m_scheduler->advance(std::min(m_recorder.nextS(), keepToHorizon()));
        recorded = m_recorder.poll();
        if (hasReachedTarget()) {
            order(distributed::Flow::reached);
        }
        if (recorded) {
            recorded = writeEvents();
        }
        const bool lastSteps = m_scheduler->waitsForCaller() && m_cluster.isInLastSteps();
        if (recorded && !limited && (lastSteps || m_checkpointer.isDue()) && m_recorder.isSettled()) {
            recorded = saveState();
            limited = lastSteps;
        }
    }
    m_scheduler->requestStop();
    while (!m_scheduler->ended()) {
        m_scheduler->advance(m_recorder.nextS());
    }
    m_scheduler->pause();  // the end is one instant, however long the last evaluations take
    if (m_part) {
        m_part->settle();
    }
    m_recorder.settle();
    if (recorded && m_recorder.written() && !limited) {
        recorded = saveState();  // before the last record: what goes on from here has never stopped
    }
    conclude(recorded);
}

/// Lets whoever waits in goUntil() know how far the run is; a simulated clock waits at the horizon. \return the horizon
double Run::Impl::keepToHorizon()
{
    const Lock lock(m_mutex);
    m_settledS = m_scheduler->now();
    m_changed.notifyAll();
    while (m_settledS >= m_horizonS && m_scheduler->waitsForCaller() && m_scheduler->end() == ClusterEnd::none) {
        m_changed.wait(m_mutex);
    }
    return m_horizonS;
}

void Run::Impl::leave()
{
    const Lock lock(m_mutex);
    m_stopWanted = true;
    m_scheduler->requestStop();
    m_changed.notifyAll();
}

std::uint64_t Run::Impl::order(distributed::Instruction what)
{
    if (m_part) {
        return m_part->order(std::move(what));
    }
    const std::uint64_t number = ++m_commands;
    obey({number, 0.0, std::move(what)});
    return number;
}

void Run::Impl::obey(const distributed::Order& order)
{
    if (const Wish* wish = std::get_if<Wish>(&order.what)) {
        const Fault* fault = std::get_if<Fault>(wish);
        const std::optional<Fault> fitted = fault ? m_cluster.disturbances()->fitted(*fault) : std::nullopt;
        if (fitted || !fault) {
            m_scheduler->post({fitted ? *fitted : *wish, order.id, m_part ? std::optional(order.atS) : std::nullopt});
        }
    } else if (const auto* flow = std::get_if<distributed::Flow>(&order.what)) {
        obey(*flow);
    } else {
        setTimeline(std::get<std::vector<Fault>>(order.what));
    }
}

void Run::Impl::obey(distributed::Flow flow)
{
    using distributed::Flow;
    switch (flow) {
    case Flow::pause:
        m_scheduler->pause();
        return logRun("paused");
    case Flow::resume:
        logRun("resumed");
        return m_scheduler->resume();
    case Flow::step:
        logRun("step");
        return m_scheduler->singleStep();
    case Flow::stop:
        return leave();
    case Flow::reached:
        return m_scheduler->requestStop();
    }
}

void Run::Impl::logRun(const std::string& kind, const std::string& detail)
{
    m_feed.onEvent({m_scheduler->now(), kind, "run", detail});
}

std::vector<Fault> Run::Impl::timeline() const
{
    const Lock lock(m_timelineMutex);
    return m_timeline;
}

void Run::Impl::setTimeline(std::vector<Fault> faults)
{
    m_scheduler->setTimeline(fittedTo(faults, m_setup.effective));
    logRun("replanned");
    const Lock lock(m_timelineMutex);
    m_timeline = std::move(faults);
}

RunState Run::Impl::stateNow() const
{
    const Lock lock(m_mutex);
    if (m_hasEnded) {
        return m_summary.outcome;
    }
    if (m_scheduler->end() != ClusterEnd::none) {
        return RunState::stopping;
    }
    if (m_scheduler->isPaused()) {
        return RunState::paused;
    }
    return m_scheduler->isStalled() ? RunState::stalled : RunState::running;
}

}  // namespace gossip
