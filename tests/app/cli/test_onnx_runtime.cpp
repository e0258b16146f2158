// SPDX-License-Identifier: GPL-3.0-or-later
// Exported ONNX models compute the same outputs in onnxruntime and OpenCV, which share no code with ours.
// Labels: threads serial
#include "engine/core/aligned.h"
#include "engine/core/philox.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/learning/nn/net.h"
#include "tests/support/backbone_model.h"
#include "tests/support/nn_fixtures.h"
#include "tests/support/onnx_runtime.h"
#include "tests/support/pretrained_weights.h"
#include "tests/support/programs.h"

#include <QtTest>

#include <algorithm>
#include <cmath>
#include <cstring>

namespace test_onnx_runtime {

using namespace gossip;

namespace {

constexpr int kImages = 100;
constexpr float kTolerance = 1e-4F;

/// A model with random parameters, its images, and what our own forward pass makes of them.
struct ReferenceCase {
    TrainedModel model;
    std::vector<float> images;  ///< Pixel values from 0 to 255, in the model's `sampleShape`.
    std::vector<float> logits;
    int classes = 0;
};

std::vector<float> standardised(const ReferenceCase& reference)
{
    const ImageShape whole = reference.model.sampleShape();
    const data::Standardization scaling = reference.model.networkScaling();
    const ImageShape& part = reference.model.network.input;
    std::vector<float> scaled;
    for (int plane = 0; plane < kImages * whole.channels; ++plane) {
        const auto channel = std::size_t(plane % whole.channels);
        for (int y = 0; y < part.height; ++y) {
            for (int x = 0; x < part.width; ++x) {
                const int row = y + (whole.height - part.height) / 2;
                const int column = x + (whole.width - part.width) / 2;
                const float pixel = reference.images[std::size_t((plane * whole.height + row) * whole.width + column)];
                scaled.push_back((pixel - scaling.mean[channel]) / scaling.deviation[channel]);
            }
        }
    }
    return scaled;
}

ReferenceCase makeReferenceCase(const std::vector<LayerSpec>& layers, const ImageShape& images, const ImageShape& input,
                                int classes)
{
    nn::useOneThread();
    const auto net = nn::Net::compile({.layers = layers, .input = input, .batch = 4, .inferenceBatch = kImages});
    if (!net) {
        qFatal("%s", net.error().str().c_str());
    }
    FlatArray flat((*net)->parameterCount(), 0.0F);
    (*net)->initialize(5, flat);
    test::varyNormalizations(**net, flat);
    ReferenceCase reference;
    reference.classes = classes;
    reference.model.network.layers = layers;
    reference.model.input = PixelInput{images};
    reference.model.network.input = input;
    for (const nn::ParameterView& view : (*net)->parameters()) {
        reference.model.network.dims.push_back(view.dims);
    }
    reference.model.network.parameters.assign_range(flat);
    RandomStream random(9, RandomPurpose::noise, 0);
    for (int channel = 0; channel < input.channels; ++channel) {
        std::get<PixelInput>(reference.model.input).scaling.mean.push_back(float(100 + 20 * channel));
        std::get<PixelInput>(reference.model.input).scaling.deviation.push_back(float(50 + 10 * channel));
    }
    for (int i = 0; i < classes; ++i) {
        reference.model.classNames.push_back("class " + std::to_string(i));
    }
    reference.images.resize(images.size() * kImages);
    std::generate(reference.images.begin(), reference.images.end(), [&] { return float(random.below(256)); });
    nn::ExecutionSlot slot(*net);
    const std::vector<float> scaled = standardised(reference);
    std::copy(scaled.begin(), scaled.end(), slot.inferenceInput().begin());
    const auto logits = slot.infer(flat, kImages);
    reference.logits.assign(logits.begin(), logits.end());
    return reference;
}

bool save(const QString& path, const char* bytes, std::size_t count)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes, qint64(count)) == qint64(count);
}

float largestDifference(const float* a, const float* b, std::size_t count)
{
    float largest = 0.0F;
    for (std::size_t i = 0; i < count; ++i) {
        // A NaN must not hide behind a comparison that is false.
        largest = std::isfinite(a[i]) && std::isfinite(b[i]) ? std::max(largest, std::abs(a[i] - b[i])) : INFINITY;
    }
    return largest;
}

std::vector<float> softmax(const std::vector<float>& logits, std::size_t classes)
{
    std::vector<float> shares(logits.size());
    for (std::size_t row = 0; row < logits.size(); row += classes) {
        double sum = 0.0;
        for (std::size_t k = 0; k < classes; ++k) {
            sum += std::exp(double(logits[row + k]));
        }
        for (std::size_t k = 0; k < classes; ++k) {
            shares[row + k] = float(std::exp(double(logits[row + k])) / sum);
        }
    }
    return shares;
}

