// SPDX-License-Identifier: GPL-3.0-or-later
// Tests model files with a backbone: complete ones, and those that hold only the head.
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_metadata.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/learning/nn/weights.h"
#include "tests/support/backbone_model.h"
#include "tests/support/programs.h"

#include <QTemporaryDir>
#include <QtTest>
#include <onnx/onnx_pb.h>

#include <sys/stat.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <limits>

namespace test_backbone_file {

using namespace gossip;

namespace {

const ImageShape kImages{3, 20, 30};

std::string contentOf(const std::string& path)
{
    return test::contentOf(QString::fromStdString(path)).toStdString();
}

/// Returns why a model file cannot be read, or an empty string if it can.
QString refusalOf(const std::string& path)
{
    const auto model = ModelFile::read(path);
    return model ? QString() : QString::fromStdString(model.error().str());
}

}  // namespace

class TestBackboneFile : public QObject {
    Q_OBJECT

    [[nodiscard]] std::string path(const char* name) const { return m_folder->filePath(name).toStdString(); }

    std::unique_ptr<QTemporaryDir> m_folder;
    TrainedModel m_model;

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_model = test::modelWithBackbone(test::writeRandomBackbone(path("net.safetensors")), kImages);
        QVERIFY(writeModel(m_model, path("model.onnx")));
    }

    void aCompleteFileNeedsNoBackboneOnThisPc()
    {
        QVERIFY(std::filesystem::remove(path("net.safetensors")));
        QVERIFY(ModelFile::convert(path("model.onnx"), path("model.onnx")));
        const Result<TrainedModel> back = fromOnnx(contentOf(path("model.onnx")), "model.onnx");
        QVERIFY(back);
        QVERIFY(back->patches()->backbone->positions(kImages) == m_model.patches()->backbone->positions(kImages));
        QCOMPARE(back->patches()->backbone->checksum, m_model.patches()->backbone->checksum);

        const ModelFilePtr model = *ModelFile::read(path("model.onnx"));
        QVERIFY(model->shape() == kImages);
        QVERIFY(!model->isTabular());
        const LabeledSamples images = test::randomImages(kImages, 3);
        for (std::size_t i = 0; i < images.count(); ++i) {
            const auto logits = test::logitsOf(m_model, std::span(images.pixels).subspan(i * kImages.size()));
            const std::vector<float> probabilities = model->predict(images, i).probabilities;
            QVERIFY(std::abs(std::log(double(probabilities[0] / probabilities[1])) - (logits[0] - logits[1])) < 1e-4);
        }
    }

    void aGaussianIsPartOfTheFileAndCannotBeLeftBehind()
    {
        const LabeledSamples image = test::randomImages(kImages, 1);
        const std::vector<double> plain = test::logitsOf(m_model, image.pixels);
        test::addRandomGaussian(m_model);
        const std::vector<double> logits = test::logitsOf(m_model, image.pixels);
        QVERIFY(std::abs(logits[0] - plain[0]) > 0.1);
        QVERIFY(writeModel(m_model, path("model.onnx")));
        const std::vector<float> found = (*ModelFile::read(path("model.onnx")))->predict(image, 0).logits;
        QVERIFY(std::abs(double(found[0] - found[1]) - (logits[0] - logits[1])) < 1e-4);

        QVERIFY(!ModelFile::convert(path("model.onnx"), path("head.safetensors")));
        std::get<data::PatchGaussian>(m_model.patches()->features).whitening.pop_back();
        QVERIFY(!toOnnx(m_model));
    }

    void theBackboneRunsAsItDidInTraining()
    {
        const BackboneSpec spec{9, Precision::int8};
        TrainedModel model = test::modelWithBackbone(path("net.safetensors"), kImages, spec);
        test::addRandomGaussian(model);
        const LabeledSamples image = test::randomImages(kImages, 1);
        const std::vector<double> logits = test::logitsOf(model, image.pixels);
        for (const std::string& source : {std::string(), path("net.safetensors")}) {
            model.patches()->backboneSource = source;
            QVERIFY(writeModel(model, path("nine.onnx")));
            const ModelFilePtr read = *ModelFile::read(path("nine.onnx"));
            QVERIFY(read->description().patches()->backbone->spec == spec);
            const std::vector<float> found = read->predict(image, 0).logits;
            QVERIFY(std::abs(double(found[0] - found[1]) - (logits[0] - logits[1])) < 1e-4);
            removeModel(path("nine.onnx"));
        }
    }

