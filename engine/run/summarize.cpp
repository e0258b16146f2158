// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/summarize.h"

#include "engine/core/text/format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/failure.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/learning_check.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"

#include <algorithm>
#include <string>
#include <utility>

namespace gossip {

namespace {

void addInitialModelWarnings(const RunSetup& setup, Summary& summary)
{
    summary.seenTestImages = countSeenTestImages(setup.initial, *setup.data->dataset);
    if (summary.seenTestImages > 0) {
        summary.warnings.push_back(RunWarning::seenTestImages);
    }
    summary.droppedClasses = setup.initial.droppedClasses;
    if (!summary.droppedClasses.empty()) {
        summary.warnings.push_back(RunWarning::droppedClasses);
    }
    summary.assumedClasses = setup.initial.assumedClasses;
    // The classes of a built-in dataset have the same order in every program.
    // For a user's folders, torchvision's ImageFolder sorts the names by character code, so any other order is suspect.
    if (!setup.scenario.dataset.path.empty() && !std::ranges::is_sorted(summary.assumedClasses)) {
        summary.warnings.push_back(RunWarning::classOrder);
    }
}

bool hasModelLearned(const ScoredModel& model)
{
    if (!model.test.detection) {
        return !failedToLearn(model.test.confusion);
    }
    // Guessing rejects defects as often as good parts.
    const int good = model.test.detection->goodClass;
    const InspectionErrors errors = countInspectionErrors(classCountsOf(model.test.confusion, good), good);
    return errors.misses && errors.falseAlarms && model.test.detection->rate > errors.falseAlarms->rate();
}

/// Returns true if the exported model has learned or, if the workers could not form a common model, any local one has.
bool hasRunLearned(const FinalModels& models, const Record& end)
{
    if (hasModelLearned(*models.exported())) {
        return true;
    }
    return !end.averagedModelAttainable && std::ranges::any_of(models.local, hasModelLearned);
}

/// Adds the warnings, the most serious first.
void addWarnings(const RunSetup& setup, const History& history, const FinalModels& models, Summary& summary)
{
    if (history.isRuleWithoutEffect) {
        summary.warnings.push_back(RunWarning::ruleWithoutEffect);
    }
    if (models.exported() != nullptr) {
        if (!hasRunLearned(models, summary.final)) {
            summary.warnings.push_back(RunWarning::notLearned);
        }
        addInitialModelWarnings(setup, summary);
    }
    constexpr std::uint64_t kMinMessages = 10;  // Fewer may all be on their way when a short run ends.
    const MetricsRow& end = summary.final.metrics;
    if (end.messagesSent >= kMinMessages && 2 * end.messagesDelivered < end.messagesSent) {
        summary.warnings.push_back(RunWarning::undelivered);
        summary.deliveryObstacle = history.deliveryObstacle;
    }
    // A run on several PCs averages over the real network, and its result names the sites that are missing.
    const bool isPartial = summary.averagedWorkers > 0 && summary.averagedWorkers < end.workersAlive;
    if (isPartial && setup.scenario.clock != Clock::distributed) {
        summary.warnings.push_back(RunWarning::partialAveraging);
    }
    constexpr double kMinForgotten = 0.02;  // Scores move by about this much from one evaluation to the next.
    if (summary.beforeLoss && summary.beforeLoss->score - summary.beforeLoss->finalScore > kMinForgotten) {
        summary.warnings.push_back(RunWarning::forgetting);
    }
}

/// How a run has ended; see the members of Summary with the same names.
struct RunOutcome {
    RunState outcome;
    StoppedBy stoppedBy;
    LocalizedText reason;
};

/// Returns the outcome of a run that was asked to end, by the user or by reaching its target.
RunOutcome outcomeOfRequest(const History& history, const FinalModels& models)
{
    const auto stoppedByUser = [](LocalizedText reason) {
        return RunOutcome{RunState::stopped, StoppedBy::user, std::move(reason)};
    };
    if (history.stopCause == StopCause::left) {
        return stoppedByUser({GOSSIP_TEXT("This PC has left the run, which was not stopped on the other PCs."), {}});
    }
    if (models.isBrief) {
        return stoppedByUser(
            {GOSSIP_TEXT("The run was stopped by the user. Its results are estimates from %1 of the test samples "
                         "and %2 of the workers."),
             {formatCount(models.exported()->test.sampleIndices.size()), formatCount(models.local.size())}});
    }
    if (history.stopCause == StopCause::user) {
        return stoppedByUser({GOSSIP_TEXT("The run was stopped by the user."), {}});
    }
    if (history.stopCause == StopCause::searchTime || history.stopCause == StopCause::searchSteps) {
        const StoppedBy limit = history.stopCause == StopCause::searchTime ? StoppedBy::seconds : StoppedBy::steps;
        return {RunState::finished, limit, {GOSSIP_TEXT("The search has ended the run."), {}}};
    }
    return {RunState::finished, StoppedBy::targetAccuracy, {GOSSIP_TEXT("The target accuracy was reached."), {}}};
}

RunOutcome outcomeWithoutFailure(const StopSpec& stop, const History& history, const FinalModels& models)
{
    switch (history.end) {
    case EndReason::stalled:
        return {RunState::stalled,
                StoppedBy::stall,
                {GOSSIP_TEXT("No worker could continue, and no recovery is scheduled."), {}}};
    case EndReason::seconds:
        return {RunState::finished, StoppedBy::seconds, {GOSSIP_TEXT("The time limit was reached."), {}}};
    case EndReason::limit:
        if (stop.steps > 0 && history.final.metrics.steps >= stop.steps) {
            return {RunState::finished, StoppedBy::steps, {GOSSIP_TEXT("The step limit was reached."), {}}};
        }
        return {RunState::finished, StoppedBy::epochs, {GOSSIP_TEXT("The epoch limit was reached."), {}}};
    default:
        return outcomeOfRequest(history, models);
    }
}

void setFailure(const Scenario& scenario, const History& history, Summary& summary)
{
    summary.outcome = RunState::failed;
    if (history.failure) {
        summary.failure = history.failure->kind;
        summary.ruleLine = history.failure->ruleLine;
        summary.stoppedBy = summary.failure == FailureKind::rule ? StoppedBy::rule : StoppedBy::error;
        summary.reason = history.failure->message;
    } else {
        summary.failure = FailureKind::diverged;
        summary.stoppedBy = StoppedBy::divergence;
        summary.reason = describeFailure(scenario, summary);
    }
}

void setOutcome(const RunSetup& setup, const History& history, const FinalModels& models, Summary& summary)
{
    if (history.hasFailed()) {
        setFailure(setup.scenario, history, summary);
        return;
    }
    RunOutcome end = outcomeWithoutFailure(setup.scenario.stop, history, models);
    summary.outcome = end.outcome;
    summary.stoppedBy = end.stoppedBy;
    summary.reason = std::move(end.reason);
    // Without a Byzantine fault, a diverged worker would have failed the run above; see History::hasFailed().
    if (history.divergedWorkers > 0) {
        summary.reason = {
            GOSSIP_TEXT("%1 However, the training of %2 of %3 workers diverged under the Byzantine fault."),
            {summary.reason, std::to_string(history.divergedWorkers), std::to_string(history.workers)}};
    }
}

void addCommunication(const RunSetup& setup, const History& history, Summary& summary)
{
    const double heartbeatBytes = heartbeatBytesPerS(setup.scenario) * summary.final.metrics.timeS;
    summary.monitoringBytes = std::uint64_t(heartbeatBytes) + history.observerBytes;
    summary.exchanges = history.exchanges;
    summary.bytesByReplica = history.bytesByReplica;
    summary.busySByReplica = history.busySByReplica;
    summary.rejectedMessages = history.rejectedMessages;
    summary.sendAttempts = history.sendAttempts;
    summary.halfExchanges = history.halfExchanges;
    summary.meanMoved = history.meanMoved;
    summary.weights = history.final.weights;
    summary.sumWeightLost =
        summary.weights ? summary.weights->givenUp + summary.weights->vanished : history.sumWeightLost;
    summary.sumWeightWaiting = history.sumWeightWaiting;
    const ExpectedTraffic step = expectedTraffic(setup.scenario, summary.modelParameters);
    summary.expectedMessages = step.messages * double(summary.final.metrics.steps);
    summary.expectedBytes = step.trafficBytes(setup.scenario.network) * double(summary.final.metrics.steps);
}

/// Computes the communication that the run needs besides the protocol's messages.
void accountForTransfers(const RunSetup& setup, const History& history, const FinalModels& models, Summary& summary)
{
    const Scenario& scenario = setup.scenario;
    if (!setup.data) {
        return;
    }
    summary.dataUpload = transferBeforeTraining(scenario, *setup.data->dataset);
    if (!history.needsAveraging || isCentralized(scenario.protocol)) {
        return;
    }
    summary.averagedWorkers = history.largestIsland;
    // The mean of equal models is rounded, so their consensus distance need not be exactly 0.
    const auto equalsFirst = [&](const ScoredModel& each) {
        return each.parameters == models.local.front().parameters;
    };
    const bool areAllScored = std::ssize(models.local) >= summary.averagedWorkers;
    const bool areAlike = areAllScored && std::ranges::all_of(models.local, equalsFirst);
    // Workers that hold the same model have nothing to send.
    if (summary.final.metrics.consensusDistance != 0.0 && !areAlike) {
        summary.finalAveraging = finalAveraging(history.network, summary.averagedWorkers, setup.work->parameterCount());
    }
}

}  // namespace

Summary summarize(const RunSetup& setup, const History& history, const FinalModels& models)
{
    Summary summary;
    summary.final = history.final;
    summary.modelParameters = setup.work->parameterCount();
    summary.groupLimit = singleSiteAccuracyLimit(setup.scenario, setup.data ? setup.data->dataset : nullptr);
    summary.threads = setup.threads;
    summary.data = setup.fingerprint.str();
    summary.usedValidation = setup.data && !setup.data->validationOrder.empty();
    summary.wallSeconds = history.wallSeconds;
    summary.evaluationShare = history.evaluationCpuSeconds / (history.wallSeconds * setup.threads);
    addCommunication(setup, history, summary);
    accountForTransfers(setup, history, models, summary);
    summary.target = history.target;
    if (const auto& reached = history.atTarget) {
        summary.timeToTargetS = reached->timeS + summary.dataUpload.seconds;
        summary.bytesToTarget = reached->bytesSent + summary.dataUpload.bytes;
        summary.stepsToTarget = reached->steps;
        summary.messagesToTarget = reached->messagesSent;
        summary.targetVersion = reached->version;
    }
    if (setup.scenario.workload == Workload::averaging) {
        summary.consensusContraction = history.consensusContraction;
    }
    // The answers of a diverged model mean nothing.
    if (models.exported() != nullptr && !history.hasOutputModelDiverged) {
        summary.evaluation = models.exported()->test;
        if (!models.output) {
            summary.evaluatedWorker = models.exported()->worker;
        }
        summary.beforeLoss = models.beforeLoss;
        summary.defaultModel = models.defaultModel;
        summary.classes = classScoresOf(models, setup.classNames());
    }
    setOutcome(setup, history, models, summary);
    if (summary.outcome != RunState::failed) {
        summary.score = scoreOf(summary.final.metrics, setup.scenario.evaluation.metric);
        summary.validationScore = summary.final.metrics.validationScore;
        summary.unscoredAttackers = int(std::ranges::count_if(
            summary.final.workers, [](const WorkerRow& row) { return row.alive && !row.isScored; }));
        addWarnings(setup, history, models, summary);
    }
    return summary;
}

}  // namespace gossip
