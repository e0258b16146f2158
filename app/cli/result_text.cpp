// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/result_text.h"

#include "cli/common/terminal_format.h"
#include "datasets/catalog/catalog.h"
#include "engine/core/text/format.h"
#include "engine/learning/scores/inspection.h"
#include "engine/report/assumptions.h"
#include "engine/report/run_result.h"
#include "engine/report/sites_result.h"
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

/// Formats "1 worker" or "8 workers".
std::string counted(std::uint64_t count, const std::string& noun)
{
    return formatCount(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string workersText(const Scenario& resolved, const Summary& summary)
{
    const auto threads = std::uint64_t(summary.threads);
    const auto workers = std::uint64_t(effectiveWorkerCount(resolved));
    if (resolved.clock == Clock::distributed) {
        return counted(workers, "worker") + " on " + counted(resolved.nodes.hosts.size(), "PC");
    }
    const bool areShared = threads > 0 && workers > threads;  // A summary that was read back has no thread count.
    if (areShared) {
        return counted(workers, "worker") + " sharing " + counted(threads, "thread");
    }
    return counted(workers, "worker");
}

/// Names the protocol, the workers, the seed and the clock.
std::string conditionsText(const Scenario& resolved, const Summary& summary)
{
    const std::string text =
        resolved.protocol.id + ", " + workersText(resolved, summary) + ", seed " + std::to_string(resolved.seed);
    if (resolved.clock == Clock::simulated) {
        return text + ", simulated time";
    }
    return text + ", " + clockName(resolved.clock) + " clock";
}

std::string warningRows(const Scenario& resolved, const Summary& summary, const std::string& folder)
{
    const std::vector<LocalizedText> notes = report::runNotes(resolved, summary);
    std::string text;
    for (std::size_t i = 0; i < summary.warnings.size(); ++i) {
        const RunWarning warning = summary.warnings[i];
        text += summaryRow("Warning", warningName(warning) + ": " + notes[i].str());
        for (const Remedy& remedy : remediesFor(warning, resolved, summary)) {
            text += summaryRow("", remedyText(remedy, folder));
        }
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
            text += summaryRow("From " + score.site, metricName(metric) + (" " + formatPercent(score.value)) + " on " +
                                                         formatCount(score.samples) + " test samples");
        }
    }
    return text;
}

std::string sentenceText(report::Paragraph::Kind kind, const std::string& sentence)
{
    switch (kind) {
    case report::Paragraph::Kind::note:
        return summaryRow("Note", sentence);
    case report::Paragraph::Kind::warning:
        return wrapWithPrefix("Warning: ", sentence, outputWidth());
    case report::Paragraph::Kind::alert:
        return wrapWithPrefix("Warning: ", sentence) + "\n";
    default:
        return paragraphText(sentence);
    }
}

std::string metricGroupText(const report::MetricGroup& group)
{
    std::string text;
    for (const auto& [name, value, note] : group.items) {
        std::string shown = value.str();
        if (!note.text.empty()) {
            shown += " (" + note.str() + ")";
        }
        text += summaryRow(name.str(), shown);
    }
    return text;
}

std::string paragraphUnlessEmpty(const LocalizedText& sentence)
{
    if (sentence.text.empty()) {
        return {};
    }
    return paragraphText(sentence.str());
}

std::string tableBlockText(const report::Table& table, int maxCellWidth)
{
    std::vector<TableRow> rows;
    const auto addRow = [&](const std::vector<LocalizedText>& cells) {
        TableRow& row = rows.emplace_back();
        for (const LocalizedText& cell : cells) {
            row.push_back(elided(cell.str(), maxCellWidth));
        }
    };
    addRow(table.header());
    for (const report::Table::Row& row : table.rows) {
        addRow(row.cells);
    }
    return "\n" + paragraphUnlessEmpty(table.title) + tableText(rows) + paragraphUnlessEmpty(table.note) + "\n";
}

}  // namespace

std::string titleText(const Scenario& scenario)
{
    const auto title = scenario.title.find("en");
    const bool isSyntheticData = scenario.workload == Workload::training && datasets::isSynthetic(scenario.dataset);
    std::string text = title == scenario.title.end() ? scenario.name : title->second;
    if (isSyntheticData) {
        text += " (synthetic data)";
    }
    return text;
}

std::string paragraphText(const std::string& sentence)
{
    return wrapWithPrefix("", sentence, outputWidth());
}

std::string blocksText(const report::Blocks& blocks, int maxCellWidth)
{
    std::string text;
    for (const report::Block& block : blocks) {
        if (const auto* paragraph = std::get_if<report::Paragraph>(&block)) {
            for (const LocalizedText& sentence : paragraph->sentences) {
                text += sentenceText(paragraph->kind, sentence.str());
            }
        } else if (const auto* group = std::get_if<report::MetricGroup>(&block)) {
            text += metricGroupText(*group);
        } else if (const auto* table = std::get_if<report::Table>(&block)) {
            text += tableBlockText(*table, maxCellWidth);
        }
    }
    return text;
}

std::string remedyText(const Remedy& remedy, const std::string& folder)
{
    std::string how;
    switch (remedy.action) {
    case Remedy::Action::change:
        for (const std::string& setting : remedy.settings) {
            if (!how.empty()) {
                how += " ";
            }
            how += "--set " + setting;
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
        break;
    }
    return remedy.title.str() + " (" + how + "): " + remedy.reason.str();
}

std::string summaryText(const Scenario& resolved, const Summary& summary, const DatasetPtr& data,
                        const std::string& folder)
{
    std::string text = titleText(resolved) + "\n";
    if (const std::optional<ClusterResult> sites = readClusterResult(folder)) {
        text += "\n" + blocksText(report::sitesResult(*sites)) + "\n";
    }
    text += paragraphText(report::runHeadline(resolved, summary).str());
    text += summaryRow("Outcome", outcomeName(summary.outcome) + ": " + summary.reason.str());
    text += warningRows(resolved, summary, folder);
    text += summaryRow("Conditions", conditionsText(resolved, summary));
    for (const LocalizedText& sentence : report::assumedConditions(resolved, summary.final.metrics.timeS)) {
        text += summaryRow("", sentence.str());
    }
    if (!resolved.model.init.empty()) {
        text += initialModelRow(resolved, folder);
    }
    text += blocksText(report::runMetrics(resolved, summary));
    text += siteRows(summary, data, resolved.evaluation.metric);
    if (!summary.classes.empty()) {
        report::Table classes = report::classTable(summary.classes, false, summary.classes.size());
        classes.title = {"The final model, by class:", {}};
        text += blocksText({classes});
    }
    return text + padded("Written to", kSummaryIndent) + folder + "\n";  // A path must not be wrapped.
}

}  // namespace gossip::cli
