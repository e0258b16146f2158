// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/scenario/fields.h"
#include "tests/support/run_files.h"

#include <nlohmann/json.hpp>

#include <QDir>

#include <algorithm>
#include <random>

namespace gossip::test {

/// Returns values of \p field, as JSON texts, that differ from the one in \p scenario. Some may be invalid there.
inline std::vector<std::string> otherValues(const FieldInfo& field, const Scenario& scenario)
{
    using Json = nlohmann::json;
    const Json current = Json::parse(fieldValue(scenario, field.path));
    std::vector<Json> candidates(field.choices.begin(), field.choices.end());
    if (field.type == FieldInfo::Type::boolean) {
        candidates = {true, false};
    } else if (field.type == FieldInfo::Type::text && !field.isList()) {
        candidates = {"other"};
    } else if (current.is_number() && field.choices.empty()) {
        const double now = current.get<double>();
        for (const double value : {now + 2, now / 4, 0.3, 3.0, 30.0}) {
            const double fitted = std::clamp(value, field.minimum, field.maximum);
            candidates.push_back(field.type == FieldInfo::Type::integer ? Json(std::int64_t(fitted)) : Json(fitted));
        }
    }
    std::vector<std::string> values;
    for (const Json& value : candidates) {
        if (value != current && std::ranges::count(values, value.dump()) == 0) {
            values.push_back(value.dump());
        }
    }
    return values;
}

/// A bundled scenario on the simulated clock, a protocol, and values from the table of keys that it can use.
struct RandomSettings {
    using Json = nlohmann::ordered_json;

    explicit RandomSettings(int seed)
    {
        std::mt19937 random{unsigned(seed)};
        const auto pick = [&random](const auto& all) { return all[random() % std::size_t(all.size())]; };
        const QFileInfo bundled =
            pick(QDir(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios")).entryInfoList({"*.json"}));
        file = documentFrom(contentOf(bundled.filePath().toStdString()).toStdString(), {"clock=simulated"}).json();
        do {
            protocol = pick(protocols()).id;
        } while (!parseScenario(editedFile()));
        for (int tries = 0; tries < 6; ++tries) {
            const Scenario before = scenarioFrom(editedFile());
            const FieldInfo field = pick(editableFields(before));
            const std::vector<std::string> candidates = otherValues(field, before);
            // A comparison sets the first three itself, and changes the last for a larger batch. Paths become absolute.
            if (candidates.empty() || field.type == FieldInfo::Type::text || field.path == "protocol.id" ||
                field.path == "seed" || field.path == "clock" || field.path == "protocol.batch_multiple") {
                continue;
            }
            if (field.path == "network.model_mb") {  // A comparison then replaces the training.
                continue;
            }
            values.push_back(field.path + "=" + pick(candidates));
            const Result<Scenario> after = parseScenario(editedFile());
            if (!after || !std::ranges::all_of(values, [&](auto& each) { return hasEffect(*after, keyOf(each)); })) {
                values.pop_back();
            }
        }
    }

    [[nodiscard]] static std::string keyOf(const std::string& setting) { return setting.substr(0, setting.find('=')); }

    /// Returns the values and, last, the protocol.
    [[nodiscard]] Settings all() const
    {
        Settings settings = values;
        settings.push_back("protocol.id=" + protocol);
        return settings;
    }

    /// Returns the file as a user would edit it by hand to the same effect. It shares no code with ScenarioDocument.
    [[nodiscard]] std::string editedFile() const
    {
        Json json = Json::parse(file);
        if (json["protocol"]["id"] != protocol) {
            const Json probability = json["protocol"]["probability"];
            json["protocol"] = {{"id", protocol}};
            const bool hasProbability =
                std::ranges::count(findProtocol(protocol)->parameters, "probability", &ParameterInfo::key) > 0;
            if (hasProbability && !probability.is_null()) {
                json["protocol"]["probability"] = probability;
            }
        }
        for (const std::string& setting : values) {
            std::string pointer = "/" + keyOf(setting);
            std::ranges::replace(pointer, '.', '/');
            json[Json::json_pointer(pointer)] = Json::parse(setting.substr(pointer.size()));
            if (json.contains("sites") && (pointer.starts_with("/network/") || pointer == "/pc/kind")) {
                for (Json& site : json["sites"]) {
                    site.erase(pointer == "/pc/kind" ? "pc" : pointer.substr(pointer.rfind('/') + 1));
                }
            }
            if (pointer == "/model/id") {
                json["model"].erase("layers");
            }
            if (json.contains("protocol_overrides") && json["protocol_overrides"].contains(protocol) &&
                (pointer.starts_with("/protocol/") || pointer.starts_with("/training/"))) {
                json["protocol_overrides"][protocol].erase(pointer.substr(pointer.rfind('/') + 1));
            }
        }
        return json.dump();
    }

    std::string file;
    std::string protocol = "gosgd";
    Settings values;
};

}  // namespace gossip::test
