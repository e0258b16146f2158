// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/remote/session/reliable_channel.h"
#include "tests/support/group_rig.h"

#include <set>

namespace gossip::test {

/// A worker group with a vector workload that is split over several hosts. Each host has its own scheduler and
/// ReliableChannel. They are joined by a loopback that can lose, delay and duplicate wire messages. Single-threaded and
/// deterministic.
class SplitRig {
public:
    using ProcessId = transport::ProcessId;
    struct InTransit {
        ProcessId from;
        int host;  ///< The sending host.
        ProcessId to;
        transport::WireMessage wireMessage;
    };

    struct Process : transport::Wire {
        Process(SplitRig& owner, int number)
            : rig(owner),
              host(number),
              id(++owner.m_processes),
              ledger(rig.m_work->flatSize()),
              reliableChannel({*this}, rig.m_hostOf, rig.scenario.nodes.inboxModels),
              serial({rig.scenario, rig.m_work, listener, ledger, {rig.m_hostOf, host, &reliableChannel}}),
              group(serial.group())
        {}
        ~Process() override { reliableChannel.close(); }
        void send(ProcessId to, transport::Lane, transport::WireMessage wireMessage) override
        {
            rig.inTransit.push_back({id, host, to, std::move(wireMessage)});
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
        const int host;
        const ProcessId id;
        Listener listener;
        FullLedger ledger;
        remote::ReliableChannel reliableChannel;
        SerialScheduler serial;
        WorkerGroup& group;
        double initial = 0.0;
        std::map<int, ProcessId> knownProcesses;
    };

    /// Places node n on host n mod \p count, or blocks of \p together consecutive nodes on the same host.
    /// In a training scenario, vectors that never change stand in for the networks.
    SplitRig(const Scenario& wanted, int count, int together = 1)
        : scenario(wanted),
          codec(scenario, nullptr),
          m_work(makeWorkFactory(withoutTraining(scenario), nullptr, nullptr)),
          m_random(scenario.seed, RandomPurpose::link, 2000)
    {
        for (int node = 0; node < scenario.workers.count + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0);
             ++node) {
            m_hostOf.push_back(node / together % count);
        }
        for (int host = 0; host < count; ++host) {
            parts.push_back(std::make_unique<Process>(*this, host));
            parts.back()->initial = 1.0 / count;
        }
        exchangeHostStatus();
        deliverInTransit();
    }

    void round()
    {
        exchangeHostStatus();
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
    void apply(const Fault& fault)
    {
        for (const auto& part : parts) {
            part->serial.applyCommand(fault);
        }
    }
    /// Simulates killing a host's process and starting a new one without saved state.
    void restart(int host)
    {
        replace(host, {});
        join(host);
    }
    /// \param state  the saved state of the host's scheduler, or empty to start afresh
    void replace(int host, const std::string& state)
    {
        Process& part = *(parts[std::size_t(host)] = std::make_unique<Process>(*this, host));
        if (!state.empty()) {
            Archive in = Archive::forLoading(state);
            in(part.serial);
        }
        part.withCallContext([](const auto& turn) { turn.group.lifecycle().setAway(true, turn.nowS, turn.outbox); });
        part.ledger.weight = 0.0;
    }
    void join(int host)
    {
        exchangeHostStatus();
        parts[std::size_t(host)]->withCallContext(
            [](const auto& turn) { turn.group.lifecycle().setAway(false, turn.nowS, turn.outbox); });
    }
    /// Repairs the links and delivers all messages without running another step.
    void rest()
    {
        faultProbability = 0.0;
        cutOff = stopped = -1;
        exchangeHostStatus();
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
    /// Returns the models, indexed by node.
    [[nodiscard]] std::vector<FlatArray> models() const
    {
        std::vector<FlatArray> all(m_hostOf.size());
        for (std::size_t node = 0; node < all.size(); ++node) {
            holderOf(int(node)).copyParameters(int(node), all[node]);
        }
        return all;
    }
    [[nodiscard]] WorkerGroup& holderOf(int node) const
    {
        return parts[std::size_t(m_hostOf[std::size_t(node)])]->group;
    }

    const Scenario scenario;
    const remote::ModelCodec codec;
    std::vector<InTransit> inTransit;
    std::vector<std::unique_ptr<Process>> parts;
    double faultProbability = 0.0;  ///< Probability of each of loss, delay and duplication of a wire message.
    int cutOff = -1;                ///< A disconnected host; the other hosts know of it.
    int stopped = -1;               ///< A host that reads no messages, unknown to the others.
    std::map<std::string, int> refused;
    std::function<void(InTransit&)> beforeDelivery = [](InTransit&) {};

private:
    static Scenario withoutTraining(Scenario scenario)
    {
        scenario.workload = scenario.workload == Workload::training ? Workload::averaging : scenario.workload;
        return scenario;
    }
    void exchangeHostStatus()
    {
        for (const auto& part : parts) {
            for (const auto& other : parts) {
                if (other != part) {
                    part->withCallContext([&](const auto& turn) { receiveHostStatus(*part, *other, turn); });
                }
            }
        }
    }
    void receiveHostStatus(Process& part, Process& other, const remote::ReliableChannel::CallContext& turn) const
    {
        if (part.host == cutOff || other.host == cutOff) {
            part.knownProcesses.erase(other.host);
            part.group.directory().markHostDown(other.host);
            return part.reliableChannel.onHostDown(other.host, turn);
        }
        if (std::exchange(part.knownProcesses[other.host], other.id) != other.id) {
            part.reliableChannel.onHostUp(other.host, other.id, turn);
        }
        for (const ReplicaReport& report : other.group.directory().localReports(turn.nowS)) {
            part.group.directory().updateProxy(report, 0, turn.nowS);
        }
        const std::vector<std::uint64_t> steps = other.group.directory().steps();
        for (std::size_t node = 0; node < steps.size(); ++node) {
            part.group.directory().updateSteps(int(node), steps[node], turn.nowS);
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
                if (to == parts.end() || each.host == cutOff || (*to)->host == cutOff ||
                    m_random.uniform() < faultProbability) {
                    continue;
                }
                const bool isLate = (*to)->host == stopped || m_random.uniform() < faultProbability;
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
                    to.reliableChannel.handleMessage(each.host, each.from, dispatch, each.wireMessage.body, turn)) {
                ++refused[why];
            }
        });
    }

    std::shared_ptr<const WorkFactory> m_work;
    std::vector<int> m_hostOf;
    RandomStream m_random;
    ProcessId m_processes = 0;
};

}  // namespace gossip::test
