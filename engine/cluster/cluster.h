// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/cluster_view.h"
#include "cluster/directory.h"
#include "cluster/lives.h"
#include "cluster/mail.h"

#include <cstdint>
#include <optional>

namespace gossip {

/// A step between its start and its end.
struct StepTicket {
    int worker = 0;
    std::uint64_t life = 0;  ///< the worker's crash count when it started
};

/// Replicas that step and exchange. It has no threads and no clock of its own: its host calls it and passes the time.
///
/// Threading: every member is safe from every thread.
class Cluster : public ClusterView {
public:
    Cluster(const ClusterSetup& setup, ClusterHost& host);

    // --- a step, in three parts (engine/DESIGN.md, section 2) ---

    /// It lives, waits for nobody and the run has steps left to start.
    [[nodiscard]] bool isRunnable(int worker) const;
    /// Mixes the inbox and freezes the step's input. Empty when the worker cannot step now or the run's step limit is
    /// reached.
    std::optional<StepTicket> begin(int worker, double nowS, Outbox& outbox);
    /// The gradient; holds no lock. \return the loss
    float compute(const StepTicket& ticket, nn::Slot* slot);
    /// Applies the update and lets the protocol send. \return false when the step was dropped (its worker crashed or
    /// diverged)
    bool finish(const StepTicket& ticket, float loss, double nowS, Outbox& outbox);
    /// See Nodes::fetchSoon().
    void fetchSoon(int node, bool isStep, Nearness nearness) const { m_nodes.fetchSoon(node, isStep, nearness); }
    [[nodiscard]] bool isCurrent(const StepTicket& ticket) const;  ///< false: the step was dropped, its worker crashed
    /// How much longer than the fastest worker's the steps of this one take, as it is and as it was slowed down.
    [[nodiscard]] bool hasSpeedTrace() const { return !m_nodes.scenario.measured.speeds.empty(); }
    [[nodiscard]] double slowFactor(int worker) const { return m_nodes.slowFactor(worker); }

    // --- between the nodes ---

    [[nodiscard]] Lives& lives() { return m_lives; }
    [[nodiscard]] Directory directory() { return Directory(m_nodes); }
    [[nodiscard]] Mail& mail() { return m_mail; }
    [[nodiscard]] const Mail& mail() const { return m_mail; }
    using ClusterView::network;
    [[nodiscard]] Network& network() { return m_nodes.network; }
    [[nodiscard]] ArrayPool& arrays() { return m_nodes.arrays; }  ///< lends the messages' arrays
    /// The message is there: mixed into the inbox, answered, adopted, rejected or (cut, crashed receiver) lost. One
    /// for another process goes to the Transport.
    void deliver(ModelMessage&& message, double nowS, Outbox& outbox);
    /// Whether a message from another process is for a node that is here, and of a form that its protocol knows.
    [[nodiscard]] bool admits(const ModelMessage& message) const;
    /// Its receiver, which is here, takes it. \return false: it cannot now, and the message is as it was
    bool receive(ModelMessage& message, double nowS, Outbox& outbox);
    /// A timer is due.
    void timer(const TimerTicket& ticket, double nowS, Outbox& outbox);

    /// Everything that the scenario does not say, for going on later exactly from here. While no worker computes:
    /// between two steps or, for those whose step is open, between compute() and finish(). What is to happen later is
    /// the host's.
    void save(StateWriter& out) const;
    /// Into a new cluster of the same scenario (stop limits may differ), before anything else is called.
    void load(StateReader& in);

private:
    void take(Replica& receiver, ModelMessage&& message, PeerView& view) REQUIRES(receiver.mutex);
    void reject(Replica& receiver, ModelMessage&& message, PeerView& view) REQUIRES(receiver.mutex);

    Mail m_mail;
    Lives m_lives;
};

}  // namespace gossip
