// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/exchange/network/event_format.h"
#include "engine/scenario/parser.h"
#include "tests/support/faults.h"
#include "tests/support/watched_run.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <thread>

namespace test_run_faults {

using namespace gossip;
using namespace gossip::test;

/// Tests faults in complete runs on the live clock through the public interface.
class TestRunFaults : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void othersSurviveACrashAndARejoinerTakesAPeersParameters();
    void aWorkerWithoutPeersRejoinsWithItsOwnState();
    void slowingOneWorkerSlowsOnlyThatOne();
    void aPartitionMakesIslandsAndHealingEndsThem();
    void timelineActsAtItsTimes();
    void withAllWorkersCrashedTheRunIsStalled();
    void withAWatcherAStalledRunWaits();
    void waitingForRepliesInFlightIsNotAStall();
    void corruptParametersAreRejectedAndCounted();
    void commandsActAndAreLogged();
};

void TestRunFaults::othersSurviveACrashAndARejoinerTakesAPeersParameters()
{
    const auto run = startRun(vectors(4, 1.0, 0.2));
    Watcher watcher(*run);
    run->post(faultOf(InterventionKind::crash, {1}));
    QVERIFY(watcher.until([&] { return watcher.update.status.workers[1].state == WorkerState::crashed; }));
    const std::uint64_t stepsOfCrashed = watcher.update.status.workers[1].steps;
    const std::uint64_t stepsOfOther = watcher.update.status.workers[0].steps;
    QVERIFY(watcher.until([&] { return watcher.update.status.workers[0].steps > stepsOfOther + 50; }));
    QCOMPARE(watcher.update.status.workers[1].steps, stepsOfCrashed);
    run->post(faultOf(InterventionKind::rejoin, {1}));
    QVERIFY(watcher.until([&] { return watcher.update.status.workers[1].steps > stepsOfCrashed; }));
    const auto rejoined = std::find_if(watcher.events.begin(), watcher.events.end(),
                                       [](const Event& e) { return e.kind == EventKind::rejoined; });
    QVERIFY(rejoined != watcher.events.end());
    QVERIFY2(rejoined->detail.starts_with("{\"from\":"), rejoined->detail.c_str());
}

void TestRunFaults::aWorkerWithoutPeersRejoinsWithItsOwnState()
{
    Scenario scenario = vectors(2, 1.0, 0.5);
    const auto run = startRun(scenario, {.folder = {}, .threads = 0, .waitWhenStalled = true});
    Watcher watcher(*run);
    run->post(faultOf(InterventionKind::crash, {0, 1}));
    QVERIFY(watcher.until([&] { return watcher.update.status.state == RunState::stalled; }));
    run->post(faultOf(InterventionKind::rejoin, {0}));
    QVERIFY(watcher.until([&] { return watcher.saw("rejoined"); }));
    QCOMPARE(watcher.events.back().detail, std::string());
}

void TestRunFaults::slowingOneWorkerSlowsOnlyThatOne()
{
    const auto run = startRun(vectors(4, 4.0, 0.0));
    Intervention slow = faultOf(InterventionKind::slow, {2});
    slow.factor = 4.0;
    run->post(slow);
    Watcher watcher(*run);
    QVERIFY(watcher.until([&] { return watcher.update.status.workers[0].steps >= 200; }));
    const double ratio =
        double(watcher.update.status.workers[0].steps) / double(watcher.update.status.workers[2].steps);
    QVERIFY2(ratio > 3.0, qPrintable(QString::number(ratio)));
    QVERIFY2(ratio < 5.0, qPrintable(QString::number(ratio)));
    QCOMPARE(watcher.update.status.workers[2].state, WorkerState::slow);
    QCOMPARE(watcher.update.status.workers[2].speed, 0.25);
}

