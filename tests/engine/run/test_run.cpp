// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/import/import.h"
#include "engine/run/folder/summary_json.h"
#include "engine/scenario/parser.h"
#include "tests/support/faults.h"
#include "tests/support/watched_run.h"

#include <nlohmann/json.hpp>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <random>
#include <thread>

namespace test_run {

using namespace gossip;
using namespace gossip::test;

namespace {

QList<QByteArray> lines(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed().split('\n') : QList<QByteArray>();
}

/// Returns a table of three features with very different scales, whose classes are linearly separable.
std::shared_ptr<Dataset> someTable()
{
    auto table = std::make_shared<Dataset>();
    table->id = "parts";
    table->shape = {3, 1, 1};
    table->classNames = {"good", "bad"};
    std::mt19937 random(1);
    for (LabeledSamples* part : {&table->train, &table->test}) {
        for (int row = 0; row < 600; ++row) {
            const auto draw = [&] { return float(random() % 2001) / 1000.0F - 1.0F; };
            const float a = draw();
            const float b = draw();
            part->values.insert(part->values.end(), {300.0F + a, 1e5F * b, draw()});
            part->labels.push_back(a + b > 0.3F ? 1 : 0);
            part->origins.push_back({"row " + std::to_string(row + 2)});
        }
    }
    return table;
}

Scenario forTables(const std::vector<std::string>& settings = {})
{
    std::vector<std::string> all{"clock=simulated", "workers.step_ms=10", "model.id=softmax", "stop={\"epochs\": 20}"};
    all.insert(all.end(), settings.begin(), settings.end());
    return scenarioFrom(toJson(training()), all);
}

}  // namespace

/// Tests complete runs on the live clock through the public interface.
class TestRun : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void augmentationDependsOnTheSeedOnly();
    void stopsAtExactlyTheSetNumberOfSteps();
    void someDivergedWorkersFailARunUnlessItWasAttacked();
    void learnsASmallDataSetAndLeavesEveryFile();
    void finalEventRecordAndStatusShareOneTime();
    void aTableIsLearntAsImagesAre();
    void whatOnlyImagesHaveIsRefusedForATable_data();
    void whatOnlyImagesHaveIsRefusedForATable();
    void aChangedNumberOfATableIsAnotherDataSet();
    void pausedRunsStandStill();
    void pacedWorkersKeepTheirPace();
    void divergenceFailsTheRunWithAReason();
    void centralizedTrainingIsOneWorkerWithAllData();
    void modelsCanBeExportedDuringARun();
    void mistakesAreTheFirstMisclassifiedImages();
    void anEvaluationReportsProgressAndCanBeCanceled();
    void probabilitiesMatchTheConfusionMatrix();
    void aSubsetOfUserFilesIsSampledFromAllOfThem();
    void withAGoodClassARunWritesInspectionMetrics();
    void endsWhenTheTargetIsConfirmed();
    void refusesAFolderThatIsNotEmpty();
    void destroyedWhileRunningLeavesNothingBehind();
};

void TestRun::stopsAtExactlyTheSetNumberOfSteps()
{
    Scenario scenario = vectors(5, 0.0, 0.5);
    scenario.stop.steps = 1003;
    const auto run = startRun(scenario, {.folder = {}, .threads = 2});
    const Summary& summary = run->wait();
    QCOMPARE(summary.outcome, RunState::finished);
    QCOMPARE(summary.stoppedBy, StoppedBy::steps);
    QCOMPARE(summary.final.metrics.steps, 1003U);
    QVERIFY(summary.final.metrics.messagesSent > 0);
    QCOMPARE(summary.final.metrics.messagesDelivered, summary.final.metrics.messagesSent);
}

void TestRun::someDivergedWorkersFailARunUnlessItWasAttacked()
{
    // Three workers diverge within their first steps. The fourth has not finished a step when the time is up.
    const Scenario scenario =
        scenarioFrom(toJson(training()),
                     {"clock=simulated", "protocol.id=isolated", "workers.step_ms=10", "workers.speed=[1, 1, 1, 0.01]",
                      "training.learning_rate=100", "training.momentum=0.99", "stop={\"seconds\": 0.8}"});
    const auto run = startRun(scenario);
    const Summary& summary = run->wait();
    QCOMPARE(summary.outcome, RunState::failed);
    QCOMPARE(summary.failure, FailureKind::diverged);
    QCOMPARE(summary.final.metrics.workersAlive, 1);
    QVERIFY(summary.reason.str().find("at least one model") != std::string::npos);

    const auto attacked =
        startRun(scenarioFrom(toJson(scenario), {R"(faults=[{"kind": "corrupt", "workers": [0], "mode": "scale"}])"}));
    QCOMPARE(attacked->wait().outcome, RunState::finished);
    QCOMPARE(
        attacked->wait().reason.str(),
        std::string(
            "The time limit was reached. However, the training of 3 of 4 workers diverged under the Byzantine fault."));
}

