// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/simulated_scheduler.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace gossip {

namespace {

constexpr int kEventsPerClockCheck = 256;  ///< Events handled between two reads of the wall clock.
constexpr double kMaxPaceLagS = 0.25;      ///< Beyond this lag, pacing restarts instead of catching up.

}  // namespace

SimulatedScheduler::SimulatedScheduler(const GroupSetup& setup, std::shared_ptr<const nn::Net> net,
                                       const SchedulerOptions& options)
    : Scheduler(setup),
      m_jitterSigma(setup.scenario.workers.stepJitter),
      m_waitWhenStalled(options.waitWhenStalled),
      m_hasTimeLimit(setup.scenario.stop.seconds > 0.0),
      m_stepS(setup.scenario.workers.stepMs * 1e-3 / maxWorkerSpeed(setup.scenario.workers)),
      m_pool(m_group, std::move(net), options.threads),
      m_calendar(m_group)
{
    m_schedules.reserve(std::size_t(m_group.workers()));
    for (int worker = 0; worker < m_group.workers(); ++worker) {
        m_schedules.push_back(
            {.ticket = {worker, 0}, .jitter = {setup.scenario.seed, RandomPurpose::jitter, std::uint32_t(worker)}});
    }
    if (options.saved) {
        SimulatedScheduler::serialize(*options.saved);
        // Neither the end nor a stall is saved, and the checkpoint may have been taken at either.
        m_mayHaveEnded = true;
    } else if (options.resumePoint) {
        m_now = toTicks(options.resumePoint->nowS);
        m_group.resumeAt(*options.resumePoint);
        m_calendar.resumeAt(*options.resumePoint);
        m_mayHaveEnded = true;
    } else {
        m_calendar.addTimeline(setup.scenario.interventions);
    }
    for (WorkerSchedule& entry : m_schedules) {
        entry.slowFactor = m_group.slowFactor(entry.ticket.worker);
        drawJitter(entry);
    }
    if (m_hasTimeLimit) {
        m_calendar.addTimeLimit(setup.scenario.stop.seconds);
    }
    m_calendar.setNow(m_now);
}

// --- Events ---

void SimulatedScheduler::advance(double untilS)
{
    const Ticks until = toTicks(untilS);
    const auto deadline = Steady::now() + kTimeSlice;
    do {
        pollRequests();
        for (int i = 0; i < kEventsPerClockCheck; ++i) {
            if (m_hasRequests.load(std::memory_order_relaxed)) {
                break;
            }
            if (!processNext(until)) {
                return;
            }
        }
    } while (isMidInstant() || Steady::now() < deadline);
    // Whether the caller learns that the run ends at this instant must not depend on where the time slice has ended.
    if (m_pendingCommands.empty()) {
        checkEnd();
    }
}

/// Handles one event or one command.
/// \return False if there is nothing to do at the moment.
bool SimulatedScheduler::processNext(Ticks until)
{
    const Ticks next = m_calendar.nextTime();
    const bool isInstantOver = next > m_now.load(std::memory_order_relaxed);
    if (isInstantOver) {
        // A pending command may revive workers, so the end is judged only after all commands have been applied.
        if (m_pendingCommands.empty() && checkEnd()) {
            return false;
        }
        if (m_now.load(std::memory_order_relaxed) >= until) {
            return false;
        }
        // Return once before the step limit can have an effect, so that the caller can take the last checkpoint here;
        // see RunEngine::prepareCheckpoint().
        if (!m_inLastSteps && m_group.isInLastSteps()) {
            m_inLastSteps = true;
            return false;
        }
        if (!m_pendingCommands.empty()) {
            applyNextCommand();
            return true;
        }
        if (!mayAdvanceTime(next, until)) {
            return false;
        }
        setTime(std::min(next, until));
        if (next > until) {
            return false;
        }
    }
    handleEvent(m_calendar.pop());
    return true;
}

