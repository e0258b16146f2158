// SPDX-License-Identifier: GPL-3.0-or-later
// Tests exporting a run's model to a file, loading it again and predicting with it.
// Labels: threads
#include "datasets/import/import.h"
#include "engine/learning/model_files/model_export.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_metadata.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/scenario/parser.h"
#include "tests/support/model_with_rule.h"
#include "tests/support/watched_run.h"

#include <QTemporaryDir>
#include <QtTest>
#include <nlohmann/json.hpp>
#include <onnx/onnx_pb.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <limits>
#include <thread>

namespace test_model_file {

using namespace gossip;
using namespace gossip::test;

namespace {

void write(const std::string& path, const std::string& bytes)
{
    std::ofstream(path, std::ios::binary) << bytes;
}

/// Returns a linear model with three classes that sees the central 2 × 5 × 4 crop of 2 × 9 × 6 images.
TrainedModel linearModel()
{
    TrainedModel model;
    model.network.layers = {{.kind = LayerKind::linear, .units = 3}};
    model.input = PixelInput{{2, 9, 6}};
    model.network.input = {2, 5, 4};
    model.network.dims = {{3, 40}, {3}};
    model.network.parameters.resize(123);
    for (std::size_t i = 0; i < model.network.parameters.size(); ++i) {
        model.network.parameters[i] = float(std::sin(double(i * i)));
    }
    model.setNetworkScaling({{100.0F, 50.0F}, {40.0F, 0.1F}});
    model.classNames = {"good", "きず", "a \"dent\""};
    model.origin.provenance = R"({"name": "x"})";
    model.preprocessing = {ImagePreprocessing{.shape = {1, 9, 6}}};
    model.goodClass = "good";
    model.calibration = Calibration{0.1};
    return model;
}

std::string bytesOf(const TrainedModel& model)
{
    const Result<std::string> bytes = toOnnx(model);
    if (!bytes) {
        qFatal("%s", bytes.error().str().c_str());
    }
    return *bytes;
}

/// Returns the file as another program would save it after a change, with or without a valid checksum.
template <class Change>
std::string changed(const std::string& bytes, const Change& change, bool withValidChecksum)
{
    onnx::ModelProto proto;
    if (!proto.ParseFromString(bytes)) {
        qFatal("not an ONNX file");
    }
    proto.mutable_metadata_props()->RemoveLast();  // The last entry is the checksum.
    change(proto);
    const std::string saved = proto.SerializeAsString();
    return withValidChecksum ? saved + checksumTrailer(saved) : saved;
}

std::string& entryOf(onnx::ModelProto& proto, const std::string& key)
{
    for (auto& entry : *proto.mutable_metadata_props()) {
        if (entry.key() == key) {
            return *entry.mutable_value();
        }
    }
    qFatal("no entry %s", key.c_str());
}

LabeledSamples noise(const ImageShape& shape, std::size_t count)
{
    LabeledSamples images;
    images.labels.resize(count);
    for (std::size_t i = 0; i < count * shape.size(); ++i) {
        images.pixels.push_back(std::uint8_t(i * i * 31 >> 3U));
    }
    return images;
}

}  // namespace

class TestModelFile : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void aModelSurvivesARoundTrip();
    void aPartialModelKeepsItsMark();
    void predictionsMatchThoseOfTheRun_data();
    void predictionsMatchThoseOfTheRun();
    void theModelOfARunHasAGoodClassButNoThreshold();
    void anotherThresholdLeavesTheRestAlone();
    void highThresholdsAreReadFromTheScore();
    void theDescriptionStatesTheContract();
    void onlySettingsOfEightBitImagesEnterTheGraph();
    void aTablesDescriptionListsItsColumns();
    void unrelatedFilesAreNotReplaced();
    void aNewerModelIsRefused();
    void foreignOrModifiedModelsAreRefused_data();
    void foreignOrModifiedModelsAreRefused();
    void filesThatCannotBeModelsAreNotRead();
    void manyThreadsPredictConcurrently();

private:
    [[nodiscard]] std::string file() const { return m_folder->filePath(QStringLiteral("m.onnx")).toStdString(); }
    [[nodiscard]] ModelFilePtr read() const
    {
        const auto model = ModelFile::read(file());
        if (!model) {
            qFatal("%s", model.error().str().c_str());
        }
        return *model;
    }

