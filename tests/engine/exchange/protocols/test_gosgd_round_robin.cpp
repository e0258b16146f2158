// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "engine/exchange/topology/topology_catalog.h"
#include "tests/engine/exchange/protocols/matrix_forms.h"
#include "tests/support/drifting_rig.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <vector>

namespace test_gosgd_round_robin {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr double kStepS = 0.01;

/// Runs the protocol on the simulated clock with steps of exactly kStepS, by default with a push after every step.
DriftingRig runInTurn(std::vector<std::string> settings)
{
    settings.insert(settings.begin(), {"protocol.id=gosgd-rr", "protocol.probability=1", "workers.step_jitter=0"});
    return DriftingRig(settings);
}

/// Returns one worker's pushes in the order in which it sent them.
std::vector<MessageTrace> pushesOf(const DriftingRig& rig, int worker)
{
    std::vector<MessageTrace> pushes = rig.sent();
    std::erase_if(pushes, [worker](const MessageTrace& each) { return each.from != worker || each.request; });
    return pushes;
}

/// Returns the variance of M·w over workers and time, which is 0 if all workers always have the same influence.
double varianceOfSumWeights(const std::string& id, int workers, double probability)
{
    constexpr int kRounds = 1000;
    SerialRig rig(scenarioOf(id, {{"probability", probability}}, Workload::averaging, 3, workers, 2));
    double sum = 0.0;
    for (int round = 0; round < kRounds; ++round) {
        rig.serial.round(nullptr);
        for (const WorkerRow& row : rig.group.snapshot(rig.serial.now()).rows) {
            sum += std::pow(workers * *row.sumWeight - 1.0, 2);
        }
    }
    return sum / (kRounds * workers);
}

}  // namespace

/// Tests when and where round-robin GoSGD pushes, and what that achieves. test_gosgd checks its sum-weights under
/// random faults, and the tests that run every protocol cover checkpoints, the live clock and several nodes.
class TestGosgdRoundRobin : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void pushesAreRegular_data();
    void pushesAreRegular();
    void receiversTakeTurns_data();
    void receiversTakeTurns();
    void aSingleWorkerNeverPushes();
    void aCommandChangesTheRateAtOnce();
    void aBusyLinkCostsNoReceiverItsTurn();
    void pushesFollowAChangingTopology();
    void aWorkerThatComesBackGetsItsTurnsAgain();
    void aRoundMatchesItsMatrixForm();
    void anySurvivorsAgreeAndLoseNoWeight_data();
    void anySurvivorsAgreeAndLoseNoWeight();
    void averagingEndsAtTheMeanOnEveryGraph_data();
    void averagingEndsAtTheMeanOnEveryGraph();
    void aTrafficCapHolds();
    void sumWeightsVaryMuchLessThanWithRandomPushes();
};

void TestGosgdRoundRobin::pushesAreRegular_data()
{
    QTest::addColumn<double>("p");
    for (const double p : {0.0, 0.02, 0.25, 0.39, 1.0}) {
        QTest::addRow("p %g", p) << p;
    }
}

void TestGosgdRoundRobin::pushesAreRegular()
{
    QFETCH(double, p);
    const DriftingRig rig = runInTurn({"protocol.probability=" + std::to_string(p), "seed=5"});
    for (int worker = 0; worker < 8; ++worker) {
        // With the initial credit c, push number n follows step ⌈(n − c)/p⌉.
        const double credit = RandomStream(5, RandomPurpose::exchange, std::uint32_t(worker)).uniform();
        std::vector<long> expected;
        for (int n = 1; n <= credit + p * rig.stepsOf(worker); ++n) {
            expected.push_back(std::lround(std::ceil((n - credit) / p)));
        }
        std::vector<long> steps;
        for (const MessageTrace& push : pushesOf(rig, worker)) {
            steps.push_back(std::lround(push.sentS / kStepS));
        }
        QVERIFY(rig.stepsOf(worker) >= 99);
        QCOMPARE(steps, expected);
    }
}

void TestGosgdRoundRobin::receiversTakeTurns_data()
{
    QTest::addColumn<std::vector<std::string>>("settings");
    QTest::addColumn<int>("worker");
    QTest::addColumn<std::vector<int>>("expected");
    const auto row = [](const char* name, const std::vector<std::string>& settings, int worker,
                        const std::vector<int>& expected) { QTest::newRow(name) << settings << worker << expected; };
    row("two workers", {"workers.count=2"}, 1, {0, 0, 0});
    row("three workers", {"workers.count=3"}, 1, {2, 0, 2, 0});
    row("five workers", {"workers.count=5"}, 3, {4, 0, 2, 4, 0, 2});
    row("eight workers", {}, 6, {7, 0, 2, 7, 0, 2});
    row("nine workers", {"workers.count=9"}, 0, {1, 2, 4, 8, 1});
    row("rare pushes", {"protocol.probability=0.1"}, 6, {7, 0, 2, 7, 0, 2});
    row("ring", {"topology.id=ring"}, 3, {4, 2, 4, 2});
    row("end of a ring", {"topology.id=ring"}, 7, {0, 6, 0, 6});
    row("hub of a star", {"topology.id=star", "workers.count=4"}, 0, {1, 2, 3, 1});
    row("leaf of a star", {"topology.id=star"}, 5, {0, 0});
    // This graph repeats after three steps, and so do the pushes.
    row("one peer per step", {"topology.id=one-peer-exponential", "protocol.probability=0.3333333"}, 6, {7, 0, 2, 7});
    row("directed", {"workers.count=4", "topology.id=edges", "topology.edges=[[0,1],[1,2],[2,3],[3,0],[2,0]]"}, 2,
        {3, 0, 3, 0});
    const std::string crash = R"(faults=[{"at_s": 0, "kind": "crash", "workers": [1]}])";
    row("substitutes for a crashed receiver", {crash}, 0, {2, 2, 4, 3, 2, 4, 4, 2, 4, 5});
    row("a crashed neighbor is skipped", {crash, "topology.id=star", "workers.count=4"}, 0, {2, 3, 2, 3});
}

