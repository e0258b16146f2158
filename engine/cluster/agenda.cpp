// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/agenda.h"

#include "network/fault_state.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace gossip {

namespace {

constexpr std::uint64_t kAfterAll = std::uint64_t{1} << 63U;  // of orders: after all else of the instant
constexpr unsigned kTokenBits = 40;                           // of a timer entry's detail; above: the life
constexpr double kLastTickS = 9e9;                            // [s] what fits into ticks

}  // namespace

void Agenda::add(Ticks time, Due kind, std::uint32_t subject, std::uint64_t detail)
{
    if (time <= m_now) {
        m_queue.pushDue({m_now, m_order++, std::uint32_t(kind), subject, detail});
    } else {
        m_queue.push(time, m_order++, std::uint32_t(kind), subject, detail);
    }
}

void Agenda::addLast(Due kind, std::uint32_t subject)
{
    m_queue.pushLast({m_now, kAfterAll | m_order++, std::uint32_t(kind), subject, 0});
}

void Agenda::add(Ticks time, const TimerTicket& ticket)
{
    add(time, Due::timer, std::uint32_t(ticket.node), ticket.life << kTokenBits | ticket.token);
}

TimerTicket timerOf(const SimEvent& entry)
{
    return {int(entry.subject), entry.detail >> kTokenBits, entry.detail & ((std::uint64_t{1} << kTokenBits) - 1)};
}

void Agenda::addTimeLimit(double atS)
{
    m_queue.push({toTicks(atS), std::numeric_limits<std::uint64_t>::max(), std::uint32_t(Due::timeLimit), 0, 0});
}

void Agenda::addEnds(const std::vector<std::uint64_t>& begun, Ticks now)
{
    if (begun.empty()) {
        return;
    }
    const std::shared_ptr<const Disturbances> inForce = m_cluster.disturbances();
    for (const std::uint64_t id : begun) {
        if (const std::optional<double>& forS = inForce->find(id)->fault.forS) {
            m_queue.push({now + toTicks(*forS), kFirstEnd + id, std::uint32_t(Due::expiry), 0, id});
        }
    }
}

void Agenda::plan(const std::vector<Fault>& faults, Ticks now)
{
    m_queue.remove([now](const SimEvent& entry) { return Due(entry.kind) == Due::timeline && entry.time > now; });
    std::erase_if(m_timeline, [now](const auto& entry) { return entry.first > now; });
    for (const Fault& fault : faults) {
        if (toTicks(fault.atS) > now) {
            planOne(toTicks(fault.atS), fault);
        }
    }
}

void Agenda::planOne(Ticks time, const Fault& fault)
{
    m_queue.push({time, std::uint64_t(m_timeline.size()), std::uint32_t(Due::timeline), 0, 0});
    m_timeline.emplace(time, fault);
}

std::vector<std::uint64_t> Agenda::popEnds(const SimEvent& entry)
{
    std::vector<std::uint64_t> ends{entry.detail};
    while (next() == entry.time && Due(m_queue.top().kind) == Due::expiry) {
        ends.push_back(pop().detail);
    }
    return ends;
}

std::vector<int> Agenda::takeStepsDue()
{
    std::vector<int> workers;
    m_queue.remove([&](const SimEvent& entry) {
        const bool isStep = Due(entry.kind) == Due::stepDue;
        if (isStep) {
            workers.push_back(int(entry.subject));
        }
        return isStep;
    });
    return workers;
}

void Agenda::fetchSoon(const Flight& flight, Nearness nearness) const
{
    const ModelMessage& message = flight.message;
    switch (nearness) {
    case Nearness::far:
        gossip::fetchSoon(&flight, sizeof(flight));
        break;
    case Nearness::middle:
        gossip::fetchSoon(message.parameters.get(), sizeof(FlatArray));
        m_cluster.network().fetchSoon(message.from);  // counts what was delivered
        break;
    case Nearness::close:
        gossip::fetchSoon(message.values().data(), 1);
        break;
    }
}

std::uint32_t Agenda::keep(Flight&& flight)
{
    if (m_freeFlights.empty()) {
        m_freeFlights.push_back(std::uint32_t(m_flights.size()));
        m_flights.emplace_back();
    }
    const std::uint32_t place = m_freeFlights.back();
    m_freeFlights.pop_back();
    m_flights[place] = std::move(flight);
    return place;
}

ModelMessage Agenda::release(const SimEvent& entry)
{
    m_freeFlights.push_back(entry.subject);
    return std::move(m_flights[entry.subject].message);
}

