// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "race/figures.h"
#include "report/findings.h"
#include "report/words.h"

#include <algorithm>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMostClasses = 24;  // rows of a table

Message shareOr(std::optional<double> share)
{
    return plain(share ? shareText(*share) : "–");
}

/// Of very many classes those that are recognised worst.
Table classScoreTable(std::vector<ClassScore> classes)
{
    Table table{.title = {GOSSIP_TEXT("Class by class"), {}},
                .columns = {{{GOSSIP_TEXT("Class"), {}}},
                            {{GOSSIP_TEXT("Test pictures"), {}}, true},
                            {{GOSSIP_TEXT("Recognised"), {}}, true},
                            {{GOSSIP_TEXT("Right when named"), {}}, true}},
                .rows = {}};
    if (classes.size() > kMostClasses) {
        std::stable_sort(classes.begin(), classes.end(), [](const ClassScore& a, const ClassScore& b) {
            return a.recall.value_or(1.0) < b.recall.value_or(1.0);
        });
        table.note = {GOSSIP_TEXT("The %1 of %2 classes that are recognised worst."),
                      {std::to_string(kMostClasses), std::to_string(classes.size())}};
        classes.resize(kMostClasses);
    }
    for (const ClassScore& score : classes) {
        table.rows.push_back(
            {{plain(score.name), plain(countText(score.samples)), shareOr(score.recall), shareOr(score.precision)}});
    }
    return table;
}

Matrix confusionOf(const Evaluation& evaluation, const std::vector<std::string>& names)
{
    Matrix matrix{.title = {GOSSIP_TEXT("What it is taken for"), {}},
                  .rows = {GOSSIP_TEXT("What it is"), {}},
                  .columns = {GOSSIP_TEXT("What the model says"), {}},
                  .names = {},
                  .counts = evaluation.confusion,
                  .marksDiagonal = true};
    std::transform(names.begin(), names.end(), std::back_inserter(matrix.names),
                   [](const std::string& name) { return plain(name); });
    return matrix;
}

void addInspection(const Inspection& inspection, const LineTerms& terms, std::vector<Block>& blocks)
{
    const ThresholdPoint& at = inspection.point();
    const LineView line = onTheLine(inspection.test, at.test, terms);
    blocks.emplace_back(Paragraph{
        Paragraph::Kind::plain,
        {ofMistakes(inspection.misses(at), inspection.falseAlarms(at)).sentence,
         {GOSSIP_TEXT("Of 1,000 pieces with %1 defective ones, %2 defects would pass and %3 pieces would be looked at "
                      "again."),
          {race::fixedText(line.defects, 0), race::fixedText(line.missed, 1), race::fixedText(line.toLookAt(), 0)}}}});
    for (const Message& conclusion : conclusions(inspection, at)) {
        blocks.emplace_back(Paragraph{Paragraph::Kind::point, {conclusion}});
    }
}

}  // namespace

Section mistakesOf(const RunView& run, const Options& options)
{
    Section section{{GOSSIP_TEXT("What the model gets wrong"), {}}, {}};
    if (run.inspection) {
        addInspection(*run.inspection, options.line, section.blocks);
    }
    if (run.files.summary && run.files.summary->evaluation) {
        const Evaluation& evaluation = *run.files.summary->evaluation;
        if (const auto worst = ofConfusion(evaluation.confusion, run.files.classNames)) {
            section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, {*worst}});
        }
        section.blocks.emplace_back(classScoreTable(run.files.summary->classes));
        section.blocks.emplace_back(Figures{{confusionOf(evaluation, run.files.classNames)}});
    }
    if (!options.pictures.pictures.empty()) {
        section.blocks.emplace_back(options.pictures);
    }
    return section;
}

}  // namespace gossip::report
