// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/live_scheduler.h"

#include "cluster/ordered_task.h"
#include "cluster/thread_setup.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossip {

namespace {

constexpr double kSmoothing = 0.1;  // weight of the newest interval in a worker's running mean
constexpr double kLongestWaitS = std::chrono::duration<double>(RunClock::kLongestUnseen).count();

}  // namespace

LiveScheduler::LiveScheduler(const ClusterSetup& setup, std::shared_ptr<const nn::Net> net,
                             const SchedulerOptions& options)
    : Scheduler(setup),
      m_stepS(setup.scenario.workers.stepMs * 1e-3),
      m_isShared(setup.scenario.clock == Clock::distributed),
      m_options(options),
      m_net(std::move(net)),
      m_schedules(std::size_t(m_cluster.workers())),
      m_agenda(m_cluster),
      m_slots(std::size_t(options.threads) + 1),  // TBB numbers the places of a single thread 0 and 1
      // One more than the arena's threads: TBB keeps a place for this thread, which never works (enqueue only).
      m_parallelism(tbb::global_control::max_allowed_parallelism, std::size_t(options.threads) + 1),
      m_arena(options.threads, 0)
{
    m_threadSetup = std::make_unique<ThreadSetup>(m_arena);
    if (options.saved) {
        m_cluster.load(*options.saved);
        options.saved->section("clock");
        m_clock.catchUp(options.saved->number(0.0, kLongestS));
        m_agenda.load(*options.saved, m_cluster.arrays());
    } else {
        m_agenda.plan(setup.scenario.faults, Agenda::kBeforeAll);
    }
    if (setup.scenario.stop.seconds > 0.0) {
        m_agenda.addTimeLimit(setup.scenario.stop.seconds);
    }
    m_control = std::jthread([this](const std::stop_token& stop) { control(stop); });
}

LiveScheduler::~LiveScheduler()
{
    m_control.request_stop();
    requestStop();
    m_control.join();
    const Lock lock(m_mutex);
    m_ready.clear();  // the tasks already in the arena find nothing to do
    while (m_jobsQueued > 0) {
        m_wake.wait(m_mutex);
    }
}

// --- commands ---

void LiveScheduler::start()
{
    const Lock lock(m_mutex);
    if (m_mode == Mode::fresh) {
        finishInstant();
        if (m_mode == Mode::fresh) {  // nobody else has begun or paused meanwhile
            goOn(Mode::running);
        }
    }
}

void LiveScheduler::pause()
{
    const Lock lock(m_mutex);
    m_mode = Mode::paused;
    m_clock.halt();
}

void LiveScheduler::resume()
{
    const Lock lock(m_mutex);
    finishInstant();
    goOn(Mode::running);
}

void LiveScheduler::singleStep()
{
    const Lock lock(m_mutex);
    finishInstant();
    if (m_mode == Mode::stepping) {
        return;
    }
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        m_schedules[std::size_t(worker)].mayStep = m_cluster.isLiving(worker) && m_cluster.isHere(worker);
    }
    goOn(Mode::stepping);
}

/// What is due at the instant at which the clock stands (the timeline's beginning above all) happens before anybody
/// steps.
void LiveScheduler::finishInstant()
{
    while (stands() && m_end == ClusterEnd::none && (m_happening || m_agenda.next() <= nowTicks())) {
        m_wake.wait(m_mutex);
    }
}

void LiveScheduler::goOn(Mode mode)
{
    if (m_end != ClusterEnd::none) {
        return;
    }
    m_mode = mode;
    m_clock.run();
    scheduleSleepers();
    scheduleAll();
    m_wake.notifyAll();
}

void LiveScheduler::requestStop()
{
    const Lock lock(m_mutex);
    if (m_end == ClusterEnd::none) {
        m_end = ClusterEnd::requested;
    }
    m_wake.notifyAll();
}

void LiveScheduler::post(Command command)
{
    const Lock lock(m_mutex);
    m_commands.push_back(std::move(command));
    m_wake.notifyAll();
}

