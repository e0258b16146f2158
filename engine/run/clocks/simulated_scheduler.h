// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/run/clocks/event_calendar.h"
#include "engine/run/clocks/scheduler.h"
#include "engine/run/clocks/step_pool.h"

#include <atomic>
#include <chrono>
#include <deque>
#include <vector>

namespace gossip {

/// Runs a worker group as a discrete-event simulation in virtual time. A step takes step_ms ÷ speed × the slowdown
/// factor, with log-normal jitter of mean 1, and Network determines message delays. Gradients are really computed, in
/// parallel, while a single thread applies the events in (time, sequence) order. The result is deterministic: it does
/// not depend on the thread count, system load, pace or observers.
///
/// A command takes effect one nanosecond after all past events and before all future ones, so a scenario with the same
/// fault on its timeline at that time gives an identical run.
class SimulatedScheduler : public Scheduler {
public:
    SimulatedScheduler(const GroupSetup& setup, std::shared_ptr<const nn::Net> net, const SchedulerOptions& options);

    void start() override;
    void pause() override;
    void resume() override;
    void requestStop() override;
    void post(PostedInterventionCommand command) override;
    void setPace(double timesRealTime) override;
    void enqueue(Job job) override { m_pool.enqueue(std::move(job)); }
    void advance(double untilS) override;
    void runPendingWork() override { m_pool.runPendingWork(); }
    void waitUntilIdle() override { m_pool.waitUntilIdle(); }
    void runQuiesced(const std::function<void()>& callback) override;
    void serialize(Archive& archive) override;
    void visitMessages(const std::function<void(const RoutedMessage&)>& visit) const override;

    [[nodiscard]] bool isCallerDriven() const override { return true; }
    [[nodiscard]] double now() const override { return toSeconds(m_now.load()); }
    [[nodiscard]] int threads() const override { return m_pool.threads(); }
    [[nodiscard]] bool isPaused() const override;
    [[nodiscard]] EndReason endReason() const override;
    /// Also asks the workers, because m_stalled is updated only between instants and may be out of date.
    [[nodiscard]] bool isStalled() const override { return m_stalled && !m_group.anyWorkerCanStep(); }
    [[nodiscard]] bool ended() const override { return endReason() != EndReason::none; }
    /// Returns the future events. Call only between calls of advance().
    [[nodiscard]] const EventCalendar& calendar() const { return m_calendar; }

private:
    enum class Mode { fresh, running, paused };
    /// A worker is `starting` while its EventType::stepStart is in the calendar.
    enum class WorkerPhase : std::uint8_t { idle, starting, stepping };
    using Steady = std::chrono::steady_clock;
    static constexpr std::chrono::milliseconds kTimeSlice{10};  ///< advance() returns after this much real time.

    struct WorkerSchedule {
        WorkerPhase phase = WorkerPhase::idle;
        /// Identifies the latest step, so that the end event of a dropped step is ignored.
        std::uint32_t stepNumber = 0;
        Ticks stepEnd = 0;
        StepTicket ticket = {};
        double slowFactor = 1.0;  ///< Cached WorkerGroup::slowFactor().
        RandomStream jitter;
        /// Jitter factor of the next step's duration. It is drawn one step ahead, so that the processor can overlap it
        /// with other work.
        double jitterFactor = 1.0;
    };

    void onRunnable(int worker) override;
    void scheduleResend(RoutedMessage message, double atS) override;
    void scheduleTimer(const TimerTicket& ticket, double atS) override;
    void scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS) override;

    bool processNext(Ticks until);
    void applyNextCommand();
    bool checkEnd();
    bool mayAdvanceTime(Ticks next, Ticks until);
    void handleEvent(const SimEvent& entry);
    void startStep(int worker);
    void planStepEnd(WorkerSchedule& entry, double leftS);
    void endStep(int worker);
    void dropStep(int worker);
    void finishStep(int worker, float loss);
    void applyCommand(const PostedInterventionCommand& command);
    void flushOutbox();
    void schedule(int worker);
    void scheduleAll();
    void setTime(Ticks instant);
    /// Returns true if events of the current instant remain to be handled.
    [[nodiscard]] bool isMidInstant() const { return m_calendar.nextTime() <= m_now.load(std::memory_order_relaxed); }
    void drawJitter(WorkerSchedule& entry) const;
    void onInterventionsChanged();
    void updateSlowFactors();
    [[nodiscard]] EndReason currentEndReason() const;
    [[nodiscard]] bool cannotProgress() const;
    void pollRequests();
    bool keepsPace(Ticks goal);
    void waitForRequest(std::chrono::duration<double> timeout);
    void announceRequest() GOSSIP_REQUIRES(m_mutex);
    void serializeStep(Archive& archive, WorkerSchedule& entry);

    const double m_jitterSigma;
    const bool m_waitWhenStalled;
    const bool m_hasTimeLimit;
    const double m_stepS;  // Step duration of the fastest worker.
    StepPool m_pool;

    // Used only by the thread that calls advance().
    EventCalendar m_calendar;
    const UnlockedCalendarAccess m_withCalendar{m_calendar};
    std::vector<WorkerSchedule> m_schedules;
    Outbox m_outbox;
    std::deque<PostedInterventionCommand> m_pendingCommands;  // Applied between this instant and the next.
    bool m_clockStopped = true;
    // Asks checkEnd() for its full check, which takes linear time and otherwise runs only if the calendar is idle. It
    // is set by a loaded checkpoint, a change of faults, a dropped step, the step and time limits, and any request
    // during a stall. A completed step, a timer, a resend and a rejoin timeout set it if no worker can step afterward.
    bool m_mayHaveEnded = false;
    bool m_timeIsOver = false;
    bool m_inLastSteps = false;      // Set when advance() has returned at the start of the last steps.
    double m_paceNow = 0.0;          // This thread's copy of m_pace.
    Steady::time_point m_paceSince;  // Pacing measures from this real time, at which the virtual time was m_paceFrom.
    Ticks m_paceFrom = 0;
    std::atomic<bool> m_stalled{false};  // The result of cannotProgress() in the latest checkEnd().
    std::atomic<Ticks> m_now{0};         // Written only by the thread that calls advance().

    mutable Mutex m_mutex;
    ConditionVariable m_wake;
    Mode m_mode GOSSIP_GUARDED_BY(m_mutex) = Mode::fresh;
    EndReason m_end GOSSIP_GUARDED_BY(m_mutex) = EndReason::none;
    // True once the thread that calls advance() has seen that the clock is stopped.
    bool m_stopAcknowledged GOSSIP_GUARDED_BY(m_mutex) = false;
    double m_pace GOSSIP_GUARDED_BY(m_mutex) = 0.0;
    std::deque<PostedInterventionCommand> m_commands GOSSIP_GUARDED_BY(m_mutex);
    std::atomic<bool> m_hasRequests{true};  // Set whenever another thread changes a guarded field above.
};

}  // namespace gossip
