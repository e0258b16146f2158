// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "engine/core/vector_ops.h"
#include "engine/run/run_setup.h"
#include "engine/run/workers/lost_weight_ledger.h"
#include "tests/support/group_rig.h"

#include <QTest>

#include <cmath>
#include <cstring>

namespace test_allreduce_pooled {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr int kWorkers = 4;
constexpr int kBatch = 8;
constexpr int kSteps = 20;
constexpr int kImages = 160;  // Each worker has 40 images and trains for exactly four epochs.

struct TrainingRig {
    explicit TrainingRig(const RunSetup& setup)
        : serial({setup.effective, setup.work, listener, ledger}),
          group(serial.group()),
          slot(setup.net),
          net(*setup.net)
    {}

    FlatArray parametersOf(int worker)
    {
        FlatArray flat;
        group.copyParameters(worker, flat);
        return flat;
    }

    Listener listener;
    LostWeightLedger ledger;
    SerialScheduler serial;
    WorkerGroup& group;
    nn::ExecutionSlot slot;
    const nn::Net& net;
};

Scenario scenarioOf(const char* protocol, const std::vector<std::string>& settings)
{
    const std::string text = "{\"schema_version\": 1, \"dataset\": {\"id\": \"stripes\"}, \"model\": {\"id\": "
                             "\"lenet5\"}, \"workers\": {\"count\": 4}, "
                             "\"training\": {\"batch\": 8, \"learning_rate\": 0.05, \"momentum\": 0.9, \"nesterov\": "
                             "true, \"weight_decay\": 0.001, \"clip_norm\": 0}, \"protocol\": {\"id\": \"";
    return *parseScenario(text + protocol + "\"}}", settings);
}

std::shared_ptr<Dataset> stripes()
{
    DatasetSpec spec;
    spec.id = "stripes";
    auto set = std::make_shared<Dataset>(**datasets::load(spec));
    set->train.labels.resize(kImages);
    set->train.pixels.resize(kImages * set->shape.size());
    return set;
}

/// Arranges the images that the workers of \p setup draw, so that a single worker draws the same ones in each step.
std::shared_ptr<Dataset> asPooledDraws(const Dataset& set, const RunSetup& setup)
{
    const std::size_t size = set.shape.size();
    constexpr auto kDrawn = std::size_t(kSteps * kWorkers * kBatch);
    std::vector<std::uint32_t> all(kDrawn);
    for (std::size_t i = 0; i < kDrawn; ++i) {
        all[i] = std::uint32_t(i);
    }
    std::vector<std::uint32_t> places(kDrawn);
    data::BatchSampler(all, setup.scenario.seed, 0).next(places);
    auto pooled = std::make_shared<Dataset>(set);
    pooled->train.labels.resize(kDrawn);
    pooled->train.pixels.resize(kDrawn * size);
    for (std::size_t worker = 0; worker < kWorkers; ++worker) {
        data::BatchSampler order(setup.data->parts[worker], setup.scenario.seed, std::uint32_t(worker));
        for (std::size_t step = 0; step < kSteps; ++step) {
            std::vector<std::uint32_t> drawn(kBatch);
            order.next(drawn);
            for (std::size_t i = 0; i < kBatch; ++i) {
                const std::size_t place = places[(step * kWorkers + worker) * kBatch + i];
                pooled->train.labels[place] = set.train.labels[drawn[i]];
                std::memcpy(&pooled->train.pixels[place * size], &set.train.pixels[drawn[i] * size], size);
            }
        }
    }
    return pooled;
}

}  // namespace

/// Tests that all-reduce with M workers and batch size b equals one worker with batch size M·b on the same samples.
class TestAllreducePooled : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void allReduceEqualsCentralizedTraining_data();
    void allReduceEqualsCentralizedTraining();
};

void TestAllreducePooled::allReduceEqualsCentralizedTraining_data()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<QString>("training");
    QTest::newRow("all-reduce") << "allreduce"
                                << "clip_norm=0";
    QTest::newRow("clipping") << "allreduce"
                              << "clip_norm=0.2";
    QTest::newRow("AdamW") << "allreduce"
                           << "nesterov=false momentum=0 optimizer=adamw learning_rate=0.0003 clip_norm=0.2";
    QTest::newRow("gossip-pga, an average in every step") << "gossip-pga"
                                                          << "clip_norm=0";
}

void TestAllreducePooled::allReduceEqualsCentralizedTraining()
{
    QFETCH(QString, id);
    QFETCH(QString, training);
    std::vector<std::string> settings;
    for (const QString& each : training.split(' ')) {
        settings.push_back("training." + each.toStdString());
    }
    const std::shared_ptr<Dataset> set = stripes();
    Scenario together = scenarioOf(qPrintable(id), settings);
    if (id == "gossip-pga") {
        together.protocol.parameters["period"] = 1.0;
    }
    const Result<RunSetup> many = prepareRun(together, set, 1);
    QVERIFY(many);
    Scenario scenario = scenarioOf("pooled", settings);
    scenario.protocol.parameters["batch_multiple"] = kWorkers;
    const Result<RunSetup> one = prepareRun(scenario, asPooledDraws(*set, *many), 1);
    QVERIFY(one);
    QCOMPARE(one->effective.workers.count, 1);
    QCOMPARE(one->effective.training.batch, kWorkers * kBatch);

    TrainingRig workers(*many);
    TrainingRig pooled(*one);
    const FlatArray start = pooled.parametersOf(0);
    for (int step = 0; step < kSteps; ++step) {
        workers.serial.round(&workers.slot);
        pooled.serial.round(&pooled.slot);
    }
    QCOMPARE(workers.group.stepsDone(), std::uint64_t(kSteps * kWorkers));
    const FlatArray expected = pooled.parametersOf(0);
    QVERIFY(std::sqrt(squaredDistance(start, expected)) > 0.1);  // it did learn
    for (int worker = 0; worker < kWorkers; ++worker) {
        const FlatArray found = workers.parametersOf(worker);
        double largest = 0.0;
        for (std::size_t i = 0; i < found.size(); ++i) {
            largest = std::max(largest, double(std::abs(found[i] - expected[i])));
        }
        QVERIFY2(largest < 1e-4, qPrintable(QString::number(largest)));
    }
}

QTEST_GUILESS_MAIN(TestAllreducePooled)

}  // namespace test_allreduce_pooled

#include "test_allreduce_pooled.moc"
