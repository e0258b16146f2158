// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/summary_json.h"
#include "tests/support/run_files.h"

#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/metrics/inspection.h>
#include <gossip/metrics/traffic.h>
#include <gossip/run_store/predictions.h>
#include <gossip/run_store/run_files.h>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace test_scored_models {

using namespace gossip;
using namespace gossip::test;

namespace {

using Settings = std::vector<std::string>;

constexpr std::uint64_t kModelBytes = 4 * (16 * 2 + 2);
constexpr std::uint64_t kHeader = 64;
const std::string kPartition = R"(faults=[{"at_s": 0.35, "kind": "partition", "groups": [[0, 1, 2], [3]]}])";

/// Returns noisy 4 × 4 images, in which the defects are brighter.
DatasetPtr brightDefects()
{
    auto data = std::make_shared<Dataset>();
    data->id = "stripes";
    data->shape = {1, 4, 4};
    data->classNames = {"good", "defect"};
    std::mt19937 random(1);
    for (LabeledSamples* split : {&data->train, &data->test, &data->validation}) {
        for (int i = 0; i < (split == &data->validation ? 64 : 96); ++i) {
            split->labels.push_back(std::uint16_t(i % 2));
            for (int pixel = 0; pixel < 16; ++pixel) {
                split->pixels.push_back(std::uint8_t(random() % 200 + 40 * unsigned(i % 2)));
            }
        }
    }
    return data;
}

Scenario smallScenario(const Settings& settings)
{
    return scenarioFrom(R"({"schema_version": 1, "dataset": {"id": "stripes"}, "clock": "simulated",
        "model": {"id": "softmax"}, "workers": {"count": 4, "step_ms": 70}, "training": {"batch": 4},
        "network": {"latency_ms": 2, "bandwidth_mbps": 1}, "recording": {"every_s": 0.05},
        "evaluation": {"every_s": 0.25, "worker_samples": 20, "goal": 0.6}, "stop": {"steps": 120}})",
                        settings);
}

/// A finished run with its folder.
struct SmallRun {
    explicit SmallRun(const Settings& settings) : scenario(smallScenario(settings)) { run(false); }
    void run(bool resume)
    {
        Result<std::unique_ptr<Run>> started = Run::start(
            scenario, brightDefects(), {.folder = folder, .threads = 2, .resume = resume, .writesPredictions = true});
        if (!started) {
            qFatal("%s", started.error().str().c_str());
        }
        engine = std::move(*started);
        summary = engine->wait();
        files = *readRunFolder(folder);
    }
    QTemporaryDir dir;
    std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    Scenario scenario;
    std::unique_ptr<Run> engine;
    Summary summary;
    gossip::RunFiles files;
};

double meanAccuracy(const std::vector<ModelPredictions>& models, SplitPredictions ModelPredictions::*split)
{
    double right = 0.0;
    double all = 0.0;
    for (const ModelPredictions& model : models) {
        for (std::size_t i = 0; i < (model.*split).labels.size(); ++i, ++all) {
            right += (model.*split).labels[i] == (model.*split).predicted[i] ? 1.0 : 0.0;
        }
    }
    return right / all;
}

bool isClose(std::optional<double> a, double b)
{
    return a && std::abs(*a - b) < 1e-12;
}

bool readsPredictions(const QByteArray& rows)
{
    const QTemporaryDir dir;
    QFile file(dir.filePath(QStringLiteral("predictions.csv")));
    const bool written = file.open(QIODevice::WriteOnly) &&
                         file.write("worker,split,sample,label,predicted,defect_score\n" + rows) > 0 && file.flush();
    return written && readPredictions(dir.path().toStdString());
}

}  // namespace

/// Tests that every model that a run scores exists, and that the run counts what it takes to form it.
class TestScoredModels : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void scoresCanBeRecomputedFromThePredictions();
    void trainingAloneReportsNothingOfTheAverage();
    void localSgdPaysForAnAverageThatItNeverFormed();
    void aModelThatExistsCostsNothingExtra();
    void onlyWorkersThatReachEachOtherAverage();
    void deadWorkersHaveNoScore();
    void theConfusionMatrixIsThatOfTheScore();
    void theFinalAveragingTakesTheFasterWay();
    void centralizedTrainingPaysForTheUpload();
    void damagedPredictionsAreRefused();
    void allReduceReplicasAreIdentical();
    void allReduceShowsRealDivergence();
    void aResumedAllReduceRunShowsTheSameModels();
};

