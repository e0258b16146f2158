// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/recorder.h"

#include "engine/core/platform/system_info.h"
#include "engine/run/evaluation_interval.h"
#include "engine/run/larger_model_run.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/record_metrics.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMaxScoredWorkers = 16;
constexpr std::size_t kMaxScoredWorkersAtEnd = 128;
/// Samples of equal weight tell less, so a brief evaluation takes this many times `evaluation.samples`.
constexpr std::size_t kBriefSampleFactor = 4;
/// Reaching a target takes two checks on all samples, and each false start one or two more.
constexpr int kFreeTargetChecks = 6;

/// Returns the number of cells along one side of the decision maps, or 0 if the run has none. With many workers, the
/// maps are coarser, because they are shown small and must not take time from the training.
int decisionMapSide(const RunSetup& setup)
{
    constexpr int kFineSide = 48;
    constexpr int kCoarseSide = 32;
    if (!setup.data || !hasDecisionMaps(setup.scenario, setup.data->dataset.get())) {
        return 0;
    }
    return setup.scenario.workers.count <= int(kMaxScoredWorkers) ? kFineSide : kCoarseSide;
}

std::vector<std::uint32_t> examplesOfRun(const RunSetup& setup)
{
    if (!setup.data) {
        return {};
    }
    return exampleSamples(*setup.data->dataset);
}

/// Returns how many workers an evaluation during the run covers at most, unless there are more sites.
std::size_t maxScoredWorkersDuringRun(const Scenario& scenario)
{
    // Every card of the playground and every real PC shows its own score, so more workers are covered there.
    if (hasDecisionMaps(scenario) || scenario.clock == Clock::distributed) {
        return DecisionMap::kMaxWorkers;
    }
    return kMaxScoredWorkers;
}

/// Rounds \p seconds to the simulated clock's nanosecond.
double onTick(double seconds)
{
    return std::nearbyint(seconds * 1e9) / 1e9;
}

/// Returns the first multiple of \p everyS after \p nowS.
double nextMultiple(double nowS, double everyS)
{
    double count = std::floor(nowS / everyS);
    while (onTick(count * everyS) <= nowS) {
        ++count;
    }
    return onTick(count * everyS);
}

/// A scheduler job that processes one chunk of an evaluation and then queues itself again, so that the workers' steps
/// get their turn. If rendering or other programs make the evaluation fall behind, it processes several chunks in a
/// row.
struct EvaluationTask {
    static constexpr int kMaxConsecutiveChunks = 4;

    Scheduler& scheduler;
    std::shared_ptr<EvaluationJob> job;
    double begunS;
    double intervalS;  ///< The time between evaluations.

    void operator()(nn::ExecutionSlot* slot) const
    {
        int chunks = 0;
        while (job->runChunk(*slot)) {
            ++chunks;
            if (chunks == kMaxConsecutiveChunks ||
                !job->isBehind(scheduler.now() - begunS, intervalS, scheduler.threads())) {
                scheduler.enqueue(*this);
                return;
            }
        }
    }
};

}  // namespace

Recorder::Recorder(const RunSetup& setup, Scheduler& scheduler, UpdateQueue& updates, RunFolder* folder,
                   const RunOptions& options)
    : m_scenario(setup.scenario),
      m_group(scheduler.group()),
      m_scheduler(scheduler),
      m_net(setup.net),
      m_data(setup.data),
      m_updates(updates),
      m_folder(folder),
      m_target(setup.scenario),
      m_examples(examplesOfRun(setup)),
      m_usesValidation(m_data && !m_data->validationOrder.empty()),
      m_testsOnlyAtEnd(m_usesValidation && options.testsOnlyAtEnd),
      m_servesSearch(options.search.has_value()),
      m_testsLatestModels(testsLatestModels(m_scenario, options)),
      m_maxScoredWorkers(maxScoredWorkersDuringRun(m_scenario)),
      m_mapSide(options.drawsDecisionMaps ? decisionMapSide(setup) : 0)
{
    if (m_data) {
        const Dataset& data = *m_data->dataset;
        const auto count = std::size_t(m_scenario.evaluation.samples);
        m_testSamples.emplace(data.test, m_data->testOrder, count, m_scenario.evaluation.metric, m_examples);
        m_validationSamples.emplace(data.validation, m_data->validationOrder, count, m_scenario.evaluation.metric);
    }
}

