// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/vector_ops.h"
#include "engine/scenario/parser.h"
#include "tests/support/serial_scheduler.h"

#include <cmath>
#include <memory>
#include <mutex>
#include <vector>

namespace gossip::test {

/// A worker group listener that records everything it receives.
class Listener : public GroupListener {
public:
    void onEvent(const Event& event) override
    {
        const std::lock_guard lock(m_mutex);
        events.push_back(event);
    }
    void onMessage(const MessageTrace& trace) override
    {
        const std::lock_guard lock(m_mutex);
        traces.push_back(trace);
    }
    std::size_t eventsSoFar()
    {
        const std::lock_guard lock(m_mutex);
        return events.size();
    }

    std::vector<Event> events;
    std::vector<MessageTrace> traces;

private:
    std::mutex m_mutex;
};

/// A ledger that also tracks Σ w·x of the weight that was lost.
class FullLedger : public WeightLedger {
public:
    explicit FullLedger(std::size_t dimension) : weighted(dimension, 0.0) {}
    void add(const SumWeight& w, std::span<const float> x) override { book(w.value(), x); }
    void restore(const SumWeight& w, std::span<const float> x) override { book(-w.value(), x); }

    void serialize(Archive& archive) override
    {
        archive.anyNumber(weight);
        for (double& value : weighted) {
            archive.anyNumber(value);
        }
    }

    double weight = 0.0;
    std::vector<double> weighted;

private:
    void book(double w, std::span<const float> x)
    {
        const std::lock_guard lock(m_mutex);
        weight += w;
        for (std::size_t i = 0; i < x.size(); ++i) {
            weighted[i] += w * double(x[i]);
        }
    }
    std::mutex m_mutex;
};

/// Returns a validated scenario for a vector workload, which needs no dataset.
inline Scenario vectorScenario(Workload workload, int workers, int dimension, double probability, std::uint64_t seed)
{
    Scenario scenario;
    scenario.workload = workload;
    scenario.dimension = dimension;
    scenario.workers.count = workers;
    scenario.seed = seed;
    scenario.protocol.id = "gosgd";
    scenario.protocol.parameters = {{"probability", probability}};
    return *checkScenario(scenario);
}

/// A worker group with a vector workload on the SerialScheduler, with the sums that invariant checks need.
struct SerialRig {
    explicit SerialRig(const Scenario& wanted)
        : scenario(wanted),
          work(makeWorkFactory(scenario, nullptr, nullptr)),
          ledger(work->parameterCount()),
          serial({scenario, work, listener, ledger}),
          group(serial.group())
    {}

    /// Returns Σ w over workers, inboxes, messages in flight and the ledger, which must be 1.
    double totalWeight()
    {
        SumWeight sum;
        group.visitWeights([&](const SumWeight& w, std::span<const float>) { sum += w; });
        serial.visitMessagesInFlight([&](const RoutedMessage& m) { sum += m.weight; });
        return sum.value() + ledger.weight;
    }
    /// Returns Σ w·x over the same places as totalWeight().
    std::vector<double> totalWeighted()
    {
        std::vector<double> sum = ledger.weighted;
        const auto add = [&](const SumWeight& w, std::span<const float> x) {
            for (std::size_t i = 0; i < x.size(); ++i) {
                sum[i] += w.value() * double(x[i]);
            }
        };
        group.visitWeights(add);
        serial.visitMessagesInFlight([&](const RoutedMessage& m) {
            if (m.parameters) {
                add(m.weight, *m.parameters);
            }
        });
        return sum;
    }

    Scenario scenario;
    std::shared_ptr<const WorkFactory> work;
    Listener listener;
    FullLedger ledger;
    SerialScheduler serial;
    WorkerGroup& group;
};

}  // namespace gossip::test
