// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/nn/layer_descriptor.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

/// Reads the weights that PyTorch and other programs have saved.
namespace gossip::nn {

struct StoredTensor {
    std::vector<int> dims;      ///< In PyTorch order.
    std::vector<float> values;  ///< Row-major.
};

/// The contents of a safetensors file.
struct StoredWeights {
    std::map<std::string, StoredTensor> tensors;  ///< By name. Integer tensors, which only count batches, are left out.
    std::map<std::string, std::string> metadata;
};

/// Parses the untrusted contents of a safetensors file and converts its floating-point tensors to f32. A prefix
/// that all names have before their layer, such as "module." or "_orig_mod.", is dropped.
/// \param source  The file name to use in error messages.
Result<StoredWeights> parseSafetensors(std::string_view bytes, const std::string& source);

/// Returns the number of outputs that \p stored has for the last of \p layers, a linear one, or 0 if it is not stored.
int storedOutputCount(const StoredWeights& stored, const std::vector<LayerSpec>& layers);

/// Returns the parameters of \p layers as row-major tensors in the order of parameterShapes(), each taken from the
/// stored tensor of the same name, such as "layer3.weight". The file may omit the prefix "layer" from all names, as a
/// torch.nn.Sequential does ("3.weight"). The file may also number its layers without counting the flatten layer. A
/// convolution or linear layer whose bias is not stored gets zeros.
///
/// Frozen batch normalization, if it is stored, is folded into the convolution before it: with a = γ / √(σ² + ε), the
/// weights become a · W and the bias β + a · (b − μ).
///
/// Fails if a tensor is missing, has another shape, is not finite or belongs to no layer.
/// \param shapes  The shapes of \p layers.
Result<std::vector<float>> importWeights(const StoredWeights& stored, const std::vector<LayerSpec>& layers,
                                         const std::vector<LayerShape>& shapes, const std::string& source);

}  // namespace gossip::nn
