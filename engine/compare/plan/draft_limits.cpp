// SPDX-License-Identifier: GPL-3.0-or-later
// The third step of planning: gives the variants equal time and, on request, equal traffic.
#include "engine/compare/plan/plan_draft.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/varied_keys.h"
#include "engine/core/json/simple_values.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/scenario/keys/keys.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip::compare {

namespace {

/// Sets ComparisonPlan::hasFaults.
Result<void> findFaults(PlanDraft& draft)
{
    for (const VariantDraft& variant : draft.variants) {
        GOSSIP_TRY_ASSIGN(const Scenario own, variantScenario(draft.plan.scenario, variant.settings));
        if (variant.settings.contains("faults") || !own.interventions.empty() || hasRandomFaults(own)) {
            draft.plan.hasFaults = true;
            break;
        }
    }
    return {};
}

/// Returns what endsRunsEarly() will return for the plan.
bool willEndRunsEarly(const PlanDraft& draft)
{
    const bool hasBudgets = !draft.file.value("match_traffic", Json::array()).empty();
    return draft.plan.searches && !draft.plan.hasFaults && !hasBudgets;
}

/// Lets the target end the runs of a search, unless what happens after it counts too.
Result<void> endSearchAtTarget(PlanDraft& draft)
{
    const Scenario& common = draft.common();
    if (!willEndRunsEarly(draft) || common.workload != Workload::training || draft.isStoredPlan()) {
        return {};
    }
    return draft.changeCommon({"stop.target_accuracy=" + Json(common.effectiveTargetAccuracy()).dump()});
}

/// Makes runs with faults go on past their target accuracy, because a later fault can take it away again.
Result<void> runThroughFaults(PlanDraft& draft)
{
    const StopSpec& stop = draft.common().stop;
    const bool hasOtherEnd = stop.seconds > 0.0 || stop.epochs > 0.0 || stop.steps > 0;
    if (draft.isStoredPlan() || !draft.plan.hasFaults || !hasOtherEnd || stop.targetAccuracy == 0.0) {
        return {};
    }
    return draft.changeCommon({"evaluation.goal=" + Json(stop.targetAccuracy).dump(), "stop.target_accuracy=0"});
}

bool hasOwnStepLimit(const VariantDraft& variant)
{
    const Json& settings = variant.settings;
    return settings.contains("stop") || settings.contains("stop.epochs") || settings.contains("stop.steps");
}

/// Returns the sum of the workers' relative speeds.
double totalSpeedOf(const WorkersSpec& workers)
{
    if (workers.speed.empty()) {
        return workers.count;
    }
    return std::accumulate(workers.speed.begin(), workers.speed.end(), 0.0);
}

/// Replaces a limit in epochs or steps by a limit in time; see ComparisonRequest::hasEqualTime.
Result<void> equalizeTime(PlanDraft& draft)
{
    const char* byDefault = draft.isStoredPlan() ? "epochs" : "time";
    const Json equal = draft.file.value("equal", Json(byDefault));
    GOSSIP_TRY(readChoice(equal, "equal", {"time", "epochs"}));
    const Scenario& common = draft.common();
    const bool isStepTimeGiven = common.workers.stepMs > 0.0 && !common.workers.measureStep;
    if (equal != "time" || common.workload != Workload::training || !isStepTimeGiven || willEndRunsEarly(draft) ||
        std::ranges::any_of(draft.variants, hasOwnStepLimit)) {
        return {};
    }
    DatasetPtr data;
    if (common.stop.epochs > 0.0) {
        GOSSIP_TRY_ASSIGN(data, draft.datasetOf(common));
    }
    // The limit counts the steps of all workers. If none waits, they take totalSpeedOf() steps in each step_ms.
    const double stepsEach = std::ceil(stepLimit(common, data) / totalSpeedOf(common.workers));
    const double seconds = 1e-3 * common.workers.stepMs * stepsEach;
    // The time is infinite if there is no limit to convert, or if it is in epochs and the planning has no data.
    if (!std::isfinite(seconds)) {
        return {};
    }
    const double allowedS = scenario::findKey("stop.seconds")->info.maximum;
    const double maxSeconds = common.stop.seconds > 0.0 ? common.stop.seconds : allowedS;
    const double limit = std::min(maxSeconds, roundedToDigits(seconds, 4));
    return draft.changeCommon({"stop.epochs=0", "stop.steps=0", "stop.seconds=" + Json(limit).dump()});
}

/// Reads a number of bytes, or a text such as "100MB".
Result<double> readByteCount(const Json& value, const std::string& path)
{
    if (!value.is_string()) {
        return readNumber(value, path, 1.0, kMaxSafeInteger);
    }
    const auto text = value.get<std::string>();
    for (const auto& [unit, bytes] : {std::pair("kB", 1e3), {"MB", 1e6}, {"GB", 1e9}, {"TB", 1e12}, {"B", 1.0}}) {
        if (text.ends_with(unit)) {
            const Json number = Json::parse(text.substr(0, text.rfind(unit)), nullptr, false);
            if (number.is_number()) {
                return readByteCount(std::round(number.get<double>() * bytes), path);
            }
        }
    }
    return notAllowed(path, value, {"500kB", "100MB", "2GB"});
}

/// Returns one copy of \p variant for each of \p budgets, with the exchange rate that meets the budget. The variant's
/// protocol must have an exchange rate.
Result<std::vector<VariantDraft>> variantsForBudgets(PlanDraft& draft, const VariantDraft& variant,
                                                     const std::vector<double>& budgets)
{
    const std::string key = exchangeRateKey(variant.protocol);
    if (variant.protocol == kRuleId) {
        return error(GOSSIP_TEXT("The traffic of a rule cannot be matched, because only the rule knows how "
                                 "much it sends. Vary %1 instead."),
                     {key});
    }
    const std::string overrideKey = "protocol_overrides." + variant.protocol + key.substr(key.find('.'));
    for (const std::string& given : {key, overrideKey}) {
        if (variant.settings.contains(given) || draft.setsForAllVariants(given)) {
            return setInTwoWays(key);
        }
    }
    GOSSIP_TRY_ASSIGN(const Scenario own, variantScenario(draft.plan.scenario, variant.settings));
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, draft.datasetOf(own));
    std::vector<VariantDraft> copies;
    for (const double budget : budgets) {
        GOSSIP_TRY_ASSIGN(const double rate, rateForTraffic(own, data, budget));
        VariantDraft& copy = copies.emplace_back(variant);
        copy.settings[key] = Json::parse(canonicalJson(rate));
        copy.trafficBudget = budget;
    }
    return copies;
}

