// SPDX-License-Identifier: GPL-3.0-or-later
// Measures and formats the metrics of lessons, and computes their answer keys.
#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/lessons/lesson.h"
#include "engine/lessons/lesson_metric_names.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"
#include "engine/run/run.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace gossip {

namespace {

using MaybeNumber = std::optional<double>;

/// Returns nullopt unless both numbers are set, \p whole is positive and the quotient is finite.
MaybeNumber ratio(MaybeNumber part, MaybeNumber whole)
{
    if (part && whole && *whole > 0.0 && std::isfinite(*part / *whole)) {
        return *part / *whole;
    }
    return std::nullopt;
}

/// Returns the plain mean of \p column over the running workers, or nullopt if none has a value there.
MaybeNumber meanOfWorkers(const Record& record, MaybeNumber WorkerRow::*column)
{
    double sum = 0.0;
    int count = 0;
    for (const WorkerRow& worker : record.workers) {
        if (worker.alive && worker.*column) {
            sum += *(worker.*column);
            ++count;
        }
    }
    return ratio(sum, double(count));
}

MaybeNumber meanError(const MetricsRow& first, const Record& last)
{
    const MaybeNumber mean = meanOfWorkers(last, &WorkerRow::value);
    if (!mean || !first.valueMean) {
        return std::nullopt;
    }
    return ratio(std::abs(*mean - *first.valueMean), std::abs(*first.valueMean));
}

/// Returns the steps so far as a share of those that the whole run would have if no worker waited or failed. As a time
/// series, it therefore rises from 0 to at most about 1.
MaybeNumber stepsDone(const Scenario& scenario, const MetricsRow& last)
{
    const double possible = effectiveWorkerCount(scenario) * std::max(last.timeS, scenario.stop.seconds) * 1000.0 /
                            std::max(scenario.workers.stepMs, 1e-9);
    return ratio(double(last.steps), possible);
}

double uncompressedModelBytes(const Summary& summary)
{
    return double(sizeof(float)) * double(summary.modelParameters);
}

/// Returns the number of decimals that shows a percentage with about two significant digits.
int decimalsForPercent(double percent)
{
    // The two limits are the values from which rounding gives 0.1 and 10.
    if (percent < 0.095) {
        return 2;
    }
    return percent < 9.95 ? 1 : 0;
}

void addIfMeasured(LessonMetrics& values, const char* name, MaybeNumber value)
{
    if (value) {
        values[name] = *value;
    }
}

void addTimeSeries(const Scenario& scenario, const std::vector<Record>& records, double modelBytes,
                   StepAnswers& answers)
{
    for (const Record& record : records) {
        LessonMetrics values = lessonTimeSeriesAt(scenario, records.front().metrics, record, modelBytes);
        addIfMeasured(values, lessons::kAccuracyMean, scoreOf(record.metrics, scenario.evaluation.metric));
        for (const auto& [metric, value] : values) {
            answers.timeSeries[metric][record.metrics.timeS] = value;
        }
    }
}

/// Runs \p step with the next seed that \p answers lacks, and adds the result.
Result<void> runLessonStep(const LessonStep& step, DatasetPtr data, const std::stop_token& stop, StepAnswers& answers)
{
    Scenario scenario = step.scenario();
    scenario.seed += answers.seeds.size();
    if (step.isExercise()) {
        scenario.protocol.script = step.solution;
    }
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Run> run, Run::start(scenario, std::move(data), {}));
    const std::stop_callback onStop(stop, [&run] { run->requestStop(); });
    const Summary& summary = run->wait();
    RunUpdate update;
    run->drain(update);
    if (summary.outcome != RunState::finished || update.delta.records.empty()) {
        return Error{summary.reason};
    }
    LessonMetrics values = lessonMetrics(scenario, update.delta.records.front().metrics, summary);
    if (!values.contains(step.observed)) {
        return error(GOSSIP_TEXT("Step \"%1\" observes %2, but its run produced no such value."),
                     {step.id, step.observed});
    }
    if (answers.seeds.empty()) {
        addTimeSeries(scenario, update.delta.records, uncompressedModelBytes(summary), answers);
    }
    answers.seeds.push_back(std::move(values));
    return {};
}

}  // namespace

LessonMetrics lessonTimeSeriesAt(const Scenario& scenario, const MetricsRow& first, const Record& record,
                                 double modelBytes)
{
    const MetricsRow& now = record.metrics;
    LessonMetrics values;
    if (scenario.workload != Workload::training) {
        addIfMeasured(values, lessons::kDifferencesLeft, ratio(now.consensusDistance, first.consensusDistance));
    }
    addIfMeasured(values, lessons::kMeanError, meanError(first, record));
    addIfMeasured(values, lessons::kProbability, meanOfWorkers(record, &WorkerRow::probability));
    addIfMeasured(values, lessons::kStepsDone, stepsDone(scenario, now));
    addIfMeasured(values, lessons::kTrafficShare,
                  ratio(now.payloadBytes, allReducePayloadBytes(scenario, modelBytes, now.steps)));
    return values;
}

