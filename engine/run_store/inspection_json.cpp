// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/inspection_json.h"

#include "run_store/summary_reader.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

using Json = nlohmann::ordered_json;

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

Json piecesJson(const PieceCounts& pieces)
{
    return {{"defects", pieces.defects}, {"good", pieces.good}};
}

/// Returns the member \p key of \p object, or a null value if there is none.
const Json& valueAt(const Json& object, const char* key)
{
    static const Json none;
    const auto found = object.is_object() ? object.find(key) : object.end();
    return object.is_object() && found != object.end() ? *found : none;
}

/// Reads the values of the `inspection` object and remembers whether any of them was invalid.
class InspectionJsonReader {
public:
    [[nodiscard]] bool isValid() const { return m_valid; }
    std::uint64_t count(const Json& value, std::uint64_t maximum)
    {
        require(value.is_number_unsigned() && value.get<std::uint64_t>() <= maximum);
        return m_valid ? value.get<std::uint64_t>() : 0;
    }
    PieceCounts pieces(const Json& object)
    {
        const PieceCounts found{count(valueAt(object, "defects"), kMaxPieces),
                                count(valueAt(object, "good"), kMaxPieces)};
        require(found.defects > 0 && found.good > 0);
        return found;
    }
    ThresholdPoint point(const Json& row, const Inspection& inspection)
    {
        require(row.is_array() && row.size() == (inspection.validation ? 5U : 3U) && row[0].is_number());
        if (!m_valid) {
            return {};
        }
        const auto wrong = [&](std::size_t from, const PieceCounts& of) {
            return InspectionErrors{count(row[from], of.defects), count(row[from + 1], of.good)};
        };
        const InspectionErrors test = wrong(1, inspection.test);
        return {row[0].get<double>(), inspection.validation ? wrong(3, *inspection.validation) : test, test};
    }
    void require(bool condition) { m_valid = m_valid && condition; }

private:
    bool m_valid = true;
};

std::optional<Inspection> parseInspectionJson(const Json& json)
{
    InspectionJsonReader in;
    const Json& good = valueAt(json, "good_class");
    in.require(good.is_string());
    Inspection inspection;
    inspection.test = in.pieces(valueAt(json, "tested"));
    if (const Json& validation = valueAt(json, "validation"); !validation.is_null()) {
        inspection.validation = in.pieces(validation);
    }
    const Json& curve = valueAt(json, "curve");
    const Json& threshold = valueAt(json, "threshold");
    in.require(curve.is_array() && !curve.empty() && curve.size() <= kMaxCurvePoints && threshold.is_number());
    if (!in.isValid()) {
        return std::nullopt;
    }
    inspection.goodClass = good.get<std::string>();
    std::transform(curve.begin(), curve.end(), std::back_inserter(inspection.curve),
                   [&](const Json& row) { return in.point(row, inspection); });
    const auto chosen =
        std::find_if(inspection.curve.begin(), inspection.curve.end(),
                     [at = threshold.get<double>()](const auto& point) { return point.threshold == at; });
    in.require(chosen != inspection.curve.end() && inspection.curve.front().selection.misses == 0);
    inspection.selectedIndex = std::size_t(chosen - inspection.curve.begin());
    return in.isValid() ? std::optional(std::move(inspection)) : std::nullopt;
}

}  // namespace

Json exporters::inspectionJson(const Inspection& inspection)
{
    const ThresholdPoint& point = inspection.point();
    const ThresholdPoint& zeroMiss = inspection.curve[zeroMissIndex(inspection)];
    const ProductionForecast forecast = forecastProduction(inspection.test, point.test, {});
    Json curve = Json::array();
    for (const ThresholdPoint& each : inspection.curve) {
        Json row = {each.threshold, each.test.misses, each.test.falseAlarms};
        if (inspection.validation) {
            row.push_back(each.selection.misses);
            row.push_back(each.selection.falseAlarms);
        }
        curve.push_back(std::move(row));
    }
    Json sentences = Json::array();
    for (const LocalizedText& sentence : inspectionConclusions(inspection, point)) {
        sentences.push_back(sentence.str());
    }
    return {
        {"good_class", inspection.goodClass},
        {"threshold", point.threshold},
        {"tested", piecesJson(inspection.test)},
        {"validation", inspection.validation ? piecesJson(*inspection.validation) : Json()},
        {"misses", proportionJson(inspection.misses(point))},
        {"false_alarms", proportionJson(inspection.falseAlarms(point))},
        {"of_1000", {{"defects", forecast.defects}, {"missed", forecast.missed}, {"to_look_at", forecast.rejected()}}},
        {"without_miss",
         {{"threshold", zeroMiss.threshold},
          {"misses", proportionJson(inspection.misses(zeroMiss))},
          {"false_alarms", proportionJson(inspection.falseAlarms(zeroMiss))}}},
        {"conclusions", std::move(sentences)},
        {"curve", std::move(curve)}};
}

std::optional<Inspection> readInspection(const std::string& folder)
{
    const std::filesystem::path path = std::filesystem::path(folder) / "summary.json";
    std::error_code none;
    // Also true if the file does not exist.
    if (std::filesystem::file_size(path, none) > exporters::kMaxSummaryBytes) {
        return std::nullopt;
    }
    std::ifstream file(path, std::ios::binary);
    const Json json = Json::parse(file, nullptr, false);
    return parseInspectionJson(valueAt(json, "inspection"));
}

}  // namespace gossip
