// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/remote/session/command_log.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/run_files.h"
#include "tests/datasets/support/tables.h"
#include "tests/engine/learning/nn/safetensors_file.h"
#include "tests/support/random_backbone.h"
#include "tests/support/run_files.h"

#include <filesystem>
#include <fstream>

namespace test_initial_model {

using namespace gossip;
using namespace gossip::test;

namespace {

using Settings = std::vector<std::string>;

const char* const kScenario = R"({"dataset": {"id": "stripes"}, "model": {"id": "mlp"}, "clock": "simulated",
    "workers": {"count": 4}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.02}, "stop": {"steps": 200},
    "evaluation": {"samples": 0}})";

template <class T>
QString refusalOf(const Result<T>& result)
{
    return QString::fromStdString(result ? "accepted" : result.error().str());
}

#define VERIFY_REFUSED(result, words)                                                                                  \
    do {                                                                                                               \
        const QString refusal = refusalOf(result);                                                                     \
        QVERIFY2(refusal.contains(words), qPrintable(refusal));                                                        \
    } while (false)

DatasetPtr changed(const DatasetPtr& dataset, const std::function<void(Dataset&)>& change)
{
    auto copy = std::make_shared<Dataset>(*dataset);
    change(*copy);
    return copy;
}

/// Returns the stripes with darker training images, which have another mean and deviation.
DatasetPtr darker()
{
    return changed(stripes(), [](Dataset& data) {
        for (std::uint8_t& pixel : data.train.pixels) {
            pixel /= 3;
        }
    });
}

DatasetPtr tableOf(const QByteArray& csv)
{
    Dataset data = trainingSetFromTable(csv);
    data.classNames = {"bad", "good"};
    data.test = data.train;
    return std::make_shared<const Dataset>(std::move(data));
}

}  // namespace

/// Tests `model.init`.
class TestInitialModel : public QObject {
    Q_OBJECT

    [[nodiscard]] std::string path(const std::string& name) const { return m_dir.path().toStdString() + "/" + name; }

    /// Trains into the folder \p name, and returns the last metrics with the scores of the model that is exported.
    MetricsRow train(const std::string& name, const DatasetPtr& data, const Settings& settings = {},
                     bool resume = false)
    {
        const auto run =
            Run::start(scenarioFrom(kScenario, settings), data, {.folder = path(name), .threads = 1, .resume = resume});
        if (!run) {
            qFatal("%s", run.error().str().c_str());
        }
        const Summary& summary = (*run)->wait();
        MetricsRow last = summary.final.metrics;
        last.testAccuracy = summary.evaluation->accuracy;
        last.testLoss = summary.evaluation->loss;
        return last;
    }

    /// Starts a run from \p init, and returns its model as it is before the first step.
    Result<ModelFilePtr> modelAtStart(const std::string& init, const DatasetPtr& data, Settings settings = {})
    {
        settings.push_back("model.init=" + path(init));
        const auto run =
            Run::start(scenarioFrom(kScenario, settings), data, {.folder = {}, .threads = 1, .horizonS = 0.0});
        GOSSIP_TRY(run);
        (*run)->runUntil(0.0);
        const std::string exported = path(init + ".start.onnx");
        GOSSIP_TRY((*run)->exportModel(exported, {}));
        return ModelFile::read(exported);
    }

    [[nodiscard]] ModelFilePtr modelOf(const std::string& run) const
    {
        return *ModelFile::read(path(run + "/model.onnx"));
    }

