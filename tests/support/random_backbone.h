// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"

#include <nlohmann/json.hpp>

#include <cmath>
#include <cstdint>
#include <fstream>
#include <string>
#include <vector>

namespace gossip::test {

/// The number of features of the backbone that writeRandomBackbone() writes.
inline constexpr int kRandomBackboneFeatures = 2 * (8 + 12);

/// Writes a narrow ResNet-18 with random weights as timm would save it, and returns \p path.
inline std::string writeRandomBackbone(const std::string& path, std::uint64_t seed = 1, const std::string& prefix = "")
{
    RandomStream random(seed, RandomPurpose::init, 0);
    nlohmann::json header;
    std::vector<float> values;
    const auto addTensor = [&](const std::string& name, const std::vector<int>& dims, double center, double spread) {
        const std::size_t first = values.size();
        std::size_t count = 1;
        for (const int dim : dims) {
            count *= std::size_t(dim);
        }
        while (values.size() < first + count) {
            values.push_back(float(center + spread * (2.0 * random.uniform() - 1.0)));
        }
        header[prefix + name] = {{"dtype", "F32"}, {"shape", dims}, {"data_offsets", {4 * first, 4 * values.size()}}};
    };
    const auto addConvolution = [&](const std::string& name, const std::string& norm, int out, int in, int kernel) {
        addTensor(name + ".weight", {out, in, kernel, kernel}, 0.0, std::sqrt(4.0 / (in * kernel * kernel)));
        addTensor(norm + ".weight", {out}, 1.0, 0.2);
        addTensor(norm + ".bias", {out}, 0.1, 0.1);
        addTensor(norm + ".running_mean", {out}, 0.0, 0.1);
        addTensor(norm + ".running_var", {out}, 1.0, 0.2);
    };
    int channels = 4;
    addConvolution("conv1", "bn1", channels, 3, 7);
    for (int stage = 1; stage <= 4; ++stage) {
        for (const char* block : {".0.", ".1."}) {
            const std::string name = "layer" + std::to_string(stage) + block;
            const int filters = 4 * stage;
            addConvolution(name + "conv1", name + "bn1", filters, channels, 3);
            addConvolution(name + "conv2", name + "bn2", filters, filters, 3);
            if (filters != channels) {
                addConvolution(name + "downsample.0", name + "downsample.1", filters, channels, 1);
            }
            channels = filters;
        }
    }
    addTensor("fc.weight", {10, channels}, 0.0, 1.0);
    addTensor("fc.bias", {10}, 0.0, 1.0);

    const std::string text = header.dump();
    const std::uint64_t length = text.size();
    std::ofstream file(path, std::ios::binary);
    file.write(reinterpret_cast<const char*>(&length), sizeof length) << text;
    file.write(reinterpret_cast<const char*>(values.data()), std::streamsize(values.size() * sizeof(float)));
    return path;
}

}  // namespace gossip::test
