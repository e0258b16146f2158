// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study_samples.h"

#include "engine/core/text/utf8.h"
#include "engine/run/folder/csv_builder.h"
#include "engine/run/folder/csv_reader.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <utility>

namespace gossip::study {

namespace {

constexpr std::array<std::string_view, 6> kSampleColumns = {"split", "sample", "name", "label", "site", "part"};
constexpr std::size_t kMaxSampleRows = 10'000'000;  // This bounds the memory that a hostile file can claim.
constexpr std::size_t kMaxSampleNameLength = 1000;

SplitSamples splitSamplesOf(const LabeledSamples& split, const Dataset& data, const std::vector<std::string>& sites)
{
    SplitSamples samples{split.labels, {}, {}};
    const bool hasSites = split.groups.size() == split.count();
    for (std::size_t i = 0; i < split.count(); ++i) {
        const auto site = hasSites ? std::ranges::find(sites, data.groupNames[split.groups[i]]) : sites.end();
        samples.sites.push_back(site == sites.end() ? std::nullopt : std::optional(std::size_t(site - sites.begin())));
        samples.parts.push_back(split.parts.empty() ? std::uint32_t(i) : split.parts[i]);
    }
    return samples;
}

void addSampleRows(io::CsvBuilder& csv, std::string_view splitName, const SplitSamples& split,
                   const std::vector<std::string>& names)
{
    for (std::size_t i = 0; i < split.labels.size(); ++i) {
        csv.field(splitName).field(i).field(names.empty() ? "" : truncateForDisplay(names[i], kMaxSampleNameLength));
        csv.field(split.labels[i]).field(split.sites[i] ? std::to_string(*split.sites[i]) : "");
        csv.field(split.parts[i]).endLine();
    }
}

bool parseSampleRow(const std::vector<std::string>& fields, const StudyData& data, StudySamples& samples)
{
    if (fields.size() != kSampleColumns.size() || (fields[0] != "test" && fields[0] != "validation")) {
        return false;
    }
    SplitSamples& split = fields[0] == "test" ? samples.test : samples.validation;
    const bool hasSite = !fields[4].empty();
    std::uint64_t label = 0;
    std::uint64_t site = 0;
    std::uint64_t part = 0;
    if (fields[1] != std::to_string(split.labels.size()) || !io::parseCsvField(fields[3], label) ||
        (hasSite && !io::parseCsvField(fields[4], site)) || !io::parseCsvField(fields[5], part)) {
        return false;
    }
    split.labels.push_back(std::uint16_t(label));
    split.sites.push_back(hasSite ? std::optional(std::size_t(site)) : std::nullopt);
    split.parts.push_back(std::uint32_t(part));
    return label < data.classes.size() && site < data.sites.size() && std::in_range<std::uint32_t>(part);
}

}  // namespace

StudySamples samplesOf(const Dataset& data, const std::vector<std::string>& sites)
{
    return {splitSamplesOf(data.test, data, sites), splitSamplesOf(data.validation, data, sites)};
}

std::vector<std::uint64_t> countByClass(const SplitSamples& split, std::size_t classes)
{
    std::vector<std::uint64_t> counts(classes);
    for (const std::uint16_t label : split.labels) {
        ++counts[label];
    }
    return counts;
}

std::string samplesCsv(const StudySamples& samples, const Dataset& data)
{
    io::CsvBuilder csv;
    for (const std::string_view column : kSampleColumns) {
        csv.field(column);
    }
    csv.endLine();
    addSampleRows(csv, "test", samples.test, data.test.names);
    addSampleRows(csv, "validation", samples.validation, data.validation.names);
    return csv.text();
}

std::optional<StudySamples> readSamples(const std::string& folder, const StudyData& data)
{
    io::CsvReader reader((std::filesystem::path(folder) / kSamplesFile).string());
    StudySamples samples;
    bool isValid = reader.next() && std::ranges::equal(reader.fields(), kSampleColumns);
    while (isValid && reader.next()) {
        isValid = reader.lineNumber() <= kMaxSampleRows && parseSampleRow(reader.fields(), data, samples);
    }
    if (!isValid || reader.isMalformed() || countByClass(samples.test, data.classes.size()) != data.test ||
        countByClass(samples.validation, data.classes.size()) != data.validation) {
        return std::nullopt;
    }
    return samples;
}

}  // namespace gossip::study
