// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/faults.h"
#include "ui/run/map/map_commands.h"
#include "ui/run/narrator.h"
#include "ui/session/run_overview.h"

#include <QTest>

namespace test_run_overview {

using namespace gossip::ui;
using gossip::test::faultOf;

namespace {

gossip::Scenario twoSites()
{
    gossip::Scenario scenario;
    scenario.workers.count = 4;
    scenario.workers.names = {"A-1", "A-2", "B-1", "B-2"};
    scenario.workers.groups = {{"A", {0, 1}}, {"B", {2, 3}}};
    scenario.protocol.parameters = {{"probability", 0.1}};
    scenario.evaluation.goal = 0.8;
    return scenario;
}

gossip::RunUpdate updateAt(double timeS)
{
    gossip::RunUpdate update;
    update.status.timeS = timeS;
    update.status.workers.resize(4);
    update.status.islands = {{0, 1, 2, 3}};
    update.status.probability = 0.1;
    return update;
}

gossip::RunUpdate evaluatedAt(double timeS, double accuracy, bool meanCouldExist = true)
{
    gossip::RunUpdate update = updateAt(timeS);
    gossip::Record record;
    record.metrics.timeS = timeS;
    record.metrics.testAccuracy = accuracy;
    record.metrics.workerAccuracyMin = accuracy - 0.1;
    record.averagedModelAttainable = meanCouldExist;
    update.delta.records = {record};
    return update;
}

RunOverviewTracker trackerAfter(const std::vector<gossip::RunUpdate>& updates,
                                const gossip::Scenario& scenario = twoSites())
{
    RunOverviewTracker tracker;
    tracker.start(scenario, nullptr);
    for (const gossip::RunUpdate& update : updates) {
        tracker.apply(update);
    }
    return tracker;
}

gossip::RunUpdate partitionedAt(double timeS)
{
    gossip::RunUpdate update = updateAt(timeS);
    update.status.islands = {{0, 1}, {2, 3}};
    return update;
}

QString statusAfter(const std::vector<gossip::RunUpdate>& updates)
{
    return Narrator::statusText(twoSites(), trackerAfter(updates).overview());
}

}  // namespace

/// Tests the overview that the window derives from a run's updates, and their texts.
class TestRunOverview : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theTargetCountsOnlyWhenTheNextEvaluationConfirmsIt();
    void theTargetFollowsTheValidationSet();
    void theStopTargetTakesPrecedence();
    void aValueOnceMeasuredStaysUntilTheNextMeasurement();
    void aPartitionHasABeginningAndAnEnd();
    void aPartitionBeginsWhenAppliedNotWhenObserved();
    void currentAccuracyMustBeMeasuredAfterReconnection();
    void aPartitionDoesNotHealWhenOneSideCrashes();
    void fullExchangeIsReportedOnlyWithoutCrashes();
    void aFailedRunReportsWhenItFailed();
    void aConstantAnswerThatReachesTheTargetIsNotCelebrated();
    void theFinalSentenceNamesThePrimaryMetric();
    void linkFaultsAreDetected();
    void silentWorkersAreNotPartitioned();
    void theStatusReportsAPartitionFirst();
    void theStatusDescribesTheIslands();
    void theStatusReportsThatNothingIsExchanged();
    void theStatusSaysHowPeersAreChosen();
    void blockedWorkersAreReportedAsWaiting();
    void theStatusNamesCrashedWorkersAndCountsTheRest();
    void divergenceIsReportedEvenDuringAPartition();
    void withoutSitesThePartitionSplitsInHalves();
};

void TestRunOverview::theTargetCountsOnlyWhenTheNextEvaluationConfirmsIt()
{
    QVERIFY(!trackerAfter({evaluatedAt(10, 0.81)}).overview().targetReachedS);
    QVERIFY(
        !trackerAfter({evaluatedAt(10, 0.81), evaluatedAt(12, 0.79), evaluatedAt(14, 0.82)}).overview().targetReachedS);
    const RunOverviewTracker reached =
        trackerAfter({evaluatedAt(10, 0.81), evaluatedAt(12, 0.79), evaluatedAt(14, 0.82), evaluatedAt(16, 0.8),
                      evaluatedAt(18, 0.5)});
    QCOMPARE(*reached.overview().targetReachedS, 14.0);
}

