// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/experiment/study/prices.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/experiment/study/study_page.h"
#include "engine/report/blocks.h"

#include <optional>
#include <string>
#include <vector>

/// The report on a run, comparison or study. Times are seconds on the run's clock, and fractions range from 0 to 1.
namespace gossip::report {

/// The blocks of a report, with what its pages and its file say about it.
struct Document {
    TextByLanguage title;      ///< If empty, studyQuestion() is the title.
    LocalizedText kind;        ///< The type of report, such as "Report of a run".
    LocalizedText conditions;  ///< One-line summary of the experimental conditions.
    Blocks blocks = {};
    std::string date;   ///< Local date of the measurement or of a study's report, such as "2026-12-22".
    Scenario scenario;  ///< The resolved scenario, embedded in the report file as provenance.
    /// Set for a study. It fills the first page, and the blocks follow.
    std::optional<StudyPage> studyPage = {};
    StudyImages studyImages = {};
    std::vector<LocalizedText> chartContext = {};  ///< What a chart needs besides `conditions` to stand on its own.
};

/// Names the dataset and the model for the caption of a chart, except those that one of \p variedKeys changes.
/// \param datasetLabel  The display name of a built-in dataset.
std::vector<LocalizedText> dataAndModelLabels(const Scenario& scenario, const std::string& datasetLabel,
                                              const std::vector<std::string>& variedKeys = {});

/// The choices that apply only to the report of a study. Each text may be empty.
struct StudyReportOptions {
    std::string title;
    std::string author;
    std::string company;
    bool hasImages = false;  ///< Shows test images on page 1, which then leave this computer with the report.
};

/// Inputs to a report that the folder does not contain.
struct Options {
    ProductionAssumptions line;  ///< The prices of a study.
    /// Set to datasets::isSynthetic(). It is injected because the engine does not depend on the datasets module.
    bool (*isSynthetic)(const DatasetSpec& data) = nullptr;
    /// Set to datasets::datasetLabel(), for the same reason.
    std::string (*datasetLabel)(const DatasetSpec& data) = nullptr;
    /// Set to datasets::areBuiltInClasses(). Only such class names are translated.
    bool (*areBuiltInClasses)(const std::vector<std::string>& names) = nullptr;
    StudyReportOptions study = {};
};

/// Builds the report for a run, comparison or study folder, which may be incomplete. Blocks while reading the folder.
/// If `options.line` has prices, they replace those in a study's folder.
Result<Document> buildReport(const std::string& folder, const Options& options = {});

/// Returns the charts that sum up a report: its curves over time or, if it has none, its first figure.
std::vector<Figure> mainChartsOf(const Document& document);

/// Returns the question that a study answers, which is the default title of its report.
LocalizedText studyQuestion();

}  // namespace gossip::report
