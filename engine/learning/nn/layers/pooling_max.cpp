// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"
#include "engine/learning/nn/layers/pooling.h"

#include <algorithm>
#include <limits>
#include <type_traits>

namespace gossip::nn {
namespace {

using ArgmaxIndex = MaxPoolingPasses::ArgmaxIndex;

/// Updates the running maximum \p largest of N channels with one pixel, and \p from with its position in the window.
template <std::size_t N>
GOSSIP_KERNEL void takeLarger(const float* pixel, int position, typename Lanes<N>::Floats& largest,
                              typename Lanes<N>::Ints& from)
{
    const auto values = *reinterpret_cast<const typename Lanes<N>::Floats*>(pixel);
    // Adding a scalar to a zero vector broadcasts it to all lanes. Unlike in global pooling, NaN never wins here.
    copyWhereGreater(values, largest, typename Lanes<N>::Ints{} + position, from);
    copyWhereGreater(values, largest, values, largest);
}

/// The part of the input that one pooling window covers.
struct PoolingWindow {
    int top;  ///< Top of the unclipped window, which may lie in the padding.
    int left;
    int firstY;
    int endY;
    int firstX;
    int endX;
};

/// \tparam Kernel  the kernel size, or 0 to read it from \p s
/// \param argmax  written only if \p IsTraining
template <std::size_t N, int Kernel, bool IsTraining>
GOSSIP_KERNEL void forwardWindow(const MaxPoolingShape& s, const PoolingWindow& w, const float* src, float* dst,
                                 ArgmaxIndex* argmax)
{
    const bool isWhole = Kernel > 0 && w.endY - w.firstY == Kernel && w.endX - w.firstX == Kernel;
    for (std::size_t lane = 0; lane < s.lanes; lane += N) {
        auto largest = typename Lanes<N>::Floats{} - std::numeric_limits<float>::infinity();
        typename Lanes<N>::Ints from{};
        const auto visitPixel = [&](int y, int x) __attribute__((always_inline))
        {
            takeLarger<N>(src + std::size_t(y * s.inWidth + x) * s.lanes + lane, (y - w.top) * s.kernel + x - w.left,
                          largest, from);
        };
        if (isWhole) {
            GOSSIP_UNROLL
            for (int y = 0; y < Kernel; ++y) {
                GOSSIP_UNROLL
                for (int x = 0; x < Kernel; ++x) {
                    visitPixel(w.top + y, w.left + x);
                }
            }
        } else {
            for (int y = w.firstY; y < w.endY; ++y) {
                for (int x = w.firstX; x < w.endX; ++x) {
                    visitPixel(y, x);
                }
            }
        }
        *reinterpret_cast<typename Lanes<N>::Floats*>(dst + lane) = largest;
        if constexpr (IsTraining) {
            *reinterpret_cast<typename Lanes<N>::Shorts*>(argmax + lane) =
                __builtin_convertvector(from, typename Lanes<N>::Shorts);
        }
    }
}

template <std::size_t N, int Kernel, bool IsTraining>
GOSSIP_KERNEL void forwardPass(const MaxPoolingShape& s, std::size_t planes, const float* src, float* dst,
                               ArgmaxIndex* argmax)
{
    const std::size_t plane = std::size_t(s.inHeight) * std::size_t(s.inWidth) * s.lanes;
    for (std::size_t i = 0; i < planes; ++i, src += plane) {
        for (int oy = 0; oy < s.outHeight; ++oy) {
            const int top = oy * s.stride - s.padding;
            const int firstY = std::max(top, 0);
            const int endY = std::min(top + s.kernel, s.inHeight);
            for (int ox = 0; ox < s.outWidth; ++ox, dst += s.lanes) {
                const int left = ox * s.stride - s.padding;
                const PoolingWindow window{
                    top, left, firstY, endY, std::max(left, 0), std::min(left + s.kernel, s.inWidth)};
                forwardWindow<N, Kernel, IsTraining>(s, window, src, dst, argmax);
                argmax += IsTraining ? s.lanes : 0;
            }
        }
    }
}

/// The outputs of one row for which column kx of the window lies inside the input.
struct OutputRange {
    int first;
    int end;
};

OutputRange outputsInsideInput(const MaxPoolingShape& s, int kx)
{
    const int before = s.padding - kx;  // How far this column of the first window lies left of the input.
    const auto outputsLeftOf = [&](int x) { return (std::max(x + before, 0) + s.stride - 1) / s.stride; };
    return {outputsLeftOf(0), std::min(s.outWidth, outputsLeftOf(s.inWidth))};
}

/// \tparam Adds  true if windows overlap or skip pixels. The gradient is then added to a zeroed diffSrc instead of
/// overwriting it.
template <std::size_t N, bool Adds>
GOSSIP_KERNEL void backwardRow(const MaxPoolingShape& s, int position, OutputRange range, const float* diffDst,
                               const ArgmaxIndex* argmax, float* diffSrc)
{
    using Floats = typename Lanes<N>::Floats;
    const std::size_t step = std::size_t(s.stride) * s.lanes;
    for (int ox = range.first; ox < range.end; ++ox, diffSrc += step) {
        for (std::size_t lane = 0; lane < s.lanes; lane += N, diffDst += N, argmax += N) {
            const auto from = __builtin_convertvector(*reinterpret_cast<const typename Lanes<N>::Shorts*>(argmax),
                                                      typename Lanes<N>::Ints);
            Floats own = *reinterpret_cast<const Floats*>(diffDst);
            // Positions are not negative, so the exclusive or is positive wherever they differ.
            copyWhereGreater(from ^ position, typename Lanes<N>::Ints{}, Floats{}, own);
            auto& sum = *reinterpret_cast<Floats*>(diffSrc + lane);
            sum = Adds ? sum + own : own;
        }
    }
}

/// Processes one output row and one window position at a time, which gives short loops over data in the L1 cache.
template <std::size_t N, bool Adds>
GOSSIP_KERNEL void backwardPass(const MaxPoolingShape& s, std::size_t planes, const float* diffDst,
                                const ArgmaxIndex* argmax, float* diffSrc)
{
    for (std::size_t row = 0; row < planes * std::size_t(s.outHeight); ++row) {
        const std::size_t plane = row / std::size_t(s.outHeight);
        const int top = int(row % std::size_t(s.outHeight)) * s.stride - s.padding;
        for (int position = 0; position < s.kernel * s.kernel; ++position) {
            const int y = top + position / s.kernel;
            const OutputRange range = outputsInsideInput(s, position % s.kernel);
            if (y < 0 || y >= s.inHeight || range.first >= range.end) {
                continue;
            }
            const int x = range.first * s.stride - s.padding + position % s.kernel;
            const std::size_t out = (row * std::size_t(s.outWidth) + std::size_t(range.first)) * s.lanes;
            const std::size_t pixel =
                (plane * std::size_t(s.inHeight) + std::size_t(y)) * std::size_t(s.inWidth) + std::size_t(x);
            backwardRow<N, Adds>(s, position, range, diffDst + out, argmax + out, diffSrc + pixel * s.lanes);
        }
    }
}

/// Returns a forward pass that is unrolled for the common kernel sizes, and a general one for the others.
template <std::size_t N, bool IsTraining>
auto forwardPassFor(int kernel)
{
    switch (kernel) {
    case 2:
        return compiledFor<N, &forwardPass<N, 2, IsTraining>>();
    case 3:
        return compiledFor<N, &forwardPass<N, 3, IsTraining>>();
    default:
        return compiledFor<N, &forwardPass<N, 0, IsTraining>>();
    }
}

template <std::size_t N>
auto backwardPassFor(bool isTiling)
{
    return isTiling ? compiledFor<N, &backwardPass<N, false>>() : compiledFor<N, &backwardPass<N, true>>();
}

class MaxPoolingForward final : public Kernel {
public:
    MaxPoolingForward(const MaxPoolingShape& sizes, const Tensor& src, const Tensor& dst, const Tensor& argmax)
        : m_passes(sizes, !argmax.isEmpty()),
          m_planes(sizes.planes),
          m_src(src.location),
          m_dst(dst.location),
          m_argmax(argmax.location)
    {}

