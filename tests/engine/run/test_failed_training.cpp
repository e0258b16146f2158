// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/run/clocks/simulated_scheduler.h"
#include "engine/run/failure.h"
#include "engine/run/folder/run_files.h"
#include "tests/support/group_rig.h"
#include "tests/support/watched_run.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>
#include <memory>
#include <numbers>
#include <random>
#include <span>
#include <string>
#include <vector>

namespace test_failed_training {

using namespace gossip;
using namespace gossip::test;

namespace {

using Settings = std::vector<std::string>;

/// Returns images like those of steel strip: six classes of faint stripes, whose brightness differs much from image to
/// image.
DatasetPtr faintTextures()
{
    constexpr int kSide = 16;
    auto data = std::make_shared<Dataset>();
    data->id = "stripes";
    data->shape = {1, kSide, kSide};
    data->classNames = {"u", "v", "w", "x", "y", "z"};
    std::mt19937 random(1);
    const auto uniform = [&random](double low, double high) { return low + (high - low) * double(random()) / 0x1p32; };
    for (LabeledSamples* split : {&data->train, &data->test}) {
        for (int i = 0; i < 96; ++i) {
            const double angle = (i % 6) * std::numbers::pi / 6;
            const double brightness = uniform(40, 220);
            split->labels.push_back(std::uint16_t(i % 6));
            for (int y = 0; y < kSide; ++y) {
                for (int x = 0; x < kSide; ++x) {
                    const double stripe = std::sin(1.2 * (x * std::cos(angle) + y * std::sin(angle)));
                    split->pixels.push_back(std::uint8_t(brightness + 12 * stripe + uniform(-8, 8)));
                }
            }
        }
    }
    return data;
}

Scenario onTextures(const Settings& settings)
{
    return scenarioFrom(R"({"schema_version": 1, "dataset": {"id": "stripes"}, "clock": "simulated",
        "model": {"layers": [{"kind": "convolution", "filters": 8, "kernel": 3}, {"kind": "relu"},
            {"kind": "max-pool", "kernel": 2}, {"kind": "flatten"}, {"kind": "linear", "units": 16}, {"kind": "relu"},
            {"kind": "linear", "units": 6}]},
        "workers": {"count": 4, "step_ms": 10}, "protocol": {"id": "pooled"}, "recording": {"every_s": 0.05},
        "training": {"clip_norm": 0, "batch": 4, "momentum": 0.9}, "evaluation": {"every_s": 100}, "stop": {"steps": 40}})",
                        settings);
}

Summary runOnTextures(const Scenario& scenario, const std::string& folder = {})
{
    static const DatasetPtr data = faintTextures();
    const Result<std::unique_ptr<Run>> run = Run::start(scenario, data, {.folder = folder, .threads = 1});
    if (!run) {
        qFatal("%s", run.error().str().c_str());
    }
    return (*run)->wait();
}

Scenario onStripes(const Settings& settings)
{
    const Scenario base =
        scenarioFrom(toJson(training()), {"clock=simulated", "workers.step_ms=10", "stop={\"steps\": 200}",
                                          "evaluation.every_s=100", "evaluation.samples=200"});
    return scenarioFrom(toJson(base), settings);
}

/// The third step overflows one parameter, but the loss stays finite, as it does behind a ReLU.
struct DeadUnitWork : LocalWork {
    void prepareStep(const StepInput& input) override { step = input.step; }
    float compute(std::span<const float>, nn::ExecutionSlot*) override { return 1.0F; }
    void apply(std::span<float> x) override { x.back() += step == 2 ? std::numeric_limits<float>::infinity() : 1.0F; }
    std::uint64_t step = 0;
};

struct DeadUnitFactory : WorkFactory {
    static constexpr std::size_t kSize = 37;
    [[nodiscard]] std::size_t parameterCount() const override { return kSize; }
    [[nodiscard]] int samplesPerStep() const override { return 1; }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return 100; }
    void initialize(int, std::span<float> x) const override { std::ranges::fill(x, 0.0F); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int) const override { return std::make_unique<DeadUnitWork>(); }
};

bool hasDiverged(const Summary& summary)
{
    return summary.outcome == RunState::failed && summary.failure == FailureKind::diverged;
}

/// Returns true if the run either diverged and left no model, or finished with finite numbers throughout.
bool isHonest(const Summary& summary, const std::string& folder)
{
    if (hasDiverged(summary)) {
        return !QFile::exists(QString::fromStdString(folder + "/model.onnx")) && !summary.evaluation &&
               summary.warnings.empty();
    }
    return summary.outcome == RunState::finished && ModelFile::read(folder + "/model.onnx") &&
           std::isfinite(summary.evaluation->loss);
}

/// Returns the first setting of each remedy for a model that has not learned.
Settings remedySettings(const Scenario& scenario, const Summary& summary)
{
    Settings settings;
    for (const Remedy& remedy : remediesFor(RunWarning::notLearned, scenario, summary)) {
        settings.push_back(remedy.settings.front());
    }
    return settings;
}

}  // namespace

