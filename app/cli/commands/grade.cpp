// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "datasets/homework/homework.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/process.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/lessons/grading.h"
#include "engine/lessons/lesson_catalog.h"
#include "engine/lessons/lesson_metric_names.h"
#include "engine/report/worksheet.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <memory>
#include <ranges>
#include <thread>

namespace gossip::cli {

namespace {

/// Arguments of the `grade` command.
struct GradeArguments {
    std::string exercise;  ///< LESSON/STEP or, for an answer key, LESSON.
    std::vector<std::string> submissions;
    std::string csvFile;
    std::string answerKey;
    std::string language;
    bool quiet = false;
};

/// A row of the table and of the CSV file.
struct GradedSubmission {
    std::string student;
    Grade grade;
    std::string reason;  ///< The shortfalls, translated.
    std::string file;    ///< See Submission::ruleFile.
};

Result<LessonStep> findExercise(const std::filesystem::path& name)
{
    const bool lacksStep = !name.has_parent_path() || namesLesson(name.string());
    const std::string lessonName = lacksStep ? name.string() : name.parent_path().string();
    GOSSIP_TRY_ASSIGN(const Lesson lesson, findLesson(lessonName));
    std::vector<std::string> exercises;
    for (const LessonStep& step : lesson.steps) {
        if (!canBeGraded(step)) {
            continue;
        }
        if (!lacksStep && step.id == name.filename().string()) {
            return step;
        }
        exercises.push_back(lessonName + "/" + step.id);
    }
    if (exercises.empty()) {
        return error("The lesson %1 has no exercise with a pass condition", {lessonName});
    }
    return error("%1 is not an exercise. Choose one of %2", {name.string(), formatNameList(exercises)});
}

/// Students choose their names and error messages. These may hold control characters that would forge rows, or
/// invalid UTF-8.
std::string gradeCellText(const std::string& text)
{
    constexpr std::size_t kMaxCellLength = 400;
    return truncateForDisplay(text.substr(0, validUtf8Length(text)), kMaxCellLength);
}

/// Grades on all cores. A run waits for TBB's threads, so the graders are threads of their own.
std::vector<Grade> gradeAll(const LessonStep& exercise, const std::vector<datasets::Submission>& submissions,
                            const DatasetPtr& data, bool quiet)
{
    std::vector<Grade> grades(submissions.size());
    StatusLine status(quiet);
    std::atomic<std::size_t> next = 0;
    const auto gradeRest = [&](bool showsProgress) {
        for (std::size_t i = next++; i < grades.size(); i = next++) {
            if (showsProgress) {
                status.show("Grading " + std::to_string(i + 1) + " of " + std::to_string(grades.size()));
            }
            const Result<std::string>& rule = submissions[i].rule;
            grades[i] = rule ? gradeRule(exercise, *rule, data) : Grade{.shortfalls = {rule.error().message}};
        }
    };
    std::vector<std::jthread> helpers;
    for (int thread = 1; thread < threadBudget(); ++thread) {
        helpers.emplace_back(gradeRest, /*showsProgress=*/false);
    }
    gradeRest(/*showsProgress=*/true);
    helpers.clear();
    status.clear();
    return grades;
}

GradedSubmission describeGrade(const datasets::Submission& submission, const Grade& grade,
                               const TextTranslator& translate)
{
    std::string reason;
    for (const LocalizedText& shortfall : grade.shortfalls) {
        reason += reason.empty() ? "" : " ";
        reason += translate(shortfall);
    }
    return {gradeCellText(submission.student), grade, gradeCellText(reason), gradeCellText(submission.ruleFile)};
}

std::string gradesCsv(const std::vector<GradedSubmission>& submissions)
{
    std::string text = csvHeader({"student", "passed", "accuracy", "messages", "reason", "file"});
    for (const auto& [student, grade, reason, file] : submissions) {
        const std::string passed = grade.hasPassed() ? "yes" : "no";
        const std::string accuracy = grade.accuracy ? formatFixed(*grade.accuracy, 4) : "";
        const std::string messages = grade.messages ? std::to_string(*grade.messages) : "";
        text += csvField(student) + ',' + passed + ',' + accuracy + ',' + messages + ',';
        text += csvField(reason) + ',' + csvField(file) + '\n';
    }
    return text;
}

std::string gradesText(const std::vector<GradedSubmission>& submissions)
{
    constexpr int kCellWidth = 10;
    constexpr int kMaxNameWidth = 36;  // A longer name is printed in full, and pushes its own row to the right.
    int nameWidth = kCellWidth;
    for (const GradedSubmission& submission : submissions) {
        nameWidth = std::clamp(displayWidth(submission.student), nameWidth, kMaxNameWidth);
    }
    const auto row = [nameWidth](const std::string& name, const TableRow& numbers, const std::string& result) {
        std::string cells = padded(name, nameWidth);
        for (const std::string& number : numbers) {
            cells += padded(number, kCellWidth, /*alignRight=*/true);
        }
        return wrapWithPrefix(cells + "  ", result, kMaxTableWidth);
    };
    std::string text = row("Student", {"Accuracy", "Messages"}, "Result");
    for (const auto& [student, grade, reason, file] : submissions) {
        const std::string accuracy = grade.accuracy ? formatLessonValue(lessons::kAccuracyMean, *grade.accuracy) : "–";
        const std::string messages = grade.messages ? formatCount(*grade.messages) : "–";
        text += row(student, {accuracy, messages}, grade.hasPassed() ? "Passed" : "Not passed. " + reason);
    }
    const auto passed = std::ranges::count_if(submissions, &Grade::hasPassed, &GradedSubmission::grade);
    return text + "\n" + std::to_string(passed) + " of " + std::to_string(submissions.size()) + " passed.\n";
}

std::string passedOverText(const std::vector<std::string>& files)
{
    if (files.empty()) {
        return {};
    }
    std::string text = "Passed over:\n";
    for (const std::string& file : files) {
        text += "  " + gradeCellText(file) + "\n";
    }
    return text + "\n";
}

Result<int> gradeSubmissions(const GradeArguments& arguments)
{
    if (!arguments.csvFile.empty() && lowercaseExtension(arguments.csvFile) != "csv") {
        return error("--out: \"%1\" must end in .csv", {arguments.csvFile});
    }
    GOSSIP_TRY_ASSIGN(const LessonStep exercise, findExercise(arguments.exercise));
    GOSSIP_TRY_ASSIGN(const datasets::Homework homework,
                      datasets::readHomework(arguments.submissions, arguments.csvFile));
    GOSSIP_TRY_ASSIGN(const TextTranslator translate, exportTranslator(arguments.language));
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, loadData(exercise.scenario(), arguments.quiet));

