// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/executor.h"
#include "engine/core/mutex.h"
#include "engine/run/clocks/event_calendar.h"
#include "engine/run/clocks/execution_slots.h"
#include "engine/run/clocks/run_clock.h"
#include "engine/run/clocks/scheduler.h"

#include <deque>
#include <functional>
#include <optional>
#include <thread>
#include <variant>
#include <vector>

namespace gossip {

/// Runs a worker group in real time. Ready workers share TBB threads first come, first served, and other jobs take
/// turns with them. A control thread handles timed events: paced steps, messages in flight and the timeline.
/// That thread belongs to this class, and is not the control thread of the Run, which calls advance().
///
/// A step is paced if its computation takes less than minStepInterval(). It then holds its gradient back, without a
/// thread, and updates and sends at the end of that interval, like a simulated step or one on a slower PC. Sending at
/// once would hide the network's delay from the protocols that never wait.
class LiveScheduler : public Scheduler {
public:
    LiveScheduler(const GroupSetup& setup, std::shared_ptr<const nn::Net> net, const SchedulerOptions& options);
    ~LiveScheduler() override;

    void start() override;
    void pause() override;
    void resume() override;
    void requestStop() override;
    void post(PostedInterventionCommand command) override;
    void setPace(double) override {}  // The live clock always runs in real time.
    void enqueue(Job job) override;
    void advance(double untilS) override;
    void runPendingWork() override;
    void waitUntilIdle() override { m_executor.wait(); }

    void runQuiesced(const std::function<void()>& callback) override;
    void serialize(Archive& archive) override;
    void visitMessages(const std::function<void(const RoutedMessage&)>& visit) const override;

    [[nodiscard]] bool isCallerDriven() const override { return false; }
    [[nodiscard]] double now() const override { return m_clock.now(); }
    [[nodiscard]] int threads() const override { return m_options.threads; }
    [[nodiscard]] bool isPaused() const override;
    [[nodiscard]] EndReason endReason() const override;
    [[nodiscard]] bool isStalled() const override;
    [[nodiscard]] bool ended() const override;

    // --- Called by the Transport on its own thread ---

    /// Runs \p action on the worker group and sends the resulting messages. The callback of runQuiesced() does not
    /// start while an action is running.
    void runOnGroup(const std::function<void(Outbox&)>& action);
    /// Like runQuiesced(), but does not wait for gradient computations. While \p callback runs, no parameter, weight or
    /// message changes. Only one call may be active at a time.
    void runFrozen(const std::function<void()>& callback);
    /// Advances the clock to that of the other processes. Events that became due in between are then handled.
    void catchUp(double nowS);
    /// Stops or restarts the clock without pausing the run.
    void setClockStopped(bool stopped);
    /// Makes each worker wait once it has done \p steps steps, until a later call allows more.
    void allowStepsUpTo(std::uint64_t steps);

private:
    enum class Mode { fresh, running, paused };
    enum class WorkerPhase { idle, waiting, running };  ///< Not scheduled, scheduled, or within a step.

    /// A step that has its gradient, and has yet to update and send.
    struct ComputedStep {
        StepTicket ticket;
        std::optional<float> loss;  ///< It is unset if the computation has thrown.
    };

    struct WorkerSchedule {
        WorkerPhase phase = WorkerPhase::idle;
        std::optional<double> startedS;  ///< Start of the latest step. It is unset before the first.
        double endedS = 0.0;             ///< End of the latest step.
        /// Time from the end of the latest step until the worker could continue. It is unset until then.
        std::optional<double> suspendedS;
        /// Running mean of the time between step starts. Suspension is excluded, so that waiting for a straggler does
        /// not make a worker look slow.
        double intervalS = 0.0;
        double computeS = 0.0;  ///< How long the latest step took to mix and to compute its gradient.
        double finishS = 0.0;   ///< How long the latest step took to update and send.
        std::optional<ComputedStep> computed;
    };
    void onRunnable(int worker) override;
    void scheduleResend(RoutedMessage message, double atS) override;
    void scheduleTimer(const TimerTicket& ticket, double atS) override;
    void scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS) override;