/// Applies the oldest pending command at an instant of its own, one tick after the current one.
void SimulatedScheduler::applyNextCommand()
{
    setTime(m_now.load() + 1);
    applyCommand(m_pendingCommands.front());
    m_pendingCommands.pop_front();
}

/// Records whether the run ends at the current instant, all of whose events have been handled, and returns true if so.
bool SimulatedScheduler::checkEnd()
{
    if (!m_mayHaveEnded && !m_calendar.isIdle()) {
        return false;
    }
    m_mayHaveEnded = false;
    m_stalled = cannotProgress();
    const EndReason end = currentEndReason();
    const Lock lock(m_mutex);
    if (m_end == EndReason::none) {
        m_end = end;
    }
    return m_end != EndReason::none;
}

/// Returns true if time may advance to \p next, or to \p until if that is earlier.
bool SimulatedScheduler::mayAdvanceTime(Ticks next, Ticks until)
{
    // While a user may still end a stall, time passes only if it follows the wall clock.
    const bool isStuck = m_calendar.isIdle() || m_stalled;
    if (m_clockStopped || (isStuck && m_waitWhenStalled && m_paceNow <= 0.0)) {
        waitForRequest(kTimeSlice);
        return false;
    }
    return keepsPace(std::min(next, until));
}

EndReason SimulatedScheduler::currentEndReason() const
{
    if (m_group.allDiverged()) {
        return EndReason::diverged;
    }
    if (m_group.reachedLimit()) {
        return EndReason::limit;
    }
    if (m_timeIsOver) {
        return EndReason::seconds;
    }
    // A stalled run with a time limit goes on until that limit, just as it does when a user may still end the stall.
    const bool givesUp = m_stalled && !m_waitWhenStalled && !m_hasTimeLimit;
    return givesUp ? EndReason::stalled : EndReason::none;
}

bool SimulatedScheduler::cannotProgress() const
{
    // An idle calendar proves nothing while the clock is stopped: a run gets its first step events only when
    // pollRequests() starts the clock.
    const bool hasRunOutOfEvents = m_calendar.isIdle() && !m_clockStopped;
    const bool isBlocked = hasRunOutOfEvents || (!m_group.anyWorkerCanStep() && !m_calendar.mayDeliverMessage());
    return isBlocked && !m_calendar.hasPendingInterventionEvents();
}

void SimulatedScheduler::setTime(Ticks instant)
{
    m_now.store(instant, std::memory_order_release);
    m_calendar.setNow(instant);
}

void SimulatedScheduler::handleEvent(const SimEvent& entry)
{
    switch (eventTypeOf(entry)) {
    case EventType::stepStart:
        startStep(int(entry.subject));
        break;
    case EventType::stepEnd:
        if (entry.detail == m_schedules[entry.subject].stepNumber) {
            endStep(int(entry.subject));
        }
        break;
    case EventType::timeline:
        applyCommand({m_calendar.takeTimelineIntervention()});
        break;
    case EventType::expiry:
        gossip::dispatch(entry, m_group, now(), m_outbox, m_withCalendar);
        onInterventionsChanged();
        break;
    case EventType::rejoinTimeout:
    case EventType::resend:
    case EventType::timer:
        gossip::dispatch(entry, m_group, now(), m_outbox, m_withCalendar);
        // These three kinds of event can recur forever, as a resend to a crashed worker does, so a stalled run might
        // never get an idle calendar. A downlink event or an arrival does not recur by itself, and needs no check: a
        // stall after it is found at the next of these events or changes of faults, or once the calendar is idle.
        if (!m_mayHaveEnded) {
            m_mayHaveEnded = !m_group.anyWorkerCanStep();
        }
        break;
    case EventType::timeLimit:
        m_timeIsOver = true;
        m_mayHaveEnded = true;
        break;
    default:
        gossip::dispatch(entry, m_group, now(), m_outbox, m_withCalendar);
    }
    flushOutbox();
}

