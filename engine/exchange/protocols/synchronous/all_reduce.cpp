// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/ring_average.h"
#include "engine/exchange/protocols/registration.h"

namespace gossip {

namespace {

/// All-reduce SGD (x ← x − η mean_j g_j), which is local SGD with tau = 1. The workers start identically, and the
/// update (including momentum, Nesterov and weight decay) is linear in parameters, momentum and gradient. Averaging the
/// updated parameters at every step, with each worker keeping its own momentum, therefore gives the same parameters as
/// averaging the gradients. With gradient clipping, these are the workers' clipped gradients.
///
/// The parameters that a worker contributes to a round are only an intermediate result, so it keeps its synchronized
/// models for measurements. It needs two, because the workers do not finish a round at the same instant.
class AllReduceSgd : public RingAverage {
public:
    AllReduceSgd(const Options&, int workers) : RingAverage(1, workers) {}

    void beforeStep(Worker& worker) override
    {
        RingAverage::beforeStep(worker);
        if (m_latest.empty()) {  // The worker starts from the initial model or from one that it has adopted.
            m_latest.assign(worker.parameters().begin(), worker.parameters().end());
        }
    }

    [[nodiscard]] ProtocolState state() const override
    {
        return {.synchronized = SynchronizedModels{round(), m_latest, m_previous}};
    }

    void serialize(Archive& archive) override
    {
        archive.parameters(m_latest);
        archive.parameters(m_previous);
        RingAverage::serialize(archive);
    }

private:
    void onAveraged(Worker&) override
    {
        m_previous.swap(m_latest);
        takeMean(m_latest);
    }

    void onStateReplaced(Worker&) override
    {
        m_latest.clear();
        m_previous.clear();
    }

    FlatArray m_latest;
    FlatArray m_previous;
};

}  // namespace

ProtocolEntry allReduceEntry()
{
    const auto traffic = [](const AllReduceSgd::Options&, const TrafficInputs& run) {
        return ringAllReduceTraffic(run, 1.0);
    };
    ProtocolEntry entry = makeEntry<AllReduceSgd>(
        {.id = "allreduce",
         .label = GOSSIP_TEXT("All-reduce SGD"),
         .help = GOSSIP_TEXT("Synchronous SGD: after every step, a ring all-reduce computes the exact average, "
                             "which is equivalent to one worker with a larger batch. Every step waits for the "
                             "slowest worker, and one crash stalls all workers."),
         .source = "Patarasuk, Yuan 2009",
         .reliable = true,
         .barrier = true,
         .family = ProtocolFamily::allReduce,
         .sendsFragments = true,
         .clipsOnly = true},
        traffic);
    entry.applyOverrides = [](Scenario& scenario) {
        // The ring carries parameters, and its result replaces them. Rounding them after every step would erase
        // each update that is smaller than the rounding error, so the training would stall or drift.
        if (scenario.workload == Workload::training) {
            scenario.network.compression = Compression::none;
        }
    };
    return entry;
}

}  // namespace gossip
