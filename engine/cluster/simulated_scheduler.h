// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/agenda.h"
#include "cluster/scheduler.h"
#include "cluster/step_pool.h"

#include <gossip/mutex.h>

#include <atomic>
#include <chrono>
#include <deque>
#include <optional>
#include <vector>

namespace gossip {

/// Runs its cluster in virtual time, event by event (engine/DESIGN.md, section 3). A step takes step_ms ÷ speed × the
/// fault's factor, with log-normal jitter of mean 1; messages take what the network says; gradients are really
/// computed, in parallel, while the events are applied by one thread in the order of (time, sequence). What happens
/// depends on nothing else: not on the number of threads, the machine's load, the pace or who watches.
///
/// A command acts a nanosecond after everything that has happened, before all that is to come, so that a scenario with
/// the same fault at that time on its timeline does the very same.
class SimulatedScheduler : public Scheduler {
public:
    SimulatedScheduler(const ClusterSetup& setup, std::shared_ptr<const nn::Net> net, const SchedulerOptions& options);

    void start() override;
    void pause() override;
    void resume() override;
    void singleStep() override;
    void requestStop() override;
    void post(Command command) override;
    void setTimeline(const std::vector<Fault>& faults) override;
    void setPace(double timesRealTime) override;
    void enqueue(Job job) override { m_pool.enqueue(std::move(job)); }
    void advance(double untilS) override;
    void work() override { m_pool.work(); }
    void hold(const std::function<void()>& look) override;
    void save(StateWriter& out) const override;
    void visitMessages(const std::function<void(const ModelMessage&)>& visit) const override;

    [[nodiscard]] bool waitsForCaller() const override { return true; }
    [[nodiscard]] double now() const override { return toSeconds(m_now.load()); }
    [[nodiscard]] int threads() const override { return m_pool.threads(); }
    [[nodiscard]] bool isPaused() const override;
    [[nodiscard]] ClusterEnd end() const override;
    [[nodiscard]] bool isStalled() const override { return m_stalled && !m_cluster.anyoneCanStep(); }
    [[nodiscard]] bool ended() const override { return end() != ClusterEnd::none; }
    [[nodiscard]] double paceShare() const override;
    /// What is to come. Only between two calls of advance().
    [[nodiscard]] const Agenda& agenda() const { return m_agenda; }

private:
    enum class Mode { fresh, running, paused, stepping };
    enum class Seat : std::uint8_t { idle, starting, stepping };
    using Steady = std::chrono::steady_clock;
    static constexpr std::chrono::milliseconds kLongestRest{10};  ///< advance() returns after so long

    /// A worker's turn in a single step: over, still to start, or its step is in flight.
    enum class Turn : std::uint8_t { none, open, underWay };

    struct Place {
        Seat seat = Seat::idle;
        Turn turn = Turn::none;
        std::uint32_t number = 0;  ///< of its newest step, so that the end of a dropped one is recognised
        StepTicket ticket = {};
        double slowFactor = 1.0;  ///< as it is and as it was slowed down
        RandomStream jitter;
        /// Of its next step. Drawn a step ahead, when the processor can work it out beside other things.
        double stretch = 1.0;
    };

    void mayStep(int worker) override;
    void sendAgain(ModelMessage message, double atS) override;
    void wake(const TimerTicket& ticket, double atS) override;
    void expectAnswer(const RejoinTicket& ticket, double untilS) override;

    bool goOn(Ticks until);
    bool endsNow();
    bool mayPass(Ticks next, Ticks until);
    void happen(const SimEvent& entry);
    void startStep(int worker);
    void endStep(int worker, bool dropped);
    void act(const Command& command);
    void dispatch();
    void schedule(int worker);
    void scheduleAll();
    void goTo(Ticks instant);
    [[nodiscard]] bool isMidInstant() const { return m_agenda.next() <= m_now.load(std::memory_order_relaxed); }
    void drawStretch(Place& place) const;
    void noteSpeeds();
    void fetchSoon(int node, bool isStep, Nearness nearness) const;
    [[nodiscard]] ClusterEnd endByNow() const;
    [[nodiscard]] bool nobodyGoesOn() const;
    void load(StateReader& in);
    void takeOrders();
    void takeTimeline();
    void beginTurns();
    [[nodiscard]] bool turnsAreOver() const;
    bool keepsPace(Ticks goal);
    void rest(std::chrono::duration<double> longest);

    const double m_jitterSigma;
    const bool m_waitWhenStalled;
    const double m_stepS;  // of the fastest worker
    StepPool m_pool;

    // The advancing thread's.
    Agenda m_agenda;
    const OwnAgenda m_withAgenda{m_agenda};
    std::vector<Place> m_places;
    Outbox m_outbox;
    std::deque<Command> m_waiting;  // commands that act between this instant and the next
    bool m_inTurns = false;         // since a single step: nobody starts without a turn
    bool m_stands = true;
    bool m_mayHaveEnded = false;
    bool m_timeIsOver = false;
    bool m_inLastSteps = false;  // and advance() has returned since
    double m_paceNow = 0.0;
    Steady::time_point m_paceSince;  // the pace is kept from here
    Ticks m_paceFrom = 0;
    std::atomic<bool> m_stalled{false};  // when it was last looked at
    std::atomic<Ticks> m_now{0};         // written by the advancing thread only

    mutable Mutex m_mutex;
    Condition m_wake;
    Mode m_mode GUARDED_BY(m_mutex) = Mode::fresh;
    ClusterEnd m_end GUARDED_BY(m_mutex) = ClusterEnd::none;
    bool m_atRest GUARDED_BY(m_mutex) = false;  // the advancing thread knows that the clock stands
    bool m_turnsAsked GUARDED_BY(m_mutex) = false;
    double m_pace GUARDED_BY(m_mutex) = 0.0;
    double m_paceShare GUARDED_BY(m_mutex) = 1.0;
    std::deque<Command> m_commands GUARDED_BY(m_mutex);
    std::optional<std::vector<Fault>> m_newTimeline GUARDED_BY(m_mutex);
    std::atomic<bool> m_orders{true};  // something of this has changed
};

}  // namespace gossip