void SimulatedScheduler::startStep(int worker)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    entry.phase = WorkerPhase::idle;
    const std::optional<StepTicket> ticket = m_group.beginStep(worker, now(), m_outbox);
    if (!ticket) {
        return;
    }
    entry.phase = WorkerPhase::stepping;
    entry.ticket.incarnation = ticket->incarnation;
    m_pool.add(*ticket);
    planStepEnd(entry, m_stepS * entry.slowFactor * entry.jitterFactor);
    drawJitter(entry);
}

/// Lets the step in progress end after \p leftS. An end that was planned for it earlier no longer matches.
void SimulatedScheduler::planStepEnd(WorkerSchedule& entry, double leftS)
{
    ++entry.stepNumber;
    entry.stepEnd = m_now.load() + std::max<Ticks>(1, toTicks(leftS));
    m_calendar.add(entry.stepEnd, EventType::stepEnd, std::uint32_t(entry.ticket.worker), entry.stepNumber);
}

/// Ends a step whose duration has passed.
void SimulatedScheduler::endStep(int worker)
{
    const float loss = m_pool.take(m_schedules[std::size_t(worker)].ticket);
    finishStep(worker, loss);
}

/// Ends a step early, because its worker has crashed or restarted.
void SimulatedScheduler::dropStep(int worker)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    ++entry.stepNumber;  // The step's end event is still in the calendar, and no longer matches.
    m_pool.drop(entry.ticket);
    finishStep(worker, 0.0F);
}

/// Passes the result of a step to the worker group, and arranges the worker's next step.
void SimulatedScheduler::finishStep(int worker, float loss)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    const bool stepped = m_group.finishStep(entry.ticket, loss, now(), m_outbox);
    entry.phase = WorkerPhase::idle;
    if (!stepped) {
        m_mayHaveEnded = true;
        // Workers start in the order in which they are scheduled. If this one has already restarted, it thus comes
        // first, and gets its own step back when the step limit leaves only that one.
        schedule(worker);
        scheduleAll();  // Any worker may now take over the dropped step.
        return;
    }
    if (!m_mayHaveEnded) {
        m_mayHaveEnded = m_group.reachedLimit() || !m_group.anyWorkerCanStep();
    }
    // Sending comes first, because a message without latency adds an event to this instant, which must precede the
    // worker's next step.
    flushOutbox();
    if (isMidInstant()) {
        schedule(worker);
    } else {
        startStep(worker);  // Its start event would be the very next one anyway.
    }
}

void SimulatedScheduler::applyCommand(const PostedInterventionCommand& command)
{
    apply(command, m_group, now(), m_outbox, m_withCalendar);
    onInterventionsChanged();
    flushOutbox();
}

void SimulatedScheduler::onInterventionsChanged()
{
    updateSlowFactors();
    // A crash or a restart takes effect immediately, so drop invalidated steps without waiting for their end.
    for (int worker = 0; worker < m_group.workers(); ++worker) {
        const WorkerSchedule& entry = m_schedules[std::size_t(worker)];
        if (entry.phase == WorkerPhase::stepping && !m_group.isCurrent(entry.ticket)) {
            dropStep(worker);
        }
    }
    m_mayHaveEnded = true;
}

void SimulatedScheduler::flushOutbox()
{
    for (RoutedMessage& message : m_outbox) {
        std::optional<Flight> flight = m_group.router().send(std::move(message), now());
        if (!flight) {
            continue;
        }
        const Ticks reach = toTicks(flight->departure.reachS);
        m_calendar.add(reach, EventType::downlink, std::move(*flight));
    }
    m_outbox.clear();
}

/// Lets an idle worker that can step start its next step at the end of the current instant.
/// The step thus sees all messages that arrive at this instant.
void SimulatedScheduler::schedule(int worker)
{
    WorkerSchedule& entry = m_schedules[std::size_t(worker)];
    if (entry.phase == WorkerPhase::idle && m_group.isRunnable(worker)) {
        entry.phase = WorkerPhase::starting;
        m_calendar.addLast(EventType::stepStart, std::uint32_t(worker));
    }
}