LessonMetrics lessonMetrics(const Scenario& scenario, const MetricsRow& first, const Summary& summary)
{
    LessonMetrics values = lessonTimeSeriesAt(scenario, first, summary.final, uncompressedModelBytes(summary));
    addIfMeasured(values, lessons::kAccuracy, averagedScore(summary.final.metrics, scenario.evaluation.metric));
    addIfMeasured(values, lessons::kAccuracyMean, scoreOf(summary.final.metrics, scenario.evaluation.metric));
    addIfMeasured(values, lessons::kTimeToTarget, summary.timeToTargetS);
    return values;
}

std::string formatLessonValue(const std::string& metric, double value)
{
    if (metric == lessons::kTimeToTarget) {
        return formatFixed(value, 1) + " s";
    }
    const double percent = 100.0 * value;
    if (metric == lessons::kAccuracy || metric == lessons::kAccuracyMean) {
        // Targets are whole percentages, and a result that misses one must not be rounded up to it.
        return formatFixed(std::min(percent, std::floor(percent + 1e-9) + 0.9), 1) + " %";
    }
    return formatFixed(percent, decimalsForPercent(percent)) + " %";
}

std::optional<LocalizedText> describeTypicalResult(const LessonStep& step)
{
    const auto format = [&step](double value) { return formatLessonValue(step.observed, value); };
    if (!step.typical || format(step.typical->minimum) == format(step.typical->maximum)) {
        return std::nullopt;
    }
    return LocalizedText{GOSSIP_TEXT("Over %1 seeds: median %2, range %3 to %4."),
                         {std::to_string(kTypicalSeeds), format(step.typical->median), format(step.typical->minimum),
                          format(step.typical->maximum)}};
}

std::size_t correctAnswerIndex(const LessonStep& step, double measured)
{
    return std::size_t(std::upper_bound(step.limits.begin(), step.limits.end(), measured) - step.limits.begin());
}

std::string fillPlaceholders(const std::string& text,
                             const std::function<std::string(const std::string& placeholder)>& lookup)
{
    std::string filled;
    std::size_t done = 0;
    for (std::size_t open = text.find('{'); open != std::string::npos; open = text.find('{', done)) {
        const std::size_t close = text.find('}', open);
        if (close == std::string::npos) {
            break;
        }
        filled.append(text, done, open - done).append(lookup(text.substr(open + 1, close - open - 1)));
        done = close + 1;
    }
    return filled.append(text, done);
}

std::string fillPlaceholders(const std::string& text, const Lesson& lesson, const LessonMetrics& own,
                             const LessonMetrics& observed)
{
    return fillPlaceholders(text, [&](const std::string& placeholder) -> std::string {
        if (own.contains(placeholder)) {  // On a name clash, the run's own metric wins.
            return formatLessonValue(placeholder, own.at(placeholder));
        }
        for (const LessonStep& step : lesson.steps) {
            if (step.id == placeholder && observed.contains(placeholder)) {
                return formatLessonValue(step.observed, observed.at(placeholder));
            }
            if (step.id == placeholder && step.typical) {
                return formatLessonValue(step.observed, step.typical->median);
            }
        }
        return "–";
    });
}

Result<LessonAnswers> computeLessonAnswers(const Lesson& lesson, const AnswerOptions& options)
{
    const auto runs = options.seeds * std::ranges::count_if(lesson.steps, &LessonStep::isInAnswerKey);
    int done = 0;
    LessonAnswers answers;
    for (const LessonStep& step : lesson.steps) {
        if (!step.isInAnswerKey()) {
            continue;
        }
        DatasetPtr data;
        if (step.scenario().workload == Workload::training) {
            GOSSIP_TRY_ASSIGN(data, options.load(step.scenario()));
        }
        for (int seed = 0; seed < options.seeds; ++seed) {
            GOSSIP_TRY(runLessonStep(step, data, options.stop, answers[step.id]));
            ++done;
            if (options.progress) {
                options.progress(done / double(runs));
            }
        }
    }
    return answers;
}

Result<std::map<std::string, TypicalResult>> computeTypicalResults(Lesson lesson, AnswerOptions options)
{
    for (LessonStep& step : lesson.steps) {
        step.document = *step.document.with({"seed=1"});
    }
    options.seeds = kTypicalSeeds;
    GOSSIP_TRY_ASSIGN(const LessonAnswers answers, computeLessonAnswers(lesson, options));
    std::map<std::string, TypicalResult> results;
    for (const LessonStep& step : lesson.steps) {
        if (!step.isInAnswerKey()) {
            continue;
        }
        std::vector<double> values;
        for (const LessonMetrics& metrics : answers.at(step.id).seeds) {
            values.push_back(metrics.at(step.observed));
        }
        std::sort(values.begin(), values.end());
        const double median = 0.5 * (values[(kTypicalSeeds - 1) / 2] + values[kTypicalSeeds / 2]);
        results[step.id] = {.minimum = values.front(), .median = median, .maximum = values.back()};
    }
    return results;
}

}  // namespace gossip
