// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/export_examples.h"

#include "engine/core/text/format.h"
#include "engine/learning/model_files/exported_texts.h"
#include "engine/learning/model_files/image_fit.h"
#include "engine/learning/model_files/model_description.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <array>
#include <cassert>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

using TestColor = std::array<std::uint8_t, 3>;

constexpr TestColor kTestBackground{170, 120, 70};
constexpr int kMaxTestImageSide = 2048;

/// The rows or the columns of the test image.
struct TestImageAxis {
    int length = 0;
    int firstCropped = 0;
};

/// A test image whose sample is known without a second implementation of the resizing: the crop cuts out exactly the
/// pixels of the sample. If that would take a huge image, it has only one color, which no resizing changes.
struct TestImage {
    ImageShape sample;
    TestImageAxis rows;
    TestImageAxis columns;
    bool isPlain = false;

    /// Returns the color at a position in the sample. The pattern shows exchanged colors, axes and directions.
    [[nodiscard]] TestColor colorAt(int y, int x) const
    {
        if (isPlain || y < 0 || y >= sample.height || x < 0 || x >= sample.width) {
            return kTestBackground;
        }
        const bool isInMark = 4 * y / sample.height == 1 && 8 * x / sample.width == 5;
        if (isInMark) {
            return {20, 30, 60};
        }
        return {std::uint8_t(110 + 120 * x / sample.width), std::uint8_t(80 + 80 * y / sample.height), 40};
    }
};

/// Returns the shortest axis of which \p crop keeps \p pixels, or nullopt if it is too long.
std::optional<TestImageAxis> axisCroppedTo(int pixels, const CropRange& crop)
{
    for (int length = pixels; length <= kMaxTestImageSide; ++length) {
        const auto edge = [length](double share) { return int(std::floor(share * length + 0.5)); };
        if (edge(crop.to) - edge(crop.from) == pixels) {
            return TestImageAxis{length, edge(crop.from)};
        }
    }
    return std::nullopt;
}

TestImage testImageFor(const ImageFit& fit)
{
    const std::optional<TestImageAxis> rows = axisCroppedTo(fit.sample.height, fit.rows);
    const std::optional<TestImageAxis> columns = axisCroppedTo(fit.sample.width, fit.columns);
    if (!rows || !columns) {
        return {.sample = fit.sample, .rows = {fit.sample.height}, .columns = {fit.sample.width}, .isPlain = true};
    }
    return {.sample = fit.sample, .rows = *rows, .columns = *columns};
}

std::string ppmOf(const TestImage& image)
{
    std::string bytes = std::string("P6\n# The test image of a ") + kModelDescriptionFormat + '\n';
    bytes += std::to_string(image.columns.length) + ' ' + std::to_string(image.rows.length) + "\n255\n";
    for (int y = 0; y < image.rows.length; ++y) {
        for (int x = 0; x < image.columns.length; ++x) {
            const TestColor color = image.colorAt(y - image.rows.firstCropped, x - image.columns.firstCropped);
            bytes.append(color.begin(), color.end());
        }
    }
    return bytes;
}

LabeledSamples sampleOfTestImage(const TestImage& image)
{
    LabeledSamples samples;
    samples.labels = {0};
    for (int channel = 0; channel < image.sample.channels; ++channel) {
        for (int pixel = 0; pixel < image.sample.height * image.sample.width; ++pixel) {
            const TestColor color = image.colorAt(pixel / image.sample.width, pixel % image.sample.width);
            const auto luma = std::uint8_t((299 * color[0] + 587 * color[1] + 114 * color[2] + 500) / 1000);
            samples.pixels.push_back(image.sample.channels == 1 ? luma : color[std::size_t(channel)]);
        }
    }
    return samples;
}

/// The two outputs that an example prints, and their values for the test image.
struct ExampleOutputs {
    std::string valueName;
    double value = 0.0;
    std::string answerName;
    int answer = 0;
    std::string meaning;
};

ExampleOutputs exampleOutputsOf(const TrainedModel& model, const Prediction& prediction)
{
    const std::optional<int> goodClass = findGoodClass(model.classNames, model.goodClass);
    if (!goodClass) {
        return {.valueName = kProbabilityOutputName,
                .value = double(prediction.probabilities[std::size_t(prediction.label)]),
                .answerName = kClassOutputName,
                .answer = prediction.label,
                .meaning = "The class is an index into class_names in NAME.onnx.json."};
    }
    const double score = defectScore(prediction.logits, *goodClass);
    const std::optional<double> threshold = model.inspection().threshold;
    const bool isGood = threshold ? score < *threshold : prediction.label == *goodClass;
    return {.valueName = kScoreOutputName,
            .value = score,
            .answerName = kVerdictOutputName,
            .answer = isGood ? 0 : 1,
            .meaning = "The verdict is 0 for OK and 1 for NG. The score is the log-odds of a defect."};
}

std::string filledExample(std::string text, const ExampleOutputs& outputs)
{
    const std::string expected = outputs.valueName + ' ' + formatFixed(outputs.value, 3) + ", " + outputs.answerName +
                                 ' ' + std::to_string(outputs.answer);
    const std::array<std::pair<std::string_view, std::string>, 4> fields{{{"{{value}}", outputs.valueName},
                                                                          {"{{answer}}", outputs.answerName},
                                                                          {"{{meaning}}", outputs.meaning},
                                                                          {"{{expected}}", expected}}};
    for (const auto& [field, content] : fields) {
        for (std::size_t at = text.find(field); at != std::string::npos; at = text.find(field, at)) {
            text.replace(at, field.size(), content);
        }
    }
    return text;
}

}  // namespace

Result<ExportExamples> exportExamples(const TrainedModel& model)
{
    assert(imageFitOf(model).has_value());
    const TestImage image = testImageFor(*imageFitOf(model));
    GOSSIP_TRY_ASSIGN(const ModelFilePtr compiled, ModelFile::compile(model));
    const ExampleOutputs outputs = exampleOutputsOf(model, compiled->predict(sampleOfTestImage(image), 0));
    return ExportExamples{.python = filledExample(kPythonExample, outputs),
                          .cpp = filledExample(kCppExample, outputs),
                          .image = ppmOf(image)};
}

}  // namespace gossip
