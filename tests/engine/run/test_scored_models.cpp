// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/predictions.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/summary_json.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"
#include "tests/support/run_files.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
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
constexpr std::uint64_t kHeader = 310 + 155 + 4 * 66;  // With the receipt, and the headers of four packets.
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
        "evaluation": {"every_s": 0.25, "samples": 20, "goal": 0.6}, "stop": {"steps": 120}})",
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

std::vector<float> parametersIn(const std::string& path)
{
    return fromOnnx(*readModelBytes(path), path)->network.parameters;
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
    void aWorkersExportIsTheModelThatWasScored();
    void aResumedRunKeepsNoModelOfAWorkerThatHasCrashedSince();
    void theFinalAveragingIsASeparateCost();
    void aModelThatExistsCostsNothingExtra();
    void onlyWorkersThatReachEachOtherAverage();
    void aSplitNetworkLimitsTheFinalAveraging();
    void lostMessagesAreWarnedAboutAndSentAgain();
    void theWorstClassIsThatOfTheLocalModels();
    void theAnswersOnTheExamplesAreEachWorkersOwn();
    void everyRunHasAboutFortyEvaluations();
    void manyWorkersAreSampledOnlyDuringTheRun();
    void theAccuracyColumnHasNoGaps();
    void deadWorkersKeepTheirScore();
    void theConfusionMatrixIsThatOfTheAveragedModel();
    void theFinalAveragingTakesTheFasterWay();
    void centralizedTrainingPaysForTheUpload();
    void damagedPredictionsAreRefused();
    void allReduceReplicasAreIdentical();
    void allReduceShowsRealDivergence();
    void aResumedAllReduceRunShowsTheSameModels();
};

void TestScoredModels::scoresCanBeRecomputedFromThePredictions()
{
    for (const auto& [setting, hasOutput] : {std::pair<std::string, bool>{"protocol.id=gosgd", true},
                                             {"protocol.id=easgd", true},
                                             {"protocol.id=isolated", false},
                                             {kPartition, true}}) {
        const SmallRun run({setting});
        auto models = readPredictions(run.folder);
        QVERIFY(models);
        const MetricsRow& last = run.files.records.back().metrics;
        QCOMPARE(last.averagedAccuracy.has_value(), hasOutput);
        if (hasOutput) {
            QCOMPARE(models->front().worker, -1);
            QVERIFY(isClose(run.summary.final.metrics.averagedAccuracy,
                            meanAccuracy({models->front()}, &ModelPredictions::test)));
            models->erase(models->begin());
        }
        QVERIFY(std::ranges::equal(*models, std::vector{0, 1, 2, 3}, {}, &ModelPredictions::worker));
        QCOMPARE(models->front().test.labels, brightDefects()->test.labels);
        QVERIFY(isClose(run.summary.score, meanAccuracy(*models, &ModelPredictions::test)));
        QVERIFY(std::abs(*run.summary.score - *last.testAccuracy) < 1e-6);
        QVERIFY(isClose(run.summary.validationScore, meanAccuracy(*models, &ModelPredictions::validation)));
        QCOMPARE(run.files.summary->score, run.summary.score);
        QCOMPARE(run.files.summary->validationScore, run.summary.validationScore);

        const Evaluation own = *run.engine->evaluate({3}, {.probabilities = true});
        for (std::size_t row = 0; row < own.sampleIndices.size(); ++row) {
            QVERIFY(models->back().test.defectScores[own.sampleIndices[row]] == own.probabilities[2 * row + 1]);
        }
    }
}

