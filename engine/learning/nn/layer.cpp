// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer.h"

namespace gossip::nn {

Tensor ParameterTable::add(const ParameterShape& shape)
{
    const ParameterView& view = m_all.emplace_back(shape.name, shape.dims, m_floats, shape.fanIn, shape.init);
    m_floats += view.count();
    return {plainLayout({shape.dims.begin(), shape.dims.end()}),
            {MemoryRegion::parameters, view.offset * sizeof(float)},
            nullptr};
}

}  // namespace gossip::nn
