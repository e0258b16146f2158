// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/export_examples.h"

#include "engine/core/checksum.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/core/vector_ops.h"
#include "engine/learning/model_files/exported_texts.h"
#include "engine/learning/model_files/image_fit.h"
#include "engine/learning/model_files/model_description.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/learning/model_files/onnx_writer.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

using TestColor = std::array<std::uint8_t, 3>;

constexpr TestColor kTestBackground{170, 120, 70};

/// The rows or the columns of the test image.
struct TestImageAxis {
    int length = 0;
    int origin = 0;  ///< Where the sample begins. With padding, that is before the cropped image.
};

/// A test image that must be cropped, fitted and shrunk like that of a camera, but whose sample is known without a
/// second implementation of the resizing. Each pixel of the sample is a square of noise whose mean is its color.
struct TestImage {
    ImageShape sample;
    int factor = 1;  ///< The side of those squares.
    int margin = 0;  ///< The rows at the sample's top and bottom that have the background's color.
    TestImageAxis rows = {};
    TestImageAxis columns = {};

    /// Returns the color at a position in the sample. The pattern shows exchanged colors, axes and directions. The
    /// background around it is also the color of the padding.
    [[nodiscard]] TestColor colorAt(int y, int x) const
    {
        if (y < margin || y >= sample.height - margin || x < 1 || x >= sample.width - 1) {
            return kTestBackground;
        }
        const bool isInMark = 4 * y / sample.height == 1 && 8 * x / sample.width == 5;
        if (isInMark) {
            return {20, 30, 60};
        }
        return {std::uint8_t(110 + 120 * x / sample.width), std::uint8_t(80 + 80 * y / sample.height), 40};
    }

    /// Returns the pixel at a position in the image. Only a mean over whole squares removes its noise.
    [[nodiscard]] TestColor pixelAt(int row, int column) const
    {
        const int y = row - rows.origin;
        const int x = column - columns.origin;
        if (y < 0 || y >= factor * sample.height || x < 0 || x >= factor * sample.width || margin >= sample.height) {
            return kTestBackground;
        }
        TestColor color = colorAt(y / factor, x / factor);
        const int pairs = factor * factor / 2;
        const int place = y % factor * factor + x % factor;
        if (place >= 2 * pairs) {
            return color;
        }
        // The two pixels of a pair differ from the color in opposite directions.
        const std::string pair = {char(y / factor), char(x / factor), char(place % pairs)};
        const bool isBrighter = (checksum(pair) % 3 == 0) == (place < pairs);
        for (std::uint8_t& level : color) {
            const int noise = std::min({int(level), 255 - level, 60});
            level = std::uint8_t(isBrighter ? level + noise : level - noise);
        }
        return color;
    }
};

/// Returns an axis of which \p crop keeps exactly \p pixels, or nullopt if it would be huge.
std::optional<TestImageAxis> axisCroppedTo(int pixels, const CropRange& crop)
{
    constexpr int kMaxTestImageSide = 3072;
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
    // Low precision shows only in positions of several hundred pixels.
    constexpr int kWantedSide = 600;
    const ImageShape& sample = fit.sample;
    // The image lacks these rows at its top and bottom if it is to be padded, and has them in excess if it is to be
    // cut.
    const int unfitRows = sample.height / 8;
    int extraRows = 0;
    if (fit.fit != ImportFit::stretch) {
        extraRows = fit.fit == ImportFit::cut ? unfitRows : -unfitRows;
    }
    for (int factor = std::max(2, kWantedSide / std::max(sample.height, sample.width) + 1); factor > 0; --factor) {
        std::optional<TestImageAxis> rows = axisCroppedTo(factor * (sample.height + 2 * extraRows), fit.rows);
        const std::optional<TestImageAxis> columns = axisCroppedTo(factor * sample.width, fit.columns);
        if (rows && columns) {
            rows->origin += factor * extraRows;
            return {.sample = sample, .factor = factor, .margin = unfitRows + 1, .rows = *rows, .columns = *columns};
        }
    }
    // The crop is so narrow that only an image of one color, which no resizing changes, is small enough.
    return {.sample = sample, .margin = sample.height, .rows = {kWantedSide}, .columns = {kWantedSide}};
}

