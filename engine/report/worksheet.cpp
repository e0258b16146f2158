// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/report/worksheet.h>

#include "report/report_format.h"

#include <gossip/core/format.h>

#include <functional>

namespace gossip::report {

namespace {

using Kind = Paragraph::Kind;

/// Builds a sheet with one section per lesson step, to which \p complete appends blocks, followed by further reading.
Document sheetOf(const Lesson& lesson, const std::string& language,
                 const std::function<void(const LessonStep&, std::vector<Block>&)>& complete)
{
    Document sheet;
    sheet.title = lesson.title;
    sheet.question = verbatim(lesson.summary.at(language));
    sheet.scenario = lesson.steps.front().scenario;
    for (const LessonStep& step : lesson.steps) {
        Section section{
            {GOSSIP_TEXT("Question %1"), {std::to_string(sheet.sections.size() + 1)}},
            {Paragraph{Kind::plain,
                       {verbatim(step.scenario.description.at(language)), verbatim(step.question.at(language))}}}};
        complete(step, section.blocks);
        sheet.sections.push_back(std::move(section));
    }
    if (!lesson.reading.empty()) {
        sheet.sections.push_back({{GOSSIP_TEXT("Further reading"), {}}, {}});
    }
    for (const FurtherReading& each : lesson.reading) {
        sheet.sections.back().blocks.emplace_back(
            Paragraph{Kind::listItem, {verbatim(each.title + ". " + each.address)}});
    }
    return sheet;
}

Paragraph ruledLine(const char* what)
{
    return {Kind::ruled, {{what, {}}}};
}

Table measuredTable(const LessonStep& step, const std::vector<LessonMetrics>& seeds, const std::string& language)
{
    Table table{{}, {}, {{}}};
    for (std::size_t i = 0; i < seeds.size(); ++i) {
        const double measured = seeds[i].at(step.observed);
        table.columns.push_back({{i == 0 ? GOSSIP_TEXT("Seed %1, as in the lesson") : GOSSIP_TEXT("Seed %1"),
                                  {std::to_string(step.scenario.seed + i)}}});
        table.rows.front().cells.push_back(verbatim(
            formatPercent(measured) +
            (step.limits.empty() ? "" : "\n" + step.answers[correctAnswerIndex(step, measured)].at(language))));
    }
    return table;
}

}  // namespace

Document worksheetOf(const Lesson& lesson, const std::string& language)
{
    Document sheet = sheetOf(lesson, language, [&](const LessonStep& step, std::vector<Block>& blocks) {
        if (!step.hasAnswer()) {
            blocks.insert(blocks.end(),
                          {ruledLine(GOSSIP_TEXT("What I tried")), ruledLine(GOSSIP_TEXT("What I found"))});
            return;
        }
        Paragraph boxes;
        for (const LessonText& answer : step.answers) {
            boxes.sentences.push_back(verbatim("□ " + answer.at(language) + "\u3000\u3000"));
        }
        blocks.insert(blocks.end(), {step.answers.empty() ? ruledLine(GOSSIP_TEXT("My guess [%]")) : boxes,
                                     ruledLine(GOSSIP_TEXT("Measured [%]")),
                                     ruledLine(GOSSIP_TEXT("Why, in my own words")), ruledLine("\u3000")});
    });
    sheet.kind = {GOSSIP_TEXT("Worksheet"), {}};
    sheet.conditions = {GOSSIP_TEXT("Name: ______________________________    Date: ________________"), {}};
    return sheet;
}

Document answerSheetOf(const Lesson& lesson, const LessonAnswers& answers, const std::string& language)
{
    LessonMetrics observed;
    Document sheet = sheetOf(lesson, language, [&](const LessonStep& step, std::vector<Block>& blocks) {
        if (!step.hasAnswer()) {
            blocks.emplace_back(Paragraph{
                Kind::note, {{GOSSIP_TEXT("An open question: what comes out depends on what the pupil tries."), {}}}});
            return;
        }
        const std::vector<LessonMetrics>& seeds = answers.at(step.id);
        blocks.emplace_back(measuredTable(step, seeds, language));
        blocks.emplace_back(Paragraph{
            Kind::listItem, {verbatim(fillPlaceholders(step.explanation.at(language), seeds.front(), observed))}});
        observed[step.id] = seeds.front().at(step.observed);
    });
    sheet.kind = {GOSSIP_TEXT("Answers for the teacher"), {}};
    sheet.conditions = {GOSSIP_TEXT("Measured on this PC. The other seeds show how much of a figure is chance."), {}};
    return sheet;
}

}  // namespace gossip::report
