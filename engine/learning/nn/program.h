// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/descriptors.h"
#include "engine/learning/nn/net.h"

#include <array>
#include <memory>
#include <utility>

/// A network pass represented as a list of steps on memory locations. It is built once and can be run by any slot.
namespace gossip::nn {

/// The memory regions that a pass uses. The caller owns the parameters and the gradient; the slot owns the others.
/// The arena holds the activations, their gradients and the scratch memory of a Kernel. The scratchpad is oneDNN's.
enum class MemoryRegion { input, arena, scratchpad, parameters, gradient };
inline constexpr std::size_t kMemoryRegionCount = 5;

/// An address expressed as an offset into a memory region, so that it is valid for any slot.
struct MemoryLocation {
    MemoryRegion region = MemoryRegion::arena;
    std::size_t offset = 0;  ///< bytes
};

/// A tensor during program construction. Its arena memory becomes reusable once all copies are destroyed.
struct Tensor {
    Layout layout;
    MemoryLocation location;
    std::shared_ptr<void> allocation;

    /// Returns true for a default-constructed tensor. Converting the layout to bool would work only in oneDNN 2.x.
    [[nodiscard]] bool isEmpty() const { return layout.is_zero(); }
};

/// The run-time context of a pass: the base address of each memory region, the labels, the dropout key and the loss.
struct Frame {
    std::array<std::byte*, kMemoryRegionCount> base{};
    std::span<const std::uint16_t> labels;
    std::span<const float> classRatios;  ///< See ExecutionSlot::gradient().
    DropoutKey dropout;
    double loss = 0.0;
    /// The input of a patch head: the features of a split, the indices of the batch, and the standardization.
    std::span<const PatchFeatures> patches;
    std::span<const std::uint32_t> samples;
    const data::Standardization* scaling = nullptr;

    template <class T = float>
    [[nodiscard]] T* at(const MemoryLocation& location) const
    {
        return reinterpret_cast<T*>(base[std::size_t(location.region)] + location.offset);
    }
};

/// A program step implemented by the engine rather than by oneDNN. Immutable and shared by all slots.
class Kernel {
public:
    virtual ~Kernel() = default;
    virtual void run(Frame& frame) const = 0;
};

/// One tensor argument of a oneDNN primitive.
struct Argument {
    int role = 0;  ///< DNNL_ARG_…
    Layout layout;
    MemoryLocation location;
};

/// One step of a program: either a oneDNN primitive with its arguments or a Kernel.
struct Step {
    dnnl::primitive primitive;
    std::vector<Argument> arguments;
    std::shared_ptr<const Kernel> kernel;
};

/// The steps of a training or inference pass and the memory that they need.
struct Program {
    std::vector<Step> steps;
    std::size_t arenaBytes = 0;
    std::size_t scratchpadBytes = 0;
    MemoryLocation output;  ///< Location of the logits, in plain layout.
};

/// Assigns offsets in the arena at build time. A released range can be reused by later steps, because steps run in the
/// order in which they are built.
class ArenaPlan {
public:
    /// Reserves a range and returns its offset in bytes.
    std::size_t allocate(std::size_t bytes);
    void release(std::size_t offset, std::size_t bytes);
    [[nodiscard]] std::size_t size() const { return m_size; }

private:
    struct FreeRange {
        std::size_t offset = 0;
        std::size_t bytes = 0;

        [[nodiscard]] std::size_t end() const { return offset + bytes; }
    };

    std::vector<FreeRange> m_free;  ///< Sorted by offset and never adjacent.
    std::size_t m_size = 0;
};

/// Collects the steps of one program in the order in which they run.
class ProgramBuilder {
public:
    ProgramBuilder(dnnl::engine engine, Pass pass, std::vector<std::string>& implementations);

    [[nodiscard]] const dnnl::engine& engine() const { return m_engine; }
    [[nodiscard]] Pass pass() const { return m_pass; }
    [[nodiscard]] bool isTraining() const { return m_pass == Pass::training; }

    /// Returns a new tensor in the arena. Its contents are undefined until a step writes them.
    Tensor allocate(const Layout& layout);
    /// Returns \p tensor in the given layout, appending a reorder step only if the layout differs.
    Tensor reordered(const Tensor& tensor, const Layout& layout);
    void reorderInto(const Tensor& from, const Tensor& to);
    /// Appends a step to the program. Nothing is executed yet. Empty tensors are left out of the arguments.
    void addStep(const dnnl::primitive& primitive, const Layout& scratchpad,
                 const std::vector<std::pair<int, Tensor>>& arguments);
    void addStep(std::shared_ptr<const Kernel> kernel);
    /// Records which implementation a convolution or inner product uses, for Net::implementations().
    void recordImplementation(const std::string& what, const char* implementation);
    /// Returns the finished program, whose logits are at \p output. The builder cannot be used afterward.
    Program finish(const MemoryLocation& output);

private:
    dnnl::engine m_engine;
    Pass m_pass;
    std::vector<std::string>& m_implementations;
    std::shared_ptr<ArenaPlan> m_arena;
    Program m_program;
};

}  // namespace gossip::nn
