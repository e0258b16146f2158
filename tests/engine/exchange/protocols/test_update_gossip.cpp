// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/digit_runs.h"
#include "tests/support/drifting_rig.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/simulated_rig.h"

#include <QtTest>

#include <cmath>

namespace test_update_gossip {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Steps that add 1 to the only value.
struct UnitSteps : WorkFactory {
    struct Local : LocalWork {
        void prepareStep(const StepInput&) override {}
        float compute(std::span<const float>, nn::ExecutionSlot*) override { return 0.0F; }
        void apply(std::span<float> x) override { x[0] += 1.0F; }
    };
    [[nodiscard]] std::size_t parameterCount() const override { return 1; }
    [[nodiscard]] int samplesPerStep() const override { return 0; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
    void initialize(int, std::span<float> x) const override { x[0] = 0.0F; }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int) const override { return std::make_unique<Local>(); }
};

/// Returns the model of worker 0 after 3 s, in which it makes 300 steps.
float afterUnitSteps(const std::map<std::string, double>& options, double latencyMs, double speedOfLast = 1.0)
{
    Scenario scenario = scenarioOf("update-gossip", options, Workload::randomWalk, 1, 4, 1);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    scenario.workers.speed = {1.0, 1.0, 1.0, speedOfLast};
    scenario.network.latencyMs = latencyMs;
    scenario.stop = {.seconds = 3.001};
    Listener listener;
    FullLedger ledger(1);
    SimulatedScheduler scheduler({scenario, std::make_shared<UnitSteps>(), listener, ledger}, nullptr, {.threads = 1});
    for (scheduler.start(); !scheduler.ended();) {
        scheduler.advance(10.0);
    }
    return scheduler.group().modelsOf({0})[0][0];
}

/// Computes the rule directly: the value at which \p worker takes its \p step, among four workers with steps of 10 ms,
/// beats of 20 ms and a latency of 25 ms.
double expectedValue(int worker, int step, bool usesOwnSlope)
{
    struct Sender {
        double sum = 0.0;
        double slope = 0.0;
        double missingBeats = 0.0;
    };
    std::array<Sender, 4> senders;
    for (int from = 0; from < 4; ++from) {
        Sender& sender = senders[std::size_t(from)];
        const int arrived = std::max(0, 10 * step - (from == worker ? 0 : 25)) / 20;
        for (int beat = 0; beat < arrived; ++beat) {
            const double update = (driftOf(from, 2 * beat, 0) + driftOf(from, 2 * beat + 1, 0)) / 2.0;
            sender.sum += update;
            sender.slope = 0.7 * sender.slope + 0.3 * update;
        }
        sender.missingBeats = step / 2.0 - arrived;
    }
    double value = driftOf(0, -1, 0);
    for (const Sender& sender : senders) {
        value +=
            (sender.sum + sender.missingBeats * (usesOwnSlope ? senders[std::size_t(worker)] : sender).slope) / 4.0;
    }
    return value;
}

const QString kDecaying = "protocol.id=update-gossip protocol.density=0.3 network.latency_ms=30 "
                          "workers.step_jitter=0.1 training.schedule.kind=cosine ";

}  // namespace

/// Tests update gossip without faults. The tests of all protocols cover its checkpoints.
class TestUpdateGossip : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void itFollowsTheRule();
    void withoutDelayItIsAllReduce();
    void theBeatIsOneStepAndOneDelay();
    void aStragglerKeepsItsShare();
    void withoutLossItSendsOnlyUpdatesAndDoesNotWait();
};

void TestUpdateGossip::itFollowsTheRule()
{
    for (const std::string prediction : {"peers", "own"}) {
        const DriftingRig rig({"protocol.id=update-gossip", "protocol.density=1", "protocol.beat_ms=20",
                               "protocol.prediction=" + prediction, "workers.count=4", "network.latency_ms=25"},
                              DriftingRig::Start::alike);
        for (int worker = 0; worker < 4; ++worker) {
            for (int step = 0; step < 99; ++step) {
                // The updates are rounded to about four digits.
                const double error = rig.at(worker, step) - expectedValue(worker, step, prediction == "own");
                QVERIFY2(std::abs(error) < 1e-3, qPrintable(QString("step %1: %2").arg(step).arg(error)));
            }
        }
    }
}

void TestUpdateGossip::withoutDelayItIsAllReduce()
{
    // All-reduce clips the mean gradient, and update gossip each worker's own.
    const QString same = "network.latency_ms=0 training.momentum=0.9 training.clip_norm=0 training.learning_rate=0.01 ";
    const double gossip = *runOnDigits(same + "protocol.id=update-gossip protocol.density=1").final.metrics.testLoss;
    const double allReduce = *runOnDigits(same + "protocol.id=allreduce").final.metrics.testLoss;
    QVERIFY2(std::abs(gossip / allReduce - 1.0) < 0.002, qPrintable(QString("%1, %2").arg(gossip).arg(allReduce)));
}

void TestUpdateGossip::theBeatIsOneStepAndOneDelay()
{
    // Each beat adds 1. The first beats are shorter, until a round trip has been measured.
    for (const double latencyMs : {0.0, 10.0, 30.0, 90.0}) {
        const double beats = double(afterUnitSteps({}, latencyMs));
        const double expected = 3000.0 / (10.0 + latencyMs);
        QVERIFY2(std::abs(beats - expected - 5.0) < 12.0, qPrintable(QString("%1 for %2").arg(beats).arg(expected)));
    }
    QVERIFY(std::abs(afterUnitSteps({{"beat_ms", 50.0}}, 30.0) - 60.0F) < 0.1F);
}

void TestUpdateGossip::aStragglerKeepsItsShare()
{
    // The beat is half of its step, but at most four steps of the others.
    QVERIFY(std::abs(afterUnitSteps({}, 0.0, 0.25) - 150.0F) < 4.0F);
    // Until its first update tells its pace, the others go on without it, in ten beats instead of two and a half.
    QCOMPARE_LT(std::abs(afterUnitSteps({}, 0.0, 0.1) - 75.0F - 0.75F * 7.5F), 6.0F);
}

void TestUpdateGossip::withoutLossItSendsOnlyUpdatesAndDoesNotWait()
{
    for (const char* seed : {"seed=1", "seed=2", "seed=3"}) {
        const Summary end = runOnDigits(kDecaying + "training.learning_rate=0.4 network.jitter_ms=10 " + seed);
        // A beat has about four steps, and a model would take 2,600 bytes.
        QVERIFY(end.final.metrics.messagesSent < end.final.metrics.steps);
        QVERIFY(end.final.metrics.payloadBytes < 200.0 * double(end.final.metrics.messagesSent));
        // Workers that train alone score 0.29, at a distance of 1.
        QVERIFY(end.score > 0.8);
        QVERIFY(end.final.metrics.relativeConsensusDistance < 0.01);
        // At the start, a worker does not know the delay yet.
        QVERIFY(std::ranges::max(end.final.workers, {}, &WorkerRow::waitedS).waitedS < 0.05);
    }
}

QTEST_GUILESS_MAIN(TestUpdateGossip)

}  // namespace test_update_gossip

#include "test_update_gossip.moc"
