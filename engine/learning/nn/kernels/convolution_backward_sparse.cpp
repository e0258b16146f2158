// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_backward.h"

#include <algorithm>
#include <bit>

// The gradient of the convolution output is a sparse matrix G of filters × windows. If the input windows are the rows
// of X and the filter weights are the rows of W, then the weight gradient is G X and the gradient of the windows is Gᵀ
// W. A window is identified by the index of its first pixel in the padded image group.
namespace gossip::nn {
namespace {

/// The offsets of the SIMD vectors that cover one window. Each window row is padded to whole vectors.
struct WindowVectors {
    explicit WindowVectors(const ConvolutionSizes& s)
        : kernels(s.isUsableInPlace() ? s.in.kernels  // Never read past the input.
                                      : *convolutionKernels(s.kernel * s.in.channels)),
          rowValues(std::size_t(s.kernel) * std::size_t(s.in.channels)),
          row((rowValues + kernels.lanes - 1) / kernels.lanes * kernels.lanes),
          floats(std::size_t(s.kernel) * row)
    {
        for (std::size_t i = 0; i < floats; i += kernels.lanes) {
            inFilter.push_back(std::uint32_t(i));
            inImage.push_back(std::uint32_t(i / row * s.paddedRow() + i % row));
        }
    }

    const ConvolutionKernels& kernels;
    std::size_t rowValues;  ///< Values in one window row, excluding the vector padding.
    std::size_t row, floats;
    std::vector<std::uint32_t> inFilter, inImage;
};

struct SparseScratch {
    MemoryLocation padded, diffFilters, byFilter, filterCounts;
    MemoryLocation filters, sum, byWindow, windowCounts;  ///< Used only for the input gradient.
};

class SparseBackward final : public Kernel {
public:
    SparseBackward(const ConvolutionSizes& sizes, const BackwardLocations& locations, const SparseScratch& scratch)
        : m_sizes(sizes),
          m_locations(locations),
          m_scratch(scratch),
          m_window(sizes)
    {
        const auto windowAt = [&](int y, int x) {
            return std::uint32_t((y * sizes.paddedIn.width + x) * sizes.stride);
        };
        const MaxPoolingShape& pooling = *sizes.pooling;
        for (int i = 0; i < sizes.out.pixels(); ++i) {
            m_corners.push_back(windowAt(i / sizes.out.width * pooling.stride, i % sizes.out.width * pooling.stride));
        }
        for (int i = 0; i < pooling.kernel * pooling.kernel; ++i) {
            m_argmaxOffsets.push_back(windowAt(i / pooling.kernel, i % pooling.kernel));
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        const std::size_t lanes = s.convOut.kernels.lanes;
        float* buffer = frame.at(m_scratch.padded);
        float* diffFilters = frame.at(m_scratch.diffFilters);
        std::fill_n(buffer, s.paddedScratchFloats(), 0.0F);
        std::fill_n(diffFilters, filters() * m_window.floats, 0.0F);
        if (m_locations.diffSrc) {
            const float* weights = frame.at(m_locations.weights);
            float* rows = frame.at(m_scratch.filters);
            const bool hasVectorPadding = m_window.row > m_window.rowValues;
            if (hasVectorPadding) {
                std::fill_n(rows, filters() * m_window.floats, 0.0F);
            }
            forEachWeightBlock([&](std::size_t inWeights, std::size_t inRows, std::size_t count) {
                copyTransposed(weights + inWeights, lanes, rows + inRows, m_window.floats, m_window.rowValues, count);
            });
        }
        s.forEachGroup([&](std::size_t first, int count) {
            const SparseRows gradient = byFilter(frame, first, count);
            m_window.kernels.addProduct(gradient, imageRows(),
                                        s.padded(frame.at(m_locations.src), first, count, buffer), filterRows(),
                                        diffFilters);
            if (m_locations.diffSrc) {
                computeInputGradient(frame, transposed(frame, gradient, count), count,
                                     frame.at(*m_locations.diffSrc) + first * s.in.imageFloats());
            }
        });
        float* diffWeights = frame.at(m_locations.diffWeights);
        forEachWeightBlock([&](std::size_t inWeights, std::size_t inRows, std::size_t count) {
            copyTransposed(diffFilters + inRows, m_window.floats, diffWeights + inWeights, lanes, count,
                           m_window.rowValues);
        });
    }

private:
    [[nodiscard]] std::size_t filters() const { return std::size_t(m_sizes.convOut.channels); }
    [[nodiscard]] DenseRows filterRows() const { return {m_window.floats, m_window.inFilter}; }
    [[nodiscard]] DenseRows imageRows() const { return {std::size_t(m_sizes.in.channels), m_window.inImage}; }

    /// For each kernel row and block of filters, calls visit(offset in the parameters, offset in the matrix with one
    /// row per filter, number of filters).
    template <class Visit>
    void forEachWeightBlock(Visit visit) const
    {
        const std::size_t n = m_sizes.convOut.kernels.lanes;
        for (std::size_t filter = 0; filter < filters(); filter += n) {
            for (std::size_t row = 0; row < std::size_t(m_sizes.kernel); ++row) {
                visit(filter * m_sizes.terms() + row * m_window.rowValues * n,
                      filter * m_window.floats + row * m_window.row, std::min(n, filters() - filter));
            }
        }
    }

    /// Returns G for \p count images, starting at image \p first, with one row per filter.
    [[nodiscard]] SparseRows byFilter(const Frame& frame, std::size_t first, int count) const
    {
        const FeatureMapLayout& out = m_sizes.out;
        const SparseRows rows{filters(), std::size_t(count) * m_corners.size(),
                              frame.at<SparseEntry>(m_scratch.byFilter),
                              frame.at<std::uint32_t>(m_scratch.filterCounts)};
        const std::uint32_t* const argmaxOffsets = m_argmaxOffsets.data();
        const std::size_t step = out.lanes;
        std::fill_n(rows.counts, rows.rows, 0U);
        for (std::size_t image = 0; image < std::size_t(count); ++image) {
            const auto begin = std::uint32_t(image * std::size_t(m_sizes.paddedIn.pixels()));
            for (std::size_t filter = 0; filter < rows.rows; ++filter) {
                const std::size_t at = (first + image) * out.imageFloats() + filter / step * out.plane + filter % step;
                const float* diff = frame.at(m_locations.diffDst) + at;
                const auto* argmax = frame.at<MaxPoolingPasses::ArgmaxIndex>(m_locations.argmax) + at;
                SparseEntry* const row = rows.entries + filter * rows.rowCapacity;
                SparseEntry* next = row + rows.counts[filter];
                for (const std::uint32_t corner : m_corners) {
                    const float value = *diff;
                    *next = {value, begin + corner + argmaxOffsets[*argmax]};
                    // Every entry is written, but only a nonzero one is kept, which avoids an unpredictable branch.
                    // The shift drops the sign bit, so that −0 counts as zero.
                    const bool isNonzero = (std::bit_cast<std::uint32_t>(value) << 1U) != 0;
                    next += int(isNonzero);
                    diff += step;
                    argmax += step;
                }
                rows.counts[filter] = std::uint32_t(next - row);
            }
        }
        return rows;
    }

    /// Returns Gᵀ, which has one row per window.
    [[nodiscard]] SparseRows transposed(const Frame& frame, const SparseRows& byFilter, int count) const
    {
        const SparseRows rows{std::size_t(count) * std::size_t(m_sizes.paddedIn.pixels()), filters(),
                              frame.at<SparseEntry>(m_scratch.byWindow),
                              frame.at<std::uint32_t>(m_scratch.windowCounts)};
        std::fill_n(rows.counts, rows.rows, 0U);
        for (std::size_t filter = 0; filter < byFilter.rows; ++filter) {
            for (const auto [value, window] : byFilter.row(filter)) {
                rows.entries[window * rows.rowCapacity + rows.counts[window]++] = {value, std::uint32_t(filter)};
            }
        }
        return rows;
    }

    void computeInputGradient(const Frame& frame, const SparseRows& byWindow, int count, float* diffSrc) const
    {
        const ConvolutionSizes& s = m_sizes;
        std::fill_n(diffSrc, std::size_t(count) * s.in.imageFloats(), 0.0F);
        std::fill_n(frame.at(m_scratch.sum), s.paddedScratchFloats(), 0.0F);
        float* sum = s.isUsableInPlace() ? diffSrc : frame.at(m_scratch.sum);
        m_window.kernels.addProduct(byWindow, filterRows(), frame.at(m_scratch.filters), imageRows(), sum);
        if (!s.isUsableInPlace()) {
            s.forEachRow(count, [&](std::size_t inInput, std::size_t inPadded, int channels) {
                copyPixels(sum + inPadded, std::size_t(s.in.channels), diffSrc + inInput, s.inLanes(), s.in.width,
                           channels);
            });
        }
    }

    ConvolutionSizes m_sizes;
    BackwardLocations m_locations;
    SparseScratch m_scratch;
    WindowVectors m_window;
    std::vector<std::uint32_t> m_corners;        ///< Index of the first window that each pooled pixel covers.
    std::vector<std::uint32_t> m_argmaxOffsets;  ///< Offset from that first window for each argmax position.
};

}  // namespace

bool isSparseFaster(const ConvolutionSizes& s)
{
    // The fixed cost of locating and loading one nonzero value, in vector multiply-adds.
    constexpr double kOverhead = 8.0;
    // With overlapping pooling, a window could appear more than once in a filter's row.
    if (!s.pooling || s.pooling->kernel < 2 || s.pooling->stride < s.pooling->kernel || s.pooling->padding > 0) {
        return false;
    }
    const double dense = double(s.convOut.pixels()) * s.convOut.blocks() * double(s.terms());
    const double sparse =
        double(s.out.pixels()) * s.out.channels * (kOverhead + double(WindowVectors(s).inFilter.size()));
    return dense > sparse;
}

void appendSparseBackward(ProgramBuilder& builder, const ConvolutionSizes& s, const BackwardLocations& locations)
{
    const auto filters = std::size_t(s.convOut.channels);
    const std::size_t filterFloats = filters * WindowVectors(s).floats;
    const Tensor padded = allocateScratch(builder, s.paddedScratchFloats());
    const Tensor diffFilters = allocateScratch(builder, filterFloats);
    const Tensor byFilter = allocateScratch<SparseEntry>(builder, filters * std::size_t(s.groupSize * s.out.pixels()));
    const Tensor filterCounts = allocateScratch<std::uint32_t>(builder, filters);
    Tensor rows, sum, byWindow, windowCounts;
    if (locations.diffSrc) {
        const std::size_t windows = std::size_t(s.groupSize) * std::size_t(s.paddedIn.pixels());
        rows = allocateScratch(builder, filterFloats);
        sum = allocateScratch(builder, s.paddedScratchFloats());
        byWindow = allocateScratch<SparseEntry>(builder, windows * filters);
        windowCounts = allocateScratch<std::uint32_t>(builder, windows);
    }
    builder.addStep(std::make_shared<SparseBackward>(s, locations,
                                                     SparseScratch{.padded = padded.location,
                                                                   .diffFilters = diffFilters.location,
                                                                   .byFilter = byFilter.location,
                                                                   .filterCounts = filterCounts.location,
                                                                   .filters = rows.location,
                                                                   .sum = sum.location,
                                                                   .byWindow = byWindow.location,
                                                                   .windowCounts = windowCounts.location}));
}

}  // namespace gossip::nn
