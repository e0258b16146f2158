// SPDX-License-Identifier: GPL-3.0-or-later
// Format (https://github.com/huggingface/safetensors, "Format"): the header length (64 bits, little-endian), the JSON
// header, and then the values of all tensors without gaps.
#include "model_io/safetensors.h"

#include "model_io/onnx_metadata.h"

#include <gossip/core/atomic_file.h>
#include <gossip/core/string_utils.h>

#include <nlohmann/json.hpp>

#include <cstdint>
#include <functional>
#include <numeric>

namespace gossip::exporters {

namespace {

constexpr std::size_t kAlignment = 8;  // In bytes. Readers that map the file expect aligned values.

bool hasParameters(const LayerSpec& layer)
{
    return layer.kind == LayerKind::linear || layer.kind == LayerKind::convolution;
}

/// Returns the names of the parameter tensors, in the model's order.
std::vector<std::string> tensorNames(const std::vector<LayerSpec>& layers)
{
    std::vector<std::string> names;
    for (std::size_t i = 0; i < layers.size(); ++i) {
        if (hasParameters(layers[i])) {
            names.push_back("layer" + std::to_string(i) + ".weight");
            names.push_back("layer" + std::to_string(i) + ".bias");
        }
    }
    return names;
}

}  // namespace

std::string toSafetensors(const TrainedModel& model)
{
    nlohmann::ordered_json header;
    header["__metadata__"] = metadataOf(model);
    header["__metadata__"]["format"] = "pt";
    const std::vector<std::string> names = tensorNames(model.layers);
    std::size_t offset = 0;
    for (std::size_t i = 0; i < model.dims.size(); ++i) {
        const std::vector<int>& dims = model.dims[i];
        const std::size_t end =
            offset + sizeof(float) * std::accumulate(dims.begin(), dims.end(), std::size_t{1}, std::multiplies<>());
        header[names[i]] = {{"dtype", "F32"}, {"shape", dims}, {"data_offsets", {offset, end}}};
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
    bytes.append(reinterpret_cast<const char*>(model.parameters.data()), model.parameters.size() * sizeof(float));
    return bytes;
}

Result<void> writeModel(const TrainedModel& model, const std::string& path)
{
    if (toLowerAscii(path).ends_with(".safetensors")) {
        return platform::writeFileAtomically(path, toSafetensors(model));
    }
    const Result<std::string> bytes = toOnnx(model);
    return bytes ? platform::writeFileAtomically(path, *bytes) : Result<void>(bytes.error());
}

}  // namespace gossip::exporters
