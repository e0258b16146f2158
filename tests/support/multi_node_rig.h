// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/remote/session/reliable_channel.h"
#include "tests/support/group_rig.h"

#include <set>

namespace gossip::test {

/// A worker group with a vector workload that is split over several nodes. Each node has its own scheduler and
/// ReliableChannel. They are joined by a loopback that can lose, delay and duplicate wire messages. Single-threaded and
/// deterministic.
class SplitRig {
public:
    using ProcessId = transport::ProcessId;
    struct InTransit {
        ProcessId from;
        int rank;  ///< The sending node.
        ProcessId to;
        transport::WireMessage wireMessage;
    };

    struct Process : transport::Wire {
        Process(SplitRig& owner, int number)
            : rig(owner),
              rank(number),
              id(++owner.m_processes),
              ledger(rig.m_work->parameterCount()),
              reliableChannel({*this}, rig.m_rankOf, rig.scenario.nodes.inboxModels),
              serial({rig.scenario, rig.m_work, listener, ledger, {rig.m_rankOf, rank, &reliableChannel}}),
              group(serial.group())
        {}
        ~Process() override { reliableChannel.close(); }
        void send(ProcessId to, transport::Lane, transport::WireMessage wireMessage) override
        {
            rig.inTransit.push_back({id, rank, to, std::move(wireMessage)});
        }
        void wake() override {}
        template <class Act>
        void withCallContext(const Act& act)
        {
            serial.intervene([&](Outbox& outbox) {
                act(remote::ReliableChannel::CallContext{group, rig.codec, serial.now(), outbox});
            });
        }
        /// Visits the weights in workers, inboxes and the modeled network.
        void visitWeights(const WeightVisitor& visit) const
        {
            group.visitWeights(visit);
            serial.visitMessagesInFlight(
                [&](const RoutedMessage& message) { visit(message.weight, message.values()); });
        }

        SplitRig& rig;
        const int rank;
        const ProcessId id;
        Listener listener;
        FullLedger ledger;
        remote::ReliableChannel reliableChannel;
        SerialScheduler serial;
        WorkerGroup& group;
        double initial = 0.0;
        std::map<int, ProcessId> knownProcesses;
    };

    /// Places replica n on node n mod \p count, or blocks of \p together consecutive replicas on the same node.
    /// In a training scenario, vectors that never change stand in for the networks.
    SplitRig(const Scenario& wanted, int count, int together = 1)
        : scenario(wanted),
          codec(scenario, std::size_t(scenario.dimension)),
          m_work(makeWorkFactory(withoutTraining(scenario), nullptr, nullptr)),
          m_random(scenario.seed, RandomPurpose::link, 2000)
    {
        for (int replica = 0;
             replica < scenario.workers.count + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0); ++replica) {
            m_rankOf.push_back(replica / together % count);
        }
        for (int rank = 0; rank < count; ++rank) {
            parts.push_back(std::make_unique<Process>(*this, rank));
            parts.back()->initial = 1.0 / count;
        }
        exchangeNodeStatus();
        deliverInTransit();
    }

    void round()
    {
        exchangeNodeStatus();
        for (const auto& part : parts) {
            part->reliableChannel.resendControlMessages();
            part->serial.round(nullptr);
        }
        deliverInTransit();
    }
    void rounds(int count)
    {
        for (; count > 0; --count) {
            round();
        }
    }
    void apply(const Intervention& fault)
    {
        for (const auto& part : parts) {
            part->serial.applyCommand(fault);
        }
    }
    /// Simulates killing a node's process and starting a new one without saved state.
    void restart(int rank)
    {
        replace(rank, {});
        join(rank);
    }
    /// \param state  the saved state of the node's scheduler, or empty to start afresh
    void replace(int rank, const std::string& state)
    {
        Process& part = *(parts[std::size_t(rank)] = std::make_unique<Process>(*this, rank));
        if (!state.empty()) {
            Archive in = Archive::forLoading(state);
            in(part.serial);
        }
        part.withCallContext([](const auto& turn) { turn.group.lifecycle().setAway(true, turn.nowS, turn.outbox); });
        part.ledger.weight = 0.0;
    }
    void join(int rank)
    {
        exchangeNodeStatus();
        parts[std::size_t(rank)]->withCallContext(
            [](const auto& turn) { turn.group.lifecycle().setAway(false, turn.nowS, turn.outbox); });
    }
    /// Repairs the links and delivers all messages without running another step.
    void rest()
    {
        faultProbability = 0.0;
        cutOff = stopped = -1;
        exchangeNodeStatus();
        do {
            deliverInTransit();
            for (const auto& part : parts) {
                part->reliableChannel.resendControlMessages();
            }
        } while (!inTransit.empty());
    }

