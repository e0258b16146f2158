// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/run/metrics/records.h"
#include "engine/scenario/scenario_document.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

/// A lesson is a directory of experiments whose outcomes the student guesses before running them. The README of the
/// bundled lessons explains how to write one.
namespace gossip {

using LessonText = std::map<std::string, std::string>;  ///< Keyed by language ("en", "ja").

/// Keyed by the metric names that lessons use. The time to target is in seconds, and all other values are fractions.
using LessonMetrics = std::map<std::string, double>;

inline constexpr int kTypicalSeeds = 20;
inline constexpr std::size_t kMaxLessonSteps = 10;

/// What a step's metric comes to with the seeds 1 to kTypicalSeeds.
struct TypicalResult {
    double minimum = 0.0;
    double median = 0.0;
    double maximum = 0.0;
};

/// What a student's rule must do to pass an exercise, besides ending at the target accuracy of its scenario.
struct PassCondition {
    std::optional<std::uint64_t> maxMessages;      ///< The budget for all workers together.
    std::optional<std::uint64_t> messagesPerPair;  ///< What each worker must send to each other one.
    /// A variation of the experiment that the rule must pass too, so that it cannot be tailored to the known one.
    std::optional<ScenarioDocument> variation;
};

/// One experiment of a lesson, with its question.
struct LessonStep {
    std::string id;
    LessonText name;            ///< Labels the curve of its run.
    std::string rival;          ///< The id of an earlier step that runs again in a race with this one. May be empty.
    ScenarioDocument document;  ///< Has the lesson's title, and the step's introductory text as its description.
    /// What the student may change: "exchange_rate", "loss", "faults" or "links".
    std::vector<std::string> controls;
    std::string observed;  ///< The metric to measure (see lessonMetrics()). May be empty.
    /// The metric whose time series the Lab shows below the accuracy. If empty, it is `observed`.
    std::string charted;
    /// The increasing boundaries between the multiple-choice answers, in the metric's unit. If empty, an accuracy is
    /// guessed as a percentage instead. An open question has none, because nothing is guessed.
    std::vector<double> limits;
    std::vector<LessonText> answers;  ///< Has one element more than `limits`, or none if there are no limits.
    LessonText question;
    /// Has placeholders for fillPlaceholders(). Empty for an open question, which can be tried repeatedly.
    LessonText explanation;
    LessonText modelAnswer;                ///< For an open question. The texts may be empty.
    LessonText formula;                    ///< If not empty, it stands in for the lesson's during this step.
    std::string solution;                  ///< Makes an open question an exercise: the text of a rule that solves it.
    std::optional<TypicalResult> typical;  ///< As measured by the lesson's author. In an exercise, of its solution.
    PassCondition pass;                    ///< Applies to an exercise.

    [[nodiscard]] const Scenario& scenario() const { return document.scenario(); }
    [[nodiscard]] bool isExercise() const { return !solution.empty(); }
    /// Returns true if the experiment is the same for every student and its outcome is guessed.
    [[nodiscard]] bool hasAnswer() const { return !observed.empty() && !explanation.empty(); }
    /// Returns true if the answer key runs this step: it has an answer, or it is an exercise with a measured solution.
    [[nodiscard]] bool isInAnswerKey() const { return hasAnswer() || (!observed.empty() && isExercise()); }
};

/// A link to further reading.
struct FurtherReading {
    std::string title;
    std::string address;  ///< Starts with https://.
};

/// A lesson as loaded from its directory.
struct Lesson {
    std::string id;  ///< The name of its directory.
    LessonText title;
    LessonText summary;
    LessonText concepts;  ///< The terms that the lesson teaches. This and the next three texts may be empty.
    LessonText setup;
    LessonText formula;   ///< One line, as ui::drawFormula() reads it.
    LessonText notation;  ///< Explains the formula and its symbols.
    std::vector<LessonStep> steps;
    std::vector<FurtherReading> reading;
    std::string folder;  ///< An absolute path.
};

/// Reads and validates a lesson directory, which is untrusted input. An error states the file, the position and what is
/// allowed.
Result<Lesson> readLesson(const std::string& folder);

/// Computes the lesson metrics of a finished run. Metrics that were not measured are omitted.
/// \param first  The first row of the run's metrics.
LessonMetrics lessonMetrics(const Scenario& scenario, const MetricsRow& first, const Summary& summary);

/// Returns the metrics that form a time series, as of \p record. At the end they are those of lessonMetrics().
/// \param modelBytes  The size of the uncompressed model.
LessonMetrics lessonTimeSeriesAt(const Scenario& scenario, const MetricsRow& first, const Record& record,
                                 double modelBytes);

/// Returns what the formulas of the bundled lessons predict for lessonTimeSeriesAt() at a time [s], where they
/// apply.
std::function<LessonMetrics(double)> lessonFormulas(const Scenario& scenario);

/// Returns the index of the answer that is correct for the value \p measured.
std::size_t correctAnswerIndex(const LessonStep& step, double measured);

/// Formats \p value of the lesson metric \p metric with its unit.
std::string formatLessonValue(const std::string& metric, double value);

/// Returns the sentence that states the median and range of a step's typical result, or nullopt if the step has none
/// or the range is a single value.
std::optional<LocalizedText> describeTypicalResult(const LessonStep& step);

/// Replaces each {name} in \p text with the result of \p lookup. A name is either a metric of the step's run, such as
/// {traffic_share}, or the id of an earlier step, which stands for the value observed there.
std::string fillPlaceholders(const std::string& text,
                             const std::function<std::string(const std::string& placeholder)>& lookup);

/// Replaces the placeholders with measured values.
/// \param own  The metrics of the step's run.
/// \param observed  The values observed in earlier steps, keyed by step id. A step that was skipped is quoted with its
///                  typical median.
std::string fillPlaceholders(const std::string& text, const Lesson& lesson, const LessonMetrics& own,
                             const LessonMetrics& observed);

/// The measured results of one step.
struct StepAnswers {
    std::vector<LessonMetrics> seeds;  ///< First for the step's own seed, then for the following seeds.
    /// For the step's own seed: lessonTimeSeriesAt() and the workers' mean accuracy, by metric and time [s].
    std::map<std::string, std::map<double, double>> timeSeries;
};
using LessonAnswers = std::map<std::string, StepAnswers>;  ///< Keyed by step id.

/// Options for computeLessonAnswers().
struct AnswerOptions {
    /// Loads the dataset. Called only for training workloads.
    std::function<Result<DatasetPtr>(const Scenario&)> load;
    int seeds = 3;
    std::function<void(double share)> progress = {};  ///< Called after every run, on the calling thread.
    std::stop_token stop = {};                        ///< Cancels the computation, which then returns an error.
};

/// Runs every step of the answer key, without intervention and as fast as possible, and blocks until all are done.
/// Each result includes the metric that its step observes.
Result<LessonAnswers> computeLessonAnswers(const Lesson& lesson, const AnswerOptions& options);

/// Runs every step of the answer key with the seeds 1 to kTypicalSeeds, whatever `options.seeds` says.
/// \return The results by step id.
Result<std::map<std::string, TypicalResult>> computeTypicalResults(Lesson lesson, AnswerOptions options);

}  // namespace gossip
