// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/global_average.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>

namespace gossip {

namespace {

/// All-reduce SGD, the usual synchronous data-parallel training.
///
/// The algorithm: at every step, the workers average their gradients, and each clips the mean and gives it to its
/// optimizer. For plain SGD, this is
///     x ← x − η Σ_j g_j / M,
/// which equals one worker with the combined batch. All use the first member's learning rate, because a schedule in
/// time gives each a slightly different one. Messages: one Collective per step.
///
/// Equal updates keep the models equal but cannot make them so. After a fault, a new group therefore first averages
/// its parameters and restarts its optimizers. In a workload without gradients, the workers average their
/// parameters at every step.
class AllReduceSgd : public GlobalAverage {
public:
    struct Options {
        Collective collective = Collective::fastest;
        void describe(OptionKeys& keys) { keys.add(collective, collectiveKey()); }
    };
    AllReduceSgd(const Options& options, int workers) : GlobalAverage(1, options.collective, workers) {}

    void beforeStep(Worker& worker) override
    {
        GlobalAverage::beforeStep(worker);
        if (sharesGradients(worker)) {
            worker.optimizer()->deferUpdate();
        }
    }

    void afterStep(Worker& worker) override
    {
        m_gradient = sharesGradients(worker) ? Gradient::computed : Gradient::none;
        GlobalAverage::afterStep(worker);
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        if (notice.kind == Notice::driftEnded && sharesGradients(worker)) {
            // This worker's model may now differ from the others, and only a new group averages its parameters.
            requestNewGroup();
        }
        GlobalAverage::handle(worker, notice);
    }

    void serialize(Archive& archive) override
    {
        archive.enumeration(m_gradient, Gradient::sent);
        archive(m_optimizersDiffer);
        GlobalAverage::serialize(archive);
    }

private:
    enum class Gradient {
        none,      ///< No gradient is waiting to be applied.
        computed,  ///< The gradient has not entered an average yet.
        sent,      ///< The gradient is in an average that has not completed.
    };

    static bool sharesGradients(Worker& worker) { return worker.optimizer() != nullptr; }

    Operand contribution(Worker& worker) override
    {
        if (!sharesGradients(worker)) {
            return {worker.parameters()};
        }
        WorkerOptimizer& optimizer = *worker.optimizer();
        if (!isNewGroup()) {
            m_gradient = Gradient::sent;
            return {optimizer.gradient(), optimizer.learningRate()};
        }
        // A gradient that is merely computed gets its average after this one; see hasMoreToAverage(). One whose average
        // was interrupted is applied locally, and reaches the others through the mean of the parameters.
        if (m_gradient == Gradient::sent) {
            // Training has to go on even if a short timeout interrupts every average of gradients.
            optimizer.applyDeferred(worker.parameters(), optimizer.learningRate());
            m_gradient = Gradient::none;
        }
        return {worker.parameters()};
    }

    void applyMean(Worker& worker, const Operand& mean) override
    {
        if (!sharesGradients(worker) || isNewGroup()) {
            m_optimizersDiffer = true;
            GlobalAverage::applyMean(worker, mean);
            return;
        }
        WorkerOptimizer& optimizer = *worker.optimizer();
        if (m_optimizersDiffer) {
            optimizer.reset();
            m_optimizersDiffer = false;
        }
        std::ranges::copy(mean.values, optimizer.gradient().begin());
        optimizer.applyDeferred(worker.parameters(), mean.learningRate);
        m_gradient = Gradient::none;
    }

    /// After a new group has averaged its parameters, the gradient of the step still has to be averaged.
    [[nodiscard]] bool hasMoreToAverage() const override { return m_gradient == Gradient::computed; }
    void onStateReplaced(Worker&) override { m_gradient = Gradient::none; }

    Gradient m_gradient = Gradient::none;  ///< What has become of the latest step's gradient, until it is applied.
    bool m_optimizersDiffer = false;       ///< True from an average of parameters until the optimizer is reset.
};

}  // namespace

ProtocolEntry allReduceEntry()
{
    const auto traffic = [](const AllReduceSgd::Options& options, const TrafficInputs& run) {
        return collectiveTraffic(options.collective, run, 1.0);
    };
    ProtocolEntry entry = makeEntry<AllReduceSgd>(
        {.id = "allreduce",
         .label = GOSSIP_TEXT("All-reduce SGD"),
         .help = GOSSIP_TEXT("Synchronous SGD: at every step, the workers average their gradients, "
                             "which is equivalent to one worker with a larger batch. Every step waits for the "
                             "slowest worker, and one crash stalls all workers."),
         .source = "Patarasuk, Yuan 2009",
         .followsTopology = false,
         .reliable = true,
         .barrier = true,
         .family = ProtocolFamily::allReduce,
         .sharesOneModel = true},
        traffic);
    entry.adaptScenario = [](Scenario& scenario) {
        // All-reduce is the exact reference. Sparse broadcast is its compressed counterpart.
        if (scenario.workload == Workload::training) {
            scenario.network.compression = Compression::none;
        }
    };
    return entry;
}

}  // namespace gossip