/// Tests that a training that diverged or did not learn says so, and that no other training does.
class TestFailedTraining : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void parametersCannotHideBehindAFiniteLoss();
    void noLearningRateLeavesAModelOfNaN();
    void divergenceInTheLastStepIsNoticed_data();
    void divergenceInTheLastStepIsNoticed();
    void aDivergedModelCannotBeExported();
    void aSurvivedAttackIsNoFailure();
    void aCollapsedNetworkGetsAWarningAndARemedyThatWorks();
    void aScenarioThatSaysNothingAboutClippingLearns();
    void aModelThatLearnedGetsNoWarning();
    void localModelsCountIfNothingIsExchanged();
    void remediesFitTheScenario();
};

void TestFailedTraining::parametersCannotHideBehindAFiniteLoss()
{
    const Scenario scenario = onStripes({});
    Listener listener;
    FullLedger ledger(DeadUnitFactory::kSize);
    SimulatedScheduler simulated({scenario, std::make_shared<DeadUnitFactory>(), listener, ledger}, nullptr,
                                 {.threads = 1});
    simulated.start();
    while (!simulated.ended()) {
        simulated.advance(simulated.now() + 1.0);
    }
    QVERIFY(simulated.endReason() == EndReason::diverged);
    for (const WorkerStatus& worker : simulated.group().statuses()) {
        QCOMPARE(worker.steps, 2U);
    }
}

void TestFailedTraining::noLearningRateLeavesAModelOfNaN()
{
    const QTemporaryDir dir;
    int diverged = 0;
    for (const std::string rate : {"0.5", "1", "2", "5"}) {
        for (const std::string seed : {"1", "2", "3"}) {
            const std::string folder = dir.path().toStdString() + "/" + rate + "-" + seed;
            const Summary summary = runOnTextures(
                onTextures({"model.id=small-cnn", "stop.steps=20", "training.learning_rate=" + rate, "seed=" + seed}),
                folder);
            QVERIFY2(isHonest(summary, folder), folder.c_str());
            diverged += hasDiverged(summary) ? 1 : 0;
            // A worker stops at once, so no record sees its parameters.
            const Result<gossip::RunFiles> files = readRunFolder(folder);
            QVERIFY(files);
            for (const Record& record : files->records) {
                QVERIFY2(std::isfinite(record.metrics.consensusDistance.value_or(0.0)), folder.c_str());
            }
        }
    }
    QVERIFY(diverged > 0);
}

void TestFailedTraining::divergenceInTheLastStepIsNoticed_data()
{
    QTest::addColumn<QString>("clock");
    QTest::addColumn<QString>("protocol");
    QTest::newRow("simulated") << "simulated"
                               << "pooled";
    QTest::newRow("live") << "live"
                          << "pooled";
    QTest::newRow("server") << "simulated"
                            << "downpour";
}

/// Lets the run end after each number of steps in turn, until it fails. The step that ruins the model is then the last.
void TestFailedTraining::divergenceInTheLastStepIsNoticed()
{
    QFETCH(QString, clock);
    QFETCH(QString, protocol);
    const QTemporaryDir dir;
    for (int steps = 1; steps < 60; ++steps) {
        const std::string folder = dir.filePath(QString::number(steps)).toStdString();
        const Summary summary =
            runOnTextures(onTextures({"clock=" + clock.toStdString(), "protocol.id=" + protocol.toStdString(),
                                      "workers.count=1", "training.learning_rate=100", "training.weight_decay=1",
                                      "stop.steps=" + std::to_string(steps)}),
                          folder);
        QVERIFY2(isHonest(summary, folder), folder.c_str());
        if (hasDiverged(summary)) {
            return;
        }
    }
    QFAIL("The run never diverged.");
}

void TestFailedTraining::aDivergedModelCannotBeExported()
{
    const QTemporaryDir dir;
    const auto run = startRun(onStripes({"training.learning_rate=100", "training.momentum=0.9", "stop.steps=2000"}));
    QVERIFY(hasDiverged(run->wait()));
    const QString path = dir.filePath(QStringLiteral("model.onnx"));
    for (const int worker : {ModelChoice::kOutput, 0}) {
        const Result<void> exported = run->exportModel(path.toStdString(), {worker});
        QVERIFY(!exported);
        QVERIFY(exported.error().str().find("diverged") != std::string::npos);
    }
    QVERIFY(!QFile::exists(path));
}

void TestFailedTraining::aSurvivedAttackIsNoFailure()
{
    for (const std::string mode : {"nan", "noise"}) {
        const auto run =
            startRun(onStripes({R"(faults=[{"kind": "corrupt", "workers": [3], "mode": ")" + mode + R"("}])"}));
        QCOMPARE(run->wait().outcome, RunState::finished);
        QVERIFY(run->wait().warnings.empty());
    }
}

