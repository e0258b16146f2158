// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/faults.h"
#include "ui/run/map/map_commands.h"
#include "ui/run/narrator.h"
#include "ui/session/run_overview.h"

#include <QTest>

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
    record.metrics.workerAccuracyMean = accuracy - 0.1;
    record.averagedModelAttainable = meanCouldExist;
    update.delta.records = {record};
    return update;
}

RunOverviewTracker watchAfter(const std::vector<gossip::RunUpdate>& updates,
                              const gossip::Scenario& scenario = twoSites())
{
    RunOverviewTracker watch;
    watch.start(scenario, nullptr);
    for (const gossip::RunUpdate& update : updates) {
        watch.apply(update);
    }
    return watch;
}

gossip::RunUpdate cutAt(double timeS)
{
    gossip::RunUpdate update = updateAt(timeS);
    update.status.islands = {{0, 1}, {2, 3}};
    return update;
}

QString said(const std::vector<gossip::RunUpdate>& updates)
{
    return Narrator::statusText(twoSites(), watchAfter(updates).facts());
}

}  // namespace

/// Tests the facts that the window derives from a run's updates, and their texts.
class TestRunFacts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theGoalCountsOnlyWhenTheNextEvaluationConfirmsIt();
    void aGoalThatEndsTheRunIsTheOneThatCounts();
    void aModelThatNobodyCouldFormReachesNoGoal();
    void aValueOnceMeasuredStaysUntilTheNextMeasurement();
    void aCutHasABeginningAndAnEnd();
    void theCutBeganWhenItActedNotWhenItWasSeen();
    void nowIsOnlyWhatWasMeasuredAfterTheRepair();
    void theLineIsNotBackBecauseOneSideIsDown();
    void allExchangeOnlyWhenNobodyIsDown();
    void aRunThatBrokeOffSaysWhen();
    void aDisturbedLineIsNotInOrder();
    void whoeverSendsNothingIsNotCutOff();
    void theSentenceTellsOfTheCutBeforeAnythingElse();
    void theSentenceSaysWhoIsApart();
    void whoExchangesNothingIsToldSo();
    void whoMustWaitIsNotSaidToGoOn();
    void theSentenceNamesWhoIsDownAndHowManyGoOn();
    void divergenceIsSaidEvenDuringACut();
    void withoutGroupsTheCutDividesInHalves();
    void whoLearnsFromOwnDataIsNotSentToCutLines();
};

void TestRunFacts::theGoalCountsOnlyWhenTheNextEvaluationConfirmsIt()
{
    QVERIFY(!watchAfter({evaluatedAt(10, 0.81)}).facts().targetReachedS);
    QVERIFY(!watchAfter({evaluatedAt(10, 0.81), evaluatedAt(12, 0.79), evaluatedAt(14, 0.82)}).facts().targetReachedS);
    const RunOverviewTracker reached = watchAfter({evaluatedAt(10, 0.81), evaluatedAt(12, 0.79), evaluatedAt(14, 0.82),
                                                   evaluatedAt(16, 0.8), evaluatedAt(18, 0.5)});
    QCOMPARE(*reached.facts().targetReachedS, 14.0);
}

void TestRunFacts::aGoalThatEndsTheRunIsTheOneThatCounts()
{
    gossip::Scenario scenario = twoSites();
    scenario.stop.targetAccuracy = 0.6;
    const RunOverviewTracker watch = watchAfter({evaluatedAt(10, 0.61), evaluatedAt(12, 0.62)}, scenario);
    QCOMPARE(watch.facts().targetAccuracy, 0.6);
    QCOMPARE(*watch.facts().targetReachedS, 10.0);
}

