// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property threads long
#include "datasets/import/import.h"
#include "engine/exchange/network/event_format.h"
#include "engine/scenario/parser.h"
#include "tests/support/faults.h"
#include "tests/support/random_fault.h"
#include "tests/support/seeds.h"
#include "tests/support/simulated_rig.h"
#include "tests/support/simulated_runs.h"

#include <QElapsedTimer>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>
#include <utility>

namespace test_simulated_clock {

using namespace gossip;
using namespace gossip::test;

/// Tests the simulated clock: event times are exact, and the files do not depend on the computer or its load.
class TestSimulatedClock : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filesAreTheSameForEveryRunAndThreadCount_data();
    void filesAreTheSameForEveryRunAndThreadCount();
    void commandsAndTheirReplayLeaveTheSameFiles();
    void stepsTakeExactlyTheirTime();
    void aSlowFaultCountsFromTheNextStepOn();
    void jitterHasMeanOneAndChangesNoOtherDraw();
    void speedsAndJitterAreDrawnApart();
    void messagesIncurLatencyAndQueueOnTheLink();
    void messagesAreDeliveredBeforeStepsOfTheSameInstant();
    void eventsOfOneInstantKeepTheirOrder();
    void eventsStayInOrderWhileOthersAreAdded();
    void aCrashDropsTheStepInFlightAtOnce();
    void twoWorkersThatAlwaysExchangeAgreeAtOnce();
    void randomWalkSpreadMatchesTheReference();
    void sumWeightsAndLedgerAddUpToOneUnderRandomFaults();
    void aMeasuredStepTimeIsRecorded();
    void manySoftmaxWorkersLearn();
};

void TestSimulatedClock::filesAreTheSameForEveryRunAndThreadCount_data()
{
    QTest::addColumn<bool>("trains");
    QTest::addColumn<int>("seed");
    for (int seed = 1; seed <= test::seeds(4); ++seed) {
        QTest::addRow("training, faults %d", seed) << true << seed;
        QTest::addRow("random walk, faults %d", seed) << false << seed;
    }
}

void TestSimulatedClock::filesAreTheSameForEveryRunAndThreadCount()
{
    QFETCH(bool, trains);
    QFETCH(int, seed);
    Scenario scenario = scenarioFrom(kTraining, {"seed=" + std::to_string(seed)});
    if (!trains) {
        scenario.workload = Workload::randomWalk;
        scenario.stop.seconds = 20.0;
    }
    RandomStream random(std::uint64_t(seed), RandomPurpose::noise, 9);
    for (int i = 0; i < 12; ++i) {
        Intervention fault = randomFault(random, true);
        fault.atS = scenario.stop.seconds * random.uniform();
        fault.forS = fault.forS ? std::optional(*fault.forS / 10.0) : std::nullopt;
        scenario.interventions.push_back(fault);
    }
    const CsvFiles first = filesOf(scenario, 1);
    QVERIFY(first.at("metrics.csv").count('\n') > 12);
    compare(filesOf(scenario, 2), first);
    compare(filesOf(scenario, 3), first);
    compare(filesOf(scenario, 2), first);
}

void TestSimulatedClock::commandsAndTheirReplayLeaveTheSameFiles()
{
    Scenario scenario = scenarioFrom(kTraining, {"stop.seconds=6"});
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = startRun(scenario, {.folder = folder, .threads = 2});
    run->setPace(10.0);
    RandomStream random(7, RandomPurpose::noise, 3);
    for (int i = 0; i < 12; ++i) {
        Intervention fault = randomFault(random, true);
        fault.forS.reset();
        run->post(fault);
        // Deliberately lets the commands arrive at arbitrary simulated times. The replay must match whatever they are.
        QTest::qSleep(30);
    }
    run->setPace(0.0);
    run->wait();
    RunUpdate update;
    run->drain(update);
    for (const Event& event : update.delta.events) {
        if (event.intervention) {
            scenario.interventions.push_back(*event.intervention);
        }
    }
    QCOMPARE(scenario.interventions.size(), std::size_t(12));
    compare(filesOf(*parseScenario(toJson(scenario)), 1), csvFiles(folder));
}

void TestSimulatedClock::stepsTakeExactlyTheirTime()
{
    Scenario scenario = simulated(Workload::averaging, 3, 0.0);
    scenario.workers.speed = {1.0, 0.25, 2.0};
    SimulatedRig rig(scenario);
    rig.runTo(1.0);
    QCOMPARE(rig.simulated.now(), 1.0);
    QCOMPARE(rig.stepsOf(0), 100U);
    QCOMPARE(rig.stepsOf(1), 25U);
    QCOMPARE(rig.stepsOf(2), 200U);
}

