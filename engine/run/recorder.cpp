// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/recorder.h"

#include "engine/run/evaluation_interval.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/metrics/primary_metric.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMaxScoredWorkers = 16;
constexpr std::size_t kMaxScoredWorkersAtEnd = 128;

/// Returns the side of the maps. Those of many workers are shown small, and must not take the time for training.
int decisionMapSide(const Scenario& scenario)
{
    return scenario.workers.count <= int(kMaxScoredWorkers) ? 48 : 32;
}

/// Returns the first multiple of \p everyS after \p nowS, rounded to the simulated clock's nanosecond.
double nextMultiple(double nowS, double everyS)
{
    const auto rounded = [](double seconds) { return std::nearbyint(seconds * 1e9) / 1e9; };
    double count = std::floor(nowS / everyS);
    while (rounded(count * everyS) <= nowS) {
        ++count;
    }
    return rounded(count * everyS);
}

/// Writes the consensus metrics into \p record.
/// \param models  One per entry of \p workers; must not be empty.
void measureConsensus(const std::vector<int>& workers, const std::vector<FlatArray>& models, Record& record)
{
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    const FlatArray mean = metrics::averageModels(models, all);
    const metrics::Consensus consensus = metrics::consensus(models, mean);
    record.metrics.consensusDistance = consensus.distance;
    record.metrics.relativeConsensusDistance = consensus.relative;
    for (std::size_t i = 0; i < workers.size(); ++i) {
        record.workers[std::size_t(workers[i])].distanceToMean = consensus.distances[i];
    }
}

/// The mean and the minimum of the values that were measured.
class MeanAndLowest {
public:
    void add(std::optional<double> value)
    {
        if (value) {
            // The running mean of equal values is exactly that value.
            mean = mean.value_or(0.0) + (*value - mean.value_or(0.0)) / ++m_count;
            lowest = std::min(lowest.value_or(*value), *value);
        }
    }
    std::optional<double> mean;
    std::optional<double> lowest;

private:
    int m_count = 0;
};

/// Computes the scores of the whole run and of each island from those of the workers that were evaluated.
void summarizeWorkerScores(Record& record)
{
    const auto summarize = [&record](const std::vector<int>& workers, Metric metric) {
        MeanAndLowest scores;
        for (const int worker : workers) {
            if (const WorkerRow& row = record.workers[std::size_t(worker)]; row.isScored) {
                scores.add(scoreOf(row, metric));
            }
        }
        return scores;
    };
    std::vector<int> all(record.workers.size());
    std::iota(all.begin(), all.end(), 0);
    const MeanAndLowest plain = summarize(all, Metric::accuracy);
    const MeanAndLowest balanced = summarize(all, Metric::balancedAccuracy);
    record.metrics.testAccuracy = plain.mean;
    record.metrics.workerAccuracyMin = plain.lowest;
    record.metrics.balancedAccuracy = balanced.mean;
    record.metrics.workerBalancedAccuracyMin = balanced.lowest;
    for (GroupRow& island : record.groups) {
        island.testAccuracy = summarize(island.workers, Metric::accuracy).mean;
        island.balancedAccuracy = summarize(island.workers, Metric::balancedAccuracy).mean;
    }
}

void estimateFromSketches(const RemoteSnapshot& remote, Record& record)
{
    std::vector<int> workers;
    std::vector<FlatArray> sketches;
    for (WorkerRow& row : record.workers) {
        if (row.alive && remote.sketches.contains(row.worker)) {
            workers.push_back(row.worker);
            sketches.push_back(remote.sketches.at(row.worker));
        }
        if (row.alive && remote.accuracies.contains(row.worker)) {
            row.testAccuracy = remote.accuracies.at(row.worker).plain;
            row.balancedAccuracy = remote.accuracies.at(row.worker).balanced;
        }
    }
    if (!workers.empty() && int(workers.size()) == record.metrics.workersAlive) {
        measureConsensus(workers, sketches, record);
    }
    summarizeWorkerScores(record);
}

}  // namespace

