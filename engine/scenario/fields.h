// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <string>
#include <string_view>
#include <vector>

/// Access to the simple keys of a scenario by their path, for forms and help pages.
namespace gossip {

/// The description of one scenario key, for forms and help pages.
struct FieldInfo {
    enum class Type { integer, number, boolean, choice, text };
    /// How a form lets the user enter the value. A list holds texts if `type` is `text`, and groups are named lists of
    /// indices.
    enum class Entry { plain, filePath, list, groups };
    /// When a report lists the key. It never lists one that it shows elsewhere or that does not affect the results.
    enum class Reported { ifChanged, always, never };
    std::string path;  ///< For example "training.batch".
    Type type = Type::number;
    double minimum = 0.0;
    double maximum = 0.0;
    std::string unit;                  ///< For example "ms" or "Mbit/s". May be empty.
    std::vector<std::string> choices;  ///< The allowed values of a choice key, as they are spelled in JSON.
    std::string label;                 ///< Translatable (GOSSIP_TEXT).
    std::string help;                  ///< One or two translatable sentences (GOSSIP_TEXT).
    Entry entry = Entry::plain;
    bool isPercent = false;  ///< The values are fractions that are shown and entered as percentages.
    Reported reported = Reported::ifChanged;

    [[nodiscard]] bool isList() const { return entry == Entry::list || entry == Entry::groups; }
    bool operator==(const FieldInfo&) const = default;
};

/// Returns all scalar keys of a scenario in document order. Protocol parameters are described in ProtocolInfo instead.
const std::vector<FieldInfo>& scenarioFields();

/// Returns what a form can offer for the valid \p scenario, in document order: the scalar keys, the lists that fit on a
/// line, and the parameters of its protocol and topology. Ranges are narrowed by the other keys. Some keys may have no
/// effect; see hasEffect().
std::vector<FieldInfo> editableFields(const Scenario& scenario);

/// Returns the value of a key as JSON text, such as `0.1`, `"iid"` or `true`.
/// For a key that is unknown or left out of documents, it is the empty JSON string `""`.
std::string fieldValue(const Scenario& scenario, std::string_view path);

}  // namespace gossip
