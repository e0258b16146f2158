// SPDX-License-Identifier: GPL-3.0-or-later
// Whatever the table of layers lists works in scenarios, networks and model files.
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/learning/nn/layer_descriptor.h"
#include "engine/learning/nn/net.h"
#include "engine/scenario/parser.h"

#include <QTest>

#include <variant>

namespace test_layer_table {

using namespace gossip;

namespace {

constexpr ImageShape kInput{2, 6, 6};

/// Returns a layer of the given kind with every required key set to 2, between a convolution and a linear layer.
std::vector<LayerSpec> layersWith(const nn::LayerDescriptor& descriptor)
{
    LayerSpec layer{.kind = descriptor.kind,
                    .init = descriptor.hasParameters ? Initialization::he : Initialization::uniform};
    for (const nn::LayerField& field : descriptor.fields) {
        std::visit([&](auto member) { layer.*member = layer.*member < field.minimum ? 2 : layer.*member; },
                   field.member);
    }
    return {{.kind = LayerKind::convolution, .filters = 4, .kernel = 1},
            layer,
            {.kind = LayerKind::linear, .units = 2, .init = Initialization::zeros}};
}

}  // namespace

class TestLayerTable : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theTableHasTheOrderOfTheKinds();
    void everyKindSurvivesAScenario();
    void everyKindCompilesAndSurvivesAnOnnxFile();
};

void TestLayerTable::theTableHasTheOrderOfTheKinds()
{
    for (const nn::LayerDescriptor& descriptor : nn::layerDescriptors()) {
        QCOMPARE(&nn::descriptorOf(descriptor.kind), &descriptor);
    }
}

void TestLayerTable::everyKindSurvivesAScenario()
{
    for (const nn::LayerDescriptor& descriptor : nn::layerDescriptors()) {
        Scenario scenario;
        scenario.model = {"", layersWith(descriptor)};
        const Result<Scenario> read = parseScenario(toJson(scenario));
        QVERIFY2(read, descriptor.name);
        QVERIFY2(read->model.layers == scenario.model.layers, descriptor.name);
    }
}

void TestLayerTable::everyKindCompilesAndSurvivesAnOnnxFile()
{
    nn::useOneThread();
    for (const nn::LayerDescriptor& descriptor : nn::layerDescriptors()) {
        if (descriptor.kind == LayerKind::hinges || descriptor.kind == LayerKind::patchHead) {
            continue;  // They cannot follow other layers. The tests of the study export both.
        }
        TrainedModel model;
        model.network.layers = layersWith(descriptor);
        model.network.input = kInput;
        model.input = PixelInput{kInput};
        model.setNetworkScaling({{1.0F, 2.0F}, {1.0F, 2.0F}});
        model.classNames = {"good", "bad"};
        const auto net =
            nn::Net::compile({.layers = model.network.layers, .input = kInput, .batch = 1, .inferenceBatch = 1});
        QVERIFY2(net, descriptor.name);
        for (const nn::ParameterView& view : (*net)->parameters()) {
            model.network.dims.push_back(view.dims);
        }
        model.network.parameters.assign((*net)->parameterCount(), 0.5F);
        const Result<std::string> bytes = toOnnx(model);
        QVERIFY2(bytes, descriptor.name);
        const auto read = fromOnnx(*bytes, "model.onnx");
        QVERIFY2(read, descriptor.name);
        QVERIFY2(read->network.layers == model.network.layers, descriptor.name);
        QCOMPARE(read->network.parameters, model.network.parameters);
    }
}

QTEST_GUILESS_MAIN(TestLayerTable)

}  // namespace test_layer_table

#include "test_layer_table.moc"