Recorder::Recorder(const RunSetup& setup, Scheduler& scheduler, UpdateQueue& updates, RunFolder* folder,
                   bool drawsDecisionMaps)
    : m_scenario(setup.scenario),
      m_group(scheduler.group()),
      m_scheduler(scheduler),
      m_net(setup.net),
      m_data(setup.data),
      m_updates(updates),
      m_folder(folder),
      m_target(setup.scenario),
      m_examples(m_data ? exampleSamples(*m_data->dataset) : std::vector<std::uint32_t>()),
      m_usesValidation(m_data && !m_data->validationOrder.empty()),
      m_maxScoredWorkers(hasDecisionMaps(m_scenario) || isDistributed() ? DecisionMap::kMaxWorkers : kMaxScoredWorkers),
      m_mapSide(drawsDecisionMaps && m_data && hasDecisionMaps(m_scenario, m_data->dataset.get())
                    ? decisionMapSide(m_scenario)
                    : 0)
{}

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
    const bool evaluationRuns = std::any_of(m_pending.begin(), m_pending.end(),
                                            [](const PendingRecord& p) { return p.job && !p.job->isDone(); });
    const bool mayEvaluate = m_scheduler.isCallerDriven() || (nowS >= m_cooldownUntilS && !evaluationRuns);
    return m_scheduler.endReason() == EndReason::none && nowS >= m_nextEvaluationS && mayEvaluate;
}

void Recorder::poll(DueEvaluation action, const std::optional<RemoteSnapshot>& remote)
{
    const double nowS = m_scheduler.now();
    const bool isDue = isEvaluationDue(nowS);
    const bool evaluate = isDue && action == DueEvaluation::start;
    const bool waits = isDue && action == DueEvaluation::postpone;
    // finish() takes the last record, with an evaluation.
    const bool isLast = m_scheduler.endReason() != EndReason::none;
    if (!isLast && (evaluate || nowS >= m_nextRecordS + (waits ? m_scenario.recordingEveryS : 0.0))) {
        takeRecord(nowS, evaluate ? Scope::subset : Scope::none, remote);
        // Missed records are skipped, because their instants have passed.
        m_nextRecordS = nextMultiple(nowS, m_scenario.recordingEveryS);
        if (nowS >= m_nextEvaluationS && !waits) {
            scheduleEvaluation(m_pending.back().record.metrics);
        }
    }
    publish(m_scheduler.isCallerDriven());
}

void Recorder::scheduleEvaluation(const MetricsRow& latest)
{
    m_nextEvaluationS = nextMultiple(latest.timeS, evaluationIntervalS(m_scenario, latest, m_lastCostS));
}

std::pair<Record, FinalModels> Recorder::finish(const std::optional<FlatArray>& outputModel,
                                                const std::optional<RemoteSnapshot>& remote,
                                                const std::atomic<bool>& isStopped)
{
    constexpr double kAfterAllS = 1e-9;  // One tick later, as for commands: each instant has at most one record.
    double nowS = m_scheduler.now();
    if (m_scheduler.endReason() == EndReason::stalled) {  // The live clock does not sit out the rest of the time.
        nowS = std::max(nowS, m_scenario.stop.seconds);
    }
    const bool isTaken = nowS <= m_lastRecordS && !m_net && !isDistributed();
    if (!isTaken) {
        takeFinalRecord(nowS > m_lastRecordS ? nowS : m_lastRecordS + kAfterAllS, outputModel, remote, isStopped);
    }
    publish(true);
    if (isTaken) {  // The record may come from the files of a run killed at its end, which lack waiting times.
        const std::vector<WorkerRow> rows = m_group.snapshot(nowS).rows;
        for (std::size_t i = 0; i < m_lastRecord->workers.size(); ++i) {
            m_lastRecord->workers[i].waitedS = rows[i].waitedS;
        }
    }
    return {*m_lastRecord, std::move(m_finalModels)};
}

void Recorder::takeFinalRecord(double nowS, const std::optional<FlatArray>& outputModel,
                               const std::optional<RemoteSnapshot>& remote, const std::atomic<bool>& isStopped)
{
    // The PCs of a distributed run report their tests to each other, so these must be complete.
    const auto samples = std::size_t(m_scenario.evaluation.samples);
    const bool mayBeBrief =
        m_net && !isDistributed() &&
        (std::size_t(m_group.workers()) > m_maxScoredWorkers ||
         (samples > 0 && samples < std::max(m_data->testOrder.size(), m_data->validationOrder.size())));
    takeRecord(nowS, mayBeBrief && isStopped ? Scope::brief : Scope::whole, remote, outputModel);
    const std::shared_ptr<EvaluationJob> job = m_pending.back().job;
    while (mayBeBrief && m_pending.back().scope == Scope::whole && job && !job->isDone()) {
        m_scheduler.runPendingWork();
        if (isStopped) {
            job->cancel();
            Record first = std::move(m_pending.back().record);  // Only it has the means since the previous record.
            m_pending.pop_back();
            takeRecord(nowS, Scope::brief, remote, outputModel);
            m_pending.back().record = std::move(first);
        }
    }
}