    const std::vector<Grade> grades = gradeAll(exercise, homework.submissions, data, arguments.quiet);
    std::vector<GradedSubmission> graded;
    for (const auto& [submission, grade] : std::views::zip(homework.submissions, grades)) {
        graded.push_back(describeGrade(submission, grade, translate));
    }

    const int exitCode = printOutput(passedOverText(homework.passedOver) + gradesText(graded));
    if (arguments.csvFile.empty()) {
        return exitCode;
    }
    const Result<void> written = platform::writeFileAtomically(arguments.csvFile, gradesCsv(graded));
    return written ? exitCode : printDiagnostic(written.error().str(), kExitFailed);
}

Result<int> writeAnswerKey(const GradeArguments& arguments)
{
    if (lowercaseExtension(arguments.answerKey) != "pdf") {
        return error("--answer-key: \"%1\" must end in .pdf", {arguments.answerKey});
    }
    GOSSIP_TRY_ASSIGN(const Lesson lesson, findLesson(arguments.exercise));
    StatusLine status(arguments.quiet);
    const AnswerOptions options{
        .load = [](const Scenario& scenario) { return loadData(scenario, /*quiet=*/true); },
        .progress = [&status](double share) { status.show("Running the experiments: " + formatPercent(share)); }};
    GOSSIP_TRY_ASSIGN(const LessonAnswers answers, computeLessonAnswers(lesson, options));
    status.clear();
    const std::string language = orSystemLanguage(arguments.language);
    const Result<void> written =
        writeDocument(report::answerSheetOf(lesson, answers, language), arguments.answerKey, language);
    return written ? printOutput(arguments.answerKey + "\n") : printDiagnostic(written.error().str(), kExitFailed);
}

}  // namespace

void addGradeCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<GradeArguments>();
    CLI::App* command = app.add_subcommand("grade", "Mark homework, or write the answer key of a lesson");
    command
        ->add_option("EXERCISE", arguments->exercise,
                     "LESSON/STEP, where LESSON is a folder or a name from list lessons")
        ->required();
    command->add_option("FILE", arguments->submissions,
                        "The class as one folder or zip file, or one folder, zip file or Lua file per student");
    command->add_option("-o,--out", arguments->csvFile, "Also write the grades to this CSV file")->type_name("FILE");
    command->add_option("--answer-key", arguments->answerKey, "Instead, write the answer key of a whole LESSON as PDF")
        ->type_name("FILE")
        ->excludes("FILE", "--out");
    addLanguageOption(*command, arguments->language);
    addQuietFlag(*command, arguments->quiet);
    command->footer("Examples:\n"
                    "  gossiplab-cli grade 08-rule/budget homework -o grades.csv\n"
                    "  gossiplab-cli grade 08-rule --answer-key key.pdf");
    command->callback([arguments, &exitCode] {
        exitCode = exitCodeOf(arguments->answerKey.empty() ? gradeSubmissions(*arguments) : writeAnswerKey(*arguments));
    });
}

}  // namespace gossip::cli
