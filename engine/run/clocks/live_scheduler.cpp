// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/live_scheduler.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace gossip {

namespace {

constexpr double kSmoothing = 0.1;  // weight of the newest interval in a worker's running mean
constexpr double kMaxWaitS = std::chrono::duration<double>(RunClock::kMaxPollInterval).count();

}  // namespace

LiveScheduler::LiveScheduler(const GroupSetup& setup, std::shared_ptr<const nn::Net> net,
                             const SchedulerOptions& options)
    : Scheduler(setup),
      m_stepS(setup.scenario.workers.stepMs * 1e-3 / maxWorkerSpeed(setup.scenario.workers)),
      m_isDistributed(setup.scenario.clock == Clock::distributed),
      m_options(options),
      m_schedules(std::size_t(m_group.workers())),
      m_calendar(m_group),
      m_slots(std::move(net), options.threads),
      m_executor(options.threads)
{
    if (options.saved) {
        const Lock lock(m_mutex);
        LiveScheduler::serialize(*options.saved);
    } else {
        m_calendar.addTimeline(setup.scenario.faults);
    }
    if (setup.scenario.stop.seconds > 0.0) {
        m_calendar.addTimeLimit(setup.scenario.stop.seconds);
    }
    m_control = std::jthread([this](const std::stop_token& stop) { controlLoop(stop); });
}

LiveScheduler::~LiveScheduler()
{
    m_control.request_stop();
    requestStop();
}

void LiveScheduler::attempt(const auto& action)
{
    if (!m_executor.attempt(action)) {
        requestStop();
    }
}

// --- commands ---

void LiveScheduler::start()
{
    const Lock lock(m_mutex);
    if (m_mode == Mode::fresh) {
        finishInstant();
        if (m_mode == Mode::fresh) {  // No other thread has started or paused the run meanwhile.
            startRunning();
        }
    }
}

void LiveScheduler::pause()
{
    const Lock lock(m_mutex);
    m_mode = Mode::paused;
    m_clock.stop();
}

void LiveScheduler::resume()
{
    const Lock lock(m_mutex);
    finishInstant();
    startRunning();
}

/// Waits until the events due at the stopped clock's instant (above all, the start of the timeline) have been handled,
/// so that they precede any step.
void LiveScheduler::finishInstant()
{
    while (isClockStopped() && m_end == EndReason::none && (m_handlingEvent || m_calendar.nextTime() <= nowTicks())) {
        m_wake.wait(m_mutex);
    }
}

void LiveScheduler::startRunning()
{
    if (m_end != EndReason::none) {
        return;
    }
    m_mode = Mode::running;
    m_clock.start();
    reschedulePacedWorkers();
    scheduleAll();
    m_wake.notifyAll();
}

void LiveScheduler::requestStop()
{
    const Lock lock(m_mutex);
    if (m_end == EndReason::none) {
        m_end = EndReason::requested;
    }
    m_wake.notifyAll();
}

void LiveScheduler::post(PostedCommand command)
{
    const Lock lock(m_mutex);
    m_commands.push_back(std::move(command));
    m_wake.notifyAll();
}

void LiveScheduler::enqueue(Job job)
{
    {
        // Insert near the front, behind one step per thread, so that jobs alternate with steps however many workers
        // there are.
        const Lock lock(m_mutex);
        const std::size_t place = std::min(m_ready.size(), std::size_t(m_options.threads));
        m_ready.emplace(m_ready.begin() + std::ptrdiff_t(place), std::move(job));
    }
    m_executor.enqueue([this] { runNextJob(); });
}

void LiveScheduler::runOnGroup(const std::function<void(Outbox&)>& action)
{
    const Lock lock(m_mutex);
    ++m_externalActions;
    {
        const ScopedUnlock meanwhile(m_mutex);
        attempt([&] {
            Outbox outbox;
            action(outbox);
            flushOutbox(outbox);
        });
    }
    --m_externalActions;
    checkEnd();
    if (m_quiescing) {
        m_wake.notifyAll();
    }
}

void LiveScheduler::runFrozen(const std::function<void()>& callback)
{
    const Lock lock(m_mutex);
    m_frozen = true;
    while (m_running > m_computing || m_handlingEvent || m_externalActions > 0) {
        // Polls, because this is too rare to justify a notification from every step.
        m_wake.waitFor(m_mutex, std::chrono::microseconds(100));
    }
    // The lock keeps the workers still from here on. Thawing first ensures that an exception cannot leave them frozen.
    m_frozen = false;
    m_wake.notifyAll();
    callback();
}

