// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/faults.h"

#include <gossip/metrics/cost_estimate.h>
#include <gossip/network/event_format.h>

#include <QTest>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

namespace test_cost_estimate {

using namespace gossip;

namespace {

Record at(double timeS, std::uint64_t bytes)
{
    Record record;
    record.metrics.timeS = timeS;
    record.metrics.bytesSent = bytes;
    return record;
}

/// Returns a record with the given step count for each worker.
Record at(double timeS, const std::vector<std::uint64_t>& steps)
{
    Record record = at(timeS, 0);
    for (const std::uint64_t each : steps) {
        WorkerRow& row = record.workers.emplace_back();
        row.timeS = timeS;
        row.worker = int(record.workers.size()) - 1;
        row.steps = each;
    }
    return record;
}

Scenario scenarioWithWorkers(int workers)
{
    Scenario scenario;
    scenario.workers.count = workers;
    return scenario;
}

Event faultEventAt(double timeS, FaultKind kind, std::vector<int> workers = {})
{
    Fault fault = test::faultOf(kind, std::move(workers));
    if (kind == FaultKind::partition) {
        fault.groups = {{0}};
    }
    return makeFaultBeginEvent(fault, timeS, 0);
}

bool near(double a, double b)
{
    return std::abs(a - b) < 1e-12 * std::max(1.0, std::abs(b));
}

}  // namespace

/// Tests the cost estimate of a run: computing time, traffic and downtime.
class TestCostEstimate : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFaultFreeRunCostsComputeAndTraffic();
    void idleTimeIsTheCostOfAnOutage();
    void aPartitionIsAnOutageWithoutIdleTime();
    void workersBlockedByAFaultAreIdle();
    void slowWorkersAreNotIdle();
    void aServerCostsAsMuchAsAWorker();
    void costToTargetEndsWhenTheTargetIsReached();
    void withoutPricesNothingCosts();
    void shownPartsAddUpAndYenHaveNoDecimals();
};

