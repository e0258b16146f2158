// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/run/metrics/consensus.h"
#include "tests/support/group_rig.h"
#include "tests/support/random_fault.h"

#include <QTest>

#include <algorithm>
#include <numeric>

namespace test_gosgd {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr int kWorkers = kFaultWorkers;

double steadyDivergence(double probability)
{
    constexpr int kRounds = 40000;
    SerialRig rig(vectorScenario(Workload::randomWalk, kWorkers, 60, probability, 0));
    double sum = 0.0;
    int counted = 0;
    std::vector<std::size_t> all(kWorkers);
    std::iota(all.begin(), all.end(), std::size_t{0});
    for (int round = 0; round < kRounds; ++round) {
        rig.serial.round(nullptr);
        if (round >= kRounds / 5) {
            std::vector<FlatArray> models(kWorkers);
            for (int worker = 0; worker < kWorkers; ++worker) {
                rig.group.copyParameters(worker, models[std::size_t(worker)]);
            }
            const double distance = metrics::consensus(models, metrics::averageModels(models, all)).distance;
            sum += distance * distance / 60.0;
            ++counted;
        }
    }
    return sum / counted;
}

/// Adds test rows for every protocol that sends sum-weights.
void addWeighted(quint64 seeds)
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<double>("overlap");
    QTest::addColumn<QString>("topology");
    QTest::addColumn<quint64>("seed");
    for (quint64 seed = 1; seed <= seeds; ++seed) {
        QTest::addRow("gosgd, seed %d", int(seed)) << "gosgd" << 0.0 << "complete" << seed;
        QTest::addRow("gosgd sent again, seed %d", int(seed)) << "gosgd, reliable" << 0.0 << "complete" << seed;
        QTest::addRow("gosgd-rr, seed %d", int(seed))
            << "gosgd-rr" << 0.0 << (seed % 3 == 0 ? "torus" : "complete") << seed;
        QTest::addRow("gosgd-rr sent again, seed %d", int(seed))
            << "gosgd-rr, reliable" << 0.0 << "exponential" << seed;
        QTest::addRow("push-sum, seed %d", int(seed))
            << "push-sum" << 0.0 << (seed % 2 == 0 ? "ring" : "torus") << seed;
        QTest::addRow("overlapped push-sum, seed %d", int(seed)) << "push-sum" << 1.0 << "exponential" << seed;
    }
}

Scenario weighted(Workload workload, int dimension, double probability)
{
    QFETCH(QString, id);
    QFETCH(double, overlap);
    QFETCH(QString, topology);
    QFETCH(quint64, seed);
    Scenario scenario = vectorScenario(workload, kWorkers, dimension, probability, seed);
    scenario.topology.id = topology.toStdString();
    scenario.protocol.id = id.section(',', 0, 0).toStdString();
    if (id.endsWith(", reliable")) {
        scenario.network.delivery = Delivery::reliable;
    }
    if (id == "push-sum") {
        scenario.protocol.parameters = {{"overlap", overlap}};
    }
    return *checkScenario(scenario);
}

}  // namespace

/// Tests that GoSGD conserves Σ w and Σ w·x, and compares its steady state with a separate simulation.
class TestGosgd : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void sumWeightsAndLedgerAddUpToOneUnderRandomFaults_data();
    void sumWeightsAndLedgerAddUpToOneUnderRandomFaults();
    void communicationLeavesTheWeightedSumUnchanged_data() { addWeighted(20); }
    void communicationLeavesTheWeightedSumUnchanged();
    void pushesAreNeverGivenUp_data();
    void pushesAreNeverGivenUp();
    void inboxNeverHoldsMoreThanOneModel();
    void averagingWithoutFaultsReachesTheMeanOfTheStart();
    void theRandomWalkSettlesAtThePredictedConsensusDistance_data();
    void theRandomWalkSettlesAtThePredictedConsensusDistance();
    void weightsNeverUnderflowUnderEndlessLoss();
    void sameSeedGivesTheSameBits();
    void isolatedWorkersNeverSend();
};

void TestGosgd::sumWeightsAndLedgerAddUpToOneUnderRandomFaults_data()
{
    addWeighted(30);
}