void TestFailedTraining::aCollapsedNetworkGetsAWarningAndARemedyThatWorks()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const Scenario scenario = onTextures({"training.learning_rate=0.2", "stop.steps=300"});
    const Summary summary = runOnTextures(scenario, folder);
    QCOMPARE(summary.outcome, RunState::finished);
    QVERIFY(summary.evaluation->accuracy < 0.25);
    QVERIFY(summary.warnings == std::vector{RunWarning::notLearned});
    const Result<gossip::RunFiles> files = readRunFolder(folder);
    QVERIFY(files);
    QVERIFY(files->summary->warnings == summary.warnings);

    QVERIFY(std::ranges::any_of(remediesFor(RunWarning::notLearned, scenario, summary), [&](const Remedy& remedy) {
        const Summary again = runOnTextures(scenarioFrom(toJson(scenario), remedy.settings));
        return again.outcome == RunState::finished && again.warnings.empty() && again.evaluation->accuracy > 0.5;
    }));
}

/// Without clipping, two of these three seeds end at chance, and the third at 65 %.
void TestFailedTraining::aScenarioThatSaysNothingAboutClippingLearns()
{
    Scenario scenario =
        scenarioFrom(R"({"dataset": {"id": "stripes", "train_limit": 1500}, "model": {"id": "small-cnn"},
        "workers": {"count": 4}, "training": {"batch": 8, "learning_rate": 0.05, "momentum": 0.9},
        "clock": "simulated", "stop": {"epochs": 3}})");
    const Result<DatasetPtr> data = datasets::load(scenario.dataset);
    QVERIFY(data);
    for (scenario.seed = 1; scenario.seed <= 3; ++scenario.seed) {
        const Result<std::unique_ptr<Run>> run = Run::start(scenario, *data, {.folder = {}, .threads = 1});
        QVERIFY(run);
        const double score = (*run)->wait().score.value_or(0.0);
        QVERIFY2(score > 0.8, qPrintable(QString::number(score)));
    }
}

void TestFailedTraining::aModelThatLearnedGetsNoWarning()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    QVERIFY(startRun(onStripes({}), {.folder = folder})->wait().warnings.empty());
    QVERIFY(contentOf(folder + "/summary.json").contains(R"("warnings": [],)"));

    Scenario averaging = vectors(2, 1.0, 0.5);
    averaging.stop.steps = 10;
    QVERIFY(startRun(averaging)->wait().warnings.empty());
}

void TestFailedTraining::localModelsCountIfNothingIsExchanged()
{
    // Three of four workers learn wrong labels, which ruins the average but not the fourth model.
    const Settings poisoned{"protocol.id=isolated",
                            R"(faults=[{"kind": "corrupt", "workers": [0, 1, 2], "mode": "label-flip"}])"};
    const auto run = startRun(onStripes(poisoned));
    QVERIFY(run->wait().evaluation->accuracy < 0.25);
    QVERIFY(run->wait().warnings.empty());
    QVERIFY(startRun(onStripes({"protocol.id=isolated", R"(faults=[{"kind": "corrupt", "workers": [0, 1, 2, 3],
        "mode": "label-flip"}])"}))
                ->wait()
                .hasWarning(RunWarning::notLearned));
}

void TestFailedTraining::remediesFitTheScenario()
{
    Summary summary;
    summary.stoppedBy = StoppedBy::steps;
    summary.final.metrics.steps = 4000;
    const Settings even{"training.clip_norm=2", "training.learning_rate=0.01", "protocol.id=gosgd-rr",
                        "stop.steps=600"};
    QCOMPARE(remedySettings(onStripes({}), summary), even);
    const Scenario tuned = onStripes({"protocol.id=allreduce", "training.clip_norm=1"});
    QCOMPARE(remedySettings(tuned, summary), (Settings{"training.learning_rate=0.01", "stop.steps=600"}));
    QCOMPARE(remedySettings(onStripes({"protocol.id=allreduce", "training.learning_rate=1e-5"}), summary),
             (Settings{"training.learning_rate=0.0001", "stop.steps=600"}));

    summary.final.metrics.steps = 200;
    QCOMPARE(remedySettings(tuned, summary).front(), std::string("stop.steps=600"));
    summary.stoppedBy = StoppedBy::user;
    QCOMPARE(remedySettings(tuned, summary), Settings{"training.learning_rate=0.01"});

    summary.classes.resize(2);
    summary.classes[0].samples = 97;
    summary.classes[1].samples = 3;
    QCOMPARE(remedySettings(tuned, summary).front(), std::string("training.sampling=balanced"));
    QCOMPARE(remedySettings(onStripes({"training.class_weights=balanced"}), summary).front(), even.front());
}

QTEST_GUILESS_MAIN(TestFailedTraining)

}  // namespace test_failed_training

#include "test_failed_training.moc"
