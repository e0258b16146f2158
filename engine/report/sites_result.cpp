// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sites_result.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/report_format.h"
#include "engine/run/folder/cluster_result_text.h"

#include <algorithm>

namespace gossip::report {

namespace {

LocalizedText siteErrorCell(const std::optional<Proportion>& errors)
{
    return verbatim(errors ? formatCount(errors->count) + " / " + formatCount(errors->total) : "–");
}

Table siteTable(const ClusterResult& result, const std::vector<SiteMetrics>& metrics)
{
    Table table;
    table.endsWithTotal = metrics.size() > result.sites.size();
    table.columns = {{{GOSSIP_TEXT("Site"), {}}},
                     {{GOSSIP_TEXT("Test samples"), {}}, true},
                     {{GOSSIP_TEXT("Accuracy"), {}}, true},
                     {{GOSSIP_TEXT("Balanced accuracy"), {}}, true}};
    if (result.goodClass) {
        table.columns.push_back({{GOSSIP_TEXT("Missed defects"), {}}, true});
        table.columns.push_back({{GOSSIP_TEXT("False alarms"), {}}, true});
    }
    const bool isComplete = std::ranges::all_of(metrics, [](const SiteMetrics& site) { return site.testSamples > 0; });
    for (const SiteMetrics& site : metrics) {
        LocalizedText name = verbatim(site.site);
        if (site.site.empty()) {
            name = {isComplete ? GOSSIP_TEXT("All sites") : GOSSIP_TEXT("Sites that tested"), {}};
        } else if (!site.contributed && !result.isOfSeparateModels) {
            name = {GOSSIP_TEXT("%1 (not included)"), {site.site}};
        }
        table.rows.push_back({{name, verbatim(formatCount(site.testSamples)), percentOrDash(site.accuracy),
                               percentOrDash(site.balancedAccuracy), siteErrorCell(site.errors.misses),
                               siteErrorCell(site.errors.falseAlarms)}});
        table.rows.back().cells.resize(table.columns.size());
    }
    return table;
}

/// Names the sites that did not test, the classes that no site tested, and the other classes that a site lacks.
void addUntestedNotes(const ClusterResult& result, const std::vector<SiteMetrics>& metrics,
                      std::vector<LocalizedText>& notes)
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
        notes.push_back({GOSSIP_TEXT("No site tested these classes: %1."), {formatNameList(untestedAnywhere)}});
    }
    std::vector<std::string> sitesWithoutTest;
    for (std::size_t i = 0; i < result.sites.size(); ++i) {
        if (metrics[i].testSamples == 0) {
            sitesWithoutTest.push_back(metrics[i].site);
        } else if (!untestedAtSite[i].empty()) {
            notes.push_back({GOSSIP_TEXT("Classes that were not tested at \"%1\": %2."),
                             {metrics[i].site, formatNameList(untestedAtSite[i])}});
        }
    }
    if (!sitesWithoutTest.empty()) {
        notes.push_back({GOSSIP_TEXT("There is no test result from %1, so the accuracy there is unknown."),
                         {formatNameList(sitesWithoutTest)}});
    }
}

}  // namespace

Section sitesSection(const ClusterResult& result)
{
    LocalizedText title{GOSSIP_TEXT("The averaged model at each site"), {}};
    std::vector<LocalizedText> notes;
    if (result.isOfSeparateModels) {
        title = {GOSSIP_TEXT("Each site's own model"), {}};
        notes.push_back(
            {GOSSIP_TEXT(
                 "This protocol does not communicate, so there is no averaged model. Each site tested its own model."),
             {}});
    }
    notes.push_back({result.usesUserDataset
                         ? GOSSIP_TEXT("Each site used its own test data and sent only counts.")
                         : GOSSIP_TEXT("All sites used the same test set, so the rows are not added up."),
                     {}});
    const std::vector<SiteMetrics> metrics = siteMetrics(result);
    addUntestedNotes(result, metrics, notes);
    return {title, {siteTable(result, metrics), Paragraph{Paragraph::Kind::plain, notes}}};
}

Blocks sitesResult(const ClusterResult& result)
{
    Blocks blocks;
    if (const std::optional<LocalizedText> warning = partialModelWarning(result)) {
        addParagraph(blocks, Paragraph::Kind::alert, {*warning});
    }
    addSection(blocks, sitesSection(result));
    return blocks;
}

}  // namespace gossip::report