void LiveScheduler::catchUp(double nowS)
{
    const Lock lock(m_mutex);
    m_clock.catchUp(nowS);
    m_wake.notifyAll();
}

void LiveScheduler::setClockStopped(bool stopped)
{
    const Lock lock(m_mutex);
    stopped || isClockStopped() ? m_clock.stop() : m_clock.start();
}

void LiveScheduler::advance(double)
{
    m_executor.throwIfFailed();
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
}

void LiveScheduler::runPendingWork()
{
    m_executor.throwIfFailed();
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
}

bool LiveScheduler::isPaused() const
{
    const Lock lock(m_mutex);
    return m_mode == Mode::paused && m_running == 0;
}

EndReason LiveScheduler::endReason() const
{
    const Lock lock(m_mutex);
    return m_end;
}

bool LiveScheduler::ended() const
{
    const Lock lock(m_mutex);
    return m_end != EndReason::none && m_running == 0;
}

// --- Control thread: timed events ---

template <class Use>
auto LiveScheduler::withCalendar(const Use& use)
{
    const Lock lock(m_mutex);
    m_wake.notifyAll();  // Woken threads cannot run until the lock is released.
    return use(m_calendar);
}

void LiveScheduler::controlLoop(const std::stop_token& stop)
{
    const Lock lock(m_mutex);
    while (!stop.stop_requested()) {
        const bool happened = !m_frozen && processNext();
        checkEnd();
        if (m_quiescing || isClockStopped()) {
            m_wake.notifyAll();
        }
        if (!happened) {
            const double waitS = isClockStopped() ? kMaxWaitS : toSeconds(m_calendar.nextTime() - nowTicks());
            m_wake.waitFor(m_mutex, std::chrono::duration<double>(std::min(waitS, kMaxWaitS)));
        }
    }
}

/// Handles the next command or, if there is none, the earliest due event. Commands take priority so that a backlog of
/// messages cannot delay them.
/// \return False if there was nothing to do.
bool LiveScheduler::processNext()
{
    const auto unlocked = [this](const auto& action) GOSSIP_REQUIRES(m_mutex) {
        m_handlingEvent = true;
        {
            const ScopedUnlock meanwhile(m_mutex);
            attempt(action);
        }
        m_handlingEvent = false;
    };
    const bool hasFailed = m_end == EndReason::diverged;  // A worker revived now would never step.
    if (hasFailed) {
        m_commands.clear();
    }
    const auto isNext = [this](const PostedCommand& command) GOSSIP_REQUIRES(m_mutex) {
        return !command.atS || m_calendar.nextTime() > std::min(nowTicks(), toTicks(*command.atS));
    };
    if (!m_commands.empty() && isNext(m_commands.front())) {
        const PostedCommand command = std::move(m_commands.front());
        m_commands.pop_front();
        unlocked([&] {
            Outbox outbox;
            apply(command, m_group, command.atS.value_or(m_clock.now()), outbox,
                  [this](const auto& use) { return withCalendar(use); });
            flushOutbox(outbox);
        });
        reschedulePacedWorkers();
        return true;
    }
    if (m_calendar.nextTime() <= nowTicks()) {
        const SimEvent entry = m_calendar.pop();
        if (hasFailed && EventType(entry.kind) == EventType::timeline) {
            return true;
        }
        unlocked([&] { handleEvent(entry); });
        if (EventType(entry.kind) == EventType::timeline || EventType(entry.kind) == EventType::expiry) {
            reschedulePacedWorkers();
        }
        return true;
    }
    return false;
}

void LiveScheduler::handleEvent(const SimEvent& entry)
{
    if (EventType(entry.kind) == EventType::stepDue) {
        const Lock lock(m_mutex);
        makeReady(int(entry.subject));
    } else if (EventType(entry.kind) == EventType::timeLimit) {
        const Lock lock(m_mutex);
        m_end = m_end == EndReason::none ? EndReason::seconds : m_end;
    } else {
        Outbox outbox;
        const bool asPlanned = m_isDistributed && (EventType(entry.kind) == EventType::timeline ||
                                                   EventType(entry.kind) == EventType::expiry);
        gossip::dispatch(entry, m_group, asPlanned ? toSeconds(entry.time) : m_clock.now(), outbox,
                         [this](const auto& use) { return withCalendar(use); });
        flushOutbox(outbox);
    }
}

// --- GroupDriver ---

void LiveScheduler::onRunnable(int worker)
{
    const Lock lock(m_mutex);
    schedule(worker);
}