void Recorder::recordStart()
{
    if (isDistributed()) {
        m_nextRecordS = m_scheduler.now();
        return;  // The record is now due and is taken once the other nodes have replied.
    }
    takeRecord(0.0, Scope::subset);
    m_nextRecordS = nextMultiple(0.0, m_scenario.recordingEveryS);
    scheduleEvaluation({});
}

bool Recorder::isEvaluationDue(double nowS) const
{
    // A finished evaluation counts until it is published, because only then is the break after it known.
    const bool evaluationRuns = std::ranges::any_of(m_pending, [](const PendingRecord& p) { return p.job != nullptr; });
    // Simulated evaluations must not depend on the speed of the PC. Live ones give way to the training.
    const bool mayEvaluate = m_scheduler.isCallerDriven() || (nowS >= m_cooldownUntilS && !evaluationRuns);
    return m_scheduler.endReason() == EndReason::none && nowS >= m_nextEvaluationS && mayEvaluate;
}

void Recorder::poll(DueEvaluation action, const std::optional<RemoteSnapshot>& remote)
{
    if (m_scheduler.isCallerDriven()) {
        publish(true);  // The next evaluation's samples must not depend on whether a poll has followed the first one.
    }
    const double nowS = m_scheduler.now();
    const bool isDue = isEvaluationDue(nowS);
    const bool evaluates = isDue && action == DueEvaluation::start;
    const bool isPostponed = isDue && action == DueEvaluation::postpone;
    double recordDueS = m_nextRecordS;
    if (isPostponed) {  // The record waits for the evaluation, but for at most one interval.
        recordDueS += m_scenario.recordingEveryS;
    }
    // Once the run is ending, finish() takes the last record, with an evaluation.
    const bool isEnding = m_scheduler.endReason() != EndReason::none;
    if (!isEnding && (evaluates || nowS >= recordDueS)) {
        takeRecord(nowS, evaluates ? Scope::subset : Scope::none, remote);
        // Missed records are skipped, because their instants have passed.
        const MetricsRow& latest = m_pending.back().record.metrics;
        m_nextRecordS = nextMultiple(nowS, stretchedIntervalS(m_scenario, latest, m_scenario.recordingEveryS));
        if (nowS >= m_nextEvaluationS && !isPostponed) {
            scheduleEvaluation(latest);
        }
    }
    publish(m_scheduler.isCallerDriven());
}

void Recorder::scheduleEvaluation(const MetricsRow& latest)
{
    if (m_servesSearch && m_net) {
        m_nextEvaluationS = onTick(latest.timeS + searchIntervalS(m_scenario, latest));
        return;
    }
    m_nextEvaluationS = nextMultiple(latest.timeS, evaluationIntervalS(m_scenario, latest, m_lastCostS));
}

std::pair<Record, FinalModels> Recorder::finish(const std::optional<FlatArray>& outputModel,
                                                const std::optional<RemoteSnapshot>& remote,
                                                const std::atomic<bool>& isStopped)
{
    constexpr double kTickS = 1e-9;  // Each instant has at most one record, so a second one comes a tick later.
    double nowS = m_scheduler.now();
    if (m_scheduler.endReason() == EndReason::stalled) {  // The live clock does not sit out the rest of the time.
        nowS = std::max(nowS, m_scenario.stop.seconds);
    }
    // Without an evaluation or other nodes, a second record of the same instant would add nothing.
    const bool reusesLastRecord = nowS <= m_lastRecordS && !m_net && !isDistributed();
    if (!reusesLastRecord) {
        const double recordS = nowS > m_lastRecordS ? nowS : m_lastRecordS + kTickS;
        takeFinalRecord(recordS, outputModel, remote, isStopped);
    }
    flush();
    if (reusesLastRecord) {  // It may come from the files of a run killed at its end, which lack waiting times.
        const std::vector<WorkerRow> rows = m_group.snapshot(nowS).rows;
        for (std::size_t i = 0; i < m_lastRecord->workers.size(); ++i) {
            m_lastRecord->workers[i].waitedS = rows[i].waitedS;
        }
    }
    return {*m_lastRecord, std::move(m_finalModels)};
}

