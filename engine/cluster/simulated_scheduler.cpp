// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/simulated_scheduler.h"

#include "core/fetch.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip {

namespace {

constexpr int kEventsPerLook = 256;  ///< between two looks at the clock on the wall
constexpr double kLateS = 0.25;      ///< so far behind, the pace starts anew instead of catching up

}  // namespace

SimulatedScheduler::SimulatedScheduler(const ClusterSetup& setup, std::shared_ptr<const nn::Net> net,
                                       const SchedulerOptions& options)
    : Scheduler(setup),
      m_jitterSigma(setup.scenario.workers.stepJitter),
      m_waitWhenStalled(options.waitWhenStalled),
      m_stepS(setup.scenario.workers.stepMs * 1e-3 / fastestOf(setup.scenario.workers)),
      m_pool(m_cluster, std::move(net), options.threads),
      m_agenda(m_cluster)
{
    m_places.reserve(std::size_t(m_cluster.workers()));
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        m_places.push_back(
            {.ticket = {worker, 0}, .jitter = {setup.scenario.seed, Purpose::jitter, std::uint32_t(worker)}});
    }
    if (options.saved) {
        load(*options.saved);
    } else {
        m_agenda.plan(setup.scenario.faults, Agenda::kBeforeAll);
    }
    for (Place& place : m_places) {
        drawStretch(place);
    }
    if (setup.scenario.stop.seconds > 0.0) {
        m_agenda.addTimeLimit(setup.scenario.stop.seconds);
    }
    m_agenda.setNow(m_now);
    noteSpeeds();
}

// --- events ---

void SimulatedScheduler::advance(double untilS)
{
    const Ticks until = toTicks(untilS);
    const auto deadline = Steady::now() + kLongestRest;
    do {
        takeOrders();
        for (int i = 0; i < kEventsPerLook && !m_orders.load(std::memory_order_relaxed); ++i) {
            if (!goOn(until)) {
                return;
            }
        }
    } while (isMidInstant() || Steady::now() < deadline);
}

/// One event, or one command. \return false when there is nothing to do for the moment
bool SimulatedScheduler::goOn(Ticks until)
{
    if (const Ticks next = m_agenda.next(); next > m_now.load(std::memory_order_relaxed)) {
        if ((m_waiting.empty() && endsNow()) || m_now.load(std::memory_order_relaxed) >= until) {
            return false;
        }
        if (!m_inLastSteps && m_cluster.isInLastSteps()) {
            m_inLastSteps = true;
            return false;
        }
        if (!m_waiting.empty()) {
            goTo(m_now.load() + 1);
            act(m_waiting.front());
            m_waiting.pop_front();
            return true;
        }
        if (!mayPass(next, until)) {
            return false;
        }
        goTo(std::min(next, until));
        if (next > until) {
            return false;
        }
    }
    happen(m_agenda.pop([this](int node, bool isStep, Nearness nearness) { fetchSoon(node, isStep, nearness); }));
    return true;
}

/// Where there are many workers, what an event touches lies far away in memory: it is asked for a little earlier.
void SimulatedScheduler::fetchSoon(int node, bool isStep, Nearness nearness) const
{
    m_cluster.fetchSoon(node, isStep, nearness);
    if (isStep && nearness == Nearness::middle) {
        gossip::fetchSoon(&m_places[std::size_t(node)], sizeof(Place));
    }
}

/// Whether the run ends with this instant, all of which has happened.
bool SimulatedScheduler::endsNow()
{
    if (!m_mayHaveEnded && !m_agenda.hasNothingToCome()) {
        return false;
    }
    m_mayHaveEnded = false;
    m_stalled = nobodyGoesOn();
    const ClusterEnd end = endByNow();
    const Lock lock(m_mutex);
    m_end = m_end == ClusterEnd::none ? end : m_end;
    return m_end != ClusterEnd::none;
}

/// Whether time may go on from this instant to the next, or to \p until if that is earlier.
bool SimulatedScheduler::mayPass(Ticks next, Ticks until)
{
    if (m_inTurns && !m_stands && turnsAreOver()) {
        const Lock lock(m_mutex);
        m_mode = m_mode == Mode::stepping && !m_turnsAsked ? Mode::paused : m_mode;
        m_stands = true;
    }
    if (m_stands || m_agenda.hasNothingToCome() || m_stalled) {  // tries that cannot succeed do not make time pass
        rest(kLongestRest);
        return false;
    }
    return keepsPace(std::min(next, until));
}

