// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/run_setup.h"
#include "engine/run/workers/lost_weight_ledger.h"
#include "tests/support/group_rig.h"
#include "tests/support/run_files.h"
#include "tests/support/serial_scheduler.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace test_training_settings {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Two sites share the good class, and each has a defect class of its own.
const char* const kTwoSites = R"({"model": {"id": "softmax"}, "clock": "simulated", "stop": {"steps": 200},
    "dataset": {"partition": {"kind": "groups", "classes": {"A": [0, 1], "B": [0, 2]}}},
    "workers": {"count": 4, "groups": {"A": [0, 1], "B": [2, 3]}},
    "training": {"batch": 16, "learning_rate": 0.5, "clip_norm": 0.5, "sampling": "balanced",
                 "schedule": {"kind": "linear", "warmup_share": 0.1}}})";

/// Returns 200 identical images, of which 90 % are good. All that a model can learn from them is how often it is shown
/// each class.
DatasetPtr blankImages()
{
    auto set = std::make_shared<Dataset>();
    set->shape = {1, 2, 2};
    set->classNames = {"good", "dent", "scratch"};
    set->train.labels.assign(180, 0);
    set->train.labels.resize(190, 1);
    set->train.labels.resize(200, 2);
    set->test.labels = {0, 1, 2};
    for (LabeledSamples* split : {&set->train, &set->test}) {
        split->pixels.assign(split->count() * set->shape.size(), 100);
    }
    return set;
}

/// Returns tiny images whose bright pixels form a row or a column, which a deep network learns in a few steps.
DatasetPtr rowsAndColumns()
{
    auto set = std::make_shared<Dataset>();
    set->shape = {1, 4, 4};
    set->classNames = {"row", "column"};
    for (int image = 0; image < 32; ++image) {
        const int label = image % 2;
        set->train.labels.push_back(std::uint16_t(label));
        for (int pixel = 0; pixel < 16; ++pixel) {
            const int line = label == 0 ? pixel / 4 : pixel % 4;
            set->train.pixels.push_back(line == 1 + image / 2 % 2 ? 200 : 50);
        }
    }
    set->test = set->train;
    return set;
}

/// Trains on blankImages() and returns the probability that the model gives to the good class.
double learnedGoodShare(const std::vector<std::string>& settings, ModelChoice model = {})
{
    const auto run = Run::start(scenarioFrom(kTwoSites, settings), blankImages(), {.folder = {}, .threads = 1});
    if (!run) {
        qFatal("%s", run.error().str().c_str());
    }
    (*run)->wait();
    return double((*run)->evaluate(model, {.probabilities = true})->probabilities.at(0));
}

/// Records how far each local update moves the parameters, in the order of the updates of all workers.
class MeasuredWork : public WorkFactory {
public:
    MeasuredWork(std::shared_ptr<const WorkFactory> inner, std::vector<double>& lengths)
        : m_inner(std::move(inner)),
          m_lengths(lengths)
    {}
    [[nodiscard]] std::size_t parameterCount() const override { return m_inner->parameterCount(); }
    [[nodiscard]] int samplesPerStep() const override { return m_inner->samplesPerStep(); }
    [[nodiscard]] std::size_t samplesPerEpoch() const override { return m_inner->samplesPerEpoch(); }
    void initialize(int worker, std::span<float> x) const override { m_inner->initialize(worker, x); }
    [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
    {
        return std::make_unique<Local>(m_inner->makeLocal(worker), m_lengths);
    }

private:
    class Local : public LocalWork {
    public:
        Local(std::unique_ptr<LocalWork> inner, std::vector<double>& lengths)
            : m_inner(std::move(inner)),
              m_lengths(lengths)
        {}
        void prepareStep(const StepInput& input) override { m_inner->prepareStep(input); }
        float compute(std::span<const float> x, nn::ExecutionSlot* slot) override { return m_inner->compute(x, slot); }
        void apply(std::span<float> x) override
        {
            const std::vector<float> before(x.begin(), x.end());
            m_inner->apply(x);
            m_lengths.push_back(std::sqrt(squaredDistance(before, x)));
        }

    private:
        std::unique_ptr<LocalWork> m_inner;
        std::vector<double>& m_lengths;
    };

    std::shared_ptr<const WorkFactory> m_inner;
    std::vector<double>& m_lengths;
};

/// Checks that the run takes \p steps steps, and that the learning rate warms up and falls to 0 over exactly these. The
/// clipping norm is so small that every gradient is clipped, so the length of an update reveals its learning rate.
void verifyUpdateLengths(std::vector<std::string> settings, std::size_t steps)
{
    constexpr double kFullLength = 0.5 * 0.001;
    settings.emplace_back("training.clip_norm=0.001");
    const Result<RunSetup> setup = prepareRun(scenarioFrom(kTwoSites, settings), blankImages(), 1);
    QVERIFY(setup);
    std::vector<double> lengths;
    Listener listener;
    LostWeightLedger ledger;
    SerialScheduler serial({setup->effective, std::make_shared<MeasuredWork>(setup->work, lengths), listener, ledger});
    nn::ExecutionSlot slot(setup->net);
    for (std::size_t round = 0; round < 2 * steps; ++round) {
        serial.round(&slot);
    }
    QCOMPARE(lengths.size(), steps);
    for (std::size_t step = 0; step < steps; ++step) {
        const double share =
            std::min(1.0, double(step + 1) / (0.1 * double(steps))) * (1.0 - double(step) / double(steps));
        QVERIFY2(std::abs(lengths[step] / kFullLength - share) < 1e-3, qPrintable(QString::number(step)));
    }
}

void addProtocolRows()
{
    QTest::addColumn<QString>("setting");
    for (const ProtocolInfo& protocol : protocols()) {
        // EAMSGD brings its own momentum, with which an update would depend on earlier gradients.
        const QString more = protocol.id == "eamsgd" ? QStringLiteral(", \"delta\": 0") : QString();
        QTest::newRow(protocol.id.c_str())
            << QStringLiteral("protocol={\"id\": \"%1\"%2}").arg(QString::fromStdString(protocol.id), more);
    }
}

}  // namespace

