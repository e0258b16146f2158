// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property threads
#include "engine/run/clocks/live_scheduler.h"
#include "tests/support/faults.h"
#include "tests/support/patience.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"
#include "tests/support/simulated_rig.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace test_pairs {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns Σ x over the workers only.
std::vector<double> sumOfWorkers(const WorkerGroup& group)
{
    std::vector<double> sum(group.work().parameterCount(), 0.0);
    FlatArray x;
    for (int worker = 0; worker < group.workers(); ++worker) {
        group.copyParameters(worker, x);
        for (std::size_t i = 0; i < sum.size(); ++i) {
            sum[i] += double(x[i]);
        }
    }
    return sum;
}

/// Returns Σ x including the pending half of every exchange: in flight, awaiting retransmission, or waiting for a step
/// to end.
std::vector<double> sumOfAll(const SimulatedRig& rig)
{
    std::vector<double> sum = sumOfWorkers(rig.group);
    const auto add = [&](std::span<const float> values) {
        for (std::size_t i = 0; i < values.size(); ++i) {
            sum[i] += double(values[i]);
        }
    };
    rig.group.visitWeights([&](const SumWeight&, std::span<const float> values) { add(values); });
    rig.simulated.calendar().visitMessages([&](EventType, const RoutedMessage& message) {
        if (message.mergePolicy == MergePolicy::bySum) {
            add(message.values());
        }
    });
    return sum;
}

double largestGap(const std::vector<double>& a, const std::vector<double>& b)
{
    double largest = 0.0;
    for (std::size_t i = 0; i < a.size(); ++i) {
        largest = std::max(largest, std::abs(a[i] - b[i]));
    }
    return largest;
}

/// Largest distance of a worker from the first.
double spread(const SimulatedRig& rig)
{
    FlatArray first;
    rig.group.copyParameters(0, first);
    double largest = 0.0;
    for (int worker = 1; worker < rig.group.workers(); ++worker) {
        FlatArray x;
        rig.group.copyParameters(worker, x);
        largest = std::max(largest, std::sqrt(squaredDistance(x, first)));
    }
    return largest;
}

/// Returns a pairwise averaging scenario on a random bad network: latencies of up to a hundred times the timeout,
/// reordering, and up to 50 % loss.
Scenario randomNetwork(std::uint64_t seed)
{
    RandomStream random(seed, RandomPurpose::noise, 77);
    Scenario scenario = vectorScenario(Workload::averaging, 2 + int(random.below(8)), 3, 0.0, seed);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    scenario.workers.stepJitter = random.below(2) == 0 ? 0.0 : 0.3;
    scenario.protocol = {.id = "ad-psgd",
                         .timeoutS = random.below(5) == 0 ? 0.0 : std::pow(10.0, -3.0 * random.uniform()),
                         .parameters = {}};
    if (random.below(2) == 0) {
        scenario.protocol.id = "elastic-gossip";
        scenario.protocol.parameters = {{"probability", 0.1 + 0.9 * random.uniform()},
                                        {"rho", 0.1 + 0.4 * random.uniform()}};
    }
    scenario.network.latencyMs = random.below(4) == 0 ? 0.0 : std::pow(10.0, 2.0 * random.uniform());
    scenario.network.jitterMs = random.below(4) == 0 ? 0.0 : 2.0 * scenario.network.latencyMs;
    scenario.network.loss = random.below(3) == 0 ? 0.0 : 0.5 * random.uniform();
    scenario.network.bandwidthMbps = random.below(3) == 0 ? 0.25 : 0.0;  // A message with its headers takes 12 ms.
    return *checkScenario(scenario);
}

/// Returns a scenario of four workers with steps of 10 ms and a latency of 5 ms.
Scenario four(const std::string& id)
{
    Scenario scenario = vectorScenario(Workload::averaging, 4, 3, 0.0, 5);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    scenario.network.latencyMs = 5.0;
    scenario.protocol = {.id = id, .timeoutS = 0.1, .parameters = {}};
    if (id == "elastic-gossip") {
        scenario.protocol.parameters["probability"] = 0.5;
    }
    return *checkScenario(scenario);
}

