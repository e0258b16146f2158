// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/net.h"

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <span>
#include <utility>
#include <vector>

/// Helpers shared by the neural network tests.
namespace gossip::test {

/// Allocates memory aligned to 64 bytes, as flat parameter arrays require.
template <class T>
struct AlignedAllocator {
    using value_type = T;
    AlignedAllocator() = default;
    template <class U>
    AlignedAllocator(const AlignedAllocator<U>&)
    {}
    T* allocate(std::size_t n) { return static_cast<T*>(::operator new (n * sizeof(T), std::align_val_t{64})); }
    void deallocate(T* p, std::size_t) { ::operator delete (p, std::align_val_t{64}); }
    bool operator==(const AlignedAllocator&) const { return true; }
};
using Floats = std::vector<float, AlignedAllocator<float>>;

inline LayerSpec layerOf(LayerKind kind)
{
    LayerSpec layer;
    layer.kind = kind;
    return layer;
}

inline LayerSpec linear(int units)
{
    LayerSpec layer = layerOf(LayerKind::linear);
    layer.units = units;
    return layer;
}

inline LayerSpec convolution(int filters, int kernel, int stride = 1, int padding = 0)
{
    LayerSpec layer = layerOf(LayerKind::convolution);
    layer.filters = filters;
    layer.kernel = kernel;
    layer.stride = stride;
    layer.padding = padding;
    return layer;
}

/// \param stride  0 means the kernel size
inline LayerSpec pooling(LayerKind kind, int kernel, int stride = 0, int padding = 0)
{
    LayerSpec layer = layerOf(kind);
    layer.kernel = kernel;
    layer.stride = stride;
    layer.padding = padding;
    return layer;
}

inline LayerSpec groupNorm(int groups)
{
    return {.kind = LayerKind::groupNorm, .groups = groups};
}

inline LayerSpec residual(int filters, int stride, int groups)
{
    return {.kind = LayerKind::residual, .filters = filters, .stride = stride, .groups = groups};
}

/// Returns compact-cnn with a random last layer. Its own starts at zero, which would hide all other layers from a test.
inline std::vector<LayerSpec> randomCompactCnn(const ImageShape& input, int classes)
{
    std::vector<LayerSpec> layers = *resolveModel({.id = "compact-cnn", .layers = {}}, input, classes);
    layers.back().init = Initialization::uniform;
    return layers;
}

/// Generates values by the same formula as make_golden.py, which produced data/golden.json.
inline std::vector<float> fill(std::size_t count, int seed, double amplitude)
{
    std::vector<float> values(count);
    for (std::size_t i = 0; i < count; ++i) {
        const double x = double(i);
        values[i] = float(amplitude * std::sin(0.7 * x + 1.3 * seed + 0.001 * x * x));
    }
    return values;
}

/// Gives every normalization its own scales and shifts. They start as ones and zeros, which would hide mistakes.
inline void varyNormalizations(const nn::Net& net, std::span<float> flat)
{
    const std::vector<nn::ParameterView>& views = net.parameters();
    for (std::size_t t = 0; t < views.size(); ++t) {
        if (views[t].init == Initialization::ones) {
            const std::vector<float> changes = fill(2 * views[t].count(), int(t), 0.5);
            for (std::size_t c = 0; c < views[t].count(); ++c) {
                flat[views[t].offset + c] += changes[2 * c];
                flat[views[t + 1].offset + c] += changes[2 * c + 1];
            }
        }
    }
}

}  // namespace gossip::test
