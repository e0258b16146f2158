// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/key_labels.h"

#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/keys/keys.h"

namespace gossip {

namespace {

constexpr std::string_view kOverridesPrefix = "protocol_overrides.";
constexpr std::size_t kMaxValueLabelLength = 100;

/// Returns "easgd" for "protocol_overrides.easgd.tau", or an empty string if \p path is not a per-protocol override.
std::string overriddenProtocolId(const std::string& path)
{
    const std::size_t end = path.rfind('.');
    if (!path.starts_with(kOverridesPrefix) || end <= kOverridesPrefix.size()) {
        return {};
    }
    return path.substr(kOverridesPrefix.size(), end - kOverridesPrefix.size());
}

/// Returns the row that describes \p path, or null.
const scenario::Key* describingKey(const std::string& path)
{
    if (const std::optional<scenario::SiteKey> ofSite = scenario::findSiteKey(path)) {
        return ofSite->general;
    }
    const std::string protocol = overriddenProtocolId(path);
    for (const scenario::Key* key : scenario::overridableKeys(protocol)) {
        if (path == scenario::overridePath(protocol, *key)) {
            return key;
        }
    }
    return scenario::findKey(path, "");
}

std::optional<std::string> findValueLabel(const std::string& path, const std::string& value)
{
    const scenario::Key* key = describingKey(path);
    if (key == nullptr || !key->labelOf) {
        return std::nullopt;
    }
    return key->labelOf(value);
}

}  // namespace

FieldInfo describeKey(const std::string& path)
{
    const scenario::Key* key = describingKey(path);
    if (key != nullptr && !key->info.label.empty()) {
        return key->info;
    }
    FieldInfo field;
    field.path = path;
    field.label = path;
    return field;
}

LocalizedText keyLabel(const std::string& path)
{
    const std::string label = describeKey(path).label;
    if (const std::optional<scenario::SiteKey> ofSite = scenario::findSiteKey(path)) {
        return {GOSSIP_TEXT("%1: %2"), {ofSite->site, translatable(label)}};
    }
    const ProtocolInfo* owner = findProtocol(overriddenProtocolId(path));
    if (owner == nullptr) {
        return {label, {}};
    }
    return {GOSSIP_TEXT("%1: %2"), {translatable(owner->label), translatable(label)}};
}

LocalizedText settingLabel(const std::string& protocol, const std::string& path)
{
    const scenario::Key* key = scenario::findKey(path, protocol);
    const bool isParameter = key != nullptr && !key->owner.empty();
    if (isParameter) {
        return {key->info.label, {}};
    }
    return keyLabel(path);
}

LocalizedText settingLabels(const std::string& protocol, const std::vector<std::string>& paths)
{
    LocalizedText all = settingLabel(protocol, paths.front());
    for (std::size_t i = 1; i < paths.size(); ++i) {
        all = {GOSSIP_TEXT("%1, %2"), {all, settingLabel(protocol, paths[i])}};
    }
    return all;
}

std::string choiceLabel(std::string_view path, const std::string& choice)
{
    return findValueLabel(std::string(path), choice).value_or(choice);
}

LocalizedText valueLabel(const std::string& path, const std::string& json)
{
    const FieldInfo key = describeKey(path);
    const Result<Json> value = parseStrictJson(json);
    if (value && value->is_number() && key.isPercent) {
        return {"%1", {formatSignificant(100.0 * value->get<double>(), 4) + " %"}};
    }
    const bool isWord = value && value->is_string();
    const std::string spelling = isWord ? value->get<std::string>() : json;
    if (const std::optional<std::string> label = findValueLabel(path, spelling)) {
        return {"%1", {translatable(truncateForDisplay(*label, kMaxValueLabelLength))}};
    }
    const std::string text = truncateForDisplay(spelling, kMaxValueLabelLength);
    if (isWord || key.unit.empty()) {
        return {"%1", {text}};
    }
    return {"%1 %2", {text, translatable(key.unit)}};
}

}  // namespace gossip
