// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/faults.h"

#include <gossip/metrics/cost_estimate.h>
#include <gossip/network/event_format.h>

#include <QTest>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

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

Scenario of(int workers)
{
    Scenario scenario;
    scenario.workers.count = workers;
    return scenario;
}

Event acts(double timeS, FaultKind kind, std::vector<int> workers = {})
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
class TestBusiness : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRunWithoutTroubleCostsMachinesAndTraffic();
    void whatStoodStillIsTheCostOfAnOutage();
    void aCutIsAnOutageThatCostsNoMachineTime();
    void whoWaitsBecauseOfAFaultStandsStillToo();
    void whoTakesLongForAStepStandsNotStill();
    void aServerIsAMachine();
    void theGoalIsPricedUpToItsMoment();
    void withoutPricesNothingCosts();
    void shownPartsAddUpAndYenHaveNoDecimals();
};

void TestBusiness::aRunWithoutTroubleCostsMachinesAndTraffic()
{
    CostEstimator meter(of(4));
    meter.add(at(0.0, 0));
    meter.add(at(1800.0, 1'000'000'000));
    meter.add(at(3600.0, 2'500'000'000));
    const CostEstimate business = meter.result({50.0, 10.0, "JPY"}, nullptr);
    QVERIFY(near(business.machineHours, 4.0));
    QVERIFY(near(business.machineCost, 200.0));
    QVERIFY(near(business.gigabytes, 2.5));
    QVERIFY(near(business.trafficCost, 25.0));
    QVERIFY(near(business.cost(), 225.0));
    QVERIFY(business.outageSeconds == 0.0);
    QVERIFY(business.idleCost == 0.0);
    QVERIFY(!business.secondsToTarget);
    QVERIFY(!business.costToTarget);
}

void TestBusiness::whatStoodStillIsTheCostOfAnOutage()
{
    CostEstimator meter(of(4));
    meter.add(acts(901.0, FaultKind::crash, {1, 2}));
    meter.add(acts(1800.0, FaultKind::rejoin, {1, 2}));
    meter.add(makeWorkerEvent(1801.0, EventKind::rejoined, 1));
    meter.add(makeWorkerEvent(1801.0, EventKind::rejoined, 2));
    meter.add(makeWorkerEvent(2000.0, EventKind::diverged, 3));
    meter.add(makeWorkerEvent(2900.0, EventKind::rejoined, 3));
    meter.add(at(3600.0, 0));
    const CostEstimate business = meter.result({60.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(business.idleMachineHours, 0.75));
    QVERIFY(near(business.idleCost, 45.0));
    QVERIFY(near(business.machineHours, 3.25));
    QVERIFY(near(business.outageSeconds, 1800.0));
}

void TestBusiness::aCutIsAnOutageThatCostsNoMachineTime()
{
    CostEstimator meter(of(3));
    meter.add(acts(2.5, FaultKind::partition));
    meter.add(acts(14.5, FaultKind::heal));
    meter.add(acts(20.0, FaultKind::crash, {0}));
    meter.add(acts(21.0, FaultKind::partition));  // Separates no live workers.
    meter.add(at(30.0, 0));
    const CostEstimate business = meter.result({60.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(business.outageSeconds, 12.0 + 10.0));
    QVERIFY(near(business.idleMachineHours, 10.0 / 3600.0));
}

void TestBusiness::whoWaitsBecauseOfAFaultStandsStillToo()
{
    CostEstimator meter(of(4));
    meter.add(acts(105.0, FaultKind::crash, {1}));
    meter.add(acts(205.0, FaultKind::rejoin, {1}));
    meter.add(makeWorkerEvent(205.0, EventKind::rejoined, 1));
    // All workers wait for worker 1, and wait again from 300 s on, when no fault is active.
    for (int i = 0; i <= 40; ++i) {
        const int waited = std::clamp(i - 11, 0, 9) + std::clamp(i - 30, 0, 5);
        Record record = at(10.0 * i, std::vector<std::uint64_t>(4, std::uint64_t(100 * (i - waited))));
        record.workers[1].alive = i <= 10 || i > 20;
        meter.add(record);
    }
    const CostEstimate business = meter.result({3600.0, 0.0, "JPY"}, nullptr);
    QVERIFY2(near(business.idleCost, 100.0 + 3 * 90.0), std::to_string(business.idleCost).c_str());
    QVERIFY(near(business.machineCost, 4 * 400.0 - 100.0));
    QVERIFY(near(business.outageSeconds, 100.0));
}

void TestBusiness::whoTakesLongForAStepStandsNotStill()
{
    CostEstimator meter(of(2));
    meter.add(acts(100.0, FaultKind::partition));
    for (int i = 0; i <= 200; ++i) {  // a step in 5 s, and one in 2 s
        meter.add(at(i, {std::uint64_t(i / 5), std::uint64_t(i / 2)}));
    }
    const CostEstimate business = meter.result({60.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(business.outageSeconds, 100.0));
    QVERIFY(business.idleCost == 0.0);
}

void TestBusiness::aServerIsAMachine()
{
    Scenario scenario = of(8);
    scenario.protocol.id = "easgd";
    CostEstimator meter(scenario);
    meter.add(acts(1800.0, FaultKind::crash, {kServerNode}));
    meter.add(at(3600.0, 0));
    const CostEstimate business = meter.result({100.0, 0.0, "JPY"}, nullptr);
    QVERIFY(near(business.machineHours, 8.5));
    QVERIFY(near(business.idleCost, 50.0));
}

void TestBusiness::theGoalIsPricedUpToItsMoment()
{
    CostEstimator meter(of(2));
    for (int i = 0; i <= 10; ++i) {
        meter.add(at(360.0 * i, std::uint64_t(i) * 1'000'000'000));
    }
    Summary summary;
    summary.timeToTargetS = 1800.0;
    summary.bytesToTarget = 5'000'000'000;
    const CostEstimate business = meter.result({100.0, 2.0, "EUR"}, &summary);
    QVERIFY(business.secondsToTarget == 1800.0);
    QVERIFY(business.gigabytesToTarget == 5.0);
    QVERIFY(business.costToTarget);
    QVERIFY(near(*business.costToTarget, 110.0));  // an hour of machines, 5 GB
    QVERIFY(near(business.cost(), 220.0));
}

void TestBusiness::withoutPricesNothingCosts()
{
    CostEstimator meter(of(2));
    meter.add(acts(50.0, FaultKind::crash, {1}));
    meter.add(at(100.0, 7));
    const CostEstimate business = meter.result({}, nullptr);
    QVERIFY(business.cost() == 0.0);
    QVERIFY(business.idleCost == 0.0);
    QVERIFY(business.machineHours > 0.0);
}

void TestBusiness::shownPartsAddUpAndYenHaveNoDecimals()
{
    CostEstimate business;
    business.machineCost = 3.334;
    business.trafficCost = 0.004;
    business.costToTarget = business.cost();
    const CostEstimate dollars = roundedForDisplay(business, "USD");
    QVERIFY(near(dollars.machineCost, 3.33));
    QVERIFY(dollars.trafficCost == 0.0);
    QVERIFY(near(dollars.cost(), 3.33));
    QVERIFY(dollars.costToTarget == dollars.cost());
    for (const char* yen : {"JPY", "円"}) {
        QVERIFY(currencyDecimals(yen) == 0);
        QVERIFY(roundedForDisplay(business, yen).cost() == 3.0);
    }
}

QTEST_GUILESS_MAIN(TestBusiness)
#include "test_cost_estimate.moc"
