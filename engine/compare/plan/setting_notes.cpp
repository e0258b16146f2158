// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/plan/setting_notes.h"

#include "engine/core/json/value_format.h"
#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/keys/keys.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace gossip::compare {

namespace {

constexpr const char* kReplacedTuning = "replaced_tuning";
constexpr const char* kUnusedByProtocol = "unused";
constexpr const char* kUnusedByVariant = "partly_unused";

/// The variants in which a setting has one value.
struct ValueGroup {
    std::string json;
    std::vector<LocalizedText> names;
};

void addToValueGroup(std::vector<ValueGroup>& groups, const std::string& json, const LocalizedText& name)
{
    auto group = std::ranges::find(groups, json, &ValueGroup::json);
    if (group == groups.end()) {
        group = groups.insert(group, {json, {}});
    }
    if (std::ranges::count(group->names, name.str(), &LocalizedText::str) == 0) {
        group->names.push_back(name);
    }
}

/// Returns true if \p intervention gives \p key a new value, for all the workers to which the key applies.
bool setsKey(const Intervention& intervention, const std::string& key)
{
    const std::optional<scenario::SiteKey> ofSite = scenario::findSiteKey(key);
    const std::string site = ofSite ? ofSite->site : std::string();
    if (!isSetting(intervention) || !intervention.workers.empty() || intervention.site != site) {
        return false;
    }
    std::map<std::string, bool> isSet{{scenario::kProbabilityKey, intervention.kind == InterventionKind::probability},
                                      {"pc.kind", intervention.pc.has_value()}};
    for (const LinkField& field : linkFields()) {
        isSet[field.keyOfAllSites()] = (intervention.*field.change).has_value();
    }
    const auto found = isSet.find(ofSite ? ofSite->general->info.path : key);
    return found != isSet.end() && found->second;
}

/// Returns the protocols of those \p variants on which the setting \p path has an effect.
/// \param unusedPaths  For each variant, the settings that it has but cannot use.
std::set<std::string> protocolsUsing(const std::string& path, const std::vector<Scenario>& variants,
                                     const std::vector<std::set<std::string>>& unusedPaths)
{
    std::set<std::string> users;
    for (std::size_t i = 0; i < variants.size(); ++i) {
        if (!unusedPaths[i].contains(path) && hasEffect(variants[i], path)) {
            users.insert(variants[i].protocol.id);
        }
    }
    return users;
}

}  // namespace

std::vector<LocalizedText> differenceNotes(const std::vector<NamedScenario>& variants,
                                           const std::vector<std::string>& keys)
{
    std::vector<LocalizedText> notes;
    for (const std::string& key : keys) {
        // Two protocols may use one key for different things, which their labels tell apart.
        std::map<std::string, std::vector<ValueGroup>> groupsByLabel;
        for (const auto& [name, own] : variants) {
            if (scenario::findKey(key, own) != nullptr && hasEffect(own, key)) {
                addToValueGroup(groupsByLabel[settingLabel(own.protocol.id, key).text], fieldValue(own, key), name);
            }
        }
        for (const auto& [label, groups] : groupsByLabel) {
            std::vector<LocalizedText> parts;
            for (const ValueGroup& group : groups) {
                parts.push_back({GOSSIP_TEXT("%1 for %2"),
                                 {valueLabel(key, group.json), joinedTexts(GOSSIP_TEXT("%1, %2"), group.names)}});
            }
            if (parts.size() > 1) {
                notes.push_back(
                    {GOSSIP_TEXT("%1: %2."), {translatable(label), joinedTexts(GOSSIP_TEXT("%1; %2"), parts)}});
            }
        }
    }
    return notes;
}

std::vector<LocalizedText> protocolDifferenceNotes(const std::vector<Scenario>& variants,
                                                   const std::vector<std::string>& shownElsewhere)
{
    std::vector<NamedScenario> named;
    std::vector<std::string> keys;
    for (const Scenario& variant : variants) {
        named.push_back({{findProtocol(variant.protocol.id)->label, {}}, variant});
        for (const scenario::Key* key : scenario::overridableKeys(variant.protocol.id)) {
            const std::string& path = key->info.path;
            const bool isListed = std::ranges::count(keys, path) > 0 || std::ranges::count(shownElsewhere, path) > 0;
            // A rule is told apart by its name, and a default timeout follows from the protocol, so neither is listed.
            const bool isChoice = key->info.type != FieldInfo::Type::text && !scenario::isLeftToProtocol(*key, variant);
            if (!isListed && isChoice) {
                keys.push_back(path);
            }
        }
    }
    return differenceNotes(named, keys);
}

