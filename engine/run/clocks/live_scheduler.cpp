// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/live_scheduler.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace gossip {

namespace {

constexpr double kSmoothing = 0.1;  // The weight of the newest interval in a worker's running mean.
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
    } else if (options.resumePoint) {
        m_clock.catchUp(options.resumePoint->nowS);
        m_group.resumeAt(*options.resumePoint);
        m_calendar.resumeAt(*options.resumePoint);
    } else {
        m_calendar.addTimeline(setup.scenario.interventions);
    }
    if (setup.scenario.stop.seconds > 0.0) {
        m_calendar.addTimeLimit(setup.scenario.stop.seconds);
    }
    m_control = std::jthread([this](const std::stop_token& stop) { controlLoop(stop); });
}

LiveScheduler::~LiveScheduler()
{
    // The order matters: requestStop() wakes the control thread, which must then find its stop token set.
    m_control.request_stop();
    requestStop();
}

void LiveScheduler::attempt(const auto& action)
{
    if (!m_executor.attempt(action)) {
        requestStop();
    }
}

// --- Commands ---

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
    m_wake.notifyAll();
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
    while (isClockStopped() && m_end == EndReason::none) {
        const bool hasEventsLeft = m_handlingEvent || m_calendar.nextTime() <= nowTicks();
        if (!hasEventsLeft) {
            return;
        }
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

void LiveScheduler::post(PostedInterventionCommand command)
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
    if (stopped || isClockStopped()) {
        m_clock.stop();
    } else {
        m_clock.start();
    }
}

void LiveScheduler::allowStepsUpTo(std::uint64_t steps)
{
    const Lock lock(m_mutex);
    m_allowedSteps = steps;
    scheduleAll();
}

/// The scheduler's own threads do all the work, so this and runPendingWork() only pass on their exceptions and set how
/// often the caller polls.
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

void LiveScheduler::runUnlocked(const auto& action)
{
    m_handlingEvent = true;
    {
        const ScopedUnlock meanwhile(m_mutex);
        attempt(action);
    }
    m_handlingEvent = false;
}

void LiveScheduler::controlLoop(const std::stop_token& stop)
{
    const Lock lock(m_mutex);
    while (!stop.stop_requested()) {
        const bool didWork = !m_frozen && processNext();
        checkEnd();
        if (!mayStartSteps() && m_computing > 0) {
            reschedulePacedWorkers();  // A pause, a checkpoint and the end do not wait for the pace of a step.
        }
        // In these two states, runQuiesced() or finishInstant() may be waiting for this thread to finish its work.
        if (m_quiescing || isClockStopped()) {
            m_wake.notifyAll();
        }
        if (!didWork) {
            double waitS = kMaxWaitS;
            if (!isClockStopped()) {
                waitS = std::min(toSeconds(m_calendar.nextTime() - nowTicks()), kMaxWaitS);
            }
            m_wake.waitFor(m_mutex, std::chrono::duration<double>(waitS));
        }
    }
}

/// Handles the next command or, if there is none, the earliest due event. Commands take priority so that a backlog of
/// messages cannot delay them.
/// \return False if there was nothing to do.
bool LiveScheduler::processNext()
{
    // Once all workers have diverged, reviving one would make it look healthy in the result, although it never steps
    // again. After any other end, faults still apply, because the final averaging must know which workers are left.
    const bool hasFailed = m_end == EndReason::diverged;
    if (hasFailed) {
        m_commands.clear();
    }
    if (!m_commands.empty() && isCommandDue(m_commands.front())) {
        const PostedInterventionCommand command = std::move(m_commands.front());
        m_commands.pop_front();
        runUnlocked([&] { applyCommand(command); });
        reschedulePacedWorkers();
        return true;
    }
    if (m_calendar.nextTime() > nowTicks()) {
        return false;
    }
    const SimEvent entry = m_calendar.pop();
    if (hasFailed && eventTypeOf(entry) == EventType::timeline) {
        return true;
    }
    runUnlocked([&] { handleEvent(entry); });
    if (changesInterventions(entry)) {
        reschedulePacedWorkers();
    }
    return true;
}

/// A command with a time waits for the events that are due up to that time, so that all processes keep the same order.
bool LiveScheduler::isCommandDue(const PostedInterventionCommand& command) const
{
    if (!command.atS) {
        return true;
    }
    return m_calendar.nextTime() > std::min(nowTicks(), toTicks(*command.atS));
}

void LiveScheduler::applyCommand(const PostedInterventionCommand& command)
{
    Outbox outbox;
    const double atS = command.atS.value_or(m_clock.now());
    apply(command, m_group, atS, outbox, [this](const auto& use) { return withCalendar(use); });
    flushOutbox(outbox);
}

