// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/dataset.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// The built-in models, and how a model is fitted to the data.
namespace gossip {

inline constexpr const char* kTableModel = "piecewise-linear";
inline constexpr const char* kPatchHead = "patch-head";  ///< The model on top of a backbone.

/// Describes a built-in model.
struct ModelInfo {
    std::string id;
    std::string help;  ///< Help text, marked with GOSSIP_TEXT.
};

/// Returns all built-in models.
const std::vector<ModelInfo>& models();

/// Returns the layers of \p model adapted to the data; the last linear layer gets one unit per class. Fails if the
/// model does not fit the data, e.g. if a kernel is larger than its input.
/// \param goodClass  The index of the defect-free class. Only a patch head uses it.
Result<std::vector<LayerSpec>> resolveModel(const ModelSpec& model, const ImageShape& input, int classes,
                                            std::optional<int> goodClass = {});

/// Returns the number of trainable parameters of a network with these layers, or 0 if they do not fit the input.
std::size_t parameterCount(const std::vector<LayerSpec>& layers, const ImageShape& input);

}  // namespace gossip
