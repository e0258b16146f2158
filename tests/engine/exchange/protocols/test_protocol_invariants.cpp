// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property long
#include "engine/run/metrics/consensus.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/seeds.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <numeric>

namespace test_protocol_invariants {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns the mean squared distance to the mean per dimension, averaged over the last four fifths of the rounds.
double steadyDivergence(const Scenario& scenario, int rounds)
{
    SerialRig rig(scenario);
    double sum = 0.0;
    int counted = 0;
    std::vector<std::size_t> all(std::size_t(scenario.workers.count));
    std::iota(all.begin(), all.end(), std::size_t{0});
    for (int round = 0; round < rounds; ++round) {
        rig.serial.round(nullptr);
        if (round >= rounds / 5) {
            std::vector<FlatArray> now = models(rig);
            now.resize(all.size());
            const double distance = metrics::consensus(now, metrics::averageModels(now, all)).distance;
            sum += distance * distance / scenario.dimension;
            ++counted;
        }
    }
    return sum / counted;
}

}  // namespace

/// Tests every protocol's conserved sum, traffic and steady state, and that it always recovers from faults.
class TestProtocolInvariants : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theRandomWalkSettlesAtThePredictedConsensusDistance_data();
    void theRandomWalkSettlesAtThePredictedConsensusDistance();
    void aStepSendsTheExpectedNumberOfMessages_data();
    void aStepSendsTheExpectedNumberOfMessages();
    void trafficIsAsExpectedOnEveryGraph_data();
    void trafficIsAsExpectedOnEveryGraph();
    void theSumIsPreservedWithoutLoss_data();
    void theSumIsPreservedWithoutLoss();
    void averagingThroughAServerEndsAtTheMean_data();
    void averagingThroughAServerEndsAtTheMean();
    void allWorkersResumeAfterRandomFaults_data();
    void allWorkersResumeAfterRandomFaults();
    void messagesThatOvertakeAGreetingAreKept();
    void corruptStateIsNotRequestedForever();
};

void TestProtocolInvariants::theRandomWalkSettlesAtThePredictedConsensusDistance_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<QString>("key");
    QTest::addColumn<double>("value");
    QTest::addColumn<double>("expected");
    // The expected values come from a separate simulation, or from closed forms where p is small enough. Here a one-way
    // push waits for the receiver's next step, unlike in that simulation; the difference vanishes for small p.
    QTest::newRow("half averages, p 0.01") << "gossip-average"
                                           << "probability" << 0.01 << 138.0;
    QTest::newRow("half averages, p 0.02") << "gossip-average"
                                           << "probability" << 0.02 << 67.0;
    QTest::newRow("pairs, p 0.1") << "elastic-gossip"
                                  << "probability" << 0.1 << 7.3;
    QTest::newRow("pairs, p 0.4") << "elastic-gossip"
                                  << "probability" << 0.4 << 1.5;
    QTest::newRow("PerSyn, tau 50") << "local-sgd"
                                    << "tau" << 50.0 << 7.0 / 8.0 * 24.5;
    QTest::newRow("PerSyn, tau 10") << "local-sgd"
                                    << "tau" << 10.0 << 7.0 / 8.0 * 4.5;
    QTest::newRow("all-reduce") << "allreduce"
                                << "" << 0.0 << 0.0;
}

void TestProtocolInvariants::theRandomWalkSettlesAtThePredictedConsensusDistance()
{
    QFETCH(QString, id);
    QFETCH(QString, key);
    QFETCH(double, value);
    QFETCH(double, expected);
    std::map<std::string, double> given;
    if (!key.isEmpty()) {
        given[key.toStdString()] = value;
    }
    const double measured =
        steadyDivergence(scenarioOf(id.toStdString(), given, Workload::randomWalk, 3, kWorkers, 60), 40000);
    qInfo("measured %.4f, expected %.4f", measured, expected);
    QVERIFY2(std::abs(measured - expected) <= 0.06 * expected, qPrintable(QString::number(measured)));
}

