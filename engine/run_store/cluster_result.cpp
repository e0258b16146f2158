// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/run_store/cluster_result.h>

#include "core/files.h"
#include "run_store/csv_builder.h"
#include "run_store/json_access.h"

#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>
#include <gossip/spec/scenario.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstddef>

namespace gossip {

namespace {

constexpr std::uint64_t kSitesFormat = 1;
constexpr std::size_t kMaxSitesFileBytes = 8 << 20;  // Enough for the most sites with the most classes.
constexpr std::size_t kMaxSitesClasses = 1000;
constexpr std::size_t kMaxSitesNameLength = 200;  // In characters.
/// Bounds the memory for parsing. It leaves room for names that consist of nothing but brackets.
constexpr std::ptrdiff_t kMaxSitesBrackets = 250'000;
/// The sum over all sites and classes stays below 2^53, so it neither overflows nor is rounded.
constexpr std::uint64_t kMaxTestedPerClass = 1'000'000'000;

constexpr std::array<std::pair<const char*, std::uint64_t ClassCounts::*>, 3> kClassCountKeys{
    {{"tested", &ClassCounts::tested}, {"correct", &ClassCounts::correct}, {"called_good", &ClassCounts::calledGood}}};

std::string printableName(const std::string& name)
{
    return truncateForDisplay(name, kMaxSitesNameLength);
}

std::string sitesJson(const ClusterResult& result)
{
    using Json = nlohmann::ordered_json;
    Json classes = Json::array();
    for (const std::string& name : result.classNames) {
        classes.push_back(printableName(name));
    }
    Json sites = Json::array();
    for (const SiteResult& site : result.sites) {
        Json entry{{"name", printableName(site.name)}, {"contributed", site.contributed}};
        for (const auto& [key, member] : kClassCountKeys) {
            Json& values = entry[key] = Json::array();
            for (const ClassCounts& counts : site.counts) {
                values.push_back(counts.*member);
            }
        }
        sites.push_back(std::move(entry));
    }
    const Json json{{"format", kSitesFormat},
                    {"scenario", printableName(result.scenarioName)},
                    {"classes", classes},
                    {"good_class", result.goodClass ? Json(*result.goodClass) : Json()},
                    {"user_dataset", result.usesUserDataset},
                    {"separate_models", result.isOfSeparateModels},
                    {"sites", sites}};
    return json.dump(2) + "\n";
}

std::string sitesCsv(const ClusterResult& result)
{
    io::CsvBuilder csv;
    csv.field("site").field("contributed").field("test_samples").field("test_accuracy").field("balanced_accuracy");
    if (result.goodClass) {
        csv.field("defects").field("missed_defects").field("good_samples").field("false_alarms");
    }
    csv.field("untested_classes").endLine();
    for (const SiteMetrics& row : siteMetrics(result)) {
        csv.field(row.site.empty() ? "all sites" : printableName(row.site));
        csv.field(int(row.contributed)).field(row.testSamples).field(row.accuracy).field(row.balancedAccuracy);
        if (result.goodClass) {
            for (const std::optional<Proportion>& errors : {row.missedDefects, row.falseAlarms}) {
                csv.field(errors ? errors->total : 0).field(errors ? std::to_string(errors->count) : "");
            }
        }
        // Spreadsheets in many countries split at semicolons, so each name is guarded by itself.
        std::string untested;
        for (const std::string& name : row.untestedClasses) {
            // In many countries, spreadsheets split the field at its semicolons.
            untested += untested.empty() ? printableName(name) : ';' + withoutFormula(printableName(name));
        }
        csv.field(untested).endLine();
    }
    return csv.text();
}

Error invalidSitesKey(const char* key)
{
    return error(GOSSIP_TEXT("%1 is damaged or from another version of Gossip Lab: \"%2\" is missing or invalid."),
                 {kClusterResultFile, key});
}

Result<void> readSitesName(const nlohmann::json& value, const char* key, std::string& name)
{
    if (!value.is_string()) {
        return invalidSitesKey(key);
    }
    name = value.get<std::string>();
    return name == printableName(name) ? Result<void>() : invalidSitesKey(key);
}

Result<void> readSitesFlag(const nlohmann::json& object, const char* key, bool& flag)
{
    const nlohmann::json& value = io::memberOrNull(object, key);
    if (!value.is_boolean()) {
        return invalidSitesKey(key);
    }
    flag = value.get<bool>();
    return {};
}

/// \param result  Provides the classes.
Result<SiteResult> readSiteResult(const nlohmann::json& entry, const ClusterResult& result)
{
    SiteResult site;
    GOSSIP_TRY(readSitesName(io::memberOrNull(entry, "name"), "name", site.name));
    GOSSIP_TRY(readSitesFlag(entry, "contributed", site.contributed));
    site.counts.resize(io::memberOrNull(entry, "tested").empty() ? 0 : result.classNames.size());
    for (const auto& [key, member] : kClassCountKeys) {
        const nlohmann::json& values = io::memberOrNull(entry, key);
        if (!values.is_array() || values.size() != site.counts.size()) {
            return invalidSitesKey(key);
        }
        for (std::size_t i = 0; i < values.size(); ++i) {
            if (!values[i].is_number_unsigned()) {
                return invalidSitesKey(key);
            }
            site.counts[i].*member = values[i].get<std::uint64_t>();
        }
    }
    return arePossible(site.counts, result.goodClass) ? Result<SiteResult>(site) : invalidSitesKey("correct");
}

SiteMetrics metricsOfSite(const SiteResult& site, const ClusterResult& result)
{
    SiteMetrics row;
    row.site = site.name;
    row.contributed = site.contributed;
    std::uint64_t correct = 0;
    double recallSum = 0.0;
    Proportion missed{0, 0};
    for (std::size_t i = 0; i < result.classNames.size(); ++i) {
        const ClassCounts counts = i < site.counts.size() ? site.counts[i] : ClassCounts();
        if (counts.tested == 0) {
            row.untestedClasses.push_back(result.classNames[i]);
            continue;
        }
        row.testSamples += counts.tested;
        correct += counts.correct;
        recallSum += double(counts.correct) / double(counts.tested);
        if (result.goodClass == int(i)) {
            row.falseAlarms = Proportion{counts.tested - counts.calledGood, counts.tested};
        } else if (result.goodClass) {
            missed.count += counts.calledGood;
            missed.total += counts.tested;
            row.missedDefects = missed;
        }
    }
    if (row.testSamples > 0) {
        row.accuracy = double(correct) / double(row.testSamples);
        row.balancedAccuracy = recallSum / double(result.classNames.size() - row.untestedClasses.size());
    }
    return row;
}

}  // namespace

bool arePossible(const std::vector<ClassCounts>& counts, std::optional<int> goodClass)
{
    for (std::size_t label = 0; label < counts.size(); ++label) {
        const ClassCounts& own = counts[label];
        // A good sample that was called good is correct, and a defect that was called good is not.
        const std::uint64_t mayBeCalledGood = goodClass == int(label) ? own.correct : own.tested - own.correct;
        if (own.tested > kMaxTestedPerClass || own.correct > own.tested ||
            own.calledGood > (goodClass ? mayBeCalledGood : 0)) {
            return false;
        }
    }
    return true;
}

std::vector<std::string> ClusterResult::missingSites() const
{
    std::vector<std::string> names;
    for (const SiteResult& site : sites) {
        if (!site.contributed && !isOfSeparateModels) {
            names.push_back(site.name);
        }
    }
    return names;
}

std::vector<std::pair<std::string, std::string>> clusterResultFiles(const ClusterResult& result)
{
    return {{kClusterResultFile, sitesJson(result)}, {"sites.csv", sitesCsv(result)}};
}

Result<ClusterResult> parseClusterResult(std::string_view json)
{
    const auto opens = [](char c) { return c == '[' || c == '{'; };
    const bool isSmall =
        json.size() <= kMaxSitesFileBytes && std::count_if(json.begin(), json.end(), opens) <= kMaxSitesBrackets;
    const nlohmann::json root = isSmall ? nlohmann::json::parse(json, nullptr, false) : nlohmann::json();
    if (io::memberOrNull(root, "format") != kSitesFormat) {
        return invalidSitesKey("format");
    }
    ClusterResult result;
    GOSSIP_TRY(readSitesName(io::memberOrNull(root, "scenario"), "scenario", result.scenarioName));
    GOSSIP_TRY(readSitesFlag(root, "user_dataset", result.usesUserDataset));
    GOSSIP_TRY(readSitesFlag(root, "separate_models", result.isOfSeparateModels));
    const nlohmann::json& classes = io::memberOrNull(root, "classes");
    if (!classes.is_array() || classes.size() > kMaxSitesClasses) {
        return invalidSitesKey("classes");
    }
    for (const nlohmann::json& name : classes) {
        GOSSIP_TRY(readSitesName(name, "classes", result.classNames.emplace_back()));
    }
    if (const nlohmann::json& good = io::memberOrNull(root, "good_class"); !good.is_null()) {
        if (!good.is_number_unsigned() || good.get<std::uint64_t>() >= classes.size()) {
            return invalidSitesKey("good_class");
        }
        result.goodClass = good.get<int>();
    }
    const nlohmann::json& sites = io::memberOrNull(root, "sites");
    if (!sites.is_array() || sites.empty() || sites.size() > std::size_t(kMaxMembers)) {
        return invalidSitesKey("sites");
    }
    for (const nlohmann::json& entry : sites) {
        const Result<SiteResult> site = readSiteResult(entry, result);
        GOSSIP_TRY(site);
        const auto hasSameName = [&site](const SiteResult& other) { return other.name == site->name; };
        if (site->name.empty() || std::any_of(result.sites.begin(), result.sites.end(), hasSameName)) {
            return invalidSitesKey("name");
        }
        result.sites.push_back(*site);
    }
    return result;
}

std::optional<ClusterResult> readClusterResult(const std::string& folder)
{
    const std::optional<std::string> text = platform::readFile(folder + "/" + kClusterResultFile, kMaxSitesFileBytes);
    if (!text) {
        return std::nullopt;
    }
    const Result<ClusterResult> result = parseClusterResult(*text);
    return result ? std::optional(*result) : std::nullopt;
}

std::vector<SiteMetrics> siteMetrics(const ClusterResult& result)
{
    std::vector<SiteMetrics> rows;
    SiteResult total{{}, true, std::vector<ClassCounts>(result.classNames.size())};
    for (const SiteResult& site : result.sites) {
        rows.push_back(metricsOfSite(site, result));
        total.contributed = total.contributed && site.contributed;
        for (std::size_t i = 0; i < std::min(site.counts.size(), total.counts.size()); ++i) {
            for (const auto& key : kClassCountKeys) {
                total.counts[i].*key.second += site.counts[i].*key.second;
            }
        }
    }
    if (result.usesUserDataset) {
        rows.push_back(metricsOfSite(total, result));
    }
    return rows;
}

}  // namespace gossip