void TestSimulatedClock::aSlowFaultCountsFromTheNextStepOn()
{
    Scenario scenario = simulated(Workload::averaging, 2, 0.0);
    Intervention slow;
    slow.kind = InterventionKind::slow;
    slow.workers = {1};
    slow.factor = 4.0;
    slow.atS = 0.105;  // within a step that takes its 10 ms; then 40 ms each, from 0.11 s
    slow.forS = 0.4;   // the step that began at 0.47 s ends at 0.51 s; from then on 10 ms again
    scenario.interventions = {slow};
    SimulatedRig rig(scenario);
    rig.runTo(0.51);
    QCOMPARE(rig.stepsOf(0), 51U);
    QCOMPARE(rig.stepsOf(1), 11U + 10U);
    rig.runTo(1.0);
    QCOMPARE(rig.stepsOf(1), 11U + 10U + 49U);
}

void TestSimulatedClock::jitterHasMeanOneAndChangesNoOtherDraw()
{
    Scenario scenario = simulated(Workload::averaging, 4, 0.0);
    scenario.workers.stepJitter = 0.5;
    SimulatedRig rig(scenario);
    rig.runTo(400.0);
    for (int worker = 0; worker < 4; ++worker) {  // relative error of 40,000 steps' mean: 0.53/√40,000 = 0.27 %
        const double steps = double(rig.stepsOf(worker));
        QVERIFY2(std::abs(steps / 40000.0 - 1.0) < 0.015, qPrintable(QString::number(steps)));
    }
    QVERIFY(rig.stepsOf(0) != rig.stepsOf(1));
}

void TestSimulatedClock::speedsAndJitterAreDrawnApart()
{
    SimulatedRig rig(scenarioFrom(R"({"schema_version": 1, "workload": "averaging", "clock": "simulated",
        "workers": {"count": 64, "step_ms": 10, "speed": {"kind": "lognormal", "sigma": 0.3}, "step_jitter": 0.3}})"));
    rig.runTo(0.0095);  // Identical draws would all take the median, 9.56 ms.
    int over = 0;
    for (int worker = 0; worker < 64; ++worker) {
        over += rig.stepsOf(worker) > 0 ? 1 : 0;
    }
    QVERIFY2(over > 16, qPrintable(QString::number(over)));
    QVERIFY2(over < 48, qPrintable(QString::number(over)));
}

void TestSimulatedClock::messagesIncurLatencyAndQueueOnTheLink()
{
    Scenario scenario = simulated(Workload::averaging, 2, 1.0);
    scenario.dimension = 1000;
    scenario.network.latencyMs = 2.0;
    // Payload and header take about 17 ms, which is longer than a step, so the link saturates.
    scenario.network.bandwidthMbps = 2.0;
    SimulatedRig rig(scenario);
    rig.runTo(0.2);
    std::vector<MessageTrace> arrived;
    for (const MessageTrace& trace : rig.listener.traces) {
        if (trace.status == MessageStatus::delivered && trace.from == 0) {
            arrived.push_back(trace);
        }
    }
    QVERIFY(arrived.size() > 8);
    const Network::Totals totals = rig.group.network().totals();
    const double bytes = double(totals.payloadBytes) / double(totals.sent) + 310.0;
    QVERIFY(bytes >= 4310.0);
    const double transmissionS = 8.0 * (bytes + 3 * 66) / 2e6;  // Each of the three packets has headers.
    for (std::size_t k = 0; k < arrived.size(); ++k) {
        QVERIFY(std::abs(arrived[k].sentS - 0.01 * double(k + 1)) < 1e-9);
        QVERIFY(std::abs(arrived[k].arrivesS - (0.01 + double(k + 1) * transmissionS + 0.002)) < 2e-8);
    }
}

void TestSimulatedClock::messagesAreDeliveredBeforeStepsOfTheSameInstant()
{
    Scenario scenario = simulated(Workload::averaging, 2, 1.0);
    scenario.network.latencyMs = 10.0;  // exactly a step
    SimulatedRig rig(scenario);
    std::vector<FlatArray> x(3);
    rig.group.copyParameters(0, x[0]);
    rig.group.copyParameters(1, x[1]);
    rig.runTo(0.02);
    rig.group.copyParameters(0, x[2]);
    for (std::size_t i = 0; i < x[2].size();
         ++i) {  // The received push weighs 1/4, and the worker has 1/8 left after its second push.
        QVERIFY(std::abs(x[2][i] - (x[0][i] + 2.0F * x[1][i]) / 3.0F) < 1e-6F);
    }
}