Intervention randomPartitionFault(RandomStream& random, int workers)
{
    Intervention cut = faultOf(InterventionKind::partition);
    cut.groups.emplace_back(1U + random.below(std::uint32_t(workers) - 1U));
    std::iota(cut.groups[0].begin(), cut.groups[0].end(), 0);
    cut.forS = 0.05 + 0.5 * random.uniform();
    return cut;
}

}  // namespace

/// Tests that a pairwise exchange is atomic: both workers move or neither does, whatever happens to their messages.
class TestPairs : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void timeoutsShorterThanTheLatencyKeepTheMean_data();
    void timeoutsShorterThanTheLatencyKeepTheMean();
    void bothPartnersMoveOrNeitherOnAnyNetwork();
    void bothPartnersMoveOrNeitherOnTheLiveClock_data();
    void bothPartnersMoveOrNeitherOnTheLiveClock();
    void oneSidedExchangesAreCounted();
    void aDeadLinkHoldsOneModel();
    void noWorkerWaitsForCrashedPeers();
};

void TestPairs::timeoutsShorterThanTheLatencyKeepTheMean_data()
{
    QTest::addColumn<QString>("protocol");
    QTest::newRow("elastic-gossip") << R"({"id": "elastic-gossip", "probability": 0.3, "timeout_s": 0.02})";
    QTest::newRow("ad-psgd") << R"({"id": "ad-psgd", "timeout_s": 0.02})";
    QTest::newRow("elastic-gossip, usual time-out") << R"({"id": "elastic-gossip", "probability": 0.3})";
    QTest::newRow("ad-psgd, usual time-out") << R"({"id": "ad-psgd"})";
}

void TestPairs::timeoutsShorterThanTheLatencyKeepTheMean()
{
    QFETCH(QString, protocol);
    SimulatedRig rig(scenarioFrom(R"({"schema_version": 1, "workload": "averaging", "clock": "simulated",
        "workers": {"count": 8, "step_ms": 10}, "workload_options": {"dimension": 2},
        "network": {"latency_ms": 30, "jitter_ms": 10}, "stop": {"seconds": 5}, "protocol": )" +
                                  protocol.toStdString() + "}"));
    const std::vector<double> before = sumOfWorkers(rig.group);
    const double apart = spread(rig);
    rig.runTo(5.0);
    const double moved = largestGap(before, sumOfWorkers(rig.group)) / 8.0 / apart;
    qInfo("the mean moved by %.2g of the spread, which shrank to %.2g", moved, spread(rig) / apart);
    QVERIFY2(moved < 1e-6, qPrintable(QString::number(moved)));
    QVERIFY(spread(rig) < 1e-3 * apart);
}

void TestPairs::bothPartnersMoveOrNeitherOnAnyNetwork()
{
    for (std::uint64_t seed = 1; seed <= std::uint64_t(seeds(300)); ++seed) {
        SimulatedRig rig(randomNetwork(seed));
        RandomStream random(seed, RandomPurpose::noise, 78);
        const std::vector<double> before = sumOfAll(rig);
        const double apart = spread(rig);
        const auto fail = [&](const char* what, double value) {
            return qPrintable(QStringLiteral("seed %1, %2 s: %3 %4")
                                  .arg(seed)
                                  .arg(rig.simulated.now())
                                  .arg(QLatin1String(what))
                                  .arg(value));
        };
        double timeS = 0.0;
        while (timeS < 4.0) {
            timeS += 0.07 * random.uniform();
            rig.runTo(timeS);
            const double gap = largestGap(before, sumOfAll(rig));
            QVERIFY2(gap < 2e-5 * apart, fail("the sum moved by", gap));
            if (random.below(30) == 0) {
                rig.simulated.post({randomPartitionFault(random, rig.group.workers())});
            }
        }
        rig.runTo(60.0);
        QVERIFY2(largestGap(before, sumOfAll(rig)) < 2e-5 * apart, fail("the sum moved", 0.0));
        QVERIFY2(spread(rig) < 0.01 * apart, fail("still apart by", spread(rig) / apart));
        for (int worker = 0; worker < rig.group.workers(); ++worker) {
            QVERIFY2(rig.stepsOf(worker) > 50, fail("steps of one", double(rig.stepsOf(worker))));
        }
    }
}