/// Replaces each variant that has an exchange rate by one variant per budget in `match_traffic`.
Result<void> matchTraffic(PlanDraft& draft)
{
    Json& file = draft.file;
    if (file.contains("match_traffic") && !file["match_traffic"].is_array()) {
        file["match_traffic"] = Json::array({file["match_traffic"]});
    }
    GOSSIP_TRY_ASSIGN(const auto budgets, readDistinctList<double>(file, "match_traffic", readByteCount));
    if (budgets.empty()) {
        return {};
    }
    GOSSIP_TRY(draft.requireRoomFor(double(budgets.size())));
    std::vector<VariantDraft> variants;
    for (const VariantDraft& variant : draft.variants) {
        if (exchangeRateKey(variant.protocol).empty()) {
            variants.push_back(variant);
            continue;
        }
        GOSSIP_TRY_ASSIGN(const std::vector<VariantDraft> matched, variantsForBudgets(draft, variant, budgets));
        variants.insert(variants.end(), matched.begin(), matched.end());
    }
    const auto hasBudget = [](const VariantDraft& variant) { return variant.trafficBudget > 0.0; };
    if (std::ranges::none_of(variants, hasBudget)) {
        return error(
            GOSSIP_TEXT("The traffic cannot be matched, because none of these protocols has an exchange rate"));
    }
    draft.variants = std::move(variants);
    return {};
}

}  // namespace

Result<void> settleLimits(PlanDraft& draft)
{
    GOSSIP_TRY(findFaults(draft));
    GOSSIP_TRY(endSearchAtTarget(draft));
    GOSSIP_TRY(runThroughFaults(draft));
    GOSSIP_TRY(equalizeTime(draft));
    return matchTraffic(draft);
}

}  // namespace gossip::compare
