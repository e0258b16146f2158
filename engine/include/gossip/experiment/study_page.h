// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/study.h>

#include <array>
#include <optional>
#include <vector>

namespace gossip {

/// The one page that presents a study. The window, presenter mode, the command line, the report and the workbook all
/// show this value and add no result of their own.
struct StudyPage {
    enum class Unit { none, share, seconds, bytes, money };
    struct Cell {
        LocalizedText text;                ///< Such as "9 %" or "61 MB of models".
        LocalizedText interval = {};       ///< Such as "(6–13)", shown less prominently after the text. May be empty.
        std::optional<double> value = {};  ///< The unrounded number in the row's unit, for spreadsheets.
        std::optional<ConfidenceInterval> bounds = {};
    };
    struct Row {
        LocalizedText label;
        LocalizedText help;  ///< Explains the row to a reader who does not know the term.
        Unit unit = Unit::none;
        bool isDetail = false;  ///< True for a row about one site, which is indented below the row that it details.
        std::array<Cell, kStudyArms.size()> cells = {};
    };

    LocalizedText headline;  ///< The answer in one sentence.
    std::array<LocalizedText, kStudyArms.size()> columns;
    std::optional<StudyArm> recommended;        ///< The column to emphasize.
    std::vector<Row> rows;                      ///< At most 14. Empty while there are no results.
    std::vector<LocalizedText> recommendation;  ///< At most two sentences: what to do, and the next step.
    std::vector<LocalizedText> warnings;        ///< Facts that a reader must not miss, shown with the recommendation.
    std::vector<LocalizedText> notes;           ///< Small print: how the numbers were obtained.
};

StudyPage studyPage(const Study& study);

/// Returns sentences on what the study does not show, for the report and the details.
std::vector<LocalizedText> studyLimitations(const Study& study);

/// Returns one sentence per paired difference with its interval and number of seeds, and one on the tuning.
std::vector<LocalizedText> studyEvidence(const Study& study);

}  // namespace gossip