std::vector<LayerSpec> named(const char* id, const ImageShape& input, int classes)
{
    const auto layers = resolveModel({.id = id, .layers = {}}, input, classes);
    if (!layers) {
        qFatal("%s", layers.error().str().c_str());
    }
    return *layers;
}

}  // namespace

class TestOnnxRuntime : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void foreignRuntimeComputesOurOutputs_data();
    void foreignRuntimeComputesOurOutputs();
    void backboneAndHeadAreOneGraph_data();
    void backboneAndHeadAreOneGraph();
};

void TestOnnxRuntime::initTestCase()
{
    test::requireOnnxRuntime();
}

void TestOnnxRuntime::foreignRuntimeComputesOurOutputs_data()
{
    QTest::addColumn<QString>("id");
    for (const char* id :
         {"softmax", "mlp", "lenet5", "small-cnn", "easgd-cnn", "easgd-cnn on the centre of CIFAR-10's images",
          "strided, average pooling, padding", "compact-cnn", "global average pooling", "global max pooling",
          "resnet20", "normalizations and odd residual blocks", "mlp on a table"}) {
        QTest::newRow(id) << QString::fromLatin1(id);
    }
}

void TestOnnxRuntime::foreignRuntimeComputesOurOutputs()
{
    QFETCH(QString, id);
    ImageShape input{1, 28, 28};
    ImageShape images = input;
    int classes = 10;
    std::vector<LayerSpec> layers;
    if (id.startsWith(QLatin1String("strided"))) {
        input = {2, 19, 23};
        images = input;
        classes = 7;
        layers = {{.kind = LayerKind::convolution, .filters = 9, .kernel = 3, .stride = 2, .padding = 2},
                  {.kind = LayerKind::relu},
                  {.kind = LayerKind::averagePool, .kernel = 3, .stride = 2, .padding = 1},
                  {.kind = LayerKind::maxPool, .kernel = 2, .stride = 1, .padding = 1},
                  {.kind = LayerKind::flatten},
                  {.kind = LayerKind::linear, .units = 20},
                  {.kind = LayerKind::relu},
                  {.kind = LayerKind::linear, .units = classes}};
    } else if (id == QLatin1String("compact-cnn")) {
        images = input = {3, 27, 40};
        layers = test::randomCompactCnn(input, classes);
    } else if (id.startsWith(QLatin1String("normalizations"))) {
        images = input = {3, 13, 10};
        layers = {test::groupNorm(3),      test::convolution(9, 3),  {.kind = LayerKind::frozenBatchNorm},
                  test::residual(9, 1, 0), test::residual(21, 2, 7), test::residual(5, 2, 0),
                  test::linear(classes)};
    } else if (id.startsWith(QLatin1String("global"))) {
        layers = {{.kind = LayerKind::subtractMean, .share = 0.5},
                  {.kind = LayerKind::convolution, .filters = 9, .kernel = 3},
                  {.kind = LayerKind::subtractMean},
                  {.kind = id.contains(QLatin1String("max")) ? LayerKind::globalMaxPool : LayerKind::globalAveragePool},
                  {.kind = LayerKind::linear, .units = classes}};
    } else {
        if (id.endsWith(QLatin1String("table"))) {
            input = {9, 1, 1};
            images = input;
        } else if (id.startsWith(QLatin1String("easgd-cnn"))) {
            input = {3, 28, 28};
            images = id.contains(QLatin1String("centre")) ? ImageShape{3, 32, 33} : input;
        }
        layers = named(id.section(QLatin1Char(' '), 0, 0).toLatin1().constData(), input, classes);
    }
    ReferenceCase reference = makeReferenceCase(layers, images, input, classes);
    if (id.endsWith(QLatin1String("table"))) {
        reference.model.input = TableInput{reference.model.sampleShape().channels, reference.model.networkScaling()};
    }
    const auto bytes = toOnnx(reference.model);
    QVERIFY2(bytes, bytes ? "" : bytes.error().str().c_str());

    QTemporaryDir folder;
    const QString model = folder.filePath(QStringLiteral("model.onnx"));
    const QString given = folder.filePath(QStringLiteral("images"));
    const QString out = folder.filePath(QStringLiteral("out"));
    QVERIFY(save(model, bytes->data(), bytes->size()));
    QVERIFY(
        save(given, reinterpret_cast<const char*>(reference.images.data()), reference.images.size() * sizeof(float)));
    QProcess python;
    python.start(test::pythonWithOnnxRuntime(), {QStringLiteral(GOSSIP_SOURCE_DIR "/tests/support/run_onnx.py"), model,
                                                 given, QString::number(images.channels),
                                                 QString::number(images.height), QString::number(images.width), out});
    QVERIFY(python.waitForFinished(120000));
    QVERIFY2(python.exitStatus() == QProcess::NormalExit, "onnxruntime crashed");
    QVERIFY2(python.exitCode() == 0, python.readAllStandardError().constData());

    QFile result(out);
    QVERIFY(result.open(QIODevice::ReadOnly));
    const QByteArray raw = result.readAll();
    const std::size_t values = reference.logits.size();
    QCOMPARE(values, std::size_t(kImages * classes));
    QCOMPARE(std::size_t(raw.size()), (2 * values + std::size_t(classes)) * sizeof(float));
    std::vector<float> runtimeOutputs(std::size_t(raw.size()) / sizeof(float));
    std::memcpy(runtimeOutputs.data(), raw.constData(), std::size_t(raw.size()));
    const auto [low, high] = std::minmax_element(reference.logits.begin(), reference.logits.end());
    QVERIFY2(*high - *low > 0.05F, "our outputs hardly differ from each other: agreement would mean nothing");
    QVERIFY(largestDifference(runtimeOutputs.data(), reference.logits.data(), values) < kTolerance);
    QVERIFY(largestDifference(runtimeOutputs.data() + values, softmax(reference.logits, std::size_t(classes)).data(),
                              values) < kTolerance);
    QVERIFY(largestDifference(runtimeOutputs.data() + 2 * values, reference.logits.data(), std::size_t(classes)) <
            kTolerance);
}