void TestProtocolInvariants::aStepSendsTheExpectedNumberOfMessages_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<QString>("key");
    QTest::addColumn<double>("value");
    QTest::addColumn<double>("messages");  ///< Messages per worker step.
    QTest::addColumn<double>("numbers");   ///< Payload per worker step, in model sizes.
    QTest::newRow("gosgd") << "gosgd"
                           << "probability" << 0.25 << 0.25 << 0.25;
    QTest::newRow("gosgd-rr") << "gosgd-rr"
                              << "probability" << 0.25 << 0.25 << 0.25;
    QTest::newRow("gossip-average") << "gossip-average"
                                    << "probability" << 0.25 << 0.25 << 0.25;
    QTest::newRow("elastic-gossip") << "elastic-gossip"
                                    << "probability" << 0.25 << 0.5 << 0.5;
    QTest::newRow("ad-psgd") << "ad-psgd"
                             << "" << 0.0 << 2.0 << 2.0;
    QTest::newRow("easgd") << "easgd"
                           << "tau" << 10.0 << 0.2 << 0.2;
    QTest::newRow("eamsgd") << "eamsgd"
                            << "tau" << 4.0 << 0.5 << 0.5;
    QTest::newRow("downpour") << "downpour"
                              << "tau" << 5.0 << 0.4 << 0.4;
    QTest::newRow("allreduce") << "allreduce"
                               << "" << 0.0 << 14.0 << 14.0 / 8.0;
    QTest::newRow("local-sgd") << "local-sgd"
                               << "tau" << 7.0 << 2.0 << 2.0 / 8.0;
    QTest::newRow("d-psgd") << "d-psgd"
                            << "" << 0.0 << 7.0 << 7.0;
    QTest::newRow("gossip-pga") << "gossip-pga"
                                << "period" << 5.0 << (4 * 7 + 14) / 5.0 << (4 * 7 + 14 / 8.0) / 5.0;
    QTest::newRow("push-sum") << "push-sum"
                              << "overlap" << 0.0 << 1.0 << 1.0;
    QTest::newRow("push-sum, overlapped") << "push-sum"
                                          << "overlap" << 1.0 << 1.0 << 1.0;
    QTest::newRow("choco, top-k") << "choco"
                                  << "keep" << 0.25 << 7.0 << 7.0 * (6 * 8) / 96.0;  // 6 of 24 values with their places
    QTest::newRow("choco, int8") << "choco"
                                 << "compressor" << 2.0 << 7.0 << 7.0 * 28 / 96.0;
    QTest::newRow("choco, all") << "choco"
                                << "compressor" << 0.0 << 7.0 << 7.0;
}

void TestProtocolInvariants::aStepSendsTheExpectedNumberOfMessages()
{
    QFETCH(QString, id);
    QFETCH(QString, key);
    QFETCH(double, value);
    QFETCH(double, messages);
    QFETCH(double, numbers);
    std::map<std::string, double> given;
    if (!key.isEmpty()) {
        given[key.toStdString()] = value;
    }
    constexpr int kRounds = 4000;
    constexpr int kDimension = 24;
    SerialRig rig(scenarioOf(id.toStdString(), given, Workload::randomWalk, 5));
    for (int round = 0; round < kRounds; ++round) {
        rig.serial.round(nullptr);
    }
    const Network::Totals totals = rig.group.network().totals();
    const auto steps = double(rig.group.stepsDone());
    const double weights = id == "gosgd" || id == "gosgd-rr" || id == "push-sum" ? 8.0 : 0.0;
    const double payload = double(totals.payloadBytes) - double(totals.sent) * weights;
    const double measured = double(totals.sent) / steps;
    const double measuredNumbers = payload / (4.0 * kDimension * steps);
    QVERIFY2(std::abs(measured - messages) <= 0.03 * messages, qPrintable(QString::number(measured)));
    QVERIFY2(std::abs(measuredNumbers - numbers) <= 0.03 * numbers, qPrintable(QString::number(measuredNumbers)));
    const ExpectedTraffic expected = expectedTraffic(rig.scenario, kDimension);
    QVERIFY2(std::abs(expected.messages - messages) < 1e-9, qPrintable(QString::number(expected.messages)));
    const double bytes = messages * weights + numbers * 4.0 * kDimension;
    QVERIFY2(std::abs(expected.bytes - bytes) < 1e-6, qPrintable(QString::number(expected.bytes)));
}

