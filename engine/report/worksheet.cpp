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

constexpr const char* kWideSpace = "\u3000";  // The ideographic space.

/// Appends a paragraph without its trailing line feeds, unless \p text is empty.
void addLessonText(Blocks& blocks, Kind kind, const std::string& text)
{
    if (!text.empty()) {
        addParagraph(blocks, kind, {verbatim(text.substr(0, text.find_last_not_of('\n') + 1))});
    }
}

/// Returns the chart of \p metric with a curve for each of \p answers. Without any, it has fixed axes to draw on, which
/// reveal nothing about the result.
LineFigure timeSeriesFigure(const Lesson& lesson, const std::string& metric, const LessonAnswers& answers,
                            const std::string& language)
{
    LineFigure figure;
    figure.x = {.title = {GOSSIP_TEXT("Time [s]"), {}}, .minimum = 0.0};
    figure.y =
        lessonTimeSeriesAxis(metric).value_or(Axis{.title = {GOSSIP_TEXT("Accuracy [%]"), {}}, .maximum = 100.0});
    if (answers.empty()) {
        figure.y.minimum = figure.y.scale == Axis::Scale::logarithmic ? 0.1 : 0.0;
        figure.y.maximum = 100.0;
    }
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const LessonStep& step = lesson.steps[i];
        figure.x.maximum = std::max(figure.x.maximum.value_or(0.0), step.scenario().stop.seconds);
        if (answers.contains(step.id) && answers.at(step.id).timeSeries.contains(metric)) {
            Line& line = figure.lines.emplace_back(lessonStepLine(i, lessonStepColor(lesson.steps, i)));
            line.name = verbatim(std::to_string(i + 1) + ". " + step.name.at(language));
            for (const auto& [timeS, value] : answers.at(step.id).timeSeries.at(metric)) {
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
            const bool hasOwnChart = lessonTimeSeriesAxis(step.observed) && step.scenario().protocol.script.empty();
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
        section.blocks.emplace_back(FigureRow{{timeSeriesFigure(lesson, metric, answers, language)}});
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
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const LessonStep& step = lesson.steps[i];
        Section section{{GOSSIP_TEXT("Question %1"), {std::to_string(i + 1)}}, {}};
        addParagraph(section.blocks, Kind::plain,
                     {verbatim(step.scenario().description.at(language)), verbatim(step.question.at(language))});
        if (!step.isExercise()) {  // The formula of an exercise describes only the rule that it starts from.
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

/// Returns a table of one row, with the measured value for each seed and the answer that this value makes correct.
Table measuredTable(const LessonStep& step, const std::vector<LessonMetrics>& seeds, const std::string& language)
{
    Table table;
    Table::Row row;
    for (std::size_t i = 0; i < seeds.size(); ++i) {
        const LocalizedText title{i == 0 ? GOSSIP_TEXT("Seed %1 (used in the lesson)") : GOSSIP_TEXT("Seed %1"),
                                  {std::to_string(step.scenario().seed + i)}};
        table.columns.push_back({title});
        const double measured = seeds[i].at(step.observed);
        std::string cell = formatLessonValue(step.observed, measured);
        if (!step.limits.empty()) {
            cell += "\n" + step.answers[correctAnswerIndex(step, measured)].at(language);
        }
        row.cells.push_back(verbatim(cell));
    }
    table.rows.push_back(row);
    return table;
}

/// Returns a check box for each possible answer or, if the answer is a number, a line to write it on.
Paragraph predictionField(const LessonStep& step, const std::string& language)
{
    if (step.answers.empty()) {
        return ruledLine(GOSSIP_TEXT("Prediction [%]"));
    }
    Paragraph boxes{Kind::plain, {{GOSSIP_TEXT("Your prediction:"), {}}}};
    for (const LessonText& answer : step.answers) {
        boxes.sentences.push_back(verbatim("□ " + answer.at(language) + kWideSpace + kWideSpace));
    }
    return boxes;
}

/// Appends the step's rule, if it has one, and the space in which the student answers.
void addStudentPart(const Lesson& lesson, const LessonStep& step, const std::string& language, Blocks& blocks)
{
    addLessonText(blocks, Kind::code, step.scenario().protocol.script);
    if (step.isExercise()) {
        addParagraph(blocks, Kind::plain,
                     {{GOSSIP_TEXT("Start from the rule above. Hand in your rule as a .lua file, and this sheet "
                                   "with your result and why the rule works. It will be checked with:"),
                       {}}});
        addLessonText(blocks, Kind::code, "gossiplab-cli grade " + lesson.id + "/" + step.id + " FILE.lua");
    }
    const Paragraph emptyLine = ruledLine(kWideSpace);
    if (step.hasAnswer()) {
        blocks.emplace_back(predictionField(step, language));
        blocks.emplace_back(ruledLine(GOSSIP_TEXT("Measured result")));
        blocks.emplace_back(ruledLine(GOSSIP_TEXT("Explanation in your own words")));
        blocks.emplace_back(emptyLine);
        return;
    }
    const std::size_t emptyLines = step.isExercise() ? 6 : 2;  // An exercise fills a page.
    for (const char* title : {GOSSIP_TEXT("What you tried"), GOSSIP_TEXT("What you found")}) {
        blocks.emplace_back(ruledLine(title));
        blocks.insert(blocks.end(), emptyLines, emptyLine);
    }
}

/// Appends the model answer and the solution of a step that asks for no prediction.
void addOpenQuestionAnswer(const LessonStep& step, const std::string& language, Blocks& blocks)
{
    if (!step.isExercise()) {
        addParagraph(blocks, Kind::note,
                     {{GOSSIP_TEXT("Open question: the result depends on what the student tries."), {}}});
    }
    const std::string& answer = step.modelAnswer.at(language);
    if (!answer.empty()) {
        blocks.emplace_back(modelAnswerParagraph(answer));
    }
    addLessonText(blocks, Kind::code, step.solution);
}

/// Appends the command with which the teacher runs all solutions of an exercise.
void addGradingCommand(const Lesson& lesson, const LessonStep& step, Blocks& blocks)
{
    addParagraph(blocks, Kind::plain,
                 {{GOSSIP_TEXT("This command marks a folder of handed-in files, with the seed that the students "
                               "had. Of a scenario file, only the rule counts."),
                   {}}});
    addLessonText(blocks, Kind::code, "gossiplab-cli grade " + lesson.id + "/" + step.id + " homework -o grades.csv");
}

}  // namespace

Document worksheetOf(const Lesson& lesson, const std::string& language)
{
    Document sheet = sheetOf(lesson, {}, language, [&](const LessonStep& step, Blocks& blocks) {
        addStudentPart(lesson, step, language, blocks);
    });
    sheet.kind = {GOSSIP_TEXT("Worksheet"), {}};
    sheet.conditions = {GOSSIP_TEXT("Name: ______________________________    Date: ________________"), {}};
    return sheet;
}

Document answerSheetOf(const Lesson& lesson, const LessonAnswers& answers, const std::string& language)
{
    LessonMetrics observed;  // The results of the earlier steps, which an explanation may quote.
    Document sheet = sheetOf(lesson, answers, language, [&](const LessonStep& step, Blocks& blocks) {
        if (!step.hasAnswer()) {
            addOpenQuestionAnswer(step, language, blocks);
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
            addGradingCommand(lesson, step, blocks);
        }
        observed[step.id] = seeds.front().at(step.observed);
    });
    sheet.kind = {GOSSIP_TEXT("Answer key"), {}};
    sheet.conditions = {GOSSIP_TEXT("Measured on this PC. The other seeds show the run-to-run variation."), {}};
    return sheet;
}

}  // namespace gossip::report