void TestGosgd::sumWeightsAndLedgerAddUpToOneUnderRandomFaults()
{
    QFETCH(quint64, seed);
    SerialRig rig(weighted(Workload::randomWalk, 16, 0.3));
    RandomStream random(seed, RandomPurpose::link, 1000);
    for (int round = 0; round < 400; ++round) {
        if (random.below(8) == 0) {
            rig.serial.applyCommand(randomFault(random, true));
        }
        rig.serial.round(nullptr);
        QVERIFY2(std::abs(rig.totalWeight() - 1.0) < 1e-9, qPrintable(QString::number(rig.totalWeight(), 'g', 17)));
        const Network::Totals totals = rig.group.network().totals();
        QCOMPARE(totals.sent, totals.delivered + totals.lost + rig.serial.inFlight());
    }
    // The faults must have lost some weight, or this test would prove nothing.
    QVERIFY(rig.ledger.weight > 0.0);
    QVERIFY(rig.group.network().totals().delivered > 0);
}

void TestGosgd::communicationLeavesTheWeightedSumUnchanged()
{
    // The averaging workload has no local updates, so only communication changes the parameters.
    QFETCH(quint64, seed);
    SerialRig rig(weighted(Workload::averaging, 24, 0.4));
    RandomStream random(seed, RandomPurpose::link, 1000);
    const std::vector<double> before = rig.totalWeighted();
    for (int round = 0; round < 200; ++round) {
        if (random.below(8) == 0) {
            rig.serial.applyCommand(randomFault(random, false));
        }
        rig.serial.round(nullptr);
    }
    const std::vector<double> after = rig.totalWeighted();
    for (std::size_t i = 0; i < before.size(); ++i) {
        QVERIFY2(std::abs(before[i] - after[i]) < 1e-5,
                 qPrintable(QStringLiteral("%1 became %2").arg(before[i]).arg(after[i])));
    }
}

void TestGosgd::pushesAreNeverGivenUp_data()
{
    QTest::addColumn<double>("overlap");
    QTest::addColumn<double>("loss");
    QTest::newRow("overlapped") << 1.0 << 0.3;
    QTest::newRow("in step, with a time-out") << 0.0 << 0.8;
}

void TestGosgd::pushesAreNeverGivenUp()
{
    QFETCH(double, overlap);
    QFETCH(double, loss);
    Scenario scenario = vectorScenario(Workload::averaging, kWorkers, 8, 0.0, 3);
    scenario.protocol = {.id = "push-sum", .timeoutS = 1.0, .parameters = {{"overlap", overlap}}};
    scenario.network.loss = loss;
    SerialRig rig(*checkScenario(scenario));
    const std::vector<double> before = rig.totalWeighted();
    for (int round = 0; round < 500; ++round) {
        rig.serial.round(nullptr);
    }
    QVERIFY(rig.group.network().totals().lost > 1000);
    QCOMPARE(rig.ledger.weight, 0.0);
    QVERIFY(std::abs(rig.totalWeight() - 1.0) < 1e-9);
    const std::vector<double> after = rig.totalWeighted();
    for (std::size_t i = 0; i < before.size(); ++i) {
        QVERIFY(std::abs(before[i] - after[i]) < 1e-4);
    }
}

void TestGosgd::inboxNeverHoldsMoreThanOneModel()
{
    SerialRig rig(vectorScenario(Workload::averaging, kWorkers, 8, 1.0, 3));
    int highest = 0;
    for (int round = 0; round < 100; ++round) {
        rig.serial.round(nullptr);
        for (const WorkerStatus& status : rig.group.statuses()) {
            highest = std::max(highest, status.inbox);
        }
    }
    QCOMPARE(highest, 1);
}

void TestGosgd::averagingWithoutFaultsReachesTheMeanOfTheStart()
{
    SerialRig rig(vectorScenario(Workload::averaging, kWorkers, 32, 0.5, 5));
    const std::vector<double> start = rig.totalWeighted();  // all weights are 1/8: the mean
    for (int round = 0; round < 400; ++round) {
        rig.serial.round(nullptr);
    }
    FlatArray x;
    for (int worker = 0; worker < kWorkers; ++worker) {
        rig.group.copyParameters(worker, x);
        for (std::size_t i = 0; i < x.size(); ++i) {
            QVERIFY(std::abs(double(x[i]) - start[i]) < 1e-4);
        }
    }
}