void Recorder::resume(const std::vector<Record>& past)
{
    m_lastRecord = past.back();
    m_lastRecordS = past.back().metrics.timeS;
    for (const Record& record : past) {
        m_lastScores = record.metrics.testAccuracy ? record.metrics : m_lastScores;
    }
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
            taken.metrics.valueMean = conservedMean(taken);
        }
    });
    return taken;
}

/// Returns the conserved mean of the workers' first values; see MetricsRow::valueMean.
double Recorder::conservedMean(const GroupSnapshot& taken) const
{
    double mean = 0.0;
    SumWeight total;
    const auto addModel = [&](const SumWeight& weight, std::span<const float> x) {
        mean += SumWeight::share(weight, total) * (double(x.front()) - mean);
        total += weight;
    };
    const bool isWeighted = taken.rows[std::size_t(taken.living.front())].sumWeight.has_value();
    double toCome = 0.0;  // Without sum-weights: corrections that have yet to be applied.
    const auto addWaiting = [&](const SumWeight& weight, std::span<const float> x) {
        if (weight.isZero() || x.empty() || !std::isfinite(x.front())) {
            return;
        }
        if (isWeighted) {
            addModel(weight, x);
        } else {
            toCome += double(x.front());
        }
    };
    m_group.visitWeights(addWaiting);
    std::vector<const RoutedMessage*> inFlight;
    m_scheduler.visitMessages([&](const RoutedMessage& message) { inFlight.push_back(&message); });
    // Floating-point sums depend on the order, which the calendar of a resumed run does not preserve.
    std::sort(inFlight.begin(), inFlight.end(), [](const auto* a, const auto* b) { return a->id < b->id; });
    for (const RoutedMessage* message : inFlight) {
        addWaiting(message->mergePolicy == MergePolicy::bySum ? SumWeight(1.0) : message->weight, message->values());
    }
    if (!isWeighted) {
        for (const FlatArray& x : taken.parameters) {
            addModel(SumWeight(1.0), x);
        }
    }
    return mean + toCome / double(taken.living.size());
}

void Recorder::takeRecord(double nowS, Scope scope, const std::optional<RemoteSnapshot>& remote,
                          std::optional<FlatArray> finalOutput)
{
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
    if (hasAllModels) {
        measureConsensus(snapshot.living, snapshot.parameters, pending.record);
    } else if (remote) {
        estimateFromSketches(*remote, pending.record);
    }
    if (scope != Scope::none && m_net && (!snapshot.living.empty() || finalOutput)) {
        pending.job = std::make_shared<EvaluationJob>(m_net, m_data);
        planWorkers(snapshot, pending);
        if (hasAllModels) {
            planOutputModel(snapshot, pending);
        }
        if (finalOutput) {
            pending.output = planModel(-1, std::move(*finalOutput), pending);
        }
        launch(pending.job, evaluationIntervalS(m_scenario, snapshot.metrics, m_lastCostS));
    }
    if (!m_scheduler.isCallerDriven() && (pending.job || !m_pending.empty())) {
        m_updates.onPreview(pending.record);
    }
    m_pending.push_back(std::move(pending));
    m_lastRecordS = nowS;
}

Recorder::PlannedModel Recorder::planModel(int worker, FlatArray parameters, PendingRecord& pending) const
{
    const bool isFinal = pending.isFinal();
    // The evaluation begins with one sample of each class, so this many mistakes include those on the examples.
    EvaluateOptions options{.samples = pending.scope == Scope::whole ? 0 : m_scenario.evaluation.samples,
                            .mistakes = worker >= 0 ? m_net->classes() : 0,
                            .probabilities = isFinal};
    PlannedModel planned{worker, pending.job->add(parameters, options)};
    if (m_mapSide > 0) {
        pending.job->addDecisionMap(planned.test, m_mapSide);
    }
    if (m_usesValidation && (isFinal || worker >= 0)) {
        options.onValidation = true;
        planned.validation = pending.job->add(std::move(parameters), options);
    }
    return planned;
}