std::string ppmOf(const TestImage& image)
{
    std::string bytes = std::string("P6\n# The test image of a ") + kModelDescriptionFormat + '\n';
    bytes += std::to_string(image.columns.length) + ' ' + std::to_string(image.rows.length) + "\n255\n";
    for (int y = 0; y < image.rows.length; ++y) {
        for (int x = 0; x < image.columns.length; ++x) {
            const TestColor color = image.pixelAt(y, x);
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

/// The two outputs that an example prints, and the value of the first for the test image.
struct ExampleOutputs {
    std::string valueName;
    double value = 0.0;
    std::string answerName;
    std::string meaning;
};

ExampleOutputs exampleOutputsOf(const TrainedModel& model, const Prediction& prediction)
{
    const std::optional<int> goodClass = findGoodClass(model.classNames, model.goodClass);
    if (!goodClass) {
        return {.valueName = kProbabilityOutputName,
                .value = double(prediction.probabilities[std::size_t(prediction.label)]),
                .answerName = kClassOutputName,
                .meaning = "The class is an index into class_names in NAME.onnx.json."};
    }
    return {.valueName = kScoreOutputName,
            .value = defectScore(prediction.logits, *goodClass),
            .answerName = kVerdictOutputName,
            .meaning =
                "The verdict is 0 for OK, and 1 for NG or a blank frame. The score is the log-odds of a defect."};
}

std::string filledExample(std::string text, const ExampleOutputs& outputs)
{
    const std::string expected = outputs.valueName + ' ' + formatFixed(outputs.value, 3);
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

/// Returns the statistics of each product at the model's site, or else those of all its rows.
std::vector<data::Standardization> nominalValuesOf(const TrainedModel& model)
{
    const std::size_t columns = model.sampleShape().size();
    const auto fitsRow = [columns](const data::Standardization& product) {
        return product.mean.size() == columns && product.deviation.size() == columns;
    };
    std::vector<data::Standardization> products;
    for (const SiteCalibration& site : model.sites()) {
        if (site.name == model.calibration->site) {
            std::ranges::copy_if(site.scaling.byProduct, std::back_inserter(products), fitsRow);
        }
    }
    if (products.empty()) {
        return {model.sampleStatistics()};
    }
    return products;
}

/// The rows differ only as much as good parts do, so a runtime that rounds those differences away gets them wrong.
TableCheck checkAround(const data::SiteScaling& nominal, const ModelFile& model)
{
    TableCheck check{.scaling = nominal};
    for (const float deviations : {-2.0F, 0.0F, 2.0F}) {
        LabeledSamples row;
        row.labels = {0};
        for (std::size_t i = 0; i < nominal.mean.size(); ++i) {
            row.values.push_back(nominal.mean[i] + deviations * nominal.deviation[i]);
        }
        std::vector<float> probabilities = model.predict(row, 0, &nominal).probabilities;
        // JSON cannot hold the answer of a model that has diverged.
        if (allFinite(probabilities)) {
            check.rows.emplace_back(row.values.begin(), row.values.end());
            check.probabilities.push_back(std::move(probabilities));
        }
    }
    return check;
}

}  // namespace

Result<ExportExamples> exportExamples(const TrainedModel& model)
{
    assert(imageFitOf(model).has_value());
    const TestImage image = testImageFor(*imageFitOf(model));
    TrainedModel exact = model;
    if (PatchInput* patches = exact.patches()) {  // The examples check a runtime, which computes with floats.
        patches->backbone = withFloats(*patches->backbone);
    }
    GOSSIP_TRY_ASSIGN(const ModelFilePtr compiled, ModelFile::compile(std::move(exact)));
    const ExampleOutputs outputs = exampleOutputsOf(model, compiled->predict(sampleOfTestImage(image), 0));
    return ExportExamples{.python = filledExample(kPythonExample, outputs),
                          .cpp = filledExample(kCppExample, outputs),
                          .image = ppmOf(image)};
}

Result<std::vector<TableCheck>> tableChecks(const TrainedModel& model)
{
    std::vector<TableCheck> checks;
    if (model.table() == nullptr) {
        return checks;
    }
    GOSSIP_TRY_ASSIGN(const ModelFilePtr compiled, ModelFile::compile(model));
    for (const data::Standardization& nominal : nominalValuesOf(model)) {
        if (TableCheck check = checkAround(nominal, *compiled); !check.rows.empty()) {
            checks.push_back(std::move(check));
        }
    }
    return checks;
}

}  // namespace gossip
