// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_sizes.h"

#include "engine/learning/nn/kernels/simd.h"

#include <algorithm>
#include <cstring>

namespace gossip::nn {
namespace {

constexpr std::size_t kGroupBytes = 256 * 1024;  // Memory budget for the intermediate data of one image group.

/// Copies each pixel as two fixed-size pieces, which may overlap. A real memcpy call would cost more than the copy.
template <int Floats>
void copyShort(const float* from, std::size_t fromStep, float* to, std::size_t toStep, int pixels, int channels)
{
    for (int x = 0; x < pixels; ++x, from += fromStep, to += toStep) {
        std::memcpy(to, from, Floats * sizeof(float));
        std::memcpy(to + channels - Floats, from + channels - Floats, Floats * sizeof(float));
    }
}

/// Returns all channels if they fill whole vectors, and otherwise those of one vector.
std::size_t contiguousChannels(std::size_t channels, std::size_t vectorLanes)
{
    return channels % vectorLanes == 0 ? channels : vectorLanes;
}

}  // namespace

FeatureMapLayout::FeatureMapLayout(const ImageShape& shape)
    : kernels(*convolutionKernels(shape.channels)),
      channels(shape.channels),
      height(shape.height),
      width(shape.width),
      lanes(contiguousChannels(std::size_t(channels), kernels.lanes)),
      planes((std::size_t(channels) + lanes - 1) / lanes),
      plane(std::size_t(pixels()) * lanes),
      block(lanes == kernels.lanes ? plane : kernels.lanes)
{}

Layout FeatureMapLayout::layout(int images) const
{
    using Tag = dnnl::memory::format_tag;
    const Tag blocked = lanes == 16 ? Tag::nChw16c : Tag::nChw8c;
    const Tag tag = lanes == std::size_t(channels) ? Tag::nhwc : blocked;
    return {{images, channels, height, width}, dnnl::memory::data_type::f32, tag};
}

ConvolutionSizes::ConvolutionSizes(const FusedConvolution::FusedLayers& parts, int batch, bool plain)
    : images(batch),
      kernel(parts.convolution.kernel),
      stride(parts.convolution.stride),
      padding(parts.convolution.padding),
      relu(parts.relu),
      isPlain(plain),
      in(parts.shape.in),
      paddedIn({in.channels, in.height + 2 * padding, in.width + 2 * padding}),
      convOut(parts.shape.out),
      out(parts.out)
{
    if (parts.pooling) {
        pooling = MaxPoolingShape{.lanes = convOut.lanes,
                                  .inHeight = convOut.height,
                                  .inWidth = convOut.width,
                                  .outHeight = out.height,
                                  .outWidth = out.width,
                                  .kernel = parts.pooling->kernel,
                                  .stride = poolingStride(*parts.pooling),
                                  .padding = parts.pooling->padding};
    }
    const std::size_t bytesPerImage = (paddedFloats() + convOut.imageFloats()) * sizeof(float);
    groupSize = std::clamp(int(kGroupBytes / bytesPerImage), 1, batch);
}

const float* ConvolutionSizes::padded(const float* src, std::size_t first, int count, float* scratch) const
{
    src += first * (isPlain ? std::size_t(in.channels) * std::size_t(in.pixels()) : in.imageFloats());
    if (isUsableInPlace()) {
        return src;
    }
    forEachRow(count, [&](std::size_t inInput, std::size_t inPadded, int channels) {
        copyPixels(src + inInput, inLanes(), scratch + inPadded, std::size_t(in.channels), in.width, channels);
    });
    return scratch;
}

PixelPair ConvolutionSizes::windowAndOutput(int image, int y, int x) const
{
    return {
        std::uint32_t(std::size_t(image) * paddedFloats() + std::size_t(y * stride) * paddedRow() +
                      std::size_t(x * stride * in.channels)),
        std::uint32_t(std::size_t(image) * convOut.imageFloats() + std::size_t(y * convOut.width + x) * convOut.lanes)};
}

void copyPixels(const float* from, std::size_t fromStep, float* to, std::size_t toStep, int pixels, int channels)
{
    if (fromStep == std::size_t(channels) && toStep == fromStep) {
        std::copy_n(from, pixels * channels, to);
    } else if (channels == 1) {
        copyShort<1>(from, fromStep, to, toStep, pixels, 1);
    } else if (channels >= 4 && channels <= 8) {
        copyShort<4>(from, fromStep, to, toStep, pixels, channels);
    } else {
        for (int x = 0; x < pixels; ++x, from += fromStep, to += toStep) {
            std::copy_n(from, channels, to);
        }
    }
}

void copyTransposed(const float* from, std::size_t fromStep, float* to, std::size_t toStep, std::size_t rows,
                    std::size_t columns)
{
    using Four [[gnu::aligned(alignof(float))]] = Lanes<4>::Floats;
    const std::size_t wholeRows = rows / 4 * 4;
    const std::size_t wholeColumns = columns / 4 * 4;
    for (std::size_t y = 0; y < wholeRows; y += 4) {
        for (std::size_t x = 0; x < wholeColumns; x += 4) {
            const auto read = [&](std::size_t i) {
                return *reinterpret_cast<const Four*>(from + (y + i) * fromStep + x);
            };
            const Four a = read(0), b = read(1), c = read(2), d = read(3);
            GOSSIP_UNROLL
            for (std::size_t i = 0; i < 4; ++i) {
                *reinterpret_cast<Four*>(to + (x + i) * toStep + y) = Four{a[i], b[i], c[i], d[i]};
            }
        }
    }
    // Copy what the tiles have left at the right and bottom edges.
    for (std::size_t y = 0; y < rows; ++y) {
        for (std::size_t x = y < wholeRows ? wholeColumns : 0; x < columns; ++x) {
            to[x * toStep + y] = from[y * fromStep + x];
        }
    }
}

}  // namespace gossip::nn