    [[nodiscard]] nlohmann::json description() const
    {
        return nlohmann::json::parse(contentOf(file() + ".json").toStdString());
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestModelFile::aModelSurvivesARoundTrip()
{
    const TrainedModel model = linearModel();
    const std::string bytes = bytesOf(model);
    const Result<TrainedModel> back = fromOnnx(bytes, "m.onnx");
    QVERIFY2(bool(back), back ? "" : back.error().str().c_str());
    QCOMPARE(back->network.layers, model.network.layers);
    QCOMPARE(back->sampleShape(), model.sampleShape());
    QCOMPARE(back->network.input, model.network.input);
    QCOMPARE(back->network.dims, model.network.dims);
    QCOMPARE(back->network.parameters, model.network.parameters);
    QCOMPARE(back->networkScaling().mean, model.networkScaling().mean);
    QCOMPARE(back->networkScaling().deviation, model.networkScaling().deviation);
    QCOMPARE(back->classNames, model.classNames);
    QVERIFY(back->preprocessing == model.preprocessing);
    QCOMPARE(back->inspection().goodClass, model.inspection().goodClass);
    QCOMPARE(back->inspection().threshold, model.inspection().threshold);
    QCOMPARE(bytesOf(*back), bytes);
}

void TestModelFile::aPartialModelKeepsItsMark()
{
    TrainedModel model = linearModel();
    const auto whole = *onnxFiles(model, "m.onnx");
    model.origin.missingSites = {"B", "名古屋"};
    const auto partial = *onnxFiles(model, "m.onnx");
    const auto again = *onnxFiles(*fromOnnx(partial[0].bytes, "m.onnx"), "m.onnx");
    for (std::size_t i = 0; i < partial.size(); ++i) {
        QVERIFY(again[i].bytes == partial[i].bytes);
        const bool isScript = whole[i].bytes.starts_with("# SPDX");  // It is the same for every model.
        QVERIFY(isScript || whole[i].bytes.find("missing_sites") == std::string::npos);
    }
    write(file() + ".source", partial[0].bytes);
    QVERIFY(bool(ModelFile::convert(file() + ".source", file())));
    QVERIFY(bool(gossip::test::copyWithRule(file(), file(), InspectionRule{"good", 0.3})));
    QCOMPARE(read()->missingSites(), model.origin.missingSites);
    QCOMPARE(description().at("missing_sites").get<std::vector<std::string>>(), model.origin.missingSites);
    QVERIFY(bool(ModelFile::convert(file(), file() + ".safetensors")));
    QVERIFY(contentOf(file() + ".safetensors").contains("missing_sites"));
    for (const char* hostile : {"[]", "[1]", "B", R"(["\u001b[2J"])"}) {
        const auto change = [hostile](auto& proto) { entryOf(proto, "missing_sites") = hostile; };
        QVERIFY2(!fromOnnx(changed(partial[0].bytes, change, true), "m.onnx"), hostile);
    }
}

void TestModelFile::predictionsMatchThoseOfTheRun_data()
{
    QTest::addColumn<QString>("model");
    QTest::newRow("mlp") << R"(, "model": {"id": "mlp"})";
    QTest::newRow("convolutions on the centre of the images") << R"(, "model": {"layers": [
        {"kind": "convolution", "filters": 8, "kernel": 3, "padding": 1}, {"kind": "relu"}, {"kind": "max-pool", "kernel": 2},
        {"kind": "dropout"}, {"kind": "average-pool", "kernel": 2, "stride": 1}, {"kind": "linear", "units": 4}]})";
}

void TestModelFile::predictionsMatchThoseOfTheRun()
{
    QFETCH(QString, model);
    Scenario scenario = scenarioFrom(toJson(training(R"(, "stop": {"steps": 100})")), {});
    const auto own = parseScenario((R"({"schema_version": 1)" + model + "}").toStdString());
    QVERIFY2(bool(own), own ? "" : own.error().str().c_str());
    scenario.model = own->model;
    scenario.training.augment.crop = model.contains(QLatin1String("convolution")) ? 9 : 0;
    const auto run = startRun(scenario);
    run->wait();
    const auto expected = run->evaluate({1}, {.probabilities = true});
    QVERIFY(bool(expected));
    QVERIFY(bool(run->exportModel(file(), {1})));
    const ModelFilePtr back = read();
    const DatasetPtr data = stripes();
    QCOMPARE(back->classNames(), data->classNames);
    QCOMPARE(back->shape(), data->shape);
    QVERIFY(back->description().preprocessing == Preprocessing());
    QVERIFY(!back->isTabular());
    QCOMPARE(expected->sampleIndices.size(), data->test.count());
    const std::size_t classes = data->classNames.size();
    for (std::size_t i = 0; i < expected->sampleIndices.size(); ++i) {
        const Prediction answer = back->predict(data->test, expected->sampleIndices[i]);
        QCOMPARE(answer.probabilities.size(), classes);
        for (std::size_t k = 0; k < classes; ++k) {
            QVERIFY(std::abs(answer.probabilities[k] - expected->probabilities[i * classes + k]) < 1e-5F);
        }
        QCOMPARE(std::size_t(answer.label),
                 std::size_t(std::max_element(answer.probabilities.begin(), answer.probabilities.end()) -
                             answer.probabilities.begin()));
    }
}

