// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer_descriptor.h"

#include <array>

/// The table of all kinds of layers. To add one, add its enumerator to LayerKind, write its file in nn/layers, and list
/// its descriptor here.
namespace gossip::nn {

LayerDescriptor linearDescriptor();
LayerDescriptor convolutionDescriptor();
LayerDescriptor reluDescriptor();
LayerDescriptor maxPoolingDescriptor();
LayerDescriptor averagePoolingDescriptor();
LayerDescriptor flattenDescriptor();
LayerDescriptor dropoutDescriptor();
LayerDescriptor subtractMeanDescriptor();
LayerDescriptor globalAveragePoolingDescriptor();
LayerDescriptor globalMaxPoolingDescriptor();
LayerDescriptor globalAverageMaxPoolingDescriptor();
LayerDescriptor groupNormDescriptor();
LayerDescriptor frozenBatchNormDescriptor();
LayerDescriptor residualDescriptor();
LayerDescriptor hingesDescriptor();
LayerDescriptor patchHeadDescriptor();

/// In the order of LayerKind.
inline constexpr std::array kLayerTable{linearDescriptor,
                                        convolutionDescriptor,
                                        reluDescriptor,
                                        maxPoolingDescriptor,
                                        averagePoolingDescriptor,
                                        flattenDescriptor,
                                        dropoutDescriptor,
                                        subtractMeanDescriptor,
                                        globalAveragePoolingDescriptor,
                                        globalMaxPoolingDescriptor,
                                        globalAverageMaxPoolingDescriptor,
                                        groupNormDescriptor,
                                        frozenBatchNormDescriptor,
                                        residualDescriptor,
                                        hingesDescriptor,
                                        patchHeadDescriptor};

}  // namespace gossip::nn
