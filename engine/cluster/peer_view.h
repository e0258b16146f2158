// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/nodes.h"

#include <utility>
#include <vector>

namespace gossip {

/// Messages that a call produced; whoever made the call hands them to Mail::depart() after all locks are released.
using Outbox = std::vector<ModelMessage>;

/// What a node's protocol may see and do, for the length of one call under the node's lock (of which protocols know
/// nothing: isHeld() tells clang). What the host must be told is kept until settle(), when no lock is held.
class PeerView : public Peer {
public:
    PeerView(Nodes& nodes, Replica& replica, double nowS, Outbox& outbox)
        : m_nodes(nodes),
          m_replica(replica),
          m_nowS(nowS),
          m_outbox(outbox)
    {}
    [[nodiscard]] int id() const override { return m_replica.id; }
    [[nodiscard]] int workers() const override { return m_nodes.workers(); }
    [[nodiscard]] double nowS() const override { return m_nowS; }
    std::span<float> parameters() override
    {
        m_replica.mutex.isHeld();
        return m_replica.x;
    }
    [[nodiscard]] std::size_t parameterCount() const override { return m_nodes.work->parameterCount(); }
    RandomStream& random() override
    {
        m_replica.mutex.isHeld();
        return m_replica.exchangeRandom;
    }
    [[nodiscard]] Neighbours neighbours() const override
    {
        return topology().out(m_replica.id, m_replica.steps.load());
    }
    [[nodiscard]] const Topology& topology() const override { return m_nodes.topologyAt(m_nowS); }
    WeightLedger& ledger() override { return m_nodes.ledger; }
    [[nodiscard]] bool reaches(int node) const override;
    [[nodiscard]] double uplinkBusyS() const override { return m_nodes.network.uplinkBusyS(m_replica.id, m_nowS); }
    [[nodiscard]] std::uint64_t seed() const override { return m_nodes.scenario.seed; }
    [[nodiscard]] std::size_t bytesOf(const Parcel& parcel) const override { return payloadOf(parcel) + kHeaderBytes; }
    [[nodiscard]] double secondsToSend(const Parcel& parcel) const override
    {
        return m_nodes.network.secondsToSend(m_replica.id, parcel.to, bytesOf(parcel), m_nowS);
    }
    void send(const Parcel& parcel) override;
    void vet(const Offered& offered, std::span<const float> own) override;
    [[nodiscard]] bool vets() const override { return m_replica.merge != nullptr; }
    void noteCounted(std::uint32_t workers) override;
    [[nodiscard]] int messagesUnderWay() const override;
    void noteMixed(int from, std::uint64_t senderStep, double share) override;
    void hold() override;
    void resume() override;
    /// It has waited, for whatever reason that ends.
    void endWait();
    [[nodiscard]] bool isStepping() const override
    {
        m_replica.mutex.isHeld();
        return m_replica.stepping;
    }
    void after(double delayS, std::uint64_t token) override;
    /// The worker can step from now on.
    void makeRunnable() { m_runnable = true; }
    /// Tells the host. Call without any lock.
    void settle()
    {
        if (m_runnable || !m_timers.empty()) {
            tellHost();
        }
    }

private:
    void tellHost();
    [[nodiscard]] Compression compressionOf(const Parcel& parcel) const;
    [[nodiscard]] std::size_t payloadOf(const Parcel& parcel) const;

    Nodes& m_nodes;
    Replica& m_replica;
    double m_nowS;
    Outbox& m_outbox;
    std::vector<std::pair<double, TimerTicket>> m_timers;
    bool m_runnable = false;
};

}  // namespace gossip
