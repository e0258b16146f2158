// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/worksheet.h"

#include "engine/report/report_format.h"

#include <functional>

namespace gossip::report {

namespace {

using Kind = Paragraph::Kind;

/// Appends a section with one paragraph for each of \p texts that is not empty, unless all are.
void addTextSection(Document& sheet, const char* title, const std::vector<std::string>& texts)
{
    Section section{{title, {}}, {}};
    for (const std::string& text : texts) {
        if (!text.empty()) {
            section.blocks.emplace_back(Paragraph{Kind::plain, {verbatim(text)}});
        }
    }
    addSection(sheet.blocks, section);
}

/// Builds a sheet with the lesson's introduction, one section per step, to which \p complete appends blocks, and
/// further reading.
Document sheetOf(const Lesson& lesson, const std::string& language,
                 const std::function<void(const LessonStep&, Blocks&)>& complete)
{
    Document sheet;
    sheet.title = lesson.title;
    addParagraph(sheet.blocks, Kind::question, {verbatim(lesson.summary.at(language))});
    sheet.scenario = lesson.steps.front().scenario();
    addTextSection(sheet, GOSSIP_TEXT("Key concepts"), {lesson.concepts.at(language)});
    addTextSection(sheet, GOSSIP_TEXT("Experimental setup"), {lesson.setup.at(language)});
    addTextSection(sheet, GOSSIP_TEXT("Formula"), {lesson.formula.at(language), lesson.notation.at(language)});
    int number = 0;
    for (const LessonStep& step : lesson.steps) {
        Section section{
            {GOSSIP_TEXT("Question %1"), {std::to_string(++number)}},
            {Paragraph{Kind::plain,
                       {verbatim(step.scenario().description.at(language)), verbatim(step.question.at(language))}}}};
        complete(step, section.blocks);
        addSection(sheet.blocks, section);
    }
    Section reading{{GOSSIP_TEXT("Further reading"), {}}, {}};
    for (const FurtherReading& each : lesson.reading) {
        addParagraph(reading.blocks, Kind::listItem, {verbatim(each.title + ". " + each.address)});
    }
    addSection(sheet.blocks, reading);
    return sheet;
}

Paragraph ruledLine(const char* what)
{
    return {Kind::ruled, {{what, {}}}};
}

Paragraph modelAnswerParagraph(const std::string& answer)
{
    return {Kind::listItem, {{GOSSIP_TEXT("Model answer:"), {}}, verbatim(answer)}};
}

Table measuredTable(const LessonStep& step, const std::vector<LessonMetrics>& seeds, const std::string& language)
{
    Table table{{}, {}, {{}}};
    for (std::size_t i = 0; i < seeds.size(); ++i) {
        const double measured = seeds[i].at(step.observed);
        table.columns.push_back({{i == 0 ? GOSSIP_TEXT("Seed %1 (used in the lesson)") : GOSSIP_TEXT("Seed %1"),
                                  {std::to_string(step.scenario().seed + i)}}});
        table.rows.front().cells.push_back(verbatim(
            formatLessonValue(step.observed, measured) +
            (step.limits.empty() ? "" : "\n" + step.answers[correctAnswerIndex(step, measured)].at(language))));
    }
    return table;
}

}  // namespace

Document worksheetOf(const Lesson& lesson, const std::string& language)
{
    const Paragraph emptyLine = ruledLine("\u3000");
    Document sheet = sheetOf(lesson, language, [&](const LessonStep& step, Blocks& blocks) {
        if (!step.hasAnswer()) {
            blocks.insert(blocks.end(), {ruledLine(GOSSIP_TEXT("What you tried")), emptyLine, emptyLine,
                                         ruledLine(GOSSIP_TEXT("What you found")), emptyLine, emptyLine});
            return;
        }
        Paragraph boxes{Kind::plain, {{GOSSIP_TEXT("Your prediction:"), {}}}};
        for (const LessonText& answer : step.answers) {
            boxes.sentences.push_back(verbatim("□ " + answer.at(language) + "\u3000\u3000"));
        }
        blocks.insert(blocks.end(), {step.answers.empty() ? ruledLine(GOSSIP_TEXT("Prediction [%]")) : boxes,
                                     ruledLine(GOSSIP_TEXT("Measured result")),
                                     ruledLine(GOSSIP_TEXT("Explanation in your own words")), emptyLine});
    });
    sheet.kind = {GOSSIP_TEXT("Worksheet"), {}};
    sheet.conditions = {GOSSIP_TEXT("Name: ______________________________    Date: ________________"), {}};
    return sheet;
}

Document answerSheetOf(const Lesson& lesson, const LessonAnswers& answers, const std::string& language)
{
    LessonMetrics observed;
    Document sheet = sheetOf(lesson, language, [&](const LessonStep& step, Blocks& blocks) {
        if (!step.hasAnswer()) {
            blocks.emplace_back(Paragraph{
                Kind::note, {{GOSSIP_TEXT("Open question: the result depends on what the student tries."), {}}}});
            if (const std::string& answer = step.modelAnswer.at(language); !answer.empty()) {
                blocks.emplace_back(modelAnswerParagraph(answer));
            }
            return;
        }
        const std::vector<LessonMetrics>& seeds = answers.at(step.id);
        blocks.emplace_back(measuredTable(step, seeds, language));
        if (const std::optional<LocalizedText> typical = describeTypicalResult(step)) {
            blocks.emplace_back(Paragraph{Kind::note, {*typical}});
        }
        blocks.emplace_back(
            modelAnswerParagraph(fillPlaceholders(step.explanation.at(language), lesson, seeds.front(), observed)));
        observed[step.id] = seeds.front().at(step.observed);
    });
    sheet.kind = {GOSSIP_TEXT("Answer key"), {}};
    sheet.conditions = {GOSSIP_TEXT("Measured on this PC. The other seeds show the run-to-run variation."), {}};
    return sheet;
}

}  // namespace gossip::report