void TestRunFaults::aPartitionMakesIslandsAndHealingEndsThem()
{
    const auto run = startRun(training(R"(, "stop": {"epochs": 100000})"));
    Watcher watcher(*run);
    Intervention cut = faultOf(InterventionKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    run->post(cut);
    std::optional<Record> record;
    QVERIFY(watcher.until([&] { return (record = watcher.newestEvaluated()) && record->groups.size() == 2; }));
    QVERIFY(!record->averagedModelAttainable);
    QCOMPARE(record->groups[0].workers, (std::vector<int>{0, 1}));
    QVERIFY(record->groups[1].testAccuracy > 0.0);
    QCOMPARE(watcher.update.status.islands.size(), std::size_t(2));
    run->post(faultOf(InterventionKind::heal));
    QVERIFY(watcher.until([&] { return (record = watcher.newestEvaluated())->groups.empty(); }));
    QVERIFY(record->averagedModelAttainable);
}

void TestRunFaults::timelineActsAtItsTimes()
{
    Scenario scenario = vectors(4, 2.0, 0.2);
    Intervention crash = faultOf(InterventionKind::crash, {3});
    crash.atS = 0.1;
    crash.forS = 0.1;
    Intervention loss = faultOf(InterventionKind::network);
    loss.atS = 0.15;
    loss.loss = 1.0;
    loss.forS = 0.1;
    scenario.interventions = {crash, loss};
    const auto run = startRun(scenario);
    Watcher watcher(*run);
    QVERIFY(watcher.until([&] { return watcher.saw("rejoined") && watcher.saw("network-end"); }));
    const auto timeOf = [&](const std::string& kind) {
        const auto found = std::find_if(watcher.events.begin(), watcher.events.end(),
                                        [&](const Event& e) { return eventKindName(e) == kind; });
        return found == watcher.events.end() ? -1.0 : found->timeS;
    };
    // A fault is never early. How late it is depends on the computer.
    QVERIFY(timeOf("crash") >= 0.1);
    QVERIFY(timeOf("crash-end") >= timeOf("crash") + 0.1);
    QVERIFY(timeOf("network") >= 0.15);
    QVERIFY(timeOf("network-end") >= timeOf("network") + 0.1);
}

void TestRunFaults::withAllWorkersCrashedTheRunIsStalled()
{
    Scenario scenario = vectors(3, 1.0, 0.2);
    Intervention crash = faultOf(InterventionKind::crash, {0, 1, 2});
    crash.atS = 0.05;
    scenario.interventions = {crash};
    const auto run = startRun(scenario);
    QCOMPARE(run->wait().outcome, RunState::stalled);
}

void TestRunFaults::withAWatcherAStalledRunWaits()
{
    const auto run = startRun(vectors(3, 1.0, 0.2), {.folder = {}, .threads = 0, .waitWhenStalled = true});
    Watcher watcher(*run);
    run->post(faultOf(InterventionKind::crash, {0, 1, 2}));
    QVERIFY(watcher.until([&] { return watcher.update.status.state == RunState::stalled; }));
    QVERIFY(!run->hasEnded());
    run->post(faultOf(InterventionKind::rejoin, {0, 1, 2}));
    QVERIFY(watcher.until([&] {
        return watcher.update.status.state == RunState::running &&
               watcher.update.status.workers[2].state == WorkerState::running;
    }));
}

void TestRunFaults::waitingForRepliesInFlightIsNotAStall()
{
    Scenario scenario = vectors(2, 1.0, 0.2);
    scenario.protocol.id = "easgd";
    scenario.protocol.parameters = {{"tau", 1.0}};
    scenario.network.latencyMs = 100.0;  // Both workers nearly always wait for the server.
    const auto run = startRun(scenario, {.folder = {}, .threads = 0, .waitWhenStalled = true});
    Watcher watcher(*run);
    QVERIFY(watcher.until([&] {
        return watcher.update.status.state == RunState::stalled || watcher.update.status.workers[0].steps >= 5;
    }));
    QCOMPARE(watcher.update.status.state, RunState::running);
    QVERIFY(watcher.update.status.server);
    QVERIFY(watcher.update.status.server->alive);
}

void TestRunFaults::corruptParametersAreRejectedAndCounted()
{
    Scenario scenario = vectors(3, 0.0, 1.0);
    Intervention corrupt = faultOf(InterventionKind::corrupt, {0});
    scenario.interventions = {corrupt};
    scenario.stop.steps = 3000;
    const auto run = startRun(scenario);
    const Summary& summary = run->wait();
    QVERIFY(summary.rejectedMessages > 0);
    QVERIFY(summary.sumWeightLost > 0.0);
    for (const WorkerRow& row : summary.final.workers) {
        QVERIFY(std::isfinite(*row.distanceToMean));
    }
}

void TestRunFaults::commandsActAndAreLogged()
{
    const auto run = startRun(vectors(4, 1.0, 0.2));
    Watcher watcher(*run);
    run->post(faultOf(InterventionKind::crash, {1}));
    Intervention probability = faultOf(InterventionKind::probability);
    probability.probability = 0.7;
    run->post(probability);
    QVERIFY(watcher.until([&] { return watcher.saw("crash") && watcher.saw("probability"); }));
    QCOMPARE(watcher.update.status.probability, 0.7);
}

QTEST_GUILESS_MAIN(TestRunFaults)

}  // namespace test_run_faults

#include "test_run_faults.moc"