/// Returns true if a stopped run would save time by a final evaluation with Scope::brief.
bool Recorder::canEndBriefly() const
{
    // The nodes of a distributed run report their tests to each other, so these must be complete.
    if (!m_net || isDistributed()) {
        return false;
    }
    PendingRecord brief;
    brief.scope = Scope::brief;
    planSamples(brief);
    return std::size_t(m_group.workers()) > m_maxScoredWorkers || brief.testSamples || brief.validationSamples;
}

void Recorder::takeFinalRecord(double nowS, const std::optional<FlatArray>& outputModel,
                               const std::optional<RemoteSnapshot>& remote, const std::atomic<bool>& isStopped)
{
    if (!canEndBriefly()) {
        takeRecord(nowS, Scope::whole, remote, outputModel);
        return;
    }
    if (isStopped) {
        takeRecord(nowS, Scope::brief, remote, outputModel);
        return;
    }
    // If the user stops the run during the whole evaluation, a brief one replaces it.
    takeRecord(nowS, Scope::whole, remote, outputModel);
    const std::shared_ptr<EvaluationJob> job = m_pending.back().job;
    while (job && !job->isDone()) {
        m_scheduler.runPendingWork();
        if (isStopped) {
            job->cancel();
            // Keep the first record, because only it has the means since the previous one.
            Record first = std::move(m_pending.back().record);
            m_pending.pop_back();
            takeRecord(nowS, Scope::brief, remote, outputModel);
            m_pending.back().record = std::move(first);
            return;
        }
    }
}

void Recorder::resume(const std::vector<Record>& past)
{
    assert(!past.empty());
    m_lastRecord = past.back();
    m_lastRecordS = past.back().metrics.timeS;
    for (const Record& record : past) {
        if (record.metrics.testAccuracy) {
            m_lastScores = record.metrics;
        }
    }
}

void Recorder::keepEvaluating(int worker)
{
    // The nodes of a distributed run compute their means from each other's rows, which a further score would change.
    if (isDistributed()) {
        return;
    }
    const Lock lock(m_watchedMutex);
    m_watchedWorkers.insert(worker);
}

GroupSnapshot Recorder::snapshotAt(double nowS)
{
    if (m_net || isDistributed()) {
        return m_group.snapshot(nowS);
    }
    GroupSnapshot taken;
    m_scheduler.runQuiesced([&] {  // Otherwise the mean could miss or double-count values in transit.
        taken = m_group.snapshot(nowS);
        if (!taken.living.empty()) {
            taken.metrics.valueMean = conservedMean(taken, m_scheduler);
        }
    });
    return taken;
}

