// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/effective_settings.h"

#include "engine/core/json/value_format.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/keys/keys.h"
#include "engine/scenario/parser.h"

#include <algorithm>

namespace gossip {

namespace {

using scenario::Key;

/// Returns the keys of \p scenario, with the parameters of its protocol and topology, that are not at their defaults.
std::vector<const Key*> changedKeys(const Scenario& scenario)
{
    Scenario defaults;
    defaults.protocol.id = scenario.protocol.id;
    std::vector<const Key*> changed;
    for (const scenario::Keys* table : {&scenario::keys(), &scenario::parameterKeys()}) {
        for (const Key& key : *table) {
            const std::string& path = key.info.path;
            const bool isSection = path == "protocol" || path == "topology";
            if (isSection || &key != scenario::findKey(path, scenario)) {
                continue;  // The second case is a parameter of another protocol or topology.
            }
            // The keys in `nodes` write their defaults only on the distributed clock.
            defaults.clock = path.starts_with("nodes.") ? Clock::distributed : Clock::live;
            const Json value = key.write(scenario);
            if (value != omitted() && value != key.write(defaults)) {
                changed.push_back(&key);
            }
        }
    }
    return changed;
}

/// Returns the reason why \p intervention cannot change a run of \p scenario, or null if it can.
const char* whyInterventionIsUnused(const Intervention& intervention, const Scenario& scenario)
{
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    const InterventionTarget target = interventionKindInfo(intervention.kind).target;
    if (scenario.stop.seconds > 0.0 && intervention.atS > scenario.stop.seconds) {
        return GOSSIP_TEXT("The run ends before this fault begins.");
    }
    if (target == InterventionTarget::protocol && !initialExchangeProbability(scenario.protocol)) {
        return GOSSIP_TEXT("This protocol has no gossip probability.");
    }
    const bool flipsLabels =
        intervention.kind == InterventionKind::corrupt && intervention.mode == CorruptMode::labelFlip;
    if (flipsLabels && scenario.workload != Workload::training) {
        return GOSSIP_TEXT("Nothing is trained in this workload.");
    }
    const bool actsOnMessages =
        !flipsLabels && !intervention.pc &&
        (target != InterventionTarget::workers || intervention.kind == InterventionKind::corrupt);
    if (actsOnMessages && !protocol.exchanges) {
        return GOSSIP_TEXT("This protocol sends no messages.");
    }
    Scenario running = scenario;
    adaptToProtocol(running);
    if (!ActiveInterventions(running, protocol.hasServer).restrictedToExistingReplicas(intervention)) {
        return isCentralized(scenario.protocol) ? GOSSIP_TEXT("Centralized training has one worker with all the data.")
                                                : GOSSIP_TEXT("This protocol has no server.");
    }
    return nullptr;
}

/// Returns the reason of \p unmet with the labels that forms show, in place of the spelling in a file.
LocalizedText reasonWithLabels(const scenario::Requirement& unmet, const Scenario& scenario)
{
    if (unmet.key.empty()) {
        return unmet.reason;
    }
    LocalizedText values = valueLabel(unmet.key, unmet.values.front());
    for (std::size_t i = 1; i < unmet.values.size(); ++i) {
        values = {GOSSIP_TEXT("%1 or %2"), {values, valueLabel(unmet.key, unmet.values[i])}};
    }
    return {GOSSIP_TEXT("It applies only if “%1” is %2."), {settingLabel(scenario.protocol.id, unmet.key), values}};
}

}  // namespace

bool hasEffect(const Scenario& scenario, std::string_view path)
{
    const Key* key = scenario::findKey(path, scenario);
    if (key == nullptr) {
        return !path.starts_with("protocol.");
    }
    return key->unmetIn(scenario) == nullptr;
}

std::optional<LocalizedText> whyNoEffect(const Scenario& scenario, std::string_view path)
{
    const Key* key = scenario::findKey(path, scenario);
    if (key == nullptr && path.starts_with("protocol.")) {
        return LocalizedText{GOSSIP_TEXT("This protocol has no such parameter."), {}};
    }
    if (key == nullptr) {
        return std::nullopt;
    }
    if (const scenario::Requirement* unmet = key->unmetIn(scenario)) {
        return reasonWithLabels(*unmet, scenario);
    }
    return std::nullopt;
}

LocalizedText UnusedSetting::text() const
{
    return {GOSSIP_TEXT("%1 has no effect. %2"), {path, reason}};
}

std::vector<UnusedSetting> unusedSettings(const Scenario& scenario)
{
    std::vector<UnusedSetting> unused;
    for (const Key* key : changedKeys(scenario)) {
        if (const scenario::Requirement* unmet = key->unmetIn(scenario)) {
            unused.push_back({.path = key->info.path, .reason = unmet->reason, .isKept = key->isKeptIn(scenario)});
        }
    }
    for (std::size_t i = 0; i < scenario.interventions.size(); ++i) {
        if (const char* reason = whyInterventionIsUnused(scenario.interventions[i], scenario)) {
            unused.push_back({.path = pathTo("faults", i), .reason = {reason, {}}, .isKept = true});
        }
    }
    return unused;
}

Scenario withoutUnusedInterventions(const Scenario& scenario)
{
    Scenario trimmed = scenario;
    std::erase_if(trimmed.interventions, [&](const Intervention& intervention) {
        return whyInterventionIsUnused(intervention, scenario) != nullptr;
    });
    return trimmed;
}

std::vector<std::string> changedKeysWithin(const Scenario& scenario, const std::vector<std::string>& paths)
{
    std::vector<std::string> found;
    for (const Key* key : changedKeys(scenario)) {
        if (std::ranges::any_of(paths, [key](const auto& each) { return isWithin(key->info.path, each); })) {
            found.push_back(key->info.path);
        }
    }
    return found;
}

std::string toEffectiveJson(const Scenario& scenario)
{
    const Scenario defaults;
    Json document = scenario::documentOf(scenario, [&](const Key& key) {
        // This predicate says whether a key is written. A value that is left to the protocol is not, because it would
        // be read back as the user's choice.
        if (scenario::isLeftToProtocol(key, scenario)) {
            return false;
        }
        const bool isSet = key.write(scenario) != key.write(defaults);
        const bool isUsed = key.unmetIn(scenario) == nullptr;
        if (!isUsed) {
            return isSet && key.isKeptIn(scenario);
        }
        // Whether an import key matters depends on the files, so it is written only if it was set.
        return isSet || !key.info.path.starts_with("dataset.import.");
    });
    for (const ParameterInfo& info : findProtocol(scenario.protocol.id)->parameters) {
        if (!hasEffect(scenario, "protocol." + info.key)) {
            document["protocol"].erase(info.key);
        }
    }
    return document.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::vector<EffectiveSettings> effectiveSettings(const Scenario& common, std::vector<Scenario> variants)
{
    for (Scenario& variant : variants) {
        adaptToProtocol(variant);
    }
    std::vector<std::string> differing;
    for (const FieldInfo& field : scenarioFields()) {
        // The default delivery follows from the protocol, so it is not a choice.
        if (field.path == "seed" || field.path == "network.delivery" || field.path.starts_with("protocol.")) {
            continue;
        }
        const std::string shared = fieldValue(common, field.path);
        if (std::ranges::any_of(variants,
                                [&](const Scenario& variant) { return fieldValue(variant, field.path) != shared; })) {
            differing.push_back(field.path);
        }
    }
    std::vector<EffectiveSettings> all;
    for (const Scenario& variant : variants) {
        std::vector<std::string> keys = differing;
        const std::vector<std::string> parameters = activeParameterKeys(variant.protocol);
        keys.insert(keys.end(), parameters.begin(), parameters.end());
        // The timeout is not among the parameters, and is listed only if it differs from the protocol's default.
        const ProtocolSpec withDefaultTimeout{variant.protocol.id, {}, variant.protocol.parameters};
        if (effectiveTimeout(variant.protocol) != effectiveTimeout(withDefaultTimeout)) {
            keys.emplace_back("protocol.timeout_s");
        }
        EffectiveSettings& settings = all.emplace_back();
        for (const std::string& key : keys) {
            settings.push_back({key, fieldValue(variant, key)});
        }
    }
    return all;
}

std::vector<std::string> activeParameterKeys(const ProtocolSpec& spec)
{
    std::vector<std::string> keys;
    const ProtocolInfo* protocol = findProtocol(spec.id);
    if (protocol == nullptr) {
        return keys;
    }
    Scenario scenario;
    scenario.protocol = spec;
    for (const ParameterInfo& info : protocol->parameters) {
        const auto set = spec.parameters.find(info.key);
        if (set == spec.parameters.end()) {
            continue;
        }
        // A default of 0 stands for "off" or "automatic", and would be misread as a value.
        const bool isUnset = set->second == info.defaultValue && (!info.choices.empty() || info.defaultValue == 0.0);
        if (!isUnset && hasEffect(scenario, "protocol." + info.key)) {
            keys.push_back("protocol." + info.key);
        }
    }
    return keys;
}

std::string toPortableJson(Scenario scenario, const std::string& folder)
{
    for (const auto& [key, path] : pathsOf(scenario)) {
        *path = portablePath(*path, folder);
    }
    return toEffectiveJson(scenario);
}

}  // namespace gossip
