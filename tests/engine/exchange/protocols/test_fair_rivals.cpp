// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/collective.h"
#include "tests/support/digit_runs.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/seeds.h"
#include "tests/support/simulated_rig.h"

#include <QtTest>

#include <cmath>

namespace test_fair_rivals {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr std::array kCollectives{Collective::ring, Collective::sharded, Collective::direct};

}  // namespace

/// Tests that nothing handicaps the protocols that wait.
class TestFairRivals : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void collectivesTakeTheTextbookTime();
    void realPcsDoNotPayTheLatenciesOfARing();
    void everyCollectiveGivesTheMeanAndSurvivesFaults();
    void theScoreIsThatOfTheLastRound();
    void allReduceKeepsOneModelThroughFaults();
    void aScheduleCanFollowTheTimeLimit();
    void theDefaultTimeoutFollowsTheNetwork();
    void aPacedStepDoesNotAbsorbWaiting();
};

void TestFairRivals::collectivesTakeTheTextbookTime()
{
    constexpr int kCount = 8;
    constexpr int kValues = 1600;  // So few packets never wait for TCP's window.
    constexpr int kRounds = 5;
    for (const double latencyS : {0.0, 0.002, 0.05}) {
        const auto linkS = [](double values) {
            const double bytes = 4.0 * values + 310.0;
            return 8.0 * (bytes + 66.0 * std::ceil(bytes / 1448.0)) / 100e6;
        };
        std::map<Collective, double> expectedS{
            {Collective::ring, 2 * (kCount - 1) * (latencyS + linkS(kValues / kCount))},
            {Collective::sharded, 2 * (latencyS + (kCount - 1) * linkS(kValues / kCount))},
            {Collective::direct, latencyS + (kCount - 1) * linkS(kValues)}};
        expectedS[Collective::fastest] = std::min(expectedS[Collective::sharded], expectedS[Collective::direct]);
        for (const auto& [collective, roundS] : expectedS) {
            Scenario scenario =
                scenarioOf("allreduce", {{"collective", double(collective)}}, Workload::averaging, 1, kCount, kValues);
            scenario.clock = Clock::simulated;
            scenario.workers.stepMs = 10.0;
            scenario.network = {{.latencyMs = 1e3 * latencyS, .bandwidthMbps = 100.0}};
            scenario.stop.steps = kCount * (kRounds + 1);
            SimulatedRig rig(scenario);
            rig.runTo(kRounds * (0.01 + roundS) + 0.005);
            QCOMPARE(double(rig.group.network().totals().payloadBytes),
                     kCount * kRounds * expectedTraffic(scenario, kValues).bytes);
            rig.runTo(100.0);
            QVERIFY(std::abs(rig.simulated.now() - kRounds * (0.01 + roundS) - 0.01) < 1e-6);
        }
    }
}

void TestFairRivals::realPcsDoNotPayTheLatenciesOfARing()
{
    for (const int workers : {2, 8, 128}) {
        Scenario scenario = scenarioOf("allreduce", {}, Workload::averaging, 1, workers);
        scenario.clock = Clock::distributed;
        const RunConstants run = runConstantsOf(scenario, 1000);
        QCOMPARE(chosenCollective(Collective::fastest, run, 1.0), Collective::sharded);
        QCOMPARE(collectiveTraffic(Collective::fastest, run, 1.0).bytes,
                 collectiveTraffic(Collective::ring, run, 1.0).bytes);
    }
}

void TestFairRivals::everyCollectiveGivesTheMeanAndSurvivesFaults()
{
    for (const Collective collective : kCollectives) {
        for (int seed = 1; seed <= seeds(20); ++seed) {
            Scenario scenario =
                scenarioOf("allreduce", {{"collective", double(collective)}}, Workload::averaging, std::uint64_t(seed));
            SerialRig rig(scenario);
            const std::vector<double> before = sumOf(models(rig));
            rig.serial.round(nullptr);
            QVERIFY(largestGap(before, sumOf(models(rig))) < 1e-4);
            QVERIFY(spread(models(rig)) == 0.0);
            scenario.protocol.timeoutS = 2.0 * (seed % 2);
            QCOMPARE(surviveRandomFaults(scenario, 200), QString());
        }
    }
}