    [[nodiscard]] WeightAccount account() const { return remote::computeWeightAccount(balances()); }
    [[nodiscard]] std::map<ProcessId, remote::WeightBalance> balances() const
    {
        std::map<ProcessId, remote::WeightBalance> all;
        for (const auto& part : parts) {
            remote::WeightBalance& balance = all[part->id] = {part->initial, {}, part->ledger.weight, {}};
            part->visitWeights([&](const SumWeight& weight, auto x) { balance.held.add(weight.value(), x); });
            part->reliableChannel.addToBalance(balance);
        }
        return all;
    }
    /// Returns the models, indexed by replica.
    [[nodiscard]] std::vector<FlatArray> models() const
    {
        std::vector<FlatArray> all(m_rankOf.size());
        for (std::size_t replica = 0; replica < all.size(); ++replica) {
            holderOf(int(replica)).copyParameters(int(replica), all[replica]);
        }
        return all;
    }
    [[nodiscard]] WorkerGroup& holderOf(int replica) const
    {
        return parts[std::size_t(m_rankOf[std::size_t(replica)])]->group;
    }

    const Scenario scenario;
    const remote::ModelCodec codec;
    std::vector<InTransit> inTransit;
    std::vector<std::unique_ptr<Process>> parts;
    double faultProbability = 0.0;  ///< Probability of each of loss, delay and duplication of a wire message.
    int cutOff = -1;                ///< A disconnected node; the other nodes know of it.
    int stopped = -1;               ///< A node that reads no messages, unknown to the others.
    std::map<std::string, int> refused;
    std::function<void(InTransit&)> beforeDelivery = [](InTransit&) {};

private:
    static Scenario withoutTraining(Scenario scenario)
    {
        scenario.workload = scenario.workload == Workload::training ? Workload::averaging : scenario.workload;
        return scenario;
    }
    void exchangeNodeStatus()
    {
        for (const auto& part : parts) {
            for (const auto& other : parts) {
                if (other != part) {
                    part->withCallContext([&](const auto& turn) { receiveNodeStatus(*part, *other, turn); });
                }
            }
        }
    }
    void receiveNodeStatus(Process& part, Process& other, const remote::ReliableChannel::CallContext& turn) const
    {
        if (part.rank == cutOff || other.rank == cutOff) {
            part.knownProcesses.erase(other.rank);
            part.group.directory().markRankDown(other.rank);
            return part.reliableChannel.onNodeDown(other.rank, turn);
        }
        if (std::exchange(part.knownProcesses[other.rank], other.id) != other.id) {
            part.reliableChannel.onNodeUp(other.rank, other.id, turn);
        }
        for (const ReplicaReport& report : other.group.directory().localReports(turn.nowS)) {
            part.group.directory().updateProxy(report, 0, turn.nowS);
        }
        const std::vector<std::uint64_t> steps = other.group.directory().steps();
        for (std::size_t replica = 0; replica < steps.size(); ++replica) {
            part.group.directory().updateSteps(int(replica), steps[replica], turn.nowS);
        }
    }
    void deliverInTransit()
    {
        std::vector<InTransit> late;
        for (int hop = 0; hop < 100; ++hop) {
            for (const auto& part : parts) {
                part->withCallContext([&](const auto& turn) { part->reliableChannel.processOutgoing(turn); });
            }
            if (inTransit.empty()) {
                break;
            }
            for (InTransit& each : std::exchange(inTransit, {})) {
                const auto to =
                    std::find_if(parts.begin(), parts.end(), [&](const auto& part) { return part->id == each.to; });
                if (to == parts.end() || each.rank == cutOff || (*to)->rank == cutOff ||
                    m_random.uniform() < faultProbability) {
                    continue;
                }
                const bool isLate = (*to)->rank == stopped || m_random.uniform() < faultProbability;
                if (isLate || m_random.uniform() < faultProbability) {
                    late.push_back(each);
                }
                if (!isLate) {
                    deliver(each, **to);
                }
            }
        }
        inTransit.insert(inTransit.begin(), late.begin(), late.end());
    }
    void deliver(InTransit& each, Process& to)
    {
        beforeDelivery(each);
        const auto dispatch =
            std::get<remote::ChannelMessage>(remote::decodeEnvelope(each.wireMessage.header)->payload);
        to.withCallContext([&](const auto& turn) {
            if (const char* why =
                    to.reliableChannel.handleMessage(each.rank, each.from, dispatch, each.wireMessage.body, turn)) {
                ++refused[why];
            }
        });
    }

    std::shared_ptr<const WorkFactory> m_work;
    std::vector<int> m_rankOf;
    RandomStream m_random;
    ProcessId m_processes = 0;
};

}  // namespace gossip::test
