// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/bound_program.h"

#include <algorithm>
#include <cstring>
#include <new>

namespace gossip::nn {
namespace {

bool isCallerOwned(MemoryRegion region)
{
    return region == MemoryRegion::parameters || region == MemoryRegion::gradient;
}

}  // namespace

AlignedBuffer::AlignedBuffer(std::size_t bytes)
{
    const std::size_t size = (std::max<std::size_t>(bytes, 1) + kAlignment - 1) / kAlignment * kAlignment;
    m_data.reset(static_cast<std::byte*>(::operator new(size, std::align_val_t(kAlignment))));
    std::memset(m_data.get(), 0, size);
}

BoundProgram::BoundProgram(const Program& program, const dnnl::engine& engine, const Frame& slotFrame)
    : m_program(program)
{
    for (const Step& step : program.steps) {
        m_argumentRanges.push_back({m_arguments.size(), step.arguments.size()});
        for (const Argument& argument : step.arguments) {
            const bool isExternal = isCallerOwned(argument.location.region);
            dnnl::memory memory(argument.layout, engine,
                                isExternal ? DNNL_MEMORY_NONE : static_cast<void*>(slotFrame.at(argument.location)));
            m_arguments.push_back({argument.role, memory.get()});
            if (isExternal) {
                m_externalTensors.push_back({memory, argument.location});
            }
            m_memories.push_back(std::move(memory));
        }
    }
}

void BoundProgram::run(Frame& frame, dnnl::stream& stream)
{
    for (ExternalTensor& external : m_externalTensors) {
        external.memory.set_data_handle(frame.at(external.location));
    }
    for (std::size_t i = 0; i < m_argumentRanges.size(); ++i) {
        runStep(i, frame, stream);
    }
    stream.wait();
}

void BoundProgram::runStep(std::size_t i, Frame& frame, dnnl::stream& stream)
{
    const Step& step = m_program.steps[i];
    if (step.kernel) {
        step.kernel->run(frame);
        return;
    }
    // The C API takes the argument array directly. The C++ API would copy it to the heap on every step.
    const ArgumentRange& range = m_argumentRanges[i];
    dnnl::error::wrap_c_api(
        dnnl_primitive_execute(step.primitive.get(), stream.get(), int(range.count), m_arguments.data() + range.first),
        "a layer could not be computed");
}

}  // namespace gossip::nn