void Recorder::takeRecord(double nowS, Scope scope, const std::optional<RemoteSnapshot>& remote,
                          std::optional<FlatArray> finalOutput)
{
    const double startedCpuS = platform::threadCpuSeconds();
    const GroupSnapshot snapshot = snapshotAt(nowS);
    PendingRecord pending;
    pending.record.metrics = snapshot.metrics;
    pending.record.workers = snapshot.rows;
    pending.record.averagedModelAttainable = snapshot.islands.size() <= 1;
    pending.scope = scope;
    pending.isComplete = snapshot.isComplete;
    if (remote) {
        pending.record.weights = remote->weights;
        pending.record.metrics.valueMean = remote->valueMean;
    }
    const bool hasAllModels = snapshot.isComplete && !snapshot.living.empty();
    if (hasAllModels && snapshot.hasLatestModels) {
        measureConsensus(snapshot.living, snapshot.parameters, pending.record);
    } else if (remote) {
        estimateFromSketches(*remote, pending.record);
    }
    // Other PCs may have exited by the final record, which is no loss.
    if (m_net && !pending.isFinal()) {
        m_lastComplete.update(snapshot);
    }
    const bool hasModelToScore = m_net && (!snapshot.living.empty() || finalOutput);
    if (scope != Scope::none && hasModelToScore) {
        pending.job = std::make_shared<EvaluationJob>(m_net, m_data);
        planSamples(pending);
        planWorkers(snapshot, pending);
        planWatchedWorkers(snapshot, pending);
        if (hasAllModels && !onlyValidates(pending)) {
            listIslands(snapshot, m_scenario, pending.record);
            planOutputModel(snapshot, pending);
        }
        if (finalOutput) {
            pending.output = planModel(ModelChoice::kOutput, std::move(*finalOutput), pending);
            for (LastCompleteModel::Kept& kept : m_lastComplete.candidates()) {
                pending.beforeLoss.push_back(planModel(ModelChoice::kOutput, std::move(kept.parameters), pending));
            }
        }
        planSurvey(pending);
        launch(pending.job, evaluationIntervalS(m_scenario, snapshot.metrics, m_lastCostS));
    }
    const bool mustWait = pending.job || !m_pending.empty();
    // Real time passes during the evaluation, so the live charts get the record at once, without its scores.
    if (mustWait && !m_scheduler.isCallerDriven()) {
        m_updates.onPreview(pending.record);
    }
    pending.snapshotCpuS = platform::threadCpuSeconds() - startedCpuS;
    m_pending.push_back(std::move(pending));
    m_lastRecordS = nowS;
}

void Recorder::planSamples(PendingRecord& pending) const
{
    const auto samplesOf = [&](const SampleChooser& chooser) -> ChosenSamplesPtr {
        if (pending.scope == Scope::whole || !chooser.chosen()) {
            return nullptr;
        }
        const std::size_t briefCount = kBriefSampleFactor * std::size_t(m_scenario.evaluation.samples);
        return pending.scope == Scope::brief ? chooser.chooseEvenly(briefCount) : chooser.chosen();
    };
    pending.testSamples = samplesOf(*m_testSamples);
    pending.validationSamples = samplesOf(*m_validationSamples);
}

/// Surveys the output model, which is the most like all local ones, or else one of those.
void Recorder::planSurvey(PendingRecord& pending) const
{
    // The tuning runs of a search report nothing, and rank better if all of them keep the same samples.
    if (pending.isFinal() || m_testsOnlyAtEnd || pending.workers.empty()) {
        return;
    }
    const std::size_t surveyed = *pending.output.value_or(pending.workers.front()).test;
    if (m_testSamples->needsSurvey(m_evaluations)) {
        pending.survey.test = pending.job->add(pending.job->parameters(surveyed), {.probabilities = true});
    }
    if (m_validationSamples->needsSurvey(m_evaluations)) {
        pending.survey.validation =
            pending.job->add(pending.job->parameters(surveyed), {.onValidation = true, .probabilities = true});
    }
}

/// Replaces the finished job of \p pending, and returns true, if the target would otherwise count on a few samples.
bool Recorder::repeatIfTargetHingesOn(PendingRecord& pending)
{
    const auto split = m_usesValidation ? &PlannedModel::validation : &PlannedModel::test;
    const bool isEstimate = (m_usesValidation ? pending.validationSamples : pending.testSamples) != nullptr;
    if (!isEstimate || pending.estimateCpuS || !pending.isComplete || m_testsOnlyAtEnd || pending.isFinal()) {
        return false;
    }
    Record estimated = pending.record;
    estimated.metrics.validationScore = meanScore(pending, pending.workers, split);  // The monitor prefers this one.
    if (!m_target.hingesOn(estimated)) {
        return false;
    }
    std::set<std::size_t> models;
    for (const PlannedModel& planned : pending.workers) {
        models.insert(*(planned.*split));
    }
    // A survey comes free, and keeps a score that lingers near the target from being checked again and again.
    pending.survey.*split = *models.begin();
    pending.estimateCpuS = pending.job->cpuSeconds();
    pending.job = pending.job->repeatedOnAllSamples(models, *models.begin());
    ++m_targetChecks;
    launch(pending.job, evaluationIntervalS(m_scenario, pending.record.metrics, m_lastCostS));
    return true;
}

