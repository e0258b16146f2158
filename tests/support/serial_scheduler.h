// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/agenda.h"
#include "core/philox.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

namespace gossip::test {

/// Steps its cluster on the calling thread in rounds, every worker once a round in a seeded random order, each round
/// lasting one second of made-up time: exact and repeatable, for tests of what the live clock does with threads.
class SerialScheduler : private ClusterHost {
public:
    explicit SerialScheduler(const ClusterSetup& setup)
        : m_cluster(setup, *this),
          m_agenda(m_cluster),
          m_random(setup.scenario.seed, Purpose::scheduler, std::uint32_t(m_cluster.workers())),
          m_order(std::size_t(m_cluster.workers()))
    {
        std::iota(m_order.begin(), m_order.end(), 0);
    }
    [[nodiscard]] Cluster& cluster() { return m_cluster; }

    /// One round: what is due by now happens, then every worker that can steps.
    void round(nn::Slot* slot)
    {
        m_nowS += 1.0;
        while (m_agenda.next() <= toTicks(m_nowS)) {
            Outbox outbox;
            happen(m_agenda.pop(), m_cluster, m_nowS, outbox, m_withAgenda);
            dispatch(outbox);
        }
        for (std::size_t i = m_order.size(); i > 1; --i) {
            std::swap(m_order[i - 1], m_order[m_random.below(std::uint32_t(i))]);
        }
        for (const int worker : m_order) {
            if (m_cluster.isHere(worker)) {
                step(worker, slot);
            }
        }
    }
    void apply(const Fault& fault)
    {
        Outbox outbox;
        obey({fault}, m_cluster, m_nowS, outbox, m_withAgenda);
        dispatch(outbox);
    }
    /// As LiveScheduler's.
    template <class Act>
    void intervene(const Act& act)
    {
        Outbox outbox;
        act(outbox);
        dispatch(outbox);
    }
    [[nodiscard]] double now() const { return m_nowS; }

    /// The cluster's state and the schedule; between two rounds.
    void save(StateWriter& out) const
    {
        m_cluster.save(out);
        out.section("rounds");
        out.number(m_nowS);
        m_random.save(out);
        for (const int worker : m_order) {
            out.integer(std::int32_t(worker));
        }
        m_agenda.save(out);
    }
    /// Into a new one of the same scenario.
    void load(StateReader& in)
    {
        m_cluster.load(in);
        in.section("rounds");
        m_nowS = in.number(0.0, kLongestS);
        m_random.load(in);
        for (int& worker : m_order) {
            worker = in.integer<std::int32_t>(0, m_cluster.workers() - 1);
        }
        m_agenda.load(in, m_cluster.arrays());
    }

    /// Calls \p visit with every message on its way, those that wait to be sent again included.
    template <class Visit>
    void visitFlying(Visit visit) const
    {
        m_agenda.visitMessages([&](Due, const ModelMessage& message) { visit(message); });
    }
    /// Messages on their way, without those that wait to be sent again.
    [[nodiscard]] std::size_t inFlight() const
    {
        std::size_t count = 0;
        m_agenda.visitMessages([&](Due kind, const ModelMessage&) { count += kind == Due::resend ? 0 : 1; });
        return count;
    }

private:
    void mayStep(int) override {}  // everybody is asked in every round
    void sendAgain(ModelMessage message, double atS) override
    {
        m_agenda.add(toTicks(atS), Due::resend, Flight{std::move(message), {}});
    }
    void wake(const TimerTicket& ticket, double atS) override { m_agenda.add(toTicks(atS), ticket); }
    void expectAnswer(const RejoinTicket& ticket, double untilS) override
    {
        m_agenda.add(toTicks(untilS), Due::answerOverdue, std::uint32_t(ticket.node), ticket.life);
    }

    void step(int worker, nn::Slot* slot)
    {
        Outbox outbox;
        const std::optional<StepTicket> ticket = m_cluster.begin(worker, m_nowS, outbox);
        dispatch(outbox);
        if (ticket) {
            m_cluster.finish(*ticket, m_cluster.compute(*ticket, slot), m_nowS, outbox);
            dispatch(outbox);
        }
    }
    void dispatch(Outbox& outbox)
    {
        while (!outbox.empty()) {
            Outbox answers;
            for (ModelMessage& message : outbox) {
                std::optional<Flight> flight = m_cluster.mail().depart(std::move(message), m_nowS);
                if (!flight) {
                    continue;
                }
                const double deliveredS =
                    m_cluster.network().arrive(flight->message.from, flight->message.to, flight->departure);
                if (deliveredS <= m_nowS) {
                    m_cluster.deliver(std::move(flight->message), m_nowS, answers);
                } else {
                    m_agenda.add(toTicks(deliveredS), Due::arrival, std::move(*flight));
                }
            }
            outbox = std::move(answers);
        }
    }

    Cluster m_cluster;
    Agenda m_agenda;
    OwnAgenda m_withAgenda{m_agenda};
    RandomStream m_random;
    std::vector<int> m_order;
    double m_nowS = 0.0;
};

}  // namespace gossip::test