void TestRunFacts::aModelThatNobodyCouldFormReachesNoGoal()
{
    const auto duringCut = [](double timeS) {
        gossip::RunUpdate update = evaluatedAt(timeS, 0.85);
        gossip::Record& record = update.delta.records.front();
        record.averagedModelAttainable = false;
        record.groups = {{10, "A", {0, 1, 2, 3}, 0.7}, {10, "B", {4, 5, 6, 7}, 0.5}};
        return update;
    };
    QVERIFY(!watchAfter({duringCut(10), duringCut(12)}).facts().targetReachedS);
    QCOMPARE(*watchAfter({duringCut(10), duringCut(12), evaluatedAt(14, 0.82), evaluatedAt(16, 0.82)})
                  .facts()
                  .targetReachedS,
             14.0);
}

void TestRunFacts::aValueOnceMeasuredStaysUntilTheNextMeasurement()
{
    gossip::RunUpdate between = evaluatedAt(11, 0.0);
    between.delta.records.front().metrics.testAccuracy.reset();
    between.delta.records.front().metrics.workerAccuracyMean.reset();
    const RunOverviewTracker watch = watchAfter({evaluatedAt(10, 0.7), between});
    QCOMPARE(*watch.facts().accuracy, 0.7);
    QCOMPARE(*watch.facts().workerAccuracyMean, 0.6);
}

void TestRunFacts::aCutHasABeginningAndAnEnd()
{
    const RunOverviewTracker during = watchAfter({updateAt(29), cutAt(30), cutAt(34)});
    QCOMPARE(*during.facts().partitionedSinceS, 30.0);
    const RunOverviewTracker after = watchAfter({updateAt(29), cutAt(30), cutAt(34), updateAt(35)});
    QVERIFY(!after.facts().partitionedSinceS);
    QCOMPARE(*after.facts().healedS, 35.0);
    QVERIFY(after.facts().everPartitioned);
}