/// Adds the model of \p worker, which may be ModelChoice::kOutput, to the job of \p pending.
Recorder::PlannedModel Recorder::planModel(int worker, FlatArray parameters, PendingRecord& pending) const
{
    const bool isLocalModel = worker != ModelChoice::kOutput;
    EvaluateOptions options{.probabilities = pending.isFinal()};
    if (isLocalModel) {
        // The evaluation begins with the examples, one of each class, so this many mistakes include those on the
        // examples.
        options.mistakes = m_net->classes();
    }
    PlannedModel planned{.worker = worker};
    if (!onlyValidates(pending)) {
        planned.test = pending.job->add(parameters, options, pending.testSamples);
        if (m_mapSide > 0) {
            pending.job->addDecisionMap(*planned.test, m_mapSide);
        }
    }
    // During the run, planOutputModel() validates the output model separately, as the candidate for the best model.
    if (m_usesValidation && (pending.isFinal() || isLocalModel)) {
        options.onValidation = true;
        planned.validation = pending.job->add(std::move(parameters), options, pending.validationSamples);
    }
    return planned;
}

/// Plans the evaluation of the output model as it would be if the run ended now.
void Recorder::planOutputModel(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    // On the live clock, all workers may have restarted since the islands were computed.
    if (snapshot.islands.empty()) {
        return;
    }
    const bool isAlone = m_group.isLocalOnlyTraining();
    FlatArray model = isAlone ? *snapshot.meanOfLargestIsland() : *snapshot.outputModel();
    if (m_usesValidation && (pending.record.averagedModelAttainable || isAlone)) {
        pending.bestCandidate = pending.job->add(model, {.onValidation = true}, m_validationSamples->chosen());
    }
    // A final record tests the output model that finish() was given instead.
    if (!isAlone && pending.scope == Scope::subset) {
        pending.output = planModel(ModelChoice::kOutput, std::move(model), pending);
    }
}

/// Plans the evaluation of the live workers or, if they are too many, of a sample of them.
void Recorder::planWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    const std::size_t limit = pending.scope == Scope::whole ? kMaxScoredWorkersAtEnd : m_maxScoredWorkers;
    pending.sample = sampleWorkers(snapshot, m_scenario.workers.groups, limit);
    pending.workers = planSample(snapshot.living, snapshot.scoredModels(), pending.sample,
                                 [&](int worker, const FlatArray& model) { return planModel(worker, model, pending); });
    if (m_testsLatestModels) {
        pending.latest = planSample(
            snapshot.living, snapshot.latestModels(), pending.sample, [&](int worker, const FlatArray& model) {
                return PlannedModel{.worker = worker, .test = pending.job->add(model, {}, pending.testSamples)};
            });
    }
}

/// Lets \p plan add those of the \p models of the \p living workers that belong to \p sample.
std::vector<Recorder::PlannedModel> Recorder::planSample(const std::vector<int>& living,
                                                         const std::vector<FlatArray>& models,
                                                         const WorkerSample& sample, const ModelPlanner& plan)
{
    std::vector<PlannedModel> planned;
    const FlatArray* previous = nullptr;
    for (std::size_t i = 0; i < living.size(); ++i) {
        const int worker = living[i];
        if (!sample.contains(worker)) {
            continue;
        }
        // The workers of a synchronous protocol hold the same model, which is evaluated only once.
        const bool isSameModel = previous != nullptr && models[i] == *previous;
        PlannedModel next = isSameModel ? planned.back() : plan(worker, models[i]);
        next.worker = worker;
        planned.push_back(next);
        previous = &models[i];
    }
    return planned;
}