void TestOnnxRuntime::backboneAndHeadAreOneGraph_data()
{
    QTest::addColumn<int>("channels");
    QTest::addColumn<int>("height");
    QTest::addColumn<int>("width");
    QTest::addColumn<bool>("isPretrained");
    QTest::newRow("gray") << 1 << 70 << 97 << false;
    QTest::newRow("gray, enlarged") << 1 << 40 << 33 << false;
    QTest::newRow("color") << 3 << 130 << 65 << false;
    QTest::newRow("color, enlarged") << 3 << 17 << 32 << false;
    QTest::newRow("pretrained") << 1 << 64 << 48 << true;
}

void TestOnnxRuntime::backboneAndHeadAreOneGraph()
{
    QFETCH(int, channels);
    QFETCH(int, height);
    QFETCH(int, width);
    QFETCH(bool, isPretrained);
    const QTemporaryDir folder;
    const std::string weights =
        isPretrained ? test::pretrainedWeights() : test::writeRandomBackbone(folder.filePath("net").toStdString());
    if (weights.empty()) {
        QSKIP("the pretrained weights are not installed (tests/run.sh --all downloads them)");
    }
    const ImageShape shape{channels, height, width};
    TrainedModel model = test::modelWithBackbone(weights, shape);
    if (channels == 3) {
        test::addRandomGaussian(model);
    }
    const LabeledSamples images = test::randomImages(shape, 2);
    const std::vector<float> pixels(images.pixels.begin(), images.pixels.end());
    QVERIFY(save(folder.filePath("images"), reinterpret_cast<const char*>(pixels.data()), 4 * pixels.size()));
    const auto runModel = [&] {
        const Result<std::string> bytes = toOnnx(model);
        if (!bytes || !save(folder.filePath("model"), bytes->data(), bytes->size())) {
            qFatal("%s", bytes ? "cannot save the model" : bytes.error().str().c_str());
        }
        return test::runProgram(test::pythonWithOnnxRuntime(),
                                {GOSSIP_SOURCE_DIR "/tests/support/run_onnx.py", folder.filePath("model"),
                                 folder.filePath("images"), QString::number(channels), QString::number(height),
                                 QString::number(width), folder.filePath("out")});
    };
    const test::Ended ended = runModel();
    QVERIFY2(ended.code == 0, qPrintable(ended.err));
    const QByteArray raw = test::contentOf(folder.filePath("out"));
    std::vector<float> outputs(15);
    QCOMPARE(std::size_t(raw.size()), outputs.size() * sizeof(float));
    std::memcpy(outputs.data(), raw.constData(), std::size_t(raw.size()));
    QVERIFY2(largestDifference(&outputs[0], &outputs[3], 3) > 20 * kTolerance, "the images hardly matter");
    for (std::size_t i = 0; i < 2; ++i) {
        const std::vector<double> logits = test::logitsOf(model, std::span(images.pixels).subspan(i * shape.size()));
        const std::vector<float> expected(logits.begin(), logits.end());
        QVERIFY(largestDifference(&outputs[3 * i], expected.data(), 3) < kTolerance);
        QVERIFY(largestDifference(&outputs[6 + 3 * i], softmax(expected, 3).data(), 3) < kTolerance);
    }

    model.patches()->backboneSource = weights;
    const test::Ended refused = runModel();
    QVERIFY2(refused.code == 1, qPrintable(refused.err));
    QVERIFY2(refused.err.contains("ExportTheModelWithGossipLab"), qPrintable(refused.err));
}

QTEST_GUILESS_MAIN(TestOnnxRuntime)

}  // namespace test_onnx_runtime

#include "test_onnx_runtime.moc"