    void run(Frame& frame) const override
    {
        m_passes.forward(m_planes, frame.at(m_src), frame.at(m_dst), frame.at<ArgmaxIndex>(m_argmax));
    }

private:
    MaxPoolingPasses m_passes;
    std::size_t m_planes;
    MemoryLocation m_src;
    MemoryLocation m_dst;
    MemoryLocation m_argmax;
};

class MaxPoolingBackward final : public Kernel {
public:
    MaxPoolingBackward(const MaxPoolingShape& sizes, const Tensor& diffDst, const Tensor& argmax, const Tensor& diffSrc)
        : m_passes(sizes, true),
          m_planes(sizes.planes),
          m_diffDst(diffDst.location),
          m_argmax(argmax.location),
          m_diffSrc(diffSrc.location)
    {}

    void run(Frame& frame) const override
    {
        m_passes.backward(m_planes, frame.at(m_diffDst), frame.at<ArgmaxIndex>(m_argmax), frame.at(m_diffSrc));
    }

private:
    MaxPoolingPasses m_passes;
    std::size_t m_planes;
    MemoryLocation m_diffDst;
    MemoryLocation m_argmax;
    MemoryLocation m_diffSrc;
};

/// Max pooling layer. Padding never wins, and among equal values the first receives the gradient.
///
/// It uses a custom kernel because, without AVX-512, oneDNN writes its workspace byte by byte and took longer on
/// LeNet-5 than all convolutions together.
class MaxPooling final : public Layer {
public:
    explicit MaxPooling(const LayerArguments& arguments) : m_spec(arguments.spec), m_shape(arguments.shape) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    LayerSpec m_spec;
    LayerShape m_shape;
    MaxPoolingShape m_sizes;  ///< Sizes of the training pass.
    Layout m_srcLayout;
    Layout m_dstLayout;
    Tensor m_argmax;  ///< Position of each maximum within its window, 16 bits each.
};

Tensor MaxPooling::forward(ProgramBuilder& builder, const Tensor& src)
{
    const Dims in = dimsOf(src.layout);
    const Dims out{in[0], m_shape.out.channels, m_shape.out.height, m_shape.out.width};
    const PixelOrder order = pixelOrder(src.layout);
    const Tensor input = builder.reordered(src, order.layout(in));
    const MaxPoolingShape sizes{.planes = order.planes,
                                .lanes = order.lanes,
                                .inHeight = int(in[2]),
                                .inWidth = int(in[3]),
                                .outHeight = m_shape.out.height,
                                .outWidth = m_shape.out.width,
                                .kernel = m_spec.kernel,
                                .stride = poolingStride(m_spec),
                                .padding = m_spec.padding};
    Tensor dst = builder.allocate(order.layout(out));
    Tensor argmax;
    if (builder.isTraining()) {
        const Dims argmaxBytes{Dims::value_type(dst.layout.get_size() / sizeof(float) * sizeof(ArgmaxIndex))};
        argmax = builder.allocate({argmaxBytes, dnnl::memory::data_type::u8, Dims{1}});
        m_argmax = argmax;
        m_sizes = sizes;
        m_srcLayout = input.layout;
        m_dstLayout = dst.layout;
    }
    builder.addStep(std::make_shared<MaxPoolingForward>(sizes, input, dst, argmax));
    return dst;
}

Tensor MaxPooling::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    if (!wantsDiffSrc) {
        return {};
    }
    const Tensor wanted = builder.reordered(diffDst, m_dstLayout);
    Tensor diffSrc = builder.allocate(m_srcLayout);
    builder.addStep(std::make_shared<MaxPoolingBackward>(m_sizes, wanted, m_argmax, diffSrc));
    m_argmax = {};
    return diffSrc;
}

}  // namespace

