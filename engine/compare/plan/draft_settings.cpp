// SPDX-License-Identifier: GPL-3.0-or-later
// The second step of planning: decides which of the given values reach which variant.
#include "engine/compare/plan/plan_draft.h"
#include "engine/compare/plan/planning.h"
#include "engine/core/spec/data_path.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/keys/keys.h"

#include <algorithm>
#include <set>
#include <utility>

namespace gossip::compare {

namespace {

bool isOverrideKey(const std::string& key)
{
    return key.starts_with(std::string(scenario::kOverridesKey) + ".");
}

/// Returns true if \p key, which may be meant for one protocol, can change a run of \p scenario.
bool canUseKey(const Scenario& scenario, const std::string& key)
{
    for (const scenario::Key* own : scenario::overridableKeys(scenario.protocol.id)) {
        if (key == scenario::overridePath(scenario.protocol.id, *own)) {
            return hasEffect(scenario, own->info.path);
        }
    }
    return !isOverrideKey(key) && hasEffect(scenario, key);
}

/// Gives every variant its protocol, and lists the distinct protocols in the plan.
Result<void> assignProtocols(PlanDraft& draft)
{
    for (VariantDraft& variant : draft.variants) {
        const Json id = variant.settings.value("protocol.id", Json(draft.common().protocol.id));
        GOSSIP_TRY_ASSIGN(variant.protocol, readProtocolId(id, "protocol.id"));
        if (!draft.plan.hasProtocol(variant.protocol)) {
            draft.plan.protocols.push_back(variant.protocol);
        }
    }
    return {};
}

/// Rewrites the values of \p variant so that its protocol comes first, the parameters of the other compared protocols
/// are gone, and paths are absolute.
Result<void> normalizeVariantSettings(PlanDraft& draft, VariantDraft& variant)
{
    Json kept{{"protocol.id", variant.protocol}};
    for (const auto& item : variant.settings.items()) {
        const std::string key = keyOfSetting(item.key());
        const bool isSetByPlan = key == "seed" || (key == kLearningRateKey && draft.plan.searches);
        if (isSetByPlan) {
            return setInTwoWays(key);
        }
        // settingsOf() writes "key=value", so anything after a "=" in the key would be read as a part of the value.
        if (item.key().find('=') != std::string::npos) {
            return unknownKey(item.key(), item.key(), {key});
        }
        // A parameter that no protocol has stays, so that it is refused later.
        const auto hasKey = [&key](const std::string& protocol) { return isProtocolKey(protocol, key); };
        const bool isOnlyForOthers = !hasKey(variant.protocol) && std::ranges::any_of(draft.plan.protocols, hasKey);
        if (isOnlyForOthers) {
            draft.notes.addUnused(variant.protocol, key);
        } else {
            kept[key] = item.value();
        }
    }
    for (const scenario::Key* key : scenario::overridableKeys(variant.protocol)) {
        if (kept.contains(key->info.path) && kept.contains(scenario::overridePath(variant.protocol, *key))) {
            return setInTwoWays(key->info.path);
        }
    }
    scenario::changePaths(kept, absolutePath, draft.folder);
    variant.settings = std::move(kept);
    return {};
}

/// Turns \p setting, which sets a parameter or the timeout, into an override for each compared protocol that has it.
Result<void> setForEachProtocol(PlanDraft& draft, const std::string& setting)
{
    const std::string key = keyOfSetting(setting);
    Settings overrides;
    for (const std::string& protocol : draft.plan.protocols) {
        if (!isProtocolKey(protocol, key)) {
            draft.notes.addUnused(protocol, key);
            continue;
        }
        const std::string path = scenario::overridePath(protocol, *scenario::findKey(key, protocol));
        overrides.push_back(path + setting.substr(key.size()));
        // A value that is set for this protocol alone takes precedence, so it is applied again afterward.
        for (const std::string& other : draft.commonSettings) {
            if (keyOfSetting(other) == path) {
                overrides.push_back(other);
            }
        }
    }
    if (overrides.empty()) {
        // No compared protocol has the key. Setting it for one of them fails with the message that explains this.
        return draft.plan.scenario.with({"protocol.id=" + draft.plan.protocols.front(), setting}).error();
    }
    return draft.changeCommon(overrides);
}

/// Gives each compared protocol the gossip probability that it inherits as its own. In a stored plan, a protocol
/// without one therefore has its default, whichever version of the program made its runs.
Result<void> settleProbabilities(PlanDraft& draft)
{
    const Json document = Json::parse(draft.plan.scenario.json());
    const Json* inherited = findValue(document, scenario::kProbabilityKey);
    Settings overrides;
    for (const std::string& protocol : draft.plan.protocols) {
        const scenario::Key* key = scenario::findKey(scenario::kProbabilityKey, protocol);
        if (inherited == nullptr || key == nullptr || protocol == draft.common().protocol.id) {
            continue;
        }
        const std::string path = scenario::overridePath(protocol, *key);
        const Json byDefault = key->write(Scenario());
        if (findValue(document, path) == nullptr && *inherited != byDefault) {
            const Json& probability = draft.isStoredPlan() ? byDefault : *inherited;
            overrides.push_back(path + "=" + probability.dump());
        }
    }
    return draft.changeCommon(overrides);
}

/// Returns the keys that any of \p variants sets, apart from the protocol.
std::set<std::string> keysSetByVariants(const std::vector<VariantDraft>& variants)
{
    std::set<std::string> keys;
    for (const VariantDraft& variant : variants) {
        for (const auto& item : variant.settings.items()) {
            keys.insert(item.key());
        }
    }
    keys.erase("protocol.id");
    return keys;
}

/// Refuses a value in the list `set` that every variant replaces.
Result<void> refuseReplacedSettings(const PlanDraft& draft, const std::set<std::string>& variedKeys)
{
    if (draft.setsForAllVariants("protocol.id") && !draft.plan.hasProtocol(draft.common().protocol.id)) {
        return setInTwoWays("protocol.id");
    }
    for (const std::string& setting : draft.commonSettings) {
        const std::string key = keyOfSetting(setting);
        const auto replacesIt = [&key](const VariantDraft& variant) { return variant.settings.contains(key); };
        if (variedKeys.contains(key) && std::ranges::all_of(draft.variants, replacesIt)) {
            return setInTwoWays(key);
        }
    }
    return {};
}

/// Removes \p key from the variants that cannot use it and need not keep it, so that they do not run once for each of
/// its values. Fails if it is an override that no variant can use.
/// \param scenarios  One per variant of \p draft.
Result<void> dropWhereUnused(PlanDraft& draft, const std::vector<Scenario>& scenarios, const std::string& key)
{
    const auto usesKey = [&key](const Scenario& variant) { return canUseKey(variant, key); };
    if (isOverrideKey(key) && std::ranges::none_of(scenarios, usesKey)) {
        return Error{UnusedSetting{key, {GOSSIP_TEXT("None of the compared protocols uses it."), {}}}.text()};
    }
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        const scenario::Key* row = scenario::findKey(key, scenarios[i]);
        const bool isKept = row != nullptr && row->isKeptIn(scenarios[i]);
        if (!usesKey(scenarios[i]) && !isKept) {
            draft.variants[i].settings.erase(key);
        }
    }
    return {};
}

/// Refuses the values that no variant can use, and notes those that only some can.
Result<void> checkEffects(PlanDraft& draft)
{
    std::vector<Scenario> scenarios;
    for (const VariantDraft& variant : draft.variants) {
        GOSSIP_TRY_ASSIGN(Scenario own, variantScenario(draft.plan.scenario, variant.settings));
        scenarios.push_back(std::move(own));
    }
    const std::set<std::string> variedKeys = keysSetByVariants(draft.variants);
    GOSSIP_TRY(refuseReplacedSettings(draft, variedKeys));
    const std::vector<UnusedSetting> unusedByAll = draft.notes.findUnused(scenarios);
    if (draft.original && !draft.plan.searches) {  // A search tunes each protocol anew.
        draft.notes.findReplacedTuning(*draft.original, scenarios);
    }
    // The variants of a stored plan are settled. Refusing or dropping a value now would part the plan from its runs.
    if (draft.isUnchangedStoredPlan()) {
        return {};
    }

    Settings chosen = draft.commonSettings;
    chosen.insert(chosen.end(), variedKeys.begin(), variedKeys.end());
    // The document of a request has been edited and may hold values that have lost their effect, but a file may not.
    const std::string checkedFile = draft.isFromRequest ? "{}" : draft.givenScenario;
    GOSSIP_TRY(refuseUnusedChoices(unusedByAll, checkedFile, chosen));
    for (const std::string& key : variedKeys) {
        GOSSIP_TRY(dropWhereUnused(draft, scenarios, key));
    }
    return {};
}

}  // namespace

Result<void> settleSettings(PlanDraft& draft)
{
    GOSSIP_TRY(assignProtocols(draft));
    for (VariantDraft& variant : draft.variants) {
        GOSSIP_TRY(normalizeVariantSettings(draft, variant));
    }
    for (const std::string& setting : draft.commonSettings) {
        if (isProtocolKey("", keyOfSetting(setting))) {
            GOSSIP_TRY(setForEachProtocol(draft, setting));
        }
    }
    GOSSIP_TRY(settleProbabilities(draft));
    return checkEffects(draft);
}

}  // namespace gossip::compare