void LiveScheduler::scheduleResend(RoutedMessage message, double atS)
{
    withCalendar([&](EventCalendar& calendar) {
        calendar.add(toTicks(atS), EventType::resend, Flight{std::move(message), {}});
    });
}

void LiveScheduler::scheduleTimer(const TimerTicket& ticket, double atS)
{
    withCalendar([&](EventCalendar& calendar) { calendar.add(toTicks(atS), ticket); });
}

void LiveScheduler::scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS)
{
    withCalendar([&](EventCalendar& calendar) {
        calendar.add(toTicks(untilS), EventType::rejoinTimeout, std::uint32_t(ticket.replica), ticket.incarnation);
    });
}

// --- End of the run ---

void LiveScheduler::checkEnd()
{
    if (m_end == EndReason::none && m_group.allDiverged()) {
        m_end = EndReason::diverged;
    }
    if (m_end == EndReason::none && m_group.reachedLimit()) {
        m_end = EndReason::limit;
    }
    if (m_end == EndReason::none && m_mode == Mode::running && !m_options.waitWhenStalled && cannotProgress()) {
        m_end = EndReason::stalled;
    }
}

bool LiveScheduler::cannotProgress() const
{
    return !m_handlingEvent && m_running == 0 && !m_group.anyWorkerCanStep() && !m_calendar.mayDeliverMessage() &&
           !m_calendar.hasPendingFaultEvents();
}

bool LiveScheduler::isStalled() const
{
    const Lock lock(m_mutex);
    return cannotProgress();
}

// --- Pool threads: scheduling, steps and other jobs ---

void LiveScheduler::schedule(int worker)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    if (entry.phase != WorkerPhase::idle || m_mode != Mode::running || m_quiescing || m_end != EndReason::none ||
        !m_group.isRunnable(worker)) {
        return;
    }
    entry.phase = WorkerPhase::waiting;
    // A paced step stands for work that cannot begin while the worker waits, so the two times add up.
    entry.suspendedS = entry.suspendedS.value_or(m_clock.now() - entry.startedS - entry.computeS);
    const double dueS = entry.startedS < 0.0 ? 0.0 : entry.startedS + *entry.suspendedS + minStepInterval(worker);
    if (dueS > m_clock.now()) {
        m_calendar.add(toTicks(dueS), EventType::stepDue, std::uint32_t(worker));
        m_wake.notifyAll();
    } else {
        makeReady(worker);
    }
}

/// Reschedules the workers that are waiting for their next step time. They may be due earlier now, because they were
/// sped up.
void LiveScheduler::reschedulePacedWorkers()
{
    for (const int worker : m_calendar.takeStepsDue()) {
        m_schedules[std::size_t(worker)].phase = WorkerPhase::idle;
        schedule(worker);
    }
}

void LiveScheduler::scheduleAll()
{
    for (int worker = 0; worker < m_group.workers(); ++worker) {
        schedule(worker);
    }
}

void LiveScheduler::makeReady(int worker)
{
    m_ready.emplace_back(worker);
    m_executor.enqueue([this] { runNextJob(); });
}

double LiveScheduler::minStepInterval(int worker) const
{
    const double factor = m_group.slowFactor(worker);
    if (factor <= 1.0) {
        return m_stepS;
    }
    // With more workers than cores, a fixed delay would have no visible effect, so slow down relative to the step
    // interval that the other workers actually achieve.
    double sum = 0.0;
    int count = 0;
    for (int other = 0; other < m_group.workers(); ++other) {
        const double intervalS = m_schedules[std::size_t(other)].intervalS;
        if (intervalS > 0.0 && m_schedules[std::size_t(other)].phase != WorkerPhase::idle &&
            m_group.slowFactor(other) <= 1.0) {
            sum += intervalS;
            ++count;
        }
    }
    const double ownS = m_schedules[std::size_t(worker)].computeS;
    return factor * std::max(m_stepS, count > 0 ? sum / count : ownS);
}

void LiveScheduler::runNextJob()
{
    const Lock lock(m_mutex);
    std::variant<int, Job> next = std::move(m_ready.front());
    m_ready.pop_front();
    const ScopedUnlock meanwhile(m_mutex);
    if (const int* worker = std::get_if<int>(&next)) {
        runStep(*worker);
    } else {
        std::exchange(std::get<Job>(next), nullptr)(m_slots.at(Executor::threadIndex()));
    }
}

