// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/weights.h"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace gossip::test {

/// Returns a safetensors file with this header and these values, whether or not they agree.
inline std::string safetensorsFile(const std::string& header, const std::string& values)
{
    const std::uint64_t size = header.size();
    return std::string(reinterpret_cast<const char*>(&size), sizeof(size)) + header + values;
}

/// Returns a safetensors file with F32 tensors and no metadata.
inline std::string safetensorsFile(const std::map<std::string, nn::StoredTensor>& tensors)
{
    nlohmann::json header;
    std::string values;
    for (const auto& [name, tensor] : tensors) {
        const std::size_t begin = values.size();
        values.append(reinterpret_cast<const char*>(tensor.values.data()), tensor.values.size() * sizeof(float));
        header[name] = {{"dtype", "F32"}, {"shape", tensor.dims}, {"data_offsets", {begin, values.size()}}};
    }
    return safetensorsFile(header.dump(), values);
}

}  // namespace gossip::test
