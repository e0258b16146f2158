// SPDX-License-Identifier: GPL-3.0-or-later
// Format (https://github.com/huggingface/safetensors, "Format"): the header length (64 bits, little-endian), the JSON
// header, and then the values of all tensors without gaps.
#include "engine/learning/model_files/safetensors.h"

#include "engine/learning/model_files/onnx_metadata.h"
#include "engine/learning/nn/shapes.h"

#include <nlohmann/json.hpp>

#include <cstdint>

namespace gossip {

namespace {

constexpr std::size_t kAlignment = 8;  // In bytes. Readers that map the file expect aligned values.

}  // namespace

Result<std::string> toSafetensors(const TrainedModel& model)
{
    if (model.gaussian() != nullptr) {
        return error(GOSSIP_TEXT("The weights alone are only a part of this model. Export it as ONNX."));
    }
    GOSSIP_TRY_ASSIGN(const auto shapes, nn::layerShapes(model.network.layers, model.network.input));
    nlohmann::ordered_json header;
    header["__metadata__"] = metadataOf(model);
    // By the convention of the Hugging Face libraries, "pt" marks tensors in PyTorch's layout.
    header["__metadata__"]["format"] = "pt";
    std::size_t offset = 0;
    for (const nn::ParameterShape& parameter : nn::parameterShapes(shapes)) {
        const std::size_t end = offset + sizeof(float) * parameter.count();
        header[parameter.name] = {{"dtype", "F32"}, {"shape", parameter.dims}, {"data_offsets", {offset, end}}};
        offset = end;
    }
    std::string text = header.dump(-1, ' ', true, nlohmann::ordered_json::error_handler_t::replace);
    text.resize((text.size() + kAlignment - 1) / kAlignment * kAlignment, ' ');
    std::string bytes;
    bytes.reserve(sizeof(std::uint64_t) + text.size() + offset);
    for (std::size_t i = 0; i < sizeof(std::uint64_t); ++i) {
        bytes += char(std::uint64_t(text.size()) >> (8 * i));
    }
    bytes += text;
    bytes.append(reinterpret_cast<const char*>(model.network.parameters.data()),
                 model.network.parameters.size() * sizeof(float));
    return bytes;
}

}  // namespace gossip