void LiveScheduler::setTimeline(const std::vector<Fault>& faults)
{
    const Lock lock(m_mutex);
    m_agenda.plan(faults, nowTicks());
    m_wake.notifyAll();
}

void LiveScheduler::enqueue(Job job)
{
    {
        // Near the front, behind one step a thread: such jobs take turns with steps, however many workers there are.
        const Lock lock(m_mutex);
        const std::size_t place = std::min(m_ready.size(), std::size_t(m_options.threads));
        m_ready.emplace(m_ready.begin() + std::ptrdiff_t(place), std::move(job));
    }
    enqueueTask();
}

void LiveScheduler::intervene(const std::function<void(Outbox&)>& act)
{
    const Lock lock(m_mutex);
    ++m_intervening;
    {
        const Unlock meanwhile(m_mutex);
        Outbox outbox;
        act(outbox);
        dispatch(outbox);
    }
    --m_intervening;
    checkEnd();
    if (m_holding) {
        m_wake.notifyAll();
    }
}

void LiveScheduler::glimpse(const std::function<void()>& look)
{
    const Lock lock(m_mutex);
    m_glimpsing = true;
    while (m_running > m_computing || m_happening || m_intervening > 0) {
        m_wake.waitFor(m_mutex, std::chrono::microseconds(100));  // too rare for every step to tell
    }
    look();
    m_glimpsing = false;
    m_wake.notifyAll();
}

void LiveScheduler::catchUp(double nowS)
{
    const Lock lock(m_mutex);
    m_clock.catchUp(nowS);
    m_wake.notifyAll();
}

void LiveScheduler::haltClock(bool halts)
{
    const Lock lock(m_mutex);
    halts || stands() ? m_clock.halt() : m_clock.run();
}

void LiveScheduler::advance(double)
{
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
}

void LiveScheduler::work()
{
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
}

bool LiveScheduler::isPaused() const
{
    const Lock lock(m_mutex);
    return m_mode == Mode::paused && m_running == 0;
}

ClusterEnd LiveScheduler::end() const
{
    const Lock lock(m_mutex);
    return m_end;
}

bool LiveScheduler::ended() const
{
    const Lock lock(m_mutex);
    return m_end != ClusterEnd::none && m_running == 0;
}

double LiveScheduler::paceShare() const
{
    const Lock lock(m_mutex);
    double sum = 0.0;
    int count = 0;
    for (int worker = 0; m_stepS > 0.0 && worker < m_cluster.workers(); ++worker) {
        const Schedule& entry = m_schedules[std::size_t(worker)];
        if (entry.intervalS > 0.0 && entry.seat != Seat::idle && m_cluster.slowFactor(worker) <= 1.0) {
            sum += std::min(1.0, m_stepS / entry.intervalS);
            ++count;
        }
    }
    return count > 0 ? sum / count : 1.0;
}

// --- the control thread: what happens later ---

template <class Use>
auto LiveScheduler::withAgenda(const Use& use)
{
    const Lock lock(m_mutex);
    m_wake.notifyAll();  // nobody looks before the lock is free
    return use(m_agenda);
}

void LiveScheduler::control(const std::stop_token& stop)
{
    const Lock lock(m_mutex);
    while (!stop.stop_requested()) {
        const bool happened = !m_glimpsing && happenNext();
        checkEnd();
        if (m_holding || stands()) {
            m_wake.notifyAll();
        }
        if (!happened) {
            const double waitS = stands() ? kLongestWaitS : toSeconds(m_agenda.next() - nowTicks());
            m_wake.waitFor(m_mutex, std::chrono::duration<double>(std::min(waitS, kLongestWaitS)));
        }
    }
}