std::vector<LocalizedText> replacedByFaultNotes(const Scenario& scenario, const std::vector<std::string>& variedKeys)
{
    std::vector<LocalizedText> notes;
    for (const std::string& key : variedKeys) {
        std::optional<double> firstS;
        for (const Intervention& intervention : scenario.interventions) {
            if (setsKey(intervention, key)) {
                firstS = std::min(intervention.atS, firstS.value_or(intervention.atS));
            }
        }
        if (firstS) {
            notes.push_back({GOSSIP_TEXT("%1: from %2 s on, a scheduled change gives all variants the same value."),
                             {keyLabel(key), formatSeconds(*firstS)}});
        }
    }
    return notes;
}

void SettingNotes::addUnused(const std::string& protocol, const std::string& key)
{
    m_keys[kUnusedByProtocol][protocol].insert(key);
}

std::vector<UnusedSetting> SettingNotes::findUnused(const std::vector<Scenario>& variants)
{
    std::vector<UnusedSetting> found;
    std::vector<std::set<std::string>> unusedPaths(variants.size());
    for (std::size_t i = 0; i < variants.size(); ++i) {
        for (const UnusedSetting& unused : unusedSettings(variants[i])) {
            unusedPaths[i].insert(unused.path);
            if (std::ranges::count(found, unused.path, &UnusedSetting::path) == 0) {
                found.push_back(unused);
            }
        }
    }
    std::vector<UnusedSetting> unusedByAll;
    for (const UnusedSetting& unused : found) {
        const std::set<std::string> users = protocolsUsing(unused.path, variants, unusedPaths);
        if (users.empty()) {  // It sets no variant apart, and is refused if the user gave it for this comparison.
            unusedByAll.push_back(unused);
            continue;
        }
        for (std::size_t i = 0; i < variants.size(); ++i) {
            if (!unusedPaths[i].contains(unused.path)) {
                continue;
            }
            const std::string& id = variants[i].protocol.id;
            const char* kind = users.contains(id) ? kUnusedByVariant : kUnusedByProtocol;
            m_keys[kind][id].insert(unused.path);
        }
    }
    return unusedByAll;
}

void SettingNotes::findReplacedTuning(const ScenarioDocument& original, const std::vector<Scenario>& variants)
{
    for (const Scenario& variant : variants) {
        const Result<ScenarioDocument> tuned = original.with({"protocol.id=" + variant.protocol.id});
        if (!tuned) {
            continue;
        }
        for (const std::string& key : tuned->tunedKeys()) {
            if (fieldValue(variant, key) != fieldValue(tuned->scenario(), key)) {
                m_keys[kReplacedTuning][variant.protocol.id].insert(key);
            }
        }
    }
}

Result<void> SettingNotes::read(const Json& json, const std::string& path)
{
    using namespace scenario;
    constexpr std::size_t kMaxNameLength = 200;
    GOSSIP_TRY(requireObject(json, path, {kReplacedTuning, kUnusedByProtocol, kUnusedByVariant, kUnusableFiles}));
    const auto format = mapOf<std::map<std::string, std::vector<std::string>>>(
        listOf(textOf(1, kMaxNameLength), kMaxKeys), kMaxNameLength);
    for (const auto& [kind, value] : json.items()) {
        GOSSIP_TRY_ASSIGN(const auto byProtocol, format.read(value, pathTo(path, kind)));
        for (const auto& [id, keys] : byProtocol) {
            m_keys[kind][id].insert(keys.begin(), keys.end());
        }
    }
    return {};
}

std::vector<std::string> SettingNotes::keysOf(const std::string& kind, const std::string& protocol) const
{
    if (!m_keys.contains(kind) || !m_keys.at(kind).contains(protocol)) {
        return {};
    }
    const std::set<std::string>& keys = m_keys.at(kind).at(protocol);
    return {keys.begin(), keys.end()};
}

std::vector<LocalizedText> SettingNotes::sentences(const std::vector<std::string>& protocols,
                                                   const std::string& sweptKey) const
{
    std::vector<LocalizedText> all;
    for (const auto& [kind, text] :
         {std::pair(kReplacedTuning, GOSSIP_TEXT("%1 does not run with its tuned values of: %2.")),
          std::pair(kUnusedByProtocol, kUnusedSettingsNote),
          std::pair(kUnusedByVariant, GOSSIP_TEXT("Some variants of %1 do not use: %2."))}) {
        for (const std::string& id : protocols) {
            std::vector<std::string> keys = keysOf(kind, id);
            if (std::string_view(kind) == kUnusedByProtocol) {
                std::erase(keys, sweptKey);
            }
            if (!keys.empty()) {
                all.push_back({text, {translatable(findProtocol(id)->label), settingLabels(id, keys)}});
            }
        }
    }
    if (const auto unusable = m_keys.find(kUnusableFiles); unusable != m_keys.end()) {
        for (const auto& [protocol, files] : unusable->second) {
            for (const std::string& file : files) {
                all.push_back({GOSSIP_TEXT("%1 is left out, because it cannot be read as a rule."), {file}});
            }
        }
    }
    return all;
}

}  // namespace gossip::compare