void TestScoredModels::scoresCanBeRecomputedFromThePredictions()
{
    for (const auto& [setting, workers] : {std::pair<std::string, std::vector<int>>{"protocol.id=gosgd", {-1}},
                                           {"protocol.id=easgd", {-1}},
                                           {"protocol.id=isolated", {0, 1, 2, 3}},
                                           {kPartition, {0, 1, 2, 3}}}) {
        const SmallRun run({setting});
        const auto models = readPredictions(run.folder);
        QVERIFY(models);
        QVERIFY(std::ranges::equal(*models, workers, {}, &ModelPredictions::worker));
        QCOMPARE(models->front().test.labels, brightDefects()->test.labels);
        QVERIFY(isClose(run.summary.score, meanAccuracy(*models, &ModelPredictions::test)));
        QVERIFY(isClose(run.summary.score, *attainableAccuracy(run.summary.final, Metric::accuracy)));
        QVERIFY(isClose(run.summary.validationScore, meanAccuracy(*models, &ModelPredictions::validation)));
        QCOMPARE(run.files.summary->score, run.summary.score);
        QCOMPARE(run.files.summary->validationScore, run.summary.validationScore);

        const Evaluation last = *run.engine->evaluate({workers.back()}, {.probabilities = true});
        for (std::size_t row = 0; row < last.sampleIndices.size(); ++row) {
            QVERIFY(models->back().test.defectScores[last.sampleIndices[row]] == last.probabilities[2 * row + 1]);
        }
    }
}

void TestScoredModels::trainingAloneReportsNothingOfTheAverage()
{
    for (const char* setting : {"protocol.id=isolated", "protocol.probability=0"}) {
        const SmallRun run({setting, R"(faults=[{"kind": "corrupt", "workers": [1, 2, 3], "mode": "label-flip"}])"});
        double accuracy = 0.0;
        double loss = 0.0;
        for (int worker = 0; worker < 4; ++worker) {
            accuracy += run.engine->evaluate({worker}, {})->accuracy / 4;
            loss += run.engine->evaluate({worker}, {})->loss / 4;
        }
        QVERIFY(isClose(run.summary.score, accuracy));
        QVERIFY(isClose(run.summary.final.metrics.testAccuracy, accuracy));
        QVERIFY(isClose(run.summary.final.metrics.testLoss, loss));
        QCOMPARE(run.summary.totalBytes(), std::uint64_t{0});
        QVERIFY(run.summary.warnings.empty());

        QCOMPARE(run.files.summary->evaluatedWorker, std::optional(0));
        QCOMPARE(run.files.summary->evaluation->confusion, run.engine->evaluate({0}, {})->confusion);
        const Inspection inspection = *readInspection(run.folder);
        QVERIFY(inspection.misses(inspection.point()).rate() < 0.4);  // The average would have the labels flipped.
        const std::string first = run.folder + "/first.onnx";
        const std::string output = run.folder + "/output.onnx";
        QVERIFY(run.engine->exportModel(first, {0}) && run.engine->exportModel(output, {}));
        QCOMPARE(contentOf(output), contentOf(first));
    }
}

void TestScoredModels::localSgdPaysForAnAverageThatItNeverFormed()
{
    const SmallRun run({"protocol.id=local-sgd", "network.compression=int8"});
    QCOMPARE(run.summary.final.metrics.bytesSent, std::uint64_t{0});
    const Summary& saved = *run.files.summary;
    QCOMPARE(saved.extraTransfer.bytes, 6 * (kModelBytes + kHeader));
    QCOMPARE(saved.bytesToTarget, std::optional(saved.extraTransfer.bytes));
    TargetAccuracyMonitor monitor(run.scenario);
    CostEstimator costs(run.scenario);
    for (const Record& record : run.files.records) {
        monitor.add(record);
        costs.add(record);
    }
    QVERIFY(saved.extraTransfer.seconds > 0.0);
    QVERIFY(isClose(saved.timeToTargetS, monitor.reached()->timeS + saved.extraTransfer.seconds));
    QVERIFY(isClose(costs.result({}, &saved).gigabytes, 1.2e-6));
}

void TestScoredModels::aModelThatExistsCostsNothingExtra()
{
    for (const char* setting : {"protocol.id=allreduce", "protocol.id=easgd", "workers.count=1"}) {
        const SmallRun run({setting, "stop.steps=8"});
        QCOMPARE(run.summary.extraTransfer.bytes, std::uint64_t{0});
        QCOMPARE(run.summary.extraTransfer.seconds, 0.0);
    }
}

void TestScoredModels::onlyWorkersThatReachEachOtherAverage()
{
    // Three workers take four transfers, whether the fourth worker is cut off or has crashed.
    const std::string crash = R"(faults=[{"at_s": 0.35, "kind": "crash", "workers": [3]}])";
    for (const std::string& fault : {kPartition, crash}) {
        QCOMPARE(SmallRun({fault}).summary.extraTransfer.bytes, 4 * (kModelBytes + kHeader));
    }
}

void TestScoredModels::deadWorkersHaveNoScore()
{
    const SmallRun run({R"(faults=[{"at_s": 0.6, "kind": "crash", "workers": [0, 1, 2, 3]}])"});
    QVERIFY(!run.summary.score);
    QCOMPARE(run.summary.extraTransfer.bytes, std::uint64_t{0});
}

void TestScoredModels::theConfusionMatrixIsThatOfTheScore()
{
    const SmallRun run({"evaluation.samples=30"});
    const auto& confusion = run.summary.evaluation->confusion;
    QCOMPARE(confusion[0][0] + confusion[0][1] + confusion[1][0] + confusion[1][1], std::uint64_t{96});
    QVERIFY(isClose(run.summary.score, double(confusion[0][0] + confusion[1][1]) / 96.0));
}