/// Plans the evaluation of the live workers that keepEvaluating() has named and planWorkers() has left out.
void Recorder::planWatchedWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    const Lock lock(m_watchedMutex);
    for (std::size_t i = 0; i < snapshot.living.size(); ++i) {
        const int worker = snapshot.living[i];
        if (m_watchedWorkers.contains(worker) && !pending.sample.contains(worker)) {
            pending.watched.push_back(planModel(worker, snapshot.scoredModels()[i], pending));
        }
    }
}

void Recorder::launch(const std::shared_ptr<EvaluationJob>& job, double intervalS)
{
    for (int thread = 0; thread < m_scheduler.threads(); ++thread) {
        m_scheduler.enqueue(EvaluationTask{m_scheduler, job, m_scheduler.now(), intervalS});
    }
}

ScoredModel Recorder::PendingRecord::resultOf(const PlannedModel& planned) const
{
    ScoredModel model;
    model.worker = planned.worker;
    model.test = job->result(*planned.test);
    if (planned.validation) {
        model.validation = job->result(*planned.validation);
    }
    if (isFinal()) {
        model.parameters = job->parameters(*planned.test);
    }
    return model;
}

/// Enters the test results of a local model into its worker's row.
void Recorder::enterIntoRow(const PlannedModel& planned, PendingRecord& pending) const
{
    const Evaluation test = pending.job->result(*planned.test);
    WorkerRow& row = pending.record.workers[std::size_t(planned.worker)];
    row.testAccuracy = test.accuracy;
    row.balancedAccuracy = test.balancedAccuracy;
    if (test.detection) {
        row.detectionRate = test.detection->rate;
    }
    row.exampleAnswers = answersOnExamples(test);
    row.decisionMap = pending.job->decisionMap(*planned.test);
}

/// Enters the test results of the local models into the record of \p pending, and returns these models.
std::vector<ScoredModel> Recorder::enterWorkerScores(PendingRecord& pending) const
{
    Record& record = pending.record;
    std::vector<ScoredModel> models;
    MeanAndLowest loss;
    for (const PlannedModel& planned : pending.workers) {
        enterIntoRow(planned, pending);
        ScoredModel& model = models.emplace_back(pending.resultOf(planned));
        model.isScored = record.workers[std::size_t(model.worker)].isScored;
        if (model.isScored) {
            loss.add(model.test.loss, pending.sample.at(model.worker));
        }
    }
    summarizeWorkerScores(record, pending.sample);
    record.metrics.testLoss = loss.mean;
    // The watched workers come after the means, so that looking at a worker does not change the run's results.
    for (const PlannedModel& planned : pending.watched) {
        enterIntoRow(planned, pending);
    }
    return models;
}

/// Returns the mean `evaluation.metric` of the workers' \p models on the test or validation set, whichever \p split is.
std::optional<double> Recorder::meanScore(const PendingRecord& pending, const std::vector<PlannedModel>& models,
                                          std::optional<std::size_t> PlannedModel::*split) const
{
    MeanAndLowest scores;
    for (const PlannedModel& planned : models) {
        const std::optional<std::size_t> index = planned.*split;
        if (index && pending.record.workers[std::size_t(planned.worker)].isScored) {
            const double score = scoreOf(pending.job->result(*index), m_scenario.evaluation.metric);
            scores.add(score, pending.sample.at(planned.worker));
        }
    }
    return scores.mean;
}

/// Keeps the best of the models from before a loss of workers, judged on the validation set if there is one.
BeforeLoss Recorder::chooseModelBeforeLoss(const PendingRecord& pending)
{
    const auto scoreAt = [&](std::size_t index) {
        return scoreOf(pending.job->result(index), m_scenario.evaluation.metric);
    };
    const auto best = std::ranges::max_element(pending.beforeLoss, {}, [&](const PlannedModel& model) {
        return scoreAt(model.validation.value_or(*model.test));
    });
    m_lastComplete.choose(std::size_t(best - pending.beforeLoss.begin()));
    const LastCompleteModel::Kept kept = *m_lastComplete.beforeLoss();
    return {.timeS = kept.timeS,
            .lostWorkers = kept.lostWorkers,
            .score = scoreAt(*best->test),
            .finalScore = scoreAt(*pending.output->test)};
}

