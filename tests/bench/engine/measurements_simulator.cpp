// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "tests/bench/engine/measurements.h"
#include "tests/bench/engine/vector_group.h"

#include <algorithm>
#include <vector>

namespace gossip::bench {
namespace {

constexpr int kWorkers = 10'000;
constexpr int kVectorLength = 16;
/// The minimum work of any simulator: a queue operation per event, and a copy and a mix per message.
class BaselineOperations {
public:
    BaselineOperations() : m_vectors(kWorkers, FlatArray(kVectorLength, 0.5F))
    {
        for (std::uint32_t worker = 0; worker < kWorkers; ++worker) {
            m_events.push({toTicks(VectorGroup::kStepS * m_random.uniform()), worker, 0, worker, 0});
        }
    }
    void cycleEvents()
    {
        for (int i = 0; i < kWorkers; ++i) {
            SimEvent event = m_events.take();
            event.time += toTicks(VectorGroup::kStepS * (1.0 + VectorGroup::kJitter * m_random.uniform()));
            m_events.push(event);
        }
    }
    void exchange()
    {
        for (int i = 0; i < kWorkers; ++i) {
            const ArrayPool::PooledArray message = m_pool.acquire();
            const FlatArray& from = m_vectors[m_random.below(kWorkers)];
            std::copy(from.begin(), from.end(), message->begin());
            mixInto(m_vectors[m_random.below(kWorkers)], *message, 0.3F);
        }
    }

private:
    RandomStream m_random{1, RandomPurpose::exchange, 0};
    EventQueue m_events;
    ArrayPool m_pool{kVectorLength};
    std::vector<FlatArray> m_vectors;
};

}  // namespace

SimulatorThroughput measureSimulator(BenchSession& session, double seconds)
{
    constexpr double kStepS = VectorGroup::kStepS;
    VectorGroup group(Workload::averaging, kWorkers, kVectorLength);
    group.runFor(20.0 * kStepS);  // Warm up until all workers have started and the pools have grown.
    BaselineOperations bare;
    BestTime events;
    BestTime exchanges;
    SimulatorThroughput time{kWorkers, kVectorLength};
    session.runRounds(seconds, [&] {
        const std::uint64_t before = group.events();
        const auto start = Clock::now();
        group.runFor(2.0 * kStepS);
        time.rate = std::max(time.rate, double(group.events() - before) / secondsSince(start));
        events.time([&] { bare.cycleEvents(); });
        exchanges.time([&] { bare.exchange(); });
    });
    // Fraction of events.
    constexpr double kMessages = VectorGroup::kProbability / (1.0 + VectorGroup::kProbability);
    time.limit = kWorkers / (events.seconds() + kMessages * exchanges.seconds());
    return time;
}

}  // namespace gossip::bench
