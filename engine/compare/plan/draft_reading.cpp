// SPDX-License-Identifier: GPL-3.0-or-later
// The first step of planning: reads a comparison file and drafts its variants.
#include "engine/compare/plan/plan_draft.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/plan/varied_keys.h"
#include "engine/core/json/simple_values.h"
#include "engine/scenario/keys/keys.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gossip::compare {

namespace {

Result<void> checkFileHeader(const Json& file)
{
    GOSSIP_TRY(requireObject(file, "",
                             {"schema_version", "experiment", kVersionKey, "description", "scenario", "set",
                              "protocols", "vary", "random", "variants", "match_traffic", "seeds", "tune",
                              kTooFewDefectsKey, "equal", "notes", "troubles"}));
    if (file.value("schema_version", Json(1)) != 1) {
        return notAllowed("schema_version", file["schema_version"], {"1"});
    }
    const Json kind = file.value("experiment", Json("comparison"));
    if (kind != "comparison") {
        return notAllowed("experiment", kind, {"comparison"});
    }
    return {};
}

Result<Settings> readCommonSettings(const Json& file)
{
    const Json list = file.value("set", Json::array());
    GOSSIP_TRY(requireList(list, "set", kMaxListedValues));
    Settings settings;
    for (const Json& each : list) {
        settings.push_back(each.is_string() ? each.get<std::string>() : each.dump());
    }
    return settings;
}

/// Reads the scenario, which the file embeds or names, and applies the list `set` to it. The parameters of protocols
/// in that list have to wait until the compared protocols are known.
Result<void> readCommonScenario(PlanDraft& draft, const ScenarioResolver& resolver)
{
    Json given = draft.file.value("scenario", Json());
    const bool isNamed = given.is_string();
    std::string folder = draft.folder;
    if (isNamed && resolver) {
        GOSSIP_TRY_ASSIGN(const ScenarioText text, resolver(given.get<std::string>()));
        GOSSIP_TRY_ASSIGN(given, parseStrictJson(text.json));
        folder = text.folder;
    }
    GOSSIP_TRY(requireObject(given, "scenario"));
    draft.givenScenario = given.dump();
    GOSSIP_TRY_ASSIGN(draft.commonSettings, readCommonSettings(draft.file));

    // The clock of a scenario that is only named was chosen for single runs.
    Settings settings;
    if (isNamed || !given.contains("clock")) {
        settings.emplace_back("clock=simulated");
    }
    // The scenario before `set` shows which values in protocol_overrides the comparison replaces. A stored plan has
    // those notes already.
    const bool mayReplaceTuning = !draft.isStoredPlan() || !draft.commonSettings.empty();
    if (!draft.original && mayReplaceTuning) {
        if (const Result<ScenarioDocument> unchanged = ScenarioDocument::parse(draft.givenScenario, settings)) {
            draft.original = *unchanged;
        }
    }
    for (const std::string& setting : draft.commonSettings) {
        if (!isProtocolKey("", keyOfSetting(setting))) {
            settings.push_back(setting);
        }
    }
    GOSSIP_TRY_ASSIGN(draft.plan.scenario, ScenarioDocument::parse(draft.givenScenario, settings, folder));
    return {};
}

/// Reads the seeds. If the file has none, they are counted up from the scenario's seed.
Result<void> readSeeds(PlanDraft& draft)
{
    const auto readSeed = [](const Json& seed, const std::string& path) {
        return readInteger(seed, path, 0, kMaxSafeInteger);
    };
    GOSSIP_TRY_ASSIGN(draft.plan.seeds, readDistinctList<std::uint64_t>(draft.file, "seeds", readSeed));
    if (draft.plan.seeds.empty()) {
        const std::size_t count = draft.plan.searches ? kDefaultSearchSeedCount : kDefaultSeedCount;
        for (std::size_t i = 0; i < count; ++i) {
            draft.plan.seeds.push_back((draft.common().seed + i) % (std::uint64_t(kMaxSafeInteger) + 1));
        }
    }
    return {};
}

Result<VariantDraft> readListedVariant(const Json& variant, const std::string& path)
{
    constexpr std::size_t kMaxVariantNameLength = 100;
    GOSSIP_TRY(requireObject(variant, path, {"name", "set", "traffic_budget", "trouble"}));
    const Json name = variant.value("name", Json(""));
    const Json settings = variant.value("set", Json::object());
    const Json budget = variant.value("traffic_budget", Json(0));
    GOSSIP_TRY(readText(name, path + ".name", 0, kMaxVariantNameLength));
    GOSSIP_TRY(requireObject(settings, path + ".set"));
    GOSSIP_TRY(readNumber(budget, path + ".traffic_budget", 0.0, kMaxSafeInteger));
    VariantDraft read{.name = name.get<std::string>(), .settings = settings, .trafficBudget = budget.get<double>()};
    if (variant.contains("trouble")) {
        GOSSIP_TRY_ASSIGN(read.trouble, readTrouble(variant["trouble"], path + ".trouble"));
    }
    return read;
}

/// Reads the list `variants`. A file without it starts from a single variant that changes nothing.
Result<void> readListedVariants(PlanDraft& draft)
{
    Json listed = draft.file.value("variants", Json::array());
    GOSSIP_TRY(requireList(listed, "variants", kMaxVariants));
    if (listed.empty()) {
        listed.push_back(Json::object());
    }
    for (std::size_t i = 0; i < listed.size(); ++i) {
        GOSSIP_TRY_ASSIGN(VariantDraft variant, readListedVariant(listed[i], pathTo("variants", i)));
        draft.variants.push_back(std::move(variant));
    }
    return {};
}

/// Replaces each variant by one copy for each of \p combinations, which have a value for each of \p axes.
Result<void> multiplyVariants(PlanDraft& draft, const std::vector<Axis>& axes,
                              const std::vector<Combination>& combinations)
{
    GOSSIP_TRY(draft.requireRoomFor(double(combinations.size())));
    std::vector<VariantDraft> multiplied;
    for (const VariantDraft& variant : draft.variants) {
        for (const Combination& combination : combinations) {
            VariantDraft copy = variant;
            for (std::size_t i = 0; i < axes.size(); ++i) {
                if (copy.settings.contains(axes[i].key)) {
                    return setInTwoWays(axes[i].key);
                }
                copy.settings[axes[i].key] = Json::parse(combination[i]);
            }
            multiplied.push_back(std::move(copy));
        }
    }
    draft.variants = std::move(multiplied);
    return {};
}

/// Combines every variant with every protocol in the list `protocols`.
Result<void> multiplyByProtocols(PlanDraft& draft)
{
    GOSSIP_TRY_ASSIGN(const auto ids, readDistinctList<std::string>(draft.file, "protocols", readProtocolId));
    if (ids.empty()) {
        return {};
    }
    Axis axis{.key = "protocol.id", .values = {}};
    for (const std::string& id : ids) {
        axis.values.push_back(Json(id).dump());
    }
    return multiplyVariants(draft, {axis}, gridCombinations({axis}));
}

/// Combines every variant with the grid of the values in `vary`, or with a random sample of them.
Result<void> multiplyByVariedValues(PlanDraft& draft)
{
    const Json& file = draft.file;
    GOSSIP_TRY_ASSIGN(const auto axes, readAxes(file.value("vary", Json::object()), "vary"));
    if (file.contains("random")) {
        GOSSIP_TRY_ASSIGN(const std::int64_t count, readInteger(file["random"], "random", 1, double(kMaxVariants)));
        return multiplyVariants(draft, axes, sampleCombinations(axes, std::size_t(count)));
    }
    const std::optional<double> size = gridSize(axes);
    if (!size) {
        return error(GOSSIP_TEXT("%1: a grid needs the number of values; add a count"), {"vary"});
    }
    GOSSIP_TRY(draft.requireRoomFor(*size));  // A huge grid must be refused before it is built.
    return multiplyVariants(draft, axes, gridCombinations(axes));
}

/// Combines every variant with every trouble, if the file asks for that.
Result<void> multiplyByTroubles(PlanDraft& draft)
{
    GOSSIP_TRY_ASSIGN(const bool isWanted, readBoolean(draft.file.value("troubles", Json(false)), "troubles"));
    if (!isWanted) {
        return {};
    }
    GOSSIP_TRY(draft.requireRoomFor(double(kTroubles.size())));
    std::vector<VariantDraft> multiplied;
    for (const Trouble trouble : kTroubles) {
        for (const VariantDraft& variant : draft.variants) {
            if (variant.trouble) {
                return setInTwoWays("troubles");
            }
            multiplied.emplace_back(variant).trouble = trouble;
        }
    }
    draft.variants = std::move(multiplied);
    return {};
}

/// Returns the common scenario with the links and the PCs of \p variant. Its other values cannot be applied yet.
Result<Scenario> conditionsOfVariant(const PlanDraft& draft, const VariantDraft& variant)
{
    Json conditions = Json::object();
    for (const auto& item : variant.settings.items()) {
        const auto holdsKey = [&item](const char* section) { return isWithin(item.key(), section); };
        if (std::ranges::any_of(std::array{"network", "sites", "workers"}, holdsKey)) {
            conditions[item.key()] = item.value();
        }
    }
    return variantScenario(draft.plan.scenario, conditions);
}

/// Gives the variants the values of their troubles. Those of a stored plan have them already.
Result<void> applyTroubles(PlanDraft& draft)
{
    const auto hasTrouble = [](const VariantDraft& variant) { return variant.trouble.has_value(); };
    if (std::ranges::none_of(draft.variants, hasTrouble)) {
        return {};
    }
    const bool matchesTraffic = !draft.file.value("match_traffic", Json::array()).empty();
    if (draft.plan.searches || matchesTraffic) {
        return error(GOSSIP_TEXT("Troubles apply to the protocols as they are set, so they go neither with tuning nor "
                                 "with matched traffic."));
    }
    for (VariantDraft& variant : draft.variants) {
        variant.trouble = variant.trouble.value_or(Trouble::none);
        GOSSIP_TRY_ASSIGN(const Scenario own, conditionsOfVariant(draft, variant));
        if (own.network.modelMb > 0.0) {
            return error(GOSSIP_TEXT("Troubles need a model that trains. Set network.model_mb to 0."));
        }
        if (!draft.isStoredPlan()) {
            variant.settings.update(troubleSettings(own, *variant.trouble));
        }
    }
    return {};
}

/// Takes the sites' own values out of the common scenario where every variant replaces them, so that no result lists
/// them among its conditions.
Result<void> dropReplacedValuesOfSites(PlanDraft& draft)
{
    for (const std::string& key : scenario::siteValueNames() | std::views::keys) {
        const auto replacesIt = [&key](const VariantDraft& variant) {
            return variant.settings.contains(key) && !variant.settings.contains("sites");
        };
        if (!draft.common().sites.empty() && std::ranges::all_of(draft.variants, replacesIt)) {
            GOSSIP_TRY_ASSIGN(draft.plan.scenario, draft.plan.scenario.withSitesFollowing(key));
        }
    }
    return {};
}

}  // namespace

Result<void> readIntoDraft(PlanDraft& draft, const ScenarioResolver& resolver)
{
    GOSSIP_TRY(checkFileHeader(draft.file));
    GOSSIP_TRY(readCommonScenario(draft, resolver));
    GOSSIP_TRY_ASSIGN(draft.plan.searches, readBoolean(draft.file.value("tune", Json(false)), "tune"));
    GOSSIP_TRY(readSeeds(draft));
    GOSSIP_TRY(readListedVariants(draft));
    GOSSIP_TRY(multiplyByProtocols(draft));
    GOSSIP_TRY(multiplyByVariedValues(draft));
    GOSSIP_TRY(multiplyByTroubles(draft));
    GOSSIP_TRY(applyTroubles(draft));
    return dropReplacedValuesOfSites(draft);
}

}  // namespace gossip::compare
