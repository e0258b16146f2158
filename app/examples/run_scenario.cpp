// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a scenario and reads its metrics: eight workers learn handwritten digits with GoSGD over a lossy network.
#include "datasets/catalog/catalog.h"
#include "engine/core/platform/process.h"
#include "engine/run/run.h"
#include "engine/scenario/parser.h"

#include <cstdio>

using namespace gossip;

constexpr const char* kScenario = R"({
    "schema_version": 1, "clock": "simulated",
    "dataset": {"id": "digits"}, "model": {"id": "softmax"}, "training": {"batch": 16, "learning_rate": 0.1},
    "workers": {"count": 8, "step_ms": 10}, "protocol": {"id": "gosgd", "probability": 0.1}, "network": {"loss": 0.2},
    "stop": {"seconds": 2}, "evaluation": {"every_s": 0.25}})";

Result<void> runScenario()
{
    // GOSSIP_TRY_ASSIGN takes the value of a Result, or returns its error from this function.
    GOSSIP_TRY_ASSIGN(const Scenario scenario, parseScenario(kScenario));
    GOSSIP_TRY_ASSIGN(const DatasetPtr dataset, datasets::loadForTraining(scenario));
    // With RunOptions::folder, the run would also write its CSV files, checkpoints and model.
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Run> run, Run::start(scenario, dataset, RunOptions()));

    const Summary& summary = run->wait();
    if (summary.outcome != RunState::finished) {
        return Error{summary.reason};
    }
    RunUpdate update;
    run->drain(update);  // This can also be called repeatedly while the run is in progress.
    std::printf("time [s]  accuracy  consensus distance  messages lost\n");
    for (const Record& record : update.delta.records) {
        const MetricsRow& row = record.metrics;
        if (row.testAccuracy) {
            std::printf("%8.2f  %8.3f  %18.3f  %13ju\n", row.timeS, *row.testAccuracy, row.consensusDistance.value(),
                        std::uintmax_t(row.messagesLost));
        }
    }
    std::printf("Final accuracy: %.3f\n", summary.final.metrics.testAccuracy.value());
    return {};
}

int main()
{
    prepareProcess();
    const Result<void> done = runScenario();
    if (!done) {
        std::fprintf(stderr, "%s\n", done.error().str().c_str());
        return 1;
    }
    return 0;
}
