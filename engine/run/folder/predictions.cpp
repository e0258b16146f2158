// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/predictions.h"

#include "engine/core/text/csv_header.h"
#include "engine/run/folder/csv_builder.h"
#include "engine/run/folder/csv_reader.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

constexpr std::array<std::string_view, 6> kPredictionColumns = {"worker", "split",     "sample",
                                                                "label",  "predicted", "defect_score"};
constexpr std::string_view kTestSplitName = "test";
constexpr std::string_view kValidationSplitName = "validation";
// These limits bound the memory that a hostile file can claim to a few hundred megabytes.
constexpr std::size_t kMaxPredictionRows = 20'000'000;
constexpr std::size_t kMaxPredictionModels = 100'000;

void addPredictionRows(CsvBuilder& csv, int worker, std::string_view name, const SplitPredictions& split)
{
    for (std::size_t i = 0; i < split.labels.size(); ++i) {
        csv.field(worker).field(name).field(i).field(split.labels[i]).field(split.predicted[i]);
        if (split.defectScores.empty()) {
            csv.field("");
        } else {
            csv.field(split.defectScores[i]);
        }
        csv.endLine();
    }
}

bool parsePredictedClass(const std::string& field, std::vector<std::uint16_t>& classes)
{
    int index = 0;
    if (!parseCsvField(field, index) || !std::in_range<std::uint16_t>(index)) {
        return false;
    }
    classes.push_back(std::uint16_t(index));
    return true;
}

/// Appends the sample of a row to \p split. Returns false unless it is valid and has the next index.
bool parsePredictedSample(const std::vector<std::string>& fields, SplitPredictions& split)
{
    const std::string& sampleField = fields[2];
    const std::string& labelField = fields[3];
    const std::string& predictedField = fields[4];
    const std::string& scoreField = fields[5];
    std::uint64_t sample = 0;
    if (!parseCsvField(sampleField, sample) || sample != split.labels.size()) {
        return false;
    }
    if (!parsePredictedClass(labelField, split.labels) || !parsePredictedClass(predictedField, split.predicted)) {
        return false;
    }
    if (scoreField.empty()) {
        return true;
    }
    double& score = split.defectScores.emplace_back();
    return parseCsvField(scoreField, score) && score >= 0.0 && score <= 1.0;
}

/// Returns false unless the row is valid and in order: workers ascend, and samples count up from 0 in each split.
bool parsePredictionRow(const std::vector<std::string>& fields, std::vector<ModelPredictions>& models)
{
    if (fields.size() != kPredictionColumns.size()) {
        return false;
    }
    const std::string& workerField = fields[0];
    const std::string& splitField = fields[1];
    int worker = -1;  // The output model. parseCsvField() does not accept negative numbers.
    if (workerField != "-1" && !parseCsvField(workerField, worker)) {
        return false;
    }
    const bool beginsModel = models.empty() || worker > models.back().worker;
    if (beginsModel && models.size() < kMaxPredictionModels) {
        models.emplace_back().worker = worker;
    }
    ModelPredictions& model = models.back();
    if (worker != model.worker) {
        return false;
    }
    if (splitField == kTestSplitName) {
        return parsePredictedSample(fields, model.test);
    }
    return splitField == kValidationSplitName && parsePredictedSample(fields, model.validation);
}

/// Reads the whole file into \p models. Returns false if the header or a row is invalid.
bool parsePredictionFile(CsvReader& reader, std::vector<ModelPredictions>& models)
{
    if (!reader.next() || !std::ranges::equal(reader.fields(), kPredictionColumns)) {
        return false;
    }
    while (reader.next()) {
        if (reader.lineNumber() > kMaxPredictionRows || !parsePredictionRow(reader.fields(), models)) {
            return false;
        }
    }
    return !reader.isMalformed();
}

/// Returns true if all models have the same samples, and defect scores either for all of them or for none.
bool shareTheirSamples(const std::vector<ModelPredictions>& models)
{
    const ModelPredictions& first = models.front();
    const bool hasScores = !first.test.defectScores.empty();
    const auto matches = [hasScores](const SplitPredictions& split, const SplitPredictions& expected) {
        const std::size_t expectedScores = hasScores ? split.labels.size() : 0;
        return split.labels == expected.labels && split.defectScores.size() == expectedScores;
    };
    return std::ranges::all_of(models, [&](const ModelPredictions& model) {
        return matches(model.test, first.test) && matches(model.validation, first.validation);
    });
}

}  // namespace

std::string predictionsCsv(const std::vector<ModelPredictions>& models)
{
    CsvBuilder csv;
    for (const ModelPredictions& model : models) {
        addPredictionRows(csv, model.worker, kTestSplitName, model.test);
        addPredictionRows(csv, model.worker, kValidationSplitName, model.validation);
    }
    return csvHeader({kPredictionColumns.begin(), kPredictionColumns.end()}) + csv.text();
}

Result<std::vector<ModelPredictions>> readPredictions(const std::string& folder)
{
    const std::string path = (std::filesystem::path(folder) / "predictions.csv").string();
    CsvReader reader(path);
    std::vector<ModelPredictions> models;
    const bool isParsed = parsePredictionFile(reader, models);
    const bool hasTestSamples = !models.empty() && !models.front().test.labels.empty();
    if (!isParsed || !hasTestSamples || !shareTheirSamples(models)) {
        return error(GOSSIP_TEXT("The predictions in %1 are missing or damaged."), {path});
    }
    return models;
}

}  // namespace gossip
