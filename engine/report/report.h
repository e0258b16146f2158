// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset_info.h"
#include "engine/report/blocks.h"
#include "engine/report/study/study_page.h"
#include "engine/study/prices.h"
#include "engine/study/study_folder.h"

#include <optional>
#include <string>
#include <vector>

/// The report on a run, comparison or study. Times are seconds on the run's clock, and fractions range from 0 to 1.
namespace gossip::report {

/// The blocks of a report, with what its pages and its file say about it.
struct Document {
    TextByLanguage title;      ///< If empty, studyQuestion() is the title.
    LocalizedText kind;        ///< The type of report, such as "Run report".
    LocalizedText conditions;  ///< One-line summary of the experimental conditions.
    Blocks blocks = {};
    std::string date;   ///< Local date of the measurement or of a study's report, such as "2026-12-22".
    Scenario scenario;  ///< The resolved scenario, embedded in the report file as provenance.
    /// Set for a study. It fills the first page, and the blocks follow.
    std::optional<StudyPage> studyPage = {};
    StudyImages studyImages = {};
    std::vector<LocalizedText> chartContext = {};  ///< What a chart needs besides `conditions` to stand on its own.
};

/// The choices that apply only to the report of a study. Each text may be empty.
struct StudyReportOptions {
    std::string title = {};
    std::string author = {};
    std::string company = {};
    bool hasImages = false;  ///< Shows test images on page 1, which then leave this computer with the report.
    ProductionAssumptions prices = {};  ///< Unless they are blank, they replace those in the folder.
};

/// Builds the report for a run, comparison or study folder, which may be incomplete. Blocks while reading the folder.
Result<Document> buildReport(const std::string& folder, const DatasetDescriber& describe,
                             const StudyReportOptions& options = {});

/// Returns assumedConditions() of the run or comparison in \p folder. Blocks while reading the folder.
Result<std::vector<LocalizedText>> readAssumedConditions(const std::string& folder);

/// Returns the charts that sum up a report: its curves over time or, if it has none, its first figure.
std::vector<Figure> mainChartsOf(const Document& document);

/// Returns the question that a study answers, which is the default title of its report.
LocalizedText studyQuestion();

}  // namespace gossip::report