void TestScoredModels::trainingAloneReportsNothingOfTheAverage()
{
    for (const char* setting : {"protocol.id=isolated", "protocol.probability=0"}) {
        // The fault ends during the last step, so that the spoiled models are scored.
        const SmallRun run(
            {setting, R"(faults=[{"kind": "corrupt", "workers": [1, 2, 3], "mode": "label-flip", "for_s": 2.05}])"});
        double accuracy = 0.0;
        double loss = 0.0;
        for (int worker = 0; worker < 4; ++worker) {
            accuracy += run.engine->evaluate({worker}, {})->accuracy / 4;
            loss += run.engine->evaluate({worker}, {})->loss / 4;
        }
        QVERIFY(isClose(run.summary.score, accuracy));
        QVERIFY(isClose(run.summary.final.metrics.testAccuracy, accuracy));
        QVERIFY(isClose(run.summary.final.metrics.testLoss, loss));
        QCOMPARE(run.summary.final.metrics.payloadBytes, std::optional(0.0));
        QCOMPARE(run.summary.finalAveraging.bytes, std::uint64_t{0});
        QVERIFY(run.summary.warnings.empty());

        QCOMPARE(run.files.summary->evaluatedWorker, std::optional(0));
        QCOMPARE(run.files.summary->evaluation->confusion, run.engine->evaluate({0}, {})->confusion);
        // The average would have the labels flipped.
        QVERIFY(inspectionErrorsOf(run.files.scenario, *run.files.summary).misses.value().rate() < 0.4);
        const std::string first = run.folder + "/first.onnx";
        const std::string output = run.folder + "/output.onnx";
        QVERIFY(run.engine->exportModel(first, {0}));
        QVERIFY(run.engine->exportModel(output, {}));
        QCOMPARE(contentOf(output), contentOf(first));
    }
}

/// The last checkpoint of a simulated run precedes its last steps, so it holds other models.
void TestScoredModels::aWorkersExportIsTheModelThatWasScored()
{
    const SmallRun run({"protocol.id=gosgd"});
    const DatasetPtr data = brightDefects();
    const std::string path = run.dir.filePath(QStringLiteral("local.onnx")).toStdString();
    for (const WorkerRow& row : run.summary.final.workers) {
        QVERIFY(exportFolder(run.folder, path, {row.worker}));
        const ModelFilePtr model = *ModelFile::read(path);
        double right = 0.0;
        for (std::size_t i = 0; i < data->test.count(); ++i) {
            right += model->predict(data->test, i).label == data->test.labels[i] ? 1.0 : 0.0;
        }
        QVERIFY(isClose(row.testAccuracy, right / double(data->test.count())));
        const std::vector<float> fromFolder = parametersIn(path);
        QVERIFY(run.engine->exportModel(path, {row.worker}));
        QCOMPARE(parametersIn(path), fromFolder);
    }
}

void TestScoredModels::aResumedRunKeepsNoModelOfAWorkerThatHasCrashedSince()
{
    SmallRun run({"protocol.id=gosgd", R"(faults=[{"at_s": 3, "kind": "crash", "workers": [1]}])"});
    QVERIFY(!modelFileIn(run.folder, {1}).empty());
    run.scenario.stop.steps *= 2;
    run.run(true);
    QVERIFY(!modelFileIn(run.folder, {0}).empty());
    QVERIFY(modelFileIn(run.folder, {1}).empty());
}

void TestScoredModels::theFinalAveragingIsASeparateCost()
{
    const SmallRun run({"protocol.id=gosgd"});
    const Summary& saved = *run.files.summary;
    QCOMPARE(saved.finalAveraging.bytes, 6 * (kModelBytes + kHeader));
    QVERIFY(saved.finalAveraging.seconds > 0.0);
    QCOMPARE(saved.averagedWorkers, 4);
    QCOMPARE(saved.totalBytes(), run.files.records.back().metrics.bytesSent);
    TargetAccuracyMonitor monitor(run.scenario);
    for (const Record& record : run.files.records) {
        monitor.add(record);
    }
    QVERIFY(isClose(saved.timeToTargetS, monitor.reached()->timeS));
    QCOMPARE(saved.bytesToTarget, std::optional(monitor.reached()->bytesSent));
}

void TestScoredModels::aModelThatExistsCostsNothingExtra()
{
    QCOMPARE(SmallRun({"protocol.id=local-sgd", "protocol.tau=7"}).summary.finalAveraging.bytes, std::uint64_t{0});
    for (const char* setting : {"protocol.id=allreduce", "protocol.id=easgd", "workers.count=1"}) {
        const SmallRun run({setting, "stop.steps=8"});
        QCOMPARE(run.summary.finalAveraging.bytes, std::uint64_t{0});
        QCOMPARE(run.summary.finalAveraging.seconds, 0.0);
    }
}

