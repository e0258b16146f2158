// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/program.h"

#include <algorithm>

namespace gossip::nn {
namespace {

constexpr std::size_t kArenaAlignment = 64;  // bytes: a cache line, and the widest vector register

std::size_t alignArenaSize(std::size_t bytes)
{
    return (bytes + kArenaAlignment - 1) / kArenaAlignment * kArenaAlignment;
}

}  // namespace

std::size_t ArenaPlan::allocate(std::size_t bytes)
{
    // Best fit keeps the large gaps for the large tensors.
    auto best = m_free.end();
    for (auto it = m_free.begin(); it != m_free.end(); ++it) {
        if (it->bytes >= bytes && (best == m_free.end() || it->bytes < best->bytes)) {
            best = it;
        }
    }
    if (best == m_free.end()) {
        const std::size_t offset = m_size;
        m_size += bytes;
        return offset;
    }
    const std::size_t offset = best->offset;
    best->offset += bytes;
    best->bytes -= bytes;
    if (best->bytes == 0) {
        m_free.erase(best);
    }
    return offset;
}

void ArenaPlan::release(std::size_t offset, std::size_t bytes)
{
    const auto position = std::ranges::lower_bound(m_free, offset, {}, &FreeRange::offset);
    const auto released = m_free.insert(position, FreeRange{offset, bytes});
    // Merge the range with the free ranges that touch it.
    const auto next = released + 1;
    if (next != m_free.end() && released->end() == next->offset) {
        released->bytes += next->bytes;
        m_free.erase(next);
    }
    if (released == m_free.begin()) {
        return;
    }
    const auto previous = released - 1;
    if (previous->end() == released->offset) {
        previous->bytes += released->bytes;
        m_free.erase(released);
    }
}

ProgramBuilder::ProgramBuilder(dnnl::engine engine, Pass pass, std::vector<std::string>& implementations)
    : m_engine(std::move(engine)),
      m_pass(pass),
      m_implementations(implementations),
      m_arena(std::make_shared<ArenaPlan>())
{}

Tensor ProgramBuilder::allocate(const Layout& layout)
{
    const std::size_t bytes = alignArenaSize(std::max<std::size_t>(layout.get_size(), 1));
    const std::size_t offset = m_arena->allocate(bytes);
    // The pointer owns nothing. Its deleter frees the range when the last copy of the tensor is destroyed.
    const auto release = [arena = m_arena, offset, bytes](void*) { arena->release(offset, bytes); };
    return {layout, {MemoryRegion::arena, offset}, std::shared_ptr<void>(nullptr, release)};
}

Tensor ProgramBuilder::reordered(const Tensor& tensor, const Layout& layout)
{
    if (tensor.layout == layout) {
        return tensor;
    }
    Tensor result = allocate(layout);
    reorderInto(tensor, result);
    return result;
}

void ProgramBuilder::reorderInto(const Tensor& from, const Tensor& to)
{
    const auto descriptor = reorder(m_engine, from.layout, to.layout);
    addStep(dnnl::reorder(descriptor), descriptor.scratchpad_desc(), {{DNNL_ARG_FROM, from}, {DNNL_ARG_TO, to}});
}

void ProgramBuilder::addStep(const dnnl::primitive& primitive, const Layout& scratchpad,
                             const std::vector<std::pair<int, Tensor>>& arguments)
{
    Step step;
    step.primitive = primitive;
    for (const auto& [role, tensor] : arguments) {
        if (!tensor.isEmpty()) {
            step.arguments.push_back({role, tensor.layout, tensor.location});
        }
    }
    step.arguments.push_back({DNNL_ARG_SCRATCHPAD, scratchpad, {MemoryRegion::scratchpad, 0}});
    m_program.scratchpadBytes = std::max(m_program.scratchpadBytes, alignArenaSize(scratchpad.get_size()));
    m_program.steps.push_back(std::move(step));
}

void ProgramBuilder::addStep(std::shared_ptr<const Kernel> kernel)
{
    m_program.steps.push_back({{}, {}, std::move(kernel)});
}

void ProgramBuilder::recordImplementation(const std::string& what, const char* implementation)
{
    m_implementations.push_back(what + (isTraining() ? ": " : " (inference): ") + implementation);
}

Program ProgramBuilder::finish(const MemoryLocation& output)
{
    m_program.output = output;
    m_program.arenaBytes = m_arena->size();
    return std::move(m_program);
}

}  // namespace gossip::nn