void TestRun::learnsASmallDataSetAndLeavesEveryFile()
{
    QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = startRun(training(R"(, "stop": {"epochs": 12})"), {.folder = folder});
    const Summary& summary = run->wait();
    QCOMPARE(summary.outcome, RunState::finished);
    QVERIFY2(*summary.final.metrics.testAccuracy > 0.9,
             qPrintable(QString::number(*summary.final.metrics.testAccuracy)));
    QVERIFY(std::abs(summary.final.metrics.epochs - 12.0) < 0.01);
    const QDir written(QString::fromStdString(folder));
    for (const char* name : {"scenario.json", "metrics.csv", "workers.csv", "exchanges.csv", "events.csv", "groups.csv",
                             "summary.json", "model.onnx", "model.onnx.json", "model.onnx.py"}) {
        QVERIFY2(QFile(written.filePath(QLatin1String(name))).size() > 0, name);
    }
    const auto metrics = lines(written.filePath(QStringLiteral("metrics.csv")));
    double previous = -1.0;
    for (qsizetype i = 1; i < metrics.size(); ++i) {
        QCOMPARE(metrics[i].count(','), metrics[0].count(','));
        const double timeS = metrics[i].split(',').first().toDouble();
        QVERIFY(timeS >= previous);
        previous = timeS;
    }
    QCOMPARE((lines(written.filePath(QStringLiteral("workers.csv"))).size() - 1), (metrics.size() - 1) * 4);
}

void TestRun::finalEventRecordAndStatusShareOneTime()
{
    const auto run = startRun(training(R"(, "stop": {"epochs": 100000})"));
    Watcher watcher(*run);
    QVERIFY(watcher.until([&] { return watcher.update.status.steps > 20; }));
    run->requestStop();
    const double endS = run->wait().final.metrics.timeS;  // The final evaluation ran after this time.
    QVERIFY(watcher.until([&] { return watcher.saw("stopped"); }));
    QCOMPARE(watcher.events.back().timeS, endS);
    QCOMPARE(watcher.records.back().metrics.timeS, endS);
    QCOMPARE(watcher.update.status.timeS, endS);
}

void TestRun::aTableIsLearntAsImagesAre()
{
    const DatasetPtr table = someTable();
    for (const char* model : {"softmax", "mlp"}) {
        const auto run = Run::start(forTables({std::string("model.id=") + model, "dataset.partition.kind=dirichlet",
                                               "dataset.label_noise=0.05"}),
                                    table, {});
        QVERIFY2(run, run ? "" : run.error().str().c_str());
        QVERIFY((*run)->wait().evaluation->accuracy > 0.9);
        const auto judged = (*run)->evaluate({}, {.mistakes = 1000});
        QCOMPARE(double(judged->mistakes.size()), std::round((1.0 - judged->accuracy) * 600.0));
        for (const Mistake& mistake : judged->mistakes) {
            QCOMPARE(mistake.truth, int(table->test.labels[mistake.image]));
        }
    }
}

void TestRun::whatOnlyImagesHaveIsRefusedForATable_data()
{
    QTest::addColumn<std::string>("setting");
    QTest::addColumn<std::string>("sentence");
    QTest::newRow("a model")
        << std::string("model.id=lenet5")
        << std::string(
               "model.id: lenet5 requires images, but the data is a table; use one of softmax, mlp, piecewise-linear");
    QTest::newRow("a layer")
        << std::string(R"(model={"layers": [{"kind": "relu"}, {"kind": "convolution", "filters": 2, "kernel": 1},
                                            {"kind": "linear", "units": 2}]})")
        << std::string(
               "model.layers[1] requires images, but the data is a table; use only linear, relu and dropout layers");
    QTest::newRow("augmentation") << std::string("training.augment.flip=true")
                                  << std::string(
                                         "training.augment applies only to images, but the data is a table; remove it");
}

void TestRun::whatOnlyImagesHaveIsRefusedForATable()
{
    QFETCH(std::string, setting);
    QFETCH(std::string, sentence);
    const auto run = Run::start(forTables({setting}), someTable(), {});
    QVERIFY(!run);
    QCOMPARE(run.error().str(), sentence);
}