    QTemporaryDir m_dir;
    MetricsRow m_earlier;

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_CACHE_HOME", m_dir.path().toLocal8Bit());
        m_earlier = train("earlier", stripes(), {"stop.steps=2000"});
        QVERIFY(*m_earlier.testAccuracy > 0.5);  // Chance is 0.25.
        QVERIFY(ModelFile::convert(path("earlier/model.onnx"), path("earlier.safetensors")));
    }

    void startsWhereTheEarlierRunEnded_data()
    {
        QTest::addColumn<std::string>("protocol");
        QTest::addColumn<std::string>("init");
        const std::array sources{"earlier", "earlier/model.onnx", "earlier.safetensors"};
        std::size_t count = 0;
        for (const ProtocolInfo& protocol : protocols()) {
            QTest::newRow(protocol.id.c_str()) << protocol.id << std::string(sources[count++ % sources.size()]);
        }
    }
    void startsWhereTheEarlierRunEnded()
    {
        QFETCH(std::string, protocol);
        QFETCH(std::string, init);
        // With a vanishing learning rate, the model stays the same unless some worker or server starts from another.
        const MetricsRow last =
            train(protocol, darker(),
                  {"protocol.id=" + protocol, "model.init=" + path(init), "training.learning_rate=1e-9", "seed=7",
                   R"(faults=[{"at_s": 0.05, "kind": "crash", "workers": [1], "for_s": 0.05}])", "stop={}",
                   "stop.seconds=0.4"});
        const MetricsRow first = readRunFolder(path(protocol))->records.front().metrics;
        QCOMPARE(first.steps, std::uint64_t{0});
        QVERIFY(std::abs(*first.testAccuracy - *m_earlier.testAccuracy) < 1e-6);
        QVERIFY(std::abs(*first.testLoss - *m_earlier.testLoss) < 1e-4);
        QVERIFY(std::abs(*last.testLoss - *m_earlier.testLoss) < 1e-3);
    }

    void aGivenScalingWins()
    {
        QCOMPARE((*modelAtStart("earlier", darker()))->mean(), modelOf("earlier")->mean());
        QCOMPARE((*modelAtStart("earlier", darker(), {"dataset.scaling=[[9, 3]]"}))->mean(), std::vector{9.0F});
    }

    void classesAreMatchedByName()
    {
        const DatasetPtr more = changed(stripes(), [](Dataset& data) {
            std::ranges::reverse(data.classNames);
            data.classNames.insert(data.classNames.begin() + 1, "new");
        });
        const ModelFilePtr before = modelOf("earlier");
        const ModelFilePtr after = *modelAtStart("earlier", more);
        for (std::size_t i = 0; i < 100; ++i) {
            QCOMPARE(after->classNames()[std::size_t(after->predict(more->test, i).label)],
                     before->classNames()[std::size_t(before->predict(more->test, i).label)]);
        }
    }

    void lostClassesAreNamed()
    {
        const DatasetPtr renamed = changed(stripes(), [](Dataset& data) { data.classNames[2] = "renamed"; });
        train("renamed", renamed, {"model.init=" + path("earlier")});
        const Summary summary = *readRunFolder(path("renamed"))->summary;
        QVERIFY(summary.hasWarning(RunWarning::droppedClasses));
        QCOMPARE(summary.droppedClasses, std::vector{stripes()->classNames[2]});
    }

    void seenTestImagesAreCountedOverGenerations()
    {
        constexpr std::size_t kSeen = 7;
        const DatasetPtr first =
            changed(stripes(), [](Dataset& data) { data.train.origins.resize(data.train.count()); });
        const DatasetPtr second =
            changed(darker(), [](Dataset& data) { data.train.origins.resize(data.train.count()); });
        const DatasetPtr leaky = changed(second, [&first](Dataset& data) {
            std::copy_n(first->train.pixels.begin(), kSeen * data.shape.size(), data.test.pixels.begin());
        });
        train("first", first, {"stop.steps=2000"});
        train("second", second, {"model.init=" + path("first")});
        QVERIFY(readRunFolder(path("second"))->summary->warnings.empty());

        QVERIFY(ModelFile::convert(path("second/model.onnx"), path("second.safetensors")));
        const std::string init = "model.init=" + path("second.safetensors");
        train("third", leaky, {init, "stop.steps=100"});
        train("third", leaky, {init}, true);
        const Summary summary = *readRunFolder(path("third"))->summary;
        QCOMPARE(summary.warnings, std::vector{RunWarning::seenTestImages});
        QCOMPARE(summary.seenTestImages, kSeen);
    }

    void aForeignLastLayerIsKeptOnlyForAsManyClasses()
    {
        const auto probabilities = [&](const std::vector<float>& bias) {
            const auto rows = int(bias.size());
            std::ofstream(path("foreign.safetensors")) << safetensorsFile(
                {{"1.weight", {{rows, 144}, std::vector<float>(bias.size() * 144)}}, {"1.bias", {{rows}, bias}}});
            return (*modelAtStart("foreign.safetensors", stripes(), {"model.id=softmax"}))
                ->predict(stripes()->test, 0)
                .probabilities;
        };
        QCOMPARE(probabilities({0, 0, std::log(5.0F), 0})[2], 0.625F);
        QCOMPARE(probabilities({0, 0, 9, 0, 0}), std::vector(4, 0.25F));
    }

    void otherLayersAndInputsAreRefused()
    {
        VERIFY_REFUSED(modelAtStart("nothing.onnx", stripes()), "Cannot read");
        VERIFY_REFUSED(modelAtStart("earlier/checkpoint", stripes()), "has no model.onnx");
        VERIFY_REFUSED(modelAtStart("earlier/summary.json", stripes()), "is not a safetensors file");
        // The tensors would fit, but dropout has replaced a ReLU.
        VERIFY_REFUSED(modelAtStart("earlier", stripes(), {R"(model.layers=[{"kind": "linear", "units": 256},
            {"kind": "dropout"}, {"kind": "linear", "units": 128}, {"kind": "relu"}, {"kind": "linear", "units": 4}])"}),
                       "has other layers");
        VERIFY_REFUSED(modelAtStart("earlier", changed(stripes(),
                                                       [](Dataset& data) {
                                                           data.shape = {1, 6, 24};
                                                       })),
                       "another kind or size of input");
    }

    void otherImageSettingsAreRefusedWithTheRemedy()
    {
        const auto prepared = [](const nlohmann::json& changes) {
            auto settings = R"({"kind": "images", "height": 12, "width": 12, "colour": "grey", "fit": "cut",
                                "range": [0, 4095], "pixel_types": ["uint16"]})"_json;
            settings.update(changes);
            return changed(stripes(), [&](Dataset& data) {
                data.import.preprocessing = parsePreprocessing(settings.dump()).value();
            });
        };
        train("images", prepared(nlohmann::json::object()));
        QVERIFY(modelAtStart("images", prepared({{"pixel_types", {"uint8"}}, {"range", {0, 65535}}})));
        VERIFY_REFUSED(modelAtStart("images", prepared({{"range", {0, 900}}})), "pixel_range to [0.0,4095.0]");
        VERIFY_REFUSED(modelAtStart("images", prepared({{"crop", {0, 0, 0.5, 1}}})), "crop to [0,0,1,1]");
        VERIFY_REFUSED(modelAtStart("images", prepared({{"fit", "pad"}})), "dataset.import.fit to cut");
        VERIFY_REFUSED(modelAtStart("images", prepared({{"colour", "rgb"}})), "dataset.import.color to gray");
        VERIFY_REFUSED(modelAtStart("images", prepared({{"width", 16}})), "dataset.import.size to [12,12]");
    }

    void tableColumnsMustKeepTheirMeaning()
    {
        const QByteArray csv = syntheticCsvTable(200, 1);
        train("table", tableOf(csv));
        QVERIFY(modelAtStart("table", tableOf(syntheticCsvTable(200, 2))));
        VERIFY_REFUSED(modelAtStart("table", tableOf(QByteArray(csv).replace("x,noise", "noise,x"))),
                       R"(dataset.import.columns to ["x","noise","shift"])");
        VERIFY_REFUSED(modelAtStart("table", tableOf(QByteArray(csv).replace(",A,", ",D,"))),
                       R"(dataset.import.categories to {"shift":["A","B","C"]})");
        VERIFY_REFUSED(modelAtStart("earlier", tableOf(csv)), "another kind or size of input");

        const auto withFirstColumn = [&](const char* key, const nlohmann::json& value) {
            return changed(tableOf(csv), [&](Dataset& data) {
                auto settings = nlohmann::json::parse(toJson(data.import.preprocessing));
                settings["columns"][0][key] = value;
                settings["columns"][0]["usual"] = 0;
                data.import.preprocessing = parsePreprocessing(settings.dump()).value();
            });
        };
        VERIFY_REFUSED(modelAtStart("table", withFirstColumn("categories", nlohmann::json::array({"a"}))),
                       "numbers in the column x");
        QCOMPARE((*modelAtStart("table", withFirstColumn("offset", 2.0)))->mean()[0], modelOf("table")->mean()[0] - 2);
    }

    void aHeadNeedsItsBackbone()
    {
        const auto withBackbone = [&](std::uint64_t seed) {
            const std::string file = writeRandomBackbone(path("backbone.safetensors"), seed);
            DatasetSpec spec;
            spec.id = "stripes";
            spec.trainLimit = spec.testLimit = 40;
            return changed(*datasets::load(spec),
                           [&](Dataset& data) { QVERIFY(addFeatures(data, *loadBackbone(file))); });
        };
        const DatasetPtr data = withBackbone(1);
        const Settings head{"model.backbone=" + path("backbone.safetensors"), "model.id=patch-head"};
        const MetricsRow earlier = train("head", data, head);
        QVERIFY(ModelFile::convert(path("head/model.onnx"), path("head.safetensors")));
        for (const std::string init : {"head", "head.safetensors"}) {
            train("from " + init, data, {head[0], head[1], "model.init=" + path(init)});
            const MetricsRow first = readRunFolder(path("from " + init))->records.front().metrics;
            QVERIFY(std::abs(*first.testLoss - *earlier.testLoss) < 1e-4);
        }
        VERIFY_REFUSED(modelAtStart("earlier", data, head), "trained without a backbone");
        VERIFY_REFUSED(modelAtStart("head", stripes()), "trained with the backbone backbone.safetensors");
        VERIFY_REFUSED(modelAtStart("head", withBackbone(2), head), "trained with the backbone backbone.safetensors");
    }

    void resumingAndExportingDoNotNeedTheFile()
    {
        std::filesystem::copy_file(path("earlier/model.onnx"), path("gone.onnx"));
        const std::string init = "model.init=" + path("gone.onnx");
        const std::string interval = "evaluation.every_s=0.1";  // By default it would depend on the limit.
        train("whole", darker(), {init, interval});
        train("resumed", darker(), {init, interval, "stop.steps=100"});
        std::filesystem::remove(path("gone.onnx"));

        const auto resumeWith = [&](const Settings& settings) {
            return Run::start(scenarioFrom(kScenario, settings), darker(), {.folder = path("resumed"), .resume = true});
        };
        VERIFY_REFUSED(resumeWith({"model.init=" + path("earlier")}), "used a different model.init");
        VERIFY_REFUSED(resumeWith({init, "model.id=softmax"}), "cannot be resumed with another model");
        train("resumed", darker(), {init, interval}, true);
        QVERIFY(csvFiles(path("resumed")) == csvFiles(path("whole")));
        QVERIFY(contentOf(path("resumed/model.onnx")) == contentOf(path("whole/model.onnx")));

        QVERIFY(exportFolder(path("whole"), path("one.onnx"), {1}));
        QCOMPARE((*ModelFile::read(path("one.onnx")))->mean(), modelOf("earlier")->mean());
        QVERIFY(contentOf(path("one.onnx")).contains("gone.onnx"));
        QVERIFY(!contentOf(path("one.onnx")).contains(QDir(m_dir.path()).dirName().toUtf8()));
    }

    void aNodeRefusesToReadAFile()
    {
        remote::RunManifest manifest;
        manifest.scenario = R"({"clock": "distributed", "workers": {"count": 2},
            "nodes": {"hosts": {"A": [0, 1]}}, "model": {"init": ""}})";
        QCOMPARE(refusalOf(remote::CommandLog::create(1, manifest)), QStringLiteral("accepted"));
        manifest.scenario.insert(manifest.scenario.size() - 3, "/etc/passwd");
        VERIFY_REFUSED(remote::CommandLog::create(1, manifest), "model.init is not available on several PCs");
    }
};

QTEST_GUILESS_MAIN(TestInitialModel)

}  // namespace test_initial_model

#include "test_initial_model.moc"
