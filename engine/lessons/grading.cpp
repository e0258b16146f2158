// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/grading.h"

#include "engine/core/text/format.h"
#include "engine/lessons/lesson_metric_names.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/run.h"

#include <algorithm>
#include <memory>

namespace gossip {

namespace {

bool hasTargetAccuracy(const Scenario& scenario)
{
    return scenario.workload == Workload::training && scenario.effectiveTargetAccuracy() > 0.0;
}

Result<Summary> runSubmission(Scenario scenario, const std::string& rule, const DatasetPtr& data,
                              const std::stop_token& stop)
{
    scenario.protocol.script = rule;
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Run> run, Run::start(scenario, data, {.folder = {}, .threads = 1}));
    const std::stop_callback onStop(stop, [&run] { run->requestStop(); });
    const Summary& summary = run->wait();
    if (summary.outcome != RunState::finished) {
        return Error{summary.reason};
    }
    return summary;
}

void checkFinalAccuracy(double target, Grade& grade)
{
    constexpr double kRounding = 1e-9;
    const double accuracy = grade.accuracy.value_or(0.0);
    if (accuracy < target - kRounding) {
        grade.shortfalls.push_back(
            {GOSSIP_TEXT("The accuracy is %1, but %2 is needed."),
             {formatLessonValue(lessons::kAccuracyMean, accuracy), formatCompactPercent(target)}});
    }
}

void checkMessagesPerPair(std::uint64_t wanted, int workers, const std::vector<ExchangeRow>& exchanges, Grade& grade)
{
    const auto isRight = [wanted](const ExchangeRow& pair) { return pair.from != pair.to && pair.sent == wanted; };
    const auto rightPairs = std::ranges::count_if(exchanges, isRight);
    const int pairs = workers * (workers - 1);
    if (rightPairs < pairs) {
        grade.shortfalls.push_back({GOSSIP_TEXT("Pairs of sender and receiver with exactly %1 messages: %2 of %3."),
                                    {formatCount(wanted), std::to_string(rightPairs), std::to_string(pairs)}});
    }
}

Grade gradeOutcome(const PassCondition& pass, const Scenario& scenario, const Result<Summary>& outcome)
{
    if (!outcome) {
        return {.shortfalls = {outcome.error().message}};
    }
    const MetricsRow& end = outcome->final.metrics;
    Grade grade{.shortfalls = {}, .accuracy = scoreOf(end, scenario.evaluation.metric), .messages = end.messagesSent};
    if (hasTargetAccuracy(scenario)) {
        checkFinalAccuracy(scenario.effectiveTargetAccuracy(), grade);
    }
    if (pass.maxMessages && end.messagesSent > *pass.maxMessages) {
        grade.shortfalls.push_back({GOSSIP_TEXT("It sends %1 messages, but the budget is %2."),
                                    {formatCount(end.messagesSent), formatCount(*pass.maxMessages)}});
    }
    if (pass.messagesPerPair) {
        checkMessagesPerPair(*pass.messagesPerPair, scenario.workers.count, outcome->exchanges, grade);
    }
    return grade;
}

}  // namespace

bool canBeGraded(const LessonStep& step)
{
    const bool countsMessages = step.pass.maxMessages || step.pass.messagesPerPair;
    return step.isExercise() && (hasTargetAccuracy(step.scenario()) || countsMessages);
}

Grade gradeRule(const LessonStep& exercise, const std::string& rule, const DatasetPtr& data,
                const std::stop_token& stop)
{
    const auto gradeIn = [&](const Scenario& scenario) {
        return gradeOutcome(exercise.pass, scenario, runSubmission(scenario, rule, data, stop));
    };
    Grade grade = gradeIn(exercise.scenario());
    if (!grade.hasPassed() || !exercise.pass.variation) {
        return grade;
    }
    grade.shortfalls = gradeIn(exercise.pass.variation->scenario()).shortfalls;
    if (!grade.hasPassed()) {
        grade.shortfalls.insert(
            grade.shortfalls.begin(),
            LocalizedText{GOSSIP_TEXT("It passes the first run, but not the second one, which is varied:"), {}});
    }
    return grade;
}

}  // namespace gossip
