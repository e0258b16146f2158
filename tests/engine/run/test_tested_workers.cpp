// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "tests/support/watched_run.h"

#include <algorithm>
#include <string>
#include <vector>

namespace test_tested_workers {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr const char* kSixtyFourWorkers = R"({"clock": "simulated", "dataset": {"id": "stripes"},
    "model": {"id": "softmax"}, "training": {"batch": 2}, "workers": {"count": 64, "step_ms": 10},
    "protocol": {"id": "gosgd"}, "stop": {"seconds": 0.1, "epochs": 0},
    "evaluation": {"samples": 40, "every_s": 0.025, "goal": 0.3}})";

/// Waits for the end of \p run, and returns its records that have scores.
std::vector<Record> evaluationsOf(Run& run)
{
    run.wait();
    RunUpdate update;
    run.drain(update);
    std::erase_if(update.delta.records, [](const Record& record) { return !record.metrics.testAccuracy; });
    return update.delta.records;
}

}  // namespace

/// Tests which workers the evaluations of a run cover.
class TestTestedWorkers : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWatchedWorkerIsReportedOnlyInItsOwnRow();
    void theFinalEvaluationOfAStoppedRunIncludesAWatchedWorker();
};

void TestTestedWorkers::aWatchedWorkerIsReportedOnlyInItsOwnRow()
{
    const Scenario scenario = scenarioFrom(kSixtyFourWorkers);
    const auto plainRun = startRun(scenario, {});
    const std::vector<Record> plain = evaluationsOf(*plainRun);

    const auto run = startRun(scenario, {.folder = {}, .horizonS = 0.01});
    QVERIFY(run->runUntil(0.01));
    for (const int worker : {-1, 0, 1, 2, 3, 64}) {
        run->keepEvaluating(worker);
    }
    run->setHorizon(1.0);
    const std::vector<Record> watched = evaluationsOf(*run);
    run->keepEvaluating(5);

    QCOMPARE(watched.size(), plain.size());
    QVERIFY(!plain[1].workers[1].testAccuracy);
    for (std::size_t i = 1; i < plain.size(); ++i) {
        QVERIFY(watched[i].workers[1].testAccuracy);
        QVERIFY(!watched[i].workers[1].exampleAnswers.empty());
        QVERIFY(watched[i].metrics.testAccuracy == plain[i].metrics.testAccuracy);
        QVERIFY(watched[i].metrics.testLoss == plain[i].metrics.testLoss);
        QVERIFY(watched[i].metrics.workerAccuracyMin == plain[i].metrics.workerAccuracyMin);
        QVERIFY(watched[i].metrics.consensusDistance == plain[i].metrics.consensusDistance);
    }
    QVERIFY(run->wait().timeToTargetS == plainRun->wait().timeToTargetS);
}

void TestTestedWorkers::theFinalEvaluationOfAStoppedRunIncludesAWatchedWorker()
{
    const auto run = startRun(scenarioFrom(kSixtyFourWorkers), {.folder = {}, .horizonS = 0.06});
    QVERIFY(run->runUntil(0.06));
    run->keepEvaluating(1);
    run->requestStop();
    const std::vector<WorkerRow>& rows = run->wait().final.workers;
    QVERIFY(rows[1].testAccuracy == run->evaluate({1}, {.samples = 40})->accuracy);
    QVERIFY(!rows[2].testAccuracy);
}

QTEST_GUILESS_MAIN(TestTestedWorkers)

}  // namespace test_tested_workers

#include "test_tested_workers.moc"
