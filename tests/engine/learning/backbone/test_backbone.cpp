// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "datasets/inference/predictor.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/nn/net.h"
#include "tests/support/backbone_model.h"
#include "tests/support/pretrained_weights.h"
#include "tests/support/random_backbone.h"
#include "tests/support/run_files.h"

#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <thread>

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
        return {fs::directory_iterator(cacheLocation() / "features"), fs::directory_iterator()};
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
    /// Returns the features of the training images, and releases their files.
    [[nodiscard]] std::vector<std::int16_t> featuresBy(const Backbone& backbone) const
    {
        Dataset copy = m_images;
        std::vector<std::int16_t> values;
        if (addFeatures(copy, std::make_shared<Backbone>(backbone))) {
            for (const PatchFeatures& image : copy.features->train.patches) {
                values.insert(values.end(), image.values.begin(), image.values.end());
            }
        }
        return values;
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
        qputenv("LOCALAPPDATA", path("data").c_str());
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

    void nineBlocksGiveTheFirstFeaturesOfTwelve()
    {
        const ImageShape shape{3, 30, 44};
        const BackbonePtr shorter = *loadBackbone(path("random.safetensors"), {.blocks = 9});
        const PatchFeatures nine = FeatureExtractor(shorter, shape).extract(patternImage(shape));
        const PatchFeatures twelve = FeatureExtractor(m_backbone, shape).extract(patternImage(shape));
        QCOMPARE(3 * nine.values.size(), 2 * twelve.values.size());
        for (std::size_t i = 0; i < nine.values.size(); ++i) {
            QCOMPARE(nine.values[i], twelve.values[i / 128 * 192 + i % 128]);
        }
        // The cache must tell the settings apart.
        QCOMPARE(3 * featuresBy(*shorter).size(), 2 * featuresBy(*m_backbone).size());
        QVERIFY(featuresBy(**loadBackbone(path("random.safetensors"), {9, Precision::float32})) !=
                featuresBy(*shorter));
    }

    /// Features have a variance of 1. A sum that saturates, or a wrong offset, would cause an error of that order.
    void integersStayNearFloats()
    {
        std::vector<std::string> files{path("random.safetensors")};
        if (!pretrainedWeights().empty()) {
            files.push_back(pretrainedWeights());
        }
        for (const std::string& file : files) {
            // The last has more tokens than one band of the attention.
            for (const ImageShape& shape : {ImageShape{1, 4, 4}, ImageShape{1, 20, 60}, ImageShape{3, 154, 168}}) {
                const auto featuresWith = [&](Precision precision) {
                    return FeatureExtractor(*loadBackbone(file, {9, precision}), shape).extract(patternImage(shape));
                };
                const PatchFeatures rounded = featuresWith(Precision::int8);
                const PatchFeatures exact = featuresWith(Precision::float32);
                double squares = 0.0;
                for (std::size_t i = 0; i < exact.values.size(); ++i) {
                    squares += std::pow((rounded.values[i] - exact.values[i]) * double(PatchFeatures::kUnit), 2);
                }
                const double meanSquare = squares / double(exact.values.size());
                QVERIFY2(meanSquare < 0.02, qPrintable(QString::number(meanSquare)));
            }
        }
    }

    /// If the golden values must change, so must kFeatureFormat in feature_cache.cpp.
    void featuresMatchPyTorch()
    {
        if (pretrainedWeights().empty()) {
            QSKIP("The pretrained weights are missing; tests/run.sh --all downloads them.");
        }
        QVERIFY(installBackbone(*findPretrainedBackbone(kDefaultBackbone), pretrainedWeights()));
        const Result<BackbonePtr> backbone = loadBackbone(kDefaultBackbone, {.precision = Precision::float32});
        QVERIFY(backbone);
        for (const auto& golden : nlohmann::json::parse(std::ifstream(GOSSIP_TEST_DATA "/backbone_golden.json"))) {
            const ImageShape shape{golden["shape"][0], golden["shape"][1], golden["shape"][2]};
            const PatchFeatures features = FeatureExtractor(*backbone, shape).extract(patternImage(shape));
            QCOMPARE(features.values.size(), golden["count"].get<std::size_t>());
            double worst = 0.0;
            for (std::size_t i = 0; i < features.values.size(); i += 499) {
                worst = std::max(worst, std::abs(features.values[i] * double(PatchFeatures::kUnit) -
                                                 golden["features"].at(i / 499).get<double>()));
            }
            qInfo("%d × %d: the largest difference is %.2g", shape.width, shape.height, worst);
            QVERIFY(worst < 1e-3);
        }
    }

    void unusableWeightsAreRefused()
    {
        QVERIFY(failsWith(loadBackbone(kDefaultBackbone), "models download dinov2-small"));
        fs::create_directories(path("data/gossiplab/models"));
        writeRandomBackbone(path("data/gossiplab/models/dinov2-small.safetensors"));
        QVERIFY(failsWith(loadBackbone(kDefaultBackbone), "damaged"));
        QVERIFY(failsWith(loadBackbone("resnet50"), "cannot read resnet50"));
#ifdef __linux__
        QCOMPARE(mkfifo(path("pipe").c_str(), 0600), 0);
        QVERIFY(failsWith(loadBackbone(path("pipe")), "cannot read"));
#endif

        std::ofstream(path("other"), std::ios::binary)
            << contentOf(path("random.safetensors")).replace("11.mlp.fc2", "11.mlp.fc3").toStdString();
        QVERIFY(failsWith(loadBackbone(path("other")), "does not hold DINOv2-small"));
    }

    void inconsistentBackbonesAreRefused()
    {
        Backbone truncated = *m_backbone;
        truncated.parameters.pop_back();
        QVERIFY(m_backbone->isConsistent());
        QVERIFY(!truncated.isConsistent());
        QVERIFY(!checkBackboneImages({2, 32, 32}));
        QVERIFY(!checkBackboneImages({3, 600, 600}));
    }

    void featuresAreComputedOnce()
    {
        const auto first = featuresBy(*m_backbone);
        Backbone other = **loadBackbone(writeRandomBackbone(path("other"), 2));
        QVERIFY(featuresBy(other) != first);
        other.checksum = m_backbone->checksum;  // Only the cache can now give the first features.
        QVERIFY(featuresBy(other) == first);
    }

    void cachedFeaturesOutliveTheProgramVersion()
    {
        const std::vector<std::uint8_t> image(16 * 16, 'x');
        (void)FeatureCache(m_backbone, {1, 16, 16}).featuresOf(image);
        const std::string key =
            "features-1 " + m_backbone->checksum + " 16 16 12 int8\n" + std::string(image.size(), 'x');
        QCOMPARE(cacheFiles().at(0).filename().string(), weightsChecksum(key));
    }

    void threadsThatShareAnExtractorGetTheSameBytes()
    {
        const ImageShape shape{3, 40, 56};
        const FeatureExtractor shared(m_backbone, shape);
        std::array<PatchFeatures, 4> results;
        {
            std::vector<std::jthread> threads;
            for (PatchFeatures& result : results) {
                threads.emplace_back([&] { result = shared.extract(patternImage(shape)); });
            }
        }
        const PatchFeatures alone = FeatureExtractor(m_backbone, shape).extract(patternImage(shape));
        for (const PatchFeatures& result : results) {
            QVERIFY(std::ranges::equal(result.values, alone.values));
        }
    }

    /// The heat map's row is checked on "good or not" alone, and the other rows on the whole loss.
    void theHeadsGradientIsThatOfItsLoss()
    {
        QVERIFY(addFeatures(m_images, m_backbone));
        const Dataset& features = *m_images.features;
        const data::Standardization scaling = data::computeStandardization(features.train, features.shape);
        const std::array samples{5U, 9U};
        for (const auto& [classes, goodUnit, row] : {std::array{2, 2, 1}, {3, 2, 0}, {3, 0, 2}}) {
            const auto net =
                *nn::Net::compile({.layers = {{.kind = LayerKind::patchHead, .units = classes, .goodUnit = goodUnit}},
                                   .input = features.shape,
                                   .batch = 2,
                                   .labelSmoothing = 0.1});
            nn::ExecutionSlot slot(net);
            slot.setPatches(features.train, samples, scaling);
            FlatArray x(net->parameterCount());
            FlatArray gradient(x.size());
            std::ranges::generate(x, [i = 0.0F]() mutable { return 0.1F * std::sin(++i); });
            for (const std::size_t i :
                 {std::size_t(row * kRandomBackboneFeatures + 7), net->parameters()[1].offset + std::size_t(row)}) {
                const auto lossAfter = [&](float step) {
                    x[i] += step;
                    return slot.gradient(x, gradient, std::array<std::uint16_t, 2>{0, 1}, {});
                };
                const float above = lossAfter(0.01F);
                const float slope = (above - lossAfter(-0.02F)) / 0.02F;
                lossAfter(0.01F);
                QVERIFY(std::abs(gradient[i] - slope) < 0.01F * std::abs(slope));
            }
        }
    }

    void damagedCacheFilesAreReplaced()
    {
        m_images.test = {};
        const auto first = featuresBy(*m_backbone);
        const std::vector<fs::path> files = cacheFiles();
        fs::resize_file(files[0], 10);
        std::fstream(files[1], std::ios::in | std::ios::out | std::ios::binary).seekp(2000) << "junk";
        QVERIFY(featuresBy(*m_backbone) == first);

        fs::last_write_time(files[5], fs::file_time_type::clock::now() + std::chrono::hours(1));
        FeatureCache(m_backbone, m_images.shape).trim(0, fs::file_size(files[5]));
        QCOMPARE(cacheFiles(), std::vector{files[5]});
    }

    void aPredictorLeavesFeaturesInTheCacheThatItIsGiven()
    {
        const ImageShape shape{1, 16, 16};
        const std::vector<std::uint8_t> image = patternImage(shape);
        std::ofstream(path("new.pgm"), std::ios::binary) << "P5\n16 16\n255\n"
                                                         << std::string(image.begin(), image.end());
        const ModelFilePtr model =
            *ModelFile::compile(modelWithBackbone(path("random.safetensors"), shape, m_backbone->spec));
        const auto logitsWith = [&](const FeatureCache* features) {
            datasets::Predictor predictor(model, model->inspection(), features);
            predictor.add(path("new.pgm"));
            std::vector<float> logits;
            predictor.run([&logits](const std::vector<datasets::SamplePrediction>& newest, std::size_t) {
                logits = newest.front().answer.logits;
                return true;
            });
            return logits;
        };
        const FeatureCache cache(m_backbone, shape);
        const std::vector<float> uncached = logitsWith(nullptr);
        QVERIFY(cacheFiles().empty());
        QCOMPARE(logitsWith(&cache), uncached);
        QCOMPARE(cacheFiles().size(), std::size_t(1));
    }

    void worksWithoutACacheFolder()
    {
        qputenv("XDG_CACHE_HOME", path("random.safetensors").c_str());
        qputenv("LOCALAPPDATA", path("random.safetensors").c_str());
        QVERIFY(addFeatures(m_images, m_backbone));
    }

    void canceledWorkIsKept()
    {
        m_images = *stripes();
        QVERIFY(failsWith(addFeatures(m_images, m_backbone, [](double share) { return share < 0.1; }), "canceled"));
        QVERIFY(!m_images.features);
        QVERIFY(!cacheFiles().empty());
    }

    void settingsThatNeedPixelsAreRefused()
    {
        QCOMPARE(headScenario().model.id, std::string("patch-head"));
        const auto parse = [](const char* setting) {
            return parseScenario(R"({"model": {"backbone": "dinov2-small"}})", {setting});
        };
        QVERIFY(failsWith(parse("model.id=compact-cnn"), "patch-head"));
        QVERIFY(failsWith(parse("training.augment.flip=true"), "training.augment"));
        QVERIFY(failsWith(Run::start(headScenario(), stripes(), {}), "model.backbone"));

        m_images.train.values = {1.0F};
        QVERIFY(failsWith(addFeatures(m_images, m_backbone), "table"));
    }

    void headLearnsAlikeOnAnyNumberOfThreads()
    {
        // The features of a random backbone are weak, so the head needs more images.
        const Scenario scenario =
            headScenario({"dataset.train_limit=300", "training.learning_rate=0.05", "stop.steps=4000"});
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
