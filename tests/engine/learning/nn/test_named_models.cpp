// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/versions.h"
#include "tests/support/nn_fixtures.h"

#include <QRegularExpression>
#include <QTest>

namespace test_named_models {

using namespace gossip;
using namespace gossip::test;

namespace {

Result<std::vector<LayerSpec>> resolve(const std::vector<LayerSpec>& layers, const ImageShape& input = {1, 28, 28},
                                       int classes = 10)
{
    ModelSpec model;
    model.id.clear();
    model.layers = layers;
    return resolveModel(model, input, classes);
}

std::vector<LayerSpec> named(const char* id, const ImageShape& input, int classes)
{
    ModelSpec model;
    model.id = id;
    return *resolveModel(model, input, classes);
}

}  // namespace

/// Tests the layers and parameter counts of the built-in models.
class TestNamedModels : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namedModelsHaveTheirPublishedSizes();
    void namedModelsFollowTheData();
    void residualBlocksHaveTheTensorsOfTorchvision();
    void dropoutStandsBeforeTheLastLayerOfEasgdCnn();
    void smallCnnGrowsWithTheImages_data();
    void smallCnnGrowsWithTheImages();
    void everyNamedModelCompilesForItsData();
    void flattenIsInsertedWhereItIsMeant();
    void poolingStrideIsSpelledOut();
    void unfittingLayersAreRefusedWithTheirPlace_data();
    void unfittingLayersAreRefusedWithTheirPlace();
    void unknownNamesAreRefusedWithTheKnownOnes();
    void smallImagesNameTheModel();
    void versionsNameEveryLibrary();
};