void TestModelFile::theModelOfARunHasAGoodClassButNoThreshold()
{
    Dataset data = *stripes();
    data.classNames[2] = "good";
    const std::string folder = m_folder->filePath(QStringLiteral("run")).toStdString();
    const auto run =
        Run::start(training(R"(, "stop": {"steps": 60})"), std::make_shared<const Dataset>(data), {.folder = folder});
    QVERIFY2(bool(run), run ? "" : run.error().str().c_str());
    (*run)->wait();
    const auto model = ModelFile::read(folder + "/model.onnx");
    QVERIFY2(bool(model), model ? "" : model.error().str().c_str());
    QCOMPARE((*model)->inspection().goodClass, std::string("good"));
    QVERIFY(!(*model)->inspection().threshold);
}

void TestModelFile::anotherThresholdLeavesTheRestAlone()
{
    TrainedModel model = linearModel();
    write(file(), bytesOf(model));
    QVERIFY(bool(gossip::test::copyWithRule(file(), file(), InspectionRule{"きず", 0.75})));
    QCOMPARE(read()->inspection().goodClass, std::string("きず"));
    model.goodClass = "きず";
    model.calibration = Calibration{0.75};
    QCOMPARE(contentOf(file()).toStdString(), bytesOf(model));
    QVERIFY(!ModelFile::convert(file() + "x", file()));
}

void TestModelFile::highThresholdsAreReadFromTheScore()
{
    TrainedModel model = linearModel();
    model.calibration = Calibration{60.5};
    QCOMPARE(*fromOnnx(bytesOf(model), "m.onnx")->inspection().threshold, 60.5);
    const auto change = [](auto& proto) { entryOf(proto, "inspection") = R"({"good_class":"good","threshold":0.75})"; };
    QVERIFY(!fromOnnx(changed(bytesOf(model), change, true), "m.onnx"));
}

void TestModelFile::theDescriptionStatesTheContract()
{
    TrainedModel model = linearModel();
    model.preprocessing = {ImagePreprocessing{.shape = {1, 9, 6}, .fit = ImportFit::cut, .levels = {16, 4095}}};
    QVERIFY(bool(writeModel(model, file())));
    nlohmann::json json = description();
    QVERIFY(json["class_names"] == nlohmann::json(model.classNames));
    QVERIFY(json["good_class"] == "good");
    QVERIFY(json["score_threshold"] == 0.1);
    QCOMPARE(json["input"].dump(), std::string(R"({"name":"images","shape":["N",2,9,6],"type":"float32"})"));
    QCOMPARE(json["outputs"].dump(), std::string(R"(["probabilities"])"));
    QVERIFY(json["preprocessing"]["fit"] == "cut");
    QCOMPARE(json["preprocessing"]["range_16_bit"].dump(), std::string("[16,4095]"));
    // The script is the same for every model, so a class name can never become code.
    const QByteArray script = contentOf(std::string(GOSSIP_SOURCE_DIR "/engine/learning/model_files/predict.py"));
    QVERIFY(!script.isEmpty());
    QCOMPARE(contentOf(file() + ".py"), script);

    QVERIFY(bool(gossip::test::copyWithRule(file(), file(), InspectionRule{"きず", 0.75})));
    QVERIFY(description()["good_class"] == "きず");
    QVERIFY(description()["score_threshold"] == 0.75);
    QVERIFY(std::abs(description()["threshold"].get<double>() - 0.679179) < 1e-6);

    model.classNames[0] = "\xFF";
    QVERIFY(bool(writeModel(model, file())));
    json = description();
    QVERIFY(json.at("good_class").is_null());
    QVERIFY(json.at("threshold").is_null());
}

