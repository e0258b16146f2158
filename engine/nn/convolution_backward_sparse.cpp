// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/convolution_backward.h"
#include "nn/vectors.h"

#include <algorithm>
#include <bit>

// The gradient behind the convolution is a sparse matrix G of filters × windows. With the windows of the input as rows
// of X and the filters' weights as rows of W, the weights' gradient is G X, and Gᵀ W is what each window gets back.
// A window is known by the pixel of the padded group at which it begins.
namespace gossip::nn {
namespace {

/// Where the vectors of a window lie; each of its rows is filled up to whole ones.
struct WindowVectors {
    explicit WindowVectors(const ConvolutionSizes& s)
        : kernels(s.isPadded() ? s.in.kernels  // which never end behind the input
                               : *convolutionKernels(s.kernel * s.in.channels)),
          places(std::size_t(s.kernel) * std::size_t(s.in.channels)),
          row((places + kernels.lanes - 1) / kernels.lanes * kernels.lanes),
          floats(std::size_t(s.kernel) * row)
    {
        for (std::size_t i = 0; i < floats; i += kernels.lanes) {
            inFilter.push_back(std::uint32_t(i));
            inPicture.push_back(std::uint32_t(i / row * s.paddedRow() + i % row));
        }
    }

    const ConvolutionKernels& kernels;
    std::size_t places;  ///< of a row, without what fills it up
    std::size_t row, floats;
    std::vector<std::uint32_t> inFilter, inPicture;
};

/// to[column][row] = from[row][column], four by four where it can.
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
    for (std::size_t y = 0; y < rows; ++y) {
        for (std::size_t x = y < wholeRows ? wholeColumns : 0; x < columns; ++x) {
            to[x * toStep + y] = from[y * fromStep + x];
        }
    }
}

struct SparseRooms {
    Place padded, diffFilters, byFilter, filterCounts;
    Place filters, sum, byWindow, windowCounts;  ///< for the input's gradient
};

class SparseBackward final : public Kernel {
public:
    SparseBackward(const ConvolutionSizes& sizes, const BackwardPlaces& places, const SparseRooms& rooms)
        : m_sizes(sizes),
          m_places(places),
          m_rooms(rooms),
          m_window(sizes)
    {
        const auto windowAt = [&](int y, int x) { return std::uint32_t((y * sizes.around.width + x) * sizes.stride); };
        const MaxPoolingShape& pooling = *sizes.pooling;
        for (int i = 0; i < sizes.out.pixels(); ++i) {
            m_corners.push_back(windowAt(i / sizes.out.width * pooling.stride, i % sizes.out.width * pooling.stride));
        }
        for (int i = 0; i < pooling.kernel * pooling.kernel; ++i) {
            m_origins.push_back(windowAt(i / pooling.kernel, i % pooling.kernel));
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        const std::size_t lanes = s.middle.kernels.lanes;
        float* room = frame.at(m_rooms.padded);
        float* diffFilters = frame.at(m_rooms.diffFilters);
        std::fill_n(room, s.paddedRoom(), 0.0F);
        std::fill_n(diffFilters, filters() * m_window.floats, 0.0F);
        if (m_places.diffSrc) {
            const float* weights = frame.at(m_places.weights);
            float* rows = frame.at(m_rooms.filters);
            std::fill_n(rows, m_window.row > m_window.places ? filters() * m_window.floats : 0, 0.0F);
            overWeights([&](std::size_t inWeights, std::size_t inRows, std::size_t count) {
                copyTransposed(weights + inWeights, lanes, rows + inRows, m_window.floats, m_window.places, count);
            });
        }
        s.overGroups([&](std::size_t first, int count) {
            const SparseRows gradient = byFilter(frame, first, count);
            m_window.kernels.addProduct(gradient, ofPictures(), s.padded(frame.at(m_places.src), first, count, room),
                                        ofFilters(), diffFilters);
            if (m_places.diffSrc) {
                sumInput(frame, transposed(frame, gradient, count), count,
                         frame.at(*m_places.diffSrc) + first * s.in.picture());
            }
        });
        float* diffWeights = frame.at(m_places.diffWeights);
        overWeights([&](std::size_t inWeights, std::size_t inRows, std::size_t count) {
            copyTransposed(diffFilters + inRows, m_window.floats, diffWeights + inWeights, lanes, count,
                           m_window.places);
        });
    }

private:
    [[nodiscard]] std::size_t filters() const { return std::size_t(m_sizes.middle.channels); }
    [[nodiscard]] DenseRows ofFilters() const { return {m_window.floats, m_window.inFilter}; }
    [[nodiscard]] DenseRows ofPictures() const { return {std::size_t(m_sizes.in.channels), m_window.inPicture}; }

    /// For a row of the kernel and a block of filters at a time, calls visit(their place among the parameters, their
    /// place in a row for each filter, how many filters).
    template <class Visit>
    void overWeights(Visit visit) const
    {
        const std::size_t n = m_sizes.middle.kernels.lanes;
        for (std::size_t filter = 0; filter < filters(); filter += n) {
            for (std::size_t row = 0; row < std::size_t(m_sizes.kernel); ++row) {
                visit(filter * m_sizes.terms() + row * m_window.places * n,
                      filter * m_window.floats + row * m_window.row, std::min(n, filters() - filter));
            }
        }
    }

    [[nodiscard]] SparseRows byFilter(const Frame& frame, std::size_t first, int count) const
    {
        const Grid& out = m_sizes.out;
        const SparseRows rows{filters(), std::size_t(count) * m_corners.size(), frame.at<SparseEntry>(m_rooms.byFilter),
                              frame.at<std::uint32_t>(m_rooms.filterCounts)};
        const std::uint32_t* const origins = m_origins.data();
        const std::size_t step = out.lanes;
        std::fill_n(rows.counts, rows.rows, 0U);
        for (std::size_t picture = 0; picture < std::size_t(count); ++picture) {
            const auto begin = std::uint32_t(picture * std::size_t(m_sizes.around.pixels()));
            for (std::size_t filter = 0; filter < rows.rows; ++filter) {
                const std::size_t at = (first + picture) * out.picture() + filter / step * out.plane + filter % step;
                const float* diff = frame.at(m_places.diffDst) + at;
                const auto* origin = frame.at<MaxPoolingPasses::Origin>(m_places.origin) + at;
                SparseEntry* const row = rows.entries + filter * rows.room;
                SparseEntry* next = row + rows.counts[filter];
                for (const std::uint32_t corner : m_corners) {
                    const float value = *diff;
                    *next = {value, begin + corner + origins[*origin]};
                    next += std::bit_cast<std::uint32_t>(value) << 1U != 0 ? 1 : 0;  // a branch would be guessed wrong
                    diff += step;
                    origin += step;
                }
                rows.counts[filter] = std::uint32_t(next - row);
            }
        }
        return rows;
    }

    [[nodiscard]] SparseRows transposed(const Frame& frame, const SparseRows& byFilter, int count) const
    {
        const SparseRows rows{std::size_t(count) * std::size_t(m_sizes.around.pixels()), filters(),
                              frame.at<SparseEntry>(m_rooms.byWindow), frame.at<std::uint32_t>(m_rooms.windowCounts)};
        std::fill_n(rows.counts, rows.rows, 0U);
        for (std::size_t filter = 0; filter < byFilter.rows; ++filter) {
            for (const auto [value, window] : byFilter.row(filter)) {
                rows.entries[window * rows.room + rows.counts[window]++] = {value, std::uint32_t(filter)};
            }
        }
        return rows;
    }

    void sumInput(const Frame& frame, const SparseRows& byWindow, int count, float* diffSrc) const
    {
        const ConvolutionSizes& s = m_sizes;
        std::fill_n(diffSrc, std::size_t(count) * s.in.picture(), 0.0F);
        std::fill_n(frame.at(m_rooms.sum), s.paddedRoom(), 0.0F);
        float* sum = s.isPadded() ? diffSrc : frame.at(m_rooms.sum);
        m_window.kernels.addProduct(byWindow, ofFilters(), frame.at(m_rooms.filters), ofPictures(), sum);
        if (!s.isPadded()) {
            s.overRows(count, [&](std::size_t inInput, std::size_t inPadded, int channels) {
                copyPixels(sum + inPadded, std::size_t(s.in.channels), diffSrc + inInput, s.inLanes(), s.in.width,
                           channels);
            });
        }
    }

    ConvolutionSizes m_sizes;
    BackwardPlaces m_places;
    SparseRooms m_rooms;
    WindowVectors m_window;
    std::vector<std::uint32_t> m_corners;  ///< for each pooled pixel the first window that it sees
    std::vector<std::uint32_t> m_origins;  ///< how far behind that the one is from which a maximum came
};

}  // namespace

bool isSparseSooner(const ConvolutionSizes& s)
{
    // Finding a value and beginning with it costs about as much as this many multiply-adds of whole vectors.
    constexpr double kOverhead = 8.0;
    // Where poolings overlap, a window may stand in a filter's row more than once.
    if (!s.pooling || s.pooling->kernel < 2 || s.pooling->stride < s.pooling->kernel || s.pooling->padding > 0) {
        return false;
    }
    const double dense = double(s.middle.pixels()) * s.middle.blocks() * double(s.terms());
    return dense > double(s.out.pixels()) * s.out.channels * (kOverhead + double(WindowVectors(s).inFilter.size()));
}

void appendSparseBackward(Builder& builder, const ConvolutionSizes& s, const BackwardPlaces& places)
{
    const auto filters = std::size_t(s.middle.channels);
    const std::size_t filterFloats = filters * WindowVectors(s).floats;
    const Tensor padded = roomFor(builder, s.paddedRoom());
    const Tensor diffFilters = roomFor(builder, filterFloats);
    const Tensor byFilter = roomFor<SparseEntry>(builder, filters * std::size_t(s.together * s.out.pixels()));
    const Tensor filterCounts = roomFor<std::uint32_t>(builder, filters);
    Tensor rows, sum, byWindow, windowCounts;
    if (places.diffSrc) {
        const std::size_t windows = std::size_t(s.together) * std::size_t(s.around.pixels());
        rows = roomFor(builder, filterFloats);
        sum = roomFor(builder, s.paddedRoom());
        byWindow = roomFor<SparseEntry>(builder, windows * filters);
        windowCounts = roomFor<std::uint32_t>(builder, windows);
    }
    builder.run(std::make_shared<SparseBackward>(s, places,
                                                 SparseRooms{padded.place, diffFilters.place, byFilter.place,
                                                             filterCounts.place, rows.place, sum.place, byWindow.place,
                                                             windowCounts.place}));
}

}  // namespace gossip::nn
