// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer.h"

namespace gossip::nn {

Tensor ParameterTable::add(const ParameterShape& shape, const Layout& layout)
{
    constexpr std::size_t kFloatsPerCacheLine = 16;
    Parameter parameter;
    parameter.layout = layout;
    parameter.view = {.name = shape.name,
                      .dims = shape.dims,
                      .offset = m_floats,
                      .storage = layout.get_size() / sizeof(float),
                      .fanIn = shape.fanIn,
                      .init = shape.init};
    m_floats += (parameter.view.storage + kFloatsPerCacheLine - 1) / kFloatsPerCacheLine * kFloatsPerCacheLine;
    m_all.push_back(parameter);
    return {layout, {MemoryRegion::parameters, parameter.view.offset * sizeof(float)}, nullptr};
}

}  // namespace gossip::nn
