// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer_descriptor.h"

/// A residual block computes relu(main(x) + shortcut(x)), where both branches are lists of ordinary layers. It is the
/// BasicBlock of torchvision (He et al., arXiv 1512.03385, figure 2).
namespace gossip::nn {

struct ResidualBranch {
    std::vector<LayerSpec> layers;
    std::vector<LayerShape> shapes;
};

/// The parameters of a block are those of `main` followed by those of `shortcut`.
struct ResidualBranches {
    ResidualBranch main;
    ResidualBranch shortcut;  ///< Empty if the block has stride 1 and keeps the number of channels.
};

/// Returns the branches of \p block, which must be valid for the input \p in.
/// \param name  The name of the block, with which the names of its parameters begin.
ResidualBranches residualBranches(const LayerSpec& block, const ImageShape& in, const std::string& name = {});

/// Creates a block from the layers of its branches.
std::unique_ptr<Layer> makeResidualBlock(std::vector<std::unique_ptr<Layer>> main,
                                         std::vector<std::unique_ptr<Layer>> shortcut);

}  // namespace gossip::nn
