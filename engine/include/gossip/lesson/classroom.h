// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/lesson/lesson.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

/// Classroom use of lessons: each student submits their guesses as an anonymous file, and the files are then tallied.
namespace gossip {

inline constexpr const char* kGuessesExtension = ".guesses";

/// A student's prediction for a lesson step, made before its first run.
struct Guess {
    /// A percentage on the chart or the index of an answer. Unset if the step was run without a guess.
    std::optional<int> value;
    /// The result of the student's run, from 0 to 1. Unset if no run finished without intervention.
    std::optional<double> measured = {};
};

/// All guesses of one student for one lesson.
struct StudentGuesses {
    std::string studentId;                    ///< Random, so that copies of a file can be detected.
    std::map<std::string, Guess> steps = {};  ///< Keyed by step id. Holds only steps that have an answer.
};

/// Atomically writes the file LESSON-STUDENT.guesses into \p folder, which is created if necessary.
/// \return The path of the file.
Result<std::string> submitGuesses(const Lesson& lesson, const StudentGuesses& guesses, const std::string& folder);

/// Returns the .guesses files among \p paths and directly inside the directories among them, at most 1,000.
std::vector<std::string> findGuessFiles(const std::vector<std::string>& paths);

/// Returns the id of the lesson that a .guesses file belongs to.
Result<std::string> lessonIdOfGuessFile(const std::string& file);

/// The distribution of a class's guesses for one step.
struct StepTally {
    std::size_t step = 0;        ///< Index of the step in the lesson.
    double truth = 0.0;          ///< The value measured on this PC, from 0 to 1.
    std::vector<int> counts;     ///< Guesses per answer, or per bin of 0–9 %, 10–19 %, … 90–100 %.
    std::size_t correctBin = 0;  ///< The index in `counts` that contains the true value.
};

/// The tallied guesses of a whole class.
struct ClassTally {
    struct RejectedFile {
        std::string file;  ///< File name without the directory.
        LocalizedText reason;
    };
    int students = 0;   ///< Number of students whose files were accepted.
    int confirmed = 0;  ///< Number of those who finished every step with the same results as on this PC.
    std::vector<StepTally> steps;
    std::vector<RejectedFile> rejectedFiles;
};

/// Tallies the files that are intact, belong to this version of the lesson, are not copies, and whose results match
/// what the lesson's seed yields on this PC. These checks catch accidents and manual edits, but not deliberate forgery
/// based on the source code.
/// \param answers  The result of computeLessonAnswers() for \p lesson.
ClassTally tallyGuesses(const Lesson& lesson, const LessonAnswers& answers, const std::vector<std::string>& files);

/// Returns the label of one bin of StepTally::counts: the text of an answer, or a range such as "10–19".
LessonText binName(const LessonStep& step, std::size_t bin);

}  // namespace gossip
