// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/sites_result.h"

#include "engine/core/text/format.h"
#include "engine/report/report_format.h"
#include "engine/run/folder/cluster_result_text.h"

namespace gossip::report {

namespace {

LocalizedText siteErrorCell(const std::optional<Proportion>& errors)
{
    if (!errors) {
        return verbatim("–");
    }
    return verbatim(formatCount(errors->count) + " / " + formatCount(errors->total));
}

Table siteTable(const ClusterResult& result)
{
    Table table;
    table.columns = {{{GOSSIP_TEXT("Site"), {}}},
                     {{GOSSIP_TEXT("Test samples"), {}}, true},
                     {{GOSSIP_TEXT("Accuracy"), {}}, true},
                     {{GOSSIP_TEXT("Balanced accuracy"), {}}, true}};
    if (result.goodClass) {
        table.columns.push_back({{GOSSIP_TEXT("Missed defects"), {}}, true});
        table.columns.push_back({{GOSSIP_TEXT("False alarms"), {}}, true});
    }
    for (const SiteMetrics& site : siteMetrics(result)) {
        LocalizedText name = verbatim(site.site);
        if (!site.contributed && !result.isOfSeparateModels) {
            name = {GOSSIP_TEXT("%1 (not included)"), {site.site}};
        }
        Table::Row row{{name, verbatim(formatCount(site.testSamples)), percentOrDash(site.accuracy),
                        percentOrDash(site.balancedAccuracy)}};
        if (result.goodClass) {
            row.cells.push_back(siteErrorCell(site.errors.misses));
            row.cells.push_back(siteErrorCell(site.errors.falseAlarms));
        }
        table.rows.push_back(row);
    }
    return table;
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
    notes.push_back({GOSSIP_TEXT("All sites used the same test set, so the rows are not added up."), {}});
    return {title, {siteTable(result), Paragraph{Paragraph::Kind::plain, notes}}};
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
