// SPDX-License-Identifier: GPL-3.0-or-later
// The last step of planning: validates the drafted variants and completes the plan.
#include "engine/compare/plan/larger_model.h"
#include "engine/compare/plan/plan_draft.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/variant_names.h"
#include "engine/compare/plan/varied_keys.h"
#include "engine/compare/result/sweep.h"
#include "engine/core/json/simple_values.h"
#include "engine/core/spec/import_spec.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/keys/keys.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <set>
#include <utility>

namespace gossip::compare {

namespace {

/// Rejects two scenario documents whose results would be measured differently, and so could not be ranked.
Result<void> requireSameMeasurement(const Json& first, const Json& other)
{
    for (const char* key : {"workload", "evaluation.goal", "stop.target_accuracy", "evaluation.metric",
                            "evaluation.false_alarm_rate", "dataset.split", "dataset.test_limit"}) {
        const Json* a = findValue(first, key);
        const Json* b = findValue(other, key);
        const bool areBothAbsent = a == nullptr && b == nullptr;
        const bool areEqual = a != nullptr && b != nullptr && *a == *b;
        if (!areBothAbsent && !areEqual) {
            return error(
                GOSSIP_TEXT(
                    "%1 decides how results are measured, so it must be the same for all runs; set it in the scenario"),
                {key});
        }
    }
    return {};
}

/// The step time is measured once for all runs, so it holds only for variants that differ in nothing but the protocol.
Result<void> checkMeasuredStepTime(const Scenario& common, const VariantDraft& variant, const Scenario& own)
{
    // settleSettings() has given every variant a protocol.id.
    const bool setsMoreThanProtocol = variant.settings.size() > 1;
    if (own.workers.measureStep != common.workers.measureStep || (own.workers.measureStep && setsMoreThanProtocol)) {
        return error(GOSSIP_TEXT("workers.step_ms: \"measure\" works only if nothing but the protocol is "
                                 "varied; give a number"));
    }
    return {};
}

/// Validates the variants and removes those that repeat an earlier one. Returns the scenarios of those that remain.
Result<std::vector<Scenario>> keepDistinctVariants(PlanDraft& draft)
{
    std::vector<VariantDraft> distinct;
    std::vector<Scenario> scenarios;
    std::set<std::string> seen;
    Json firstDocument;
    for (const VariantDraft& variant : draft.variants) {
        GOSSIP_TRY_ASSIGN(const Scenario own, variantScenario(draft.plan.scenario, variant.settings));
        GOSSIP_TRY(checkMeasuredStepTime(draft.common(), variant, own));
        const Json document = scenario::documentOf(own);
        if (firstDocument.is_null()) {
            firstDocument = document;
        }
        GOSSIP_TRY(requireSameMeasurement(firstDocument, document));
        const std::string identity = variant.name + std::to_string(variant.trafficBudget) +
                                     troubleId(variant.trouble.value_or(Trouble::none)) + document.dump();
        if (seen.insert(identity).second) {
            distinct.push_back(variant);
            scenarios.push_back(own);
        }
    }
    draft.variants = std::move(distinct);
    return scenarios;
}

/// Sets ComparisonPlan::keys and ComparisonPlan::variants.
void addVariantsToPlan(const std::vector<VariantDraft>& variants, ComparisonPlan& plan)
{
    for (const VariantDraft& variant : variants) {
        for (const auto& item : variant.settings.items()) {
            const bool isListed = std::ranges::count(plan.keys, item.key()) > 0;
            if (item.key() != "protocol.id" && !isListed) {
                plan.keys.push_back(item.key());
            }
        }
    }
    for (const VariantDraft& variant : variants) {
        std::vector<std::string> values(plan.keys.size());
        for (std::size_t i = 0; i < plan.keys.size(); ++i) {
            if (variant.settings.contains(plan.keys[i])) {
                values[i] = canonicalJson(variant.settings[plan.keys[i]]);
            }
        }
        plan.variants.push_back({.name = variant.name,
                                 .protocol = variant.protocol,
                                 .values = std::move(values),
                                 .trafficBudget = variant.trafficBudget,
                                 .trouble = variant.trouble});
    }
}

/// Sets ComparisonPlan::specification, which is a comparison file that lists every variant.
/// \param hasNotes  True if the draft's notes have something to say and must be stored.
Result<void> writeSpecification(PlanDraft& draft, bool hasNotes)
{
    ComparisonPlan& plan = draft.plan;
    // Plans are compared as text, and should be equal if they differ only in settings that have no effect. Another
    // protocol or a varied key may give such a setting an effect, however.
    const bool canOmitUnused = plan.keys.empty() && findProtocol(draft.common().protocol.id)->followsTopology;
    const Json document = Json::parse(canOmitUnused ? plan.scenario.fileText() : plan.scenario.json());
    Json stored{{"schema_version", 1},  {"experiment", "comparison"}, {kVersionKey, kPlanVersion},
                {"scenario", document}, {"variants", Json::array()},  {"seeds", plan.seeds},
                {"tune", plan.searches}};
    if (plan.tooFewDefects) {
        stored[kTooFewDefectsKey] = *plan.tooFewDefects;
    }
    for (const VariantDraft& variant : draft.variants) {
        stored["variants"].push_back(
            Json{{"name", variant.name}, {"set", variant.settings}, {"traffic_budget", variant.trafficBudget}});
        if (variant.trouble) {
            stored["variants"].back()["trouble"] = troubleId(*variant.trouble);
        }
    }
    normalizeWholeNumbers(stored);
    if (hasNotes) {
        stored["notes"] = draft.notes.json();
    }
    if (draft.file.contains("description")) {
        stored["description"] = draft.file["description"];
    }
    plan.specification = stored.dump();
    GOSSIP_TRY(parseStrictJson(plan.specification));  // A plan that is too large could not be read again.
    return {};
}

/// Returns the keys that the plan varies or tunes. The table of results shows each.
std::vector<std::string> variedAndTunedKeys(const ComparisonPlan& plan)
{
    std::vector<std::string> keys;
    for (const std::string& key : plan.keys) {
        keys.push_back(scenario::findSiteKey(key) ? key : describeKey(key).path);
    }
    if (!plan.searches) {
        return keys;
    }
    keys.emplace_back(kLearningRateKey);
    keys.emplace_back(kRunningAverageKey);
    for (const std::string& protocol : plan.protocols) {
        for (const ParameterInfo* tuned : {exchangeRateParameter(protocol), couplingParameter(protocol)}) {
            if (tuned != nullptr && std::ranges::count(keys, "protocol." + tuned->key) == 0) {
                keys.push_back("protocol." + tuned->key);
            }
        }
    }
    return keys;
}

/// Returns the notes on the varied values if every variant has a name of its own, which stands in place of its values.
std::vector<LocalizedText> namedVariantNotes(const ComparisonPlan& plan, const std::vector<Scenario>& scenarios)
{
    std::vector<NamedScenario> named;
    for (std::size_t i = 0; i < plan.variants.size(); ++i) {
        const bool sharesName = std::ranges::count(plan.variants, plan.variants[i].name, &Variant::name) > 1;
        if (sharesName) {
            return {};
        }
        named.push_back({variantName(plan, plan.variants[i]), scenarios[i]});
    }
    std::vector<std::string> keys = plan.keys;
    std::erase(keys, "protocol.script");
    std::erase_if(keys, [&plan](const std::string& key) { return isRunSizeKey(plan, key); });
    return differenceNotes(named, keys);
}

/// Adds notes on the differences between the variants that neither their names nor the table's columns show.
void addDifferenceNotes(ComparisonPlan& plan, const std::vector<Scenario>& scenarios)
{
    const auto add = [&plan](const std::vector<LocalizedText>& notes) {
        plan.notes.insert(plan.notes.end(), notes.begin(), notes.end());
    };
    const std::vector<std::string> shownKeys = variedAndTunedKeys(plan);
    add(protocolDifferenceNotes(scenarios, shownKeys));
    add(replacedByFaultNotes(plan.scenario.scenario(), shownKeys));
    add(namedVariantNotes(plan, scenarios));
    if (plan.hasProtocol(kUpdateGossipId)) {
        plan.notes.push_back({kUpdateGossipNote, {}});
    }
}

/// Returns the number of test samples outside the good class or, if there is none, outside the largest class.
int testedDefectsOf(const Dataset& data, const std::string& goodClass)
{
    std::vector<int> counts(data.classNames.size());
    for (const auto label : data.test.labels) {
        ++counts[label];
    }
    const std::optional<int> good = findGoodClass(data.classNames, goodClass);
    return int(data.test.labels.size()) - (good ? counts[std::size_t(*good)] : std::ranges::max(counts));
}

/// Sets ComparisonPlan::tooFewDefects. A stored plan is read without its data, and so keeps what was counted.
Result<void> countDefectsForSearch(PlanDraft& draft)
{
    const Scenario& common = draft.common();
    if (!draft.plan.searches || common.workload != Workload::training || common.dataset.path.empty()) {
        return {};
    }
    if (draft.isUnchangedStoredPlan()) {
        if (draft.file.contains(kTooFewDefectsKey)) {
            const Json& stored = draft.file[kTooFewDefectsKey];
            GOSSIP_TRY_ASSIGN(const std::int64_t count, readInteger(stored, kTooFewDefectsKey, 0, kMinTestedDefects));
            draft.plan.tooFewDefects = int(count);
        }
        return {};
    }
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, draft.datasetOf(common));
    const int defects = data ? testedDefectsOf(*data, common.dataset.import->goodClass) : kMinTestedDefects;
    if (defects < kMinTestedDefects) {
        draft.plan.tooFewDefects = defects;
    }
    return {};
}

}  // namespace

Result<void> completePlan(PlanDraft& draft)
{
    ComparisonPlan& plan = draft.plan;
    GOSSIP_TRY_ASSIGN(const std::vector<Scenario> scenarios, keepDistinctVariants(draft));
    addVariantsToPlan(draft.variants, plan);
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        plan.variants[i].whyForecastFails = whyForecastFails(scenarios[i]);
    }
    makeVariantNamesUnique(plan);
    GOSSIP_TRY(draft.notes.read(draft.file.value("notes", Json::object()), "notes"));
    plan.notes = draft.notes.sentences(plan.protocols, plan.searches ? "" : sweptKeyOf(plan).value_or(""));
    GOSSIP_TRY(countDefectsForSearch(draft));
    GOSSIP_TRY(writeSpecification(draft, !draft.notes.sentences(plan.protocols).empty()));
    // These notes follow from the variants whenever the plan is read, so they are not stored.
    addDifferenceNotes(plan, scenarios);
    return planFirstRound(plan);
}

}  // namespace gossip::compare
