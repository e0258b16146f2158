// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/inspection_json.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace gossip::io {

namespace {

using Json = JsonArchive::Output;

constexpr std::size_t kMaxCurvePoints = 10'000;
constexpr std::uint64_t kMaxPieces = 1'000'000'000;

Json proportionJson(const Proportion& proportion)
{
    const ConfidenceInterval limits = confidenceIntervalOf(proportion);
    return {{"count", proportion.count},
            {"of", proportion.total},
            {"rate", proportion.rate()},
            {"limits", {limits.low, limits.high}}};
}

Json sentencesJson(const std::vector<LocalizedText>& sentences)
{
    Json json = Json::array();
    for (const LocalizedText& sentence : sentences) {
        json.push_back(sentence.str());
    }
    return json;
}

void pieceFields(JsonArchive& json, PieceCounts& pieces)
{
    json.field("defects", pieces.defects);
    json.require("defects", pieces.defects > 0 && pieces.defects <= kMaxPieces);
    json.field("good", pieces.good);
    json.require("good", pieces.good > 0 && pieces.good <= kMaxPieces);
}

/// Writes the errors at the chosen threshold, and the curve. A row of the curve holds the threshold, the misses and
/// false alarms on the test set and, if there is one, those on the validation set.
void writeInspectionResults(JsonArchive& json, const Inspection& inspection)
{
    const ThresholdPoint& point = inspection.point();
    const ProductionForecast forecast = forecastProduction(inspection.test, point.test, {});
    json.derived("misses", proportionJson(inspection.misses(point)));
    json.derived("false_alarms", proportionJson(inspection.falseAlarms(point)));
    json.derived("of_1000",
                 Json{{"defects", forecast.defects}, {"missed", forecast.missed}, {"to_look_at", forecast.rejected()}});
    json.derived("conclusions", sentencesJson(inspectionConclusions(inspection)));
    Json curve = Json::array();
    for (const ThresholdPoint& each : inspection.curve) {
        Json row = {each.threshold, each.test.misses, each.test.falseAlarms};
        if (inspection.validation) {
            row.push_back(each.selection.misses);
            row.push_back(each.selection.falseAlarms);
        }
        curve.push_back(std::move(row));
    }
    json.derived("curve", std::move(curve));
}

/// Reads the curve and selects its point at \p threshold. Returns false if the curve is invalid.
bool readInspectionCurve(JsonArchive& json, double threshold, Inspection& inspection)
{
    std::vector<std::vector<double>> rows;
    json.field("curve", rows);
    const auto errorsAt = [&json](const std::vector<double>& row, std::size_t column, const PieceCounts& of) {
        const auto count = [&json](double value, std::uint64_t maximum) {
            const auto whole = std::uint64_t(std::clamp(value, 0.0, double(std::min(maximum, kMaxPieces))));
            json.require("curve", double(whole) == value);
            return whole;
        };
        return InspectionErrors{count(row[column], of.defects), count(row[column + 1], of.good)};
    };
    for (const std::vector<double>& row : rows) {
        if (rows.size() > kMaxCurvePoints || row.size() != (inspection.validation ? 5U : 3U)) {
            return false;
        }
        const InspectionErrors test = errorsAt(row, 1, inspection.test);
        inspection.curve.push_back(
            {row[0], inspection.validation ? errorsAt(row, 3, *inspection.validation) : test, test});
    }
    const auto chosen = std::ranges::find(inspection.curve, threshold, &ThresholdPoint::threshold);
    inspection.selectedIndex = std::size_t(chosen - inspection.curve.begin());
    return chosen != inspection.curve.end() && inspection.curve.front().selection.misses == 0;
}

}  // namespace

void inspectionFields(JsonArchive& json, Inspection& inspection)
{
    double threshold = json.isReading() ? 0.0 : inspection.point().threshold;
    json.field("good_class", inspection.goodClass);
    json.field("threshold", threshold);
    json.field("tested", inspection.test, pieceFields);
    json.field("validation", inspection.validation, pieceFields);
    if (json.isReading()) {
        json.require("curve", readInspectionCurve(json, threshold, inspection));
    } else {
        writeInspectionResults(json, inspection);
    }
}

}  // namespace gossip::io
