// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/part.h"

#include "cluster/live_scheduler.h"

#include <algorithm>

namespace gossip::distributed {

using transport::steadyS;

namespace {

constexpr std::chrono::milliseconds kLookAgain{20};

}  // namespace

Part::Part(std::shared_ptr<transport::Wire> wire, std::shared_ptr<Chronicle> chronicle, const Role& role)
    : m_wire(std::move(wire)),
      m_chronicle(std::move(chronicle)),
      m_role(role),
      m_hostOf(m_chronicle->hostOf()),
      m_courier({*m_wire, m_chronicle->run.id}, m_hostOf, spec().inboxModels),
      m_post{*m_wire, m_chronicle->run.id},
      m_hosts(spec().hosts.size())
{}

bool Part::holds(int host, int node) const
{
    return std::size_t(node) < m_hostOf.size() && m_hostOf[std::size_t(node)] == host;
}

bool Part::isFounder() const
{
    const auto& founders = m_chronicle->charter.founders;
    return std::any_of(founders.begin(), founders.end(),
                       [this](const auto& each) { return each.second == m_role.process; });
}

Cluster& Part::cluster() const
{
    return m_run->scheduler.cluster();
}

void Part::inTurn(const std::function<void(const Courier::Turn&)>& act)
{
    const Attachment& run = *m_run;
    run.scheduler.intervene([&](Outbox& outbox) {
        act({run.scheduler.cluster(), run.codec, run.scheduler.now(), outbox});
    });
}

// --- beginning ---

std::set<std::uint64_t> Part::ordersInState() const
{
    const Lock lock(m_mutex);
    return m_inState;
}

void Part::attach(Attachment run, std::set<std::uint64_t> ordersInState)
{
    const Lock lock(m_mutex);
    m_inState = std::move(ordersInState);
    m_run.emplace(std::move(run));
    m_gallery.emplace(m_post, cluster(), m_run->codec, m_chronicle->run.scenario.evaluation.everyS / 2);
    m_resumedS = m_run->scheduler.now();
    inTurn([this](const Courier::Turn& turn) { turn.cluster.lives().setAway(!isFounder(), turn.nowS, turn.outbox); });
    const Balance first = weigh();
    m_weightAtFirst = first.held.weight + first.gone;
    if (m_isAbandoned) {
        m_run->scheduler.requestStop();
    }
}

void Part::detach()
{
    const Lock lock(m_mutex);
    m_courier.close();
    m_gallery.reset();
    m_run.reset();
}

void Part::join()
{
    const Lock lock(m_mutex);
    const double sinceS = steadyS();
    // Also of a run that is over all have to be heard, or its result would be that of some.
    while (!isLeaving() && !mayJoin(steadyS() - sinceS)) {
        m_ticked.waitFor(m_mutex, kLookAgain);
    }
    if (m_run->scheduler.end() == ClusterEnd::none) {
        inTurn([](const Courier::Turn& turn) { turn.cluster.lives().setAway(false, turn.nowS, turn.outbox); });
    }
    enter(Phase::running);
    m_allHeardS = steadyS();
    for (int host = 0; host < int(m_hosts.size()); ++host) {
        if (host != m_role.host && !m_hosts[std::size_t(host)].isUp()) {
            m_run->listener.onEvent({m_run->scheduler.now(), "pc-silent", nameOf(host), {}});
        }
    }
}

bool Part::isLeaving() const
{
    return m_run->scheduler.end() == ClusterEnd::requested && !m_isStopped;
}

bool Part::mayJoin(double waitedS) const
{
    constexpr double kForFounders = 5.0;  // times as long: they have promised to come
    bool allAreHeard = true;
    bool hasBegun = false;
    bool yields = false;  // when all come back at once, one goes first
    for (int number = 0; number < int(m_hosts.size()); ++number) {
        const Partner& host = m_hosts[std::size_t(number)];
        const bool isHeard = host.isUp() && host.report.orders == m_chronicle->digest();
        const bool isExpected = number != m_role.host && m_chronicle->charter.founders.contains(nameOf(number));
        allAreHeard = allAreHeard && (isHeard || !isExpected);
        hasBegun = hasBegun || (isHeard && host.report.phase != Phase::waiting);
        yields = yields || (isHeard && number < m_role.host);
    }
    if (isFounder()) {
        return allAreHeard || waitedS > kForFounders * spec().silentS;
    }
    const bool mayBeFirst = (!isObserver() && !yields) || m_run->scheduler.end() != ClusterEnd::none;
    return (hasBegun && allAreHeard) || (waitedS > spec().silentS && (hasBegun || mayBeFirst));
}

void Part::enter(Phase phase)
{
    m_phase = phase;
    m_toldLiving.clear();
    m_wire->wake();
}

// --- going on ---

std::uint64_t Part::order(Instruction what)
{
    const Lock lock(m_mutex);
    if (!m_run || m_run->scheduler.end() != ClusterEnd::none || !m_role.controls) {
        return 0;
    }
    const Result<std::uint64_t> id = m_chronicle->give(m_run->scheduler.now(), std::move(what));
    obeyOrders();
    m_wire->wake();
    return id ? *id : 0;
}

void Part::obeyOrders()
{
    for (const Order& order : m_chronicle->orders(m_obeyed)) {
        ++m_obeyed;
        const Flow* flow = std::get_if<Flow>(&order.what);
        if (m_run->scheduler.end() == ClusterEnd::none && (flow || m_inState.insert(order.id).second)) {
            m_isStopped = flow && *flow >= Flow::stop;
            m_run->scheduler.catchUp(order.atS);
            m_run->obey(order);
        }
    }
}

Refusal Part::take(const transport::Contact& from, const Text& text, const Body& body)
{
    const Lock lock(m_mutex);
    if (!m_run || m_isAbandoned) {
        return nullptr;
    }
    const std::optional<int> host = from.isNode ? m_chronicle->hostNamed(from.name) : std::nullopt;
    const bool isHost = host && *host != m_role.host;
    const bool observes = !from.isNode && from.roles.observer;
    const auto* report = std::get_if<Report>(&text);
    const auto* look = std::get_if<Look>(&text);
    Refusal refusal = nullptr;
    if (report && observes && report->phase == Phase::left) {
        m_observers.erase(from.process);
    } else if (report && observes) {
        if (from.roles.controller) {  // after all were resumed, it is ahead by what they have lost
            catchUpWith(*report);
        }
        Partner& observer = m_observers[from.process];
        observer.heardS = steadyS();
        observer.report.stampS = report->stampS;
    } else if (look &&
               (look->wantsModels ? observes && spec().evaluation == Evaluator::observer : observes || isHost)) {
        cut(look->cut);
        m_gallery->show(from.process, *look);
    } else if (look || !isHost) {
        refusal = kNotAllowed;
    } else if (report && isSound(*host, *report)) {
        hear(*host, from.process, *report);
    } else if (const auto* sight = std::get_if<Sight>(&text); sight && (!sight->node || holds(*host, *sight->node))) {
        refusal = m_gallery->take(from.process, *sight, body);
    } else if (const auto* dispatch = std::get_if<Dispatch>(&text)) {
        if (const auto* push = std::get_if<Push>(dispatch)) {
            cut(push->cut);
        }
        inTurn(
            [&](const Courier::Turn& turn) { refusal = m_courier.take(*host, from.process, *dispatch, body, turn); });
    } else {
        refusal = kMalformed;
    }
    return refusal;
}

void Part::cut(std::uint64_t number)
{
    if (number > m_courier.cut) {
        m_courier.cut = number;
        m_gallery->cut(number, weigh(), !m_observers.empty() && spec().evaluation == Evaluator::observer);
    }
}

void Part::tick(const std::map<ProcessId, transport::Contact>& contacts)
{
    const Lock lock(m_mutex);
    if (!m_run || m_isAbandoned) {
        return;
    }
    const double nowS = steadyS();
    const auto isGone = [&](ProcessId process, const Partner& partner) {
        return !contacts.contains(process) || nowS - partner.heardS > spec().deadAfterS;
    };
    for (int number = 0; number < int(m_hosts.size()); ++number) {
        const Partner& host = m_hosts[std::size_t(number)];
        if (host.isUp() && isGone(host.process, host)) {
            change(number, PcState::silent);
        } else if (host.state == PcState::silent && nowS - host.heardS > spec().deadAfterS) {
            change(number, PcState::dead);
        }
    }
    std::erase_if(m_observers, [&](const auto& each) { return isGone(each.first, each.second); });
    if (isObserver() && m_phase == Phase::running) {
        watchLines();
    }
    obeyOrders();
    inTurn([this](const Courier::Turn& turn) { m_courier.work(turn); });
    const bool isBeat = nowS - m_beatS >= 1e-3 * spec().heartbeatMs;
    if (isBeat) {
        m_beatS = nowS;
        m_courier.remind();
    }
    m_gallery->ask(isBeat);
    report(contacts, isBeat);
    m_ticked.notifyAll();
}

/// Not at once: of a PC that comes or goes, some hear a little later than others.
void Part::watchLines()
{
    std::uint64_t there = 0;
    std::uint64_t unheard = 0;
    for (std::size_t number = 0; number < m_hosts.size(); ++number) {
        if (const Partner& host = m_hosts[number]; host.isUp() && host.report.phase == Phase::running) {
            there |= std::uint64_t{1} << number;
            unheard |= host.report.deafTo;
        }
    }
    m_allHeardS = (there & unheard) == 0 ? steadyS() : m_allHeardS;
    if (const bool apart = steadyS() - m_allHeardS > spec().silentS / 2; std::exchange(m_areApart, apart) != apart) {
        m_run->listener.onEvent({m_run->scheduler.now(), apart ? "pc-cut" : "pc-healed", "network", {}});
    }
}

void Part::change(int number, PcState state)
{
    Partner& host = m_hosts[std::size_t(number)];
    const bool isNews = m_phase == Phase::running;
    host.state = state;
    inTurn([&](const Courier::Turn& turn) {
        if (!host.isUp()) {
            turn.cluster.directory().lose(number);
            m_courier.lose(number, turn);
        } else if (!isObserver()) {
            m_courier.reach(number, host.process, turn);
        }
    });
    m_gallery->forget(host.process);
    if (isObserver()) {  // else a run that nobody is left in would seem to reach its end
        m_run->scheduler.haltClock(std::ranges::none_of(m_hosts, &Partner::isUp));
    }
    m_toldLiving.clear();
    if (isNews) {
        m_run->listener.onEvent(
            {m_run->scheduler.now(), "pc-" + (host.isUp() ? "up" : gossip::nameOf(state)), nameOf(number), {}});
    }
}

bool Part::isEvaluatedElsewhere() const
{
    const Lock lock(m_mutex);
    return !m_observers.empty() && spec().evaluation == Evaluator::observer && !m_gallery->isCollecting();
}

void Part::beginGlance()
{
    std::set<ProcessId> there;
    for (const Partner& host : m_hosts) {
        if (host.isUp()) {
            there.insert(host.process);
            m_cutAskedFor = std::max(m_cutAskedFor, host.report.cut);
        }
    }
    m_gallery->begin(std::move(there), isObserver() && spec().evaluation == Evaluator::observer,
                     isObserver() && !m_balance ? ++m_cutAskedFor : 0);
    m_glancedS = steadyS();
    m_wire->wake();
}

std::optional<Glance> Part::glance()
{
    constexpr double kLongestGlanceS = 600.0;  // for who says that it is there, and never answers
    const Lock lock(m_mutex);
    if (!m_gallery->isCollecting()) {
        beginGlance();
    }
    const double patienceS = m_phase == Phase::left ? spec().silentS
                             : isObserver()         ? kLongestGlanceS
                                                    : spec().deadAfterS;
    if (!m_gallery->isComplete() && !m_isAbandoned && steadyS() - m_glancedS < patienceS) {
        return std::nullopt;
    }
    Glance seen{m_gallery->finish(), {}};
    const Scenario& scenario = m_chronicle->run.scenario;
    const std::map<ProcessId, Balance> balances = m_balance ? lastBalances() : m_gallery->balances();
    if (!balances.empty() && makeProtocol(scenario.protocol, scenario.workers.count)->sumWeight()) {
        seen.weights = accountOf(balances);
        seen.valueMean = scenario.workload == Workload::training ? std::nullopt : valueMeanOf(balances);
    }
    for (const Partner& host : m_hosts) {
        if (host.counted && spec().evaluation == Evaluator::local) {
            seen.accuracies.insert(host.counted->accuracies.begin(), host.counted->accuracies.end());
        }
    }
    return seen;
}

// --- the end ---

Balance Part::weigh()
{
    Balance balance;
    const Attachment& run = *m_run;
    run.scheduler.glimpse([&] {
        run.scheduler.cluster().visitWeights(
            [&](const SumWeight& weight, auto x) { balance.held.add(weight.value(), x); });
        run.scheduler.visitMessages(
            [&](const ModelMessage& each) { balance.held.add(each.weight.value(), each.values()); });
        m_courier.weigh(balance);
        balance.gone = run.ledger.gone();
    });
    // Who comes late brings no weight: what its workers were made or loaded with is its predecessor's.
    balance.initial = isFounder() ? m_weightAtFirst : 0.0;
    balance.gone -= m_weightAtFirst - balance.initial;
    return balance;
}

bool Part::allHaveReached(Phase phase) const
{
    return std::all_of(m_hosts.begin(), m_hosts.end(),
                       [phase](const Partner& host) { return !host.isUp() || host.report.phase >= phase; });
}

void Part::settle()
{
    const Lock lock(m_mutex);
    const bool leaves = isLeaving();
    const double untilS = steadyS() + (leaves ? spec().silentS : spec().deadAfterS);
    const auto waitFor = [&](Phase ofOthers) REQUIRES(m_mutex) {
        while (!(m_courier.isIdle() && allHaveReached(ofOthers)) && !m_isAbandoned && steadyS() < untilS) {
            m_ticked.waitFor(m_mutex, kLookAgain);
        }
    };
    waitFor(Phase::waiting);
    enter(leaves ? Phase::left : Phase::drained);
    if (leaves) {
        return;
    }
    waitFor(Phase::drained);
    m_balance = weigh();
    m_gallery->refresh();
    enter(Phase::ended);
    waitFor(Phase::ended);
    beginGlance();  // one that is under way is of before the end
}

std::map<ProcessId, Balance> Part::lastBalances() const
{
    std::map<ProcessId, Balance> balances{{m_role.process, *m_balance}};
    for (const Partner& host : m_hosts) {
        if (host.report.balance) {
            balances[host.process] = *host.report.balance;
        }
    }
    return balances;
}

void Part::abandon()
{
    const Lock lock(m_mutex);
    m_isAbandoned = true;
    if (m_run) {
        m_run->scheduler.requestStop();
    }
}

// --- figures ---

void Part::describe(Presence& presence) const
{
    const Lock lock(m_mutex);
    presence.timeS = m_run ? m_run->scheduler.now() : 0.0;
    presence.figures.exchangeBytes = m_courier.bytes();
    presence.figures.measuringBytes = m_post.bytes;
}

void Part::complete(std::vector<PcStatus>& pcs)
{
    const Lock lock(m_mutex);
    for (PcStatus& pc : pcs) {
        const std::optional<int> number = m_chronicle->hostNamed(pc.name);
        const Partner* host = number ? &m_hosts[std::size_t(*number)] : nullptr;
        if (host && !host->clocks.empty()) {
            const auto [errorS, offsetS] = *std::min_element(host->clocks.begin(), host->clocks.end());
            pc.clockErrorMs = 1e3 * errorS;
            pc.clockOffsetMs = 1e3 * offsetS;
        }
        if (host && host->counted) {
            pc.modelledBytes = 0;
            for (const ExchangeRow& row : host->counted->exchanges) {
                *pc.modelledBytes += holds(*number, row.to) ? 0 : row.bytes;
            }
        }
    }
    m_pcs = pcs;
}

std::vector<PcStatus> Part::pcs() const
{
    const Lock lock(m_mutex);
    std::vector<PcStatus> all = m_pcs;
    for (PcStatus& pc : all) {  // their stations say so only when their files are written
        const std::optional<int> host = m_chronicle->hostNamed(pc.name);
        if (host && (host == m_role.host ? m_phase : m_hosts[std::size_t(*host)].report.phase) == Phase::ended) {
            pc.figures.state = PcState::ended;
        }
    }
    return all;
}

std::uint64_t Part::rejectedElsewhere() const
{
    const Lock lock(m_mutex);
    std::uint64_t sum = 0;
    for (const Partner& host : m_hosts) {
        sum += host.counted ? host.counted->rejected : 0;
    }
    return sum;
}

std::size_t Part::largestBody() const
{
    const Lock lock(m_mutex);
    return m_run ? m_run->codec.largestBody() : 0;
}

Phase Part::phase() const
{
    const Lock lock(m_mutex);
    return m_phase;
}

}  // namespace gossip::distributed
