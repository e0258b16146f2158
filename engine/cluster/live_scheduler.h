// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/agenda.h"
#include "cluster/run_clock.h"
#include "cluster/scheduler.h"

#include <gossip/mutex.h>

#include <tbb/global_control.h>
#include <tbb/task_arena.h>

#include <deque>
#include <functional>
#include <thread>
#include <variant>

namespace gossip {

class ThreadSetup;

/// Runs its cluster in real time: ready workers share TBB threads first come first served, other jobs take turns with
/// them, a control thread keeps what happens later (paced steps, messages on their way, the timeline).
class LiveScheduler : public Scheduler {
public:
    LiveScheduler(const ClusterSetup& setup, std::shared_ptr<const nn::Net> net, const SchedulerOptions& options);
    ~LiveScheduler() override;

    void start() override;
    void pause() override;
    void resume() override;
    void singleStep() override;
    void requestStop() override;
    void post(Command command) override;
    void setTimeline(const std::vector<Fault>& faults) override;
    void setPace(double) override {}  // real time
    void enqueue(Job job) override;
    void advance(double untilS) override;
    void work() override;

    void hold(const std::function<void()>& look) override;
    void save(StateWriter& out) const override;
    void visitMessages(const std::function<void(const ModelMessage&)>& visit) const override;

    [[nodiscard]] bool waitsForCaller() const override { return false; }
    [[nodiscard]] double now() const override { return m_clock.now(); }
    [[nodiscard]] int threads() const override { return m_options.threads; }
    [[nodiscard]] bool isPaused() const override;
    [[nodiscard]] ClusterEnd end() const override;
    [[nodiscard]] bool isStalled() const override;
    [[nodiscard]] bool ended() const override;
    /// Of paced workers, over the last seconds.
    [[nodiscard]] double paceShare() const override;

    // --- for the Transport, on a thread of its own ---

    /// Does something to the cluster, never during hold()'s look, and sends what comes of it.
    void intervene(const std::function<void(Outbox&)>& act);
    /// As hold(), but it waits for no gradient: while \p look runs, no parameter, weight or message moves. One at a
    /// time.
    void glimpse(const std::function<void()>& look);
    /// Sets the clock forward to that of other PCs; what was due meanwhile happens.
    void catchUp(double nowS);
    /// The clock stands, or goes on, without a pause of the run.
    void haltClock(bool halts);

private:
    enum class Mode { fresh, running, paused, stepping };
    enum class Seat { idle, waiting, running };  ///< of a worker: not scheduled, scheduled, on a thread

    struct Schedule {
        Seat seat = Seat::idle;
        double startedS = -1.0;  ///< its newest step's start; < 0: none yet
        double heldS = 0.0;      ///< from its newest step's end until it might go on
        /// Running mean from start to start, without being held: who waits for a slow one is not slow itself
        double intervalS = 0.0;
        double computeS = 0.0;  ///< its newest step's duration
        bool mayStep = false;   ///< its turn of a single step is still open
    };
    void mayStep(int worker) override;
    void sendAgain(ModelMessage message, double atS) override;
    void wake(const TimerTicket& ticket, double atS) override;
    void expectAnswer(const RejoinTicket& ticket, double untilS) override;

    void finishInstant() REQUIRES(m_mutex);
    void goOn(Mode mode) REQUIRES(m_mutex);
    [[nodiscard]] bool stands() const REQUIRES(m_mutex) { return m_mode == Mode::fresh || m_mode == Mode::paused; }
    void control(const std::stop_token& stop);
    bool happenNext() REQUIRES(m_mutex);
    void happen(const SimEvent& entry);
    /// Calls \p use with the agenda under the lock; who waits for what is due next looks again. \return its result
    template <class Use>
    auto withAgenda(const Use& use);
    void enqueueTask();
    void runNextJob();
    void tick(int worker);
    float compute(const StepTicket& ticket);
    void dispatch(Outbox& outbox);
    void schedule(int worker) REQUIRES(m_mutex);
    void scheduleSleepers() REQUIRES(m_mutex);
    void scheduleAll() REQUIRES(m_mutex);
    void makeReady(int worker) REQUIRES(m_mutex);
    [[nodiscard]] double leastInterval(int worker) const REQUIRES(m_mutex);
    [[nodiscard]] bool nobodyGoesOn() const REQUIRES(m_mutex);
    void checkEnd() REQUIRES(m_mutex);
    void closeStepIfDone() REQUIRES(m_mutex);
    [[nodiscard]] Ticks nowTicks() const { return toTicks(m_clock.now()); }
    bool mayStart(int worker);
    nn::Slot* slotOfThisThread();

    const double m_stepS;
    const bool m_isShared;  ///< with other PCs: disturbances keep their planned times, however late they act here
    const SchedulerOptions m_options;
    std::shared_ptr<const nn::Net> m_net;
    RunClock m_clock;

    mutable Mutex m_mutex;
    Condition m_wake;
    Mode m_mode GUARDED_BY(m_mutex) = Mode::fresh;
    ClusterEnd m_end GUARDED_BY(m_mutex) = ClusterEnd::none;
    std::vector<Schedule> m_schedules GUARDED_BY(m_mutex);
    Agenda m_agenda GUARDED_BY(m_mutex);
    std::deque<Command> m_commands GUARDED_BY(m_mutex);
    std::deque<std::variant<int, Job>> m_ready GUARDED_BY(m_mutex);
    int m_running GUARDED_BY(m_mutex) = 0;    ///< steps in flight
    int m_computing GUARDED_BY(m_mutex) = 0;  ///< of those, at their gradient
    bool m_glimpsing GUARDED_BY(m_mutex) = false;
    int m_intervening GUARDED_BY(m_mutex) = 0;
    bool m_holding GUARDED_BY(m_mutex) = false;    ///< no further step starts for a moment
    bool m_happening GUARDED_BY(m_mutex) = false;  ///< the control thread is at work outside the lock

    std::vector<std::unique_ptr<nn::Slot>> m_slots;  // each used by one arena thread only
    tbb::global_control m_parallelism;
    tbb::task_arena m_arena;
    std::unique_ptr<ThreadSetup> m_threadSetup;
    std::atomic<int> m_jobsQueued{0};  // tasks in the arena that will call runNextJob()
    std::jthread m_control;            // last: joined before anything above dies
};

}  // namespace gossip
