// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/worksheet.h"

#include "engine/lessons/lesson_metric_names.h"
#include "engine/report/lesson_chart.h"
#include "engine/report/report_format.h"

#include <functional>
#include <set>

namespace gossip::report {

namespace {

using Kind = Paragraph::Kind;

/// Appends a paragraph, unless \p text is empty.
void addLessonText(Blocks& blocks, Kind kind, const std::string& text)
{
    if (!text.empty()) {
        addParagraph(blocks, kind, {verbatim(text.substr(0, text.find_last_not_of('\n') + 1))});
    }
}

/// Returns the chart of \p metric with a curve for each of \p answers. Without any, it has fixed axes to draw on, which
/// reveal nothing about the result.
LineFigure courseFigure(const Lesson& lesson, const std::string& metric, const LessonAnswers& answers,
                        const std::string& language)
{
    LineFigure figure;
    figure.x = {.title = {GOSSIP_TEXT("Time [s]"), {}}, .minimum = 0.0};
    figure.y = lessonCourseAxis(metric).value_or(Axis{.title = {GOSSIP_TEXT("Accuracy [%]"), {}}, .maximum = 100.0});
    if (answers.empty()) {
        figure.y.minimum = figure.y.scale == Axis::Scale::logarithmic ? 0.1 : 0.0;
        figure.y.maximum = 100.0;
    }
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const LessonStep& step = lesson.steps[i];
        figure.x.maximum = std::max(figure.x.maximum.value_or(0.0), step.scenario().stop.seconds);
        if (answers.contains(step.id) && answers.at(step.id).courses.contains(metric)) {
            Line& line = figure.lines.emplace_back(lessonStepLine(i, lessonStepColor(lesson.steps, i)));
            line.name = verbatim(std::to_string(i + 1) + ". " + step.name.at(language));
            for (const auto& [timeS, value] : answers.at(step.id).courses.at(metric)) {
                line.points.push_back({timeS, 100.0 * value});
            }
        }
    }
    return figure;
}

/// Returns a chart for each metric that the lesson's answers are read from.
Section curvesSection(const Lesson& lesson, const LessonAnswers& answers, const std::string& language)
{
    std::set<std::string> metrics;
    for (const LessonStep& step : lesson.steps) {
        if (step.isInAnswerKey()) {
            // The listing of a rule needs the room that a second chart would take.
            const bool hasOwnChart = lessonCourseAxis(step.observed) && step.scenario().protocol.script.empty();
            metrics.insert(hasOwnChart ? step.observed : lessons::kAccuracyMean);
        }
    }
    Section section{{GOSSIP_TEXT("Curves"), {}}, {}};
    if (answers.empty() && !metrics.empty()) {
        addParagraph(section.blocks, Kind::plain,
                     {{GOSSIP_TEXT("Before each run, sketch the curve that you expect, and label it with the number of "
                                   "the question. Then add the measured curve."),
                       {}}});
    }
    for (const std::string& metric : metrics) {
        section.blocks.emplace_back(FigureRow{{courseFigure(lesson, metric, answers, language)}});
    }
    return section;
}

/// Builds a sheet with the lesson's introduction, the curves of \p answers, one section per step, to which \p complete
/// appends blocks, and further reading.
Document sheetOf(const Lesson& lesson, const LessonAnswers& answers, const std::string& language,
                 const std::function<void(const LessonStep&, Blocks&)>& complete)
{
    Document sheet;
    sheet.title = lesson.title;
    addParagraph(sheet.blocks, Kind::question, {verbatim(lesson.summary.at(language))});
    sheet.scenario = lesson.steps.front().scenario();
    Section concepts{{GOSSIP_TEXT("Key concepts"), {}}, {}};
    addLessonText(concepts.blocks, Kind::plain, lesson.concepts.at(language));
    Section setup{{GOSSIP_TEXT("Experimental setup"), {}}, {}};
    addLessonText(setup.blocks, Kind::plain, lesson.setup.at(language));
    Section formula{{GOSSIP_TEXT("Formula"), {}}, {}};
    addLessonText(formula.blocks, Kind::formula, lesson.formula.at(language));
    addLessonText(formula.blocks, Kind::plain, lesson.notation.at(language));
    for (const Section& section : {concepts, setup, formula, curvesSection(lesson, answers, language)}) {
        addSection(sheet.blocks, section);
    }
    int number = 0;
    for (const LessonStep& step : lesson.steps) {
        Section section{
            {GOSSIP_TEXT("Question %1"), {std::to_string(++number)}},
            {Paragraph{Kind::plain,
                       {verbatim(step.scenario().description.at(language)), verbatim(step.question.at(language))}}}};
        if (step.solution.empty()) {  // The formula of an exercise describes only the rule that it starts from.
            addLessonText(section.blocks, Kind::formula, step.formula.at(language));
        }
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
    Document sheet = sheetOf(lesson, {}, language, [&](const LessonStep& step, Blocks& blocks) {
        addLessonText(blocks, Kind::code, step.scenario().protocol.script);
        if (!step.solution.empty()) {
            addParagraph(blocks, Kind::plain,
                         {{GOSSIP_TEXT("Start from the rule above. Hand in your rule as a .lua file, and this sheet "
                                       "with your result and why the rule works. It will be checked with:"),
                           {}}});
            addLessonText(blocks, Kind::code, "gossiplab-cli run " + lesson.id + "/" + step.id + " --rule FILE.lua");
        }
        if (!step.hasAnswer()) {
            for (const char* title : {GOSSIP_TEXT("What you tried"), GOSSIP_TEXT("What you found")}) {
                blocks.emplace_back(ruledLine(title));
                blocks.insert(blocks.end(), step.solution.empty() ? 2 : 6, emptyLine);  // An exercise fills a page.
            }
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
    Document sheet = sheetOf(lesson, answers, language, [&](const LessonStep& step, Blocks& blocks) {
        if (!step.hasAnswer()) {
            if (step.solution.empty()) {
                addParagraph(blocks, Kind::note,
                             {{GOSSIP_TEXT("Open question: the result depends on what the student tries."), {}}});
            }
            if (const std::string& answer = step.modelAnswer.at(language); !answer.empty()) {
                blocks.emplace_back(modelAnswerParagraph(answer));
            }
            addLessonText(blocks, Kind::code, step.solution);
        }
        if (!step.isInAnswerKey()) {
            return;
        }
        const std::vector<LessonMetrics>& seeds = answers.at(step.id).seeds;
        blocks.emplace_back(measuredTable(step, seeds, language));
        if (const std::optional<LocalizedText> typical = describeTypicalResult(step)) {
            blocks.emplace_back(Paragraph{Kind::note, {*typical}});
        }
        if (step.hasAnswer()) {
            blocks.emplace_back(
                modelAnswerParagraph(fillPlaceholders(step.explanation.at(language), lesson, seeds.front(), observed)));
        } else {
            addParagraph(
                blocks, Kind::plain,
                {{GOSSIP_TEXT("This command marks a folder of handed-in files, with the seed that the students "
                              "had. Of a scenario file, only the rule counts."),
                  {}}});
            addLessonText(blocks, Kind::code,
                          "gossiplab-cli compare " + lesson.id + "/" + step.id + " --seeds " +
                              std::to_string(step.scenario().seed) + " --rule homework/*");
        }
        observed[step.id] = seeds.front().at(step.observed);
    });
    sheet.kind = {GOSSIP_TEXT("Answer key"), {}};
    sheet.conditions = {GOSSIP_TEXT("Measured on this PC. The other seeds show the run-to-run variation."), {}};
    return sheet;
}

}  // namespace gossip::report
