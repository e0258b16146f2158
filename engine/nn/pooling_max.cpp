// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/pooling.h"

#include "nn/vectors.h"

#include <algorithm>
#include <limits>
#include <type_traits>

namespace gossip::nn {
namespace {

using Origin = MaxPoolingPasses::Origin;

template <std::size_t N>
GOSSIP_KERNEL void takeLarger(const float* pixel, int place, typename Lanes<N>::Floats& largest,
                              typename Lanes<N>::Ints& from)
{
    const auto values = *reinterpret_cast<const typename Lanes<N>::Floats*>(pixel);
    const auto isLarger = values > largest;
    from = isLarger ? typename Lanes<N>::Ints{} + place : from;
    largest = isLarger ? values : largest;
}

/// The part of the input that one window sees.
struct Window {
    int top;  ///< of the whole window, may lie in the padding
    int left;
    int firstY;
    int endY;
    int firstX;
    int endX;
};

/// \tparam Kernel  the kernel's size, or 0: read it from \p s
/// \param origin  written only when \p IsTraining
template <std::size_t N, int Kernel, bool IsTraining>
GOSSIP_KERNEL void forwardWindow(const MaxPoolingShape& s, const Window& w, const float* src, float* dst,
                                 Origin* origin)
{
    const bool isWhole = Kernel > 0 && w.endY - w.firstY == Kernel && w.endX - w.firstX == Kernel;
    for (std::size_t lane = 0; lane < s.lanes; lane += N) {
        auto largest = typename Lanes<N>::Floats{} - std::numeric_limits<float>::infinity();
        typename Lanes<N>::Ints from{};
        const auto see = [&](int y, int x) __attribute__((always_inline))
        {
            takeLarger<N>(src + std::size_t(y * s.inWidth + x) * s.lanes + lane, (y - w.top) * s.kernel + x - w.left,
                          largest, from);
        };
        if (isWhole) {
            GOSSIP_UNROLL
            for (int y = 0; y < Kernel; ++y) {
                GOSSIP_UNROLL
                for (int x = 0; x < Kernel; ++x) {
                    see(w.top + y, w.left + x);
                }
            }
        } else {
            for (int y = w.firstY; y < w.endY; ++y) {
                for (int x = w.firstX; x < w.endX; ++x) {
                    see(y, x);
                }
            }
        }
        *reinterpret_cast<typename Lanes<N>::Floats*>(dst + lane) = largest;
        if constexpr (IsTraining) {
            *reinterpret_cast<typename Lanes<N>::Shorts*>(origin + lane) =
                __builtin_convertvector(from, typename Lanes<N>::Shorts);
        }
    }
}

template <std::size_t N, int Kernel, bool IsTraining>
GOSSIP_KERNEL void forwardPass(const MaxPoolingShape& s, std::size_t planes, const float* src, float* dst,
                               Origin* origin)
{
    const std::size_t plane = std::size_t(s.inHeight) * std::size_t(s.inWidth) * s.lanes;
    for (std::size_t i = 0; i < planes; ++i, src += plane) {
        for (int oy = 0; oy < s.outHeight; ++oy) {
            const int top = oy * s.stride - s.padding;
            const int firstY = std::max(top, 0);
            const int endY = std::min(top + s.kernel, s.inHeight);
            for (int ox = 0; ox < s.outWidth; ++ox, dst += s.lanes) {
                const int left = ox * s.stride - s.padding;
                const Window window{top, left, firstY, endY, std::max(left, 0), std::min(left + s.kernel, s.inWidth)};
                forwardWindow<N, Kernel, IsTraining>(s, window, src, dst, origin);
                origin += IsTraining ? s.lanes : 0;
            }
        }
    }
}

/// The outputs of a row whose windows see a pixel at column kx of theirs.
struct Range {
    int first;
    int end;
};

Range outputsThatSee(const MaxPoolingShape& s, int kx)
{
    const int before = s.padding - kx;  // pixels that the first window's column lies outside on the left
    return {before > 0 ? (before + s.stride - 1) / s.stride : 0,
            std::min(s.outWidth, (s.inWidth - 1 + before) / s.stride + 1)};
}

/// \tparam Adds  windows overlap or leave pixels out: diffSrc is zero at first and is added to; else it is written
template <std::size_t N, bool Adds>
GOSSIP_KERNEL void backwardRow(const MaxPoolingShape& s, int place, Range range, const float* diffDst,
                               const Origin* origin, float* diffSrc)
{
    using Floats = typename Lanes<N>::Floats;
    const std::size_t step = std::size_t(s.stride) * s.lanes;
    for (int ox = range.first; ox < range.end; ++ox, diffSrc += step) {
        for (std::size_t lane = 0; lane < s.lanes; lane += N, diffDst += N, origin += N) {
            const auto from = __builtin_convertvector(*reinterpret_cast<const typename Lanes<N>::Shorts*>(origin),
                                                      typename Lanes<N>::Ints);
            const Floats own = from == place ? *reinterpret_cast<const Floats*>(diffDst) : Floats{};
            auto& sum = *reinterpret_cast<Floats*>(diffSrc + lane);
            sum = Adds ? sum + own : own;
        }
    }
}

/// Row by row, one place of the windows after the other: short loops over memory that is in the nearest cache.
template <std::size_t N, bool Adds>
GOSSIP_KERNEL void backwardPass(const MaxPoolingShape& s, std::size_t planes, const float* diffDst,
                                const Origin* origin, float* diffSrc)
{
    for (std::size_t row = 0; row < planes * std::size_t(s.outHeight); ++row) {
        const std::size_t plane = row / std::size_t(s.outHeight);
        const int top = int(row % std::size_t(s.outHeight)) * s.stride - s.padding;
        for (int place = 0; place < s.kernel * s.kernel; ++place) {
            const int y = top + place / s.kernel;
            const Range range = outputsThatSee(s, place % s.kernel);
            if (y < 0 || y >= s.inHeight || range.first >= range.end) {
                continue;
            }
            const int x = range.first * s.stride - s.padding + place % s.kernel;
            const std::size_t out = (row * std::size_t(s.outWidth) + std::size_t(range.first)) * s.lanes;
            const std::size_t pixel =
                (plane * std::size_t(s.inHeight) + std::size_t(y)) * std::size_t(s.inWidth) + std::size_t(x);
            backwardRow<N, Adds>(s, place, range, diffDst + out, origin + out, diffSrc + pixel * s.lanes);
        }
    }
}

template <std::size_t N>
auto forwardPassFor(int kernel, bool isTraining)
{
    if (isTraining) {
        return kernel == 2   ? compiledFor<N, &forwardPass<N, 2, true>>()
               : kernel == 3 ? compiledFor<N, &forwardPass<N, 3, true>>()
                             : compiledFor<N, &forwardPass<N, 0, true>>();
    }
    return kernel == 2   ? compiledFor<N, &forwardPass<N, 2, false>>()
           : kernel == 3 ? compiledFor<N, &forwardPass<N, 3, false>>()
                         : compiledFor<N, &forwardPass<N, 0, false>>();
}

template <std::size_t N>
auto backwardPassFor(bool isTiling)
{
    return isTiling ? compiledFor<N, &backwardPass<N, false>>() : compiledFor<N, &backwardPass<N, true>>();
}

class MaxPoolingForward final : public Kernel {
public:
    MaxPoolingForward(const MaxPoolingShape& sizes, const Tensor& src, const Tensor& dst, const Tensor& origin)
        : m_passes(sizes, !origin.isEmpty()),
          m_planes(sizes.planes),
          m_src(src.place),
          m_dst(dst.place),
          m_origin(origin.place)
    {}