/// Enters the results of the finished job of \p pending into its record.
void Recorder::complete(PendingRecord& pending)
{
    const EvaluationJob& job = *pending.job;
    m_evaluationCpuSeconds += job.cpuSeconds();
    Record& record = pending.record;
    record.metrics.validationScore = meanScore(pending, pending.workers, &PlannedModel::validation);
    record.metrics.latestScore = meanScore(pending, pending.latest, &PlannedModel::test);
    FinalModels models;
    if (!onlyValidates(pending)) {
        models.local = enterWorkerScores(pending);
    }
    if (pending.output) {
        models.output = pending.resultOf(*pending.output);
        record.metrics.averagedAccuracy = models.output->test.accuracy;
        record.metrics.averagedBalancedAccuracy = models.output->test.balancedAccuracy;
        if (models.output->test.detection) {
            record.metrics.averagedDetectionRate = models.output->test.detection->rate;
        }
        record.averagedDecisionMap = job.decisionMap(*pending.output->test);
    }
    if (!pending.beforeLoss.empty()) {
        models.beforeLoss = chooseModelBeforeLoss(pending);
    }
    if (pending.bestCandidate) {
        keepIfBest(job, *pending.bestCandidate);
    }
    if (pending.survey.test) {
        m_testSamples->addSurvey(job.result(*pending.survey.test));
    }
    if (pending.survey.validation) {
        m_validationSamples->addSurvey(job.result(*pending.survey.validation));
    }
    ++m_evaluations;
    if (pending.isFinal()) {
        m_finalModels = std::move(models);
        m_finalModels.isBrief = pending.scope == Scope::brief;
    }
}

/// See WorkerRow::exampleAnswers.
std::map<std::uint32_t, int> Recorder::answersOnExamples(const Evaluation& evaluation) const
{
    std::map<std::uint32_t, int> answers;
    if (evaluation.detection) {
        for (const PartAnswer& part : evaluation.detection->parts) {
            if (std::ranges::count(m_examples, part.sample) > 0) {
                // A defect that is rejected counts as found, whichever kind it is taken for.
                const int good = evaluation.detection->goodClass;
                const bool isFound = part.truth != good && part.predicted != good;
                answers[part.sample] = isFound ? part.truth : part.predicted;
            }
        }
        return answers;
    }
    for (const std::uint32_t sample : m_examples) {
        const int truth = m_data->dataset->test.labels[sample];
        const std::vector<std::uint64_t>& ofClass = evaluation.confusion[std::size_t(truth)];
        if (std::ranges::max(ofClass) > 0) {  // A tiny evaluation may not get as far as this class.
            const auto mistake = std::ranges::find(evaluation.mistakes, sample, &Mistake::image);
            answers[sample] = mistake == evaluation.mistakes.end() ? truth : mistake->predicted;
        }
    }
    return answers;
}

void Recorder::keepIfBest(const EvaluationJob& job, std::size_t model)
{
    const Evaluation evaluation = job.result(model);
    m_lastValidationScore = scoreOf(evaluation, m_scenario.evaluation.metric);
    // isPastBest() compares with the score that was just stored, so a model that ties with the best one replaces it.
    if (std::isfinite(evaluation.loss) && !isPastBest()) {
        auto newBest = std::make_shared<const BestModel>(BestModel{m_lastValidationScore, job.parameters(model)});
        const Lock lock(m_bestMutex);
        m_best = std::move(newBest);
    }
}

std::shared_ptr<const Recorder::BestModel> Recorder::best() const
{
    const Lock lock(m_bestMutex);
    return m_best;
}

bool Recorder::isPastBest() const
{
    const std::shared_ptr<const BestModel> kept = best();
    return kept && kept->score > m_lastValidationScore;
}