void SimulatedScheduler::scheduleAll()
{
    for (int worker = 0; worker < m_group.workers(); ++worker) {
        schedule(worker);
    }
}

/// The rest of a step in progress takes the new speed too. A busy spell would otherwise last as long as the step that
/// happens to begin in it.
void SimulatedScheduler::updateSlowFactors()
{
    for (WorkerSchedule& entry : m_schedules) {
        const double before = std::exchange(entry.slowFactor, m_group.slowFactor(entry.ticket.worker));
        const Ticks left = entry.stepEnd - m_now.load();
        if (entry.slowFactor != before && entry.phase == WorkerPhase::stepping && left > 0) {
            planStepEnd(entry, toSeconds(left) * entry.slowFactor / before);
        }
    }
}

/// Draws a log-normal factor with mean 1 for the duration of the next step.
void SimulatedScheduler::drawJitter(WorkerSchedule& entry) const
{
    if (m_jitterSigma > 0.0) {
        // The mean of exp(σZ) is exp(σ²/2), which the second term cancels.
        entry.jitterFactor = std::exp(m_jitterSigma * entry.jitter.normal() - 0.5 * m_jitterSigma * m_jitterSigma);
    }
}

// --- GroupDriver ---

void SimulatedScheduler::onRunnable(int worker)
{
    schedule(worker);
}

void SimulatedScheduler::scheduleResend(RoutedMessage message, double atS)
{
    m_calendar.add(toTicks(atS), EventType::resend, Flight{std::move(message), {}});
}

void SimulatedScheduler::scheduleTimer(const TimerTicket& ticket, double atS)
{
    m_calendar.add(toTicks(atS), ticket);
}

void SimulatedScheduler::scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS)
{
    m_calendar.add(toTicks(untilS), EventType::rejoinTimeout, std::uint32_t(ticket.replica), ticket.incarnation);
}

// --- Requests from other threads, and pacing ---

void SimulatedScheduler::start()
{
    const Lock lock(m_mutex);
    if (m_mode == Mode::fresh) {
        m_mode = Mode::running;
        m_stopAcknowledged = false;
        announceRequest();
    }
}

void SimulatedScheduler::pause()
{
    const Lock lock(m_mutex);
    m_mode = Mode::paused;
    announceRequest();
}

void SimulatedScheduler::resume()
{
    const Lock lock(m_mutex);
    m_mode = Mode::running;
    m_stopAcknowledged = false;
    announceRequest();
}

void SimulatedScheduler::requestStop()
{
    const Lock lock(m_mutex);
    if (m_end == EndReason::none) {
        m_end = EndReason::requested;
    }
    announceRequest();
}

void SimulatedScheduler::post(PostedInterventionCommand command)
{
    const Lock lock(m_mutex);
    m_commands.push_back(std::move(command));
    announceRequest();
}

void SimulatedScheduler::setPace(double timesRealTime)
{
    const Lock lock(m_mutex);
    m_pace = timesRealTime;
    announceRequest();
}

bool SimulatedScheduler::isPaused() const
{
    const Lock lock(m_mutex);
    return m_mode == Mode::paused && m_stopAcknowledged;
}

EndReason SimulatedScheduler::endReason() const
{
    const Lock lock(m_mutex);
    return m_end;
}

void SimulatedScheduler::announceRequest()
{
    m_hasRequests = true;
    m_wake.notifyAll();
}

/// Takes over what other threads have requested since the last call.
void SimulatedScheduler::pollRequests()
{
    if (!m_hasRequests.exchange(false)) {
        return;
    }
    const bool wasStopped = m_clockStopped;
    {
        const Lock lock(m_mutex);
        std::move(m_commands.begin(), m_commands.end(), std::back_inserter(m_pendingCommands));
        m_commands.clear();
        m_clockStopped = m_mode == Mode::paused || m_mode == Mode::fresh || m_end != EndReason::none;
        m_paceNow = m_pace;
    }
    // cannotProgress() depends on m_clockStopped and on the steps that are scheduled below. Both change here without an
    // event, so a stall that was found earlier has to be confirmed.
    if (m_stalled) {
        m_mayHaveEnded = true;
    }
    // Pacing starts anew, so that the run neither makes up for a pause nor applies a new pace to the time before it.
    m_paceSince = Steady::now();
    m_paceFrom = m_now.load();
    if (wasStopped && !m_clockStopped) {
        scheduleAll();
    }
}