void LiveScheduler::handleEvent(const SimEvent& entry)
{
    if (eventTypeOf(entry) == EventType::stepDue) {
        const Lock lock(m_mutex);
        makeReady(int(entry.subject));
    } else if (eventTypeOf(entry) == EventType::timeLimit) {
        const Lock lock(m_mutex);
        if (m_end == EndReason::none) {
            m_end = EndReason::seconds;
        }
    } else {
        Outbox outbox;
        const bool keepsPlannedTime = m_isDistributed && changesInterventions(entry);
        const double atS = keepsPlannedTime ? toSeconds(entry.time) : m_clock.now();
        gossip::dispatch(entry, m_group, atS, outbox, [this](const auto& use) { return withCalendar(use); });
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
    // Unlike the simulated clock, this one ends a stalled run even if it has a time limit, because waiting would cost
    // real time. Recorder::finish() then dates the last record at that limit.
    if (m_end == EndReason::none && m_mode == Mode::running && !m_options.waitWhenStalled && cannotProgress()) {
        m_end = EndReason::stalled;
    }
}

bool LiveScheduler::cannotProgress() const
{
    // An event or a step in progress may hold messages that are not in the calendar yet.
    return !m_handlingEvent && m_running == 0 && !m_group.anyWorkerCanStep() && !m_calendar.mayDeliverMessage() &&
           !m_calendar.hasPendingInterventionEvents();
}

bool LiveScheduler::isStalled() const
{
    const Lock lock(m_mutex);
    return cannotProgress();
}

// --- Pool threads: scheduling, steps and other jobs ---

/// Queues the next step of an idle worker that can step: at once if it is due, and otherwise in the calendar.
void LiveScheduler::schedule(int worker)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    if (entry.phase != WorkerPhase::idle || !mayStartSteps() || !m_group.isRunnable(worker)) {
        return;
    }
    if (m_group.stepsOf(worker) >= m_allowedSteps) {
        return;
    }
    entry.phase = WorkerPhase::waiting;
    double dueS = 0.0;
    if (entry.startedS) {
        // Only the first call after a step measures the suspension. A later one, as from reschedulePacedWorkers(),
        // would count the wait for the paced start too, and so delay the step further.
        if (!entry.suspendedS) {
            entry.suspendedS = m_clock.now() - entry.endedS;
        }
        // A paced step that has ended early, as for a checkpoint, is followed by the rest of its time. That stands for
        // work which cannot be done while the worker waits, so the two times add up.
        dueS = *entry.startedS + *entry.suspendedS + minStepInterval(worker);
    }
    if (dueS > m_clock.now()) {
        m_calendar.add(toTicks(dueS), EventType::stepDue, std::uint32_t(worker));
        m_wake.notifyAll();
    } else {
        makeReady(worker);
    }
}

/// Reschedules the workers that are waiting for the start or the end of a step, because either may be due earlier now.
void LiveScheduler::reschedulePacedWorkers()
{
    for (const int worker : m_calendar.takeStepsDue()) {
        WorkerSchedule& entry = m_schedules[std::size_t(worker)];
        if (!entry.computed) {
            entry.phase = WorkerPhase::idle;
            schedule(worker);
        } else if (!tryHoldBack(worker)) {
            makeReady(worker);
        }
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

/// Returns the shortest time between two step starts of the worker, given its speed and any slowdown [s].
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
        const WorkerSchedule& entry = m_schedules[std::size_t(other)];
        const bool isActive = entry.intervalS > 0.0 && entry.phase != WorkerPhase::idle;
        if (isActive && m_group.slowFactor(other) <= 1.0) {
            sum += entry.intervalS;
            ++count;
        }
    }
    const WorkerSchedule& own = m_schedules[std::size_t(worker)];
    const double ownS = own.computeS + own.finishS;
    const double fullSpeedS = count > 0 ? sum / count : ownS;
    return factor * std::max(m_stepS, fullSpeedS);
}

void LiveScheduler::runNextJob()
{
    const Lock lock(m_mutex);
    std::variant<int, Job> next = std::move(m_ready.front());
    m_ready.pop_front();
    const int* worker = std::get_if<int>(&next);
    if (worker == nullptr) {
        const ScopedUnlock meanwhile(m_mutex);
        // Taking the job out ensures that its captures are destroyed before the lock is acquired again.
        const Job job = std::exchange(std::get<Job>(next), nullptr);
        job(m_slots.at(Executor::threadIndex()));
    } else if (m_schedules[std::size_t(*worker)].computed) {
        finishStep(*worker);
    } else {
        runStep(*worker);
    }
}