/// Delays the next evaluation of a live run according to what the evaluation of \p finished has cost.
void Recorder::leaveTimeForTraining(const PendingRecord& finished)
{
    const double begunS = finished.record.metrics.timeS;
    const auto costOf = [&](double cpuS) { return (finished.snapshotCpuS + cpuS) / m_scheduler.threads(); };
    m_lastCostS = costOf(finished.estimateCpuS.value_or(finished.job->cpuSeconds()));
    // Saving up for a check of the target would leave the run unwatched just when it gets there. Only a score that
    // keeps crossing the target has to pay for its checks.
    const double costS = m_targetChecks > kFreeTargetChecks ? costOf(finished.job->cpuSeconds()) : m_lastCostS;
    m_nextEvaluationS = std::max(m_nextEvaluationS, begunS + affordableIntervalS(m_scenario, costS));
    // Cool down for as long as the evaluation took, so that not even a short `evaluation.every_s` starves training.
    const double nowS = m_scheduler.now();
    m_cooldownUntilS = nowS + (nowS - begunS);
}

/// Publishes the pending records in order. At an unfinished evaluation, it blocks if \p wait is true, and otherwise
/// returns.
void Recorder::publish(bool wait)
{
    while (!m_pending.empty()) {
        PendingRecord& first = m_pending.front();
        while (first.job && !first.job->isDone()) {
            if (!wait) {
                return;
            }
            m_scheduler.runPendingWork();
        }
        const bool evaluated = first.job != nullptr;
        if (evaluated && repeatIfTargetHingesOn(first)) {
            continue;
        }
        if (evaluated) {
            complete(first);
            leaveTimeForTraining(first);
        }
        // One PC cannot decide from its own scores that the target is reached, and neither can a brief evaluation.
        if ((first.isComplete && first.scope != Scope::brief) || !evaluated) {
            m_target.add(first.record);
        }
        m_lastRecord = std::move(first.record);
        m_consensusRate.add(m_lastRecord->metrics, m_scenario.workers.count);
        m_pending.pop_front();
        m_updates.onRecord(*m_lastRecord);
        write(*m_lastRecord, evaluated);
    }
}

void Recorder::write(const Record& record, bool evaluated)
{
    const bool hasScores = record.metrics.testAccuracy.has_value();
    if (hasScores) {
        m_lastScores = record.metrics;
    }
    if (m_folder == nullptr || !m_writeStatus) {
        return;
    }
    Record written = record;
    if (!hasScores && m_lastScores.testAccuracy && record.metrics.workersAlive > 0) {
        written.metrics = withScoresOf(record.metrics, m_lastScores);
        written.metrics.repeatsScores = true;
    }
    m_writeStatus = m_folder->append(written);
    // The totals are rewritten periodically, so that a killed run leaves recent values.
    if (m_writeStatus && evaluated) {
        m_writeStatus = m_folder->writeExchanges(m_group.network().exchanges(record.metrics.timeS));
    }
}

void Recorder::serialize(Archive& archive)
{
    archive.section("recorder");
    archive(m_target, m_consensusRate);
    archive.seconds(m_nextRecordS, m_nextEvaluationS, m_cooldownUntilS, m_evaluationCpuSeconds);
    archive.bounded(m_lastValidationScore, 0.0, 1.0);
    std::optional<BestModel> kept;
    if (const std::shared_ptr<const BestModel> saved = best()) {
        kept = *saved;
    }
    archive.optional(kept, [&](BestModel& model) {
        archive.require(m_usesValidation);
        if (archive.isLoading()) {
            model.parameters = FlatArray(m_group.work().flatSize());
        }
        archive.bounded(model.score, 0.0, 1.0);
        archive.floats(model.parameters);
    });
    if (archive.isLoading()) {
        const Lock lock(m_bestMutex);
        m_best = kept ? std::make_shared<const BestModel>(std::move(*kept)) : nullptr;
    }
    archive.section("last complete model");
    m_lastComplete.serialize(archive, m_group.work().flatSize());
    if (m_data && !archive.predates(5)) {
        archive(m_evaluations, *m_testSamples, *m_validationSamples);
    }
}

}  // namespace gossip