void TestRunOverview::theTargetFollowsTheValidationSet()
{
    const auto validatedAt = [](double timeS, double score) {
        gossip::RunUpdate update = evaluatedAt(timeS, 0.9);
        update.delta.records.front().metrics.validationScore = score;
        return update;
    };
    const RunOverview overview =
        trackerAfter({validatedAt(10, 0.7), validatedAt(12, 0.82), validatedAt(14, 0.82)}).overview();
    QVERIFY(overview.usedValidation);
    QCOMPARE(*overview.targetReachedS, 12.0);
    QVERIFY(!trackerAfter({evaluatedAt(10, 0.9)}).overview().usedValidation);
}

void TestRunOverview::theStopTargetTakesPrecedence()
{
    gossip::Scenario scenario = twoSites();
    scenario.stop.targetAccuracy = 0.6;
    const RunOverviewTracker tracker = trackerAfter({evaluatedAt(10, 0.61), evaluatedAt(12, 0.62)}, scenario);
    QCOMPARE(tracker.overview().targetAccuracy, 0.6);
    QCOMPARE(*tracker.overview().targetReachedS, 10.0);
}

void TestRunOverview::aValueOnceMeasuredStaysUntilTheNextMeasurement()
{
    gossip::RunUpdate between = evaluatedAt(11, 0.0);
    between.delta.records.front().metrics.testAccuracy.reset();
    between.delta.records.front().metrics.workerAccuracyMin.reset();
    const RunOverviewTracker tracker = trackerAfter({evaluatedAt(10, 0.7), between});
    QCOMPARE(*tracker.overview().accuracy, 0.7);
    QCOMPARE(*tracker.overview().workerAccuracyMin, 0.6);
}

void TestRunOverview::aPartitionHasABeginningAndAnEnd()
{
    const RunOverviewTracker during = trackerAfter({updateAt(29), partitionedAt(30), partitionedAt(34)});
    QCOMPARE(*during.overview().partitionedSinceS, 30.0);
    const RunOverviewTracker after = trackerAfter({updateAt(29), partitionedAt(30), partitionedAt(34), updateAt(35)});
    QVERIFY(!after.overview().partitionedSinceS);
    QCOMPARE(*after.overview().healedS, 35.0);
}