void TestScoredModels::onlyWorkersThatReachEachOtherAverage()
{
    // Three workers take four transfers, whether the fourth worker is cut off or has crashed.
    const std::string crash = R"(faults=[{"at_s": 0.35, "kind": "crash", "workers": [3]}])";
    for (const std::string& fault : {kPartition, crash}) {
        QCOMPARE(SmallRun({fault}).summary.finalAveraging.bytes, 4 * (kModelBytes + kHeader));
    }
}

void TestScoredModels::aSplitNetworkLimitsTheFinalAveraging()
{
    QVERIFY(SmallRun({"protocol.id=gosgd"}).summary.warnings.empty());

    // The wrong labels end during the last step, so that the spoiled model is scored.
    const SmallRun split({R"(faults=[{"at_s": 0.35, "kind": "partition", "groups": [[0], [1, 2, 3]]},
        {"at_s": 0.35, "for_s": 6.6, "kind": "corrupt", "workers": [0], "mode": "label-flip"}])",
                          "stop.steps=400"});
    QVERIFY(split.files.summary->hasWarning(RunWarning::partialAveraging));
    QCOMPARE(split.summary.averagedWorkers, 3);
    const RunScore score = *finalScore(split.scenario, *split.files.summary);
    QVERIFY(score.lowest < 0.4);
    QVERIFY(score.averaged > score.value + 0.1);  // The worker that was cut off is not part of the average.

    const SmallRun dead({"network.loss=0.99", "protocol.probability=0.5"});
    QVERIFY(dead.summary.hasWarning(RunWarning::partialAveraging));
    QCOMPARE(dead.summary.finalAveraging.bytes, std::uint64_t{0});
    QCOMPARE(dead.summary.evaluation->loss, dead.engine->evaluate({0}, {})->loss);
}

void TestScoredModels::lostMessagesAreWarnedAboutAndSentAgain()
{
    const SmallRun lossy({"network.loss=0.9", "protocol.probability=0.5"});
    QVERIFY(lossy.files.summary->hasWarning(RunWarning::undelivered));
    QCOMPARE(lossy.summary.finalAveraging.bytes, 10 * 6 * (kModelBytes + kHeader));
    QVERIFY(!SmallRun({"network.loss=0.2", "protocol.probability=0.5"}).summary.hasWarning(RunWarning::undelivered));
}

void TestScoredModels::theAnswersOnTheExamplesAreEachWorkersOwn()
{
    const SmallRun run(
        {"protocol.id=isolated", R"(faults=[{"at_s": 0, "kind": "corrupt", "workers": [0], "mode": "label-flip"}])"});
    for (const WorkerRow& row : run.summary.final.workers) {
        const Evaluation own = *run.engine->evaluate({row.worker}, {.probabilities = true});
        QCOMPARE(row.exampleAnswers.size(), std::size_t{2});
        for (const auto& [sample, answer] : row.exampleAnswers) {
            const auto place = std::size_t(std::ranges::find(own.sampleIndices, sample) - own.sampleIndices.begin());
            QCOMPARE(answer, own.probabilities[2 * place + 1] > own.probabilities[2 * place] ? 1 : 0);
        }
    }
    QVERIFY(run.summary.final.workers[0].exampleAnswers != run.summary.final.workers[1].exampleAnswers);
}

void TestScoredModels::theWorstClassIsThatOfTheLocalModels()
{
    const SmallRun run({"protocol.id=gosgd"});
    std::array<double, 2> recalls{};
    for (int worker = 0; worker < 4; ++worker) {
        const auto confusion = run.engine->evaluate({worker}, {})->confusion;
        recalls[0] += double(confusion[0][0]) / 48 / 4;
        recalls[1] += double(confusion[1][1]) / 48 / 4;
    }
    const RunScore score = *finalScore(run.scenario, *run.files.summary);
    QCOMPARE(score.worstClass->name, std::string(recalls[1] < recalls[0] ? "defect" : "good"));
    QVERIFY(isClose(score.worstClass->localRecall, std::min(recalls[0], recalls[1])));
}

