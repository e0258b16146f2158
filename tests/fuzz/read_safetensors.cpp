// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/initial_model.h"
#include "engine/learning/model_files/safetensors.h"
#include "tests/engine/learning/nn/safetensors_file.h"
#include "tests/fuzz/fuzz_target.h"

using namespace gossip;

static const std::vector<LayerSpec> kLayers{{.kind = LayerKind::convolution, .filters = 1, .kernel = 1},
                                            {.kind = LayerKind::frozenBatchNorm},
                                            {.kind = LayerKind::flatten},
                                            {.kind = LayerKind::linear, .units = 2}};
constexpr ImageShape kPixel{1, 1, 1};

std::vector<QByteArray> fuzz::seeds()
{
    TrainedModel own;
    own.network.layers = kLayers;
    own.network.input = kPixel;
    own.input = PixelInput{kPixel};
    own.network.parameters = {1, 2, 3, 4, 5, 6};
    own.setNetworkScaling({{1}, {1}});
    own.classNames = {"b", "c"};
    const nn::StoredTensor one{{1}, {1}};
    return {QByteArray::fromStdString(*toSafetensors(own)),
            QByteArray::fromStdString(test::safetensorsFile({{"0.weight", {{1, 1, 1, 1}, {2}}},
                                                             {"1.weight", one},
                                                             {"1.bias", one},
                                                             {"1.running_mean", one},
                                                             {"1.running_var", one},
                                                             {"3.weight", {{3, 1}, {1, 2, 3}}},
                                                             {"3.bias", {{3}, {1, 2, 3}}}})),
            QByteArray::fromStdString(test::safetensorsFile(R"({"a":{"dtype":"F16","shape":[2],"data_offsets":[0,4]},)"
                                                            R"("b":{"dtype":"F64","shape":[],"data_offsets":[4,12]}})",
                                                            "twelve bytes"))};
}

/// Reads a safetensors file as `model.init`.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    Scenario scenario;
    scenario.model = {.id = "", .layers = kLayers, .init = fuzz::written("init.safetensors", {data, size})};
    const Dataset dataset{.id = "", .shape = kPixel, .classNames = {"a", "b"}, .train = {}, .test = {}};
    if (const auto initial = loadInitialModel(scenario, dataset)) {
        fuzz::must(initial->parameters.size() == 6 && initial->scaling.mean.size() <= 1);
    } else {
        fuzz::mustBeOneSentence(initial.error().message);
    }
    return 0;
}