ClusterEnd SimulatedScheduler::endByNow() const
{
    if (m_cluster.allDiverged()) {
        return ClusterEnd::diverged;
    }
    if (m_cluster.reachedLimit()) {
        return ClusterEnd::limit;
    }
    if (m_timeIsOver) {
        return ClusterEnd::seconds;
    }
    return m_stalled && !m_waitWhenStalled ? ClusterEnd::stalled : ClusterEnd::none;
}

bool SimulatedScheduler::nobodyGoesOn() const
{
    const bool stuck = m_agenda.hasNothingToCome() && !m_inTurns && !m_stands;
    return (stuck || (!m_cluster.anyoneCanStep() && !m_agenda.somethingMayArrive())) && !m_agenda.willDisturb();
}

void SimulatedScheduler::goTo(Ticks instant)
{
    m_now.store(instant, std::memory_order_release);
    m_agenda.setNow(instant);
}

void SimulatedScheduler::happen(const SimEvent& entry)
{
    switch (Due(entry.kind)) {
    case Due::stepStart:
        startStep(int(entry.subject));
        break;
    case Due::stepEnd:
        if (entry.detail == m_places[entry.subject].number) {
            endStep(int(entry.subject), false);
        }
        break;
    case Due::timeline:
        act({m_agenda.takePlanned()});
        break;
    case Due::expiry:
        gossip::happen(entry, m_cluster, now(), m_outbox, m_withAgenda);
        noteSpeeds();
        m_mayHaveEnded = true;
        break;
    case Due::answerOverdue:
    case Due::resend:
    case Due::timer:
        gossip::happen(entry, m_cluster, now(), m_outbox, m_withAgenda);
        m_mayHaveEnded = m_mayHaveEnded || !m_cluster.anyoneCanStep();
        break;
    case Due::timeLimit:
        m_timeIsOver = true;
        m_mayHaveEnded = true;
        break;
    default:
        gossip::happen(entry, m_cluster, now(), m_outbox, m_withAgenda);
    }
    dispatch();
}

void SimulatedScheduler::startStep(int worker)
{
    Place& place = m_places[std::size_t(worker)];
    place.seat = Seat::idle;
    if (m_inTurns && place.turn != Turn::open) {
        return;
    }
    const std::optional<StepTicket> ticket = m_cluster.begin(worker, now(), m_outbox);
    if (!ticket) {
        place.turn = Turn::none;
        return;
    }
    place.seat = Seat::stepping;
    place.turn = place.turn == Turn::open ? Turn::underWay : Turn::none;
    place.ticket.life = ticket->life;
    m_pool.add(*ticket);
    if (m_cluster.hasSpeedTrace()) {
        place.slowFactor = m_cluster.slowFactor(worker);
    }
    const Ticks ticks = std::max<Ticks>(1, toTicks(m_stepS * place.slowFactor * place.stretch));
    m_agenda.add(m_now.load() + ticks, Due::stepEnd, std::uint32_t(worker), ++place.number);
    drawStretch(place);
}

void SimulatedScheduler::endStep(int worker, bool dropped)
{
    Place& place = m_places[std::size_t(worker)];
    float loss = 0.0F;
    if (dropped) {
        ++place.number;
        m_pool.drop(place.ticket);
    } else {
        loss = m_pool.take(place.ticket);
    }
    const bool stepped = m_cluster.finish(place.ticket, loss, now(), m_outbox);
    place.seat = Seat::idle;
    place.turn = Turn::none;
    m_mayHaveEnded = m_mayHaveEnded || !stepped || m_cluster.reachedLimit() || !m_cluster.anyoneCanStep();
    if (!stepped) {
        schedule(worker);
        return scheduleAll();  // the dropped step may be anybody's now
    }
    dispatch();
    if (isMidInstant()) {
        schedule(worker);
    } else {
        startStep(worker);  // its entry would be the very next
    }
}

void SimulatedScheduler::act(const Command& command)
{
    obey(command, m_cluster, now(), m_outbox, m_withAgenda);
    noteSpeeds();
    // A crash acts at once: whoever has no use for the step in flight need not wait for its end.
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        const Place& place = m_places[std::size_t(worker)];
        if (place.seat == Seat::stepping && !m_cluster.isCurrent(place.ticket)) {
            endStep(worker, true);
        }
    }
    m_mayHaveEnded = true;
    dispatch();
}

void SimulatedScheduler::dispatch()
{
    for (ModelMessage& message : m_outbox) {
        std::optional<Flight> flight = m_cluster.mail().depart(std::move(message), now());
        if (!flight) {
            continue;
        }
        const Ticks firstBit = toTicks(flight->departure.firstBitS);
        m_agenda.add(firstBit, Due::firstBit, std::move(*flight));
    }
    m_outbox.clear();
}

