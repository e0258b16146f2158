// SPDX-License-Identifier: GPL-3.0-or-later
// Presents the values that a search has chosen.
#include "engine/compare/plan/planning.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/exchange/protocols/protocol_catalog.h"

namespace gossip {

namespace {

/// Returns the point that \p item stands for in settingsOfPoint(), or null.
const VariantResult* pointOfItem(const ComparisonResult& result, int item)
{
    if (item == -1 && result.recommended) {
        return &result.variants[*result.recommended];
    }
    if (item >= 0 && item < std::ssize(result.points)) {
        return &result.points[std::size_t(item)];
    }
    return nullptr;
}

/// Adds the tuned values of \p run to \p values, in such a way that they apply only to its protocol.
void addAsOverrides(Json& values, const Trial& run)
{
    const Json tuned = compare::tunedValuesByKey(run);
    for (const auto& [key, value] : tuned.items()) {
        const std::string name = key.substr(key.find('.') + 1);
        values["protocol_overrides." + run.protocol + "." + name] = value;
    }
}

}  // namespace

std::optional<LocalizedText> exchangeRateLabel(const Trial& run)
{
    const ParameterInfo* parameter = exchangeRateParameter(run.protocol);
    if (parameter == nullptr || !run.tuned.exchangeRate) {
        return std::nullopt;
    }
    const double rate = *run.tuned.exchangeRate;
    if (parameter->key == "probability") {
        return LocalizedText{"p = %1", {formatCompactPercent(rate)}};
    }
    if (parameter->key == "density") {
        return LocalizedText{GOSSIP_TEXT("density %1"), {formatCompactPercent(rate)}};
    }
    return LocalizedText{parameter->key == "tau" ? "τ = %1" : "H = %1", {formatSignificant(rate, 7)}};
}

std::optional<LocalizedText> tunedValuesLabel(const Trial& run)
{
    constexpr int kDigits = 4;
    std::vector<LocalizedText> parts;
    if (const std::optional<LocalizedText> rate = exchangeRateLabel(run)) {
        parts.push_back(*rate);
    }
    if (run.tuned.coupling) {
        parts.push_back({"α = %1", {formatSignificant(*run.tuned.coupling, kDigits)}});
    }
    if (run.tuned.learningRate) {
        parts.push_back({GOSSIP_TEXT("learning rate %1"), {formatSignificant(*run.tuned.learningRate, kDigits)}});
    }
    if (run.tuned.runningAverage == true) {
        parts.push_back({GOSSIP_TEXT("running average"), {}});
    }
    if (parts.empty()) {
        return std::nullopt;
    }
    return joinedTexts(GOSSIP_TEXT("%1, %2"), parts);
}

Settings settingsOfPoint(const ComparisonResult& result, int item)
{
    const VariantResult* point = pointOfItem(result, item);
    if (point == nullptr) {
        return {};
    }
    Settings settings = compare::settingsOf(compare::trialValues(result.plan, point->firstRun));
    settings.front() = "protocol.id=" + point->variant.protocol;  // Without its quotes, it is easier to type.
    return settings;
}

Settings settingsForRace(const ComparisonResult& result, int item)
{
    const VariantResult* point = pointOfItem(result, item);
    if (point == nullptr) {
        return {};
    }
    Json values = compare::trialValues(result.plan, compare::untunedTrial(result.plan, point->firstRun.variant));
    for (const VariantResult& rival : result.variants) {
        if (rival.variant.protocol != point->variant.protocol) {
            addAsOverrides(values, rival.firstRun);
        }
    }
    addAsOverrides(values, point->firstRun);
    return compare::settingsOf(values);
}

}  // namespace gossip
