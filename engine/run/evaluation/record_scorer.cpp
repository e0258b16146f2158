// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation/record_scorer.h"

#include "engine/run/larger_model_run.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/record_metrics.h"

#include <algorithm>
#include <ranges>

namespace gossip {

namespace {

constexpr std::size_t kMaxScoredWorkers = 16;
constexpr std::size_t kMaxScoredWorkersAtEnd = 128;
/// Samples of equal weight tell less, so a brief evaluation takes this many times `evaluation.samples`.
constexpr std::size_t kBriefSampleFactor = 4;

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

RecordScorer::RecordScorer(const RunSetup& setup, Scheduler& scheduler, const RunOptions& options, KeptModels& kept)
    : m_scenario(setup.scenario),
      m_scheduler(scheduler),
      m_kept(kept),
      m_net(setup.net),
      m_data(setup.data),
      m_examples(examplesOfRun(setup)),
      m_usesValidation(m_data && !m_data->validationOrder.empty()),
      m_testsOnlyAtEnd(m_usesValidation && options.testsOnlyAtEnd),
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

void RecordScorer::plan(const GroupSnapshot& snapshot, std::optional<FlatArray> finalOutput,
                        PendingRecord& pending) const
{
    pending.job = std::make_shared<EvaluationJob>(m_net, m_data);
    planSamples(pending);
    planWorkers(snapshot, pending);
    planWatchedWorkers(snapshot, pending);
    if (snapshot.isComplete && !snapshot.living.empty() && !onlyValidates(pending)) {
        listIslands(snapshot, m_scenario, pending.record);
        planOutputModel(snapshot, pending);
    }
    if (finalOutput) {
        pending.output = planModel(ModelChoice::kOutput, std::move(*finalOutput), pending);
        planExportCandidates(pending);
    }
    planSurvey(pending);
}

void RecordScorer::planExportCandidates(PendingRecord& pending) const
{
    const auto add = [&](KeptModel kind, const FlatArray& parameters) -> ExportCandidate& {
        return pending.candidates.emplace_back(kind, pending.job->addForChoice(parameters, pending.validationSamples));
    };
    for (const LastCompleteModel::Kept& kept : m_kept.lastComplete.candidates()) {
        add(KeptModel::beforeLoss, kept.parameters).test = pending.job->add(kept.parameters, {}, pending.testSamples);
    }
    if (const std::shared_ptr<const BestModel::Scored> best = m_kept.best.get(); best && !m_testsOnlyAtEnd) {
        add(KeptModel::best, best->parameters);
    }
    if (pending.output->validation) {
        pending.candidates.push_back({.choice = pending.output->validation});
    } else if (!pending.candidates.empty()) {
        add(KeptModel::mean, pending.job->parameters(*pending.output->test));
    }
}

bool RecordScorer::canEndBriefly() const
{
    // The nodes of a distributed run report their tests to each other, so these must be complete.
    if (!m_net || m_scenario.clock == Clock::distributed) {
        return false;
    }
    PendingRecord brief;
    brief.scope = EvaluationScope::brief;
    planSamples(brief);
    return std::size_t(m_scheduler.group().workers()) > m_maxScoredWorkers || brief.testSamples ||
           brief.validationSamples;
}

void RecordScorer::keepEvaluating(int worker)
{
    // The nodes of a distributed run compute their means from each other's rows, which a further score would change.
    if (m_scenario.clock == Clock::distributed) {
        return;
    }
    const Lock lock(m_watchedMutex);
    m_watchedWorkers.insert(worker);
}

void RecordScorer::planSamples(PendingRecord& pending) const
{
    const auto samplesOf = [&](const SampleChooser& chooser) -> ChosenSamplesPtr {
        if (pending.scope == EvaluationScope::whole || !chooser.chosen()) {
            return nullptr;
        }
        const std::size_t briefCount = kBriefSampleFactor * std::size_t(m_scenario.evaluation.samples);
        return pending.scope == EvaluationScope::brief ? chooser.chooseEvenly(briefCount) : chooser.chosen();
    };
    pending.testSamples = samplesOf(*m_testSamples);
    pending.validationSamples = samplesOf(*m_validationSamples);
}

/// Surveys the output model, which is the most like all local ones, or else one of those.
void RecordScorer::planSurvey(PendingRecord& pending) const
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

bool RecordScorer::repeatIfTargetHingesOn(PendingRecord& pending, const TargetAccuracyMonitor& target)
{
    const auto split = m_usesValidation ? &PlannedModel::validation : &PlannedModel::test;
    const bool isEstimate = (m_usesValidation ? pending.validationSamples : pending.testSamples) != nullptr;
    if (!isEstimate || pending.estimateCpuS || !pending.isComplete || m_testsOnlyAtEnd || pending.isFinal()) {
        return false;
    }
    Record estimated = pending.record;
    estimated.metrics.validationScore = meanScore(pending, pending.workers, split);  // The monitor prefers this one.
    if (!target.hingesOn(estimated)) {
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
    return true;
}

/// Adds the model of \p worker, which may be ModelChoice::kOutput, to the job of \p pending.
PlannedModel RecordScorer::planModel(int worker, FlatArray parameters, PendingRecord& pending) const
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
void RecordScorer::planOutputModel(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    // On the live clock, all workers may have restarted since the islands were computed.
    if (snapshot.islands.empty()) {
        return;
    }
    const bool isAlone = m_scheduler.group().isLocalOnlyTraining();
    FlatArray model = isAlone ? *snapshot.meanOfLargestIsland() : *snapshot.outputModel();
    if (m_usesValidation && (pending.record.averagedModelAttainable || isAlone)) {
        pending.bestCandidate = pending.job->add(model, {.onValidation = true}, m_validationSamples->chosen());
    }
    // A final record tests the output model that finish() was given instead.
    if (!isAlone && pending.scope == EvaluationScope::subset) {
        pending.output = planModel(ModelChoice::kOutput, std::move(model), pending);
    }
}

/// Plans the evaluation of the live workers or, if they are too many, of a sample of them.
void RecordScorer::planWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    const std::size_t limit = pending.scope == EvaluationScope::whole ? kMaxScoredWorkersAtEnd : m_maxScoredWorkers;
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
std::vector<PlannedModel> RecordScorer::planSample(const std::vector<int>& living, const std::vector<FlatArray>& models,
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
void RecordScorer::planWatchedWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    const Lock lock(m_watchedMutex);
    for (std::size_t i = 0; i < snapshot.living.size(); ++i) {
        const int worker = snapshot.living[i];
        if (m_watchedWorkers.contains(worker) && !pending.sample.contains(worker)) {
            pending.watched.push_back(planModel(worker, snapshot.scoredModels()[i], pending));
        }
    }
}

void RecordScorer::launch(const std::shared_ptr<EvaluationJob>& job, double intervalS)
{
    for (int thread = 0; thread < m_scheduler.threads(); ++thread) {
        m_scheduler.enqueue(EvaluationTask{m_scheduler, job, m_scheduler.now(), intervalS});
    }
}

ScoredModel PendingRecord::resultOf(const PlannedModel& planned) const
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
void RecordScorer::enterIntoRow(const PlannedModel& planned, PendingRecord& pending) const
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
std::vector<ScoredModel> RecordScorer::enterWorkerScores(PendingRecord& pending) const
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
std::optional<double> RecordScorer::meanScore(const PendingRecord& pending, const std::vector<PlannedModel>& models,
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

/// Chooses among the models from before a loss of workers, and then the default export. Of equals, the later one wins.
void RecordScorer::chooseExport(const PendingRecord& pending, FinalModels& models)
{
    const auto scoreAt = [&](std::optional<std::size_t> index) {
        return index ? scoreOf(pending.job->result(*index), m_scenario.evaluation.metric) : 0.0;
    };
    if (pending.candidates.empty() && m_kept.best.isPast()) {  // Workers that train alone have no output model.
        models.defaultModel = KeptModel::best;
    }
    const ExportCandidate* chosen = nullptr;
    for (const auto& [index, candidate] : std::views::enumerate(pending.candidates)) {
        const bool isSaved = candidate.kind != KeptModel::best || m_kept.best.isPast();
        if (!isSaved || (chosen != nullptr && scoreAt(candidate.choice) < scoreAt(chosen->choice))) {
            continue;
        }
        chosen = &candidate;
        models.defaultModel = candidate.kind;
        if (candidate.kind == KeptModel::beforeLoss) {
            m_kept.lastComplete.choose(std::size_t(index));
            const LastCompleteModel::Kept kept = *m_kept.lastComplete.beforeLoss();
            models.beforeLoss = {kept.timeS, kept.lostWorkers, scoreAt(candidate.test), scoreAt(pending.output->test)};
        }
    }
}

void RecordScorer::complete(PendingRecord& pending)
{
    const EvaluationJob& job = *pending.job;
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
    if (pending.bestCandidate) {
        const Evaluation validated = job.result(*pending.bestCandidate);
        m_kept.best.offer(job.parameters(*pending.bestCandidate), scoreOf(validated, m_scenario.evaluation.metric),
                          validated.loss);
    }
    chooseExport(pending, models);
    if (pending.survey.test) {
        m_testSamples->addSurvey(job.result(*pending.survey.test));
    }
    if (pending.survey.validation) {
        m_validationSamples->addSurvey(job.result(*pending.survey.validation));
    }
    ++m_evaluations;
    if (pending.isFinal()) {
        m_finalModels = std::move(models);
        m_finalModels.isBrief = pending.scope == EvaluationScope::brief;
    }
}

/// See WorkerRow::exampleAnswers.
std::map<std::uint32_t, int> RecordScorer::answersOnExamples(const Evaluation& evaluation) const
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

void RecordScorer::serialize(Archive& archive)
{
    if (archive.flag(m_data != nullptr) && m_data) {
        archive(m_evaluations, *m_testSamples, *m_validationSamples);
    }
}

}  // namespace gossip
