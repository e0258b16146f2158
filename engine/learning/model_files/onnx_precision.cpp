// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps OpenVINO from computing the network in bfloat16, which is its default on recent processors.
//
// With its three digits, bfloat16 cannot tell 1500.1 from 1500.3 in a table, and its noise makes a good image look
// unusual, so most good parts would be rejected. ONNX has no way to ask for a precision. But OpenVINO keeps float32 in
// all that leads to the angles of a rotary position embedding, so the graph ends with one that has no effect.
// test_exported_runtimes.py fails if a version of OpenVINO no longer does that. Versions before 2026.4 do it only in
// part, and 2023.3 not at all, so an export also has tableChecks().
#include "engine/learning/model_files/onnx_expression.h"

#include <limits>

namespace gossip {

/// OpenVINO forgets the precision of a product when it fuses it with its bias, so an identity stands between them.
void GraphBuilder::addBias(const std::string& bias)
{
    onnx::AttributeProto& slope = *addNode("LeakyRelu").add_attribute();
    slope.set_name("alpha");
    slope.set_type(onnx::AttributeProto::FLOAT);
    slope.set_f(1.0F);
    addNode("Add", {bias});
}

/// Adds a rotated vector of zeros to the logits, N × classes, which also stand in for the cosines and the sines.
void GraphBuilder::addPrecisionGuard()
{
    constexpr std::int64_t kLastAxis = 3;
    const auto classes = std::int64_t(m_model.classNames.size());
    ExpressionWriter out(m_graph, "float32.");
    const auto slice = [&out](const TensorName& values, std::int64_t first, std::int64_t end) {
        return out.op("Slice", {values, out.integers({first}), out.integers({end}), out.integers({kLastAxis})});
    };
    const TensorName logits = out.op("Reshape", {m_current, out.integers({0, 1, 1, classes})});
    const TensorName angles = out.op("Concat", {logits, logits}, "axis", kLastAxis);
    const TensorName zeros = out.op("Sub", {angles, angles});
    const TensorName secondHalf = slice(zeros, classes, std::numeric_limits<std::int64_t>::max());
    const TensorName turned = out.op("Concat", {out.op("Neg", {secondHalf}), slice(zeros, 0, classes)}, "axis", -1);
    const TensorName rotated = out.op("Add", {out.op("Mul", {zeros, angles}), out.op("Mul", {turned, angles})});
    addNode("Add", {out.op("Flatten", {slice(rotated, 0, classes)})});
}

}  // namespace gossip
