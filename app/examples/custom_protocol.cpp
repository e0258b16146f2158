// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a protocol and compares it with GoSGD at equal traffic, on non-IID data: each worker sees only a few digits.
#include "datasets/catalog/catalog.h"
#include "engine/compare/comparison.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/core/platform/process.h"
#include "engine/exchange/protocols/registration.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/scenario/scenario_document.h"

#include <cstdio>

using namespace gossip;

/// Every tau steps, a worker pushes its model to the worker 1, 2, 4, ... places ahead, which averages it with its own
/// (the one-peer exponential graph; Ying et al., arXiv 2110.13363). Unlike with GoSGD's random pushes, each worker
/// receives one model per round. A model that is more than a round old counts half as much.
class ExponentialPush : public Protocol {
public:
    struct Options {
        unsigned tau = 10;  // Scenarios can set it as protocol.tau.
        void describe(OptionKeys& keys) { keys.add(tau, localStepsKey()); }
    };
    struct Header {
        unsigned round = 0;
        void serialize(Archive& archive) { archive(round); }  // A member that is used as an index needs bounded().
    };
    using Headers = HeaderTypes<Header>;

    explicit ExponentialPush(const Options& options) : m_tau(options.tau) {}

    void beforeStep(Worker& worker) override
    {
        for (const Message& message : m_inbox) {
            const bool isStale = message.header.as<Header>().round + 1 < currentRound();
            worker.mix(message, isStale ? 0.25 : 0.5);
        }
        m_inbox.clear();
    }

    void afterStep(Worker& worker) override
    {
        ++m_steps;
        const bool isPushDue = m_steps % m_tau == 0;
        if (!isPushDue || worker.workers() < 2 || !worker.linkIsFree()) {
            return;
        }
        const int receiver = (worker.id() + m_hop) % worker.workers();
        worker.send({.to = receiver, .values = worker.parameters(), .header = Header{currentRound()}});
        m_hop *= 2;
        if (m_hop >= worker.workers()) {
            m_hop = 1;
        }
    }

    // A message may arrive during a step, when the parameters must not change, so it waits for beforeStep().
    void receive(Worker&, Message message) override { m_inbox.push_back(std::move(message)); }

    void handle(Worker&, const Notice& notice) override
    {
        if (notice.kind == Notice::crashed) {
            m_inbox.clear();
        }
    }

    void serialize(Archive& archive) override
    {
        archive(m_steps, m_inbox);
        archive.bounded(m_hop, 1, archive.replicaCount());
    }

private:
    [[nodiscard]] unsigned currentRound() const { return m_steps / m_tau; }

    unsigned m_tau;
    unsigned m_steps = 0;
    int m_hop = 1;  // The next push goes to the worker this many places ahead.
    std::vector<Message> m_inbox;
};

constexpr const char* kScenario = R"({
    "schema_version": 1, "clock": "simulated", "dataset": {"id": "digits", "partition": {"kind": "shards"}},
    "model": {"id": "softmax"}, "training": {"batch": 16, "learning_rate": 0.1}, "workers": {"count": 8, "step_ms": 10},
    "protocol": {"id": "gosgd", "probability": 0.1}, "stop": {"seconds": 3},
    "evaluation": {"every_s": 0.1, "goal": 0.8}})";

Result<void> compareWithGoSgd()
{
    // This must precede everything that reads the catalog of protocols, such as parsing a scenario.
    GOSSIP_TRY(registerProtocol(
        makeEntry<ExponentialPush>({.id = "exponential-push", .label = "Exponential push", .followsTopology = false})));

    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, ScenarioDocument::parse(kScenario));
    GOSSIP_TRY_ASSIGN(const ComparisonPlan plan,
                      planComparison({.scenario = document, .protocols = {"exponential-push", "gosgd", "isolated"}}));
    const auto load = [](const Scenario& run) { return datasets::loadForTraining(run); };
    FolderReservation reservation;
    const std::string folder = reservation.reserve(defaultRunFolder(document.scenario()));
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Comparison> comparison, Comparison::start(plan, load, {.folder = folder}));

    const ComparisonResult result = comparisonResult(comparison->wait(), folder);
    std::printf("mean of 5 seeds      final score  lowest worker  consensus distance\n");
    for (const VariantResult& each : result.variants) {
        std::printf("%-16s  %14.3f  %13.3f  %18.3f\n", each.variant.protocol.c_str(), each.score.value().mean,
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
        return 1;
    }
    return 0;
}