    void run(Frame& frame) const override
    {
        m_passes.forward(m_planes, frame.at(m_src), frame.at(m_dst), frame.at<Origin>(m_origin));
    }

private:
    MaxPoolingPasses m_passes;
    std::size_t m_planes;
    Place m_src;
    Place m_dst;
    Place m_origin;
};

class MaxPoolingBackward final : public Kernel {
public:
    MaxPoolingBackward(const MaxPoolingShape& sizes, const Tensor& diffDst, const Tensor& origin, const Tensor& diffSrc)
        : m_passes(sizes, true),
          m_planes(sizes.planes),
          m_diffDst(diffDst.place),
          m_origin(origin.place),
          m_diffSrc(diffSrc.place)
    {}

    void run(Frame& frame) const override
    {
        m_passes.backward(m_planes, frame.at(m_diffDst), frame.at<Origin>(m_origin), frame.at(m_diffSrc));
    }

private:
    MaxPoolingPasses m_passes;
    std::size_t m_planes;
    Place m_diffDst;
    Place m_origin;
    Place m_diffSrc;
};

}  // namespace

MaxPoolingPasses::MaxPoolingPasses(const MaxPoolingShape& sizes, bool isTraining)
    : m_sizes(sizes),
      m_isTiling(sizes.stride == sizes.kernel && sizes.padding == 0 && sizes.inHeight % sizes.kernel == 0 &&
                 sizes.inWidth % sizes.kernel == 0)
{
    const auto choose = [&]<std::size_t N>(std::integral_constant<std::size_t, N>) {
        m_forward = forwardPassFor<N>(sizes.kernel, isTraining);
        m_backward = backwardPassFor<N>(m_isTiling);
    };
    const Vectors vectors = vectorsInUse();
    if (vectors == Vectors::avx512 && sizes.lanes % 16 == 0) {
        choose(std::integral_constant<std::size_t, 16>());
    } else if (vectors != Vectors::narrower && sizes.lanes % 8 == 0) {
        choose(std::integral_constant<std::size_t, 8>());
    } else if (sizes.lanes % 4 == 0) {
        choose(std::integral_constant<std::size_t, 4>());
    } else {
        choose(std::integral_constant<std::size_t, 1>());
    }
}

void MaxPoolingPasses::forward(std::size_t planes, const float* src, float* dst, Origin* origin) const
{
    m_forward(m_sizes, planes, src, dst, origin);
}

void MaxPoolingPasses::backward(std::size_t planes, const float* diffDst, const Origin* origin, float* diffSrc) const
{
    if (!m_isTiling) {
        std::fill_n(diffSrc, planes * m_sizes.lanes * std::size_t(m_sizes.inHeight * m_sizes.inWidth), 0.0F);
    }
    m_backward(m_sizes, planes, diffDst, origin, diffSrc);
}

Tensor MaxPooling::forward(Builder& builder, const Tensor& src)
{
    const Dims in = dimsOf(src.layout);
    const Dims out{in[0], m_shape.out.channels, m_shape.out.height, m_shape.out.width};
    const PixelOrder order = pixelOrder(src.layout);
    const Tensor known = builder.reordered(src, order.layout(in));
    const MaxPoolingShape sizes{order.planes,  order.lanes,           int(in[2]),
                                int(in[3]),    m_shape.out.height,    m_shape.out.width,
                                m_spec.kernel, poolingStride(m_spec), m_spec.padding};
    Tensor dst = builder.allocate(order.layout(out));
    Tensor origin;
    if (builder.isTraining()) {
        const Dims places{Dims::value_type(dst.layout.get_size() / sizeof(float) * sizeof(Origin))};
        origin = builder.allocate({places, dnnl::memory::data_type::u8, Dims{1}});
        m_origin = origin;
        m_sizes = sizes;
        m_srcLayout = known.layout;
        m_dstLayout = dst.layout;
    }
    builder.run(std::make_shared<MaxPoolingForward>(sizes, known, dst, origin));
    return dst;
}

Tensor MaxPooling::backward(Builder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    if (!wantsDiffSrc) {
        return {};
    }
    const Tensor wanted = builder.reordered(diffDst, m_dstLayout);
    Tensor diffSrc = builder.allocate(m_srcLayout);
    builder.run(std::make_shared<MaxPoolingBackward>(m_sizes, wanted, m_origin, diffSrc));
    m_origin = {};
    return diffSrc;
}

}  // namespace gossip::nn
