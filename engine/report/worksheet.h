// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"
#include "engine/report/report.h"

#include <string>

/// Printable sheets generated from a lesson. `language` is the language in which the document will be typeset, "en" or
/// "ja".
namespace gossip::report {

/// Returns the student's worksheet: the setup, the formula, empty axes, and the questions with their rules and with
/// space for a prediction, the measured value and an explanation.
Document worksheetOf(const Lesson& lesson, const std::string& language);

/// Returns the teacher's answer sheet: the measured curves, the result for each seed, the model answers and solutions.
Document answerSheetOf(const Lesson& lesson, const LessonAnswers& answers, const std::string& language);

}  // namespace gossip::report