void TestRun::aChangedNumberOfATableIsAnotherDataSet()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    (*Run::start(forTables({"stop={\"steps\": 50}"}), someTable(), {.folder = folder}))->wait();
    const Scenario longer = forTables({"stop={\"steps\": 90}"});
    const auto changed = someTable();
    changed->train.values[7] += 0.01F;
    const auto refused = Run::start(longer, changed, {.folder = folder, .resume = true});
    QVERIFY(!refused);
    QVERIFY2(refused.error().str().find("training data: 600 (CRC ") != std::string::npos,
             refused.error().str().c_str());
    const auto resumed = Run::start(longer, someTable(), {.folder = folder, .resume = true});
    QVERIFY2(resumed, resumed ? "" : resumed.error().str().c_str());
    QCOMPARE((*resumed)->wait().final.metrics.steps, 90U);
}

void TestRun::pausedRunsStandStill()
{
    const auto run = startRun(vectors(4, 1.0, 0.2));
    Watcher watcher(*run);
    QVERIFY(watcher.until([&] { return watcher.update.status.steps > 20; }));
    run->pause();
    QVERIFY(watcher.until(
        [&] { return watcher.update.status.state == RunState::paused; }));  // The steps in progress have finished.
    const std::uint64_t steps = watcher.update.status.steps;
    const double timeS = watcher.update.status.timeS;
    // Elapsed real time is under test: the live clock must not count it during a pause.
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    watcher.until([] { return true; });
    QCOMPARE(watcher.update.status.state, RunState::paused);
    QCOMPARE(watcher.update.status.steps, steps);
    QCOMPARE(watcher.update.status.timeS, timeS);
    run->resume();
    QVERIFY(watcher.until([&] { return watcher.update.status.steps > steps + 20; }));
    QVERIFY(watcher.saw("paused"));
    QVERIFY(watcher.saw("resumed"));
}

void TestRun::pacedWorkersKeepTheirPace()
{
    Scenario scenario = vectors(3, 10.0, 0.0);
    scenario.stop.seconds = 0.6;
    const auto run = startRun(scenario);
    const Summary& summary = run->wait();
    QCOMPARE(summary.stoppedBy, StoppedBy::seconds);
    for (const WorkerRow& row : summary.final.workers) {
        QVERIFY2(row.steps <= 61, qPrintable(QString::number(row.steps)));  // No worker exceeds its configured pace.
    }
}

void TestRun::divergenceFailsTheRunWithAReason()
{
    Scenario scenario = training(R"(, "stop": {"epochs": 50})");
    scenario.training.learningRate = 100.0;
    scenario.training.momentum = 0.9;
    const auto run = startRun(scenario);
    const Summary& summary = run->wait();
    QCOMPARE(summary.outcome, RunState::failed);
    QVERIFY(summary.reason.str().find("learning rate") != std::string::npos);
    QCOMPARE(summary.final.metrics.workersAlive, 0);
}

void TestRun::centralizedTrainingIsOneWorkerWithAllData()
{
    Scenario scenario = training(R"(, "stop": {"epochs": 4})");
    scenario.protocol = {.id = "pooled", .timeoutS = 1.0, .parameters = {{"batch_multiple", 2.0}}};
    const auto run = startRun(scenario);
    const Summary& summary = run->wait();
    QCOMPARE(summary.final.workers.size(), std::size_t(1));
    QCOMPARE(summary.final.metrics.messagesSent, 0U);
    QCOMPARE(run->scenario().training.batch, 16);  // The scenario is unchanged, so it can be rerun.
    QCOMPARE(summary.final.metrics.steps, std::uint64_t(std::ceil(4.0 * double(stripes()->train.count()) / 32.0)));
}

void TestRun::modelsCanBeExportedDuringARun()
{
    QTemporaryDir dir;
    const auto run = startRun(training(R"(, "stop": {"epochs": 100000})"));
    const std::string path = dir.filePath(QStringLiteral("worker.onnx")).toStdString();
    QVERIFY(bool(run->exportModel(path, {2})));
    QVERIFY(QFile(QString::fromStdString(path)).size() > 100);
    const Result<Evaluation> evaluation = run->evaluate({});
    QVERIFY(bool(evaluation));
    std::uint64_t counted = 0;
    for (const auto& row : evaluation->confusion) {
        for (const std::uint64_t count : row) {
            counted += count;
        }
    }
    QCOMPARE(counted, std::uint64_t(stripes()->test.count()));
    QVERIFY(!run->exportModel(dir.filePath(QStringLiteral("no/such/folder.onnx")).toStdString(), {}));
}