void TestGosgdRoundRobin::receiversTakeTurns()
{
    QFETCH(std::vector<std::string>, settings);
    QFETCH(int, worker);
    QFETCH(std::vector<int>, expected);
    std::vector<int> receivers;
    for (const MessageTrace& push : pushesOf(runInTurn(settings), worker)) {
        receivers.push_back(push.to);
    }
    receivers.resize(expected.size(), -1);
    QCOMPARE(receivers, expected);
}

void TestGosgdRoundRobin::aSingleWorkerNeverPushes()
{
    const DriftingRig rig = runInTurn({"workers.count=1"});
    QVERIFY(rig.stepsOf(0) >= 99);
    QVERIFY(rig.listener.traces.empty());
}

void TestGosgdRoundRobin::aCommandChangesTheRateAtOnce()
{
    SerialRig rig(scenarioOf("gosgd-rr", {{"probability", 0.25}}, Workload::averaging, 2));
    for (const double p : {0.25, 0.0, 1.0, 0.5}) {
        Intervention command = faultOf(InterventionKind::probability);
        command.probability = p;
        rig.serial.applyCommand(command);
        const std::uint64_t before = rig.group.network().totals().sent;
        for (int round = 0; round < 8; ++round) {
            rig.serial.round(nullptr);
        }
        QCOMPARE(rig.group.network().totals().sent - before, std::uint64_t(8 * p * kWorkers));
    }
}

void TestGosgdRoundRobin::aBusyLinkCostsNoReceiverItsTurn()
{
    // A message of 432 bytes with all headers occupies the link for three steps, which is also the number of receivers.
    const DriftingRig rig = runInTurn({"network.bandwidth_mbps=0.1152", "stop.seconds=20"});
    std::map<int, int> pushesTo;
    for (const MessageTrace& push : pushesOf(rig, 0)) {
        if (push.sentS > 10.0) {  // By then, the send windows are full.
            ++pushesTo[push.to];
        }
    }
    for (const int to : {1, 2, 4}) {
        QVERIFY2(std::abs(pushesTo[to] - 111) < 10, qPrintable(QString::number(pushesTo[to])));
    }
}

void TestGosgdRoundRobin::pushesFollowAChangingTopology()
{
    const DriftingRig rig = runInTurn(
        {"topology.id=star", R"(topology_changes=[{"at_s": 0.305, "id": "ring"}, {"at_s": 0.605, "id": "complete"}])"});
    std::vector<std::set<int>> receivers(3);
    for (const MessageTrace& push : pushesOf(rig, 0)) {
        std::size_t phase = 2;
        if (push.sentS < 0.305) {
            phase = 0;
        } else if (push.sentS < 0.605) {
            phase = 1;
        }
        receivers[phase].insert(push.to);
    }
    QVERIFY(receivers == (std::vector<std::set<int>>{{1, 2, 3, 4, 5, 6, 7}, {1, 7}, {1, 2, 4}}));
}

void TestGosgdRoundRobin::aWorkerThatComesBackGetsItsTurnsAgain()
{
    const DriftingRig rig = runInTurn({R"(faults=[{"at_s": 0.205, "kind": "crash", "workers": [1], "for_s": 0.3}])"});
    for (const int worker : {0, 1}) {
        std::set<int> receivers;
        for (const MessageTrace& push : pushesOf(rig, worker)) {
            QVERIFY(push.to != 1 || push.sentS < 0.205 || push.sentS > 0.5);
            if (push.sentS > 0.55) {
                receivers.insert(push.to);
            }
        }
        QVERIFY(receivers == (std::set{worker + 1, worker + 2, worker + 4}));
    }
}

