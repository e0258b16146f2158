// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson.h>
#include <gossip/result.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

/// A lesson in a class: what each pupil guessed, as a file without a name in it, and all of these counted.
namespace gossip {

inline constexpr const char* kGuessesEnding = ".guesses";

/// What a pupil expected of a step before it ran for the first time.
struct Guess {
    std::optional<int> value;  ///< [%] on the chart, or the number of an answer; empty: it was run without one
    std::optional<double> measured = {};  ///< 0–1, of the pupil's run; empty: none went to its end left alone
};

struct PupilGuesses {
    std::string pupil;                        ///< random, so that copies of a file are known as such
    std::map<std::string, Guess> steps = {};  ///< by id; only those that have an answer
};

/// Writes LESSON-PUPIL.guesses into a folder, which is made if need be; a kill leaves the old or the new file.
/// \return its path
Result<std::string> handIn(const Lesson& lesson, const PupilGuesses& guesses, const std::string& folder);

/// Those of \p paths that are named like such files, and all such in those that are folders; at most a thousand.
std::vector<std::string> findGuesses(const std::vector<std::string>& paths);

/// The id of the lesson that such a file is of.
Result<std::string> lessonOfGuesses(const std::string& file);

/// The guesses of a class on one step.
struct StepTally {
    std::size_t step = 0;     ///< its place in the lesson
    double truth = 0.0;       ///< 0–1, measured on this PC
    std::vector<int> counts;  ///< of each answer, or of 0–9 %, 10–19 %, … 90–100 %
    std::size_t right = 0;    ///< in which of these the truth lies
};

struct ClassTally {
    struct LeftOut {
        std::string file;  ///< without its folder
        Message why;
    };
    int pupils = 0;     ///< who are counted
    int confirmed = 0;  ///< of them: ran every step to its end, and it came out as here
    std::vector<StepTally> steps;
    std::vector<LeftOut> leftOut;
};

/// Counts the files that are whole, of this very lesson, no copies, and whose figures are what the lesson's seed gives
/// here. That finds accidents and edits by hand; it is no proof against somebody who reads this program.
/// \param answers  of \p lesson
ClassTally tallyGuesses(const Lesson& lesson, const LessonAnswers& answers, const std::vector<std::string>& files);

/// What one of StepTally::counts counts: an answer, or "10–19".
LessonText binName(const LessonStep& step, std::size_t bin);

}  // namespace gossip