bool LiveScheduler::tryStartStep(int worker)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    // The run may have been paused, quiesced or ended since this step was queued. If it continues, scheduleAll() picks
    // up the idle worker again.
    if (!mayStartSteps()) {
        entry.phase = WorkerPhase::idle;
        return false;
    }
    entry.phase = WorkerPhase::running;
    ++m_running;
    const double nowS = m_clock.now();
    if (entry.startedS) {
        const double intervalS = nowS - *entry.startedS - *entry.suspendedS;
        if (entry.intervalS > 0.0) {
            entry.intervalS += kSmoothing * (intervalS - entry.intervalS);
        } else {
            entry.intervalS = intervalS;
        }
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
    std::optional<StepTicket> ticket;
    {
        const ScopedUnlock meanwhile(m_mutex);
        attempt([&] {
            Outbox outbox;
            ticket = m_group.beginStep(worker, m_clock.now(), outbox);
            flushOutbox(outbox);
        });
    }
    if (!ticket) {
        leaveStep(worker, false);
        return;
    }
    compute(*ticket);
    if (!tryHoldBack(worker)) {
        finishStep(worker);
    }
}

/// Sets WorkerSchedule::computed. The lock is released meanwhile.
void LiveScheduler::compute(const StepTicket& ticket)
{
    ++m_computing;
    std::optional<float> loss;
    {
        const ScopedUnlock meanwhile(m_mutex);
        attempt([&] { loss = m_group.computeStep(ticket, m_slots.at(Executor::threadIndex())); });
    }
    WorkerSchedule& entry = m_schedules[std::size_t(ticket.worker)];
    entry.computed = ComputedStep{ticket, loss};
    entry.computeS = m_clock.now() - *entry.startedS;
}

/// Puts the end of the worker's computed step into the calendar. Returns false if the step is to end at once instead.
bool LiveScheduler::tryHoldBack(int worker)
{
    const WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    const double dueS = *entry.startedS + minStepInterval(worker) - entry.finishS;
    if (dueS <= m_clock.now() || !mayStartSteps() || !m_group.isCurrent(entry.computed->ticket)) {
        return false;
    }
    m_calendar.add(toTicks(dueS), EventType::stepDue, std::uint32_t(worker));
    m_wake.notifyAll();
    return true;
}

/// Lets the worker's computed step update and send. The lock is released meanwhile.
void LiveScheduler::finishStep(int worker)
{
    // runFrozen() does not wait for steps that count as computing, so this one must not go on to change its parameters.
    while (m_frozen) {
        m_wake.wait(m_mutex);
    }
    --m_computing;
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    const ComputedStep step = *std::exchange(entry.computed, std::nullopt);
    const double begunS = m_clock.now();
    bool hasStepped = false;
    if (step.loss) {
        const ScopedUnlock meanwhile(m_mutex);
        attempt([&] {
            Outbox outbox;
            hasStepped = m_group.finishStep(step.ticket, *step.loss, m_clock.now(), outbox);
            flushOutbox(outbox);
        });
    }
    entry.finishS = m_clock.now() - begunS;
    leaveStep(worker, hasStepped);
    if (!hasStepped) {
        scheduleAll();  // Any worker may now take over the dropped step.
    }
}

/// Undoes tryStartStep(), and schedules the worker's next step.
void LiveScheduler::leaveStep(int worker, bool hasStepped)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    entry.endedS = m_clock.now();
    entry.phase = WorkerPhase::idle;
    --m_running;
    // This is needed even if no step was done: onRunnable() has had no effect while the phase was `running`, and the
    // worker may have resumed or rejoined meanwhile.
    schedule(worker);
    // The end of the last step in progress may end the run or release runQuiesced(), and a dropped step may mean that
    // all workers have diverged. Other steps skip the check and the notification.
    const bool wasLastStep = m_running == 0 && (m_quiescing || m_group.reachedLimit() || !m_group.anyWorkerCanStep());
    if (wasLastStep || !hasStepped) {
        checkEnd();
        m_wake.notifyAll();
    }
}

/// Sends the messages, and then the answers to those that were delivered at once.
void LiveScheduler::flushOutbox(Outbox& outbox)
{
    while (!outbox.empty()) {
        Outbox answers;
        for (RoutedMessage& message : outbox) {
            const double nowS = m_clock.now();
            if (std::optional<Flight> flight = m_group.router().send(std::move(message), nowS)) {
                advanceFlight(std::move(*flight), nowS, answers);
            }
        }
        outbox = std::move(answers);
    }
}

/// Takes a message that has just departed as far as it gets by \p nowS, and leaves the rest to the calendar.
void LiveScheduler::advanceFlight(Flight&& flight, double nowS, Outbox& answers)
{
    const auto postpone = [&](double atS, EventType type) {
        withCalendar([&](EventCalendar& calendar) { calendar.add(toTicks(atS), type, std::move(flight)); });
    };
    if (flight.departure.reachS > nowS) {
        postpone(flight.departure.reachS, EventType::downlink);
        return;
    }
    const double deliveredS = m_group.network().arrive(flight.message.from, flight.message.to, flight.departure);
    if (deliveredS > nowS) {
        postpone(deliveredS, EventType::arrival);
        return;
    }
    m_group.deliver(std::move(flight.message), nowS, answers);
}

// --- Checkpoints ---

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