/// Tests gradient clipping, balanced sampling and schedules over a budget in steps, in whole runs.
class TestTrainingSettings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyProtocolClipsAndFollowsTheSchedule_data() { addProtocolRows(); }
    void everyProtocolClipsAndFollowsTheSchedule();
    void theScheduleEndsAtTheFirstStop();
    void theScheduleEndsWithTheRunAfterACrash();
    void everyProtocolSamplesBalanced_data() { addProtocolRows(); }
    void everyProtocolSamplesBalanced();
    void workersBalanceTogetherUnlessTheyTrainAlone();
    void samplingBalancesTheNoisyLabels();
    void compressionDoesNotEraseTheUpdatesOfAllReduce();
    void everyProtocolTrainsResnet20Reproducibly_data() { addProtocolRows(); }
    void everyProtocolTrainsResnet20Reproducibly();
    void threadsAndResumingChangeNothing();
    void aResumedRunKeepsTheLengthOfItsSchedule();
    void aScheduleThatWastesTheRunIsRefused();
};

void TestTrainingSettings::everyProtocolClipsAndFollowsTheSchedule()
{
    QFETCH(QString, setting);
    verifyUpdateLengths({setting.toStdString(), "stop.steps=60"}, 60);
}

void TestTrainingSettings::theScheduleEndsAtTheFirstStop()
{
    verifyUpdateLengths({"stop.steps=40", "stop.epochs=4"}, 40);
    verifyUpdateLengths({"stop.steps=80", "stop.epochs=4"}, 50);
    verifyUpdateLengths({"stop.steps=0", "stop.epochs=4"}, 50);
    verifyUpdateLengths({"stop.steps=40", "protocol.id=pooled", "protocol.batch_multiple=4"}, 40);
}

void TestTrainingSettings::theScheduleEndsWithTheRunAfterACrash()
{
    verifyUpdateLengths({"stop.steps=60", R"(faults=[{"at_s": 3, "kind": "crash", "workers": [1, 2]}])"}, 60);
}

void TestTrainingSettings::everyProtocolSamplesBalanced()
{
    QFETCH(QString, setting);
    const double balanced = learnedGoodShare({setting.toStdString()}, {0});
    const double shuffled = learnedGoodShare({setting.toStdString(), "training.sampling=shuffle"}, {0});
    QVERIFY2(balanced < 0.55, qPrintable(QStringLiteral("%1, %2").arg(balanced).arg(shuffled)));
    QVERIFY2(shuffled > balanced + 0.25, qPrintable(QStringLiteral("%1, %2").arg(balanced).arg(shuffled)));
}

void TestTrainingSettings::workersBalanceTogetherUnlessTheyTrainAlone()
{
    const auto isNear = [](double share, double expected) { return std::abs(share - expected) < 0.06; };
    QVERIFY(isNear(learnedGoodShare({"protocol.id=allreduce"}), 1.0 / 3.0));
    QVERIFY(isNear(learnedGoodShare({"protocol.id=pooled"}), 1.0 / 3.0));
    QVERIFY(isNear(learnedGoodShare({"protocol.id=isolated", "stop.steps=800"}, {0}), 0.5));
    QVERIFY(isNear(learnedGoodShare({"protocol.probability=0", "stop.steps=800"}, {0}), 0.5));
}

void TestTrainingSettings::samplingBalancesTheNoisyLabels()
{
    // With every label wrong, "good" is the rarest label, so the sizes of the true classes would all but exclude it.
    QVERIFY(std::abs(learnedGoodShare({"protocol.id=pooled", "dataset.label_noise=1"}) - 1.0 / 3.0) < 0.06);
}