void TestGosgd::theRandomWalkSettlesAtThePredictedConsensusDistance_data()
{
    QTest::addColumn<double>("probability");
    QTest::addColumn<double>("expected");
    QTest::newRow("p 0.02") << 0.02 << 88.4;
    QTest::newRow("p 0.1") << 0.1 << 17.7;
    QTest::newRow("p 1") << 1.0 << 1.91;
}

void TestGosgd::theRandomWalkSettlesAtThePredictedConsensusDistance()
{
    QFETCH(double, probability);
    QFETCH(double, expected);
    const double measured = steadyDivergence(probability);
    qInfo("p %g: measured %.3f, expected %.3f", probability, measured, expected);
    QVERIFY2(std::abs(measured / expected - 1.0) < 0.05, qPrintable(QString::number(measured)));
}

void TestGosgd::weightsNeverUnderflowUnderEndlessLoss()
{
    Scenario scenario = vectorScenario(Workload::averaging, 2, 4, 1.0, 7);
    scenario.network.loss = 1.0;
    SerialRig rig(scenario);
    for (int round = 0; round < 5000; ++round) {  // 2^-5000 is far below the smallest double
        rig.serial.round(nullptr);
    }
    int seen = 0;
    rig.group.visitWeights([&](const SumWeight& weight, std::span<const float>) {
        QVERIFY(!weight.isZero());
        QCOMPARE(weight.log2(), -1.0 - 5000.0);
        ++seen;
    });
    QCOMPARE(seen, 2);
    Intervention quiet;
    quiet.kind = InterventionKind::network;
    quiet.loss = 0.0;
    rig.serial.applyCommand(quiet);
    for (int round = 0; round < 50; ++round) {
        rig.serial.round(nullptr);
    }
    FlatArray a;
    FlatArray b;
    rig.group.copyParameters(0, a);
    rig.group.copyParameters(1, b);
    QVERIFY(squaredDistance(a, b) < 1e-6);  // The models still converge.
}

void TestGosgd::sameSeedGivesTheSameBits()
{
    std::vector<FlatArray> runs;
    for (int repeat = 0; repeat < 2; ++repeat) {
        SerialRig rig(vectorScenario(Workload::randomWalk, kWorkers, 16, 0.2, 11));
        RandomStream random(11, RandomPurpose::link, 1000);
        for (int round = 0; round < 200; ++round) {
            if (random.below(8) == 0) {
                rig.serial.applyCommand(randomFault(random, true));
            }
            rig.serial.round(nullptr);
        }
        for (int worker = 0; worker < kWorkers; ++worker) {
            rig.group.copyParameters(worker, runs.emplace_back());
        }
    }
    for (std::size_t worker = 0; worker < kWorkers; ++worker) {
        QCOMPARE(runs[worker], runs[worker + kWorkers]);
    }
}

void TestGosgd::isolatedWorkersNeverSend()
{
    Scenario scenario = vectorScenario(Workload::randomWalk, kWorkers, 8, 1.0, 1);
    scenario.protocol = {.id = "isolated", .timeoutS = 1.0, .parameters = {}};
    SerialRig rig(scenario);
    Intervention crash;
    crash.kind = InterventionKind::crash;
    crash.workers = {2};
    crash.forS = 3.0;
    for (int round = 0; round < 50; ++round) {
        if (round == 10) {
            rig.serial.applyCommand(crash);
        }
        rig.serial.round(nullptr);
    }
    QCOMPARE(rig.group.network().totals().sent, 0U);
    QVERIFY(rig.group.isRunnable(2));  // It restarted without copying a peer's state.
    QCOMPARE(rig.group.islands().size(), std::size_t(kWorkers));
}

QTEST_GUILESS_MAIN(TestGosgd)

}  // namespace test_gosgd

#include "test_gosgd.moc"
