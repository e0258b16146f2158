// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/demo.h"

#include <array>
#include <numeric>

namespace gossip {

Result<ScenarioDocument> demoScenario(const ScenarioDocument& threeFactories, DemoRun run)
{
    // The first scenes learn slowly enough to be watched. In the races, each side has its best learning rate.
    // On the bad network, seed 5 gives a typical lead. Seed 1 would give gossip the largest of twenty.
    const std::string gentle = "training.learning_rate=0.015";
    const Settings own[] = {
        {"protocol.id=isolated", gentle, "stop.seconds=0", "stop.steps=" + std::to_string(kDemoSteps)},
        {"protocol.id=update-gossip", gentle, "protocol.density=0.33", "stop.seconds=3600"},
        {"protocol.id=update-gossip", "protocol_overrides.update-gossip.learning_rate=0.04", "stop.seconds=30",
         "network.latency_ms=150", "network.loss=0.1", "seed=5"},
        {"protocol.id=update-gossip", "stop.seconds=15"}};
    return threeFactories.with(own[std::size_t(run)]);
}

Result<DemoErrors> demoErrors(Run& run)
{
    std::array<double, 2> images = {};  // Of good parts, which are class 0, and of defects.
    std::array<double, 2> passed = {};
    for (int worker = 0; worker < run.scenario().workers.count; ++worker) {
        const Result<Evaluation> tested = run.evaluate({worker});
        GOSSIP_TRY(tested);
        for (std::size_t label = 0; label < tested->confusion.size(); ++label) {
            const std::vector<std::uint64_t>& answers = tested->confusion[label];
            images[label > 0 ? 1 : 0] += double(std::accumulate(answers.begin(), answers.end(), std::uint64_t{0}));
            passed[label > 0 ? 1 : 0] += double(answers.front());
        }
    }
    return DemoErrors{passed[1] / images[1], 1.0 - passed[0] / images[0]};
}

}  // namespace gossip
