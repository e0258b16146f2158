// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson.h>
#include <gossip/report.h>

#include <string>

/// A lesson on paper, from its own files. `language` is "en" or "ja", the one that the document will be set in.
namespace gossip::report {

/// For a pupil: the questions, with room for the guess, what was measured, and why.
Document worksheetOf(const Lesson& lesson, const std::string& language);

/// For the teacher: the same questions, what comes out with each seed, and the reasons.
Document answerSheetOf(const Lesson& lesson, const LessonAnswers& answers, const std::string& language);

}  // namespace gossip::report
