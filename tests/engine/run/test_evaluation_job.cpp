// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation_job.h"
#include "tests/bench/engine/bench_case.h"

#include <QtTest>

namespace test_evaluation_job {

using namespace gossip;

/// Tests when an evaluation counts as behind schedule.
class TestEvaluationJob : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { nn::useOneThread(); }
    void isBehindOnlyIfItCanStillCatchUp();
};

void TestEvaluationJob::isBehindOnlyIfItCanStillCatchUp()
{
    const auto setup =
        prepareRun(bench::scenarioOf(bench::kLenet5, 1, 0.0), bench::makeRandomDataset(bench::kLenet5, 100, 200), 1);
    QVERIFY(setup);
    EvaluationJob job(setup->net, setup->data);
    job.add(FlatArray(setup->net->parameterCount()), {});
    nn::ExecutionSlot slot(setup->net);
    QVERIFY(job.runChunk(slot));
    QCOMPARE(job.shareDone(), 0.25);
    const double wholeS = 4.0 * job.cpuSeconds();
    QVERIFY(wholeS > 0.0);

    const double longIntervalS = 10.0 * wholeS;
    QVERIFY(!job.isBehind(0.0, longIntervalS, 1));  // The simulated clock stands still.
    QVERIFY(!job.isBehind(0.1 * longIntervalS, longIntervalS, 1));
    QVERIFY(job.isBehind(0.25 * longIntervalS, longIntervalS, 1));
    QVERIFY(!job.isBehind(wholeS, wholeS, 1));  // Catching up would leave no time for training.
    QVERIFY(job.isBehind(wholeS, wholeS, 4));
}

QTEST_GUILESS_MAIN(TestEvaluationJob)

}  // namespace test_evaluation_job

#include "test_evaluation_job.moc"