void TestNamedModels::namedModelsHaveTheirPublishedSizes()
{
    QCOMPARE(parameterCount(named("softmax", {1, 28, 28}, 10), {1, 28, 28}), std::size_t(7'850));
    QCOMPARE(parameterCount(named("mlp", {1, 28, 28}, 10), {1, 28, 28}), std::size_t(235'146));
    QCOMPARE(parameterCount(named("lenet5", {1, 28, 28}, 10), {1, 28, 28}), std::size_t(61'706));
    QCOMPARE(parameterCount(named("easgd-cnn", {3, 28, 28}, 10), {3, 28, 28}), std::size_t(351'946));
    // 416 + 4640 + 9248 + 18496 + 36928 + 1290, whatever the image size
    for (const ImageShape input : {ImageShape{1, 64, 64}, ImageShape{1, 8, 8}, ImageShape{1, 601, 333}}) {
        QCOMPARE(parameterCount(named("compact-cnn", input, 10), input), std::size_t(71'018));
    }
    // The usual 272,474 of a ResNet-20 with projections, and the bias of the first convolution.
    QCOMPARE(parameterCount(named("resnet20", {3, 32, 32}, 10), {3, 32, 32}), std::size_t(272'474 + 16));
}

void TestNamedModels::namedModelsFollowTheData()
{
    const auto layers = named("lenet5", {3, 32, 32}, 7);
    QCOMPARE(layers.back().units, 7);
    // 456 + 2416 + (16·6·6·120 + 120) + 10164 + 595
    QCOMPARE(parameterCount(layers, {3, 32, 32}), std::size_t(456 + 2'416 + 69'240 + 10'164 + 595));
}

void TestNamedModels::residualBlocksHaveTheTensorsOfTorchvision()
{
    const auto net =
        nn::Net::compile({{residual(4, 2, 2), residual(4, 1, 0), residual(6, 1, 0), linear(2)}, {3, 5, 5}, 1, 1});
    QVERIFY(net);
    QStringList names;
    for (const nn::ParameterView& view : (*net)->parameters()) {
        names << QString::fromStdString(view.name);
    }
    QCOMPARE(
        names.join(' '),
        "layer0.conv1.weight layer0.bn1.weight layer0.bn1.bias layer0.conv2.weight layer0.bn2.weight layer0.bn2.bias "
        "layer0.downsample.0.weight layer0.downsample.1.weight layer0.downsample.1.bias "
        "layer1.conv1.weight layer1.conv1.bias layer1.conv2.weight layer1.conv2.bias "
        "layer2.conv1.weight layer2.conv1.bias layer2.conv2.weight layer2.conv2.bias "
        "layer2.downsample.0.weight layer2.downsample.0.bias layer3.weight layer3.bias");
}

void TestNamedModels::dropoutStandsBeforeTheLastLayerOfEasgdCnn()
{
    const auto layers = named("easgd-cnn", {3, 28, 28}, 10);
    QCOMPARE(int(layers[layers.size() - 2].kind), int(LayerKind::dropout));
    QCOMPARE(layers[layers.size() - 2].rate, 0.5);
}

void TestNamedModels::smallCnnGrowsWithTheImages_data()
{
    QTest::addColumn<int>("height");
    QTest::addColumn<int>("width");
    QTest::addColumn<QList<int>>("filters");
    QTest::newRow("digits") << 8 << 8 << QList<int>{16};
    QTest::newRow("16") << 16 << 16 << QList<int>{16, 32};
    QTest::newRow("clothes") << 28 << 28 << QList<int>{16, 32, 64};
    QTest::newRow("64") << 64 << 64 << QList<int>{16, 32, 64, 128};
    QTest::newRow("224") << 224 << 224 << QList<int>{8, 16, 32, 64, 128, 256};
    QTest::newRow("long") << 16 << 64 << QList<int>{16, 32, 64, 128};
}

void TestNamedModels::smallCnnGrowsWithTheImages()
{
    QFETCH(int, height);
    QFETCH(int, width);
    QFETCH(QList<int>, filters);
    const ImageShape input{3, height, width};
    const auto layers = named("small-cnn", input, 2);
    QList<int> found;
    for (const LayerSpec& layer : layers) {
        if (layer.kind == LayerKind::convolution) {
            found << layer.filters;
            QCOMPARE(layer.kernel, 3);
        }
    }
    QCOMPARE(found, filters);
    QCOMPARE(layers.back().units, 2);
    QCOMPARE(int(layers[layers.size() - 2].kind), int(LayerKind::dropout));
    QVERIFY(parameterCount(layers, input) < 800'000);  // This bounds the message size.
}

void TestNamedModels::everyNamedModelCompilesForItsData()
{
    nn::useOneThread();
    for (const ModelInfo& model : models()) {
        for (const ImageShape input : {ImageShape{1, 28, 28}, ImageShape{3, 28, 28}, ImageShape{3, 32, 40}}) {
            const auto layers = named(model.id.c_str(), input, 12);
            const auto net = nn::Net::compile({layers, input, 2, 3});
            QVERIFY(net);
            QCOMPARE((*net)->parameterCount(), parameterCount(layers, input));
            QCOMPARE((*net)->classes(), 12);
        }
    }
}

void TestNamedModels::flattenIsInsertedWhereItIsMeant()
{
    const auto layers = *resolve({convolution(3, 3), layerOf(LayerKind::relu), linear(5), linear(10)});
    QCOMPARE(layers.size(), std::size_t(5));
    QCOMPARE(int(layers[2].kind), int(LayerKind::flatten));
    QCOMPARE(*resolve(layers), layers);  // Resolving is idempotent.
}

void TestNamedModels::poolingStrideIsSpelledOut()
{
    const auto layers =
        *resolve({pooling(LayerKind::maxPool, 3, 0), pooling(LayerKind::averagePool, 2, 1), linear(10)});
    QCOMPARE(layers[0].stride, 3);
    QCOMPARE(layers[1].stride, 1);
}

void TestNamedModels::unfittingLayersAreRefusedWithTheirPlace_data()
{
    QTest::addColumn<std::vector<LayerSpec>>("layers");
    QTest::addColumn<QString>("expectedError");
    const LayerSpec relu = layerOf(LayerKind::relu);
    const LayerSpec flatten = layerOf(LayerKind::flatten);
    LayerSpec dropAll = layerOf(LayerKind::dropout);
    dropAll.rate = 1.0;
    using Layers = std::vector<LayerSpec>;
    QTest::newRow("kernel larger than image")
        << Layers{convolution(4, 29), linear(10)} << "model.layers[0].kernel: the 29 × 29 kernel";
    QTest::newRow("pooled to nothing") << Layers{pooling(LayerKind::maxPool, 20), pooling(LayerKind::maxPool, 2),
                                                 linear(10)}
                                       << "model.layers[1].kernel";
    QTest::newRow("no kernel") << Layers{convolution(4, 0), linear(10)} << "model.layers[0].kernel";
    QTest::newRow("negative kernel") << Layers{pooling(LayerKind::maxPool, -2), linear(10)} << "model.layers[0].kernel";
    QTest::newRow("no stride") << Layers{convolution(4, 3, 0), linear(10)} << "model.layers[0].stride";
    QTest::newRow("negative stride") << Layers{pooling(LayerKind::averagePool, 2, -1), linear(10)}
                                     << "model.layers[0].stride";
    QTest::newRow("padding beyond kernel") << Layers{convolution(4, 3, 1, 3), linear(10)} << "model.layers[0].padding";
    QTest::newRow("pooling of padding only")
        << Layers{pooling(LayerKind::maxPool, 3, 1, 2), linear(10)} << "model.layers[0].padding";
    QTest::newRow("no filters") << Layers{convolution(0, 3), linear(10)} << "model.layers[0].filters";
    QTest::newRow("no units") << Layers{linear(0), linear(10)} << "units";
    QTest::newRow("two thousand million units") << Layers{linear(2'000'000'000), linear(10)} << "units";
    QTest::newRow("too many parameters") << Layers{linear(60'000), linear(60'000), linear(10)} << "too large";
    QTest::newRow("too many activations") << Layers{convolution(60'000, 1), linear(10)} << "too large";
    QTest::newRow("convolution on a vector") << Layers{flatten, convolution(4, 3), linear(10)} << "flat vector";
    QTest::newRow("pooling behind linear")
        << Layers{linear(30), pooling(LayerKind::maxPool, 1), linear(10)} << "flat vector";
    QTest::newRow("no linear layer at the end") << Layers{linear(10), relu} << "the last layer must be linear";
    QTest::newRow("drop everything") << Layers{dropAll, linear(10)} << "model.layers[0].rate";
    QTest::newRow("no groups") << Layers{groupNorm(0), linear(10)} << "model.layers[0].groups is 0";
    QTest::newRow("unequal groups")
        << Layers{convolution(6, 3), groupNorm(4), linear(10)}
        << "model.layers[1].groups is 4; it must be a divisor of the number of channels, which is 6";
    QTest::newRow("unequal groups in a block") << Layers{residual(6, 1, 4), linear(10)} << "model.layers[0].groups";
    QTest::newRow("negative groups in a block") << Layers{residual(6, 1, -2), linear(10)} << "model.layers[0].groups";
    QTest::newRow("block without stride") << Layers{residual(6, 0, 2), linear(10)} << "model.layers[0].stride";
    QTest::newRow("block without filters") << Layers{residual(0, 1, 2), linear(10)} << "model.layers[0].filters";
    QTest::newRow("block on a vector") << Layers{flatten, residual(6, 1, 2), linear(10)} << "flat vector";
    QTest::newRow("too many activations inside a block")
        << Layers{residual(3'000, 1, 2), linear(10)} << "model.layers[0] (residual) makes the model too large";
    const LayerSpec frozen = layerOf(LayerKind::frozenBatchNorm);
    QTest::newRow("frozen normalization first") << Layers{frozen, linear(10)} << "must directly follow a convolution";
    QTest::newRow("frozen normalization behind relu")
        << Layers{convolution(4, 3), relu, frozen, linear(10)} << "model.layers[2]: a frozen-batch-norm layer";
    QTest::newRow("a thousand layers") << Layers(1'000, linear(10)) << "between 1 and 100";
}

void TestNamedModels::unfittingLayersAreRefusedWithTheirPlace()
{
    QFETCH(std::vector<LayerSpec>, layers);
    QFETCH(QString, expectedError);
    const auto resolved = resolve(layers);
    QVERIFY(!resolved);
    const QString errorText = QString::fromStdString(resolved.error().str());
    QVERIFY2(errorText.contains(expectedError), qPrintable(errorText));
    QVERIFY2(!errorText.contains('%'), qPrintable(errorText));  // No placeholder is left.
    QCOMPARE(parameterCount(layers, {1, 28, 28}), std::size_t(0));
}

void TestNamedModels::unknownNamesAreRefusedWithTheKnownOnes()
{
    ModelSpec model;
    model.id = "resnet";
    const auto resolved = resolveModel(model, {1, 28, 28}, 10);
    QVERIFY(!resolved);
    QVERIFY(resolved.error().str().find("softmax, mlp, lenet5, easgd-cnn, small-cnn, compact-cnn") !=
            std::string::npos);
}

void TestNamedModels::smallImagesNameTheModel()
{
    const auto resolved = resolveModel({"lenet5", {}}, {1, 8, 8}, 10);
    QVERIFY(!resolved);
    QVERIFY(resolved.error().str().starts_with("The model lenet5 needs larger images than 8 × 8"));
    QVERIFY(resolveModel({"mlp", {}}, {1, 8, 8}, 10));
    QVERIFY(resolveModel({"compact-cnn", {}}, {1, 8, 8}, 10));
}

void TestNamedModels::versionsNameEveryLibrary()
{
    const QString text = QString::fromStdString(versions());
    QVERIFY2(QRegularExpression("^gossiplab \\d+\\.\\d+\\.\\d+, oneDNN \\d+\\.\\d+\\.\\d+, TBB \\d{4}(\\.\\d+){1,2}$")
                 .match(text)
                 .hasMatch(),
             qPrintable(text));
}

QTEST_GUILESS_MAIN(TestNamedModels)

}  // namespace test_named_models

#include "test_named_models.moc"
