// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/cluster.h"

#include "core/vector_ops.h"
#include "exporters/event_texts.h"
#include "network/fault_state.h"

#include <cmath>
#include <memory>
#include <string>
#include <utility>

namespace gossip {

Cluster::Cluster(const ClusterSetup& setup, ClusterHost& host)
    : ClusterView(setup, host),
      m_mail(m_nodes),
      m_lives(m_nodes)
{}

bool Cluster::isRunnable(int worker) const
{
    const Replica& replica = m_nodes.at(worker);
    return replica.work && replica.isLiving() && !replica.held && m_nodes.steps.isTicketLeft();
}

bool Cluster::isCurrent(const StepTicket& ticket) const
{
    const Replica& replica = m_nodes.at(ticket.worker);
    return replica.isLiving() && replica.lives == ticket.life;
}

std::optional<StepTicket> Cluster::begin(int id, double nowS, Outbox& outbox)
{
    Replica& worker = m_nodes.at(id);
    PeerView view(m_nodes, worker, nowS, outbox);
    {
        const Lock lock(worker.mutex);
        if (worker.life != Life::running || worker.held || !m_nodes.steps.start()) {
            return std::nullopt;
        }
        worker.protocol->mix(view);
        worker.work->freeze({worker.steps.load(), m_nodes.epochsDone(), worker.corruption == CorruptMode::labelFlip});
        worker.point = worker.protocol->gradientPoint(worker.x);
        worker.stepping = true;
        worker.stepBeganS = nowS;
    }
    view.settle();
    return StepTicket{id, worker.lives.load()};
}

float Cluster::compute(const StepTicket& ticket, nn::Slot* slot)
{
    Replica& worker = m_nodes.at(ticket.worker);
    return worker.work->compute(worker.point, slot);
}

bool Cluster::finish(const StepTicket& ticket, float loss, double nowS, Outbox& outbox)
{
    Replica& worker = m_nodes.at(ticket.worker);
    PeerView view(m_nodes, worker, nowS, outbox);
    bool stepped = false;
    {
        const Lock lock(worker.mutex);
        worker.stepping = false;
        const bool sameLife = worker.life == Life::running && worker.lives == ticket.life;
        stepped = sameLife && std::isfinite(loss);
        if (stepped) {
            worker.work->apply(worker.x);
            worker.newestLoss = loss;
            worker.tally.lossSum += double(loss);
            ++worker.tally.lossCount;
            worker.steps.store(worker.steps.load() + 1, std::memory_order_release);  // nobody else does
            m_nodes.steps.end();
            m_nodes.lastProgressS.store(nowS, std::memory_order_relaxed);
            m_nodes.listener.onLoss({nowS, worker.id, loss, worker.stepBeganS});
            worker.protocol->afterStep(view);
        } else {
            m_nodes.steps.drop();  // another worker may make up for the dropped step
            if (sameLife) {
                worker.newestLoss = loss;
                m_lives.diverge(worker, nowS);
            } else if (worker.waitingAdoption) {
                m_lives.adopt(worker, *worker.waitingAdoption, view);
                worker.waitingAdoption.reset();
            }
        }
    }
    view.settle();
    return stepped;
}

void Cluster::deliver(ModelMessage&& message, double nowS, Outbox& outbox)
{
    if (!m_nodes.placement.isHere(message.to)) {
        m_nodes.placement.transport->send(std::move(message));
    } else if (!receive(message, nowS, outbox)) {
        m_mail.trace(message, MessageFate::lost, nowS);
        m_mail.lose(std::move(message), nowS);
    }
}

bool Cluster::admits(const ModelMessage& message) const
{
    const Replica& receiver = m_nodes.at(message.to);
    const Lock lock(receiver.mutex);
    return m_nodes.placement.isHere(message.to) &&
           (message.content == Content::request ? !message.parameters
                                                : receiver.protocol->admits(message, m_nodes.work->flatSize()));
}

bool Cluster::receive(ModelMessage& message, double nowS, Outbox& outbox)
{
    Replica& worker = m_nodes.at(message.to);
    PeerView view(m_nodes, worker, nowS, outbox);
    bool arrives = false;
    {
        const Lock lock(worker.mutex);
        const bool adoptable = worker.life == Life::rejoining && message.content == Content::model;
        // A message is counted where its sender is.
        arrives = (worker.life == Life::running || adoptable) &&
                  (m_nodes.placement.isHere(message.from)
                       ? m_nodes.network.deliver(message.from, message.to, message.payloadBytes + kHeaderBytes)
                       : m_nodes.network.connected(message.from, message.to));
        if (arrives) {
            m_nodes.lastProgressS.store(nowS, std::memory_order_relaxed);
            take(worker, std::move(message), view);
        }
    }
    view.settle();
    return arrives;
}

void Cluster::take(Replica& worker, ModelMessage&& message, PeerView& view)
{
    const bool finite = allFinite(message.values());
    m_mail.trace(message, finite ? MessageFate::delivered : MessageFate::rejected, view.nowS());
    if (!finite) {
        reject(worker, std::move(message), view);
    } else if (message.content == Content::request) {
        worker.protocol->welcome(view, message.from);
    } else if (worker.life == Life::running) {
        worker.protocol->receive(view, std::move(message));
    } else if (worker.waitingAdoption) {  // only the first answer counts; a second is lost with its weight
        m_nodes.ledger.add(WeightLoss::lost, message.weight, message.values());
    } else if (worker.stepping) {  // a dropped step still reads x
        worker.waitingAdoption = std::move(message);
    } else {
        m_lives.adopt(worker, message, view);
    }
}

void Cluster::reject(Replica& receiver, ModelMessage&& message, PeerView& view)
{
    m_mail.forget(WeightLoss::rejected, message);
    ++m_nodes.rejected;
    if (receiver.rejectedFrom.insert(message.from).second) {  // the first of a sender is news, the rest is counted
        m_nodes.listener.onEvent(
            exporters::eventOfWorker(view.nowS(), "rejected", m_nodes.named(receiver.id), m_nodes.named(message.from)));
    }
    if (receiver.life == Life::running) {
        receiver.protocol->rejected(view, std::move(message));
    }
}

void Cluster::timer(const TimerTicket& ticket, double nowS, Outbox& outbox)
{
    Replica& worker = m_nodes.at(ticket.node);
    PeerView view(m_nodes, worker, nowS, outbox);
    {
        const Lock lock(worker.mutex);
        if (worker.life == Life::running && worker.lives == ticket.life) {
            worker.protocol->onTimer(view, ticket.token);
        }
    }
    view.settle();
}

void Cluster::save(StateWriter& out) const
{
    out.section("cluster");
    out.integer(std::uint64_t(m_nodes.replicas.size()));
    out.integer(std::uint64_t(m_nodes.work->flatSize()));
    m_nodes.steps.save(out);
    m_mail.save(out);
    for (const auto* count : {&m_nodes.rejected, &m_nodes.halvesLost}) {
        out.integer(count->load());
    }
    out.number(m_nodes.lastProgressS.load());
    saveInterval(out);
    m_nodes.ledger.save(out);
    m_nodes.network.save(out);
    out.section("disturbances");
    saveDisturbances(out, *m_nodes.disturbances());
    for (const auto& replica : m_nodes.replicas) {
        out.section("worker " + std::to_string(replica->id));
        if (m_nodes.placement.isHere(replica->id)) {
            replica->save(out);
        } else {
            out.integer(replica->steps.load());
        }
    }
}

void Cluster::load(StateReader& in)
{
    const auto nodes = int(m_nodes.replicas.size());
    in.section("cluster");
    (void)in.integer<std::uint64_t>(m_nodes.replicas.size(), m_nodes.replicas.size());
    (void)in.integer<std::uint64_t>(m_nodes.work->flatSize(), m_nodes.work->flatSize());
    m_nodes.steps.load(in);
    m_mail.load(in);
    for (auto* count : {&m_nodes.rejected, &m_nodes.halvesLost}) {
        *count = in.integer<std::uint64_t>();
    }
    m_nodes.lastProgressS = in.number();
    loadInterval(in);
    m_nodes.ledger.load(in);
    m_nodes.network.load(in);
    in.section("disturbances");
    auto inForce = std::make_shared<Disturbances>(m_nodes.scenario, server().has_value());
    loadDisturbances(in, *inForce, nodes, server().has_value());
    m_nodes.setDisturbances(std::move(inForce));
    for (const auto& replica : m_nodes.replicas) {
        in.section("worker " + std::to_string(replica->id));
        if (m_nodes.placement.isHere(replica->id)) {
            replica->load(in, m_nodes.arrays, nodes);
        } else {
            replica->steps = in.integer<std::uint64_t>();
        }
    }
}

}  // namespace gossip