MaxPoolingPasses::MaxPoolingPasses(const MaxPoolingShape& sizes, bool isTraining)
    : m_sizes(sizes),
      m_isTiling(sizes.stride == sizes.kernel && sizes.padding == 0 && sizes.inHeight % sizes.kernel == 0 &&
                 sizes.inWidth % sizes.kernel == 0)
{
    const auto choose = [&]<std::size_t N>(std::integral_constant<std::size_t, N>) {
        m_forward = isTraining ? forwardPassFor<N, true>(sizes.kernel) : forwardPassFor<N, false>(sizes.kernel);
        m_backward = backwardPassFor<N>(m_isTiling);
    };
    const SimdLevel vectors = activeSimdLevel();
    if (vectors == SimdLevel::avx512 && sizes.lanes % 16 == 0) {
        choose(std::integral_constant<std::size_t, 16>());
    } else if (vectors != SimdLevel::baseline && sizes.lanes % 8 == 0) {
        choose(std::integral_constant<std::size_t, 8>());
    } else if (sizes.lanes % 4 == 0) {
        choose(std::integral_constant<std::size_t, 4>());
    } else {
        choose(std::integral_constant<std::size_t, 1>());
    }
}

void MaxPoolingPasses::forward(std::size_t planes, const float* src, float* dst, ArgmaxIndex* argmax) const
{
    m_forward(m_sizes, planes, src, dst, argmax);
}

void MaxPoolingPasses::backward(std::size_t planes, const float* diffDst, const ArgmaxIndex* argmax,
                                float* diffSrc) const
{
    if (!m_isTiling) {
        std::fill_n(diffSrc, planes * m_sizes.lanes * std::size_t(m_sizes.inHeight * m_sizes.inWidth), 0.0F);
    }
    m_backward(m_sizes, planes, diffDst, argmax, diffSrc);
}

LayerDescriptor maxPoolingDescriptor()
{
    return {.kind = LayerKind::maxPool,
            .name = "max-pool",
            .fields = poolingFields(),
            .input = LayerInput::image,
            .shape = poolingShape,
            .make = makeLayer<MaxPooling>,
            .onnx = {onnxWindowOperator("MaxPool")}};
}

}  // namespace gossip::nn
