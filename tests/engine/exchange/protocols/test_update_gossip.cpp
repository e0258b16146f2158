// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/digit_runs.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/simulated_rig.h"

#include <QtTest>

#include <cmath>
#include <set>
#include <tuple>

namespace test_update_gossip {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Steps that add 1 to the only value, and record the gradient points.
struct UnitSteps : WorkFactory {
    struct Local : LocalWork {
        explicit Local(float* target) : point(target) {}
        void prepareStep(const StepInput&) override {}
        float compute(std::span<const float> x, nn::ExecutionSlot*) override
        {
            *point = x[0];
            return 0.0F;
        }
        void apply(std::span<float> x) override { x[0] += 1.0F; }
        float* point;
    };
    [[nodiscard]] std::size_t flatSize() const override { return 1; }
    [[nodiscard]] std::size_t parameterCount() const override { return 1; }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int, std::span<float> x) const override { x[0] = 0.0F; }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<Local>(&points[std::size_t(worker)]);
    }
    mutable std::array<float, 4> points{};
};

/// Returns the model of worker 0 after 300 steps, or 3 s, and where the last of them took its gradient.
std::pair<float, float> afterUnitSteps(double latencyMs, double speedOfLast = 1.0, double pushPeriod = 0.0)
{
    Scenario scenario = scenarioOf("update-gossip", {{"push_period", pushPeriod}}, Workload::randomWalk, 1, 4, 1);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    scenario.workers.speed = {1.0, 1.0, 1.0, speedOfLast};
    scenario.network.latencyMs = latencyMs;
    scenario.stop = {.seconds = 3.001};
    const auto work = std::make_shared<UnitSteps>();
    Listener listener;
    FullLedger ledger(1);
    SimulatedScheduler scheduler({scenario, work, listener, ledger}, nullptr, {.threads = 1});
    for (scheduler.start(); !scheduler.ended();) {
        scheduler.advance(10.0);
    }
    return {scheduler.group().modelsOf({0})[0][0], work->points[0]};
}

const QString kDecaying =
    "protocol.id=update-gossip network.latency_ms=30 workers.step_jitter=0.1 training.schedule.kind=cosine ";

}  // namespace

/// Tests the four rules of update gossip. The tests of all protocols cover its checkpoints and hostile messages.
class TestUpdateGossip : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLeadStandsInForTheUpdatesUnderWay();
    void aStragglerKeepsItsShare();
    void aStaleModelUndoesNoProgress();
    void withoutLossItSendsOnlyUpdatesAndNeverWaits();
    void missedUpdatesAreRepaired();
    void theRepairEndsAfterEveryKindOfFault();
};

void TestUpdateGossip::theLeadStandsInForTheUpdatesUnderWay()
{
    for (const int delay : {1, 4, 20}) {
        const auto [model, point] = afterUnitSteps(10.0 * delay - 5.0);
        QVERIFY(std::abs(model - (300.0F - 0.75F * float(delay))) < 0.01F);
        // Without any delay, step 300 would start from 299.
        QVERIFY2(std::abs(point - 299.0F) < 0.5F, qPrintable(QString::number(point)));
    }
}

void TestUpdateGossip::aStragglerKeepsItsShare()
{
    QVERIFY(std::abs(afterUnitSteps(0.0, 0.25).first - 300.0F) < 1.0F);
    QVERIFY(std::abs(afterUnitSteps(0.0, 0.1).first - (3 * 300.0F + 4 * 30.0F) / 4) < 1.0F);
}

void TestUpdateGossip::aStaleModelUndoesNoProgress()
{
    // Uncorrected, each of the 15 pushes would cost half of a delay of 10 steps.
    const float loss = afterUnitSteps(95.0).first - afterUnitSteps(95.0, 1.0, 20.0).first;
    QVERIFY2(std::abs(loss) < 10.0F, qPrintable(QString::number(loss)));
}

void TestUpdateGossip::withoutLossItSendsOnlyUpdatesAndNeverWaits()
{
    for (const char* seed : {"seed=1", "seed=2", "seed=3"}) {
        const Summary end = runOnDigits(kDecaying + "network.jitter_ms=10 " + seed);
        QCOMPARE(end.final.metrics.messagesSent, 3 * end.final.metrics.steps);
        // The updates under way remain. Workers that train alone score 0.29, at a distance of 1.
        QVERIFY(end.score > 0.8);
        QVERIFY(end.final.metrics.relativeConsensusDistance < 0.01);
        QCOMPARE(std::ranges::max(end.final.workers, {}, &WorkerRow::waitedS).waitedS, 0.0);
    }
}

void TestUpdateGossip::missedUpdatesAreRepaired()
{
    for (const QString fault : {R"("network","loss":0.5)", R"("partition","groups":[[0,1]])",
                                R"("link","from":0,"to":1,"loss":1)", R"("corrupt","mode":"nan","workers":[1])"}) {
        const QString settings = kDecaying + R"(faults=[{"at_s":0.05,"for_s":0.5,"kind":)" + fault + "}]";
        const Summary end = runOnDigits(settings);
        const double unrepaired =
            *runOnDigits(settings + " protocol.push_period=1000000").final.metrics.consensusDistance;
        QVERIFY2(end.score > 0.8, qPrintable(fault));
        QVERIFY2(end.final.metrics.consensusDistance < 0.1 * unrepaired, qPrintable(fault));
    }
}

void TestUpdateGossip::theRepairEndsAfterEveryKindOfFault()
{
    for (const std::string fault :
         {R"("partition","groups":[[0,1]],"for_s":0.05)", R"("network","loss":0.5,"for_s":0.5)",
          R"("link","from":0,"to":1,"loss":1,"for_s":0.5)", R"("corrupt","mode":"nan","workers":[1],"for_s":0.5)",
          R"("crash","workers":[1],"for_s":0.5)", R"("crash","workers":[1])"}) {
        const DriftingRig rig({"protocol.id=update-gossip", "workers.count=4", "network.latency_ms=15",
                               "stop.seconds=8", R"(faults=[{"at_s":0.2,"kind":)" + fault + "}]"});
        // A push is a second message to the same receiver in one step.
        std::set<std::tuple<double, int, int>> updates;
        double lastPushS = 0.0;
        for (const MessageTrace& sent : rig.sent()) {
            lastPushS = updates.emplace(sent.sentS, sent.from, sent.to).second ? lastPushS : sent.sentS;
        }
        QVERIFY2(lastPushS < 6.0, fault.c_str());
        QVERIFY2((lastPushS > 0.0) == (fault.find("for_s") != std::string::npos), fault.c_str());
    }
}

QTEST_GUILESS_MAIN(TestUpdateGossip)

}  // namespace test_update_gossip

#include "test_update_gossip.moc"