/// Returns true if real time has caught up with \p goal. Otherwise moves the visible clock toward it and waits briefly.
bool SimulatedScheduler::keepsPace(Ticks goal)
{
    if (m_paceNow <= 0.0 || goal == EventCalendar::kNever) {
        return true;
    }
    const std::chrono::duration<double> passed = Steady::now() - m_paceSince;
    const double dueS = toSeconds(goal - m_paceFrom) / m_paceNow;
    const double lateS = passed.count() - dueS;
    if (lateS >= kMaxPaceLagS) {
        m_paceSince = Steady::now();
        m_paceFrom = goal;
    }
    if (lateS >= 0.0) {
        return true;
    }
    const Ticks pacedNow = m_paceFrom + toTicks(passed.count() * m_paceNow);
    // The clock stays a tick short of the goal, because the events there would otherwise be handled at once.
    setTime(std::max(m_now.load(), std::min(goal - 1, pacedNow)));
    const std::chrono::duration<double> untilDue(-lateS);
    waitForRequest(std::min<std::chrono::duration<double>>(kTimeSlice, untilDue));
    return false;
}

void SimulatedScheduler::waitForRequest(std::chrono::duration<double> timeout)
{
    const Lock lock(m_mutex);
    // A pause is acknowledged here and not in pollRequests(), because the rest of the current instant and the pending
    // commands are still handled after that.
    m_stopAcknowledged = m_clockStopped;
    if (!m_hasRequests) {
        m_wake.waitFor(m_mutex, timeout);
    }
}

// --- Checkpoints ---

void SimulatedScheduler::runQuiesced(const std::function<void()>& callback)
{
    m_pool.computeAll();  // advance() returns only between instants.
    callback();
}

void SimulatedScheduler::serialize(Archive& archive)
{
    archive(m_group);
    archive.section("virtual time");
    Ticks now = m_now;
    archive.bounded(now, 0, EventCalendar::kNever);
    if (archive.isLoading()) {
        m_now = now;
    }
    for (WorkerSchedule& entry : m_schedules) {
        serializeStep(archive, entry);
    }
    if (m_jitterSigma > 0.0) {
        for (WorkerSchedule& entry : m_schedules) {
            if (archive.isLoading()) {
                archive(entry.jitter);
            } else {
                RandomStream before = entry.jitter;  // The pre-drawn jitter factor is drawn again after loading.
                before.undoNormal();
                archive(before);
            }
        }
    }
    archive(m_calendar);
}

/// Saves or loads a worker's phase and the loss of its step in progress.
void SimulatedScheduler::serializeStep(Archive& archive, WorkerSchedule& entry)
{
    archive.enumeration(entry.phase, WorkerPhase::stepping);
    archive(entry.stepNumber, entry.ticket.incarnation);
    archive.bounded(entry.stepEnd, 0, EventCalendar::kNever);
    const bool isStepping = entry.phase == WorkerPhase::stepping;
    float loss = 0.0F;
    if (isStepping && !archive.isLoading()) {
        loss = m_pool.loss(entry.ticket);
    }
    archive.anyNumber(loss);
    if (isStepping && archive.isLoading()) {
        m_pool.restore(entry.ticket, loss);
    }
}

void SimulatedScheduler::visitMessages(const std::function<void(const RoutedMessage&)>& visit) const
{
    m_calendar.visitMessages([&visit](EventType, const RoutedMessage& message) { visit(message); });
}

}  // namespace gossip