void TestRun::mistakesAreTheFirstMisclassifiedImages()
{
    const auto run = startRun(training(R"(, "stop": {"steps": 40})"));
    run->wait();
    const DatasetPtr data = stripes();
    const auto all = run->evaluate({1}, {.samples = 0, .mistakes = int(data->test.count()), .progress = {}});
    QVERIFY(bool(all));
    auto counted = all->confusion;
    for (std::size_t label = 0; label < counted.size(); ++label) {
        counted[label][label] = 0;
    }
    for (const Mistake& mistake : all->mistakes) {
        QVERIFY(mistake.image < data->test.count());
        QCOMPARE(mistake.truth, int(data->test.labels[mistake.image]));
        QVERIFY(mistake.truth != mistake.predicted);
        --counted[std::size_t(mistake.truth)][std::size_t(mistake.predicted)];
    }
    for (const auto& row : counted) {
        QCOMPARE(row, std::vector<std::uint64_t>(row.size(), 0));
    }
    QVERIFY2(all->mistakes.size() > 5, "the model must still be wrong here");
    const auto few = run->evaluate({1}, {.samples = 0, .mistakes = 5, .progress = {}});
    QVERIFY(bool(few));
    QCOMPARE(few->mistakes, std::vector<Mistake>(all->mistakes.begin(), all->mistakes.begin() + 5));
    QVERIFY(run->evaluate({1})->mistakes.empty());
}

void TestRun::anEvaluationReportsProgressAndCanBeCanceled()
{
    const auto run = startRun(training(R"(, "stop": {"steps": 4})"));
    run->wait();
    std::vector<double> shares;
    const auto seen = [&shares](double share) {
        shares.push_back(share);
        return true;
    };
    QVERIFY(bool(run->evaluate({}, {.samples = 0, .mistakes = 0, .progress = seen})));
    QVERIFY(std::is_sorted(shares.begin(), shares.end()));
    QCOMPARE(shares.back(), 1.0);
    QVERIFY(!run->evaluate({}, {.samples = 0, .mistakes = 0, .progress = [](double) { return false; }}));
}

void TestRun::probabilitiesMatchTheConfusionMatrix()
{
    const auto run = startRun(training(R"(, "stop": {"steps": 40})"));
    QVERIFY(!run->wait().evaluation->probabilities.empty());
    const DatasetPtr data = stripes();
    const auto answers = run->evaluate({}, {.samples = 101, .probabilities = true});
    QVERIFY(bool(answers));
    const std::size_t classes = data->classNames.size();
    QCOMPARE(answers->sampleIndices.size(), std::size_t(101));
    QCOMPARE(answers->probabilities.size(), 101 * classes);
    auto left = answers->confusion;
    for (std::size_t row = 0; row < answers->sampleIndices.size(); ++row) {
        const auto first = answers->probabilities.begin() + std::ptrdiff_t(row * classes);
        const auto last = first + std::ptrdiff_t(classes);
        QVERIFY(std::abs(std::accumulate(first, last, 0.0) - 1.0) < 1e-5);
        --left[data->test.labels[answers->sampleIndices[row]]][std::size_t(std::max_element(first, last) - first)];
    }
    for (const auto& row : left) {
        QCOMPARE(row, std::vector<std::uint64_t>(classes, 0));
    }
    QVERIFY(run->evaluate({})->probabilities.empty());
    QVERIFY(!run->evaluate({}, {.onValidation = true}));  // Stripes has no validation split.
}

void TestRun::aSubsetOfUserFilesIsSampledFromAllOfThem()
{
    auto data = std::make_shared<Dataset>(*stripes());
    const std::size_t count = data->test.count();
    data->test.origins.assign(count, {"file"});
    const auto run = Run::start(training(R"(, "stop": {"steps": 4})"), data, {});
    QVERIFY2(bool(run), run ? "" : run.error().str().c_str());
    (*run)->wait();
    const auto answers = (*run)->evaluate({}, {.samples = int(count) / 4, .probabilities = true});
    QVERIFY(bool(answers));
    const auto late = std::count_if(answers->sampleIndices.begin(), answers->sampleIndices.end(),
                                    [count](std::uint32_t image) { return image >= count / 2; });
    QVERIFY2(std::size_t(late) > count / 12, qPrintable(QString::number(late)));
    QVERIFY2(std::size_t(late) < count / 6, qPrintable(QString::number(late)));
}