/// Plans the output model as it would be if the run ended now, and lists the islands if there are several.
void Recorder::planOutputModel(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    std::vector<std::size_t> largest;  // Indices into snapshot.living.
    for (const std::vector<int>& island : snapshot.islands) {
        if (snapshot.islands.size() > 1) {
            pending.record.groups.push_back({snapshot.timeS, nameOfIsland(island), island});
        }
        if (island.size() > largest.size()) {
            largest.clear();
            for (const int worker : island) {
                largest.push_back(
                    std::size_t(std::ranges::lower_bound(snapshot.living, worker) - snapshot.living.begin()));
            }
        }
    }
    if (largest.empty()) {  // On the live clock, all workers may have restarted since the islands were computed.
        return;
    }
    const bool isAlone = m_group.isTrainingAlone();
    FlatArray model =
        snapshot.server && !isAlone ? *snapshot.server : metrics::averageModels(snapshot.scoredModels(), largest);
    if (m_usesValidation && (pending.record.averagedModelAttainable || isAlone)) {
        pending.bestCandidate =
            pending.job->add(model, {.samples = m_scenario.evaluation.samples, .onValidation = true});
    }
    if (!isAlone && pending.scope == Scope::subset) {
        pending.output = planModel(-1, std::move(model), pending);
    }
}

void Recorder::planWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const
{
    const std::size_t limit = pending.scope == Scope::whole ? kMaxScoredWorkersAtEnd : m_maxScoredWorkers;
    std::vector<std::size_t> candidates;  // Indices into snapshot.living.
    for (std::size_t i = 0; i < snapshot.living.size(); ++i) {
        if (snapshot.living.size() <= limit || snapshot.rows[std::size_t(snapshot.living[i])].isScored) {
            candidates.push_back(i);
        }
    }
    const std::size_t count = std::min(candidates.size(), limit);
    const FlatArray* previous = nullptr;
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t chosen = candidates[i * candidates.size() / count];
        const int worker = snapshot.living[chosen];
        const FlatArray& model = snapshot.scoredModels()[chosen];
        // The workers of a synchronous protocol hold the same model, which is evaluated only once.
        const bool isSame = previous != nullptr && model == *previous;
        pending.workers.push_back(isSame ? pending.workers.back() : planModel(worker, model, pending));
        pending.workers.back().worker = worker;
        previous = &model;
    }
}

void Recorder::launch(const std::shared_ptr<EvaluationJob>& job, double intervalS)
{
    // Each chain processes one chunk and then yields to a worker. If rendering or other programs make the job fall
    // behind, it processes several chunks in a row.
    constexpr int kMaxConsecutiveChunks = 4;
    struct Chain {
        Scheduler& scheduler;
        std::shared_ptr<EvaluationJob> job;
        double begunS, everyS;
        void operator()(nn::ExecutionSlot* slot) const
        {
            for (int taken = 1; job->runChunk(*slot); ++taken) {
                if (taken == kMaxConsecutiveChunks ||
                    !job->isBehind(scheduler.now() - begunS, everyS, scheduler.threads())) {
                    return scheduler.enqueue(*this);
                }
            }
        }
    };
    for (int chain = 0; chain < m_scheduler.threads(); ++chain) {
        m_scheduler.enqueue(Chain{m_scheduler, job, m_scheduler.now(), intervalS});
    }
}