void TestScoredModels::everyRunHasAboutFortyEvaluations()
{
    // The last run waits for its slow links most of the time, which its settings do not show.
    for (const Settings& length :
         {Settings{"stop.steps=400"}, Settings{"stop.steps=40000"}, Settings{"stop={\"seconds\": 30}"},
          Settings{"stop={\"epochs\": 50}", "protocol.id=allreduce", "network.latency_ms=900"}}) {
        Settings settings{"evaluation.every_s=0", "recording.every_s=3600"};
        settings.insert(settings.end(), length.begin(), length.end());
        const std::size_t evaluations = SmallRun(settings).files.records.size();
        QVERIFY2(evaluations >= 40, std::to_string(evaluations).c_str());
        QVERIFY2(evaluations <= 70, std::to_string(evaluations).c_str());
    }
}

void TestScoredModels::manyWorkersAreSampledOnlyDuringTheRun()
{
    const SmallRun run({"workers.count=24", "training.batch=2", "stop.steps=480"});
    const auto scoredWorkers = [](const Record& record) {
        return int(
            std::ranges::count_if(record.workers, [](const WorkerRow& row) { return row.testAccuracy.has_value(); }));
    };
    QCOMPARE(scoredWorkers(run.files.records.front()), 16);
    QCOMPARE(scoredWorkers(run.files.records.back()), 24);
}

void TestScoredModels::theAccuracyColumnHasNoGaps()
{
    const SmallRun run({"protocol.id=gosgd"});
    const QByteArrayList lines = contentOf(run.folder + "/metrics.csv").trimmed().split('\n');
    const qsizetype column = lines.front().split(',').indexOf("test_accuracy");
    for (const QByteArray& line : lines) {
        QVERIFY(!line.split(',').at(column).isEmpty());
    }
    // The repeated values do not come back as evaluations.
    for (const Record& record : run.files.records) {
        QCOMPARE(record.metrics.testAccuracy.has_value(), record.workers.front().testAccuracy.has_value());
    }
    QVERIFY(!run.files.records.at(1).metrics.testAccuracy);
}

void TestScoredModels::deadWorkersKeepTheirScore()
{
    const SmallRun run({R"(faults=[{"at_s": 0.6, "kind": "crash", "workers": [0, 1, 2, 3]}])"});
    QCOMPARE_GT(run.summary.score.value(), 0.0);
    QCOMPARE(run.summary.finalAveraging.bytes, std::uint64_t{0});
}

void TestScoredModels::theConfusionMatrixIsThatOfTheAveragedModel()
{
    const SmallRun run({"evaluation.samples=30"});
    const auto& confusion = run.summary.evaluation->confusion;
    QCOMPARE(confusion[0][0] + confusion[0][1] + confusion[1][0] + confusion[1][1], std::uint64_t{96});
    QVERIFY(isClose(run.summary.final.metrics.averagedAccuracy, double(confusion[0][0] + confusion[1][1]) / 96.0));
}

void TestScoredModels::theFinalAveragingTakesTheFasterWay()
{
    // At 8 Mbit/s a byte takes 1 µs, and a packet has 66 bytes of headers. The ring has six rounds of a quarter of the
    // model, and the star two of three whole ones.
    Scenario scenario = smallScenario({"network.bandwidth_mbps=8"});
    QVERIFY(isClose(finalAveraging(scenario.network, 4, 1'000'000).seconds, 6 * (0.002 + 1.00031 + 691 * 66e-6)));
    scenario.network.latencyMs = 5000;
    QVERIFY(isClose(finalAveraging(scenario.network, 4, 1000).seconds, 2 * (5.0 + 3 * (4310 + 3 * 66) * 1e-6)));
    // Slow start sends the 28 packets of this model in two round trips, which the star also pays twice.
    scenario.network.bandwidthMbps = 0;
    QVERIFY(isClose(finalAveraging(scenario.network, 8, 10'000).seconds, 2 * 15.0));
}

void TestScoredModels::centralizedTrainingPaysForTheUpload()
{
    const SmallRun run({"protocol.id=pooled"});
    QCOMPARE(run.summary.totalBytes(), std::uint64_t{(96 + 64) * 16 + 3 * 66});
    QCOMPARE(run.summary.bytesToTarget, std::optional(run.summary.totalBytes()));
    QVERIFY(isClose(run.summary.dataUpload.seconds, 0.002 + (2560 + 2 * 66) * 8e-6));
    Dataset fromFiles = *brightDefects();
    fromFiles.import.sourceBytes = 12345;
    QCOMPARE(dataUpload({}, fromFiles).bytes, std::uint64_t{12345 + (9 + 5) * 66});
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