void TestTrainingSettings::compressionDoesNotEraseTheUpdatesOfAllReduce()
{
    const auto share = [](const char* compression) {
        return learnedGoodShare({"protocol.id=allreduce", "training.learning_rate=0.001", compression});
    };
    QCOMPARE(share("network.compression=int8"), share("network.compression=none"));

    const auto expectedBytes = [](const char* compression) {
        return expectedTraffic(scenarioFrom(kTwoSites, {"protocol.id=allreduce", compression}), 1000).bytes;
    };
    QCOMPARE(expectedBytes("network.compression=int8"), expectedBytes("network.compression=none"));
}

void TestTrainingSettings::everyProtocolTrainsResnet20Reproducibly()
{
    QFETCH(QString, setting);
    const Scenario scenario =
        scenarioFrom(R"({"model": {"id": "resnet20"}, "clock": "simulated", "stop": {"steps": 120},
        "workers": {"count": 2}, "training": {"batch": 8, "learning_rate": 0.02, "clip_norm": 2}})",
                     {setting.toStdString()});
    const auto trainOn = [&](int threads) {
        const auto run = Run::start(scenario, rowsAndColumns(), {.folder = {}, .threads = threads});
        (*run)->wait();
        return *(*run)->evaluate({0}, {.probabilities = true});
    };
    const auto scores = trainOn(1);
    QVERIFY2(scores.accuracy > 0.9, qPrintable(QString::number(scores.accuracy)));
    QVERIFY(trainOn(2).probabilities == scores.probabilities);
}

void TestTrainingSettings::threadsAndResumingChangeNothing()
{
    const Scenario scenario = scenarioFrom(kTwoSites, {"training.momentum=0.5", "workers.step_jitter=0.3",
                                                       "recording.every_s=0.05", "evaluation.every_s=0.1"});
    const QTemporaryDir dir;
    const std::string whole = dir.filePath(QStringLiteral("whole")).toStdString();
    const std::string parts = dir.filePath(QStringLiteral("parts")).toStdString();
    (*Run::start(scenario, blankImages(), {.folder = whole, .threads = 1}))->wait();
    Scenario shorter = scenario;
    shorter.stop.seconds = 0.2;
    (*Run::start(shorter, blankImages(), {.folder = parts, .threads = 3}))->wait();
    QVERIFY(csvFiles(parts) != csvFiles(whole));
    const auto resumed = Run::start(scenario, blankImages(), {.folder = parts, .threads = 2, .resume = true});
    QVERIFY2(bool(resumed), resumed ? "" : resumed.error().str().c_str());
    (*resumed)->wait();
    QVERIFY(csvFiles(parts) == csvFiles(whole));
}

void TestTrainingSettings::aResumedRunKeepsTheLengthOfItsSchedule()
{
    const auto refusal = [](const char* setting) {
        const QTemporaryDir dir;
        const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
        (*Run::start(scenarioFrom(kTwoSites, {setting, "stop.steps=20"}), blankImages(),
                     {.folder = folder, .threads = 1}))
            ->wait();
        const auto longer = Run::start(scenarioFrom(kTwoSites, {setting, "stop.steps=40"}), blankImages(),
                                       {.folder = folder, .threads = 1, .resume = true});
        return longer ? QString() : QString::fromStdString(longer.error().str());
    };
    QVERIFY(refusal("training.schedule.kind=wsd").contains(QStringLiteral("ends at stop.steps")));
    QVERIFY(refusal("training.schedule.kind=constant").contains(QStringLiteral("ends at stop.steps")));  // It warms up.
    QCOMPARE(refusal("training.schedule.epochs=4"), QString());
}

void TestTrainingSettings::aScheduleThatWastesTheRunIsRefused()
{
    const auto refusal = [](const std::string& schedule) {  // The 200 steps are 16 epochs.
        const auto setup = prepareRun(scenarioFrom(kTwoSites, {"training.schedule=" + schedule}), blankImages(), 1);
        return setup ? QString() : QString::fromStdString(setup.error().str());
    };
    QVERIFY(refusal(R"({"kind": "cosine", "epochs": 2})").contains("is 0 after 2 of 16 epochs"));
    QVERIFY(refusal(R"({"kind": "step", "at_epochs": [2], "factor": 0})").contains("training.schedule.factor"));
    QVERIFY(refusal(R"({"warmup_epochs": 20})").contains("never ends"));
    QCOMPARE(refusal(R"({"kind": "cosine", "epochs": 15})"), QString());
    QCOMPARE(refusal(R"({"kind": "step", "at_epochs": [2]})"), QString());
    // This is the first part of a longer training, which can be resumed.
    QCOMPARE(refusal(R"({"kind": "cosine", "epochs": 100, "warmup_epochs": 20})"), QString());
}

QTEST_GUILESS_MAIN(TestTrainingSettings)

}  // namespace test_training_settings

#include "test_training_settings.moc"