/// A command, else what is due first: where messages come faster than they are delivered, commands do not wait for
/// them. \return whether there was anything
bool LiveScheduler::happenNext()
{
    const auto unlocked = [this](const auto& action) REQUIRES(m_mutex) {
        m_happening = true;
        {
            const Unlock meanwhile(m_mutex);
            action();
        }
        m_happening = false;
    };
    const bool hasFailed = m_end == ClusterEnd::diverged;  // whoever came back now would never step
    if (hasFailed) {
        m_commands.clear();
    }
    const auto isNext = [this](const Command& command) REQUIRES(m_mutex) {
        return !command.atS || m_agenda.next() > std::min(nowTicks(), toTicks(*command.atS));
    };
    if (!m_commands.empty() && isNext(m_commands.front())) {
        const Command command = std::move(m_commands.front());
        m_commands.pop_front();
        unlocked([&] {
            Outbox outbox;
            obey(command, m_cluster, command.atS.value_or(m_clock.now()), outbox,
                 [this](const auto& use) { return withAgenda(use); });
            dispatch(outbox);
        });
        scheduleSleepers();
        return true;
    }
    if (m_agenda.next() <= nowTicks()) {
        const SimEvent entry = m_agenda.pop();
        if (hasFailed && Due(entry.kind) == Due::timeline) {
            return true;
        }
        unlocked([&] { happen(entry); });
        if (Due(entry.kind) == Due::timeline || Due(entry.kind) == Due::expiry) {
            scheduleSleepers();
        }
        return true;
    }
    return false;
}

void LiveScheduler::happen(const SimEvent& entry)
{
    if (Due(entry.kind) == Due::stepDue) {
        const Lock lock(m_mutex);
        makeReady(int(entry.subject));
    } else if (Due(entry.kind) == Due::timeLimit) {
        const Lock lock(m_mutex);
        m_end = m_end == ClusterEnd::none ? ClusterEnd::seconds : m_end;
    } else {
        Outbox outbox;
        const bool asPlanned = m_isShared && (Due(entry.kind) == Due::timeline || Due(entry.kind) == Due::expiry);
        gossip::happen(entry, m_cluster, asPlanned ? toSeconds(entry.time) : m_clock.now(), outbox,
                       [this](const auto& use) { return withAgenda(use); });
        dispatch(outbox);
    }
}

// --- what the cluster asks for ---

void LiveScheduler::mayStep(int worker)
{
    const Lock lock(m_mutex);
    schedule(worker);
}

void LiveScheduler::sendAgain(ModelMessage message, double atS)
{
    withAgenda([&](Agenda& agenda) { agenda.add(toTicks(atS), Due::resend, Flight{std::move(message), {}}); });
}

void LiveScheduler::wake(const TimerTicket& ticket, double atS)
{
    withAgenda([&](Agenda& agenda) { agenda.add(toTicks(atS), ticket); });
}

void LiveScheduler::expectAnswer(const RejoinTicket& ticket, double untilS)
{
    withAgenda([&](Agenda& agenda) {
        agenda.add(toTicks(untilS), Due::answerOverdue, std::uint32_t(ticket.node), ticket.life);
    });
}

// --- the end ---

void LiveScheduler::checkEnd()
{
    if (m_end == ClusterEnd::none && m_cluster.allDiverged()) {
        m_end = ClusterEnd::diverged;
    }
    if (m_end == ClusterEnd::none && m_cluster.reachedLimit()) {
        m_end = ClusterEnd::limit;
    }
    if (m_end == ClusterEnd::none && m_mode == Mode::running && !m_options.waitWhenStalled && nobodyGoesOn()) {
        m_end = ClusterEnd::stalled;
    }
    closeStepIfDone();
}

bool LiveScheduler::nobodyGoesOn() const
{
    return !m_happening && m_running == 0 && !m_cluster.anyoneCanStep() && !m_agenda.somethingMayArrive() &&
           !m_agenda.willDisturb();
}

bool LiveScheduler::isStalled() const
{
    const Lock lock(m_mutex);
    return nobodyGoesOn();
}

