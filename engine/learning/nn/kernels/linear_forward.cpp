// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/linear_forward.h"

#include "engine/learning/nn/kernels/convolution_sizes.h"
#include "engine/learning/nn/kernels/interleaving.h"

#include <algorithm>

namespace gossip::nn {
namespace {

/// Returns the offsets 0, \p step, 2 × \p step and so on.
std::vector<std::uint32_t> evenOffsets(std::size_t count, std::size_t step)
{
    std::vector<std::uint32_t> offsets(count);
    for (std::size_t i = 0; i < count; ++i) {
        offsets[i] = std::uint32_t(i * step);
    }
    return offsets;
}

/// For ConvolutionKernels::sumPixels, each unit is a pixel, its weights are the window, and the samples are the
/// filters.
class LinearForward final : public Kernel {
public:
    struct Locations {
        MemoryLocation src, weights, bias, dst;
        MemoryLocation inputs, sums;  ///< Scratch buffers for the samples that are computed at once.
    };

    LinearForward(std::size_t batch, std::size_t inputs, std::size_t units, bool relu, const Locations& locations)
        : m_kernels(*convolutionKernels(int(batch))),
          m_batch(batch),
          m_terms(evenOffsets(inputs, 1)),
          m_outputs{m_kernels.lanes, evenOffsets(units, m_kernels.lanes)},
          m_lowerBound(relu ? 0.0F : kNoLowerBound),
          m_locations(locations)
    {
        for (std::size_t blocks = 1; blocks <= ConvolutionKernels::kBlocks; ++blocks) {
            m_inputs.push_back({m_kernels.lanes, evenOffsets(inputs, blocks * m_kernels.lanes)});
        }
        for (std::size_t unit = 0; unit < units; ++unit) {
            m_units.push_back({std::uint32_t(unit * inputs), m_outputs.places[unit]});
        }
    }

    void run(Frame& frame) const override
    {
        const std::size_t lanes = m_kernels.lanes;
        for (std::size_t first = 0; first < m_batch;) {
            const int blocks = nextChunkSize(int((m_batch - first + lanes - 1) / lanes), ConvolutionKernels::kBlocks);
            computeBlocks(frame, first, std::size_t(blocks));
            first += std::size_t(blocks) * lanes;
        }
    }

private:
    void computeBlocks(const Frame& frame, std::size_t firstSample, std::size_t blocks) const
    {
        const std::size_t lanes = m_kernels.lanes;
        const std::size_t blockFloats = m_units.size() * lanes;
        float* const inputs = frame.at(m_locations.inputs);
        float* const sums = frame.at(m_locations.sums);
        for (std::size_t block = 0, sample = firstSample; block < blocks; ++block, sample += lanes) {
            m_inputs[blocks - 1].toVectors(frame.at(m_locations.src) + sample * m_terms.size(), m_batch - sample,
                                           inputs + block * lanes);
            for (std::size_t unit = 0; unit < m_units.size(); ++unit) {
                std::fill_n(sums + block * blockFloats + unit * lanes, lanes, frame.at(m_locations.bias)[unit]);
            }
        }
        m_kernels.sumPixels({.terms = m_terms, .toBlock = blockFloats, .lowerBound = m_lowerBound}, m_units,
                            int(blocks), frame.at(m_locations.weights), inputs, sums);
        for (std::size_t block = 0, sample = firstSample; block < blocks; ++block, sample += lanes) {
            m_outputs.toRows(sums + block * blockFloats, frame.at(m_locations.dst) + sample * m_units.size(),
                             m_batch - sample);
        }
    }

    const ConvolutionKernels& m_kernels;
    std::size_t m_batch;
    std::vector<std::uint32_t> m_terms;
    std::vector<PixelPair> m_units;
    std::vector<Interleaving> m_inputs;  ///< By the number of blocks that are computed at once, less one.
    Interleaving m_outputs;
    float m_lowerBound;
    Locations m_locations;
};

}  // namespace

bool isOwnLinearFaster(int batch)
{
    const ConvolutionKernels* widest = convolutionKernels(int(kMaxLanes));
    return widest != nullptr && 2 * std::size_t(batch) > widest->lanes;
}

Tensor appendLinearForward(ProgramBuilder& builder, const Tensor& src, const ProductParameters& parameters, bool relu)
{
    constexpr std::size_t kSamplesAtOnce = ConvolutionKernels::kBlocks * kMaxLanes;
    const Dims dims = dimsOf(src.layout);
    const Dims::value_type units = dimsOf(parameters.bias.layout)[0];
    Tensor dst = builder.allocate(plainLayout({dims[0], units}));
    const Tensor inputs = allocateScratch(builder, std::size_t(dims[1]) * kSamplesAtOnce);
    const Tensor sums = allocateScratch(builder, std::size_t(units) * kSamplesAtOnce);
    builder.addStep(std::make_shared<LinearForward>(dims[0], dims[1], units, relu,
                                                    LinearForward::Locations{src.location, parameters.weights.location,
                                                                             parameters.bias.location, dst.location,
                                                                             inputs.location, sums.location}));
    return dst;
}

}  // namespace gossip::nn