void TestProtocolInvariants::trafficIsAsExpectedOnEveryGraph_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<QString>("graph");
    for (const ProtocolInfo& info : protocols()) {
        for (const char* graph : {"ring", "star", "one-peer-exponential"}) {
            if (info.id != kRuleId) {  // Its traffic is not predicted.
                QTest::addRow("%s, %s", info.id.c_str(), graph) << QString::fromStdString(info.id) << graph;
            }
        }
    }
}

void TestProtocolInvariants::trafficIsAsExpectedOnEveryGraph()
{
    QFETCH(QString, id);
    QFETCH(QString, graph);
    Scenario scenario = scenarioOf(id.toStdString(), often(id), Workload::randomWalk, 5);
    scenario.topology.id = graph.toStdString();
    scenario.network.compression = Compression::bf16;
    const ExpectedTraffic expected = expectedTraffic(scenario, std::size_t(scenario.dimension));
    SerialRig rig(scenario);
    for (int round = 0; round < 2000; ++round) {
        rig.serial.round(nullptr);
    }
    const Network::Totals totals = rig.group.network().totals();
    const auto steps = double(rig.group.stepsDone());
    const double messages = double(totals.sent) / steps;
    const double bytes = double(totals.bytes) / steps;
    QVERIFY2(std::abs(messages - expected.messages) <= 0.05 * messages,
             qPrintable(QStringLiteral("%1, expected %2").arg(messages).arg(expected.messages)));
    const double expectedBytes = expected.trafficBytes(scenario.network);
    QVERIFY2(std::abs(bytes - expectedBytes) <= 0.05 * bytes,
             qPrintable(QStringLiteral("%1 bytes, expected %2").arg(bytes).arg(expectedBytes)));
}

void TestProtocolInvariants::theSumIsPreservedWithoutLoss_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<double>("latencyMs");
    QTest::addColumn<double>("timeoutS");
    QTest::newRow("choco at once") << "choco" << 0.0 << 1000.0;
    for (const char* id : {"elastic-gossip", "ad-psgd", "easgd", "allreduce", "local-sgd", "d-psgd", "gossip-pga"}) {
        QTest::addRow("%s at once", id) << id << 0.0 << 1000.0;
        QTest::addRow("%s, messages take time", id) << id << 2500.0 << 1000.0;
    }
    for (const char* id : {"elastic-gossip", "ad-psgd", "easgd"}) {
        QTest::addRow("%s, nobody waits so long", id) << id << 2500.0 << 1.0;
    }
}

void TestProtocolInvariants::theSumIsPreservedWithoutLoss()
{
    QFETCH(QString, id);
    QFETCH(double, latencyMs);
    QFETCH(double, timeoutS);
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        // Only communication changes the parameters here.
        Scenario scenario = scenarioOf(id.toStdString(), often(id), Workload::averaging, seed);
        scenario.network.latencyMs = latencyMs;
        scenario.network.jitterMs = latencyMs;
        scenario.protocol.timeoutS = timeoutS;
        scenario.stop.steps = latencyMs > 0.0 && timeoutS > latencyMs * 1e-3 ? 160 : 800;
        SerialRig rig(scenario);
        const std::vector<double> before = sumOf(models(rig));
        const double apart = spread(models(rig));
        for (int round = 0; round < 5000 && (!rig.group.reachedLimit() || rig.serial.inFlight() > 0); ++round) {
            rig.serial.round(nullptr);
        }
        QVERIFY(rig.group.reachedLimit());
        QCOMPARE(rig.serial.inFlight(), 0U);
        QCOMPARE(rig.group.network().totals().lost, 0U);
        const double gap = largestGap(before, sumOf(models(rig)));
        QVERIFY2(gap < 1e-4, qPrintable(QString::number(gap)));
        QVERIFY(spread(models(rig)) < 0.5 * apart);  // The models did converge.
    }
}

