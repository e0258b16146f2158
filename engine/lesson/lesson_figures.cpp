// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/lesson.h>

#include "lesson/lesson_names.h"

#include <gossip/catalogue.h>
#include <gossip/run.h>
#include <gossip/traffic.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace gossip {

namespace {

using MaybeNumber = std::optional<double>;

MaybeNumber ratio(MaybeNumber part, MaybeNumber whole)
{
    return part && whole && *whole > 0.0 && std::isfinite(*part / *whole) ? MaybeNumber(*part / *whole) : std::nullopt;
}

/// ‖x̄‖, which the distances are relative to.
MaybeNumber lengthOfMean(const MetricsRow& row)
{
    return ratio(row.consensusDistance, row.relativeConsensusDistance);
}

/// Numbers drawn independently for every worker: a mean of n of them has 1/n of their variance. So the length of what
/// they agree on tells of how many it is the mean.
MaybeNumber voices(const MetricsRow& first, const MetricsRow& last)
{
    const MaybeNumber shorter = ratio(lengthOfMean(first), lengthOfMean(last));
    return shorter ? MaybeNumber(std::min(1.0, *shorter * *shorter)) : std::nullopt;
}

MaybeNumber stepsDone(const Scenario& scenario, const MetricsRow& last)
{
    const double possible = workersInForce(scenario) * last.timeS * 1000.0 / std::max(scenario.workers.stepMs, 1e-9);
    return ratio(double(last.steps), possible);
}

MaybeNumber trafficShare(const Scenario& scenario, const Summary& summary)
{
    const MetricsRow& last = summary.final.metrics;
    const double model = 4.0 * double(summary.modelParameters);
    return ratio(double(last.bytesSent), allReduceBytes(scenario.workers.count, model, last.steps));
}

Result<LessonFigures> tryStep(const LessonStep& step, int laterSeed, DatasetPtr data, const std::stop_token& stop)
{
    Scenario scenario = step.scenario;
    scenario.seed += std::uint64_t(laterSeed);
    Result<std::unique_ptr<Run>> run = Run::start(scenario, std::move(data), {});
    if (!run) {
        return run.error();
    }
    const std::stop_callback giveUp(stop, [&run] { (*run)->requestStop(); });
    const Summary& summary = (*run)->wait();
    RunUpdate update;
    (*run)->drain(update);
    if (summary.outcome != RunState::finished || update.news.records.empty()) {
        return Error{summary.reason};
    }
    LessonFigures figures = lessonFigures(scenario, update.news.records.front().metrics, summary);
    if (!figures.contains(step.observed)) {
        return error(GOSSIP_TEXT("The step \"%1\" observes %2, which its experiment does not measure."),
                     {step.id, step.observed});
    }
    return figures;
}

}  // namespace

LessonFigures lessonFigures(const Scenario& scenario, const MetricsRow& first, const Summary& summary)
{
    const MetricsRow& last = summary.final.metrics;
    const bool learns = scenario.workload == Workload::training;
    const std::pair<const char*, MaybeNumber> all[] = {
        {lesson::kAccuracy, last.testAccuracy},
        {lesson::kAccuracyMean, last.workerAccuracyMean},
        {lesson::kAccuracyWorst, last.workerAccuracyMin},
        {lesson::kDifferencesLeft, learns ? std::nullopt : ratio(last.consensusDistance, first.consensusDistance)},
        {lesson::kVoices, learns ? std::nullopt : voices(first, last)},
        {lesson::kStepsDone, stepsDone(scenario, last)},
        {lesson::kTrafficShare, trafficShare(scenario, summary)}};
    LessonFigures figures;
    for (const auto& [name, measured] : all) {
        if (measured) {
            figures[name] = *measured;
        }
    }
    return figures;
}

bool LessonStep::isOfOwnModels() const
{
    return observed == lesson::kAccuracyMean || observed == lesson::kAccuracyWorst;
}

std::size_t rightAnswer(const LessonStep& step, double measured)
{
    return std::size_t(std::upper_bound(step.limits.begin(), step.limits.end(), measured) - step.limits.begin());
}

std::string withFigures(const std::string& text, const std::function<std::string(const std::string& gap)>& figure)
{
    std::string filled;
    std::size_t done = 0;
    for (std::size_t open = text.find('{'); open != std::string::npos; open = text.find('{', done)) {
        const std::size_t close = text.find('}', open);
        if (close == std::string::npos) {
            break;
        }
        filled.append(text, done, open - done).append(figure(text.substr(open + 1, close - open - 1)));
        done = close + 1;
    }
    return filled.append(text, done);
}

std::string withFigures(const std::string& text, const LessonFigures& own, const LessonFigures& observed)
{
    LessonFigures known = own;
    known.insert(observed.begin(), observed.end());  // of equal names the run's own figure counts
    return withFigures(text, [&known](const std::string& gap) -> std::string {
        const auto found = known.find(gap);
        if (found == known.end()) {
            return "–";
        }
        const long tenths = std::lround(1000.0 * found->second);
        return tenths < 100 ? std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " %"
                            : std::to_string(std::lround(100.0 * found->second)) + " %";
    });
}

Result<LessonAnswers> answersOf(const Lesson& lesson, const AnswerOptions& options)
{
    const auto runs =
        options.seeds * std::count_if(lesson.steps.begin(), lesson.steps.end(), std::mem_fn(&LessonStep::hasAnswer));
    int done = 0;
    LessonAnswers answers;
    for (const LessonStep& step : lesson.steps) {
        if (!step.hasAnswer()) {
            continue;
        }
        const Result<DatasetPtr> data =
            step.scenario.workload == Workload::training ? options.load(step.scenario) : DatasetPtr();
        for (int later = 0; later < options.seeds; ++later) {
            const Result<LessonFigures> figures = data ? tryStep(step, later, *data, options.stop) : data.error();
            if (!figures) {
                return figures.error();
            }
            answers[step.id].push_back(*figures);
            if (options.progress) {
                options.progress(++done / double(runs));
            }
        }
    }
    return answers;
}

}  // namespace gossip