void TestSimulatedClock::eventsOfOneInstantKeepTheirOrder()
{
    EventQueue queue;
    RandomStream random(3, RandomPurpose::noise, 0);
    for (std::uint64_t order = 0; order < 5000; ++order) {
        queue.push({Ticks(random.below(50)), order, 0, 0, 0});
    }
    SimEvent before = queue.take();
    constexpr std::uint64_t kAfterAll = std::uint64_t{1} << 63U;
    std::uint64_t order = 5000;
    for (int popped = 1; !queue.empty(); ++popped) {
        const SimEvent event = queue.take();
        QVERIFY(event.time > before.time || (event.time == before.time && event.order > before.order));
        before = event;
        if (popped % 3 == 0 && event.order < kAfterAll) {
            queue.push({event.time, order++, 0, 0, 0});
            queue.push({event.time, kAfterAll | order++, 0, 0, 0});
        }
    }
    QVERIFY(order > 6000);
}

void TestSimulatedClock::eventsStayInOrderWhileOthersAreAdded()
{
    for (std::uint32_t seed = 1; seed <= 100; ++seed) {
        RandomStream random(seed, RandomPurpose::noise, 0);
        EventQueue queue;
        std::set<std::pair<Ticks, std::uint64_t>> expected;
        Ticks now = 0;
        const std::size_t least = seed % 2 == 0 ? 0 : 10 * seed;  // Small and large queues.
        for (std::uint64_t order = 0; order < 3000; ++order) {
            if (order == 2000) {
                queue.remove([](const SimEvent& event) { return event.order % 7 == 0; });
                std::erase_if(expected, [](const auto& event) { return event.second % 7 == 0; });
            }
            if (expected.size() <= least || random.below(2) == 0) {
                const std::uint32_t distance = std::uint32_t{1} << random.below(31);  // From 1 ns to about 1 s.
                const Ticks time = random.below(4) == 0 ? now : now + random.below(distance);
                queue.push({time, order, 0, 0, 0});
                expected.emplace(time, order);
                continue;
            }
            const SimEvent event = queue.take();
            QVERIFY2((std::pair(event.time, event.order) == *expected.begin()),
                     qPrintable(QStringLiteral("seed %1, event %2").arg(seed).arg(order)));
            expected.erase(expected.begin());
            QCOMPARE(queue.size(), expected.size());
            now = std::max(now, event.time) - random.below(2);  // the live clock may be a little late
        }
        queue.visit([&](const SimEvent& event) { QCOMPARE(expected.erase({event.time, event.order}), 1U); });
        QVERIFY(expected.empty());
    }
}

void TestSimulatedClock::aCrashDropsTheStepInFlightAtOnce()
{
    Scenario scenario = simulated(Workload::averaging, 2, 0.0);
    Intervention crash;
    crash.workers = {1};
    crash.atS = 0.105;
    crash.forS = 0.002;
    scenario.interventions = {crash};
    SimulatedRig rig(scenario);
    rig.runTo(1.0);
    QCOMPARE(rig.stepsOf(0), 100U);
    QCOMPARE(rig.stepsOf(1), 10U + 89U);  // Step 11 is dropped; stepping resumes at 0.107 s.
}

void TestSimulatedClock::twoWorkersThatAlwaysExchangeAgreeAtOnce()
{
    // Both push half of equal weights, so each mixes ½ and ½ at the start of its second step.
    SimulatedRig rig(simulated(Workload::averaging, 2, 1.0));
    std::vector<FlatArray> x(3);
    rig.group.copyParameters(0, x[0]);
    rig.group.copyParameters(1, x[1]);
    rig.runTo(0.01);
    rig.group.copyParameters(0, x[2]);
    for (std::size_t i = 0; i < x[2].size(); ++i) {
        QVERIFY(std::abs(x[2][i] - 0.5F * (x[0][i] + x[1][i])) < 1e-6F);
    }
}