void TestModelFile::onlySettingsOfEightBitImagesEnterTheGraph()
{
    TrainedModel model = linearModel();
    model.input = PixelInput{{3, 9, 6}};
    ImagePreprocessing images{
        .shape = {3, 9, 6}, .fit = ImportFit::cut, .types = {PixelType::uint8}, .crop = {0, 0.5, 1, 1}};
    model.preprocessing = {images};
    QVERIFY(takesAnySize(model, {}));
    QVERIFY(!takesAnySize(model, kFixedSizeOptions));
    for (const std::set<PixelType>& types : {std::set{PixelType::uint8, PixelType::uint16}, std::set<PixelType>()}) {
        images.types = types;
        model.preprocessing = {images};
        QVERIFY(!takesAnySize(model, {}));
    }
    // A file with invalid settings is refused when it is read.
    model = linearModel();
    images.crop.right = 1e300;
    model.preprocessing = {images};
    QVERIFY(fromOnnx(*toOnnx(model), "model.onnx").error().str().contains("(preprocessing)"));
}

void TestModelFile::aTablesDescriptionListsItsColumns()
{
    TrainedModel model = linearModel();
    model.network.input = {4, 1, 1};
    model.input = TableInput{4};
    model.network.dims = {{3, 4}, {3}};
    model.network.parameters.resize(15);
    model.setNetworkScaling({{1.0F, 1.0F, 1.0F, 1.0F}, {1.0F, 1.0F, 1.0F, 1.0F}});
    model.preprocessing = *parsePreprocessing(R"({"kind": "table",
        "decimal": ",", "header_row": 3,
        "columns": [{"name": "Torque", "usual": 40.1},
                    {"name": "Type", "categories": ["H", "L"], "others": true, "usual": 1.0}]})");
    QVERIFY(bool(writeModel(model, file())));
    nlohmann::json json = description();
    QCOMPARE(json["input"].dump(), std::string(R"({"name":"rows","shape":["N",4],"type":"float32"})"));
    json["preprocessing"].erase("steps");
    const auto expected = nlohmann::json::parse(R"({"kind": "table",
        "decimal": ",", "header_row": 3, "site_column": "", "product_column": "", "scaling": {}, "takes_scaling": false,
        "columns": [{"name": "Torque", "fill": 40.1, "offset": 0.0, "mean": 1.0, "deviation": 1.0},
                    {"name": "Type", "categories": ["H", "L"], "other": true, "fill": 1}]})");
    QCOMPARE(json["preprocessing"].dump(), expected.dump());
}

void TestModelFile::aNewerModelIsRefused()
{
    const auto change = [](auto& proto) { entryOf(proto, "schema_version") = "2"; };
    const Result<TrainedModel> model = fromOnnx(changed(bytesOf(linearModel()), change, true), "m.onnx");
    QVERIFY(!model);
    QCOMPARE(model.error().str(),
             std::string(
                 "m.onnx is from a newer version of Gossip Lab, and was not changed. Update Gossip Lab to open it."));
}

void TestModelFile::unrelatedFilesAreNotReplaced()
{
    const std::string stem = m_folder->filePath(QStringLiteral("m")).toStdString();
    for (const char* ending : {".py", ".json"}) {
        write(stem + ending, "mine");
        QVERIFY(bool(writeModel(linearModel(), file())));
        const Result<void> refused = writeModel(linearModel(), stem);
        QVERIFY(!refused);
        QVERIFY2(refused.error().str().find(stem + ending) != std::string::npos, refused.error().str().c_str());
        QCOMPARE(contentOf(stem + ending), QByteArray("mine"));
    }
    QVERIFY(bool(writeModel(linearModel(), stem + ".safetensors")));
    QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files),
             (QStringList{"m.json", "m.onnx", "m.onnx.json", "m.onnx.py", "m.py", "m.safetensors"}));
}

