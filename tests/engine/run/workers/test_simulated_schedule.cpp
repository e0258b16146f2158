// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/run/clocks/simulated_scheduler.h"
#include "engine/run/workers/lost_weight_ledger.h"
#include "tests/support/patience.h"
#include "tests/support/simulated_rig.h"
#include "tests/support/simulated_runs.h"

#include <QElapsedTimer>
#include <QTest>

#include <chrono>
#include <thread>
#include <utility>

#include <algorithm>

namespace test_simulated_schedule {

using namespace gossip;
using namespace gossip::test;

/// Tests pausing, pacing and stop conditions on the simulated clock.
class TestSimulatedSchedule : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void pausesPaceAndDrainingChangeNothing();
    void runsStopExactlyAtTheirLimits();
    void everyInstantHasOneRecord();
    void theEndIsKnownEvenIfTheTimeSliceEndsWithIt();
    void withAWatcherAStalledRunWaits();
    void aPaceIsKept();
};

void TestSimulatedSchedule::pausesPaceAndDrainingChangeNothing()
{
    const Scenario scenario = scenarioFrom(kTraining);
    const CsvFiles undisturbed = filesOf(scenario, 1);
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = startRun(scenario, {.folder = folder, .threads = 2});
    RunUpdate update;
    for (int i = 0; !run->hasEnded(); ++i) {
        run->setPace(i % 3 == 0 ? 5.0 : 0.0);
        run->pause();
        run->drain(update);
        run->resume();
        QTest::qSleep(5);
    }
    CsvFiles disturbed = csvFiles(folder);
    disturbed["events.csv"] = undisturbed.at("events.csv");  // It logs the pauses.
    compare(disturbed, undisturbed);
}

void TestSimulatedSchedule::runsStopExactlyAtTheirLimits()
{
    Scenario scenario = simulated(Workload::averaging, 5, 0.5);
    scenario.stop.steps = 1003;
    const auto bySteps = startRun(scenario);
    QCOMPARE(bySteps->wait().stoppedBy, StoppedBy::steps);
    QCOMPARE(bySteps->wait().final.metrics.steps, 1003U);
    QCOMPARE(bySteps->wait().final.metrics.timeS, 2.01);
    QCOMPARE(bySteps->wait().final.metrics.messagesDelivered, bySteps->wait().final.metrics.messagesSent);

    scenario.stop = {};
    scenario.stop.seconds = 1.0;
    const auto bySeconds = startRun(scenario);
    QCOMPARE(bySeconds->wait().stoppedBy, StoppedBy::seconds);
    QCOMPARE(bySeconds->wait().final.metrics.steps, 500U);
    QCOMPARE(bySeconds->wait().final.metrics.timeS, 1.0);

    Intervention crash;
    crash.workers = {0, 1, 2, 3, 4};
    crash.atS = 0.25;
    scenario.interventions = {crash};
    const auto stalled = startRun(scenario);
    QCOMPARE(stalled->wait().outcome, RunState::stalled);
    QCOMPARE(stalled->wait().final.metrics.timeS, 1.0);
    scenario.stop.seconds = 0.0;
    scenario.stop.steps = 1000;
    QCOMPARE(startRun(scenario)->wait().final.metrics.timeS, 0.25);  // Without a time limit, it ends at the stall.

    const auto byTarget = startRun(scenarioFrom(kTraining, {"stop.seconds=0", "stop.target_accuracy=0.6"}));
    const Summary& summary = byTarget->wait();
    QCOMPARE(summary.stoppedBy, StoppedBy::targetAccuracy);
    // The final evaluation follows that of the target by one tick.
    QCOMPARE(*summary.timeToTargetS + 0.5 + 1e-9, summary.final.metrics.timeS);
}