void TestCostEstimate::aFaultFreeRunCostsComputeAndTraffic()
{
    CostEstimator estimator(scenarioWithWorkers(4));
    estimator.add(at(0.0, 0));
    estimator.add(at(1800.0, 1'000'000'000));
    estimator.add(at(3600.0, 2'500'000'000));
    const CostEstimate estimate = estimator.result({50.0, 10.0, "JPY"}, nullptr);
    QVERIFY(near(estimate.machineHours, 4.0));
    QVERIFY(near(estimate.machineCost, 200.0));
    QVERIFY(near(estimate.gigabytes, 2.5));
    QVERIFY(near(estimate.trafficCost, 25.0));
    QVERIFY(near(estimate.cost(), 225.0));
    QVERIFY(estimate.outageSeconds == 0.0);
    QVERIFY(estimate.idleCost == 0.0);
    QVERIFY(!estimate.secondsToTarget);
    QVERIFY(!estimate.costToTarget);
}

void TestCostEstimate::idleTimeIsTheCostOfAnOutage()
{
    CostEstimator estimator(scenarioWithWorkers(4));
    estimator.add(faultEventAt(901.0, FaultKind::crash, {1, 2}));
    estimator.add(faultEventAt(1800.0, FaultKind::rejoin, {1, 2}));
    estimator.add(makeWorkerEvent(1801.0, EventKind::rejoined, 1));
    estimator.add(makeWorkerEvent(1801.0, EventKind::rejoined, 2));
    estimator.add(makeWorkerEvent(2000.0, EventKind::diverged, 3));
    estimator.add(makeWorkerEvent(2900.0, EventKind::rejoined, 3));
    estimator.add(at(3600.0, 0));
    const CostEstimate estimate = estimator.result({60.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(estimate.idleMachineHours, 0.75));
    QVERIFY(near(estimate.idleCost, 45.0));
    QVERIFY(near(estimate.machineHours, 3.25));
    QVERIFY(near(estimate.outageSeconds, 1800.0));
}

void TestCostEstimate::aPartitionIsAnOutageWithoutIdleTime()
{
    CostEstimator estimator(scenarioWithWorkers(3));
    estimator.add(faultEventAt(2.5, FaultKind::partition));
    estimator.add(faultEventAt(14.5, FaultKind::heal));
    estimator.add(faultEventAt(20.0, FaultKind::crash, {0}));
    estimator.add(faultEventAt(21.0, FaultKind::partition));  // Separates no live workers.
    estimator.add(at(30.0, 0));
    const CostEstimate estimate = estimator.result({60.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(estimate.outageSeconds, 12.0 + 10.0));
    QVERIFY(near(estimate.idleMachineHours, 10.0 / 3600.0));
}

void TestCostEstimate::workersBlockedByAFaultAreIdle()
{
    CostEstimator estimator(scenarioWithWorkers(4));
    estimator.add(faultEventAt(105.0, FaultKind::crash, {1}));
    estimator.add(faultEventAt(205.0, FaultKind::rejoin, {1}));
    estimator.add(makeWorkerEvent(205.0, EventKind::rejoined, 1));
    // All workers wait for worker 1, and wait again from 300 s on, when no fault is active.
    for (int i = 0; i <= 40; ++i) {
        const int waited = std::clamp(i - 11, 0, 9) + std::clamp(i - 30, 0, 5);
        Record record = at(10.0 * i, std::vector<std::uint64_t>(4, std::uint64_t(100 * (i - waited))));
        record.workers[1].alive = i <= 10 || i > 20;
        estimator.add(record);
    }
    const CostEstimate estimate = estimator.result({3600.0, 0.0, "JPY"}, nullptr);
    QVERIFY2(near(estimate.idleCost, 100.0 + 3 * 90.0), std::to_string(estimate.idleCost).c_str());
    QVERIFY(near(estimate.machineCost, 4 * 400.0 - 100.0));
    QVERIFY(near(estimate.outageSeconds, 100.0));
}

void TestCostEstimate::slowWorkersAreNotIdle()
{
    CostEstimator estimator(scenarioWithWorkers(2));
    estimator.add(faultEventAt(100.0, FaultKind::partition));
    for (int i = 0; i <= 200; ++i) {  // a step in 5 s, and one in 2 s
        estimator.add(at(i, {std::uint64_t(i / 5), std::uint64_t(i / 2)}));
    }
    const CostEstimate estimate = estimator.result({60.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(estimate.outageSeconds, 100.0));
    QVERIFY(estimate.idleCost == 0.0);
}

void TestCostEstimate::aServerCostsAsMuchAsAWorker()
{
    Scenario scenario = scenarioWithWorkers(8);
    scenario.protocol.id = "easgd";
    CostEstimator estimator(scenario);
    estimator.add(faultEventAt(1800.0, FaultKind::crash, {kServerNode}));
    estimator.add(at(3600.0, 0));
    const CostEstimate estimate = estimator.result({100.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(estimate.machineHours, 8.5));
    QVERIFY(near(estimate.idleCost, 50.0));
}

void TestCostEstimate::costToTargetEndsWhenTheTargetIsReached()
{
    CostEstimator estimator(scenarioWithWorkers(2));
    for (int i = 0; i <= 10; ++i) {
        estimator.add(at(360.0 * i, std::uint64_t(i) * 1'000'000'000));
    }
    Summary summary;
    summary.timeToTargetS = 1800.0;
    summary.bytesToTarget = 5'000'000'000;
    const CostEstimate estimate = estimator.result({100.0, 2.0, "EUR"}, &summary);
    QVERIFY(estimate.secondsToTarget == 1800.0);
    QVERIFY(estimate.gigabytesToTarget == 5.0);
    QVERIFY(estimate.costToTarget);
    QVERIFY(near(*estimate.costToTarget, 110.0));  // One worker-hour plus 5 GB.
    QVERIFY(near(estimate.cost(), 220.0));
}

void TestCostEstimate::withoutPricesNothingCosts()
{
    CostEstimator estimator(scenarioWithWorkers(2));
    estimator.add(faultEventAt(50.0, FaultKind::crash, {1}));
    estimator.add(at(100.0, 7));
    const CostEstimate estimate = estimator.result({}, nullptr);
    QVERIFY(estimate.cost() == 0.0);
    QVERIFY(estimate.idleCost == 0.0);
    QVERIFY(estimate.machineHours > 0.0);
}

void TestCostEstimate::shownPartsAddUpAndYenHaveNoDecimals()
{
    CostEstimate estimate;
    estimate.machineCost = 3.334;
    estimate.trafficCost = 0.004;
    estimate.costToTarget = estimate.cost();
    const CostEstimate dollars = roundedForDisplay(estimate, "USD");
    QVERIFY(near(dollars.machineCost, 3.33));
    QVERIFY(dollars.trafficCost == 0.0);
    QVERIFY(near(dollars.cost(), 3.33));
    QVERIFY(dollars.costToTarget == dollars.cost());
    for (const char* yen : {"JPY", "円"}) {
        QVERIFY(currencyDecimals(yen) == 0);
        QVERIFY(roundedForDisplay(estimate, yen).cost() == 3.0);
    }
}

QTEST_GUILESS_MAIN(TestCostEstimate)

}  // namespace test_cost_estimate

#include "test_cost_estimate.moc"