void LiveScheduler::closeStepIfDone()
{
    if (m_mode != Mode::stepping || m_running > 0) {
        return;
    }
    bool someWait = false;
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        const bool open =
            m_schedules[std::size_t(worker)].mayStep && m_cluster.isLiving(worker) && !m_cluster.reachedLimit();
        if (open && m_cluster.isRunnable(worker)) {
            return;
        }
        someWait = someWait || open;
    }
    if (someWait && m_agenda.somethingMayArrive()) {
        return;
    }
    m_mode = Mode::paused;
    m_clock.halt();
}

// --- the threads: whose turn it is, steps and other jobs ---

void LiveScheduler::schedule(int worker)
{
    Schedule& entry = m_schedules[std::size_t(worker)];
    const bool open = m_mode == Mode::running || (m_mode == Mode::stepping && entry.mayStep);
    if (entry.seat != Seat::idle || !open || m_holding || m_end != ClusterEnd::none || !m_cluster.isRunnable(worker)) {
        return;
    }
    entry.seat = Seat::waiting;
    entry.heldS = entry.startedS < 0.0 ? 0.0 : m_clock.now() - entry.startedS - entry.computeS;
    const double dueS = entry.startedS < 0.0 ? 0.0 : entry.startedS + leastInterval(worker);
    if (m_mode == Mode::running && dueS > m_clock.now()) {
        m_agenda.add(toTicks(dueS), Due::stepDue, std::uint32_t(worker));
        m_wake.notifyAll();
    } else {
        makeReady(worker);
    }
}

/// Those who wait for their next step's time may step earlier by now: somebody made them faster, or wants a single
/// step.
void LiveScheduler::scheduleSleepers()
{
    for (const int worker : m_agenda.takeStepsDue()) {
        m_schedules[std::size_t(worker)].seat = Seat::idle;
        schedule(worker);
    }
}

void LiveScheduler::scheduleAll()
{
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        schedule(worker);
    }
}

void LiveScheduler::makeReady(int worker)
{
    m_ready.emplace_back(worker);
    enqueueTask();
}

void LiveScheduler::enqueueTask()
{
    ++m_jobsQueued;
    m_arena.enqueue(OrderedTask([this] { runNextJob(); }));
}

