// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/catalog/lesson_catalog.h"

#include <gossip/core/format.h>
#include <gossip/lesson/classroom.h>
#include <gossip/report/worksheet.h>

#include <CLI/CLI.hpp>

#include <memory>
#include <string>
#include <vector>

namespace gossip::cli {

namespace {

/// Arguments of the `lesson` command.
struct LessonArguments {
    std::string action;              ///< "check", "answers", "typical", "worksheet" or "guesses".
    std::string lesson;              ///< The lesson's folder or id.
    std::vector<std::string> paths;  ///< The sheet to write, or the students' guess files to count.
    std::string language;
};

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
            text += padded(formatLessonValue(step.observed, measured), 9, true);
            text += step.limits.empty() ? "" : " \"" + step.answers[correctAnswerIndex(step, measured)].at("en") + "\"";
        }
        text += "\n";
    }
    return printOutput(text);
}

/// Prints the minimum, median and maximum of each step in the form that lesson.json takes.
int printTypicalResults(const Lesson& lesson)
{
    const auto results = computeTypicalResults(lesson, {loadQuietly});
    if (!results) {
        return printDiagnostic(results.error().str(), kExitFailed);
    }
    std::string text;
    for (const LessonStep& step : lesson.steps) {
        if (step.hasAnswer()) {
            const TypicalResult& result = results->at(step.id);
            text += padded(step.id, 16) + "\"typical\": [" + formatFixed(result.minimum, 4) + ", " +
                    formatFixed(result.median, 4) + ", " + formatFixed(result.maximum, 4) + "]\n";
        }
    }
    return printOutput(text);
}

int printGuesses(const Lesson& lesson, const std::vector<std::string>& paths)
{
    const std::vector<std::string> files = findGuessFiles(paths);
    if (files.empty()) {
        return printDiagnostic(
            "No predictions found. Give the students' .guesses files or the folder that contains them", kExitBadInput);
    }
    const Result<LessonAnswers> answers = computeLessonAnswers(lesson, {.load = loadQuietly, .seeds = 1});
    if (!answers) {
        return printDiagnostic(answers.error().str(), kExitFailed);
    }
    const ClassTally tally = tallyGuesses(lesson, *answers, files);
    std::string text = "Students: " + std::to_string(tally.students) +
                       "; completed and verified: " + std::to_string(tally.confirmed) + "\n";
    for (const StepTally& each : tally.steps) {
        const LessonStep& step = lesson.steps[each.step];
        text += "\n" + step.id + ": " + step.question.at("en") + "\n";
        for (std::size_t bin = 0; bin < each.counts.size(); ++bin) {
            text += padded(std::to_string(each.counts[bin]), 5, true) + "  " + binName(step, bin).at("en") +
                    (bin == each.correctBin ? "  <- measured: " + formatLessonValue(step.observed, each.truth) : "") +
                    "\n";
        }
    }
    for (const auto& [file, reason] : tally.rejectedFiles) {
        text += "Skipped " + file + ". " + reason.str() + "\n";
    }
    return printOutput(text);
}

int writeSheet(const Lesson& lesson, const LessonArguments& arguments)
{
    if (arguments.paths.size() != 1) {
        return printDiagnostic("Give one output file that ends in .pdf", kExitBadInput);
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

/// Validates a lesson, computes its answers, writes its worksheet or tallies the guesses of a class. Returns the exit
/// code.
int lessonCommand(const LessonArguments& arguments)
{
    const Result<Lesson> lesson = datasets::findLesson(arguments.lesson);
    if (!lesson) {
        return printDiagnostic(lesson.error().str(), kExitBadInput);
    }
    if (arguments.action == "check") {
        return arguments.paths.empty()
                   ? printOutput("\"" + lesson->title.at("en") +
                                 "\" is valid: " + std::to_string(lesson->steps.size()) + " steps\n")
                   : printDiagnostic("check takes one lesson at a time", kExitBadInput);
    }
    if (arguments.action == "typical") {
        return arguments.paths.empty() ? printTypicalResults(*lesson)
                                       : printDiagnostic("typical takes one lesson at a time", kExitBadInput);
    }
    if (arguments.action == "guesses") {
        return printGuesses(*lesson, arguments.paths);
    }
    return arguments.action == "answers" && arguments.paths.empty() ? printAnswers(*lesson)
                                                                    : writeSheet(*lesson, arguments);
}

}  // namespace

void addLessonCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<LessonArguments>();
    CLI::App* lesson =
        app.add_subcommand("lesson", "Validate a lesson, write its worksheet or answer key, or tally predictions");
    lesson
        ->add_option("ACTION", arguments->action,
                     "check (validate the lesson), answers (run each step with 3 seeds), typical (median and range "
                     "over 20 seeds), worksheet, or guesses (tally the predictions of a class)")
        ->required()
        ->type_name("")
        ->check(CLI::IsMember({"check", "answers", "typical", "worksheet", "guesses"}).description(""));
    lesson->add_option("LESSON", arguments->lesson, "A lesson's name, such as 06-gossip, or its folder")->required();
    lesson->add_option("PATH", arguments->paths,
                       "worksheet, answers: the .pdf file to write; guesses: the students' files or their folder");
    addLanguageOption(*lesson, arguments->language);
    lesson->footer("Lessons in ~/.local/share/gossiplab/lessons appear on the Learn page.\n\n"
                   "Examples:\n  gossiplab-cli lesson check my-lesson\n"
                   "  gossiplab-cli lesson worksheet 06-gossip sheet.pdf --language ja\n"
                   "  gossiplab-cli lesson guesses 06-gossip /mnt/class");
    lesson->callback([arguments, &exitCode] { exitCode = lessonCommand(*arguments); });
}

}  // namespace gossip::cli
