// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/program.h"

#include <new>

namespace gossip::nn {

/// A zero-initialized memory block aligned to 64 bytes.
class AlignedBuffer {
public:
    explicit AlignedBuffer(std::size_t bytes);
    [[nodiscard]] std::byte* data() const { return m_data.get(); }
    [[nodiscard]] std::span<float> floats(std::size_t count) const
    {
        return {reinterpret_cast<float*>(m_data.get()), count};
    }

private:
    static constexpr std::size_t kAlignment = 64;
    struct Free {
        void operator()(std::byte* data) const { ::operator delete(data, std::align_val_t(kAlignment)); }
    };
    std::unique_ptr<std::byte[], Free> m_data;
};

/// A Program bound to the memory of one ExecutionSlot. The constructor performs all allocations.
///
/// Threading: run() may be called by one thread at a time. The Program must outlive this object.
class BoundProgram {
public:
    /// \param slotFrame  base addresses of the slot's own memory regions; the parameters and the gradient are supplied
    /// with each run
    BoundProgram(const Program& program, const dnnl::engine& engine, const Frame& slotFrame);

    void run(Frame& frame, dnnl::stream& stream);

private:
    void runStep(std::size_t step, Frame& frame, dnnl::stream& stream);

    struct ArgumentRange {
        std::size_t first = 0;
        std::size_t count = 0;
    };
    struct ExternalTensor {
        dnnl::memory memory;
        MemoryLocation location;
    };
    const Program& m_program;
    std::vector<dnnl::memory> m_memories;
    std::vector<ExternalTensor> m_externalTensors;  ///< Tensors in the caller's arrays, rebound for each run.
    std::vector<dnnl_exec_arg_t> m_arguments;       ///< The arguments of all steps, concatenated.
    std::vector<ArgumentRange> m_argumentRanges;    ///< The range of m_arguments for each step.
};

}  // namespace gossip::nn
