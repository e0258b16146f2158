// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/format.h"
#include "engine/report/findings.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace gossip::report {

namespace {

/// What the sites found on their own test data.
struct SitesOverview {
    SiteMetrics total;
    double totalScore = 0.0;
    std::string lowestSite;
    double lowestScore = 0.0;
    std::string coverage;  ///< The number of sites that tested, and of all sites: "2 / 3".
};

/// Returns nullopt unless at least one site tested on its own data.
std::optional<SitesOverview> sitesOverviewOf(const RunReportData& run)
{
    if (!run.clusterResult || !run.clusterResult->usesUserDataset) {
        return std::nullopt;
    }
    std::vector<SiteMetrics> sites = siteMetrics(*run.clusterResult);
    const SiteMetrics total = sites.back();
    sites.pop_back();
    std::erase_if(sites, [](const SiteMetrics& site) { return site.testSamples == 0; });
    if (sites.empty()) {
        return std::nullopt;
    }
    const auto score = [&run](const SiteMetrics& site) {
        return (run.metric() == Metric::balancedAccuracy ? site.balancedAccuracy : site.accuracy).value_or(0.0);
    };
    const SiteMetrics& lowest = *std::ranges::min_element(sites, {}, score);
    return SitesOverview{total, score(total), lowest.site, score(lowest),
                         formatCount(sites.size()) + " / " + formatCount(run.clusterResult->sites.size())};
}

}  // namespace

Section sitesSection(const RunReportData& run)
{
    if (!run.clusterResult) {
        return {};
    }
    const ClusterResultText text = describeClusterResult(*run.clusterResult);
    Table table;
    for (std::size_t i = 0; i < text.header.size(); ++i) {
        table.columns.push_back({text.header[i], i > 0});
    }
    for (const std::vector<LocalizedText>& cells : text.rows) {
        table.rows.push_back({cells});
    }
    return {text.title, {std::move(table), Paragraph{Paragraph::Kind::plain, text.notes}}};
}

std::vector<LocalizedText> siteConclusionsOf(const RunReportData& run)
{
    const std::optional<SitesOverview> sites = sitesOverviewOf(run);
    if (!sites) {
        return {};
    }
    std::vector<LocalizedText> sentences{
        {run.clusterResult->isOfSeparateModels
             ? GOSSIP_TEXT(
                   "Each site tested its own model (%1 sites): the %2 is %3 overall and lowest at \"%4\", with %5.")
             : GOSSIP_TEXT(
                   "On the sites' own test data (%1 sites), the %2 is %3 overall and lowest at \"%4\", with %5."),
         {sites->coverage, translatable(metricName(run.metric())), formatPercent(sites->totalScore), sites->lowestSite,
          formatPercent(sites->lowestScore)}}};
    if (sites->total.missedDefects && sites->total.falseAlarms) {
        sentences.push_back(describeInspectionErrors(*sites->total.missedDefects, *sites->total.falseAlarms));
    }
    return sentences;
}

std::vector<KeyMetric> siteKeyMetricsOf(const RunReportData& run)
{
    const std::optional<SitesOverview> sites = sitesOverviewOf(run);
    if (!sites) {
        return {};
    }
    return {
        {{metricTitle(run.metric()), {}},
         verbatim(formatPercent(sites->totalScore)),
         {GOSSIP_TEXT("on the test data of %1 sites"), {sites->coverage}}},
        {{GOSSIP_TEXT("Lowest site"), {}}, verbatim(formatPercent(sites->lowestScore)), verbatim(sites->lowestSite)}};
}

Section withSinglePcNote(Section section, const RunReportData& run)
{
    if (const auto note = singlePcTestNote(run.scenario()); note && !section.blocks.empty()) {
        section.blocks.insert(section.blocks.begin(), Paragraph{Paragraph::Kind::plain, {*note}});
    }
    return section;
}

}  // namespace gossip::report
