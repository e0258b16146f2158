// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/attention.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/bilinear.h"
#include "engine/learning/backbone/linear_layer.h"
#include "engine/learning/backbone/rounding.h"
#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/onednn.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <mutex>
#include <optional>
#include <span>

namespace gossip {

namespace {

nn::Layout matrixLayout(int rows, int columns)
{
    return {{rows, columns}, nn::Type::f32, dnnl::memory::format_tag::ab};
}

/// The linear layers of a block. The first gives the queries, keys and values side by side.
struct BlockLayers {
    LinearLayer attention;
    LinearLayer projection;
    LinearLayer expansion;
    LinearLayer contraction;
};

/// \param layers  Begin with those of the block, in the order of Backbone::Role.
BlockLayers packBlock(std::span<const Backbone::Dense> layers, int tokens, Precision precision, Precision ofMlp,
                      const dnnl::engine& engine)
{
    const std::span parts = layers.first(Backbone::projection);
    const int width = parts.front().inputs;
    std::vector<float> weights;
    for (int input = 0; input < width; ++input) {
        for (const Backbone::Dense& part : parts) {
            const std::span row = part.weights.subspan(std::size_t(input) * std::size_t(width), std::size_t(width));
            weights.insert(weights.end(), row.begin(), row.end());
        }
    }
    std::vector<float> biases;
    for (const Backbone::Dense& part : parts) {
        biases.insert(biases.end(), part.biases.begin(), part.biases.end());
    }
    using enum LinearLayer::Output;
    return {.attention = {{width, 3 * width, weights, biases}, tokens, stored, precision, engine},
            .projection = {layers[Backbone::projection], tokens, added, precision, engine},
            .expansion = {layers[Backbone::expansion], tokens, activated, ofMlp, engine},
            .contraction = {layers[Backbone::contraction], tokens, added, ofMlp, engine}};
}

/// The activations of one image on its way through the blocks. All matrices have one row per token.
class Transformer {
public:
    Transformer(const std::vector<float>& positions, int width, Precision precision, const dnnl::engine& engine)
        : m_stream(engine),
          m_width(width),
          m_count(int(positions.size()) / width),
          m_tokens(newMatrix(width)),
          m_attention(m_count, width, precision)
    {
        std::ranges::copy(positions, m_tokens);
    }

    /// Adds the embedded patches to the positions of all tokens but the first, which is the class token.
    void embed(const LinearLayer& layer, const std::vector<float>& pixels)
    {
        layer.apply(pixels.data(), m_tokens + m_width, m_scratch, m_stream);
    }

    void runBlock(const BlockLayers& layers)
    {
        layers.attention.apply(normalize(), m_hidden, m_scratch, m_stream);
        m_attention.apply(m_hidden, m_normalized, m_stream);
        layers.projection.apply(m_normalized, m_tokens, m_scratch, m_stream);
        layers.expansion.apply(normalize(), m_hidden, m_scratch, m_stream);
        layers.contraction.apply(m_hidden, m_tokens, m_scratch, m_stream);
    }

    /// Returns the tokens with a mean of 0 and a variance of 1 each.
    float* normalize()
    {
        const nn::Layout tokens = matrixLayout(m_count, m_width);
        const dnnl::engine engine = m_stream.get_engine();
        dnnl::layer_normalization_forward(nn::describe<dnnl::layer_normalization_forward>(
                                              engine, {}, dnnl::prop_kind::forward_inference, tokens, tokens,
                                              Backbone::kEpsilon, dnnl::normalization_flags::none))
            .execute(m_stream,
                     {{DNNL_ARG_SRC, {tokens, engine, m_tokens}}, {DNNL_ARG_DST, {tokens, engine, m_normalized}}});
        m_stream.wait();
        return m_normalized;
    }

private:
    /// oneDNN aligns the memory to cache lines, which a vector does not.
    float* newMatrix(int columns)
    {
        return static_cast<float*>(
            m_memory.emplace_back(matrixLayout(m_count, columns), m_stream.get_engine()).get_data_handle());
    }

