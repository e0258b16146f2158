// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>
#include <string_view>
#include <vector>

/// Parses the texts of a lesson in one language from a Markdown file of headings, paragraphs and lists.
namespace gossip::lessons {

/// The texts of one lesson step in one language.
struct StepContent {
    std::string id;
    int line = 0;  ///< Line number of the step's heading.
    std::string description;
    std::string question;
    std::vector<std::string> answers;
    std::string explanation;
    std::string modelAnswer;
    std::string name = {};
    std::string formula = {};
};

/// The texts of a lesson in one language.
struct LessonContent {
    std::string title;
    std::string summary;
    std::string concepts;
    std::string setup;
    std::string formula;
    std::string notation;
    std::vector<StepContent> steps;
};

/// Parses \p markdown and checks the length of each text.
/// \param file  The file name to use in error messages.
Result<LessonContent> parseLessonMarkdown(std::string_view markdown, const std::string& file);

}  // namespace gossip::lessons