void SimulatedScheduler::schedule(int worker)
{
    Place& place = m_places[std::size_t(worker)];
    const bool open = !m_inTurns || place.turn == Turn::open;
    if (place.seat == Seat::idle && open && m_cluster.isRunnable(worker)) {
        place.seat = Seat::starting;
        m_agenda.addLast(Due::stepStart, std::uint32_t(worker));
    }
}

void SimulatedScheduler::scheduleAll()
{
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        schedule(worker);
    }
}

/// After every change of what is in force.
void SimulatedScheduler::noteSpeeds()
{
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        m_places[std::size_t(worker)].slowFactor = m_cluster.slowFactor(worker);
    }
}

void SimulatedScheduler::drawStretch(Place& place) const
{
    if (m_jitterSigma > 0.0) {
        place.stretch = std::exp(m_jitterSigma * place.jitter.normal() - 0.5 * m_jitterSigma * m_jitterSigma);
    }
}

// --- what the cluster asks for ---

void SimulatedScheduler::mayStep(int worker)
{
    schedule(worker);
}

void SimulatedScheduler::sendAgain(ModelMessage message, double atS)
{
    m_agenda.add(toTicks(atS), Due::resend, Flight{std::move(message), {}});
}

void SimulatedScheduler::wake(const TimerTicket& ticket, double atS)
{
    m_agenda.add(toTicks(atS), ticket);
}

void SimulatedScheduler::expectAnswer(const RejoinTicket& ticket, double untilS)
{
    m_agenda.add(toTicks(untilS), Due::answerOverdue, std::uint32_t(ticket.node), ticket.life);
}

// --- what other threads want, and how time keeps to a pace ---

void SimulatedScheduler::start()
{
    {
        const Lock lock(m_mutex);
        if (m_mode != Mode::fresh) {
            return;
        }
    }
    resume();
}

void SimulatedScheduler::pause()
{
    const Lock lock(m_mutex);
    m_mode = Mode::paused;
    m_orders = true;
    m_wake.notifyAll();
}

void SimulatedScheduler::resume()
{
    const Lock lock(m_mutex);
    m_mode = Mode::running;
    m_turnsAsked = false;
    m_atRest = false;
    m_orders = true;
    m_wake.notifyAll();
}

void SimulatedScheduler::singleStep()
{
    const Lock lock(m_mutex);
    if (m_mode == Mode::stepping) {
        return;
    }
    m_turnsAsked = true;
    m_mode = Mode::stepping;
    m_atRest = false;
    m_orders = true;
    m_wake.notifyAll();
}

void SimulatedScheduler::requestStop()
{
    const Lock lock(m_mutex);
    m_end = m_end == ClusterEnd::none ? ClusterEnd::requested : m_end;
    m_orders = true;
    m_wake.notifyAll();
}

void SimulatedScheduler::post(Command command)
{
    const Lock lock(m_mutex);
    m_commands.push_back(std::move(command));
    m_orders = true;
    m_wake.notifyAll();
}

void SimulatedScheduler::setTimeline(const std::vector<Fault>& faults)
{
    const Lock lock(m_mutex);
    m_newTimeline = faults;
    m_orders = true;
    m_wake.notifyAll();
}

void SimulatedScheduler::setPace(double timesRealTime)
{
    const Lock lock(m_mutex);
    m_pace = timesRealTime;
    m_orders = true;
    m_wake.notifyAll();
}

bool SimulatedScheduler::isPaused() const
{
    const Lock lock(m_mutex);
    return m_mode == Mode::paused && m_atRest;
}

ClusterEnd SimulatedScheduler::end() const
{
    const Lock lock(m_mutex);
    return m_end;
}

double SimulatedScheduler::paceShare() const
{
    const Lock lock(m_mutex);
    return m_paceShare;
}

void SimulatedScheduler::takeOrders()
{
    if (!m_orders.exchange(false)) {
        return;
    }
    const bool stoodStill = m_stands || m_inTurns;
    bool turns = false;
    takeTimeline();
    {
        const Lock lock(m_mutex);
        std::move(m_commands.begin(), m_commands.end(), std::back_inserter(m_waiting));
        m_commands.clear();
        m_stands = m_mode == Mode::paused || m_mode == Mode::fresh || m_end != ClusterEnd::none;
        turns = std::exchange(m_turnsAsked, false);
        m_inTurns = m_mode == Mode::stepping || (m_mode == Mode::paused && m_inTurns);
        m_paceNow = m_pace;
    }
    m_mayHaveEnded = m_mayHaveEnded || m_stalled;
    m_paceSince = Steady::now();
    m_paceFrom = m_now.load();
    if (turns) {
        beginTurns();
    } else if (stoodStill && !m_stands && !m_inTurns) {
        scheduleAll();
    }
}