void TestScoredModels::theFinalAveragingTakesTheFasterWay()
{
    // At 8 Mbit/s a byte takes 1 µs. The ring has six rounds of a quarter of the model.
    Scenario scenario = smallScenario({"network.bandwidth_mbps=8"});
    QVERIFY(isClose(finalAveraging(scenario.network, 4, 1'000'000).seconds, 6 * (0.002 + 1.000064)));
    scenario.network.latencyMs = 5000;
    QVERIFY(isClose(finalAveraging(scenario.network, 4, 1'000'000).seconds, 2 * (5.0 + 3 * 4.000064)));
    scenario.network.bandwidthMbps = 0;
    QVERIFY(isClose(finalAveraging(scenario.network, 4, 1'000'000).seconds, 10.0));
}

void TestScoredModels::centralizedTrainingPaysForTheUpload()
{
    const SmallRun run({"protocol.id=pooled"});
    QCOMPARE(run.summary.totalBytes(), std::uint64_t{(96 + 64) * 16});
    QCOMPARE(run.summary.bytesToTarget, std::optional(run.summary.totalBytes()));
    QVERIFY(isClose(run.summary.extraTransfer.seconds, 0.002 + 2560 * 8e-6));
    Dataset fromFiles = *brightDefects();
    fromFiles.sourceBytes = 12345;
    QCOMPARE(dataUpload({}, fromFiles).bytes, std::uint64_t{12345});
}

void TestScoredModels::damagedPredictionsAreRefused()
{
    QVERIFY(readsPredictions("-1,test,0,1,1,0.5\n-1,validation,0,0,1,1\n"));
    QVERIFY(readsPredictions("0,test,0,1,1,\n2,test,0,1,0,\n"));
    QVERIFY(!readPredictions("/nonexistent"));
    for (const char* rows :
         {"", "0,validation,0,1,1,\n", "0,test,0,1,1\n", "0,train,0,1,1,\n", "0,test,999999999999,1,1,\n",
          "0,test,0,65536,1,\n", "0,test,0,1,-1,\n", "0,test,0,1,1,nan\n", "0,test,0,1,1,1.5\n", "-2,test,0,1,1,\n",
          "0,test,0,1,1,\n0,test,1,1,1,0.5\n", "0,test,0,1,1,\n1,test,0,0,1,\n", "1,test,0,1,1,\n0,test,0,1,1,\n",
          "0,test,0,1,1,\n0,validation,0,1,1,\n1,test,0,1,1,\n", "0,test,0,1,1,\n\"\n"}) {
        QVERIFY2(!readsPredictions(rows), rows);
    }
}

void TestScoredModels::allReduceReplicasAreIdentical()
{
    for (const Settings& clock : {Settings{"network.jitter_ms=30", "workers.speed=[1, 0.5, 1, 0.8]", "stop.steps=122"},
                                  Settings{"clock=live", "network={}", "workers.step_ms=0", "stop.steps=2002"}}) {
        Settings settings{"protocol.id=allreduce"};
        settings.insert(settings.end(), clock.begin(), clock.end());
        const SmallRun run(settings);
        for (const Record& record : run.files.records) {
            QVERIFY(record.metrics.consensusDistance == 0.0);
            for (const WorkerRow& row : record.workers) {
                QVERIFY(row.testAccuracy == record.workers.front().testAccuracy);
            }
        }
        QVERIFY(run.summary.score > 0.7);
        QVERIFY(run.engine->evaluate({0}, {})->loss == run.summary.evaluation->loss);
        QVERIFY(run.engine->evaluate({3}, {})->loss == run.summary.evaluation->loss);
    }
}

void TestScoredModels::allReduceShowsRealDivergence()
{
    for (const std::string& fault : {kPartition, std::string(R"(faults=[{"kind": "corrupt", "workers": [1],
             "mode": "sign-flip"}])")}) {
        const SmallRun run({"protocol.id=allreduce", "protocol.timeout_s=0.05", fault});
        QVERIFY(run.summary.final.metrics.consensusDistance > 1e-3);
    }
}

void TestScoredModels::aResumedAllReduceRunShowsTheSameModels()
{
    const SmallRun whole({"protocol.id=allreduce", "evaluation.every_s=0.1"});
    SmallRun parts({"protocol.id=allreduce", "evaluation.every_s=0.1", "stop.seconds=1.2"});
    parts.scenario.stop.seconds = 0.0;
    parts.run(true);
    QCOMPARE(contentOf(parts.folder + "/metrics.csv"), contentOf(whole.folder + "/metrics.csv"));
    QCOMPARE(contentOf(parts.folder + "/predictions.csv"), contentOf(whole.folder + "/predictions.csv"));
}

QTEST_GUILESS_MAIN(TestScoredModels)

}  // namespace test_scored_models

#include "test_scored_models.moc"
