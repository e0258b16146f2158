// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/onnx_any_size.h"

#include "engine/core/spec/import_spec.h"
#include "engine/learning/model_files/onnx_graph.h"

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossip {

namespace {

using TensorName = std::string;
using ElementType = onnx::TensorProto::DataType;

constexpr ElementType kFloatElements = onnx::TensorProto::FLOAT;
constexpr ElementType kDoubleElements = onnx::TensorProto::DOUBLE;
constexpr ElementType kIntegerElements = onnx::TensorProto::INT64;

/// Adds ONNX nodes as nested expressions. Each function returns the name of its result. The inputs stand in braces,
/// which C++ evaluates in order, so every compiler writes the same file.
class ExpressionWriter {
public:
    ExpressionWriter(onnx::GraphProto& graph, std::string prefix) : m_graph(graph), m_prefix(std::move(prefix)) {}

    TensorName op(const char* type, std::initializer_list<TensorName> inputs)
    {
        onnx::NodeProto& node = *m_graph.add_node();
        node.set_op_type(type);
        for (const TensorName& input : inputs) {
            node.add_input(input);
        }
        node.add_output(m_prefix + std::to_string(m_graph.node_size()));
        return node.output(0);
    }

    template <class Value>
    TensorName op(const char* type, std::initializer_list<TensorName> inputs, const char* attribute, const Value& value)
    {
        TensorName result = op(type, inputs);
        addAttribute(*m_graph.mutable_node()->rbegin(), attribute, value);
        return result;
    }

    TensorName cast(const TensorName& values, ElementType type) { return op("Cast", {values}, "to", type); }
    TensorName transposed(const TensorName& values, const Dims& order)
    {
        return op("Transpose", {values}, "perm", order);
    }
    /// Turns a list into a matrix with one column.
    TensorName column(const TensorName& values) { return op("Unsqueeze", {values, integers({1})}); }
    /// Rounds doubles that are not negative down. Many runtimes have Floor only for floats.
    TensorName truncated(const TensorName& values) { return cast(cast(values, kIntegerElements), kDoubleElements); }
    /// Returns the doubles 0, 1, … below \p end.
    TensorName countTo(const TensorName& end) { return op("Range", {number(0.0), end, number(1.0)}); }
    /// Returns the length of an axis as a double.
    TensorName lengthOf(const TensorName& values, std::int64_t axis)
    {
        return cast(op("Gather", {op("Shape", {values}), integer(axis)}), kDoubleElements);
    }

    TensorName number(double value)
    {
        onnx::TensorProto& tensor = addConstant(kDoubleElements);
        tensor.add_double_data(value);
        return tensor.name();
    }

    TensorName integer(std::int64_t value)
    {
        onnx::TensorProto& tensor = addConstant(kIntegerElements);
        tensor.add_int64_data(value);
        return tensor.name();
    }

    TensorName integers(const Dims& values)
    {
        onnx::TensorProto& tensor = addConstant(kIntegerElements);
        tensor.add_dims(std::int64_t(values.size()));
        tensor.mutable_int64_data()->Add(values.begin(), values.end());
        return tensor.name();
    }

    TensorName floats(const std::vector<float>& values)
    {
        onnx::TensorProto& tensor = addConstant(kFloatElements);
        tensor.add_dims(std::int64_t(values.size()));
        tensor.mutable_float_data()->Add(values.begin(), values.end());
        return tensor.name();
    }

    /// Returns \p values with \p dims under a \p name of their own.
    TensorName named(const char* name, const TensorName& values, const Dims& dims)
    {
        op("Reshape", {values, integers(dims)});
        m_graph.mutable_node()->rbegin()->set_output(0, name);
        return name;
    }

    /// Makes the one value in \p values an output of the graph.
    void addOutput(const char* name, const TensorName& values, ElementType type)
    {
        onnx::ValueInfoProto& output = *m_graph.add_output();
        output.set_name(named(name, values, {1}));
        onnx::TypeProto::Tensor& tensor = *output.mutable_type()->mutable_tensor_type();
        tensor.set_elem_type(type);
        tensor.mutable_shape()->add_dim()->set_dim_value(1);
    }

private:
    onnx::TensorProto& addConstant(ElementType type)
    {
        onnx::TensorProto& tensor = *m_graph.add_initializer();
        tensor.set_name(m_prefix + "constant" + std::to_string(m_graph.initializer_size()));
        tensor.set_data_type(type);
        return tensor;
    }

    onnx::GraphProto& m_graph;
    std::string m_prefix;
};

/// The geometry of the rows or the columns, in pixels. These are doubles, as in datasets/images, because a length that
/// is rounded differently would shift the whole image.
struct FittedAxis {
    TensorName source;  ///< The length of the cropped image.
    TensorName sample;  ///< The length of the sample.
    TensorName first;   ///< Where the used part of the source begins.
    TensorName used;    ///< Its length.
    TensorName scaled;  ///< The length that it is scaled to. The rest of the sample is padding.
};

TensorName roundedProduct(ExpressionWriter& out, const TensorName& factor, const TensorName& length)
{
    return out.truncated(out.op("Add", {out.op("Mul", {factor, length}), out.number(0.5)}));
}

TensorName roundedLevels(ExpressionWriter& out, const TensorName& pixels)
{
    return out.op("Floor", {out.op("Add", {pixels, out.floats({0.5F})})});
}

/// Returns the number of whole pixels before a centered \p part.
TensorName centeringOffset(ExpressionWriter& out, const TensorName& whole, const TensorName& part)
{
    return out.truncated(out.op("Mul", {out.op("Sub", {whole, part}), out.number(0.5)}));
}

/// Returns scalar doubles as one list of integers.
TensorName integerList(ExpressionWriter& out, const TensorName& first, const TensorName& second)
{
    const TensorName one = out.integers({1});
    const TensorName both =
        out.op("Concat", {out.op("Reshape", {first, one}), out.op("Reshape", {second, one})}, "axis", 0);
    return out.cast(both, kIntegerElements);
}

/// Cuts at least one pixel out of \p image, H × W × 3.
TensorName croppedImage(ExpressionWriter& out, const TensorName& image, const ImageFit& fit)
{
    const auto edgesOf = [&](std::int64_t axis, const CropRange& crop) {
        const TensorName one = out.number(1.0);
        const TensorName length = out.lengthOf(image, axis);
        const TensorName last = out.op("Sub", {length, one});
        const TensorName start = out.op("Min", {roundedProduct(out, out.number(crop.from), length), last});
        const TensorName end =
            out.op("Max", {roundedProduct(out, out.number(crop.to), length), out.op("Add", {start, one})});
        return std::pair{start, end};
    };
    const auto [top, bottom] = edgesOf(0, fit.rows);
    const auto [left, right] = edgesOf(1, fit.columns);
    return out.op("Slice", {image, integerList(out, top, left), integerList(out, bottom, right), out.integers({0, 1})});
}

/// Returns the geometry of the rows and the columns of \p image, H × W × 3.
std::pair<FittedAxis, FittedAxis> fittedAxes(ExpressionWriter& out, const TensorName& image, const ImageFit& fit)
{
    const auto stretched = [&](std::int64_t axis, int pixels) {
        const TensorName source = out.lengthOf(image, axis);
        const TensorName sample = out.number(pixels);
        return FittedAxis{
            .source = source, .sample = sample, .first = out.number(0.0), .used = source, .scaled = sample};
    };
    FittedAxis rows = stretched(0, fit.sample.height);
    FittedAxis columns = stretched(1, fit.sample.width);
    if (fit.fit == ImportFit::pad) {
        const TensorName scale =
            out.op("Min", {out.op("Div", {rows.sample, rows.source}), out.op("Div", {columns.sample, columns.source})});
        for (FittedAxis* axis : {&rows, &columns}) {
            const TensorName length = out.op("Max", {roundedProduct(out, scale, axis->source), out.number(1.0)});
            axis->scaled = out.op("Min", {length, axis->sample});
        }
    } else if (fit.fit == ImportFit::cut) {
        const TensorName step =
            out.op("Min", {out.op("Div", {rows.source, rows.sample}), out.op("Div", {columns.source, columns.sample})});
        for (FittedAxis* axis : {&rows, &columns}) {
            axis->used = out.op("Min", {axis->source, out.op("Mul", {step, axis->sample})});
            axis->first = centeringOffset(out, axis->source, axis->used);
        }
    }
    return {rows, columns};
}

/// Scales the first axis of \p image, source × other × 3, and returns floats with the axes exchanged, other × scaled
/// × 3.
///
/// Resize cannot average areas in opset 13. So each new pixel is the mean of the source over a window around its
/// center. The window is one step wide, but at least one pixel, which makes enlarging a linear interpolation. Only the
/// few pixels under each window are gathered, so time and memory grow with the image and not with the sample too.
TensorName scaledAndTransposed(ExpressionWriter& out, const TensorName& image, const FittedAxis& axis)
{
    const TensorName zero = out.number(0.0);
    const TensorName one = out.number(1.0);
    const TensorName step = out.op("Div", {axis.used, axis.scaled});
    const TensorName width = out.op("Max", {step, one});
    const TensorName overhang = out.op("Mul", {out.op("Sub", {width, step}), out.number(0.5)});
    // The edges of the windows are scaled × 1.
    TensorName start = out.op("Mul", {out.column(out.countTo(axis.scaled)), step});
    start = out.op("Add", {start, out.op("Sub", {axis.first, overhang})});
    start = out.op("Max", {out.op("Min", {start, out.op("Sub", {axis.source, width})}), zero});
    const TensorName end = out.op("Add", {start, width});
    // The pixels that a window can touch, and their weights, are scaled × taps.
    const TensorName pixels = out.op("Add", {out.truncated(start), out.countTo(out.op("Add", {width, one}))});
    const TensorName overlap =
        out.op("Sub", {out.op("Min", {end, out.op("Add", {pixels, one})}), out.op("Max", {start, pixels})});
    const TensorName weights = out.cast(out.op("Div", {out.op("Max", {overlap, zero}), width}), kFloatElements);
    const TensorName indices = out.cast(out.op("Min", {pixels, out.op("Sub", {axis.source, one})}), kIntegerElements);

    const TensorName taps = out.op("Reshape", {out.op("Gather", {image, indices}), out.integers({0, 0, -1})});
    const TensorName sums = out.op("MatMul", {out.column(weights), out.cast(taps, kFloatElements)});
    return out.transposed(out.op("Reshape", {sums, out.integers({0, -1, 3})}), {1, 0, 2});
}

/// Centers \p planes, 3 × scaled rows × scaled columns, in the sample, and fills the rest with their border's mean
/// color.
TensorName paddedPlanes(ExpressionWriter& out, const TensorName& planes, const FittedAxis& rows,
                        const FittedAxis& columns)
{
    const TensorName one = out.number(1.0);
    const auto distancesToEdge = [&](const FittedAxis& axis) {
        const TensorName index = out.countTo(axis.scaled);
        return out.op("Min", {index, out.op("Sub", {out.op("Sub", {axis.scaled, one}), index})});
    };
    const TensorName distances = out.op("Min", {out.column(distancesToEdge(rows)), distancesToEdge(columns)});
    const TensorName border = out.cast(out.op("Less", {distances, one}), kFloatElements);
    const TensorName sums = out.op("ReduceSum", {out.op("Mul", {planes, border}), out.integers({1, 2})});
    const TensorName color = roundedLevels(out, out.op("Div", {sums, out.op("ReduceSum", {border})}));

    const TensorName top = centeringOffset(out, rows.sample, rows.scaled);
    const TensorName left = centeringOffset(out, columns.sample, columns.scaled);
    const TensorName before = integerList(out, top, left);
    const TensorName margins =
        out.op("Sub", {integerList(out, rows.sample, columns.sample), integerList(out, rows.scaled, columns.scaled)});
    const TensorName none = out.integers({0});
    const TensorName pads = out.op("Concat", {none, before, none, out.op("Sub", {margins, before})}, "axis", 0);
    // Pad fills all channels with one value, so it pads the difference from the color with zeros.
    return out.op("Add", {out.op("Pad", {out.op("Sub", {planes, color}), pads}), color});
}

/// Returns the rounded luma of \p planes, 3 × H × W. Whole weights keep the sum exact.
TensorName lumaPlane(ExpressionWriter& out, const TensorName& planes)
{
    const TensorName pixels = out.op("Reshape", {planes, out.integers({3, -1})});
    const TensorName sums = out.op("MatMul", {out.floats({299.0F, 587.0F, 114.0F}), pixels});
    // The additional 0.5 rounds halves up even if a runtime multiplies by an inexact 0.001.
    return out.op("Floor", {out.op("Div", {out.op("Add", {sums, out.floats({500.5F})}), out.floats({1000.0F})})});
}

void addMostProbableClass(ExpressionWriter& out)
{
    out.addOutput(kClassOutputName, out.op("ArgMax", {kLogitsTensorName}, "axis", 1), kIntegerElements);
    out.addOutput(kProbabilityOutputName, out.op("ReduceMax", {kProbabilitiesOutputName}), kFloatElements);
}

void addVerdict(ExpressionWriter& out, const TrainedModel& model, int goodClass)
{
    Dims defectClasses;
    for (int each = 0; each < std::ssize(model.classNames); ++each) {
        if (each != goodClass) {
            defectClasses.push_back(each);
        }
    }
    const TensorName goodIndex = out.integers({goodClass});
    const TensorName defectIndices = out.integers(defectClasses);
    const TensorName logits = out.op("Reshape", {kLogitsTensorName, out.integers({-1})});
    const TensorName good = out.op("Gather", {logits, goodIndex});
    const TensorName defects = out.op("Gather", {logits, defectIndices});
    // The highest logit is taken out of the sum, so that no exponential overflows.
    const TensorName highest = out.op("ReduceMax", {defects});
    const TensorName rest = out.op("ReduceLogSumExp", {out.op("Sub", {defects, highest})});
    const TensorName score = out.op("Add", {out.op("Sub", {highest, good}), rest});
    // Both comparisons are false for a value that is not a number, so that such a part is rejected.
    TensorName isGood;
    if (const std::optional<double> threshold = model.inspection().threshold) {
        isGood = out.op("Less", {out.cast(score, kDoubleElements), out.number(*threshold)});
    } else {
        isGood = out.op("Less", {highest, good});
    }
    const TensorName likeliestDefect = out.op("Gather", {defectIndices, out.op("ArgMax", {defects})});
    out.addOutput(kScoreOutputName, score, kFloatElements);
    out.addOutput(kVerdictOutputName, out.cast(out.op("Not", {isGood}), kIntegerElements), kIntegerElements);
    out.addOutput(kClassOutputName, out.op("Where", {isGood, goodIndex, likeliestDefect}), kIntegerElements);
}

}  // namespace

void addImageFit(onnx::GraphProto& graph, const ImageFit& fit)
{
    onnx::ValueInfoProto& input = *graph.add_input();
    input.set_name(kAnySizeInputName);
    onnx::TypeProto::Tensor& type = *input.mutable_type()->mutable_tensor_type();
    type.set_elem_type(onnx::TensorProto::UINT8);
    type.mutable_shape()->add_dim()->set_dim_param("height");
    type.mutable_shape()->add_dim()->set_dim_param("width");
    type.mutable_shape()->add_dim()->set_dim_value(3);

    ExpressionWriter out(graph, "fit.");
    TensorName image = kAnySizeInputName;
    if (!fit.rows.isWhole() || !fit.columns.isWhole()) {
        image = croppedImage(out, image, fit);
    }
    const auto [rows, columns] = fittedAxes(out, image, fit);
    image = scaledAndTransposed(out, image, rows);
    image = scaledAndTransposed(out, image, columns);
    TensorName planes = out.transposed(roundedLevels(out, image), {2, 0, 1});
    if (fit.fit == ImportFit::pad) {
        planes = paddedPlanes(out, planes, rows, columns);
    }
    if (fit.sample.channels == 1) {
        planes = lumaPlane(out, planes);
    }
    out.named(kImageInputName, planes, {1, fit.sample.channels, fit.sample.height, fit.sample.width});
}

void addDecision(onnx::GraphProto& graph, const TrainedModel& model)
{
    google::protobuf::RepeatedPtrField<onnx::ValueInfoProto> networkOutputs;
    networkOutputs.Swap(graph.mutable_output());
    ExpressionWriter out(graph, "decision.");
    if (const std::optional<int> goodClass = findGoodClass(model.classNames, model.goodClass)) {
        addVerdict(out, model, *goodClass);
    } else {
        addMostProbableClass(out);
    }
    for (onnx::ValueInfoProto& output : networkOutputs) {
        // The batch is always one image.
        output.mutable_type()->mutable_tensor_type()->mutable_shape()->mutable_dim(0)->set_dim_value(1);
        *graph.add_output() = output;
    }
}

}  // namespace gossip