    dnnl::stream m_stream;
    int m_width;
    int m_count;
    std::vector<dnnl::memory> m_memory;  ///< Owns the matrices below.
    float* m_tokens;
    float* m_normalized = newMatrix(m_width);
    float* m_hidden = newMatrix(4 * m_width);  ///< The queries, keys and values, and then the MLP's hidden values.
    Attention m_attention;
    LinearLayer::Scratch m_scratch;
};

/// Returns the standardized pixels, by patch, channel, row and column.
std::vector<float> patchPixels(std::span<const std::uint8_t> image, const ImageShape& shape, const ImageShape& grid)
{
    constexpr int kSide = Backbone::kPatchSide;
    const ImageShape resized{shape.channels, kSide * grid.height, kSide * grid.width};
    const std::size_t planeStride = shape.channels == 1 ? 0 : image.size() / 3;  // A gray plane is read three times.
    std::vector<float> pixels;
    pixels.reserve(3 * resized.size() / std::size_t(shape.channels));
    for (int patch = 0; patch < grid.height * grid.width; ++patch) {
        for (std::size_t channel = 0; channel < 3; ++channel) {
            const std::uint8_t* plane = &image[channel * planeStride];
            for (int i = 0; i < kSide * kSide; ++i) {
                const int y = patch / grid.width * kSide + i / kSide;
                const int x = patch % grid.width * kSide + i % kSide;
                const float pixel =
                    shape == resized ? plane[y * shape.width + x] : resizedPixel(plane, shape, resized, y, x);
                pixels.push_back((pixel - kBackboneMean[channel]) / kBackboneDeviation[channel]);
            }
        }
    }
    return pixels;
}

/// Rounds \p token to the units of PatchFeatures, and adds it to the means with the weight \p share.
GOSSIP_KERNEL void storePatch(std::span<const float> token, float share, std::int16_t* __restrict values,
                              float* __restrict means, float* __restrict meanSquares)
{
    for (std::size_t i = 0; i < token.size(); ++i) {
        values[i] = std::int16_t(roundedWithin(INT16_MAX, token[i] / PatchFeatures::kUnit));
        means[i] += share * token[i];
        meanSquares[i] += share * token[i] * token[i];
    }
}

}  // namespace

/// The backbone as it is prepared for one shape of images.
class FeatureExtractor::Network {
public:
    Network(BackbonePtr source, const ImageShape& images)
        : backbone(std::move(source)),
          positions(backbone->positions(images))
    {}

    /// Packs the weights on first use, because a study whose features are all cached needs no copy of them.
    void pack()
    {
        std::call_once(m_isPacked, [this] { packLayers(); });
    }

    const BackbonePtr backbone;
    const std::vector<float> positions;
    /// Without AVX2, oneDNN multiplies integers no faster than floats.
    const Precision precision =
        nn::activeSimdLevel() == nn::SimdLevel::baseline ? Precision::float32 : backbone->spec.precision;
    const dnnl::engine engine{dnnl::engine::kind::cpu, 0};
    std::optional<LinearLayer> embedding;
    std::vector<BlockLayers> blocks;

private:
    void packLayers()
    {
        const std::vector<Backbone::Dense> plain = backbone->layers();
        const int tokens = int(positions.size()) / backbone->grid.channels;
        // The class token has no patch to embed. The pixels stay exact, which takes a hundredth of the time.
        embedding.emplace(plain.front(), tokens - 1, LinearLayer::Output::added, Precision::float32, engine);
        for (std::size_t first = 1; first < plain.size(); first += Backbone::roleCount) {
            // With integers, the first block's MLP would cause three quarters of the features' squared error.
            const Precision ofMlp = blocks.empty() ? Precision::float32 : precision;
            blocks.push_back(packBlock(std::span(plain).subspan(first), tokens, precision, ofMlp, engine));
        }
    }

    std::once_flag m_isPacked;
};

FeatureExtractor::FeatureExtractor(BackbonePtr backbone, const ImageShape& images)
    : m_images(images),
      m_features(backbone->featureShape(images)),
      m_network(std::make_shared<Network>(std::move(backbone), images))
{}

PatchFeatures FeatureExtractor::extract(std::span<const std::uint8_t> image) const
{
    nn::useOneThread();
    const auto width = std::size_t(m_network->backbone->grid.channels);
    const auto features = std::size_t(m_features.channels);
    const std::size_t patches = m_features.size() / features;
    // The storage holds each feature's mean, then its mean square, and then the quantized patches × features.
    const std::shared_ptr<char> storage(new char[storageBytes()](), std::default_delete<char[]>());
    auto* moments = reinterpret_cast<float*>(storage.get());
    auto* values = reinterpret_cast<std::int16_t*>(moments + 2 * features);

    m_network->pack();
    const std::span<const int> taps = m_network->backbone->taps();
    Transformer transformer(m_network->positions, int(width), m_network->precision, m_network->engine);
    transformer.embed(*m_network->embedding, patchPixels(image, m_images, m_features));
    std::size_t block = 0;
    for (std::size_t tap = 0; tap < taps.size(); ++tap) {
        for (; int(block) < taps[tap]; ++block) {
            transformer.runBlock(m_network->blocks[block]);
        }
        const float* tokens = transformer.normalize() + width;  // The class token is not used.
        for (std::size_t patch = 0; patch < patches; ++patch) {
            nn::vectorized<storePatch>()(std::span(tokens + patch * width, width), 1.0F / float(patches),
                                         values + patch * features + tap * width, moments + tap * width,
                                         moments + features + tap * width);
        }
    }
    return featuresIn(storage);
}

std::size_t FeatureExtractor::storageBytes() const
{
    return 2 * sizeof(float) * std::size_t(m_features.channels) + sizeof(std::int16_t) * m_features.size();
}

PatchFeatures FeatureExtractor::featuresIn(std::shared_ptr<const char> storage) const
{
    const std::span moments(reinterpret_cast<const float*>(storage.get()), 2 * std::size_t(m_features.channels));
    const std::span values(reinterpret_cast<const std::int16_t*>(moments.data() + moments.size()), m_features.size());
    return {std::move(storage), moments, values};
}

}  // namespace gossip