bool Agenda::willDisturb() const
{
    const std::shared_ptr<const Disturbances> now = m_cluster.disturbances();
    bool will = false;
    m_queue.visit([&](const SimEvent& entry) {
        // What was ended before its time has nothing to end any more.
        const Disturbance* ends = Due(entry.kind) == Due::expiry ? now->find(entry.detail) : nullptr;
        will = will || Due(entry.kind) == Due::timeline || (ends != nullptr && ends->inForce());
    });
    return will;
}

bool Agenda::somethingMayArrive() const
{
    bool may = false;
    m_queue.visit([&](const SimEvent& entry) {
        const Due kind = Due(entry.kind);
        may = may || kind == Due::firstBit || kind == Due::arrival ||
              (kind == Due::timer && m_cluster.isLiving(int(entry.subject))) ||
              (kind == Due::answerOverdue && !m_cluster.isLiving(int(entry.subject))) ||
              (kind == Due::resend && m_cluster.mail().couldArrive(m_flights[entry.subject].message));
    });
    return may;
}

void Agenda::save(StateWriter& out) const
{
    std::vector<SimEvent> entries;
    m_queue.visit([&](const SimEvent& entry) {
        const Due kind = Due(entry.kind);
        if (kind != Due::timeLimit && kind != Due::timeline && kind != Due::stepDue) {
            entries.push_back(entry);
        }
    });
    std::sort(entries.begin(), entries.end(), [](const SimEvent& a, const SimEvent& b) {
        return std::pair(a.time, a.order) < std::pair(b.time, b.order);
    });
    out.section("agenda");
    out.integer(m_order);
    out.integer(std::uint64_t(entries.size()));
    for (const SimEvent& entry : entries) {
        out.integer(entry.time);
        out.integer(entry.order);
        out.integer(entry.kind);
        out.integer(carriesMessage(entry) ? 0 : entry.subject);  // else only the message's place in memory
        out.integer(entry.detail);
        if (carriesMessage(entry)) {
            const Flight& flight = m_flights[entry.subject];
            flight.message.save(out);
            out.number(flight.departure.firstBitS);
            out.number(flight.departure.durationS);
            out.number(flight.departure.leftS);
        }
    }
    out.section("timeline");
    out.integer(std::uint64_t(m_timeline.size()));
    for (const auto& [time, fault] : m_timeline) {
        out.integer(time);
        saveFault(out, fault);
    }
}

void Agenda::load(StateReader& in, ArrayPool& arrays)
{
    in.section("agenda");
    m_order = in.integer<std::uint64_t>(0, std::uint64_t{1} << 62U);
    for (std::size_t left = in.count(sizeof(SimEvent)); left > 0 && !in.failed(); --left) {
        loadEntry(in, arrays);
    }
    in.section("timeline");
    const int nodes = m_cluster.workers() + (m_cluster.server() ? 1 : 0);
    for (std::size_t left = in.count(sizeof(Ticks)); left > 0 && !in.failed(); --left) {
        const Ticks time = in.integer<Ticks>(0);
        planOne(time, loadFault(in, nodes, m_cluster.server().has_value()));
    }
}

void Agenda::loadEntry(StateReader& in, ArrayPool& arrays)
{
    const auto workers = std::uint32_t(m_cluster.workers());
    const std::uint32_t nodes = workers + (m_cluster.server() ? 1 : 0);
    SimEvent entry;
    entry.time = in.integer<Ticks>(0);
    entry.order = in.integer<std::uint64_t>();
    entry.kind = in.integer<std::uint32_t>(0, std::uint32_t(Due::timer));
    entry.subject = in.integer<std::uint32_t>();
    entry.detail = in.integer<std::uint64_t>();
    const Due kind = Due(entry.kind);
    if (carriesMessage(entry)) {
        Flight flight;
        flight.message.load(in, arrays, int(nodes));
        flight.departure.firstBitS = in.number(0.0, kLastTickS);
        flight.departure.durationS = in.number(0.0, kLastTickS);
        flight.departure.leftS = in.number(0.0, kLastTickS);
        entry.subject = keep(std::move(flight));
    } else {
        const bool ofStep = kind == Due::stepStart || kind == Due::stepEnd;
        const std::uint32_t subjects = kind == Due::expiry ? 1 : ofStep ? workers : nodes;
        if (entry.subject >= subjects || kind == Due::timeline || kind == Due::stepDue) {
            in.fail();
            return;
        }
    }
    m_queue.push(entry);
}

}  // namespace gossip
