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
inline constexpr int kRandomBackboneFeatures = 3 * 64;

/// Writes a narrow DINOv2-small with random weights as the transformers library would save it, and returns \p path.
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
    constexpr int kWidth = 64;
    const auto addLinear = [&](const std::string& name, int out, int in) {
        addTensor(name + ".weight", {out, in}, 0.0, std::sqrt(3.0 / in));
        addTensor(name + ".bias", {out}, 0.0, 0.1);
    };
    addTensor("embeddings.cls_token", {1, 1, kWidth}, 0.0, 1.0);
    addTensor("embeddings.position_embeddings", {1, 1 + 37 * 37, kWidth}, 0.0, 0.1);
    addLinear("embeddings.patch_embeddings.projection", kWidth, 3 * 14 * 14);
    for (int index = 0; index < 12; ++index) {
        const std::string block = "encoder.layer." + std::to_string(index) + ".";
        for (const char* name : {"attention.query", "attention.key", "attention.value", "output.dense"}) {
            addLinear(block + "attention." + name, kWidth, kWidth);
        }
        addLinear(block + "mlp.fc1", 4 * kWidth, kWidth);
        addLinear(block + "mlp.fc2", kWidth, 4 * kWidth);
        for (const char* number : {"1", "2"}) {
            addTensor(block + "norm" + number + ".weight", {kWidth}, 1.0, 0.2);
            addTensor(block + "norm" + number + ".bias", {kWidth}, 0.0, 0.1);
            addTensor(block + "layer_scale" + number + ".lambda1", {kWidth}, 0.5, 0.2);
        }
    }
    const std::string text = header.dump();
    const std::uint64_t length = text.size();
    std::ofstream file(path, std::ios::binary);
    file.write(reinterpret_cast<const char*>(&length), sizeof length) << text;
    file.write(reinterpret_cast<const char*>(values.data()), std::streamsize(values.size() * sizeof(float)));
    return path;
}

}  // namespace gossip::test