/// Everybody who lives: whoever waits steps as soon as what it waits for is there.
void SimulatedScheduler::beginTurns()
{
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        Place& place = m_places[std::size_t(worker)];
        const Turn turn = m_cluster.isLiving(worker) ? Turn::open : Turn::none;
        place.turn = place.seat == Seat::stepping ? Turn::underWay : turn;
        schedule(worker);
    }
}

bool SimulatedScheduler::turnsAreOver() const
{
    bool someWait = false;
    for (int worker = 0; worker < m_cluster.workers(); ++worker) {
        const Place& place = m_places[std::size_t(worker)];
        if (place.turn == Turn::underWay || (place.turn == Turn::open && m_cluster.isRunnable(worker))) {
            return false;
        }
        someWait = someWait || (place.turn == Turn::open && m_cluster.isLiving(worker));
    }
    return !someWait || !m_agenda.somethingMayArrive();
}

/// Whether it is time for \p goal; else waits a little, while the clock that others see runs towards it.
bool SimulatedScheduler::keepsPace(Ticks goal)
{
    if (m_paceNow <= 0.0 || goal == std::numeric_limits<Ticks>::max()) {
        return true;
    }
    const std::chrono::duration<double> passed = Steady::now() - m_paceSince;
    const double dueS = toSeconds(goal - m_paceFrom) / m_paceNow;
    const double lateS = passed.count() - dueS;
    if (lateS >= 0.0 && lateS < kLateS) {
        return true;
    }
    {
        const Lock lock(m_mutex);
        m_paceShare = lateS > 0.0 ? dueS / passed.count() : 1.0;
    }
    if (lateS > 0.0) {
        m_paceSince = Steady::now();
        m_paceFrom = goal;
        return true;
    }
    goTo(std::max(m_now.load(), std::min(goal - 1, m_paceFrom + toTicks(passed.count() * m_paceNow))));
    rest(std::min<std::chrono::duration<double>>(kLongestRest, std::chrono::duration<double>(-lateS)));
    return false;
}

void SimulatedScheduler::rest(std::chrono::duration<double> longest)
{
    const Lock lock(m_mutex);
    m_atRest = m_stands;
    if (!m_orders) {
        m_wake.waitFor(m_mutex, longest);
    }
}

// --- checkpoints ---

void SimulatedScheduler::takeTimeline()
{
    std::optional<std::vector<Fault>> timeline;
    {
        const Lock lock(m_mutex);
        timeline = std::exchange(m_newTimeline, std::nullopt);
    }
    if (timeline) {
        m_agenda.plan(*timeline, m_now);
        m_mayHaveEnded = true;
    }
}

void SimulatedScheduler::hold(const std::function<void()>& look)
{
    takeTimeline();   // whoever looks knows of it already
    m_pool.settle();  // advance() returns between two instants only
    look();
}

void SimulatedScheduler::save(StateWriter& out) const
{
    m_cluster.save(out);
    out.section("virtual time");
    out.integer(m_now.load());
    for (const Place& place : m_places) {
        out.integer(std::uint8_t(place.seat));
        out.integer(place.number);
        out.integer(place.ticket.life);
        out.number(place.seat == Seat::stepping ? double(m_pool.loss(place.ticket)) : 0.0);
    }
    for (const Place& place : m_places) {
        if (m_jitterSigma > 0.0) {
            RandomStream before = place.jitter;  // its stretch is drawn again
            before.takeBackNormal();
            before.save(out);
        }
    }
    m_agenda.save(out);
}

void SimulatedScheduler::visitMessages(const std::function<void(const ModelMessage&)>& visit) const
{
    m_agenda.visitMessages([&visit](Due, const ModelMessage& message) { visit(message); });
}

void SimulatedScheduler::load(StateReader& in)
{
    m_cluster.load(in);
    in.section("virtual time");
    m_now = in.integer<Ticks>(0);
    for (std::size_t worker = 0; worker < m_places.size(); ++worker) {
        Place& place = m_places[worker];
        place.seat = Seat(in.integer<std::uint8_t>(0, std::uint8_t(Seat::stepping)));
        place.number = in.integer<std::uint32_t>();
        place.ticket = {int(worker), in.integer<std::uint64_t>()};
        const double loss = in.number();
        if (place.seat == Seat::stepping) {
            m_pool.restore(place.ticket, float(loss));
        }
    }
    for (Place& place : m_places) {
        if (m_jitterSigma > 0.0) {
            place.jitter.load(in);
        }
    }
    m_agenda.load(in, m_cluster.arrays());
    m_mayHaveEnded = true;
}

}  // namespace gossip
