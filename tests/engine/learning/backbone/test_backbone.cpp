// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/backbone/pretrained.h"
#include "tests/support/pretrained_weights.h"
#include "tests/support/random_backbone.h"
#include "tests/support/run_files.h"

#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <memory>

namespace test_backbone {

using namespace gossip;
using namespace gossip::test;
namespace fs = std::filesystem;

namespace {

/// The same images as in make_backbone_golden.py.
std::vector<std::uint8_t> patternImage(const ImageShape& shape)
{
    std::vector<std::uint8_t> image;
    for (int c = 0; c < shape.channels; ++c) {
        for (int y = 0; y < shape.height; ++y) {
            for (int x = 0; x < shape.width; ++x) {
                image.push_back(std::uint8_t((x * y / 7 + 3 * x + 80 * c) % 256));
            }
        }
    }
    return image;
}

template <class T>
bool failsWith(const Result<T>& result, const std::string& words)
{
    return !result && result.error().str().find(words) != std::string::npos;
}

}  // namespace

class TestBackbone : public QObject {
    Q_OBJECT

    [[nodiscard]] std::string path(const char* name) const { return m_folder->filePath(name).toStdString(); }
    [[nodiscard]] std::vector<fs::path> cacheFiles() const
    {
        return {fs::directory_iterator(path("cache/gossiplab/features")), fs::directory_iterator()};
    }
    /// Returns 100 training and 100 test images of stripes, under a head that four workers train.
    [[nodiscard]] Scenario headScenario(std::vector<std::string> settings = {}) const
    {
        settings.insert(settings.begin(), "model.backbone=" + path("random.safetensors"));
        return scenarioFrom(
            R"({"dataset": {"id": "stripes", "train_limit": 100, "test_limit": 100}, "clock": "simulated",
            "workers": {"count": 4}, "protocol": {"probability": 0.5}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.1},
            "stop": {"steps": 800}})",
            settings);
    }
    /// Returns the number of times that the progress was reported, which is 0 if no feature had to be computed.
    static int addCountedFeatures(Dataset& dataset, const BackbonePtr& backbone)
    {
        int reports = 0;
        return addFeatures(dataset, backbone, [&](double) { return ++reports > 0; }) ? reports : -1;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    BackbonePtr m_backbone;
    Dataset m_images;

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_CACHE_HOME", path("cache").c_str());
        qputenv("XDG_DATA_HOME", path("data").c_str());
        qputenv("XDG_DATA_DIRS", path("system").c_str());
        const Result<BackbonePtr> loaded = loadBackbone(writeRandomBackbone(path("random.safetensors")));
        QVERIFY(loaded);
        m_backbone = *loaded;
        m_images = **datasets::load(headScenario().dataset);
    }

    void theNamesMayHaveTheSamePrefix()
    {
        const Result<BackbonePtr> wrapped = loadBackbone(writeRandomBackbone(path("wrapped"), 1, "_orig_mod."));
        QVERIFY(wrapped);
        QCOMPARE((*wrapped)->parameters, m_backbone->parameters);
    }

    void featuresMatchTimm()
    {
        if (pretrainedWeights().empty()) {
            QSKIP("The pretrained weights are missing; tests/run.sh downloads them.");
        }
        QVERIFY(installBackbone(*findPretrainedBackbone(kDefaultBackbone), pretrainedWeights()));
        const Result<BackbonePtr> backbone = loadBackbone(kDefaultBackbone);
        QVERIFY(backbone);
        for (const auto& golden : nlohmann::json::parse(std::ifstream(GOSSIP_TEST_DATA "/backbone_golden.json"))) {
            const ImageShape shape{golden["shape"][0], golden["shape"][1], golden["shape"][2]};
            const auto extractor = FeatureExtractor::compile(**backbone, shape);
            QVERIFY(extractor);
            QCOMPARE((*extractor)->featureCount(), 768);
            std::vector<float> features(768);
            (*extractor)->extract(patternImage(shape), features);
            double worst = 0.0;
            for (std::size_t i = 0; i < features.size(); i += 7) {
                worst = std::max(worst, std::abs(features[i] - golden["features"].at(i / 7).get<double>()));
            }
            qInfo("%d × %d: the largest difference is %.2g", shape.width, shape.height, worst);
            QVERIFY(worst < 1e-4);
        }
    }

    void unusableWeightsAreRefused()
    {
        QVERIFY(failsWith(loadBackbone(kDefaultBackbone), "models download resnet18"));
        fs::create_directories(path("data/gossiplab/models"));
        writeRandomBackbone(path("data/gossiplab/models/resnet18.safetensors"));
        QVERIFY(failsWith(loadBackbone(kDefaultBackbone), "damaged"));
        QVERIFY(failsWith(loadBackbone("resnet50"), "cannot read resnet50"));
        QCOMPARE(mkfifo(path("pipe").c_str(), 0600), 0);
        QVERIFY(failsWith(loadBackbone(path("pipe")), "cannot read"));

        // A deeper network must not be cut down to a ResNet-18 silently.
        std::ofstream(path("other"), std::ios::binary)
            << contentOf(path("random.safetensors")).replace("\"fc.weight\"", "\"layer3.2.\"").toStdString();
        QVERIFY(failsWith(loadBackbone(path("other")), "does not hold a ResNet-18"));
    }

    void inconsistentBackbonesAreRefused()
    {
        const std::size_t all = m_backbone->layers.size();
        for (const std::vector<std::size_t>& ends :
             std::vector<std::vector<std::size_t>>{{}, {0, all}, {all, all}, {all + 1, all}, {all - 1}}) {
            Backbone broken = *m_backbone;
            broken.stageEnds = ends;
            QVERIFY(!FeatureExtractor::compile(broken, m_images.shape));
        }
        Backbone truncated = *m_backbone;
        truncated.parameters.pop_back();
        QVERIFY(!FeatureExtractor::compile(truncated, m_images.shape));
        QVERIFY(!FeatureExtractor::compile(*m_backbone, {2, 32, 32}));
    }

    void featuresAreComputedOnce()
    {
        Dataset again = m_images;
        QVERIFY(addCountedFeatures(m_images, m_backbone) > 0);
        QCOMPARE(m_images.features->shape, (ImageShape{kRandomBackboneFeatures, 1, 1}));
        std::swap(again.train, again.test);
        QCOMPARE(addCountedFeatures(again, m_backbone), 0);
        QCOMPARE(again.features->train.values, m_images.features->test.values);

        QVERIFY(addCountedFeatures(again, *loadBackbone(writeRandomBackbone(path("other"), 2))) > 0);
        QVERIFY(again.features->train.values != m_images.features->test.values);
    }

    void damagedCacheFilesAreReplaced()
    {
        Dataset again = m_images;
        QVERIFY(addFeatures(m_images, m_backbone));
        const std::vector<fs::path> files = cacheFiles();
        fs::resize_file(files[0], 10);
        std::fstream(files[1], std::ios::in | std::ios::out | std::ios::binary) << "junk";
        QVERIFY(addCountedFeatures(again, m_backbone) > 0);
        QCOMPARE(again.features->train.values, m_images.features->train.values);
        QCOMPARE(again.features->test.values, m_images.features->test.values);
        QCOMPARE(addCountedFeatures(again, m_backbone), 0);

        fs::last_write_time(files[5], fs::file_time_type::clock::now() + std::chrono::hours(1));
        FeatureCache(*m_backbone, m_images.shape).trim(1);
        QCOMPARE(cacheFiles(), std::vector{files[5]});
    }

    void worksWithoutACacheFolder()
    {
        qputenv("XDG_CACHE_HOME", path("random.safetensors").c_str());
        QVERIFY(addFeatures(m_images, m_backbone));
    }

    void canceledWorkIsKept()
    {
        m_images = *stripes();
        QVERIFY(failsWith(addFeatures(m_images, m_backbone, [](double share) { return share == 0.0; }), "canceled"));
        QVERIFY(!m_images.features);
        QVERIFY(!cacheFiles().empty());
    }

    void settingsThatNeedPixelsAreRefused()
    {
        QCOMPARE(headScenario().model.id, std::string("softmax"));
        QCOMPARE(headScenario({"model.id=mlp"}).model.backbone, path("random.safetensors"));
        const auto parse = [](const char* setting) {
            return parseScenario(R"({"model": {"backbone": "resnet18"}})", {setting});
        };
        QVERIFY(failsWith(parse("model.id=compact-cnn"), "softmax, mlp"));
        QVERIFY(failsWith(parse("training.augment.flip=true"), "training.augment"));
        QVERIFY(failsWith(Run::start(headScenario(), stripes(), {}), "model.backbone"));

        m_images.train.values = {1.0F};
        QVERIFY(failsWith(addFeatures(m_images, m_backbone), "table"));
    }

    void headLearnsAlikeOnAnyNumberOfThreads()
    {
        // The features of a random backbone are weak, so the head needs all images.
        const Scenario scenario =
            headScenario({"dataset.train_limit=0", "training.learning_rate=0.05", "stop.steps=4000"});
        const Result<DatasetPtr> data = datasets::loadForTraining(scenario);
        QVERIFY(data);
        std::vector<double> losses;
        for (const int threads : {1, 2}) {
            RunOptions options;
            options.threads = threads;
            const auto run = Run::start(scenario, *data, options);
            QVERIFY(run);
            (*run)->wait();
            const Result<Evaluation> result = (*run)->evaluate({});
            QVERIFY2(result->accuracy > 0.6, std::to_string(result->accuracy).c_str());  // Guessing gives 0.25.
            losses.push_back(result->loss);
        }
        QCOMPARE(losses[0], losses[1]);
        QVERIFY(!(*datasets::withFeatures(*data, ModelSpec()))->features);
    }

    void resumingNoticesOtherWeights()
    {
        RunOptions options;
        options.folder = path("run");
        options.horizonS = 0.0;
        {
            const auto run = Run::start(headScenario(), *datasets::loadForTraining(headScenario()), options);
            QVERIFY(run);
            QVERIFY((*run)->runUntil(0.1));
        }
        writeRandomBackbone(path("random.safetensors"), 2);
        options.resume = true;
        QVERIFY(
            failsWith(Run::start(headScenario(), *datasets::loadForTraining(headScenario()), options), "(backbone: "));
    }
};

QTEST_GUILESS_MAIN(TestBackbone)

}  // namespace test_backbone

#include "test_backbone.moc"
