// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/migrations.h"

#include "engine/core/json/json_document.h"
#include "engine/core/spec/import_spec.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace gossip {

namespace {

/// Returns true if the program wrote this document of version 1. It spelled out defaults that a user has no reason to
/// write.
bool isStored(const Json& document)
{
    return findValue(document, "dataset.label_noise") != nullptr && findValue(document, "recording.every_s") != nullptr;
}

/// For a user's data, it also spelled out a default for tables and one for images.
bool isStoredForUserData(const Json& document)
{
    constexpr std::array kSpelledOut{"dataset.split.keep_similar_together", "dataset.split.time_order"};
    const Json* path = findValue(document, "dataset.path");
    return path != nullptr && *path != "" && isStored(document) &&
           std::ranges::all_of(kSpelledOut, [&](const char* key) { return findValue(document, key) != nullptr; });
}

/// The pattern depends on the data, so the document can only name the rule. The key `dataset.split.fold` came with
/// version 4.0, which always wrote it.
void keepPartRuleOfVersion1(Json& document)
{
    constexpr const char* kKey = "dataset.import.part_pattern";
    const Json* import = findValue(document, "dataset.import");
    const Json* pattern = findValue(document, kKey);
    const bool isOpen = (import == nullptr || import->is_object()) && (pattern == nullptr || *pattern == "");
    if (!isStoredForUserData(document)) {
        return;
    }
    if (pattern != nullptr && !isOpen) {
        setValueAtPath(document, "dataset.import.folds_by_site", true);
    } else if (isOpen) {
        const bool isOf40 = findValue(document, "dataset.split.fold") != nullptr;
        setValueAtPath(document, kKey, isOf40 ? kPartRuleOf40 : kPartRuleOf31);
    }
}

}  // namespace

bool hasEarlierPartRule(const DatasetSpec& dataset)
{
    return dataset.import->partPattern == kPartRuleOf31 || dataset.import->partPattern == kPartRuleOf40;
}

void dropEarlierPartRule(DatasetSpec& dataset)
{
    dataset.import->hasFoldsBySite = false;
    if (hasEarlierPartRule(dataset)) {
        dataset.import->partPattern.clear();
    }
}

Result<void> scenario::migrate(Json& document)
{
    const Json version = document.value("schema_version", Json(kSchemaVersion));
    if (version.is_number_integer() && version > kSchemaVersion) {
        return error(GOSSIP_TEXT("A newer version of Gossip Lab wrote this scenario (schema_version %1). Update Gossip "
                                 "Lab to open it."),
                     {version.dump()});
    }
    // Up to version 5.0, update gossip had this setting for a repair that it no longer needs.
    eraseValue(document, "protocol.push_period");
    eraseValue(document, "protocol_overrides.update-gossip.push_period");
    if (version == 1) {
        keepPartRuleOfVersion1(document);
        if (isStored(document) && findValue(document, "model.backbone") != nullptr) {
            setValueAtPath(document, "model.backbone_precision", "float32");
        }
        document["schema_version"] = kSchemaVersion;
    }
    return {};
}

}  // namespace gossip
