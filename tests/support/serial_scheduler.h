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
class SerialScheduler : private ClusterHost {
public:
    explicit SerialScheduler(const ClusterSetup& setup)
        : m_cluster(setup, *this),
          m_calendar(m_cluster),
          m_random(setup.scenario.seed, RandomPurpose::scheduler, std::uint32_t(m_cluster.workers())),
          m_order(std::size_t(m_cluster.workers()))
    {
        std::iota(m_order.begin(), m_order.end(), 0);
    }
    [[nodiscard]] Cluster& cluster() { return m_cluster; }

    /// Runs one round: dispatches the events that are due, then steps every runnable worker.
    void round(nn::ExecutionSlot* slot)
    {
        m_nowS += 1.0;
        while (m_calendar.nextTime() <= toTicks(m_nowS)) {
            Outbox outbox;
            dispatch(m_calendar.pop(), m_cluster, m_nowS, outbox, m_calendarAccess);
            flushOutbox(outbox);
        }
        for (std::size_t i = m_order.size(); i > 1; --i) {
            std::swap(m_order[i - 1], m_order[m_random.below(std::uint32_t(i))]);
        }
        for (const int worker : m_order) {
            if (m_cluster.isLocal(worker)) {
                step(worker, slot);
            }
        }
    }
    void applyCommand(const Fault& fault)
    {
        Outbox outbox;
        apply({fault}, m_cluster, m_nowS, outbox, m_calendarAccess);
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
        archive(m_cluster);
        archive.section("rounds");
        archive.seconds(m_nowS);
        archive(m_random);
        for (int& worker : m_order) {
            archive.bounded(worker, 0, m_cluster.workers() - 1);
        }
        archive(m_calendar);
    }

    /// Calls \p visit for every message in flight, including those that await retransmission.
    template <class Visit>
    void visitMessagesInFlight(Visit visit) const
    {
        m_calendar.visitMessages([&](EventType, const ModelMessage& message) { visit(message); });
    }
    /// Returns the number of messages in flight, excluding those that await retransmission.
    [[nodiscard]] std::size_t inFlight() const
    {
        std::size_t count = 0;
        m_calendar.visitMessages(
            [&](EventType kind, const ModelMessage&) { count += kind == EventType::resend ? 0 : 1; });
        return count;
    }

private:
    void onRunnable(int) override {}  // Every round checks all workers anyway.
    void scheduleResend(ModelMessage message, double atS) override
    {
        m_calendar.add(toTicks(atS), EventType::resend, Flight{std::move(message), {}});
    }
    void scheduleTimer(const TimerTicket& ticket, double atS) override { m_calendar.add(toTicks(atS), ticket); }
    void scheduleRejoinTimeout(const RejoinTicket& ticket, double untilS) override
    {
        m_calendar.add(toTicks(untilS), EventType::rejoinTimeout, std::uint32_t(ticket.node), ticket.incarnation);
    }

    void step(int worker, nn::ExecutionSlot* slot)
    {
        Outbox outbox;
        const std::optional<StepTicket> ticket = m_cluster.beginStep(worker, m_nowS, outbox);
        flushOutbox(outbox);
        if (ticket) {
            m_cluster.finishStep(*ticket, m_cluster.computeStep(*ticket, slot), m_nowS, outbox);
            flushOutbox(outbox);
        }
    }
    void flushOutbox(Outbox& outbox)
    {
        while (!outbox.empty()) {
            Outbox answers;
            for (ModelMessage& message : outbox) {
                std::optional<Flight> flight = m_cluster.router().send(std::move(message), m_nowS);
                if (!flight) {
                    continue;
                }
                const double deliveredS =
                    m_cluster.network().arrive(flight->message.from, flight->message.to, flight->departure);
                if (deliveredS <= m_nowS) {
                    m_cluster.deliver(std::move(flight->message), m_nowS, answers);
                } else {
                    m_calendar.add(toTicks(deliveredS), EventType::arrival, std::move(*flight));
                }
            }
            outbox = std::move(answers);
        }
    }

    Cluster m_cluster;
    EventCalendar m_calendar;
    UnlockedCalendarAccess m_calendarAccess{m_calendar};
    RandomStream m_random;
    std::vector<int> m_order;
    double m_nowS = 0.0;
};

}  // namespace gossip::test
