// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/inspection_json.h"

#include "run_store/json_access.h"

#include <gossip/metrics/threshold.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>
#include <vector>

namespace gossip::io {

namespace {

using Json = nlohmann::ordered_json;
using SortedJson = nlohmann::json;

constexpr std::size_t kMaxCurvePoints = 10'000;
constexpr std::uint64_t kMaxPieces = 1'000'000'000;

// The keys that are both written and read back.
constexpr const char* kGoodClassKey = "good_class";
constexpr const char* kThresholdKey = "threshold";
constexpr const char* kTestedKey = "tested";
constexpr const char* kValidationKey = "validation";
constexpr const char* kCurveKey = "curve";
constexpr const char* kDefectsKey = "defects";
constexpr const char* kGoodKey = "good";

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
    return {{kDefectsKey, pieces.defects}, {kGoodKey, pieces.good}};
}

Json sentencesJson(const std::vector<LocalizedText>& sentences)
{
    Json json = Json::array();
    for (const LocalizedText& sentence : sentences) {
        json.push_back(sentence.str());
    }
    return json;
}

Json zeroMissJson(const Inspection& inspection)
{
    const ThresholdPoint& point = inspection.curve[zeroMissIndex(inspection)];
    Json validation;
    if (inspection.validation) {
        validation = {{"misses", proportionJson({point.selection.misses, inspection.validation->defects})},
                      {"false_alarms", proportionJson({point.selection.falseAlarms, inspection.validation->good})}};
    }
    return {{kThresholdKey, point.threshold},
            {"misses", proportionJson(inspection.misses(point))},
            {"false_alarms", proportionJson(inspection.falseAlarms(point))},
            {"attainable", isAttainable(zeroMissOutcome(inspection))},
            {"chosen_on", inspection.validation ? "validation" : "test"},
            {"on_validation", std::move(validation)},
            {"conclusions", sentencesJson(describeZeroMiss(inspection))}};
}

/// Reads the values of the `inspection` object and remembers whether any of them was invalid.
class InspectionJsonReader {
public:
    [[nodiscard]] bool isValid() const { return m_valid; }
    std::uint64_t count(const SortedJson& value, std::uint64_t maximum)
    {
        require(value.is_number_unsigned() && value.get<std::uint64_t>() <= maximum);
        return m_valid ? value.get<std::uint64_t>() : 0;
    }
    PieceCounts pieces(const SortedJson& object)
    {
        const PieceCounts found{count(memberOrNull(object, kDefectsKey), kMaxPieces),
                                count(memberOrNull(object, kGoodKey), kMaxPieces)};
        require(found.defects > 0 && found.good > 0);
        return found;
    }
    ThresholdPoint point(const SortedJson& row, const Inspection& inspection)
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

}  // namespace

std::optional<Inspection> parseInspection(const SortedJson& json)
{
    InspectionJsonReader in;
    const SortedJson& good = memberOrNull(json, kGoodClassKey);
    in.require(good.is_string());
    Inspection inspection;
    inspection.test = in.pieces(memberOrNull(json, kTestedKey));
    if (const SortedJson& validation = memberOrNull(json, kValidationKey); !validation.is_null()) {
        inspection.validation = in.pieces(validation);
    }
    const SortedJson& curve = memberOrNull(json, kCurveKey);
    const SortedJson& threshold = memberOrNull(json, kThresholdKey);
    in.require(curve.is_array() && !curve.empty() && curve.size() <= kMaxCurvePoints && threshold.is_number());
    if (!in.isValid()) {
        return std::nullopt;
    }
    inspection.goodClass = good.get<std::string>();
    std::transform(curve.begin(), curve.end(), std::back_inserter(inspection.curve),
                   [&](const SortedJson& row) { return in.point(row, inspection); });
    const auto chosen =
        std::find_if(inspection.curve.begin(), inspection.curve.end(),
                     [at = threshold.get<double>()](const auto& point) { return point.threshold == at; });
    in.require(chosen != inspection.curve.end() && inspection.curve.front().selection.misses == 0);
    inspection.selectedIndex = std::size_t(chosen - inspection.curve.begin());
    return in.isValid() ? std::optional(std::move(inspection)) : std::nullopt;
}

Json inspectionJson(const Inspection& inspection)
{
    const ThresholdPoint& point = inspection.point();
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
    return {
        {kGoodClassKey, inspection.goodClass},
        {kThresholdKey, point.threshold},
        {kTestedKey, piecesJson(inspection.test)},
        {kValidationKey, inspection.validation ? piecesJson(*inspection.validation) : Json()},
        {"misses", proportionJson(inspection.misses(point))},
        {"false_alarms", proportionJson(inspection.falseAlarms(point))},
        {"of_1000", {{"defects", forecast.defects}, {"missed", forecast.missed}, {"to_look_at", forecast.rejected()}}},
        {"without_miss", zeroMissJson(inspection)},
        {"conclusions", sentencesJson(inspectionConclusions(inspection, point))},
        {kCurveKey, std::move(curve)}};
}

}  // namespace gossip::io