void TestModelFile::foreignOrModifiedModelsAreRefused_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QString>("reason");
    const std::string good = bytesOf(linearModel());
    const auto row = [](const char* name, const std::string& bytes, const char* reason) {
        QTest::newRow(name) << QByteArray::fromStdString(bytes) << QString::fromLatin1(reason);
    };
    const char* const foreign = "is not a Gossip Lab model";
    const char* const other = "was modified or truncated";
    row("nothing", "", foreign);
    row("text", "a model, perhaps", foreign);
    row("of another program",
        changed(
            good, [](auto& proto) { proto.set_producer_name("pytorch"); }, true),
        foreign);
    row("cut off", good.substr(0, good.size() - 1), other);
    row("half", good.substr(0, good.size() / 2), other);
    row("something behind it", good + '\n', other);
    std::string bit = good;
    bit[bit.size() / 2] = char(bit[bit.size() / 2] ^ 1);
    row("one bit", bit, other);
    row("saved by another program",
        changed(
            good, [](auto&) {}, false),
        other);

    const auto strange = [&](const char* name, const char* what, const auto& change) {
        row(name, changed(good, change, true), what);
    };
    strange("a layer of the future", "(layers)",
            [](auto& proto) { entryOf(proto, "layers") = R"([{"kind": "attention"}])"; });
    strange("no layers", "(layers)", [](auto& proto) { entryOf(proto, "layers") = "[]"; });
    strange("layers that do not end", "(layers)",
            [](auto& proto) { entryOf(proto, "layers") = std::string(9999, '['); });
    strange("classes as an object", "(class_names)", [](auto& proto) { entryOf(proto, "class_names") = "{}"; });
    strange("a class too few", "(parameters)",
            [](auto& proto) { entryOf(proto, "class_names") = R"(["good", "dent"])"; });
    strange("no scaling", "(input)", [](auto& proto) { entryOf(proto, "input") = "{}"; });
    strange("scaling by nothing", "(input)", [](auto& proto) {
        std::string& input = entryOf(proto, "input");
        input.replace(input.find("40.0"), 4, "0.0");
    });
    strange("images without end", "(parameters)", [](auto& proto) {
        std::string& input = entryOf(proto, "input");
        input.replace(input.find("[2,9,6]"), 7, "[2,2147483647,2147483647]");
    });
    strange("images smaller than what is seen", "(parameters)", [](auto& proto) {
        std::string& input = entryOf(proto, "input");
        input.replace(input.find("[2,9,6]"), 7, "[2,4,6]");
    });
    strange("a threshold in words", "(inspection)",
            [](auto& proto) { entryOf(proto, "inspection") = R"({"good_class": "good", "threshold": "half"})"; });
    strange("a weight too few", "(parameters)", [](auto& proto) {
        for (auto& tensor : *proto.mutable_graph()->mutable_initializer()) {
            if (tensor.name() == "layer0.weight") {
                tensor.mutable_float_data()->RemoveLast();
            }
        }
    });
    strange("a layer without parameters", "(parameters)", [](auto& proto) {
        auto& tensors = *proto.mutable_graph()->mutable_initializer();
        tensors.erase(std::find_if(tensors.begin(), tensors.end(),
                                   [](const onnx::TensorProto& each) { return each.name() == "layer0.bias"; }));
    });
    TrainedModel diverged = linearModel();
    diverged.network.parameters[7] = std::numeric_limits<float>::quiet_NaN();
    row("diverged", bytesOf(diverged), "diverged during training");
}

void TestModelFile::foreignOrModifiedModelsAreRefused()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QString, reason);
    write(file(), bytes.toStdString());
    const auto model = ModelFile::read(file());
    QVERIFY(!model);
    const QString sentence = QString::fromStdString(model.error().str());
    QVERIFY2(sentence.contains(reason), qPrintable(sentence));
    QVERIFY2(sentence.contains(QString::fromStdString(file())), qPrintable(sentence));
}

void TestModelFile::filesThatCannotBeModelsAreNotRead()
{
    QVERIFY(!ModelFile::read(file()));
    QVERIFY(!ModelFile::read(m_folder->path().toStdString()));
    QVERIFY(!ModelFile::read("/dev/zero"));
    QFile giant(QString::fromStdString(file()));
    QVERIFY(giant.open(QIODevice::WriteOnly));
    QVERIFY(giant.resize(qint64{1} << 40));  // A sparse file.
    const auto model = ModelFile::read(file());
    QVERIFY(!model);
    QVERIFY2(model.error().str().find("too large to be a Gossip Lab model") != std::string::npos,
             model.error().str().c_str());
}

void TestModelFile::manyThreadsPredictConcurrently()
{
    write(file(), bytesOf(linearModel()));
    const ModelFilePtr model = read();
    const LabeledSamples images = noise(model->shape(), 40);
    std::vector<std::vector<float>> alone;
    for (std::size_t i = 0; i < images.count(); ++i) {
        alone.push_back(model->predict(images, i).probabilities);
    }
    std::vector<int> equal(4, 0);
    {
        std::vector<std::jthread> threads;
        for (int& count : equal) {
            threads.emplace_back([&] {
                for (std::size_t i = 0; i < images.count(); ++i) {
                    count += model->predict(images, i).probabilities == alone[i] ? 1 : 0;
                }
            });
        }
    }
    QCOMPARE(equal, std::vector<int>(4, 40));
}

QTEST_GUILESS_MAIN(TestModelFile)

}  // namespace test_model_file

#include "test_model_file.moc"
