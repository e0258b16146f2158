// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/core/philox.h"
#include "engine/run/clocks/event_calendar.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

namespace gossip::test {

/// A deterministic replacement for LiveScheduler that steps its cluster on the calling thread. In each round every
/// worker steps once, in a seeded random order, and the clock advances by one second.
class SerialScheduler : private GroupDriver {
public:
    explicit SerialScheduler(const GroupSetup& setup)
        : m_group(setup, *this),
          m_calendar(m_group),
          m_random(setup.scenario.seed, RandomPurpose::scheduler, std::uint32_t(m_group.workers())),
          m_order(std::size_t(m_group.workers()))
    {
        std::iota(m_order.begin(), m_order.end(), 0);
    }
    [[nodiscard]] WorkerGroup& group() { return m_group; }

    /// Runs one round: dispatches the events that are due, then steps every runnable worker.
    void round(nn::ExecutionSlot* slot)
    {
        m_nowS += 1.0;
        while (m_calendar.nextTime() <= toTicks(m_nowS)) {
            Outbox outbox;
            dispatch(m_calendar.pop(), m_group, m_nowS, outbox, m_calendarAccess);
            flushOutbox(outbox);
        }
        for (std::size_t i = m_order.size(); i > 1; --i) {
            std::swap(m_order[i - 1], m_order[m_random.below(std::uint32_t(i))]);
        }
        for (const int worker : m_order) {
            if (m_group.isLocal(worker)) {
                step(worker, slot);
            }
        }
    }
    void applyCommand(const Intervention& fault)
    {
        Outbox outbox;
        apply({fault}, m_group, m_nowS, outbox, m_calendarAccess);
        flushOutbox(outbox);
    }
    /// Works like the LiveScheduler function of the same name.
    template <class Act>
    void intervene(const Act& act)
    {
        Outbox outbox;
        act(outbox);
        flushOutbox(outbox);
    }
    [[nodiscard]] double now() const { return m_nowS; }

    /// Saves the cluster's state and the schedule between two rounds, or loads them into a new one of the same
    /// scenario.
    void serialize(Archive& archive)
    {
        archive(m_group);
        archive.section("rounds");
        archive.seconds(m_nowS);
        archive(m_random);
        for (int& worker : m_order) {
            archive.bounded(worker, 0, m_group.workers() - 1);
        }
        archive(m_calendar);
    }

    /// Calls \p visit for every message in flight, including those that await retransmission.
    template <class Visit>
    void visitMessagesInFlight(Visit visit) const
    {
        m_calendar.visitMessages([&](EventType, const RoutedMessage& message) { visit(message); });
    }
    /// Returns the number of messages in flight, excluding those that await retransmission.
    [[nodiscard]] std::size_t inFlight() const
    {
        std::size_t count = 0;
        m_calendar.visitMessages(
            [&](EventType kind, const RoutedMessage&) { count += kind == EventType::resend ? 0 : 1; });
        return count;
    }

private:
    void onRunnable(int) override {}  // Every round checks all workers anyway.
    void scheduleResend(RoutedMessage message, double atS) override
    {
        m_calendar.add(toTicks(atS), EventType::resend, Flight{std::move(message), {}});
    }
    void scheduleTimer(const TimerTicket& ticket, double atS) override { m_calendar.add(toTicks(atS), ticket); }
    void scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS) override
    {
        m_calendar.add(toTicks(untilS), EventType::rejoinTimeout, std::uint32_t(ticket.replica), ticket.incarnation);
    }

    void step(int worker, nn::ExecutionSlot* slot)
    {
        Outbox outbox;
        const std::optional<StepTicket> ticket = m_group.beginStep(worker, m_nowS, outbox);
        flushOutbox(outbox);
        if (ticket) {
            m_group.finishStep(*ticket, m_group.computeStep(*ticket, slot), m_nowS, outbox);
            flushOutbox(outbox);
        }
    }
    void flushOutbox(Outbox& outbox)
    {
        while (!outbox.empty()) {
            Outbox answers;
            for (RoutedMessage& message : outbox) {
                std::optional<Flight> flight = m_group.router().send(std::move(message), m_nowS);
                if (!flight) {
                    continue;
                }
                const double deliveredS =
                    m_group.network().arrive(flight->message.from, flight->message.to, flight->departure);
                if (deliveredS <= m_nowS) {
                    m_group.deliver(std::move(flight->message), m_nowS, answers);
                } else {
                    m_calendar.add(toTicks(deliveredS), EventType::arrival, std::move(*flight));
                }
            }
            outbox = std::move(answers);
        }
    }

    WorkerGroup m_group;
    EventCalendar m_calendar;
    UnlockedCalendarAccess m_calendarAccess{m_calendar};
    RandomStream m_random;
    std::vector<int> m_order;
    double m_nowS = 0.0;
};

}  // namespace gossip::test
