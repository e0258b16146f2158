// SPDX-License-Identifier: GPL-3.0-or-later
// Presents the values that a search has chosen.
#include "engine/compare/plan/planning.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/exchange/protocols/protocol_catalog.h"

namespace gossip {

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
    if (parts.empty()) {
        return std::nullopt;
    }
    return joinedTexts(GOSSIP_TEXT("%1, %2"), parts);
}

Settings settingsOfPoint(const ComparisonResult& result, int item)
{
    const VariantResult* point = nullptr;
    if (item == -1 && result.recommended) {
        point = &result.variants[*result.recommended];
    } else if (item >= 0 && item < std::ssize(result.points)) {
        point = &result.points[std::size_t(item)];
    }
    if (point == nullptr) {
        return {};
    }
    Settings settings = compare::settingsOf(compare::trialValues(result.plan, point->firstRun));
    settings.front() = "protocol.id=" + point->variant.protocol;  // Without its quotes, it is easier to type.
    return settings;
}

}  // namespace gossip
