// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_description.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/version.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/image_fit.h"
#include "engine/learning/scores/inspection.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

namespace gossip {

namespace {

using Description = nlohmann::ordered_json;
using Names = std::vector<std::string>;

constexpr std::size_t kChecksumDigits = 8;  // A model file ends with them; see checksumTrailer().
constexpr int kDescriptionVersion = 1;      // predict.py refuses a higher one than it knows.

/// Returns a whole \p level as an integer, so that it is written without a decimal point.
Description describePixelLevel(double level)
{
    if (level == std::round(level)) {
        return std::llround(level);
    }
    return level;
}

Description describeImagePreprocessing(const TrainedModel& model)
{
    const ImagePreprocessing stored = model.imagePreprocessing();
    const ImageShape shape = model.sampleShape();
    const auto average = [](const std::vector<float>& values) {
        return std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
    };
    const data::Standardization& pixels = model.sampleStatistics();
    const auto [left, top, right, bottom] = stored.crop;
    const auto [black, white] = stored.levels;
    Names pixelTypes;
    for (const PixelType type : stored.types) {
        pixelTypes.emplace_back(nameOf(type));
    }
    return {
        {"kind", "image"},
        {"height", shape.height},
        {"width", shape.width},
        {"color", shape.channels == 1 ? "gray" : "rgb"},
        {"crop", {left, top, right, bottom}},
        {"fit", nameOf(stored.fit)},
        {"range_16_bit", Description::array({describePixelLevel(black), describePixelLevel(white)})},
        {"brightness", {{"mean", average(pixels.mean)}, {"deviation", average(pixels.deviation)}}},
        {"channels", {{"mean", pixels.mean}, {"deviation", pixels.deviation}}},
        {"least_contrast", pixels.leastContrast},
        {"pixel_types", pixelTypes},
        {"missing_pixels", stored.hasMissingPixels},
        {"steps",
         {"Apply the EXIF orientation, and composite transparent pixels over white.",
          "Cut out crop: left, top, right and bottom are fractions of the width and height, rounded to whole pixels.",
          "Scale to height x width, down by area averaging and up by linear interpolation, and round.",
          "Fit pad keeps the aspect ratio, centers the image and fills the rest with the mean color of its border.",
          "Fit cut keeps the aspect ratio and crops the center. Fit stretch scales each axis on its own.",
          "For gray, take 0.299 R + 0.587 G + 0.114 B. For rgb, the channels are red, green and blue.",
          "For files of more than 8 bits, signed or floating-point, map range_16_bit linearly to 0 to 255, and clip.",
          "Pass values from 0 to 255. Do not normalize them: the model does that."}}};
}

/// \param input  The index of the column's first model input.
Description describeColumn(const FeatureColumn& stored, const TrainedModel& model, std::size_t input)
{
    Description column{{"name", stored.name}};
    if (!stored.isNumeric()) {
        column["categories"] = stored.categories;
        column["other"] = stored.hasOthers;
        column["fill"] = std::lround(stored.usual);
    } else {
        column["fill"] = stored.usual;
        column["offset"] = stored.offset;
        const data::Standardization& statistics = model.sampleStatistics();
        if (input < statistics.mean.size()) {
            column["mean"] = stored.offset + double(statistics.mean[input]);
            column["deviation"] = statistics.deviation[input];
        }
    }
    return column;
}

/// Returns \p values with their last ones replaced by \p tail.
std::vector<float> withTailReplaced(std::vector<float> values, const std::vector<float>& tail)
{
    std::ranges::copy_backward(tail, values.end());
    return values;
}

/// Returns the graph's inputs `mean` and `deviation` that apply \p scaling to the second copy of a row, or null if
/// \p scaling does not fit a row.
Description describeScalingInputs(const TrainedModel& model, const data::Standardization& scaling)
{
    const std::size_t rowSize = model.sampleShape().size();
    if (scaling.mean.size() != rowSize || scaling.deviation.size() != rowSize) {
        return nullptr;
    }
    const data::Standardization both = model.networkScaling();
    return {{kMeanInputName, withTailReplaced(both.mean, scaling.mean)},
            {kDeviationInputName, withTailReplaced(both.deviation, scaling.deviation)}};
}

/// Lists the graph's mean and deviation for each site of a study's model, overall and by the index of the product.
Description describeSiteScaling(const TrainedModel& model)
{
    Description sites = Description::object();
    for (const SiteCalibration& site : model.sites()) {
        Description products = Description::array();
        for (const data::Standardization& product : site.scaling.byProduct) {
            products.push_back(describeScalingInputs(model, product));
        }
        sites[site.name] = {{"overall", describeScalingInputs(model, site.scaling)}, {"products", std::move(products)}};
    }
    return sites;
}

Description describeTablePreprocessing(const TablePreprocessing& stored, const TrainedModel& model)
{
    Description columns = Description::array();
    std::size_t input = 0;
    for (const FeatureColumn& column : stored.columns) {
        columns.push_back(describeColumn(column, model, input));
        input += column.width();
    }
    return {
        {"kind", "table"},
        {"decimal", stored.decimal},
        {"header_row", stored.headerRow},
        {"columns", std::move(columns)},
        {"site_column", stored.siteColumn},
        {"product_column", stored.productColumn},
        {"scaling", model.repeatsRows() ? describeSiteScaling(model) : Description::object()},
        {"takes_scaling", takesScaling(model)},
        {"steps",
         {"Find each column by its name, in the row that has them all; in training that was header_row. Trim its "
          "cells.",
          "Skip totals, and replace a ditto mark by the value above it.",
          "A column without categories gives one value: its number, or fill if the cell is empty.",
          "Subtract offset from the number or from fill in double precision, before converting to float32.",
          "Read 1,488.5 without its thousands separator, and 55.4% as 0.554.",
          "Give no verdict if a cell is no number, has a unit, or reaches 1e30.",
          "Distrust a number that differs from mean by more than 6 times deviation.",
          "A column with categories gives one value per category, and one more if other is true.",
          "The cell's category gets 1 and the rest get 0. For an empty cell, fill is the index of the 1.",
          "An unlisted category sets the additional value if there is one, and otherwise none.",
          "Concatenate the values in the order of columns. Do not normalize them: the model does that.",
          "A row with a cell in site_column takes that site's entries of scaling and site_score_thresholds.",
          "Within scaling, take the entry of products at the index of the row's category in product_column, or "
          "overall.",
          "For a row of n values, that entry's lists mean and deviation have 2n numbers each.",
          "If value i is from a column without categories, use offset + mean[n + i] as that column's mean and fill, "
          "and deviation[n + i] as its deviation.",
          "If takes_scaling is true, pass both lists as the inputs mean and deviation. Products require this."}}};
}

Description describeSelfCheck(const TrainedModel& model, std::span<const TableCheck> checks)
{
    Description cases = Description::array();
    for (const TableCheck& check : checks) {
        Description inputs{{kTableInputName, check.rows}};
        // Without products, the graph has the scaling of the model's site as its default.
        if (model.hasProducts()) {
            const Description scaling = describeScalingInputs(model, check.scaling);
            for (const auto& [name, values] : scaling.items()) {
                inputs[name] = Description(check.rows.size(), values);
            }
        }
        cases.push_back({{"inputs", std::move(inputs)}, {kProbabilitiesOutputName, check.probabilities}});
    }
    // A runtime that only rounds standardized values stays within this, and moves a score by at most about 0.05.
    return {{"rule", "Pass the inputs of each case as float32. If a probability differs by more than "
                     "absolute_tolerance + relative_tolerance times the expected one, the runtime has lost precision, "
                     "and its verdicts are wrong."},
            {"relative_tolerance", 0.05},
            {"absolute_tolerance", 1e-6},
            {"cases", std::move(cases)}};
}

/// Returns null for a table whose columns are not known.
Description describePreprocessing(const TrainedModel& model)
{
    if (model.table() == nullptr) {
        return describeImagePreprocessing(model);
    }
    if (const TablePreprocessing* stored = model.preprocessing.table()) {
        return describeTablePreprocessing(*stored, model);
    }
    return nullptr;
}

Description describeInput(const TrainedModel& model)
{
    const ImageShape shape = model.sampleShape();
    if (model.table() != nullptr) {
        return {{"name", kTableInputName}, {"type", "float32"}, {"shape", Description::array({"N", shape.channels})}};
    }
    return {{"name", kImageInputName},
            {"type", "float32"},
            {"shape", Description::array({"N", shape.channels, shape.height, shape.width})}};
}

/// Converts log-odds to a probability.
double probabilityOfScore(double score)
{
    return 1.0 / (1.0 + std::exp(-score));
}

/// Adds the rule that decides between OK and NG. Its entries are null where the model has no good class or threshold.
void addVerdictRule(Description& description, const TrainedModel& model)
{
    for (const char* key : {"good_class", "threshold", "score_threshold", "verdict"}) {
        description[key] = nullptr;
    }
    const std::optional<int> good = findGoodClass(model.classNames, model.goodClass);
    if (!good) {
        return;
    }
    description["good_class"] = model.classNames[std::size_t(*good)];
    const std::optional<double> threshold = model.inspection().threshold;
    if (!threshold) {
        description["verdict"] = "OK if good_class is the most probable class, and otherwise NG.";
        return;
    }
    description["threshold"] = probabilityOfScore(*threshold);
    description["score_threshold"] = *threshold;
    description["verdict"] = "NG if the score, ln(sum of the probabilities of the other classes) - "
                             "ln(probability of good_class), is at least score_threshold, and otherwise "
                             "OK. threshold is the same limit for that sum, which rounds to 1 early.";
}

/// Describes the outputs of a graph that takes an image of any size, in their order, except for the heat map.
Description describeDecisionOutputs(const TrainedModel& model)
{
    Description outputs;
    if (findGoodClass(model.classNames, model.goodClass)) {
        outputs[kScoreOutputName] = "float32 [1]: the log-odds of a defect.";
        outputs[kVerdictOutputName] = "int64 [1]: 0 for OK, and 1 for NG or a doubtful image.";
        outputs[kClassOutputName] = "int64 [1]: an index into class_names; for NG, the most probable defect.";
    } else {
        outputs[kClassOutputName] = "int64 [1]: the most probable class, as an index into class_names.";
        outputs[kProbabilityOutputName] = "float32 [1]: the probability of that class.";
    }
    outputs[kProbabilitiesOutputName] = "float32 [1, classes]: in the order of class_names.";
    return outputs;
}

/// Describes the input, the outputs and the preprocessing of a graph that takes an image of any size.
void addAnySizeInterface(Description& description, const TrainedModel& model, const OnnxOptions& options)
{
    description["input"] = {
        {"name", kAnySizeInputName}, {"type", "uint8"}, {"shape", Description::array({"height", "width", 3})}};
    Description outputs = describeDecisionOutputs(model);
    if (options.outputsHeatMap) {
        outputs[kHeatMapOutputName] =
            "float32 [1, 1, rows, columns]: the log-odds of a defect in each patch. The patches divide the cropped "
            "image evenly; with fit pad or cut, after it was padded or cut around its center to height x width.";
    }
    outputs[kDoubtfulOutputName] = "int64 [1]: 1 if the image is blank, incomplete, a thumbnail, or far darker or "
                                   "brighter than in training. The model cannot judge it, whatever its score.";
    for (const auto& output : outputs.items()) {
        description["outputs"].push_back(output.key());
    }
    description["output_meanings"] = outputs;
    if (findGoodClass(model.classNames, model.goodClass)) {
        description["verdict"] = description["verdict"].get<std::string>() + " A doubtful image is always NG.";
    }
    const auto [sample, fit, rows, columns] = *imageFitOf(model);
    description["preprocessing"] = {
        {"kind", "image"},
        {"height", sample.height},
        {"width", sample.width},
        {"color", sample.channels == 1 ? "gray" : "rgb"},
        {"crop", {columns.from, rows.from, columns.to, rows.to}},
        {"fit", nameOf(fit)},
        {"steps",
         {"Apply the EXIF orientation, and composite transparent pixels over white.",
          "Pass the whole image as red, green and blue bytes. For a gray image, repeat each value three times.",
          "Do not crop, resize or normalize it: the model does that, with the settings above."}}};
}

void addFixedSizeInterface(Description& description, const TrainedModel& model, const OnnxOptions& options)
{
    description["input"] = describeInput(model);
    description["outputs"] = Description::array({kProbabilitiesOutputName});
    if (options.outputsHeatMap) {
        description["outputs"].push_back(kHeatMapOutputName);
    }
    description["preprocessing"] = describePreprocessing(model);
}

}  // namespace

std::string describeModel(const TrainedModel& model, const OnnxOptions& options, std::string_view onnx,
                          std::span<const TableCheck> checks)
{
    Description description{{"format", kModelDescriptionFormat},
                            {"schema_version", kDescriptionVersion},
                            {"model_checksum", std::string(onnx.substr(onnx.size() - kChecksumDigits))},
                            {"class_names", model.classNames}};
    addVerdictRule(description, model);
    if (takesAnySize(model, options)) {
        addAnySizeInterface(description, model, options);
        description["license"] =
            "The authors of Gossip Lab claim no rights in this model. The examples are under MIT-0.";
    } else {
        addFixedSizeInterface(description, model, options);
    }
    if (!checks.empty()) {
        description["self_check"] = describeSelfCheck(model, checks);
    }
    description[kProvenanceName] = model.origin.provenance;
    for (const SiteCalibration& site : model.sites()) {
        description["site"] = model.calibration->site;
        description["site_thresholds"][site.name] = probabilityOfScore(site.threshold);
        description["site_score_thresholds"][site.name] = site.threshold;
    }
    if (model.gaussian() != nullptr) {
        description["privacy"] = kHoldsAveragesNote;
    }
    if (model.views.count > 1) {
        description["views"] = {{"pattern", model.views.pattern},
                                {"count", model.views.count},
                                {"verdict", "A part has the highest score of its views."}};
    }
    if (model.calibration && model.calibration->isSetByHand) {
        description["threshold_set_by_hand"] = true;
    }
    if (!model.origin.missingSites.empty()) {
        description["missing_sites"] = model.origin.missingSites;
    }
    if (const PatchInput* patches = model.patches()) {
        description["backbone"] = {{"name", patches->backbone->name}, {"checksum", patches->backbone->checksum}};
        if (const PretrainedBackbone* pretrained = findPretrainedBackbone(patches->backbone->name)) {
            description["backbone"]["source"] = pretrained->repository;
            description["backbone"]["license"] = pretrained->licenseNote;
        }
    }
    // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return description.dump(2, ' ', false, Description::error_handler_t::replace) + '\n';
}

}  // namespace gossip