/// The recorder would otherwise take an ordinary record there, but only on a busy PC.
void TestSimulatedSchedule::theEndIsKnownEvenIfTheTimeSliceEndsWithIt()
{
    struct SlowListener : GroupListener {
        void onEvent(const Event&) override {}
        void onMessage(const MessageTrace&) override { std::this_thread::sleep_for(std::exchange(delay, {})); }
        std::chrono::milliseconds delay{20};  // Longer than a time slice.
    };
    // The wall clock is read after a fixed number of events, so some of these runs end with the last one before that.
    for (int limitMs = 420; limitMs < 500; ++limitMs) {
        Scenario scenario = simulated(Workload::averaging, 5, 0.05, std::uint64_t(limitMs));
        scenario.workers.stepJitter = 0.3;
        scenario.stop = {.seconds = 1e-3 * limitMs};
        SlowListener listener;
        LostWeightLedger ledger;
        SimulatedScheduler scheduler({scenario, makeWorkFactory(scenario, nullptr, nullptr), listener, ledger}, nullptr,
                                     {.threads = 1});
        for (scheduler.start(); toTicks(scheduler.now()) < toTicks(scenario.stop.seconds);) {
            scheduler.advance(scenario.stop.seconds);
        }
        QCOMPARE(scheduler.endReason(), EndReason::seconds);
    }
}

void TestSimulatedSchedule::everyInstantHasOneRecord()
{
    const QTemporaryDir dir;
    const auto timesOf = [&dir](const char* name) {
        QList<QByteArray> times;
        for (const QByteArray& line :
             contentOf(dir.filePath(QLatin1String(name)).toStdString() + "/metrics.csv").split('\n')) {
            times << line.left(line.indexOf(','));
        }
        return times.mid(1, times.size() - 2);
    };
    // The run ends at the time of a record that has no evaluation.
    const Scenario scenario = scenarioFrom(kTraining, {"stop.seconds=0.75"});
    startRun(scenario, {.folder = dir.filePath(QStringLiteral("over")).toStdString()})->wait();
    QCOMPARE(timesOf("over"), (QList<QByteArray>{"0", "0.25", "0.5", "0.75"}));

    const auto run =
        startRun(scenario, {.folder = dir.filePath(QStringLiteral("stopped")).toStdString(), .horizonS = 0.25});
    QVERIFY(run->runUntil(0.25));
    run->requestStop();
    run->wait();
    QCOMPARE(timesOf("stopped"), (QList<QByteArray>{"0", "0.25", "0.250000001"}));
}

void TestSimulatedSchedule::withAWatcherAStalledRunWaits()
{
    Scenario scenario = simulated(Workload::averaging, 3, 0.2);
    Intervention crash;
    crash.workers = {0, 1, 2};
    crash.atS = 0.5;
    scenario.interventions = {crash};
    scenario.stop.seconds = 2.0;
    const auto run = startRun(scenario, {.folder = {}, .threads = 0, .waitWhenStalled = true});
    RunUpdate update;
    const auto stalled = [&] {
        run->drain(update);
        return update.status.state == RunState::stalled && update.status.timeS >= 0.5;
    };
    QTRY_VERIFY_WITH_TIMEOUT(stalled(), kPatienceMs);
    QVERIFY(!run->hasEnded());
    Intervention rejoin = crash;
    rejoin.kind = InterventionKind::rejoin;
    run->post(rejoin);
    QCOMPARE(run->wait().stoppedBy, StoppedBy::seconds);
    QCOMPARE(run->wait().final.metrics.workersAlive, 3);
}

void TestSimulatedSchedule::aPaceIsKept()
{
    Scenario scenario = simulated(Workload::averaging, 2, 0.2);
    scenario.stop.seconds = 1e6;
    const auto run = startRun(scenario);
    run->setPace(10.0);
    QElapsedTimer real;
    real.start();
    RunUpdate first;
    run->drain(first);
    RunUpdate last;
    QTRY_VERIFY2_WITH_TIMEOUT((run->drain(last), last.status.timeS > first.status.timeS + 2.0),
                              qPrintable(QString::number(last.status.timeS)), 20'000);
    // Allows ten simulated seconds per real second, plus the step that was in progress when the pace was set.
    const double most = 10.0 * double(real.elapsed()) * 1e-3 + 0.1;
    QVERIFY2(last.status.timeS - first.status.timeS <= most,
             qPrintable(QStringLiteral("%1 > %2").arg(last.status.timeS - first.status.timeS).arg(most)));
    run->requestStop();
}

QTEST_GUILESS_MAIN(TestSimulatedSchedule)

}  // namespace test_simulated_schedule

#include "test_simulated_schedule.moc"