void TestGosgdRoundRobin::aRoundMatchesItsMatrixForm()
{
    // In a round all workers push, and the pushes arrive before the next one. The weights therefore stay equal, and
    // round t is K = (I + Sʰ)/2, where S shifts the workers cyclically and h = 2^(t mod 3).
    for (const int workers : {5, 8}) {
        Scenario scenario = scenarioOf("gosgd-rr", {{"probability", 1.0}}, Workload::averaging, 4, workers, 6);
        scenario.network.latencyMs = 1.0;
        SerialRig rig(scenario);
        Rows x = rowsOf(models(rig));
        rig.serial.round(nullptr);
        for (const int hop : {1, 2, 4, 1, 2}) {
            Matrix k = identity(workers);
            for (int from = 0; from < workers; ++from) {
                const auto to = std::size_t((from + hop) % workers);
                k[to][to] = k[to][std::size_t(from)] = 0.5;
            }
            x = product(k, x);
            rig.serial.round(nullptr);
            QVERIFY(gap(x, models(rig)) < 2e-6);
        }
    }
}

void TestGosgdRoundRobin::anySurvivorsAgreeAndLoseNoWeight_data()
{
    QTest::addColumn<bool>("isPartition");
    QTest::newRow("the others crash") << false;
    QTest::newRow("the others are cut off") << true;
}

void TestGosgdRoundRobin::anySurvivorsAgreeAndLoseNoWeight()
{
    QFETCH(bool, isPartition);
    constexpr int kCount = 7;  // The hops 1, 2 and 4 alone leave subsets such as {0, 3} disconnected.
    for (int subset = 1; subset < (1 << kCount) - 1; ++subset) {
        std::vector<int> survivors;
        std::vector<int> others;
        for (int worker = 0; worker < kCount; ++worker) {
            ((subset >> worker & 1) != 0 ? survivors : others).push_back(worker);
        }
        SerialRig rig(scenarioOf("gosgd-rr", {{"probability", 1.0}}, Workload::averaging, 1, kCount, 1));
        Intervention fault =
            isPartition ? faultOf(InterventionKind::partition) : faultOf(InterventionKind::crash, others);
        if (isPartition) {
            fault.groups = {others};
        }
        rig.serial.applyCommand(fault);
        const std::vector<FlatArray> start = models(rig);
        double mean = 0.0;
        for (const int worker : survivors) {
            mean += double(start[std::size_t(worker)][0]) / double(survivors.size());
        }
        for (int round = 0; round < 50; ++round) {
            rig.serial.round(nullptr);
        }
        const std::vector<FlatArray> end = models(rig);
        for (const int worker : survivors) {
            QVERIFY2(std::abs(double(end[std::size_t(worker)][0]) - mean) < 1e-4, qPrintable(QString::number(subset)));
        }
        QCOMPARE(rig.group.network().totals().lost, 0U);
    }
}

void TestGosgdRoundRobin::averagingEndsAtTheMeanOnEveryGraph_data()
{
    QTest::addColumn<QString>("graph");
    for (const TopologyInfo& info : topologies()) {
        QTest::newRow(info.id.c_str()) << QString::fromStdString(info.id);
    }
}

void TestGosgdRoundRobin::averagingEndsAtTheMeanOnEveryGraph()
{
    QFETCH(QString, graph);
    std::vector<std::string> settings = {"workload=averaging",       "workers.count=9",
                                         "protocol.probability=0.5", "network.latency_ms=15",
                                         "stop.seconds=10",          "topology.id=" + graph.toStdString()};
    if (graph == "edges") {
        settings.emplace_back("topology.edges=[[0,1],[1,2],[2,3],[3,4],[4,5],[5,6],[6,7],[7,8],[8,0],[0,4],[6,2]]");
    }
    const DriftingRig rig = runInTurn(settings);
    double mean = 0.0;
    for (int worker = 0; worker < 9; ++worker) {
        mean += driftOf(worker, -1, 0) / 9.0;
    }
    for (int worker = 0; worker < 9; ++worker) {
        QVERIFY(std::abs(rig.at(worker, rig.stepsOf(worker) - 1) - mean) < 1e-4);
    }
}

void TestGosgdRoundRobin::aTrafficCapHolds()
{
    constexpr double kPerSecond = 5.0;  // Each message is 785 bytes of traffic.
    for (const char* probability : {"protocol.probability=0.001", "protocol.probability=1"}) {
        const DriftingRig rig =
            runInTurn({probability, "protocol.adapt=tokens", "protocol.budget_mb_per_h=14.13", "stop.seconds=10"});
        const std::vector<MessageTrace> pushes = pushesOf(rig, 0);
        QVERIFY(double(pushes.size()) > 0.85 * kPerSecond * 10.0);
        for (std::size_t t = 0; t < pushes.size(); ++t) {
            QVERIFY(double(t + 1) <= kPerSecond * pushes[t].sentS + 1e-9);
        }
    }
}

void TestGosgdRoundRobin::sumWeightsVaryMuchLessThanWithRandomPushes()
{
    for (const int workers : {3, 8, 13}) {
        for (const double p : {0.1, 0.39}) {
            const double random = varianceOfSumWeights("gosgd", workers, p);
            const double inTurn = varianceOfSumWeights("gosgd-rr", workers, p);
            qInfo("%d workers, p %g: variance %.3f instead of %.3f", workers, p, inTurn, random);
            QVERIFY(inTurn < 0.5 * random);
        }
    }
}

QTEST_GUILESS_MAIN(TestGosgdRoundRobin)

}  // namespace test_gosgd_round_robin

#include "test_gosgd_round_robin.moc"
