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
        csv.field(split.defectScores.empty() ? std::nullopt : std::optional(split.defectScores[i])).endLine();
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

/// Returns false unless the row is valid and in order: workers ascend, and samples count up from 0 in each split.
bool parsePredictionRow(const std::vector<std::string>& fields, std::vector<ModelPredictions>& models)
{
    int worker = -1;
    if (fields.size() != kPredictionColumns.size() || (fields[0] != "-1" && !parseCsvField(fields[0], worker))) {
        return false;
    }
    if (models.empty() || (worker > models.back().worker && models.size() < kMaxPredictionModels)) {
        models.emplace_back().worker = worker;
    }
    const bool isTest = fields[1] == kTestSplitName;
    SplitPredictions& split = isTest ? models.back().test : models.back().validation;
    std::uint64_t sample = 0;
    if (worker != models.back().worker || (!isTest && fields[1] != kValidationSplitName) ||
        !parseCsvField(fields[2], sample) || sample != split.labels.size() ||
        !parsePredictedClass(fields[3], split.labels) || !parsePredictedClass(fields[4], split.predicted)) {
        return false;
    }
    if (fields[5].empty()) {
        return true;
    }
    double& score = split.defectScores.emplace_back();
    return parseCsvField(fields[5], score) && score >= 0.0 && score <= 1.0;
}

/// Returns true if all models have the same samples, and defect scores either for all of them or for none.
bool shareTheirSamples(const std::vector<ModelPredictions>& models)
{
    const ModelPredictions& first = models.front();
    const auto matches = [&first](const SplitPredictions& split, const SplitPredictions& expected) {
        return split.labels == expected.labels &&
               split.defectScores.size() == (first.test.defectScores.empty() ? 0 : split.labels.size());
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
    bool isValid = reader.next() && std::ranges::equal(reader.fields(), kPredictionColumns);
    while (isValid && reader.next()) {
        isValid = reader.lineNumber() <= kMaxPredictionRows && parsePredictionRow(reader.fields(), models);
    }
    if (!isValid || reader.isMalformed() || models.empty() || models.front().test.labels.empty() ||
        !shareTheirSamples(models)) {
        return error(GOSSIP_TEXT("The predictions in %1 are missing or damaged."), {path});
    }
    return models;
}

}  // namespace gossip
