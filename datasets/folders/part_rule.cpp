// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/part_rule.h"

#include "datasets/folders/name_fields.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/class_names.h"

#include <algorithm>

namespace gossip::datasets {
namespace {

constexpr std::string_view kComma = ", ";

std::string lengthOfName(const Sample& sample)
{
    return std::to_string(fieldsOfName(sample).size() - 1) + " fields";
}

}  // namespace

std::string schemeOf(const Sample& sample)
{
    return sample.site.empty() ? lengthOfName(sample) : sample.site;
}

std::string patternOfRule(const PartRule& rule)
{
    std::string pattern = partPatternOf(rule.usual);
    for (const auto& [scheme, fields] : rule.exceptions) {
        pattern.append(kComma).append(scheme).append("/").append(partPatternOf(fields));
    }
    if (!rule.bursts) {
        return pattern;
    }
    return (pattern == kNone ? "" : pattern.append(kComma)) + patternOfBursts(*rule.bursts);
}

std::optional<PartRule> ruleOfPattern(std::string_view pattern)
{
    if (const std::optional<BurstRule> bursts = burstsOfPattern(pattern)) {
        return PartRule{.bursts = bursts};
    }
    std::optional<BurstRule> bursts;
    if (const std::size_t comma = pattern.rfind(kComma); comma != std::string_view::npos) {
        bursts = burstsOfPattern(pattern.substr(comma + kComma.size()));
        pattern = bursts ? pattern.substr(0, comma) : pattern;
    }
    std::size_t end = std::min(pattern.find(kComma), pattern.size());
    const std::optional<FieldNumbers> usual = fieldsOfPartPattern(pattern.substr(0, end));
    if (!usual && (pattern.substr(0, end) != kNone || end == pattern.size())) {
        return std::nullopt;
    }
    PartRule rule{.usual = usual.value_or(FieldNumbers()), .bursts = bursts};
    // The name of a site may have commas too, so an exception ends only after its fields.
    std::size_t begin = end + kComma.size();
    while (end < pattern.size()) {
        end = std::min(pattern.find(kComma, end + 1), pattern.size());
        const std::string_view exception = pattern.substr(begin, end - begin);
        const std::size_t slash = exception.rfind('/');
        const std::optional<FieldNumbers> fields = fieldsOfPartPattern(exception.substr(slash + 1));
        if (fields && slash != std::string_view::npos) {
            rule.exceptions[std::string(exception.substr(0, slash))] = *fields;
            begin = end + kComma.size();
        }
    }
    return begin > pattern.size() ? std::optional(rule) : std::nullopt;
}

const FieldNumbers& fieldsFor(const Sample& sample, const PartRule& rule)
{
    // A stored rule is applied before the spellings of a site are unified.
    const auto found = std::ranges::find_if(rule.exceptions, [&sample](const auto& each) {
        return classKey(each.first) == classKey(sample.site) || each.first == lengthOfName(sample);
    });
    return found == rule.exceptions.end() ? rule.usual : found->second;
}

void applyPartRule(const PartRule& rule, std::span<Sample> samples, NameFields& names)
{
    for (Sample& sample : samples) {
        assignPartsByFields({&sample, 1}, fieldsFor(sample, rule));
    }
    if (rule.bursts) {
        joinBursts(*rule.bursts, samples);
    }
    names.part = rule.exceptions.empty() ? rule.usual : FieldNumbers();
    names.pattern = patternOfRule(rule);
    names.meaning = describeNamedParts(samples, burstsOfPattern(names.pattern).has_value());
}

}  // namespace gossip::datasets
