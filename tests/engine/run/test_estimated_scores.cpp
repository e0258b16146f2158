// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/run/folder/run_files.h"
#include "tests/support/run_files.h"

#include <QtTest>

#include <cmath>

namespace test_estimated_scores {

using namespace gossip;
using namespace gossip::test;

/// The evaluations during a run use few samples. Their oracle is the same simulated run, evaluated on all samples.
class TestEstimatedScores : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void aTargetHoldsOnAllSamples();
    void noCurveJumpsAtItsEnd();
};

namespace {

constexpr auto kFashion = R"({"dataset": {"id": "fashion-mnist", "train_limit": 12000}, "model": {"id": "softmax"},
    "clock": "simulated", "workers": {"count": 4, "step_ms": 10}, "protocol": {"probability": 0.2},
    "training": {"batch": 16, "learning_rate": 0.02, "running_average": true}, "stop": {"seconds": 4},
    "evaluation": {"every_s": 0.2}})";

RunFiles runWith(Settings settings, std::uint64_t seed)
{
    settings.push_back("seed=" + std::to_string(seed));
    const Scenario scenario = scenarioFrom(kFashion, settings);
    static const DatasetPtr data = *datasets::load(scenario.dataset);
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    (*Run::start(scenario, data, {.folder = folder, .threads = 2}))->wait();
    RunFiles files = *readRunFolder(folder);
    std::erase_if(files.records, [](const Record& record) { return !record.metrics.testAccuracy; });
    return files;
}

}  // namespace

void TestEstimatedScores::initTestCase()
{
    if (!datasets::catalog()[0].available) {
        QSKIP("Fashion-MNIST is not on this machine (package dataset-fashion-mnist)");
    }
}

void TestEstimatedScores::aTargetHoldsOnAllSamples()
{
    for (const std::uint64_t seed : {1, 2, 3}) {
        const RunFiles run = runWith({"stop.target_accuracy=0.77"}, seed);
        QCOMPARE(run.summary->stoppedBy, StoppedBy::targetAccuracy);
        QVERIFY(run.summary->score >= 0.77);
        const RunFiles exact = runWith({"stop.target_accuracy=0.77", "evaluation.samples=0"}, seed);
        // An estimate that falls just short can delay the target, but nothing can bring it forward.
        QVERIFY(run.summary->timeToTargetS >= exact.summary->timeToTargetS);
        QVERIFY(*run.summary->timeToTargetS < *exact.summary->timeToTargetS + 0.5);
    }
}

void TestEstimatedScores::noCurveJumpsAtItsEnd()
{
    for (const std::uint64_t seed : {1, 2, 3}) {
        const std::vector<Record> estimated = runWith({}, seed).records;
        const std::vector<Record> exact = runWith({"evaluation.samples=0"}, seed).records;
        QCOMPARE(estimated.size(), exact.size());
        const std::size_t last = exact.size() - 2;  // The final evaluation follows it.
        for (const auto curve : {&MetricsRow::testAccuracy, &MetricsRow::balancedAccuracy,
                                 &MetricsRow::workerAccuracyMin, &MetricsRow::averagedAccuracy}) {
            const double error = *(estimated[last].metrics.*curve) - *(exact[last].metrics.*curve);
            QVERIFY2(std::abs(error) < 0.01, qPrintable(QString::number(error)));
        }
        QVERIFY(std::abs(*estimated[last].metrics.testLoss / *exact[last].metrics.testLoss - 1.0) < 0.05);
    }
}

QTEST_GUILESS_MAIN(TestEstimatedScores)

}  // namespace test_estimated_scores

#include "test_estimated_scores.moc"
