// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/program.h"

namespace gossip::nn {

/// The immutable result of Net::compile().
struct CompiledNet {
    NetOptions options;
    int classes = 0;
    dnnl::engine engine{dnnl::engine::kind::cpu, 0};
    std::vector<ParameterView> views;
    std::size_t parameterCount = 0;
    Program training;
    Program inference;
    std::vector<std::string> implementations;
};

struct Net::Impl : CompiledNet {};

}  // namespace gossip::nn
