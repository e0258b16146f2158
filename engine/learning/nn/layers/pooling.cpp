// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layers/pooling.h"

namespace gossip::nn {

int poolingStride(const LayerSpec& layer)
{
    return withDefaults(layer).stride;
}

std::vector<LayerField> poolingFields()
{
    return {
        {.key = "kernel", .member = &LayerSpec::kernel, .minimum = 1, .maximum = 64},
        {.key = "stride", .member = &LayerSpec::stride, .minimum = 0, .maximum = 64, .defaultsTo = &LayerSpec::kernel},
        {.key = "padding",
         .member = &LayerSpec::padding,
         .minimum = 0,
         .maximum = 64,
         .atMostHalfOf = &LayerSpec::kernel}};
}

Result<LayerShape> poolingShape(const LayerContext& context)
{
    // As in PyTorch, the padding is at most half the kernel. Every window then covers an input pixel.
    GOSSIP_TRY_ASSIGN(const ImageShape out, context.slideWindow(context.in.channels, context.spec.kernel / 2));
    return LayerShape{context.in, out};
}

}  // namespace gossip::nn
