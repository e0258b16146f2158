// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer_table.h"

namespace gossip::nn {
namespace {

Result<LayerShape> flattenShape(const LayerContext& context)
{
    return LayerShape{context.in, {int(context.in.size()), 1, 1}};
}

}  // namespace

LayerDescriptor flattenDescriptor()
{
    // The layer computes nothing, because linear layers read images in place. It has no ONNX node of its own, because
    // the ONNX writer adds a Flatten node before the first layer with LayerInput::flat.
    return {.kind = LayerKind::flatten, .name = "flatten", .input = LayerInput::flat, .shape = flattenShape};
}

}  // namespace gossip::nn