void Recorder::complete(PendingRecord& pending)
{
    if (!pending.job) {
        return;
    }
    const EvaluationJob& job = *pending.job;
    m_evaluationCpuSeconds += job.cpuSeconds();
    const auto scored = [&](const PlannedModel& model) {
        return ScoredModel{model.worker, job.result(model.test),
                           model.validation ? job.result(*model.validation) : Evaluation(),
                           pending.isFinal() ? job.parameters(model.test) : FlatArray()};
    };
    Record& record = pending.record;
    FinalModels models;
    MeanAndLowest loss;
    MeanAndLowest onValidation;
    for (const PlannedModel& planned : pending.workers) {
        ScoredModel& own = models.local.emplace_back(scored(planned));
        record.workers[std::size_t(own.worker)].testAccuracy = own.test.accuracy;
        record.workers[std::size_t(own.worker)].balancedAccuracy = own.test.balancedAccuracy;
        record.workers[std::size_t(own.worker)].exampleAnswers = answersOnExamples(own.test);
        record.workers[std::size_t(own.worker)].decisionMap = job.decisionMap(planned.test);
        own.isScored = record.workers[std::size_t(own.worker)].isScored;
        if (!own.isScored) {
            continue;
        }
        loss.add(own.test.loss);
        if (planned.validation) {
            onValidation.add(scoreOf(own.validation, m_scenario.evaluation.metric));
        }
    }
    summarizeWorkerScores(record);
    record.metrics.testLoss = loss.mean;
    record.metrics.validationScore = onValidation.mean;
    if (pending.output) {
        models.output = scored(*pending.output);
        record.metrics.averagedAccuracy = models.output->test.accuracy;
        record.metrics.averagedBalancedAccuracy = models.output->test.balancedAccuracy;
        record.averagedDecisionMap = job.decisionMap(pending.output->test);
    }
    if (pending.bestCandidate) {
        keepIfBest(job, *pending.bestCandidate);
    }
    if (pending.isComplete) {  // One PC cannot decide from its own workers that the run has reached the target.
        m_target.add(record);
    }
    if (pending.isFinal()) {
        m_finalModels = std::move(models);
        m_finalModels.isBrief = pending.scope == Scope::brief;
    }
}

std::map<std::uint32_t, int> Recorder::answersOnExamples(const Evaluation& evaluation) const
{
    std::map<std::uint32_t, int> answers;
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
    if (std::isfinite(evaluation.loss) && !isPastBest()) {
        auto now = std::make_shared<const BestModel>(BestModel{m_lastValidationScore, job.parameters(model)});
        const Lock lock(m_bestMutex);
        m_best = std::move(now);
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
        complete(first);
        if (first.job) {  // Cool down for as long as the evaluation took, so that evaluations cannot starve training.
            m_lastCostS = m_scheduler.now() - first.record.metrics.timeS;
            m_cooldownUntilS = m_scheduler.now() + m_lastCostS;
        }
        const bool evaluated = first.job != nullptr;
        m_lastRecord = std::move(first.record);
        m_consensusRate.add(m_lastRecord->metrics, m_scenario.workers.count);
        m_pending.pop_front();
        m_updates.onRecord(*m_lastRecord);
        write(*m_lastRecord, evaluated);
    }
}

void Recorder::write(const Record& record, bool evaluated)
{
    m_lastScores = record.metrics.testAccuracy ? record.metrics : m_lastScores;
    if (m_folder && m_writeStatus) {
        Record written = record;
        if (!record.metrics.testAccuracy && m_lastScores.testAccuracy && record.metrics.workersAlive > 0) {
            written.metrics = withScoresOf(record.metrics, m_lastScores);
            written.metrics.repeatsScores = true;
        }
        m_writeStatus = m_folder->append(written);
    }
    // The totals are rewritten periodically, so that a killed run leaves recent values.
    if (m_folder && m_writeStatus && evaluated) {
        m_writeStatus = m_folder->writeExchanges(m_group.network().exchanges());
    }
}

std::string Recorder::nameOfIsland(const std::vector<int>& island) const
{
    for (const auto& [name, members] : m_scenario.workers.groups) {
        if (std::is_permutation(island.begin(), island.end(), members.begin(), members.end())) {
            return name;
        }
    }
    std::string joined;
    for (const int worker : island) {
        joined += (joined.empty() ? "" : "+") + m_scenario.workerName(worker);
    }
    return joined;
}

void Recorder::serialize(Archive& archive)
{
    archive.section("recorder");
    archive(m_target, m_consensusRate);
    archive.seconds(m_nextRecordS, m_nextEvaluationS, m_cooldownUntilS, m_evaluationCpuSeconds);
    archive.bounded(m_lastValidationScore, 0.0, 1.0);
    const std::shared_ptr<const BestModel> saved = best();
    std::optional<BestModel> kept = saved ? std::optional(*saved) : std::nullopt;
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
}

}  // namespace gossip