void TestProtocolInvariants::averagingThroughAServerEndsAtTheMean_data()
{
    QTest::addColumn<QString>("id");
    for (const char* id : {"easgd", "eamsgd", "downpour"}) {
        QTest::newRow(id) << id;
    }
}

void TestProtocolInvariants::averagingThroughAServerEndsAtTheMean()
{
    QFETCH(QString, id);
    SerialRig rig(scenarioOf(id.toStdString(), often(id), Workload::averaging, 3));
    std::vector<FlatArray> start = models(rig);
    start.pop_back();  // Drops the server's model.
    const std::vector<double> sum = sumOf(start);
    for (int round = 0; round < 3000; ++round) {
        rig.serial.round(nullptr);
    }
    for (const FlatArray& model : models(rig)) {
        for (std::size_t i = 0; i < sum.size(); ++i) {
            QVERIFY(std::abs(double(model[i]) - sum[i] / kWorkers) < 1e-5);
        }
    }
}

void TestProtocolInvariants::allWorkersResumeAfterRandomFaults_data()
{
    QTest::addColumn<QString>("id");
    for (const ProtocolInfo& info : protocols()) {
        if (info.exchanges) {
            QTest::newRow(info.id.c_str()) << QString::fromStdString(info.id);
        }
    }
}

void TestProtocolInvariants::allWorkersResumeAfterRandomFaults()
{
    QFETCH(QString, id);
    constexpr std::array kCompressions = {Compression::none, Compression::bf16, Compression::int8};
    constexpr std::array kTopologies = {"complete", "ring", "one-peer-exponential"};
    for (std::uint64_t seed = 1; seed <= std::uint64_t(seeds(24)); ++seed) {
        for (const double timeoutS : {-1.0, 3.0}) {  // The default, and one that also applies to barriers.
            Scenario scenario = scenarioOf(id.toStdString(), often(id), Workload::averaging, seed);
            scenario.network.compression = kCompressions[seed / 3 % 3];
            scenario.topology.id = kTopologies[seed % 3];
            if (timeoutS > 0.0) {
                scenario.protocol.timeoutS = timeoutS;
            }
            const QString trouble = surviveRandomFaults(scenario, 200);
            QVERIFY2(trouble.isEmpty(),
                     qPrintable(QStringLiteral("seed %1, time-out %2: %3").arg(seed).arg(timeoutS).arg(trouble)));
        }
    }
}

/// Replays two schedules in which a restarted worker's messages overtake its greeting. In one, so do messages from
/// before its crash.
void TestProtocolInvariants::messagesThatOvertakeAGreetingAreKept()
{
    for (const std::uint64_t seed : {1015, 1957}) {
        const QString trouble = surviveRandomFaults(
            scenarioOf("gossip-pga", often("gossip-pga"), Workload::averaging, seed, kWorkers, 8), 60);
        QVERIFY2(trouble.isEmpty(), qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(trouble)));
    }
}

/// Replays two schedules in which every worker that a restarted one could copy its state from is Byzantine and answers
/// at once.
void TestProtocolInvariants::corruptStateIsNotRequestedForever()
{
    for (const auto& [id, seed] : {std::pair("allreduce", 3696), std::pair("gossip-pga", 6056)}) {
        Scenario scenario = scenarioOf(id, often(id), Workload::averaging, std::uint64_t(seed), kWorkers, 8);
        scenario.protocol.timeoutS = 3.0;
        const QString trouble = surviveRandomFaults(scenario, 60);
        QVERIFY2(trouble.isEmpty(), qPrintable(QStringLiteral("%1: %2").arg(id).arg(trouble)));
    }
}

QTEST_GUILESS_MAIN(TestProtocolInvariants)

}  // namespace test_protocol_invariants

#include "test_protocol_invariants.moc"
