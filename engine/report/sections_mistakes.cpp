// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/format.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"
#include "engine/run/metrics/derived_metrics.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxClassRows = 24;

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

}  // namespace

Section errorsSection(const RunReportData& run, const Options& options)
{
    Section section{{GOSSIP_TEXT("Error analysis"), {}}, {}};
    if (const auto note = run.files.summary ? evaluatedWorkerNote(run.scenario(), *run.files.summary) : std::nullopt) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, {*note}});
    }
    if (run.summary.evaluation) {
        const Evaluation& evaluation = *run.summary.evaluation;
        const bool isBuiltIn = options.areBuiltInClasses != nullptr && options.areBuiltInClasses(run.files.classNames);
        std::vector<TextArgument> names;
        for (const std::string& name : run.files.classNames) {
            names.push_back(classLabel(name, isBuiltIn));
        }
        section.blocks.emplace_back(classTable(run.summary.classes, isBuiltIn, kMaxClassRows));
        section.blocks.emplace_back(FigureRow{{confusionFigureOf(evaluation, names)}});
    }
    if (!options.images.images.empty()) {
        section.blocks.emplace_back(options.images);
    }
    return section;
}

}  // namespace gossip::report