bool LiveScheduler::tryStartStep(int worker)
{
    const Lock lock(m_mutex);
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    if (m_mode != Mode::running || m_quiescing || m_end != EndReason::none) {
        entry.phase = WorkerPhase::idle;
        return false;
    }
    entry.phase = WorkerPhase::running;
    ++m_running;
    const double nowS = m_clock.now();
    if (entry.startedS >= 0.0) {
        const double intervalS = nowS - entry.startedS - *entry.suspendedS;
        entry.intervalS =
            entry.intervalS > 0.0 ? entry.intervalS + kSmoothing * (intervalS - entry.intervalS) : intervalS;
    }
    entry.startedS = nowS;
    entry.suspendedS.reset();
    return true;
}

void LiveScheduler::runStep(int worker)
{
    if (!tryStartStep(worker)) {
        return;
    }
    bool stepped = false;
    std::optional<StepTicket> ticket;
    attempt([&] {
        Outbox outbox;
        ticket = m_group.beginStep(worker, m_clock.now(), outbox);
        flushOutbox(outbox);
        if (ticket) {
            const std::optional<float> loss = compute(*ticket);
            stepped = loss && m_group.finishStep(*ticket, *loss, m_clock.now(), outbox);
            flushOutbox(outbox);
        }
    });
    const Lock lock(m_mutex);
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    entry.computeS = m_clock.now() - entry.startedS;
    entry.phase = WorkerPhase::idle;
    --m_running;
    schedule(worker);
    if (ticket && !stepped) {
        scheduleAll();  // Any worker may now take over the dropped step.
    }
    const bool last = m_running == 0 && (m_quiescing || m_group.reachedLimit() || !m_group.anyWorkerCanStep());
    if (last || !stepped) {
        checkEnd();
        m_wake.notifyAll();
    }
}

/// Returns the loss, or nullopt if computing the gradient has thrown.
std::optional<float> LiveScheduler::compute(const StepTicket& ticket)
{
    const Lock lock(m_mutex);
    ++m_computing;
    std::optional<float> loss;
    {
        const ScopedUnlock meanwhile(m_mutex);
        attempt([&] { loss = m_group.computeStep(ticket, m_slots.at(Executor::threadIndex())); });
    }
    while (m_frozen) {
        m_wake.wait(m_mutex);
    }
    --m_computing;
    return loss;
}

void LiveScheduler::flushOutbox(Outbox& outbox)
{
    while (!outbox.empty()) {
        Outbox answers;
        for (RoutedMessage& message : outbox) {
            const double nowS = m_clock.now();
            std::optional<Flight> flight = m_group.router().send(std::move(message), nowS);
            if (!flight) {
                continue;
            }
            const double firstBitS = flight->departure.firstBitS;
            const auto [from, to] = std::pair(flight->message.from, flight->message.to);
            const double deliveredS =
                firstBitS <= nowS ? m_group.network().arrive(from, to, flight->departure) : firstBitS;
            if (deliveredS <= nowS) {
                m_group.deliver(std::move(flight->message), nowS, answers);
                continue;
            }
            const bool isThere = firstBitS <= nowS;
            withCalendar([&](EventCalendar& calendar) {
                calendar.add(toTicks(isThere ? deliveredS : firstBitS),
                             isThere ? EventType::arrival : EventType::firstBit, std::move(*flight));
            });
        }
        outbox = std::move(answers);
    }
}

// --- checkpoints ---

void LiveScheduler::runQuiesced(const std::function<void()>& callback)
{
    const Lock lock(m_mutex);
    m_quiescing = true;
    m_wake.notifyAll();
    while (m_running > 0 || m_handlingEvent || m_externalActions > 0 || !m_commands.empty()) {
        m_wake.wait(m_mutex);
    }
    m_executor.throwIfFailed();
    callback();
    m_quiescing = false;
    scheduleAll();
    m_wake.notifyAll();
}

void LiveScheduler::serialize(Archive& archive)
{
    m_mutex.assertHeld();  // Locked by runQuiesced() or the constructor.
    archive(m_group);
    archive.section("clock");
    double nowS = m_clock.now();
    archive.seconds(nowS);
    if (archive.isLoading()) {
        m_clock.catchUp(nowS);
    }
    archive(m_calendar);
}

void LiveScheduler::visitMessages(const std::function<void(const RoutedMessage&)>& visit) const
{
    m_mutex.assertHeld();  // Locked by runQuiesced() or runFrozen().
    m_calendar.visitMessages([&visit](EventType, const RoutedMessage& message) { visit(message); });
}

}  // namespace gossip
