// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/sgd.h"
#include "engine/run/evaluation_job.h"
#include "tests/bench/engine/measurements.h"

#include <numeric>

namespace gossip::bench {
namespace {

constexpr int kRepetitions = 2;  // Per round. The first repetition refills the caches after the previous round.

}  // namespace

Result<StepTime> measureStep(BenchSession& session, const RunSetup& setup, double seconds)
{
    const nn::NetOptions& options = setup.net->options();
    nn::ExecutionSlot slot(setup.net);
    FlatArray x(setup.net->parameterCount());
    setup.net->initialize(1, x);
    FlatArray velocity(x.size());
    FlatArray gradient(x.size());
    const auto work = setup.work->makeLocal(0);
    std::vector<std::uint32_t> images(std::size_t(options.batch));
    std::iota(images.begin(), images.end(), 0U);
    BestTime step;
    BestTime gather;
    BestTime update;
    std::uint64_t steps = 0;
    session.runRounds(seconds, [&] {
        for (int i = 0; i < kRepetitions; ++i) {
            step.time([&] {
                work->prepareStep({steps++, 0.0});
                work->compute(x, &slot);
                work->apply(x);
            });
        }
        gather.time([&] { setup.data->gather(setup.data->dataset->train, images, slot.trainingInput()); });
        update.time([&] { nn::sgdUpdate(x, velocity, gradient, 0.001F, 0.9F, 0.0F, false); });
    });
    StepTime time;
    time.model = setup.scenario.model.id;
    time.batch = options.batch;
    time.stepS = step.seconds();
    time.gatherS = gather.seconds();
    time.updateS = update.seconds();
    return time;
}

EvaluationTime measureEvaluation(BenchSession& session, const RunSetup& setup, double seconds)
{
    nn::ExecutionSlot slot(setup.net);
    FlatArray x(setup.net->parameterCount());
    setup.net->initialize(1, x);
    BestTime chunk;
    const int perChunk = setup.net->options().inferenceBatch;
    session.runRounds(seconds, [&] {
        EvaluationJob job(setup.net, setup.data);
        job.add(x, {.samples = kRepetitions * perChunk});
        for (int i = 0; i < kRepetitions; ++i) {
            chunk.time([&] { job.runChunk(slot); });
        }
    });
    EvaluationTime time;
    time.model = setup.scenario.model.id;
    time.images = setup.data->dataset->test.count();
    const double chunks = double(time.images) / perChunk;
    time.seconds = chunk.seconds() * chunks;
    return time;
}

}  // namespace gossip::bench
