// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a protocol and compares it with GoSGD at equal traffic, on non-IID data: each worker sees only a few digits.
#include "engine/core/system/process.h"
#include "engine/exchange/protocols/registration.h"
#include "engine/experiment/comparison/comparison_result.h"
#include "engine/experiment/experiment.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/scenario/parser.h"

#include <datasets/catalog/catalog.h>

#include <cstdio>

using namespace gossip;

/// Every tau steps, a worker pushes its model to the worker 1, 2, 4, ... places ahead, which averages it with its own
/// (the one-peer exponential graph; Ying et al., arXiv 2110.13363). Unlike with GoSGD's random pushes, each worker
/// receives one model per round. For brevity, the example omits checkpoints, rejoining and the staleness metric.
class ExponentialPush : public Protocol {
public:
    explicit ExponentialPush(int tau) : m_tau(tau) {}

    void afterStep(NodeContext& context) override
    {
        if (++m_steps % m_tau == 0 && context.workers() > 1 && context.linkIsFree()) {
            context.send({.to = (context.id() + m_hop) % context.workers(), .values = context.parameters()});
            m_hop = 2 * m_hop < context.workers() ? 2 * m_hop : 1;
        }
    }

    // A message may arrive during a step, when the parameters must not change, so it waits for mix().
    void receive(NodeContext&, ModelMessage message) override { m_inbox.push_back(std::move(message)); }

    void mix(NodeContext& context) override
    {
        const std::span<float> own = context.parameters();
        for (const ModelMessage& message : m_inbox) {
            for (std::size_t i = 0; i < own.size(); ++i) {
                own[i] = 0.5F * (own[i] + message.values()[i]);
            }
        }
        m_inbox.clear();
    }

private:
    int m_tau;
    int m_steps = 0;
    int m_hop = 1;
    std::vector<ModelMessage> m_inbox;
};

constexpr const char* kScenario = R"({
    "schema_version": 1, "clock": "simulated", "dataset": {"id": "digits", "partition": {"kind": "shards"}},
    "model": {"id": "softmax"}, "training": {"batch": 16, "learning_rate": 0.1}, "workers": {"count": 8, "step_ms": 10},
    "protocol": {"id": "gosgd", "probability": 0.1}, "stop": {"seconds": 3},
    "evaluation": {"every_s": 0.1, "goal": 0.8}})";

Result<void> compareWithGoSgd()
{
    ProtocolEntry entry;
    entry.info.id = "exponential-push";
    entry.info.label = "Exponential push";
    entry.info.parameters = {protocol::localSteps(10)};  // Scenarios can set it as protocol.tau.
    entry.make = [](const ProtocolSpec& spec, int /*workers*/) {
        return std::make_unique<ExponentialPush>(int(spec.parameters.at("tau")));
    };
    GOSSIP_TRY(registerProtocol(entry));  // This must precede everything that reads the catalog.

    const Result<Scenario> scenario = parseScenario(kScenario);
    GOSSIP_TRY(scenario);
    const Result<ExperimentPlan> plan =
        planComparison({.scenario = *scenario, .protocols = {"exponential-push", "gosgd", "isolated"}});
    GOSSIP_TRY(plan);
    const auto load = [](const Scenario& run) { return datasets::loadForTraining(run); };
    FolderReservation reservation;
    const std::string folder = reservation.reserve(defaultRunFolder(*scenario));
    const Result<std::unique_ptr<Experiment>> experiment = Experiment::start(*plan, load, {.folder = folder});
    GOSSIP_TRY(experiment);

    const ComparisonResult result = comparisonResult((*experiment)->wait(), folder);
    std::printf("mean of 5 seeds      final score  lowest worker  consensus distance\n");
    for (const ArmResult& each : result.arms) {
        std::printf("%-16s  %14.3f  %13.3f  %18.3f\n", each.arm.protocol.c_str(), each.score.value().mean,
                    each.lowestScore.value().mean, each.consensusDistance.value().mean);
    }
    std::printf("%s\n", result.verdict.str().c_str());
    return {};
}

int main()
{
    prepareProcess();
    const Result<void> done = compareWithGoSgd();
    if (!done) {
        std::fprintf(stderr, "%s\n", done.error().str().c_str());
    }
    return done ? 0 : 1;
}