    void finishInstant() GOSSIP_REQUIRES(m_mutex);
    void startRunning() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool isClockStopped() const GOSSIP_REQUIRES(m_mutex)
    {
        return m_mode == Mode::fresh || m_mode == Mode::paused;
    }
    void controlLoop(const std::stop_token& stop);
    bool processNext() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool isCommandDue(const PostedInterventionCommand& command) const GOSSIP_REQUIRES(m_mutex);
    /// Runs \p action on the control thread with the lock released, and sets m_handlingEvent meanwhile.
    void runUnlocked(const auto& action) GOSSIP_REQUIRES(m_mutex);
    void applyCommand(const PostedInterventionCommand& command);
    void handleEvent(const SimEvent& entry);
    /// Calls \p use with the calendar under the lock, wakes the threads that wait for the next event, and returns the
    /// result of \p use.
    template <class Use>
    auto withCalendar(const Use& use);
    /// Runs \p action, and stops the run if it throws. Call it without the lock.
    void attempt(const auto& action);
    void runNextJob();
    void runStep(int worker) GOSSIP_REQUIRES(m_mutex);
    void compute(const StepTicket& ticket) GOSSIP_REQUIRES(m_mutex);
    bool tryHoldBack(int worker) GOSSIP_REQUIRES(m_mutex);
    void finishStep(int worker) GOSSIP_REQUIRES(m_mutex);
    void leaveStep(int worker, bool hasStepped) GOSSIP_REQUIRES(m_mutex);
    void flushOutbox(Outbox& outbox);
    void advanceFlight(Flight&& flight, double nowS, Outbox& answers);
    [[nodiscard]] bool mayStartSteps() const GOSSIP_REQUIRES(m_mutex)
    {
        return m_mode == Mode::running && !m_quiescing && m_end == EndReason::none;
    }
    void schedule(int worker) GOSSIP_REQUIRES(m_mutex);
    void reschedulePacedWorkers() GOSSIP_REQUIRES(m_mutex);
    void scheduleAll() GOSSIP_REQUIRES(m_mutex);
    void makeReady(int worker) GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] double minStepInterval(int worker) const GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] bool cannotProgress() const GOSSIP_REQUIRES(m_mutex);
    void checkEnd() GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] Ticks nowTicks() const { return toTicks(m_clock.now()); }
    bool tryStartStep(int worker) GOSSIP_REQUIRES(m_mutex);

    const double m_stepS;        ///< The shortest time between two step starts of a worker.
    const bool m_isDistributed;  ///< If true, faults keep their planned times, however late they are applied here.
    const SchedulerOptions m_options;
    RunClock m_clock;

    mutable Mutex m_mutex;
    ConditionVariable m_wake;
    Mode m_mode GOSSIP_GUARDED_BY(m_mutex) = Mode::fresh;
    EndReason m_end GOSSIP_GUARDED_BY(m_mutex) = EndReason::none;
    std::vector<WorkerSchedule> m_schedules GOSSIP_GUARDED_BY(m_mutex);
    std::uint64_t m_allowedSteps GOSSIP_GUARDED_BY(m_mutex) = std::numeric_limits<std::uint64_t>::max();
    EventCalendar m_calendar GOSSIP_GUARDED_BY(m_mutex);
    std::deque<PostedInterventionCommand> m_commands GOSSIP_GUARDED_BY(m_mutex);
    /// The workers (by number) and the jobs that wait for a thread.
    std::deque<std::variant<int, Job>> m_ready GOSSIP_GUARDED_BY(m_mutex);
    int m_running GOSSIP_GUARDED_BY(m_mutex) = 0;             ///< Number of steps in progress.
    int m_computing GOSSIP_GUARDED_BY(m_mutex) = 0;           ///< Number of those that compute or hold a gradient.
    bool m_frozen GOSSIP_GUARDED_BY(m_mutex) = false;         ///< While true, no event is handled and no step finishes.
    int m_externalActions GOSSIP_GUARDED_BY(m_mutex) = 0;     ///< Number of calls of runOnGroup() in progress.
    bool m_quiescing GOSSIP_GUARDED_BY(m_mutex) = false;      ///< While true, no new step starts.
    bool m_handlingEvent GOSSIP_GUARDED_BY(m_mutex) = false;  ///< True while the control thread works outside the lock.

    ExecutionSlots m_slots;
    Executor m_executor;
    std::jthread m_control;  // Declared last, so that it is joined before the other members are destroyed.
};

}  // namespace gossip