void TestFairRivals::theScoreIsThatOfTheLastRound()
{
    for (const QString protocol : {"local-sgd", "diloco", "downpour"}) {
        const QString settings = "protocol.id=" + protocol + " protocol.tau=50 stop.steps=";
        QCOMPARE(runOnDigits(settings + "1396").score, runOnDigits(settings + "1200").score);
    }
    const Summary between = runOnDigits("protocol.id=local-sgd protocol.tau=51");
    QVERIFY(between.score > 0.75);
    QCOMPARE(between.evaluation->accuracy, *between.score);
    QVERIFY(between.final.metrics.consensusDistance > 0.1);
    QCOMPARE(between.finalAveraging.bytes, std::uint64_t(0));
    QCOMPARE(runOnDigits("protocol.id=local-sgd protocol.tau=1000").score, runOnDigits("protocol.id=isolated").score);
}

void TestFairRivals::allReduceKeepsOneModelThroughFaults()
{
    for (const QString collective : {"ring", "sharded", "direct"}) {
        for (const char* trouble :
             {"faults=[]", "protocol.timeout_s=0.002",
              R"(faults=[{"at_s":1,"for_s":0.5,"kind":"crash","workers":[0]}])",
              R"(faults=[{"at_s":1,"for_s":0.5,"kind":"corrupt","mode":"noise","workers":[1]}])",
              R"(faults=[{"at_s":1,"for_s":0.5,"kind":"corrupt","mode":"nan","workers":[1]}])",
              R"(protocol.timeout_s=0.1 faults=[{"at_s":1,"for_s":0.5,"kind":"partition","groups":[[1]]}])"}) {
            const Summary end =
                runOnDigits("protocol.id=allreduce training.optimizer=adamw training.learning_rate=0.02 "
                            "training.schedule.kind=cosine stop.steps=0 stop.seconds=4 workers.step_jitter=0.2 "
                            "network.jitter_ms=1 protocol.collective=" +
                            collective + " " + trouble);
            // With the tiny timeout, averages restart all the time. The run then takes fewer steps, and may end when
            // only some workers have applied the last one.
            const bool keepsRestarting = QString(trouble).endsWith("0.002");
            const double maxDistance = keepsRestarting ? 1e-4 : 0.0;
            const double minScore = keepsRestarting ? 0.75 : 0.8;
            QVERIFY2(end.final.metrics.consensusDistance <= maxDistance, qPrintable(collective + " " + trouble));
            QVERIFY2(end.score > minScore, qPrintable(collective + " " + trouble));
        }
    }
}

void TestFairRivals::aScheduleCanFollowTheTimeLimit()
{
    const QString settings = "protocol.id=allreduce training.schedule.kind=linear ";
    const double bySteps = *runOnDigits(settings + "stop.steps=400").final.metrics.testLoss;
    // The same 100 rounds take 4 s here.
    const double byTime =
        *runOnDigits(settings + "network.latency_ms=30 stop.steps=0 stop.seconds=4").final.metrics.testLoss;
    QVERIFY(std::abs(byTime - bySteps) < 1e-4);
}

void TestFairRivals::theDefaultTimeoutFollowsTheNetwork()
{
    for (const QString protocol : {"sparse-broadcast", "push-sum", "easgd", "downpour"}) {
        for (const char* slow : {"network.latency_ms=2000", "network.bandwidth_mbps=0.002",
                                 R"(faults=[{"at_s":0.005,"kind":"network","latency_ms":2000}])",
                                 R"(faults=[{"at_s":0,"kind":"link","workers":[1],"latency_ms":2000}])"}) {
            const QString settings = "stop.steps=200 protocol.id=" + protocol + " " + slow;
            QVERIFY2(runOnDigits(settings).final.metrics.testLoss ==
                         runOnDigits(settings + " protocol.timeout_s=0").final.metrics.testLoss,
                     qPrintable(settings));
        }
    }
}

void TestFairRivals::aPacedStepDoesNotAbsorbWaiting()
{
    // A busy computer only makes the live run slower, so this bound cannot fail by chance. Its first step is not paced.
    const QString settings = "protocol.id=allreduce network.latency_ms=20 workers.step_ms=20 stop.steps=80";
    QVERIFY(runOnDigits(settings + " clock=live").final.metrics.timeS >
            runOnDigits(settings).final.metrics.timeS - 0.05);
}

QTEST_GUILESS_MAIN(TestFairRivals)

}  // namespace test_fair_rivals

#include "test_fair_rivals.moc"