    void anExportHasOnlyThePrototypesOfItsSite()
    {
        test::addRandomGaussian(m_model, 7);
        const data::PatchGaussian nagoya = *m_model.gaussian();
        m_model.patches()->features = m_model.networkScaling();
        test::addRandomGaussian(m_model, 3);
        m_model.goodClass = "good";
        m_model.calibration = {.site = "Osaka"};
        m_model.addSite({"Osaka"}, *m_model.gaussian());
        m_model.addSite({"Nagoya"}, nagoya);
        std::ofstream(path("both.onnx"), std::ios::binary) << *toOnnx(m_model);
        const auto holds = [this](const char* file, const data::PatchGaussian& gaussian) {
            const std::vector<float>& last = gaussian.prototypes.back();
            return contentOf(path(file))
                .contains(std::string_view(reinterpret_cast<const char*>(last.data()), sizeof(float) * last.size()));
        };
        QVERIFY(holds("both.onnx", nagoya));

        QVERIFY(ModelFile::convert(path("both.onnx"), path("osaka.onnx"), {}, "Osaka"));
        QVERIFY(ModelFile::convert(path("both.onnx"), path("nagoya.onnx"), {}, "Nagoya"));
        QCOMPARE(readModel(path("osaka.onnx"))->gaussian()->prototypes, m_model.gaussian()->prototypes);
        QCOMPARE(readModel(path("nagoya.onnx"))->gaussian()->prototypes, nagoya.prototypes);
        QVERIFY(!holds("osaka.onnx", nagoya));
        QVERIFY(!holds("nagoya.onnx", *m_model.gaussian()));
        QVERIFY(contentOf(path("osaka.onnx.json")).contains("holds averages"));
        QCOMPARE(ModelFile::read(path("osaka.onnx"), "Nagoya").error().str(),
                 "This model knows only the good parts of Osaka. Export it for the other site instead.");
    }

    void countsThatDoNotFitThePrototypesAreRefused()
    {
        test::addRandomGaussian(m_model, 2);
        m_model.patches()->backboneSource = path("net.safetensors");
        Metadata metadata = metadataOf(m_model);
        QCOMPARE(metadata["prototypes"], "[[0,2,2]]");
        const auto refusedEntry = [&](const char* counts) {
            metadata["prototypes"] = counts;
            TrainedModel read;
            return applyMetadata(metadata, read, {{}, m_model.gaussian()->whitening, std::vector(256, 1.0F)});
        };
        QCOMPARE(refusedEntry("[[0,2,2]]"), "");
        for (const char* counts : {"[]", "[[0,2,1]]", "[[0,2,3]]", "[[2,2]]", "[[0,2,2],[]]", "[[0,-2,6]]",
                                   "[[288230376151711744,2,2]]", "7"}) {
            QCOMPARE(refusedEntry(counts), "prototypes");
        }
    }

    void brightnessIsJudgedByPixelsAndNotByFeatures()
    {
        const ModelFilePtr model = *ModelFile::read(path("model.onnx"));
        QCOMPARE(model->mean(), (std::vector{90.0F, 100.0F, 110.0F}));
        QCOMPARE(model->deviation(), std::vector(3, 10.0F));
        QVERIFY(writeModel(m_model, path("fixed.onnx"), kFixedSizeOptions));
        const auto description = nlohmann::json::parse(contentOf(path("fixed.onnx.json")));
        QVERIFY(description["preprocessing"]["brightness"] == nlohmann::json({{"mean", 100.0}, {"deviation", 10.0}}));
        QVERIFY(description["backbone"]["name"] == "net.safetensors");
    }

    void aBackboneOfTheUserIsNotGivenTheLicenseOfDinoV2()
    {
        QVERIFY(!std::filesystem::exists(path("model.onnx.license.txt")));
        QVERIFY(contentOf(path("model.onnx")).find("Apache") == std::string::npos);
    }

    void safetensorsHoldTheHeadAndNameTheBackbone()
    {
        QVERIFY(ModelFile::convert(path("model.onnx"), path("head.safetensors")));
        const auto stored = nn::parseSafetensors(contentOf(path("head.safetensors")), "head");
        QVERIFY(stored);
        QVERIFY(stored->tensors.size() == 2);
        QVERIFY(nlohmann::json::parse(stored->metadata.at("backbone")) ==
                nlohmann::json({{"name", "net.safetensors"},
                                {"checksum", m_model.patches()->backbone->checksum},
                                {"blocks", 12},
                                {"precision", "float32"}}));
    }

    void aHeadFindsItsBackboneAndIsExportedWithIt()
    {
        m_model.patches()->backboneSource = path("net.safetensors");
        QVERIFY(writeModel(m_model, path("head.onnx")));
        QVERIFY(10 * contentOf(path("head.onnx")).size() < contentOf(path("model.onnx")).size());
        QVERIFY(!std::filesystem::exists(path("head.onnx.json")));
        QVERIFY(!std::filesystem::exists(path("head.onnx.py")));
        QCOMPARE(refusalOf(path("head.onnx")), QString());
        QVERIFY(ModelFile::convert(path("head.onnx"), path("whole.onnx")));
        QVERIFY(contentOf(path("whole.onnx")) == contentOf(path("model.onnx")));

        test::writeRandomBackbone(path("net.safetensors"), 2);
        QVERIFY(refusalOf(path("head.onnx")).contains("a different version of the backbone"));
        QVERIFY(std::filesystem::remove(path("net.safetensors")));
        QVERIFY(refusalOf(path("head.onnx")).contains("holds only the head"));
        QVERIFY(!ModelFile::convert(path("head.onnx"), path("none.onnx")));
    }

