// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/bound_program.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/net_impl.h"

#include <algorithm>

namespace gossip::nn {
namespace {

std::byte* bytes(std::span<const float> floats)
{
    // oneDNN uses the same memory type for inputs and outputs. The parameters are only read.
    return reinterpret_cast<std::byte*>(const_cast<float*>(floats.data()));
}

Frame frameOf(const AlignedBuffer& input, const AlignedBuffer& arena, const AlignedBuffer& scratchpad)
{
    Frame frame;
    frame.base[std::size_t(MemoryRegion::input)] = input.data();
    frame.base[std::size_t(MemoryRegion::arena)] = arena.data();
    frame.base[std::size_t(MemoryRegion::scratchpad)] = scratchpad.data();
    return frame;
}

}  // namespace

struct ExecutionSlot::Impl {
    explicit Impl(std::shared_ptr<const Net> shared)
        : net(std::move(shared)),
          data(*net->m_impl),
          stream(data.engine),
          trainingFloats(data.options.inputFloats() * std::size_t(data.options.batch)),
          inferenceFloats(data.options.inputFloats() * std::size_t(data.options.inferenceBatch)),
          trainingInput(trainingFloats * sizeof(float)),
          inferenceInput(inferenceFloats * sizeof(float)),
          arena(std::max(data.training.arenaBytes, data.inference.arenaBytes)),
          scratchpad(std::max(data.training.scratchpadBytes, data.inference.scratchpadBytes)),
          trainingFrame(frameOf(trainingInput, arena, scratchpad)),
          inferenceFrame(frameOf(inferenceInput, arena, scratchpad)),
          training(data.training, data.engine, trainingFrame),
          inference(data.inference, data.engine, inferenceFrame)
    {}

    std::shared_ptr<const Net> net;
    const CompiledNet& data;
    dnnl::stream stream;
    std::size_t trainingFloats;
    std::size_t inferenceFloats;
    AlignedBuffer trainingInput;
    AlignedBuffer inferenceInput;
    AlignedBuffer arena;  ///< Shared by training and inference, which never run at the same time.
    AlignedBuffer scratchpad;
    Frame trainingFrame;
    Frame inferenceFrame;
    BoundProgram training;
    BoundProgram inference;
};

ExecutionSlot::ExecutionSlot(std::shared_ptr<const Net> net) : m_impl(std::make_unique<Impl>(std::move(net))) {}
ExecutionSlot::~ExecutionSlot() = default;
ExecutionSlot::ExecutionSlot(ExecutionSlot&&) noexcept = default;

std::span<float> ExecutionSlot::trainingInput()
{
    return m_impl->trainingInput.floats(m_impl->trainingFloats);
}

std::span<float> ExecutionSlot::inferenceInput()
{
    return m_impl->inferenceInput.floats(m_impl->inferenceFloats);
}

float ExecutionSlot::gradient(std::span<const float> parameters, std::span<float> gradient,
                              std::span<const std::uint16_t> labels, const DropoutKey& dropout,
                              std::span<const float> classRatios)
{
    Frame& frame = m_impl->trainingFrame;
    frame.base[std::size_t(MemoryRegion::parameters)] = bytes(parameters);
    frame.base[std::size_t(MemoryRegion::gradient)] = bytes(gradient);
    frame.labels = labels;
    frame.classRatios = classRatios;
    frame.dropout = dropout;
    m_impl->training.run(frame, m_impl->stream);
    return float(frame.loss);
}

std::span<const float> ExecutionSlot::infer(std::span<const float> parameters, int count)
{
    Frame& frame = m_impl->inferenceFrame;
    frame.base[std::size_t(MemoryRegion::parameters)] = bytes(parameters);
    m_impl->inference.run(frame, m_impl->stream);
    return {frame.at(m_impl->data.inference.output), std::size_t(count) * std::size_t(m_impl->data.classes)};
}

void ExecutionSlot::setPatches(const LabeledSamples& split, std::span<const std::uint32_t> samples,
                               const data::Standardization& scaling)
{
    for (Frame* frame : {&m_impl->trainingFrame, &m_impl->inferenceFrame}) {
        frame->patches = split.patches;
        frame->samples = samples;
        frame->scaling = &scaling;
    }
}

std::span<const float> ExecutionSlot::infer(std::span<const float> parameters, const data::BatchGatherer& gather,
                                            const LabeledSamples& split, std::span<const std::uint32_t> samples)
{
    if (split.patches.empty()) {
        gather(split, samples, inferenceInput());
    } else {
        setPatches(split, samples, gather.scaling());
    }
    return infer(parameters, int(samples.size()));
}

std::span<const float> ExecutionSlot::heatMap() const
{
    const CompiledNet& net = m_impl->data;
    const Frame& frame = m_impl->inferenceFrame;
    const bool hasGoodClass = net.options.layers.front().goodUnit > 0;
    const int patches = hasGoodClass ? net.options.input.height * net.options.input.width : 0;
    // In the output of a patch head, the heat map follows the logits.
    const std::size_t logitCount = frame.samples.size() * std::size_t(net.classes);
    return {frame.at(net.inference.output) + logitCount, std::size_t(patches)};
}

}  // namespace gossip::nn
