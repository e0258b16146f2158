// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/model_description.h"

#include "engine/core/version.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/scores/inspection.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

namespace gossip::io {

namespace {

using Description = nlohmann::ordered_json;

constexpr std::size_t kChecksumDigits = 8;  // A model file ends with them; see checksumTrailer().

/// \param stored  Dataset::preprocessing. It is empty for built-in datasets, whose models take padded images.
Description describeImagePreprocessing(const nlohmann::json& stored, const TrainedModel& model)
{
    const ImageShape& shape = model.sampleShape;
    const auto average = [](const std::vector<float>& values) {
        return std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
    };
    const data::Standardization pixels = sampleStatistics(model);
    const auto range = stored.value("range", std::array{0.0, 65535.0});
    const auto level = [](double value) {
        return value == std::round(value) ? Description(std::llround(value)) : Description(value);
    };
    return {
        {"kind", "image"},
        {"height", shape.height},
        {"width", shape.width},
        {"color", shape.channels == 1 ? "gray" : "rgb"},
        {"fit", stored.value("fit", "pad")},
        {"range_16_bit", Description::array({level(range[0]), level(range[1])})},
        {"brightness", {{"mean", average(pixels.mean)}, {"deviation", average(pixels.deviation)}}},
        {"least_contrast", pixels.leastContrast},
        {"steps",
         {"Apply the EXIF orientation, and composite transparent pixels over white.",
          "Scale to height x width, down by area averaging and up by linear interpolation, and round.",
          "Fit pad keeps the aspect ratio, centers the image and fills the rest with the mean color of its border.",
          "Fit cut keeps the aspect ratio and crops the center. Fit stretch scales each axis on its own.",
          "For gray, take 0.299 R + 0.587 G + 0.114 B. For rgb, the channels are red, green and blue.",
          "For files of more than 8 bits, signed or floating-point, map range_16_bit linearly to 0 to 255, and clip.",
          "Pass values from 0 to 255. Do not normalize them: the model does that."}}};
}

/// \param input  The index of the column's first model input.
Description describeColumn(const nlohmann::json& stored, const TrainedModel& model, std::size_t input)
{
    Description column{{"name", stored.at("name").get<std::string>()}};
    const auto fill = stored.at("usual").get<double>();
    if (stored.contains("categories")) {
        column["categories"] = stored.at("categories").get<std::vector<std::string>>();
        column["other"] = stored.at("others").get<bool>();
        column["fill"] = std::lround(fill);
    } else {
        column["fill"] = fill;
        column["offset"] = stored.value("offset", 0.0);
        if (const data::Standardization usual = sampleStatistics(model); input < usual.mean.size()) {
            column["mean"] = stored.value("offset", 0.0) + double(usual.mean[input]);
            column["deviation"] = usual.deviation[input];
        }
    }
    return column;
}

Description describeTablePreprocessing(const nlohmann::json& stored, const TrainedModel& model)
{
    Description columns = Description::array();
    std::size_t input = 0;
    for (const nlohmann::json& column : stored.at("columns")) {
        columns.push_back(describeColumn(column, model, input));
        input +=
            column.contains("categories") ? column["categories"].size() + (column.value("others", false) ? 1 : 0) : 1;
    }
    return {
        {"kind", "table"},
        {"decimal", stored.value("decimal", ".")},
        {"header_row", std::lround(stored.value("header_row", 1.0))},
        {"columns", std::move(columns)},
        {"steps",
         {"Find each column by its name, in the first row or else in header_row. Trim its cells.",
          "A column without categories gives one value: its number, or fill if the cell is empty.",
          "Subtract offset from the number or from fill in double precision, before converting to float32.",
          "Give no verdict if a cell is not a plain number, without a unit or thousands separator, or reaches 1e30.",
          "Distrust a number that differs from mean by more than 6 times deviation.",
          "A column with categories gives one value per category, and one more if other is true.",
          "The cell's category gets 1 and the rest get 0. For an empty cell, fill is the index of the 1.",
          "An unlisted category sets the additional value if there is one, and otherwise none.",
          "Concatenate the values in the order of columns. Do not normalize them: the model does that."}}};
}

/// Returns null if the model's preprocessing, which may come from an untrusted file, cannot be read.
Description describePreprocessing(const TrainedModel& model)
{
    try {
        const nlohmann::json stored = nlohmann::json::parse(model.preprocessing.empty() ? "{}" : model.preprocessing);
        return model.isTable ? describeTablePreprocessing(stored, model) : describeImagePreprocessing(stored, model);
    } catch (const nlohmann::json::exception&) {
        return nullptr;
    }
}

Description describeInput(const TrainedModel& model)
{
    const ImageShape& shape = model.sampleShape;
    return {{"name", model.isTable ? kTableInputName : kImageInputName},
            {"type", "float32"},
            {"shape", model.isTable ? Description::array({"N", shape.channels})
                                    : Description::array({"N", shape.channels, shape.height, shape.width})}};
}

}  // namespace

std::string describeModel(const TrainedModel& model, std::string_view onnx)
{
    const std::optional<int> good = findGoodClass(model.classNames, model.inspection.goodClass);
    const std::optional<double>& threshold = model.inspection.threshold;
    const char* const verdict = threshold ? "NG if the probabilities of all classes other than good_class add up to at "
                                            "least threshold, and otherwise OK."
                                          : "OK if good_class is the most probable class, and otherwise NG.";
    Description description{{"format", kModelDescriptionFormat},
                            {"schema_version", 1},
                            {"model_checksum", std::string(onnx.substr(onnx.size() - kChecksumDigits))},
                            {"class_names", model.classNames},
                            {"good_class", good ? Description(model.classNames[std::size_t(*good)]) : Description()},
                            {"threshold", good && threshold ? Description(*threshold) : Description()},
                            {"verdict", good ? Description(verdict) : Description()},
                            {"input", describeInput(model)},
                            {"outputs", Description::array({kProbabilitiesOutputName})},
                            {"preprocessing", describePreprocessing(model)},
                            {kProvenanceName, model.provenance}};
    if (model.outputsHeatMap) {
        description["outputs"].push_back(kHeatMapOutputName);
    }
    for (const SiteCalibration& site : model.sites) {
        description["site"] = model.site;
        description["site_thresholds"][site.name] = site.threshold;
    }
    if (model.inspection.isSetByHand) {
        description["threshold_set_by_hand"] = true;
    }
    if (!model.missingSites.empty()) {
        description["missing_sites"] = model.missingSites;
    }
    if (model.backbone) {
        description["backbone"] = {{"name", model.backbone->name}, {"checksum", model.backbone->checksum}};
        if (const PretrainedBackbone* pretrained = findPretrainedBackbone(model.backbone->name)) {
            description["backbone"]["source"] = pretrained->repository;
            description["backbone"]["license"] = pretrained->licenseNote;
        }
    }
    // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return description.dump(2, ' ', false, Description::error_handler_t::replace) + '\n';
}

}  // namespace gossip::io