double LiveScheduler::leastInterval(int worker) const
{
    const double factor = m_cluster.slowFactor(worker);
    if (factor <= 1.0) {
        return m_stepS;
    }
    // With more workers than cores, merely sleeping would not show: measured against what the others really reach.
    double sum = 0.0;
    int count = 0;
    for (int other = 0; other < m_cluster.workers(); ++other) {
        const double intervalS = m_schedules[std::size_t(other)].intervalS;
        if (intervalS > 0.0 && m_schedules[std::size_t(other)].seat != Seat::idle &&
            m_cluster.slowFactor(other) <= 1.0) {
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
    if (!m_ready.empty()) {
        std::variant<int, Job> next = std::move(m_ready.front());
        m_ready.pop_front();
        const Unlock meanwhile(m_mutex);
        if (const int* worker = std::get_if<int>(&next)) {
            tick(*worker);
        } else {
            std::get<Job>(next)(slotOfThisThread());
        }
        next = 0;  // a job's captures die before the count says that nobody needs them
    }
    if (--m_jobsQueued == 0) {
        m_wake.notifyAll();
    }
}

bool LiveScheduler::mayStart(int worker)
{
    const Lock lock(m_mutex);
    Schedule& entry = m_schedules[std::size_t(worker)];
    const bool open = m_mode == Mode::running || (m_mode == Mode::stepping && entry.mayStep);
    if (!open || m_holding || m_end != ClusterEnd::none) {
        entry.seat = Seat::idle;
        return false;
    }
    entry.seat = Seat::running;
    entry.mayStep = false;
    ++m_running;
    const double nowS = m_clock.now();
    if (entry.startedS >= 0.0) {
        const double intervalS = nowS - entry.startedS - entry.heldS;
        entry.intervalS =
            entry.intervalS > 0.0 ? entry.intervalS + kSmoothing * (intervalS - entry.intervalS) : intervalS;
    }
    entry.startedS = nowS;
    return true;
}

void LiveScheduler::tick(int worker)
{
    if (!mayStart(worker)) {
        return;
    }
    Outbox outbox;
    bool stepped = false;
    const std::optional<StepTicket> ticket = m_cluster.begin(worker, m_clock.now(), outbox);
    dispatch(outbox);
    if (ticket) {
        const float loss = compute(*ticket);
        stepped = m_cluster.finish(*ticket, loss, m_clock.now(), outbox);
        dispatch(outbox);
    }
    const Lock lock(m_mutex);
    Schedule& entry = m_schedules[std::size_t(worker)];
    entry.computeS = m_clock.now() - entry.startedS;
    entry.seat = Seat::idle;
    --m_running;
    schedule(worker);
    if (ticket && !stepped) {
        scheduleAll();  // the dropped step may be anybody's now
    }
    const bool last = m_running == 0 &&
                      (m_holding || m_mode == Mode::stepping || m_cluster.reachedLimit() || !m_cluster.anyoneCanStep());
    if (last || !stepped) {
        checkEnd();
        m_wake.notifyAll();
    }
}

float LiveScheduler::compute(const StepTicket& ticket)
{
    const Lock lock(m_mutex);
    ++m_computing;
    float loss = 0.0F;
    {
        const Unlock meanwhile(m_mutex);
        loss = m_cluster.compute(ticket, slotOfThisThread());
    }
    while (m_glimpsing) {
        m_wake.wait(m_mutex);
    }
    --m_computing;
    return loss;
}

void LiveScheduler::dispatch(Outbox& outbox)
{
    while (!outbox.empty()) {
        Outbox answers;
        for (ModelMessage& message : outbox) {
            const double nowS = m_clock.now();
            std::optional<Flight> flight = m_cluster.mail().depart(std::move(message), nowS);
            if (!flight) {
                continue;
            }
            const double firstBitS = flight->departure.firstBitS;
            const auto [from, to] = std::pair(flight->message.from, flight->message.to);
            const double deliveredS =
                firstBitS <= nowS ? m_cluster.network().arrive(from, to, flight->departure) : firstBitS;
            if (deliveredS <= nowS) {
                m_cluster.deliver(std::move(flight->message), nowS, answers);
                continue;
            }
            const bool isThere = firstBitS <= nowS;
            withAgenda([&](Agenda& agenda) {
                agenda.add(toTicks(isThere ? deliveredS : firstBitS), isThere ? Due::arrival : Due::firstBit,
                           std::move(*flight));
            });
        }
        outbox = std::move(answers);
    }
}

nn::Slot* LiveScheduler::slotOfThisThread()
{
    if (!m_net) {
        return nullptr;
    }
    auto& slot = m_slots[std::size_t(tbb::this_task_arena::current_thread_index())];
    if (!slot) {
        slot = std::make_unique<nn::Slot>(m_net);
    }
    return slot.get();
}

// --- checkpoints ---

void LiveScheduler::hold(const std::function<void()>& look)
{
    const Lock lock(m_mutex);
    m_holding = true;
    m_wake.notifyAll();
    while (m_running > 0 || m_happening || m_intervening > 0 || !m_commands.empty()) {
        m_wake.wait(m_mutex);
    }
    look();
    m_holding = false;
    scheduleAll();
    m_wake.notifyAll();
}

void LiveScheduler::save(StateWriter& out) const
{
    m_mutex.isHeld();  // by hold()
    m_cluster.save(out);
    out.section("clock");
    out.number(m_clock.now());
    m_agenda.save(out);
}

void LiveScheduler::visitMessages(const std::function<void(const ModelMessage&)>& visit) const
{
    m_mutex.isHeld();  // by hold() or glimpse()
    m_agenda.visitMessages([&visit](Due, const ModelMessage& message) { visit(message); });
}

}  // namespace gossip
