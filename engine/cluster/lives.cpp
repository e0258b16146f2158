// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/lives.h"

#include "exporters/event_texts.h"

#include <gossip/catalogue.h>

#include <algorithm>
#include <memory>
#include <numeric>
#include <utility>
#include <variant>

namespace gossip {

namespace {

constexpr double kAnswerTimeoutS = 1.0;       // of a rejoiner, where waits have no end
constexpr double kOverRealLinesS = 10.0;      // the same at least: a new process has no state worth going on from
constexpr std::size_t kMostTakenBack = 1000;  // commands that can still be

}  // namespace

Disturbances::Change Lives::obey(const Command& command, double nowS, Outbox& outbox)
{
    Disturbances::Change change;
    if (const Fault* fault = std::get_if<Fault>(&command.what)) {
        change = act(*fault, nowS, outbox);
    } else if (const TakeBack* earlier = std::get_if<TakeBack>(&command.what)) {
        change = takeBack(earlier->number, nowS, outbox);
    } else if (const End* some = std::get_if<End>(&command.what)) {
        change = expire(some->disturbances, nowS, outbox);
    } else {
        change = restoreAll(nowS, outbox);
    }
    if (command.number > 0) {
        const Lock lock(m_nodes.changing);
        m_obeyed.emplace_back(command.number, change);
        if (m_obeyed.size() > kMostTakenBack) {
            m_obeyed.pop_front();
        }
    }
    return change;
}

/// Changes what is in force by \p act, which also logs it; then everybody follows.
/// \param revived  come back also when they had diverged
template <class Act>
Disturbances::Change Lives::disturb(const Act& act, const std::vector<int>& revived, double nowS, Outbox& outbox)
{
    const Lock changing(m_nodes.changing);
    auto next = std::make_shared<Disturbances>(*m_nodes.disturbances());
    Disturbances::Change change = act(*next);
    if (!change.isNothing()) {
        m_nodes.setDisturbances(std::move(next));
    }
    followDisturbances(revived, nowS, outbox);
    return change;
}

Disturbances::Change Lives::act(const Fault& fault, double nowS, Outbox& outbox)
{
    const auto act = [&](Disturbances& all) {
        Disturbances::Change change = all.act(fault, nowS);
        m_nodes.listener.onEvent(exporters::eventOfAct(fault, nowS, change.begun.empty() ? 0 : change.begun.front()));
        return change;
    };
    return disturb(act, fault.kind == FaultKind::rejoin ? fault.workers : std::vector<int>(), nowS, outbox);
}

Disturbances::Change Lives::expire(const std::vector<std::uint64_t>& ids, double nowS, Outbox& outbox)
{
    const auto end = [&](Disturbances& all) {
        Disturbances::Change change = all.end(ids, nowS);
        logChange(all, change);
        return change;
    };
    return disturb(end, {}, nowS, outbox);
}

Disturbances::Change Lives::takeBack(std::uint64_t number, double nowS, Outbox& outbox)
{
    Disturbances::Change earlier;
    {
        const Lock lock(m_nodes.changing);
        for (auto& [each, change] : m_obeyed) {
            if (each == number) {
                earlier = std::exchange(change, {});  // once
            }
        }
    }
    const auto undo = [&](Disturbances& all) {
        Disturbances::Change change = all.undo(earlier, nowS);
        logChange(all, change);
        return change;
    };
    return disturb(undo, {}, nowS, outbox);
}

Disturbances::Change Lives::restoreAll(double nowS, Outbox& outbox)
{
    const auto endAll = [&](Disturbances& all) {
        Disturbances::Change change = all.endAll(nowS);
        logChange(all, change);
        return change;
    };
    Disturbances::Change change = disturb(endAll, {}, nowS, outbox);
    Fault rejoin;
    rejoin.kind = FaultKind::rejoin;
    for (const auto& worker : m_nodes.replicas) {
        if (worker->life == Life::diverged) {
            rejoin.workers.push_back(m_nodes.named(worker->id));
        }
    }
    if (!rejoin.workers.empty()) {
        (void)act(rejoin, nowS, outbox);
    }
    return change;
}

void Lives::setAway(bool isAway, double nowS, Outbox& outbox)
{
    const Lock changing(m_nodes.changing);
    m_isAway = isAway;
    m_asksNobody = !findProtocol(m_nodes.scenario.protocol.id)->barrier &&  // who go in step need one round
                   std::ranges::none_of(m_nodes.replicas, [](const auto& each) { return each->isLiving(); });
    followDisturbances({}, nowS, outbox);
    m_asksNobody = false;
}

void Lives::logChange(const Disturbances& now, const Disturbances::Change& change)
{
    for (const std::uint64_t id : change.ended) {
        m_nodes.listener.onEvent(exporters::eventOfEnd(*now.find(id)));
    }
    for (const std::uint64_t id : change.begun) {
        m_nodes.listener.onEvent(exporters::eventOfReturn(*now.find(id)));
    }
}

/// Whoever is down now and still lives crashes; whoever is down no more comes back.
void Lives::followDisturbances(const std::vector<int>& revived, double nowS, Outbox& outbox)
{
    const std::shared_ptr<const Disturbances> now = m_nodes.disturbances();
    const bool hasProbability = startProbability(m_nodes.scenario.protocol).has_value();
    for (const auto& worker : m_nodes.replicas) {
        if (!m_nodes.placement.isHere(worker->id)) {
            continue;
        }
        const bool isDown = m_isAway || now->isDown(worker->id);
        {
            const Lock lock(worker->mutex);
            worker->corruption = now->corruption(worker->id);
            if (hasProbability) {
                worker->protocol->setProbability(now->probability(worker->id));
            }
            if (isDown && worker->life != Life::crashed) {
                leave(*worker, Life::crashed, nowS);
            }
        }
        const bool isRevived = std::find(revived.begin(), revived.end(), m_nodes.named(worker->id)) != revived.end();
        if (!isDown && (worker->life == Life::crashed || (worker->life == Life::diverged && isRevived))) {
            rejoin(*worker, nowS, outbox);
        }
    }
}

void Lives::leave(Replica& worker, Life becomes, double nowS)
{
    if (worker.life == Life::running) {
        Outbox none;  // what has left sends nothing
        PeerView view(m_nodes, worker, nowS, none);
        worker.protocol->leave(view);
        if (worker.held) {
            view.endWait();
        }
    }
    if (worker.waitingAdoption) {
        m_nodes.ledger.add(WeightLoss::dead, worker.waitingAdoption->weight, worker.waitingAdoption->values());
        worker.waitingAdoption.reset();
    }
    worker.life = becomes;
    ++worker.lives;
}

void Lives::diverge(Replica& worker, double nowS)
{
    leave(worker, Life::diverged, nowS);
    m_nodes.listener.onEvent(exporters::eventOfWorker(nowS, "diverged", m_nodes.named(worker.id)));
}

void Lives::rejoin(Replica& worker, double nowS, Outbox& outbox)
{
    {
        const Lock lock(worker.mutex);
        worker.life = Life::rejoining;
        worker.asked.clear();
    }
    askNextPeer(worker, nowS, outbox);
}

void Lives::askAgain(const RejoinTicket& ticket, double nowS, Outbox& outbox)
{
    Replica& rejoiner = m_nodes.at(ticket.node);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.life != Life::rejoining || rejoiner.lives != ticket.life || rejoiner.waitingAdoption) {
            return;
        }
    }
    askNextPeer(rejoiner, nowS, outbox);
}

