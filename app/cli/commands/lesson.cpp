// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/terminal_format.h"
#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "datasets/catalog/lesson_catalog.h"

#include <gossip/core/format.h>
#include <gossip/lesson/classroom.h>
#include <gossip/report/worksheet.h>

namespace gossip::cli {

namespace {

Result<DatasetPtr> loadQuietly(const Scenario& scenario)
{
    return loadData(scenario, true);
}

/// Prints the value measured in each step for three seeds and, for multiple-choice steps, the correct answer.
int printAnswers(const Lesson& lesson)
{
    const Result<LessonAnswers> answers = computeLessonAnswers(lesson, {loadQuietly});
    if (!answers) {
        return printDiagnostic(answers.error().str(), kExitFailed);
    }
    std::string text;
    for (const LessonStep& step : lesson.steps) {
        if (!step.hasAnswer()) {
            continue;
        }
        text += padded(step.id, 16) + padded(step.observed, 18);
        for (const LessonMetrics& metrics : answers->at(step.id)) {
            const double measured = metrics.at(step.observed);
            text += padded(formatPercent(measured), 9, true);
            text += step.limits.empty() ? "" : " \"" + step.answers[correctAnswerIndex(step, measured)].at("en") + "\"";
        }
        text += "\n";
    }
    return printOutput(text);
}

int printGuesses(const Lesson& lesson, const std::vector<std::string>& paths)
{
    const std::vector<std::string> files = findGuessFiles(paths);
    if (files.empty()) {
        return printDiagnostic("No guesses were found: name the pupils' .guesses files, or their folder",
                               kExitBadInput);
    }
    const Result<LessonAnswers> answers = computeLessonAnswers(lesson, {.load = loadQuietly, .seeds = 1});
    if (!answers) {
        return printDiagnostic(answers.error().str(), kExitFailed);
    }
    const ClassTally tally = tallyGuesses(lesson, *answers, files);
    std::string text = "Pupils counted: " + std::to_string(tally.students) +
                       "; with every step confirmed by the seed: " + std::to_string(tally.confirmed) + "\n";
    for (const StepTally& each : tally.steps) {
        const LessonStep& step = lesson.steps[each.step];
        text += "\n" + step.id + ": " + step.question.at("en") + "\n";
        for (std::size_t bin = 0; bin < each.counts.size(); ++bin) {
            text += padded(std::to_string(each.counts[bin]), 5, true) + "  " + binName(step, bin).at("en") +
                    (bin == each.correctBin ? "  <- measured: " + formatPercent(each.truth) : "") + "\n";
        }
    }
    for (const auto& [file, reason] : tally.rejectedFiles) {
        text += "Left out: " + file + ". " + reason.str() + "\n";
    }
    return printOutput(text);
}

int writeSheet(const Lesson& lesson, const LessonArguments& arguments)
{
    if (arguments.paths.size() != 1) {
        return printDiagnostic("Name one file to write, which ends in .pdf or .html", kExitBadInput);
    }
    return writeDocument(arguments.paths.front(), arguments.language,
                         [&](const std::string& language) -> Result<report::Document> {
                             if (arguments.action == "worksheet") {
                                 return report::worksheetOf(lesson, language);
                             }
                             const Result<LessonAnswers> answers = computeLessonAnswers(lesson, {loadQuietly});
                             GOSSIP_TRY(answers);
                             return report::answerSheetOf(lesson, *answers, language);
                         });
}

}  // namespace

int lessonCommand(const LessonArguments& arguments)
{
    const Result<Lesson> lesson = datasets::findLesson(arguments.lesson);
    if (!lesson) {
        return printDiagnostic(lesson.error().str(), kExitBadInput);
    }
    if (arguments.action == "check") {
        return arguments.paths.empty()
                   ? printOutput("\"" + lesson->title.at("en") +
                                 "\" is sound: " + std::to_string(lesson->steps.size()) + " steps\n")
                   : printDiagnostic("check takes one lesson at a time", kExitBadInput);
    }
    if (arguments.action == "guesses") {
        return printGuesses(*lesson, arguments.paths);
    }
    return arguments.action == "answers" && arguments.paths.empty() ? printAnswers(*lesson)
                                                                    : writeSheet(*lesson, arguments);
}

}  // namespace gossip::cli