void TestRun::withAGoodClassARunWritesInspectionMetrics()
{
    auto data = std::make_shared<Dataset>(*stripes());
    const std::size_t half = data->test.count() / 2;  // The classes alternate, so both halves have all of them.
    data->validation.labels.assign(data->test.labels.begin() + std::ptrdiff_t(half), data->test.labels.end());
    data->validation.pixels.assign(data->test.pixels.begin() + std::ptrdiff_t(half * data->shape.size()),
                                   data->test.pixels.end());
    data->test.labels.resize(half);
    data->test.pixels.resize(half * data->shape.size());
    Scenario scenario = training(R"(, "stop": {"epochs": 2})");
    scenario.dataset.import->goodClass = "rising";
    QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = Run::start(scenario, data, {.folder = folder});
    QVERIFY2(bool(run), run ? "" : run.error().str().c_str());
    const Summary& summary = (*run)->wait();
    std::uint64_t missed = 0;
    for (const std::size_t defect : {0U, 1U, 3U}) {
        missed += summary.evaluation->confusion[defect][2];
    }
    const auto misses = nlohmann::json::parse(*readSummaryText(folder))["inspection"]["misses"];
    QCOMPARE(misses["count"].get<std::uint64_t>(), missed);
    QCOMPARE(misses["of"].get<std::size_t>(), half - half / 4);

    scenario.dataset.import->goodClass = "round";
    const auto refused = Run::start(scenario, data, {});
    QVERIFY(!refused);
    QVERIFY(refused.error().str().find(R"("horizontal", "vertical", "rising", "falling")") != std::string::npos);
}

void TestRun::endsWhenTheTargetIsConfirmed()
{
    const auto run = startRun(training(R"(, "stop": {"target_accuracy": 0.6})"));
    const Summary& summary = run->wait();
    QCOMPARE(summary.stoppedBy, StoppedBy::targetAccuracy);
    QVERIFY(summary.timeToTargetS.has_value());
    QVERIFY(*summary.timeToTargetS < summary.final.metrics.timeS);
}

void TestRun::refusesAFolderThatIsNotEmpty()
{
    QTemporaryDir dir;
    QFile file(dir.filePath(QStringLiteral("mine.txt")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.close();
    const auto run = Run::start(vectors(2, 0.0, 0.1), nullptr, {.folder = dir.path().toStdString()});
    QVERIFY(!run);
    QVERIFY2(run.error().str().find(dir.path().toStdString()) != std::string::npos, run.error().str().c_str());
}

void TestRun::destroyedWhileRunningLeavesNothingBehind()
{
    const DatasetPtr data = stripes();
    const long before = data.use_count();
    for (int i = 0; i < 20; ++i) {
        const auto run = startRun(training(R"(, "stop": {"epochs": 100000})"));
        QVERIFY(data.use_count() > before);
        // Deliberately destroys the run at a different moment each time.
        std::this_thread::sleep_for(std::chrono::milliseconds(i));
    }
    QCOMPARE(data.use_count(), before);
}

void TestRun::augmentationDependsOnTheSeedOnly()
{
    // Uses one worker, so that the result does not depend on the order of exchanges.
    const auto lossOf = [](const Scenario& scenario, int threads) {
        const auto run = startRun(scenario, {.folder = {}, .threads = threads});
        const auto evaluation = (run->wait(), run->evaluate({}));
        return evaluation ? evaluation->loss : -1.0;
    };
    Scenario scenario = training();
    scenario.protocol = {.id = "pooled", .timeoutS = 1.0, .parameters = {}};
    scenario.stop = {.epochs = 0.0, .seconds = 0.0, .steps = 60, .targetAccuracy = 0.0};
    scenario.training.augment = {.crop = 10, .flip = false};
    const double cropped = lossOf(scenario, 1);
    QVERIFY(cropped > 0.0);
    QCOMPARE(lossOf(scenario, 2), cropped);
    scenario.training.augment.flip = true;
    QVERIFY(lossOf(scenario, 1) != cropped);
    scenario.training.augment = {.crop = 13, .flip = false};
    const auto tooLarge = Run::start(scenario, stripes(), {});
    QVERIFY(!tooLarge);
    QCOMPARE(tooLarge.error().str(), std::string("training.augment.crop: 13 is too large for images of 12 × 12 pixels; "
                                                 "it must be between 0 (no cropping) and 12"));
}

QTEST_GUILESS_MAIN(TestRun)

}  // namespace test_run

#include "engine/core/spec/import_spec.h"
#include "engine/run/folder/summary_json.h"
#include "test_run.moc"
