// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "cli/status_line.h"
#include "datasets/io/text_encoding.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/lessons/grading.h"
#include "engine/lessons/lesson_catalog.h"
#include "engine/lessons/lesson_metric_names.h"
#include "engine/report/worksheet.h"
#include "engine/scenario/rule_file.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <set>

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
    std::string path;
    Grade grade;
    std::string reason;  ///< The shortfalls, translated.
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

/// Adds \p path or, if it is a folder, the files below it that are not hidden. An empty folder counts as a file, so
/// that a student who has handed in nothing gets a row too.
void collectSubmissions(const std::filesystem::path& path, std::set<std::string>& files)
{
    std::error_code notAFolder;
    bool hasEntries = false;
    for (const auto& entry : std::filesystem::directory_iterator(path, notAFolder)) {
        if (entry.path().filename().string().starts_with('.')) {
            continue;
        }
        hasEntries = true;
        if (entry.is_symlink()) {  // Descending into links could go on forever.
            files.insert(entry.path().string());
        } else {
            collectSubmissions(entry.path(), files);
        }
    }
    if (!hasEntries) {
        files.insert(path.string());
    }
}

Result<std::set<std::string>> submissionFiles(const GradeArguments& arguments)
{
    std::set<std::string> files;
    std::error_code missing;
    for (const std::string& path : arguments.submissions) {
        if (!std::filesystem::exists(path, missing)) {
            return error("There is no file or folder %1", {path});
        }
        collectSubmissions(path, files);
    }
    // The grades of an earlier call may lie among the submissions.
    std::erase_if(
        files, [&](const std::string& file) { return std::filesystem::equivalent(file, arguments.csvFile, missing); });
    if (files.empty()) {
        return error("Name the files to grade, or their folder");
    }
    return files;
}

/// Students choose their file names and error messages. These may be in CP932, as in a zip file from Windows, or hold
/// control characters that would forge rows.
std::string gradeCellText(std::string text)
{
    constexpr std::size_t kMaxCellLength = 400;
    if (validUtf8Length(text) < text.size()) {
        const std::vector<std::uint8_t> bytes(text.begin(), text.end());
        const Result<std::string> decoded = datasets::decodeText(bytes, "auto", {});
        text = decoded ? *decoded : text.substr(0, validUtf8Length(text));
    }
    return truncateForDisplay(text, kMaxCellLength);
}

GradedSubmission gradeSubmission(const LessonStep& exercise, const std::string& path, const DatasetPtr& data,
                                 const TextTranslator& translate)
{
    const Result<std::string> rule = readRuleFile(path);
    const Grade grade = rule ? gradeRule(exercise, *rule, data) : Grade{.shortfalls = {rule.error().message}};
    std::string reason;
    for (const LocalizedText& shortfall : grade.shortfalls) {
        reason += reason.empty() ? "" : " ";
        reason += translate(shortfall);
    }
    return {gradeCellText(path), grade, gradeCellText(reason)};
}

std::string gradesCsv(const std::vector<GradedSubmission>& submissions)
{
    std::string text = std::string(kByteOrderMark) + "submission,passed,accuracy,messages,reason\n";
    for (const auto& [path, grade, reason] : submissions) {
        const std::string passed = grade.hasPassed() ? "yes" : "no";
        const std::string accuracy = grade.accuracy ? formatFixed(*grade.accuracy, 4) : "";
        const std::string messages = grade.messages ? std::to_string(*grade.messages) : "";
        text += csvField(path) + ',' + passed + ',' + accuracy + ',' + messages + ',' + csvField(reason) + '\n';
    }
    return text;
}

std::string gradesText(const std::vector<GradedSubmission>& submissions)
{
    constexpr int kCellWidth = 10;
    int nameWidth = kCellWidth;
    for (const GradedSubmission& submission : submissions) {
        nameWidth = std::max(nameWidth, displayWidth(elided(submission.path)));
    }
    const auto row = [nameWidth](const std::string& name, const TableRow& numbers, const std::string& result) {
        std::string cells = padded(elided(name), nameWidth);
        for (const std::string& number : numbers) {
            cells += padded(number, kCellWidth, /*alignRight=*/true);
        }
        return wrapWithPrefix(cells + "  ", result, kMaxTableWidth);
    };
    std::string text = row("Submission", {"Accuracy", "Messages"}, "Result");
    for (const auto& [path, grade, reason] : submissions) {
        const std::string accuracy = grade.accuracy ? formatLessonValue(lessons::kAccuracyMean, *grade.accuracy) : "–";
        const std::string messages = grade.messages ? formatCount(*grade.messages) : "–";
        text += row(path, {accuracy, messages}, grade.hasPassed() ? "Passed" : "Not passed. " + reason);
    }
    const auto passed = std::ranges::count_if(submissions, &Grade::hasPassed, &GradedSubmission::grade);
    return text + "\n" + std::to_string(passed) + " of " + std::to_string(submissions.size()) + " passed.\n";
}

Result<int> gradeSubmissions(const GradeArguments& arguments)
{
    if (!arguments.csvFile.empty() && lowercaseExtension(arguments.csvFile) != "csv") {
        return error("--out: \"%1\" must end in .csv", {arguments.csvFile});
    }
    GOSSIP_TRY_ASSIGN(const LessonStep exercise, findExercise(arguments.exercise));
    GOSSIP_TRY_ASSIGN(const std::set<std::string> files, submissionFiles(arguments));
    GOSSIP_TRY_ASSIGN(const TextTranslator translate, exportTranslator(arguments.language));
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, loadData(exercise.scenario(), arguments.quiet));

    StatusLine status(arguments.quiet);
    std::vector<GradedSubmission> graded;
    for (const std::string& file : files) {
        status.show("Grading " + std::to_string(graded.size() + 1) + " of " + std::to_string(files.size()));
        graded.push_back(gradeSubmission(exercise, file, data, translate));
    }
    status.clear();

    const int exitCode = printOutput(gradesText(graded));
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
                        "Lua files, scenario files of which only the rule counts, or folders of them");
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