void TestPairs::bothPartnersMoveOrNeitherOnTheLiveClock_data()
{
    QTest::addColumn<QString>("id");
    QTest::newRow("ad-psgd") << "ad-psgd";
    QTest::newRow("elastic-gossip") << "elastic-gossip";
}

void TestPairs::bothPartnersMoveOrNeitherOnTheLiveClock()
{
    QFETCH(QString, id);
    Scenario scenario = four(id.toStdString());
    scenario.clock = Clock::live;
    scenario.workers.stepMs = 0.5;
    scenario.protocol.timeoutS = 0.002;
    scenario.network.jitterMs = 5.0;
    scenario.network.loss = 0.2;
    scenario.stop.steps = 2000;
    const std::shared_ptr<const WorkFactory> work = makeWorkFactory(scenario, nullptr, nullptr);
    Listener listener;
    FullLedger ledger(work->parameterCount());
    LiveScheduler live({scenario, work, listener, ledger}, nullptr, {.threads = 2});
    WorkerGroup& group = live.group();
    const std::vector<double> before = sumOfWorkers(group);
    live.start();
    QTRY_VERIFY_WITH_TIMEOUT(live.ended(), kPatienceMs);
    QVERIFY(group.network().totals().delivered > 100);
    // The sum is whole again once the last answers have arrived.
    QTRY_VERIFY_WITH_TIMEOUT(largestGap(before, sumOfWorkers(group)) < 1e-5, kPatienceMs);
}

void TestPairs::oneSidedExchangesAreCounted()
{
    Scenario scenario = four("ad-psgd");
    scenario.network.loss = 0.3;
    for (const Delivery delivery : {Delivery::reliable, Delivery::bestEffort}) {
        scenario.network.delivery = delivery;
        SimulatedRig rig(scenario);
        const std::vector<double> before = sumOfAll(rig);
        rig.runTo(10.0);
        QCOMPARE(largestGap(before, sumOfAll(rig)) > 1e-3, delivery == Delivery::bestEffort);
        QCOMPARE(rig.group.incompleteExchanges() > 10, delivery == Delivery::bestEffort);
    }
}

/// While the link from 0 to 1 is down, the updates that 0 owes 1 accumulate in a single message.
void TestPairs::aDeadLinkHoldsOneModel()
{
    SimulatedRig rig(four("ad-psgd"));
    const std::vector<double> before = sumOfAll(rig);
    Intervention dead = faultOf(InterventionKind::link);
    dead.from = 0;
    dead.to = 1;
    dead.loss = 1.0;
    rig.simulated.post({dead});
    rig.runTo(60.0);
    QVERIFY(largestGap(before, sumOfAll(rig)) < 1e-5);
    QCOMPARE(rig.group.incompleteExchanges(), 1U);
    dead.loss = 0.0;
    rig.simulated.post({dead});
    rig.runTo(70.0);
    QCOMPARE(rig.group.incompleteExchanges(), 0U);
    QVERIFY(largestGap(before, sumOfWorkers(rig.group)) < 1e-5);
}

void TestPairs::noWorkerWaitsForCrashedPeers()
{
    for (const char* id : {"ad-psgd", "elastic-gossip"}) {
        SimulatedRig rig(four(id));
        rig.runTo(1.0);
        rig.simulated.post({faultOf(InterventionKind::crash, {1, 2})});
        rig.runTo(2.0);
        const std::uint64_t steps = rig.stepsOf(0);
        rig.runTo(12.0);
        QVERIFY2(rig.stepsOf(0) > steps + 80, qPrintable(QString::number(rig.stepsOf(0) - steps)));
        QVERIFY(rig.stepsOf(3) > steps);
    }
}

QTEST_GUILESS_MAIN(TestPairs)

}  // namespace test_pairs

#include "test_pairs.moc"