void TestRunFacts::theCutBeganWhenItActedNotWhenItWasSeen()
{
    gossip::ActiveFaults disturbed(twoSites(), false);
    gossip::Fault cut = faultOf(gossip::FaultKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    disturbed.apply(cut, 29.98);
    gossip::RunUpdate seen = cutAt(30.01);  // the map says 0:29, so does the card
    seen.status.faults = std::make_shared<const gossip::ActiveFaults>(disturbed);
    QCOMPARE(*watchAfter({seen}).facts().partitionedSinceS, 29.98);
}

void TestRunFacts::nowIsOnlyWhatWasMeasuredAfterTheRepair()
{
    gossip::ActiveFaults disturbed(twoSites(), false);
    gossip::Fault cut = faultOf(gossip::FaultKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    disturbed.apply(cut, 20.0);
    gossip::RunUpdate during = evaluatedAt(28, 0.4);
    during.status.islands = {{0, 1}, {2, 3}};
    during.status.faults = std::make_shared<const gossip::ActiveFaults>(disturbed);
    disturbed.apply(faultOf(gossip::FaultKind::heal), 30.0);
    const auto after = [&disturbed](double nowS, double measuredS, double accuracy) {
        gossip::RunUpdate update = evaluatedAt(measuredS, accuracy);
        update.status.timeS = nowS;
        update.status.faults = std::make_shared<const gossip::ActiveFaults>(disturbed);
        return update;
    };
    // An evaluation arrives some time after the moment that it describes.
    const gossip::RunUpdate late = after(31, 29.9, 0.5);
    QVERIFY2(!said({during, late}).contains(QStringLiteral("now")), qPrintable(said({during, late})));
    const QString sentence = said({during, late, after(33, 32, 0.7)});
    QVERIFY2(sentence.contains(QStringLiteral("40.0 % at the repair, now 60.0 %")), qPrintable(sentence));
    // The reconnection and the evaluation arrive in the same update.
    const QString atOnce = said({during, after(31, 30.5, 0.7)});
    QVERIFY2(atOnce.contains(QStringLiteral("30.0 % at the repair, now 60.0 %")), qPrintable(atOnce));
}

void TestRunFacts::theLineIsNotBackBecauseOneSideIsDown()
{
    gossip::ActiveFaults disturbed(twoSites(), false);
    gossip::Fault cut = faultOf(gossip::FaultKind::partition);
    cut.groups = {{0, 1}, {2, 3}};
    disturbed.apply(cut, 20.0);
    gossip::RunUpdate oneSide = updateAt(25);
    oneSide.status.islands = {{2, 3}};
    oneSide.status.faults = std::make_shared<const gossip::ActiveFaults>(disturbed);
    QVERIFY(!watchAfter({cutAt(21), oneSide}).facts().healedS);
}

void TestRunFacts::allExchangeOnlyWhenNobodyIsDown()
{
    gossip::RunUpdate healed = updateAt(33);
    QVERIFY(said({cutAt(30), healed}).contains(QStringLiteral("all exchange")));
    healed.status.workers[1].state = gossip::WorkerState::crashed;
    const QString sentence = said({cutAt(30), healed});
    QVERIFY2(!sentence.contains(QStringLiteral("all")), qPrintable(sentence));
    QVERIFY2(sentence.contains(QStringLiteral("Down: A-2")), qPrintable(sentence));
}

void TestRunFacts::aRunThatBrokeOffSaysWhen()
{
    gossip::RunUpdate end = updateAt(8);
    end.status.state = gossip::RunState::failed;
    QVERIFY2(said({end}).contains(QStringLiteral("broke off at 8.0 s")), qPrintable(said({end})));
}

void TestRunFacts::aDisturbedLineIsNotInOrder()
{
    gossip::ActiveFaults disturbed(twoSites(), false);
    gossip::Fault dead = faultOf(gossip::FaultKind::link);
    dead.from = 0;
    dead.to = 1;
    dead.loss = 1.0;
    disturbed.apply(dead, 1.0);
    gossip::RunUpdate update = updateAt(2);
    QVERIFY(!watchAfter({update}).facts().hasLinkFaults);
    update.status.faults = std::make_shared<const gossip::ActiveFaults>(disturbed);
    QVERIFY(watchAfter({update}).facts().hasLinkFaults);
}

void TestRunFacts::whoeverSendsNothingIsNotCutOff()
{
    gossip::RunUpdate silent = updateAt(30);
    silent.status.probability = 0.0;
    silent.status.islands = {{0}, {1}, {2}, {3}};
    const RunOverviewTracker watch = watchAfter({updateAt(29), silent});
    QVERIFY(!watch.facts().partitionedSinceS);
    QVERIFY(!watch.facts().exchanges);
    QVERIFY(said({updateAt(29), silent}).startsWith(QStringLiteral("No exchange")));
    QVERIFY(watchAfter({silent, updateAt(31)}).facts().exchanges);
}

void TestRunFacts::theSentenceTellsOfTheCutBeforeAnythingElse()
{
    gossip::RunUpdate cut = cutAt(34);
    cut.status.workers[1].state = gossip::WorkerState::crashed;
    const QString sentence = said({cutAt(30), cut});
    QVERIFY2(sentence.contains(QStringLiteral("cut for 4 s")), qPrintable(sentence));
    QVERIFY2(sentence.contains(QStringLiteral("two plants")), qPrintable(sentence));
    QCOMPARE(sentence.count(QLatin1Char('\n')), 1);
    QVERIFY(said({cutAt(30), updateAt(33)}).contains(QStringLiteral("The line has been back")));
    QVERIFY(!said({cutAt(30), updateAt(33), updateAt(60)}).contains(QStringLiteral("The line has been back")));
}

void TestRunFacts::theSentenceSaysWhoIsApart()
{
    const auto during = [](std::vector<std::vector<int>> islands) {
        gossip::RunUpdate update = cutAt(30);
        update.status.islands = std::move(islands);
        return said({update});
    };
    QVERIFY(during({{0, 1}, {2, 3}}).contains(QStringLiteral("The two plants learn apart")));
    QVERIFY(during({{0}, {2, 3}}).contains(QStringLiteral("The two plants learn apart")));  // one of A is down
    QVERIFY(during({{0, 2}, {1, 3}}).contains(QStringLiteral("learn in 2 parts")));
    QVERIFY(during({{0}, {1}, {2, 3}}).contains(QStringLiteral("learn in 3 parts")));
    QVERIFY(during({{0, 1, 3}, {2}}).contains(QStringLiteral("B-1 learns alone")));
    QVERIFY(during({{0}, {1}, {2}, {3}}).contains(QStringLiteral("Every worker learns alone")));
}

void TestRunFacts::whoExchangesNothingIsToldSo()
{
    gossip::RunUpdate silent = updateAt(30);
    silent.status.probability = 0.0;
    silent.status.workers[3].state = gossip::WorkerState::slow;
    const QString sentence = said({silent});
    QVERIFY2(sentence.startsWith(QStringLiteral("No exchange")), qPrintable(sentence));
    QVERIFY2(sentence.contains(QStringLiteral("Slow: B-2")), qPrintable(sentence));
    gossip::Scenario alone = twoSites();
    QVERIFY(Narrator::textBeforeRun(alone, false).contains(QStringLiteral("teach each other")));
    alone.protocol = {"isolated", {}, {}};
    QVERIFY(Narrator::textBeforeRun(alone, false).contains(QStringLiteral("learns alone")));
}

void TestRunFacts::whoLearnsFromOwnDataIsNotSentToCutLines()
{
    const auto hints = [](const gossip::Scenario& scenario) {
        const QString sentence = Narrator::statusText(scenario, watchAfter({updateAt(35)}, scenario).facts());
        return sentence.contains(QStringLiteral("[Cut the line]"));
    };
    gossip::Scenario own = twoSites();
    QVERIFY(hints(own));
    own.dataset.path = "/data/parts";
    QVERIFY(!hints(own));
}

void TestRunFacts::whoMustWaitIsNotSaidToGoOn()
{
    gossip::Scenario inStep = twoSites();
    inStep.protocol = {"allreduce", {}, {}};
    gossip::RunUpdate update = updateAt(40);
    update.status.workers[1].state = gossip::WorkerState::crashed;
    const QString sentence = Narrator::statusText(inStep, watchAfter({update}, inStep).facts());
    QVERIFY2(sentence.contains(QStringLiteral("The other 3 wait for it")), qPrintable(sentence));
}

void TestRunFacts::theSentenceNamesWhoIsDownAndHowManyGoOn()
{
    gossip::RunUpdate update = updateAt(40);
    update.status.workers[1].state = gossip::WorkerState::crashed;
    QVERIFY2(said({update}).contains(QStringLiteral("Down: A-2. The other 3 go on")), qPrintable(said({update})));
    update.status.workers[3].state = gossip::WorkerState::slow;
    QVERIFY(said({update}).contains(QStringLiteral("Slow: B-2")));
    for (gossip::WorkerStatus& worker : update.status.workers) {
        worker.state = gossip::WorkerState::crashed;
    }
    QVERIFY(said({update}).contains(QStringLiteral("Every worker is down")));
}

void TestRunFacts::divergenceIsSaidEvenDuringACut()
{
    gossip::RunUpdate update = cutAt(40);
    update.status.workers[0].state = gossip::WorkerState::diverged;
    QVERIFY(said({update}).contains(QStringLiteral("A-1 diverged")));
}

void TestRunFacts::withoutGroupsTheCutDividesInHalves()
{
    QCOMPARE(defaultPartitionCommand(twoSites()).groups, (std::vector<std::vector<int>>{{0, 1}, {2, 3}}));
    gossip::Scenario plain;
    plain.workers.count = 6;
    QCOMPARE(defaultPartitionCommand(plain).groups, (std::vector<std::vector<int>>{{0, 1, 2}}));
}

QTEST_GUILESS_MAIN(TestRunFacts)
#include "test_run_facts.moc"