    void aHeadOpensNoSpecialFiles()
    {
#ifdef __linux__
        QCOMPARE(::mkfifo(path("pipe").c_str(), 0600), 0);
        for (const std::string& source : std::vector<std::string>{path("pipe"), "/dev/zero", "/proc/self/maps", "/"}) {
            m_model.patches()->backboneSource = source;
            QVERIFY(writeModel(m_model, path("head.onnx")));
            QVERIFY2(refusalOf(path("head.onnx")).contains("cannot read"), source.c_str());
        }
#else
        QSKIP("This needs mkfifo().");
#endif
    }

    void aHeadMustFitItsBackbone()
    {
        m_model.patches()->backboneSource = path("net.safetensors");
        m_model.network.input.channels = 2;
        m_model.network.dims = {{3, 2, 1, 1}, {3}};
        m_model.network.parameters.resize(9);
        m_model.setNetworkScaling({{1.0F, 1.0F}, {1.0F, 1.0F}});
        QVERIFY(writeModel(m_model, path("head.onnx")));
        QVERIFY(!ModelFile::read(path("head.onnx")));
    }

    void aBackboneWithoutItsHeadIsRefused()
    {
        onnx::ModelProto change;
        change.add_metadata_props()->set_key("layers");
        change.mutable_metadata_props(0)->set_value(R"([{"kind": "linear", "units": 3}])");
        const std::string bytes = contentOf(path("model.onnx")) + change.SerializeAsString();
        QVERIFY(!fromOnnx(bytes + checksumTrailer(bytes), "other.onnx"));
    }

    void weightsThatAreNotFiniteAreRefused()
    {
        Backbone damaged = *m_model.patches()->backbone;
        damaged.parameters.front() = std::numeric_limits<float>::infinity();
        m_model.patches()->backbone = std::make_shared<Backbone>(damaged);
        QVERIFY(writeModel(m_model, path("model.onnx")));
        QVERIFY(!ModelFile::read(path("model.onnx")));
    }

    void hostileMetadataAreRefused_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("from");  // If it is empty, the whole value is replaced.
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("blamed");
        const auto row = [](const char* key, const char* from, const QString& to, const char* blamed) {
            QTest::addRow("%s: %s", key, qPrintable(to.left(40)))
                << QString(key) << QString(from) << to << QString(blamed);
        };
        row("backbone", "", "[]", "backbone");
        row("backbone", "net.", "\\u001b[2J", "backbone");
        row("backbone_source", "", "\x1b[2J", "backbone_source");
        row("layers", "\"good_unit\":1", "\"good_unit\":4", "parameters");
        row("input", "[192,5,8]", "[192,8,5]", "parameters");
        row("sites", "", "[1]", "sites");
        row("pixel_statistics", "", R"({"mean": [1], "deviation": [1]})", "pixel_statistics");
        row("pixel_statistics", "[10.0,", "[0,", "pixel_statistics");
        row("input", "[3,20,30]", "[1,20,30]", "pixel_statistics");
        row("input", "[3,20,30]", "[3,-2147483648,1]", "input");
        for (const char* shape : {"[3,0,30]", "[3,2147483647,2]", "[3,4000,4000]"}) {
            row("input", "[3,20,30]", shape, "parameters");
        }
        row("input", "\"table\":false", "\"table\":true", "input");
    }

    void hostileMetadataAreRefused()
    {
        QFETCH(QString, key);
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, blamed);
        QString value = QString::fromStdString(metadataOf(m_model)[key.toStdString()]);
        QVERIFY(value.contains(from));
        onnx::ModelProto change;  // Appended entries replace earlier ones.
        onnx::StringStringEntryProto& entry = *change.add_metadata_props();
        entry.set_key(key.toStdString());
        entry.set_value((from.isEmpty() ? to : value.replace(from, to)).toStdString());
        const std::string bytes = contentOf(path("model.onnx")) + change.SerializeAsString();
        std::ofstream(path("model.onnx"), std::ios::binary) << bytes << checksumTrailer(bytes);
        const QString refusal = refusalOf(path("model.onnx"));
        QVERIFY2(refusal.contains("(" + blamed + ")"), qPrintable(refusal));
    }
};

QTEST_GUILESS_MAIN(TestBackboneFile)

}  // namespace test_backbone_file

#include "test_backbone_file.moc"
