// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/folders/bursts.h"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace gossip::datasets {

/// The fields that name the part, where some images are named in another way than the others.
struct PartRule {
    FieldNumbers usual = {};
    std::map<std::string, FieldNumbers> exceptions = {};  ///< By schemeOf().
    std::optional<BurstRule> bursts = {};                 ///< For the images that the fields leave alone.
};

/// Returns what the images that are named in one way have in common. That is their site or, without sites, the length
/// of their names, such as "3 fields".
std::string schemeOf(const Sample& sample);

/// Returns the value of `dataset.import.part_pattern` for \p rule, such as "field1", "field1, Nagoya/field2",
/// "gap9" or "field1, gap9". No file name has a slash, so that this is not mistaken for a regular expression.
std::string patternOfRule(const PartRule& rule);

/// Reverses patternOfRule(). Returns nullopt for any other text, and for kNone alone.
std::optional<PartRule> ruleOfPattern(std::string_view pattern);

const FieldNumbers& fieldsFor(const Sample& sample, const PartRule& rule);

/// Sets each Sample::part, and says so in \p names. NameFields::part is set only if the rule has no exceptions.
void applyPartRule(const PartRule& rule, std::span<Sample> samples, NameFields& names);

}  // namespace gossip::datasets
