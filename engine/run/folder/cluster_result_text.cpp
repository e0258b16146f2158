// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/folder/cluster_result_text.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

LocalizedText literalSiteCell(std::string text)
{
    return {"%1", {std::move(text)}};
}

LocalizedText siteShareCell(const std::optional<double>& share)
{
    return literalSiteCell(share ? formatPercent(*share) : "-");
}

LocalizedText siteErrorCell(const std::optional<Proportion>& errors)
{
    return literalSiteCell(errors ? formatCount(errors->count) + " / " + formatCount(errors->total) : "-");
}

void addSiteTable(const ClusterResult& result, const std::vector<SiteMetrics>& metrics, ClusterResultText& text)
{
    text.header = {{GOSSIP_TEXT("Site"), {}},
                   {GOSSIP_TEXT("Test samples"), {}},
                   {GOSSIP_TEXT("Accuracy"), {}},
                   {GOSSIP_TEXT("Balanced accuracy"), {}}};
    if (result.goodClass) {
        text.header.push_back({GOSSIP_TEXT("Missed defects"), {}});
        text.header.push_back({GOSSIP_TEXT("False alarms"), {}});
    }
    const bool isComplete =
        std::all_of(metrics.begin(), metrics.end(), [](const SiteMetrics& site) { return site.testSamples > 0; });
    for (const SiteMetrics& site : metrics) {
        LocalizedText name = literalSiteCell(site.site);
        if (site.site.empty()) {
            name = {isComplete ? GOSSIP_TEXT("All sites") : GOSSIP_TEXT("Sites that tested"), {}};
        } else if (!site.contributed && !result.isOfSeparateModels) {
            name = {GOSSIP_TEXT("%1 (not included)"), {site.site}};
        }
        std::vector<LocalizedText> row{name, literalSiteCell(formatCount(site.testSamples)),
                                       siteShareCell(site.accuracy), siteShareCell(site.balancedAccuracy)};
        if (result.goodClass) {
            row.push_back(siteErrorCell(site.missedDefects));
            row.push_back(siteErrorCell(site.falseAlarms));
        }
        text.rows.push_back(std::move(row));
    }
}

/// Names the sites that did not test, the classes that no site tested, and the other classes that a site lacks.
void addUntestedNotes(const ClusterResult& result, const std::vector<SiteMetrics>& metrics, ClusterResultText& text)
{
    const auto hasTested = [](const SiteResult& site, std::size_t label) {
        return label < site.counts.size() && site.counts[label].tested > 0;
    };
    std::vector<std::string> untestedAnywhere;
    std::vector<std::vector<std::string>> untestedAtSite(result.sites.size());
    for (std::size_t label = 0; label < result.classNames.size(); ++label) {
        if (std::none_of(result.sites.begin(), result.sites.end(),
                         [&](const SiteResult& site) { return hasTested(site, label); })) {
            untestedAnywhere.push_back(result.classNames[label]);
            continue;
        }
        for (std::size_t i = 0; i < result.sites.size(); ++i) {
            if (!hasTested(result.sites[i], label)) {
                untestedAtSite[i].push_back(result.classNames[label]);
            }
        }
    }
    if (!untestedAnywhere.empty()) {
        text.notes.push_back({GOSSIP_TEXT("No site tested these classes: %1."), {formatNameList(untestedAnywhere)}});
    }
    std::vector<std::string> sitesWithoutTest;
    for (std::size_t i = 0; i < result.sites.size(); ++i) {
        if (metrics[i].testSamples == 0) {
            sitesWithoutTest.push_back(metrics[i].site);
        } else if (!untestedAtSite[i].empty()) {
            text.notes.push_back({GOSSIP_TEXT("Classes that were not tested at \"%1\": %2."),
                                  {metrics[i].site, formatNameList(untestedAtSite[i])}});
        }
    }
    if (!sitesWithoutTest.empty()) {
        text.notes.push_back({GOSSIP_TEXT("There is no test result from %1, so the accuracy there is unknown."),
                              {formatNameList(sitesWithoutTest)}});
    }
}

}  // namespace

ClusterResultText describeClusterResult(const ClusterResult& result)
{
    ClusterResultText text;
    const std::vector<std::string> missing = result.missingSites();
    text.warning = partialModelWarning(missing);
    const auto hasOnlyTested = [](const SiteResult& site) { return !site.contributed && !site.counts.empty(); };
    if (text.warning && std::any_of(result.sites.begin(), result.sites.end(), hasOnlyTested)) {
        text.warning = {GOSSIP_TEXT("Partial model: its final averaging did not include %1."),
                        {formatNameList(missing)}};
    }
    if (result.isOfSeparateModels) {
        text.title = {GOSSIP_TEXT("Each site's own model"), {}};
        text.notes.push_back(
            {GOSSIP_TEXT(
                 "This protocol does not communicate, so there is no averaged model. Each site tested its own model."),
             {}});
    } else {
        text.title = {GOSSIP_TEXT("The averaged model at each site"), {}};
    }
    text.notes.push_back({result.usesUserDataset
                              ? GOSSIP_TEXT("Each site used its own test data and sent only counts.")
                              : GOSSIP_TEXT("All sites used the same test set, so the rows are not added up."),
                          {}});
    const std::vector<SiteMetrics> metrics = siteMetrics(result);
    addSiteTable(result, metrics, text);
    addUntestedNotes(result, metrics, text);
    if (result.goodClass && !result.isOfSeparateModels) {
        text.notes.push_back({GOSSIP_TEXT("The averaged model has the default threshold, because a threshold tuned at "
                                          "one site would not suit the others."),
                              {}});
    }
    return text;
}

std::optional<LocalizedText> partialModelWarning(const std::vector<std::string>& missingSites)
{
    if (missingSites.empty()) {
        return std::nullopt;
    }
    return LocalizedText{GOSSIP_TEXT("Partial model: its final averaging did not include %1, and it is untested there. "
                                     "Before you use it there, train again with all PCs connected."),
                         {formatNameList(missingSites)}};
}

std::optional<LocalizedText> singlePcTestNote(const Scenario& resolved)
{
    if (resolved.clock != Clock::distributed || resolved.workload != Workload::training ||
        resolved.dataset.path.empty()) {
        return std::nullopt;
    }
    return LocalizedText{
        GOSSIP_TEXT(
            "The test results below were measured only on this PC's test data; other sites may get different results."),
        {}};
}

std::vector<LocalizedText> describeNodeModel(const std::string& folder)
{
    const std::string model = (std::filesystem::path(folder) / "model.onnx").string();
    if (std::error_code unreadable; !std::filesystem::exists(model, unreadable)) {
        return {};
    }
    const std::optional<ClusterResult> result = readClusterResult(folder);
    if (!result || result->isOfSeparateModels) {
        return {{GOSSIP_TEXT("This PC's local model is in %1. It is not the averaged model of all sites."), {model}}};
    }
    if (const std::optional<LocalizedText> warning = describeClusterResult(*result).warning) {
        return {
            {GOSSIP_TEXT("The partial model is in %1, and the results per site are in sites.csv beside it."), {model}},
            *warning};
    }
    return {
        {GOSSIP_TEXT("The averaged model is in %1, and the results per site are in sites.csv beside it."), {model}}};
}

}  // namespace gossip
