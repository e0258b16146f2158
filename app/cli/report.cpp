// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/report.h"

#include "cli/cluster/cluster_support.h"
#include "cli/common/terminal_format.h"
#include "datasets/catalog/catalog.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/learning/scores/inspection.h"
#include "engine/report/run_page.h"
#include "engine/run/folder/cluster_result_text.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/summary_writer.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <optional>

namespace gossip::cli {
namespace {

constexpr int kSummaryIndent = 20;

std::string summaryRow(const std::string& name, const std::string& value)
{
    return labeledText(name, value, kSummaryIndent);
}

std::string workersText(const Scenario& resolved, const Summary& summary)
{
    const auto threads = std::uint64_t(summary.threads);
    const auto workers = std::uint64_t(effectiveWorkerCount(resolved));
    const bool areShared = threads > 0 && workers > threads;  // A summary that was read back has no thread count.
    const std::string share =
        areShared ? " sharing " + formatCount(threads) + (threads == 1 ? " thread" : " threads") : "";
    return formatCount(workers) + (workers == 1 ? " worker" : " workers") + share;
}

std::string warningRows(const report::RunPage& page, const Scenario& resolved, const Summary& summary,
                        const std::string& folder)
{
    std::string text;
    for (std::size_t i = 0; i < page.warnings.size(); ++i) {
        text += summaryRow("Warning", warningName(summary.warnings[i]) + ": " + page.warnings[i].str());
        for (const Remedy& remedy : remediesFor(summary.warnings[i], resolved, summary)) {
            text += summaryRow("", remedyText(remedy, folder));
        }
    }
    return text;
}

std::string figureRows(const std::vector<report::KeyMetric>& figures)
{
    std::string text;
    for (const auto& [name, value, note] : figures) {
        text += summaryRow(name.str(), value.str() + (note.text.empty() ? "" : " (" + note.str() + ")"));
    }
    return text;
}

/// Shows the accuracy of the initial weights, which reveals weights that do not fit the data.
std::string initialModelRow(const Scenario& resolved, const std::string& folder)
{
    std::string text = resolved.model.init;
    if (const auto run = readRunFolder(folder); run && !run->records.empty()) {
        const MetricsRow& first = run->records.front().metrics;
        if (first.steps == 0 && first.testAccuracy) {
            text += " (test accuracy before training: " + formatPercent(*first.testAccuracy) + ")";
        }
    }
    return summaryRow("Initial weights", text);
}

std::string siteRows(const Summary& summary, const DatasetPtr& data, Metric metric)
{
    std::string text;
    if (data && summary.evaluation) {
        for (const SiteScore& score : siteScores(*summary.evaluation, *data, metric)) {
            text += summaryRow("  From " + score.site, metricName(metric) + (" " + formatPercent(score.value)) +
                                                           " on " + formatCount(score.samples) + " test samples");
        }
    }
    return text;
}

std::string classTable(const std::vector<ClassScore>& classes)
{
    const auto share = [](const std::optional<double>& value) { return value ? formatPercent(*value) : "-"; };
    std::vector<TableRow> rows{{"Class", "samples", "precision", "recall"}};
    for (const ClassScore& score : classes) {
        rows.push_back({elided(score.name), formatCount(score.samples), share(score.precision), share(score.recall)});
    }
    return "\nThe exported model, by class:\n" + tableText(rows);
}

}  // namespace

std::string titleText(const Scenario& scenario)
{
    const auto title = scenario.title.find("en");
    const bool isSyntheticData = scenario.workload == Workload::training && datasets::isSynthetic(scenario.dataset);
    return (title == scenario.title.end() ? scenario.name : title->second) +
           (isSyntheticData ? " (synthetic data)" : "");
}

std::string paragraphText(const std::string& sentence)
{
    return wrapWithPrefix("", sentence, outputWidth());
}

std::string remedyText(const Remedy& remedy, const std::string& folder)
{
    std::string how;
    switch (remedy.action) {
    case Remedy::Action::change:
        for (const std::string& setting : remedy.settings) {
            how += (how.empty() ? "--set " : " --set ") + setting;
        }
        break;
    case Remedy::Action::resume:
        how = "run " + folder + " --resume";
        break;
    case Remedy::Action::chooseFolder:
        how = "--out DIR";
        break;
    case Remedy::Action::findData:
        how = "--set dataset.path=PATH";
    }
    return remedy.title.str() + " (" + how + "): " + remedy.reason.str();
}

std::string summaryText(const Scenario& resolved, const Summary& summary, const DatasetPtr& data,
                        const std::string& folder)
{
    const report::RunPage page = report::runPage(resolved, summary, readInspection(folder));
    std::string text = titleText(resolved) + "\n";
    if (const std::optional<ClusterResult> sites = readClusterResult(folder)) {
        text += "\n" + siteTable(*sites) + "\n";
    }
    if (const std::optional<LocalizedText> note = singlePcTestNote(resolved)) {
        text += wrapWithPrefix("", note->str());
    }
    text += paragraphText(page.headline.str());
    text += summaryRow("Outcome", outcomeName(summary.outcome) + ": " + summary.reason.str());
    text += warningRows(page, resolved, summary, folder);
    text += summaryRow(
        "Conditions",
        resolved.protocol.id + ", " +
            (resolved.clock == Clock::distributed ? formatCount(resolved.workers.count) + " workers on " +
                                                        formatCount(resolved.nodes.hosts.size()) + " PCs"
                                                  : workersText(resolved, summary)) +
            ", seed " + std::to_string(resolved.seed) +
            (resolved.clock == Clock::simulated ? ", simulated time" : ", " + clockName(resolved.clock) + " clock"));
    text += resolved.model.init.empty() ? "" : initialModelRow(resolved, folder);
    text += figureRows(page.keyFigures) + figureRows(page.errorFigures) + figureRows(page.otherFigures);
    text += siteRows(summary, data, resolved.evaluation.metric);
    for (const LocalizedText& note : page.notes) {
        text += summaryRow("Note", note.str());
    }
    text += padded("Written to", kSummaryIndent) + folder + "\n";  // A path must not be wrapped.
    return page.needsClassTable ? text + classTable(summary.classes) : text;
}

}  // namespace gossip::cli