void TestRunOverview::aPartitionBeginsWhenAppliedNotWhenObserved()
{
    gossip::ActiveFaults activeFaults(twoSites(), false);
    gossip::Fault cut = faultOf(gossip::FaultKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    activeFaults.apply(cut, 29.98);
    gossip::RunUpdate seen = partitionedAt(30.01);  // The partition is observed after it began.
    seen.status.faults = std::make_shared<const gossip::ActiveFaults>(activeFaults);
    QCOMPARE(*trackerAfter({seen}).overview().partitionedSinceS, 29.98);
}

void TestRunOverview::currentAccuracyMustBeMeasuredAfterReconnection()
{
    gossip::ActiveFaults activeFaults(twoSites(), false);
    gossip::Fault cut = faultOf(gossip::FaultKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    activeFaults.apply(cut, 20.0);
    gossip::RunUpdate during = evaluatedAt(28, 0.4);
    during.status.islands = {{0, 1}, {2, 3}};
    during.status.faults = std::make_shared<const gossip::ActiveFaults>(activeFaults);
    activeFaults.apply(faultOf(gossip::FaultKind::heal), 30.0);
    const auto after = [&activeFaults](double nowS, double measuredS, double accuracy) {
        gossip::RunUpdate update = evaluatedAt(measuredS, accuracy);
        update.status.timeS = nowS;
        update.status.faults = std::make_shared<const gossip::ActiveFaults>(activeFaults);
        return update;
    };
    // An evaluation arrives some time after the moment that it describes.
    const gossip::RunUpdate late = after(31, 29.9, 0.5);
    QVERIFY2(!statusAfter({during, late}).contains(QStringLiteral("now")), qPrintable(statusAfter({during, late})));
    const QString sentence = statusAfter({during, late, after(33, 32, 0.7)});
    QVERIFY2(sentence.contains(QStringLiteral("50.0 % at reconnection, now 70.0 %")), qPrintable(sentence));
    // The reconnection and the evaluation arrive in the same update.
    const QString atOnce = statusAfter({during, after(31, 30.5, 0.7)});
    QVERIFY2(atOnce.contains(QStringLiteral("40.0 % at reconnection, now 70.0 %")), qPrintable(atOnce));
}

void TestRunOverview::aPartitionDoesNotHealWhenOneSideCrashes()
{
    gossip::ActiveFaults activeFaults(twoSites(), false);
    gossip::Fault cut = faultOf(gossip::FaultKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    activeFaults.apply(cut, 20.0);
    gossip::RunUpdate oneSide = updateAt(25);
    oneSide.status.islands = {{2, 3}};
    oneSide.status.faults = std::make_shared<const gossip::ActiveFaults>(activeFaults);
    QVERIFY(!trackerAfter({partitionedAt(21), oneSide}).overview().healedS);
}

void TestRunOverview::fullExchangeIsReportedOnlyWithoutCrashes()
{
    gossip::RunUpdate healed = updateAt(33);
    QVERIFY(statusAfter({partitionedAt(30), healed}).contains(QStringLiteral("all exchange")));
    healed.status.workers[1].state = gossip::WorkerState::crashed;
    const QString sentence = statusAfter({partitionedAt(30), healed});
    QVERIFY2(!sentence.contains(QStringLiteral("all")), qPrintable(sentence));
    QVERIFY2(sentence.contains(QStringLiteral("Down: A-2")), qPrintable(sentence));
}

void TestRunOverview::aFailedRunReportsWhenItFailed()
{
    gossip::RunUpdate end = updateAt(8);
    end.status.state = gossip::RunState::failed;
    QVERIFY2(statusAfter({end}).contains(QStringLiteral("failed at 8.0 s")), qPrintable(statusAfter({end})));
}

void TestRunOverview::aConstantAnswerThatReachesTheTargetIsNotCelebrated()
{
    RunOverview overview = trackerAfter({updateAt(8)}).overview();
    overview.targetAccuracy = 0.9;
    overview.targetReachedS = 5.0;
    overview.balancedAccuracy = 0.8;
    QVERIFY(Narrator::statusText(twoSites(), overview).contains(QStringLiteral("have reached")));
    overview.balancedAccuracy = 0.5;
    QVERIFY(!Narrator::statusText(twoSites(), overview).contains(QStringLiteral("have reached")));
}

void TestRunOverview::theFinalSentenceNamesThePrimaryMetric()
{
    gossip::Scenario scenario = twoSites();
    scenario.evaluation.metric = gossip::Metric::balancedAccuracy;
    gossip::RunUpdate end = updateAt(8);
    end.status.state = gossip::RunState::finished;
    gossip::Summary summary;
    summary.final.metrics.balancedAccuracy = 0.59;
    RunOverviewTracker tracker;
    tracker.start(scenario, nullptr);
    tracker.apply(end);
    tracker.finish(scenario, summary);
    const QString text = Narrator::statusText(scenario, tracker.overview());
    QVERIFY2(text.contains(QStringLiteral("balanced accuracy: 59.0 %")), qPrintable(text));
}

void TestRunOverview::linkFaultsAreDetected()
{
    gossip::ActiveFaults activeFaults(twoSites(), false);
    gossip::Fault dead = faultOf(gossip::FaultKind::link);
    dead.from = 0;
    dead.to = 1;
    dead.loss = 1.0;
    activeFaults.apply(dead, 1.0);
    gossip::RunUpdate update = updateAt(2);
    QVERIFY(!trackerAfter({update}).overview().hasLinkFaults);
    update.status.faults = std::make_shared<const gossip::ActiveFaults>(activeFaults);
    QVERIFY(trackerAfter({update}).overview().hasLinkFaults);
}

void TestRunOverview::silentWorkersAreNotPartitioned()
{
    gossip::RunUpdate silent = updateAt(30);
    silent.status.probability = 0.0;
    silent.status.islands = {{0}, {1}, {2}, {3}};
    const RunOverviewTracker tracker = trackerAfter({updateAt(29), silent});
    QVERIFY(!tracker.overview().partitionedSinceS);
    QVERIFY(!tracker.overview().exchanges);
    QVERIFY(statusAfter({updateAt(29), silent}).startsWith(QStringLiteral("No communication")));
    QVERIFY(trackerAfter({silent, updateAt(31)}).overview().exchanges);
}

void TestRunOverview::theStatusReportsAPartitionFirst()
{
    gossip::RunUpdate cut = partitionedAt(34);
    cut.status.workers[1].state = gossip::WorkerState::crashed;
    const QString sentence = statusAfter({partitionedAt(30), cut});
    QVERIFY2(sentence.contains(QStringLiteral("Disconnected at 0:30")), qPrintable(sentence));
    QVERIFY2(sentence.contains(QStringLiteral("Each site")), qPrintable(sentence));
    QCOMPARE(sentence.count(QLatin1Char('\n')), 1);
    QVERIFY(statusAfter({partitionedAt(30), updateAt(33)}).contains(QStringLiteral("Reconnected")));
    QVERIFY(!statusAfter({partitionedAt(30), updateAt(33), updateAt(60)}).contains(QStringLiteral("Reconnected")));
}

void TestRunOverview::theStatusDescribesTheIslands()
{
    const auto during = [](std::vector<std::vector<int>> islands) {
        gossip::RunUpdate update = partitionedAt(30);
        update.status.islands = std::move(islands);
        return statusAfter({update});
    };
    QVERIFY(during({{0, 1}, {2, 3}}).contains(QStringLiteral("Each site trains on its own")));
    QVERIFY(during({{0}, {2, 3}})
                .contains(QStringLiteral("Each site trains on its own")));  // One worker of site A is down.
    QVERIFY(during({{0, 2}, {1, 3}}).contains(QStringLiteral("continues in 2 parts")));
    QVERIFY(during({{0}, {1}, {2, 3}}).contains(QStringLiteral("continues in 3 parts")));
    QVERIFY(during({{0, 1, 3}, {2}}).contains(QStringLiteral("B-1 trains alone")));
    QVERIFY(during({{0}, {1}, {2}, {3}}).contains(QStringLiteral("Each worker trains alone")));
}

void TestRunOverview::theStatusReportsThatNothingIsExchanged()
{
    gossip::RunUpdate silent = updateAt(30);
    silent.status.probability = 0.0;
    silent.status.workers[3].state = gossip::WorkerState::slow;
    const QString sentence = statusAfter({silent});
    QVERIFY2(sentence.startsWith(QStringLiteral("No communication")), qPrintable(sentence));
    QVERIFY2(sentence.contains(QStringLiteral("Slow: B-2")), qPrintable(sentence));
    gossip::Scenario alone = twoSites();
    QVERIFY(Narrator::textBeforeRun(alone, false).contains(QStringLiteral("share their models")));
    alone.protocol = {"isolated", {}, {}};
    QVERIFY(Narrator::textBeforeRun(alone, false).contains(QStringLiteral("own data only")));
}

void TestRunOverview::theStatusSaysHowPeersAreChosen()
{
    for (const auto& [id, words] : {std::pair("gosgd", "a random peer"), std::pair("gosgd-rr", "peers in turn")}) {
        gossip::Scenario scenario = twoSites();
        scenario.protocol.id = id;
        const QString sentence = Narrator::statusText(scenario, trackerAfter({updateAt(1)}, scenario).overview());
        QVERIFY2(sentence.contains(QLatin1String(words)), qPrintable(sentence));
    }
}

void TestRunOverview::blockedWorkersAreReportedAsWaiting()
{
    gossip::Scenario allReduceScenario = twoSites();
    allReduceScenario.protocol = {"allreduce", {}, {}};
    gossip::RunUpdate update = updateAt(40);
    update.status.workers[1].state = gossip::WorkerState::crashed;
    const QString sentence =
        Narrator::statusText(allReduceScenario, trackerAfter({update}, allReduceScenario).overview());
    QVERIFY2(sentence.contains(QStringLiteral("The other 3 wait for it")), qPrintable(sentence));
}

void TestRunOverview::theStatusNamesCrashedWorkersAndCountsTheRest()
{
    gossip::RunUpdate update = updateAt(40);
    update.status.workers[1].state = gossip::WorkerState::crashed;
    QVERIFY2(statusAfter({update}).contains(QStringLiteral("Down: A-2. The other 3 continue")),
             qPrintable(statusAfter({update})));
    update.status.workers[3].state = gossip::WorkerState::slow;
    QVERIFY(statusAfter({update}).contains(QStringLiteral("Slow: B-2")));
    for (gossip::WorkerStatus& worker : update.status.workers) {
        worker.state = gossip::WorkerState::crashed;
    }
    QVERIFY(statusAfter({update}).contains(QStringLiteral("All workers are down")));
}

void TestRunOverview::divergenceIsReportedEvenDuringAPartition()
{
    gossip::RunUpdate update = partitionedAt(40);
    update.status.workers[0].state = gossip::WorkerState::diverged;
    QVERIFY(statusAfter({update}).contains(QStringLiteral("A-1 diverged")));
}

void TestRunOverview::withoutSitesThePartitionSplitsInHalves()
{
    QCOMPARE(defaultPartitionCommand(twoSites()).groups, (std::vector<std::vector<int>>{{0, 1}, {2, 3}}));
    gossip::Scenario plain;
    plain.workers.count = 6;
    QCOMPARE(defaultPartitionCommand(plain).groups, (std::vector<std::vector<int>>{{0, 1, 2}}));
}

QTEST_GUILESS_MAIN(TestRunOverview)

}  // namespace test_run_overview

#include "test_run_overview.moc"
