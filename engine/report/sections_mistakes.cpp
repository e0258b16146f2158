// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/format.h"
#include "engine/report/findings.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"
#include "engine/run/metrics/derived_metrics.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxClassRows = 24;

LocalizedText formatPercentOrDash(std::optional<double> share)
{
    return verbatim(share ? formatPercent(*share) : "–");
}

/// Returns the per-class metrics. With more than kMaxClassRows classes, only those with the lowest recall are listed.
Table classScoreTable(std::vector<ClassScore> classes, bool isBuiltIn)
{
    Table table{.title = {GOSSIP_TEXT("Results by class"), {}},
                .columns = {{{GOSSIP_TEXT("Class"), {}}},
                            {{GOSSIP_TEXT("Test samples"), {}}, true},
                            {{GOSSIP_TEXT("Recall"), {}}, true},
                            {{GOSSIP_TEXT("Precision"), {}}, true}},
                .rows = {}};
    if (classes.size() > kMaxClassRows) {
        std::stable_sort(classes.begin(), classes.end(), [](const ClassScore& a, const ClassScore& b) {
            return a.recall.value_or(1.0) < b.recall.value_or(1.0);
        });
        table.note = {GOSSIP_TEXT("The %1 of %2 classes with the lowest recall."),
                      {std::to_string(kMaxClassRows), std::to_string(classes.size())}};
        classes.resize(kMaxClassRows);
    }
    for (const ClassScore& score : classes) {
        table.rows.push_back({{nameMessage(classLabel(score.name, isBuiltIn)), verbatim(formatCount(score.samples)),
                               formatPercentOrDash(score.recall), formatPercentOrDash(score.precision)}});
    }
    return table;
}

HeatMap confusionFigureOf(const Evaluation& evaluation, const std::vector<TextArgument>& names)
{
    HeatMap matrix{.title = {GOSSIP_TEXT("Confusion matrix"), {}},
                   .rowTitle = {GOSSIP_TEXT("True class"), {}},
                   .columnTitle = {GOSSIP_TEXT("Predicted class"), {}},
                   .rowNames = {},
                   .columnNames = {},
                   .cells = {}};
    std::transform(names.begin(), names.end(), std::back_inserter(matrix.rowNames), nameMessage);
    fillWithCounts(matrix, evaluation.confusion, true);
    return matrix;
}

void addInspection(const Inspection& inspection, const ProductionAssumptions& terms, std::vector<Block>& blocks)
{
    const ThresholdPoint& at = inspection.point();
    const ProductionForecast line = forecastProduction(inspection.test, at.test, terms);
    blocks.emplace_back(
        Paragraph{Paragraph::Kind::plain,
                  {describeInspectionErrors(inspection.misses(at), inspection.falseAlarms(at)),
                   {GOSSIP_TEXT("In 1,000 parts with %1 defects, expect %2 missed defects and %3 parts to reinspect."),
                    {formatFixed(line.defects, 0), formatFixed(line.missed, 1), formatFixed(line.rejected(), 0)}}}});
    for (const LocalizedText& conclusion : inspectionConclusions(inspection)) {
        blocks.emplace_back(Paragraph{Paragraph::Kind::listItem, {conclusion}});
    }
}

}  // namespace

Section errorsSection(const RunReportData& run, const Options& options)
{
    Section section{{GOSSIP_TEXT("Error analysis"), {}}, {}};
    if (const auto note = run.files.summary ? evaluatedWorkerNote(run.scenario(), *run.files.summary) : std::nullopt) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, {*note}});
    }
    if (run.inspection) {
        addInspection(*run.inspection, options.line, section.blocks);
    }
    if (run.files.summary && run.files.summary->evaluation && run.page().needsClassTable) {
        const Evaluation& evaluation = *run.files.summary->evaluation;
        const bool isBuiltIn = options.areBuiltInClasses != nullptr && options.areBuiltInClasses(run.files.classNames);
        std::vector<TextArgument> names;
        for (const std::string& name : run.files.classNames) {
            names.push_back(classLabel(name, isBuiltIn));
        }
        section.blocks.emplace_back(classScoreTable(run.files.summary->classes, isBuiltIn));
        section.blocks.emplace_back(FigureRow{{confusionFigureOf(evaluation, names)}});
    }
    if (!options.images.images.empty()) {
        section.blocks.emplace_back(options.images);
    }
    return section;
}

}  // namespace gossip::report
