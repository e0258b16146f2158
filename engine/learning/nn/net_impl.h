// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/program.h"

namespace gossip::nn {

/// A range of the flat array that belongs to no tensor. It is zero in every gradient.
struct PaddingRange {
    std::size_t offset = 0;
    std::size_t count = 0;
};

/// The immutable result of Net::compile().
struct CompiledNet {
    NetOptions options;
    int classes = 0;
    dnnl::engine engine{dnnl::engine::kind::cpu, 0};
    std::vector<ParameterView> views;
    std::vector<Layout> layouts;       ///< Layouts of the parameter tensors.
    std::vector<Layout> plainLayouts;  ///< row-major, with the same logical dimensions as in `layouts`
    std::size_t parameterCount = 0;
    std::size_t flatSize = 0;
    std::vector<PaddingRange> gaps;
    Program training;
    Program inference;
    std::vector<std::string> implementations;
};

struct Net::Impl : CompiledNet {};

}  // namespace gossip::nn