void TestSimulatedClock::randomWalkSpreadMatchesTheReference()
{
    // The expected values are the steady state of E‖xᵢ − x̄‖²/d for 8 workers with GoSGD push, from a separate
    // simulation.
    for (const auto& [probability, expected] : {std::pair(0.1, 17.5), std::pair(0.4, 4.5)}) {
        Scenario scenario = simulated(Workload::randomWalk, 8, probability);
        scenario.dimension = 60;
        scenario.workers.stepJitter = 0.3;
        scenario.recordingEveryS = 0.2;
        scenario.stop.seconds = 400.0;
        const auto run = startRun(scenario);
        run->wait();
        RunUpdate update;
        run->drain(update);
        double sum = 0.0;
        int count = 0;
        for (const Record& record : update.delta.records) {
            if (record.metrics.timeS > 40.0) {
                sum += std::pow(*record.metrics.consensusDistance, 2) / 60.0;
                ++count;
            }
        }
        QVERIFY(count > 1500);
        const double spread = sum / count;
        QVERIFY2(std::abs(spread / expected - 1.0) < 0.15,
                 qPrintable(QString("p %1: %2 instead of %3").arg(probability).arg(spread).arg(expected)));
    }
}

void TestSimulatedClock::sumWeightsAndLedgerAddUpToOneUnderRandomFaults()
{
    for (std::uint64_t seed = 0; seed < std::uint64_t(test::seeds(40)); ++seed) {
        Scenario scenario = simulated(Workload::averaging, 8, 0.5, seed);
        scenario.workers.stepJitter = 0.3;
        scenario.network.latencyMs = 20.0;
        scenario.network.jitterMs = 30.0;
        scenario.network.loss = 0.1;
        RandomStream random(seed, RandomPurpose::noise, 9);
        for (int i = 0; i < 20; ++i) {
            Intervention fault = randomFault(random, true);
            fault.atS = 2.0 * random.uniform();
            fault.forS = fault.forS ? std::optional(*fault.forS / 20.0) : std::nullopt;
            scenario.interventions.push_back(fault);
        }
        SimulatedRig rig(scenario);
        for (double timeS = 0.1; timeS < 2.5; timeS += 0.1) {
            rig.runTo(timeS);
            SumWeight sum;
            rig.group.visitWeights([&](const SumWeight& w, std::span<const float>) { sum += w; });
            rig.simulated.calendar().visitMessages([&](EventType, const RoutedMessage& m) { sum += m.weight; });
            QVERIFY(std::abs(sum.value() + rig.ledger.weight - 1.0) < 1e-9);
        }
    }
}

void TestSimulatedClock::aMeasuredStepTimeIsRecorded()
{
    const auto run = startRun(scenarioFrom(kTraining, {"workers.step_ms=measure", "stop.seconds=0", "stop.steps=50"}));
    run->wait();
    const WorkersSpec& workers = run->scenario().workers;
    QVERIFY(!workers.measureStep);
    QVERIFY(workers.stepMs >= 0.001);
    QVERIFY(workers.stepMs < 1000.0);
    QVERIFY(toJson(run->scenario()).find("\"measure\"") == std::string::npos);
    QCOMPARE(filesOf(run->scenario(), 1), filesOf(run->scenario(), 2));
}

void TestSimulatedClock::manySoftmaxWorkersLearn()
{
    // A linear model cannot learn stripes of arbitrary angle and position, but it can learn Fashion-MNIST.
    const Scenario scenario =
        scenarioFrom(R"({"dataset": {"train_limit": 10240, "test_limit": 1000}, "model": {"id": "softmax"},
        "workers": {"count": 256}, "clock": "simulated", "protocol": {"probability": 0.2}, "training": {"clip_norm": 0, "batch": 4, "learning_rate": 0.05},
        "stop": {"seconds": 1}, "evaluation": {"samples": 20}})");
    if (!datasets::catalog()[0].available) {
        QSKIP("Fashion-MNIST is not on this machine (package dataset-fashion-mnist)");
    }
    auto run = Run::start(scenario, *datasets::load(scenario.dataset), {.folder = {}, .threads = 2});
    QVERIFY2(run, run ? "" : run.error().str().c_str());
    const Summary& summary = (*run)->wait();
    QCOMPARE(summary.final.workers.size(), std::size_t(256));
    const MetricsRow& last = summary.final.metrics;
    QVERIFY2(*last.averagedAccuracy > 0.7, qPrintable(QString::number(*last.averagedAccuracy)));
    QVERIFY2(*last.testAccuracy > 0.6, qPrintable(QString::number(*last.testAccuracy)));
}

QTEST_GUILESS_MAIN(TestSimulatedClock)

}  // namespace test_simulated_clock

#include "test_simulated_clock.moc"