void Lives::askNextPeer(Replica& rejoiner, double nowS, Outbox& outbox)
{
    std::optional<int> peer;
    const double waitsS = timeoutInForce(m_nodes.scenario.protocol);
    const double patienceS = std::max(waitsS > 0.0 ? waitsS : kAnswerTimeoutS,
                                      m_nodes.scenario.clock == Clock::distributed ? kOverRealLinesS : 0.0);
    PeerView view(m_nodes, rejoiner, nowS, outbox);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.life != Life::rejoining || rejoiner.waitingAdoption) {
            return;  // somebody's push came meanwhile
        }
        peer = m_nodes.exchanges && !m_asksNobody ? nextPeerToAsk(rejoiner) : std::nullopt;
        if (peer) {
            rejoiner.asked.push_back(*peer);
            view.send({.to = *peer, .content = Content::request, .patienceS = patienceS});
        } else {  // alone, it goes on from its own last state
            rejoiner.life = Life::running;
            rejoiner.protocol->comeBack(view);
            goOn(rejoiner, view, std::nullopt);
        }
    }
    view.settle();
    if (peer) {
        m_nodes.host.expectAnswer({rejoiner.id, rejoiner.lives}, nowS + patienceS);
    }
}

std::vector<int> Lives::peersToAsk(int rejoiner) const
{
    const std::optional<int> server = m_nodes.server();
    if (server && rejoiner != *server) {
        return {*server};
    }
    const Neighbours peers = server
                                 ? Neighbours::everyoneBut(rejoiner, m_nodes.workers())
                                 : m_nodes.topologyAt(m_nodes.lastProgressS).in(rejoiner);  // those who may send to it
    return {peers.begin(), peers.end()};
}

std::optional<int> Lives::nextPeerToAsk(Replica& rejoiner)
{
    // A failed connection is noticed at once, so only peers that could answer are asked.
    const auto isInVain = [&](int peer) {
        rejoiner.mutex.isHeld();
        return std::ranges::count(rejoiner.asked, peer) > 0 || !m_nodes.at(peer).isLiving() ||
               !m_nodes.network.connected(rejoiner.id, peer);
    };
    std::vector<int> candidates = peersToAsk(rejoiner.id);
    std::erase_if(candidates, isInVain);
    if (candidates.empty() && m_nodes.placement.transport) {  // its neighbours may have died with it, and its state too
        candidates.resize(std::size_t(m_nodes.workers()));
        std::iota(candidates.begin(), candidates.end(), 0);
        std::erase_if(candidates, isInVain);
    }
    if (candidates.empty()) {
        return std::nullopt;
    }
    return candidates[rejoiner.choice.below(std::uint32_t(candidates.size()))];
}

void Lives::adopt(Replica& worker, const ModelMessage& message, PeerView& view)
{
    worker.life = Life::running;
    worker.protocol->adopt(view, message);
    goOn(worker, view, m_nodes.named(message.from));
}

void Lives::goOn(Replica& worker, PeerView& view, std::optional<int> helper)
{
    if (worker.work) {
        worker.work->reset();
    }
    view.makeRunnable();
    m_nodes.listener.onEvent(exporters::eventOfWorker(view.nowS(), "rejoined", m_nodes.named(worker.id), helper));
}

}  // namespace gossip
