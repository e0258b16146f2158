// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/recorder.h"

#include "metrics/consensus.h"

#include <gossip/metrics/primary_metric.h>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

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

/// Writes the consensus metrics into \p record and returns the averaged model.
/// \param models  One per entry of \p workers; must not be empty.
FlatArray measureConsensus(const std::vector<int>& workers, const std::vector<FlatArray>& models, Record& record)
{
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    FlatArray mean = metrics::averageModels(models, all);
    const metrics::Consensus consensus = metrics::consensus(models, mean);
    record.metrics.consensusDistance = consensus.distance;
    record.metrics.relativeConsensusDistance = consensus.relative;
    for (std::size_t i = 0; i < workers.size(); ++i) {
        record.workers[std::size_t(workers[i])].distanceToMean = consensus.distances[i];
    }
    return mean;
}

/// Computes the mean and minimum of both metrics over the workers that were evaluated.
void summarizeWorkerAccuracy(Record& record)
{
    const auto summarize = [&record](Metric metric, std::optional<double>& mean, std::optional<double>& lowest) {
        double sum = 0.0;
        int count = 0;
        for (const WorkerRow& row : record.workers) {
            if (const std::optional<double> score = scoreOf(row, metric)) {
                sum += *score;
                mean = sum / ++count;
                lowest = std::min(lowest.value_or(1.0), *score);
            }
        }
    };
    MetricsRow& metrics = record.metrics;
    summarize(Metric::accuracy, metrics.workerAccuracyMean, metrics.workerAccuracyMin);
    summarize(Metric::balancedAccuracy, metrics.workerBalancedAccuracyMean, metrics.workerBalancedAccuracyMin);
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
    summarizeWorkerAccuracy(record);
}

}  // namespace

Recorder::Recorder(const Scenario& scenario, ClusterView& cluster, Scheduler& scheduler,
                   std::shared_ptr<const nn::Net> net, std::shared_ptr<const TrainingData> data, UpdateQueue& updates,
                   io::RunFolder* folder, RunCoordinator* coordinator)
    : m_scenario(scenario),
      m_cluster(cluster),
      m_scheduler(scheduler),
      m_net(std::move(net)),
      m_data(std::move(data)),
      m_updates(updates),
      m_folder(folder),
      m_coordinator(coordinator),
      m_target(scenario),
      m_diagnostics(scenario, cluster, m_net.get()),
      m_usesValidation(m_data && !m_data->validationOrder.empty())
{}

void Recorder::recordStart()
{
    if (m_coordinator) {
        m_nextRecordS = m_scheduler.now();
        return;  // The record is now due and is taken once the other nodes have replied.
    }
    takeRecord(0.0, true);
    m_nextRecordS = nextMultiple(0.0, m_scenario.recordingEveryS);
    m_nextEvaluationS = nextMultiple(0.0, m_scenario.evaluation.everyS);
}

Result<void> Recorder::poll()
{
    const double nowS = m_scheduler.now();
    const bool evaluationRuns = std::any_of(m_pending.begin(), m_pending.end(),
                                            [](const PendingRecord& p) { return p.job && !p.job->isDone(); });
    const bool mayEvaluate = m_scheduler.isCallerDriven() || (nowS >= m_cooldownUntilS && !evaluationRuns);
    // finish() takes the last record, with an evaluation.
    const bool isLast = m_scheduler.endReason() != ClusterEnd::none;
    const bool isDue = !isLast && nowS >= m_nextEvaluationS && mayEvaluate &&
                       !(m_coordinator && m_coordinator->isEvaluatedElsewhere());
    const bool evaluate = isDue && pollRemoteSnapshot();
    const bool waits = isDue && !evaluate;
    if (!isLast && (evaluate || nowS >= m_nextRecordS + (waits ? m_scenario.recordingEveryS : 0.0))) {
        takeRecord(nowS, evaluate);
        // Missed records are skipped, because their instants have passed.
        m_nextRecordS = nextMultiple(nowS, m_scenario.recordingEveryS);
        m_nextEvaluationS = waits ? m_nextEvaluationS : nextMultiple(nowS, m_scenario.evaluation.everyS);
    }
    publish(m_scheduler.isCallerDriven());
    return m_writeStatus;
}

bool Recorder::pollRemoteSnapshot()
{
    m_remoteSnapshot = m_coordinator ? m_coordinator->pollSnapshot() : std::nullopt;
    return !m_coordinator || m_remoteSnapshot;
}

Record Recorder::finish()
{
    constexpr double kAfterAllS = 1e-9;  // One tick later, as for commands: each instant has at most one record.
    const double nowS = m_scheduler.now();
    const bool isTaken = nowS <= m_lastRecordS && (m_lastRecordEvaluated || !m_net) && !m_coordinator;
    while (!pollRemoteSnapshot()) {
        m_scheduler.runPendingWork();
    }
    if (!isTaken) {
        takeRecord(nowS > m_lastRecordS ? nowS : m_lastRecordS + kAfterAllS, true);
    }
    publish(true);
    if (isTaken) {  // The record may come from the files of a run killed at its end, which lack waiting times.
        const std::vector<WorkerRow> rows = m_cluster.snapshot(nowS).rows;
        for (std::size_t i = 0; i < m_lastRecord->workers.size(); ++i) {
            m_lastRecord->workers[i].waitedS = rows[i].waitedS;
        }
    }
    return *m_lastRecord;
}

void Recorder::resume(const Record& newest)
{
    m_lastRecord = newest;
    m_lastRecordS = newest.metrics.timeS;
    m_lastRecordEvaluated = newest.metrics.testAccuracy.has_value();
}

ClusterSnapshot Recorder::snapshotAt(double nowS)
{
    if (m_net || m_coordinator) {
        return m_cluster.snapshot(nowS);
    }
    ClusterSnapshot taken;
    m_scheduler.runQuiesced([&] {  // Otherwise the mean could miss or double-count values in transit.
        taken = m_cluster.snapshot(nowS);
        if (!taken.living.empty()) {
            taken.metrics.valueMean = conservedMean(taken);
        }
    });
    return taken;
}

/// Returns the conserved mean of the workers' first values; see MetricsRow::valueMean.
double Recorder::conservedMean(const ClusterSnapshot& taken) const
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
    m_cluster.visitWeights(addWaiting);
    std::vector<const ModelMessage*> inFlight;
    m_scheduler.visitMessages([&](const ModelMessage& message) { inFlight.push_back(&message); });
    // Floating-point sums depend on the order, which the calendar of a resumed run does not preserve.
    std::sort(inFlight.begin(), inFlight.end(), [](const auto* a, const auto* b) { return a->id < b->id; });
    for (const ModelMessage* message : inFlight) {
        addWaiting(message->mergePolicy == MergePolicy::bySum ? SumWeight(1.0) : message->weight, message->values());
    }
    if (!isWeighted) {
        for (const FlatArray& x : taken.parameters) {
            addModel(SumWeight(1.0), x);
        }
    }
    return mean + toCome / double(taken.living.size());
}

void Recorder::takeRecord(double nowS, bool evaluate)
{
    ClusterSnapshot snapshot = snapshotAt(nowS);
    PendingRecord pending;
    pending.record.metrics = snapshot.metrics;
    pending.record.workers = snapshot.rows;
    pending.record.averagedModelAttainable = snapshot.averagedModelCouldExist;
    if (evaluate && m_net && !snapshot.living.empty()) {
        pending.job = std::make_shared<EvaluationJob>(m_net, m_data);
    }
    const std::optional<RemoteSnapshot> remote = std::exchange(m_remoteSnapshot, std::nullopt);
    if (remote) {
        pending.record.weights = remote->weights;
        pending.record.metrics.valueMean = remote->valueMean;
    }
    if (snapshot.isComplete && !snapshot.living.empty()) {
        FlatArray mean = measureConsensus(snapshot.living, snapshot.parameters, pending.record);
        pending.record.diagnostics =
            m_diagnostics.sample(snapshot, mean, pending.record.metrics.consensusDistance, evaluate);
        if (pending.job) {
            pending.isAlone = m_cluster.isTrainingAlone();
            if (pending.isAlone) {  // The average of unrelated models means nothing.
                mean = snapshot.parameters.front();
                snapshot.server.reset();
            }
            planOutputModels(snapshot, std::move(mean), pending);
        }
    } else if (remote) {
        estimateFromSketches(*remote, pending.record);
    }
    if (pending.job) {
        planWorkers(std::move(snapshot), pending);
        launch(pending.job);
    }
    m_pending.push_back(std::move(pending));
    m_lastRecordS = nowS;
    m_lastRecordEvaluated = evaluate;
}

void Recorder::planOutputModels(ClusterSnapshot& snapshot, FlatArray mean, PendingRecord& pending)
{
    const EvaluateOptions options{.samples = m_scenario.evaluation.samples};
    const EvaluateOptions onValidation{.samples = m_scenario.evaluation.samples, .onValidation = true};
    if (m_usesValidation) {
        pending.outputModelOnValidation = pending.job->add(snapshot.server ? *snapshot.server : mean, onValidation);
    }
    if (snapshot.server) {
        pending.averagedModel = pending.job->add(std::move(mean), options);
        pending.outputModel = pending.job->add(std::move(*snapshot.server), options);
    } else {
        pending.outputModel = pending.job->add(std::move(mean), options);
    }
    const auto indexOf = [&](int worker) {
        return std::size_t(std::lower_bound(snapshot.living.begin(), snapshot.living.end(), worker) -
                           snapshot.living.begin());
    };
    // An island's model substitutes for the output model, so it is evaluated on the same samples, even for a single
    // worker.
    if (snapshot.islands.size() > 1) {
        for (const std::vector<int>& island : snapshot.islands) {
            std::vector<std::size_t> members;
            std::transform(island.begin(), island.end(), std::back_inserter(members), indexOf);
            FlatArray model = metrics::averageModels(snapshot.parameters, members);
            if (m_usesValidation) {
                pending.groupsOnValidation.push_back(pending.job->add(model, onValidation));
            }
            pending.groups.emplace_back(pending.record.groups.size(), pending.job->add(std::move(model), options));
            pending.record.groups.push_back({snapshot.timeS, nameOfIsland(island), island, 0.0});
        }
    }
}

void Recorder::planWorkers(ClusterSnapshot snapshot, PendingRecord& pending)
{
    for (std::size_t i = 0; i < snapshot.living.size(); ++i) {
        pending.workers.emplace_back(
            std::size_t(snapshot.living[i]),
            pending.job->add(std::move(snapshot.parameters[i]), {.samples = m_scenario.evaluation.workerSamples}));
    }
}

void Recorder::launch(const std::shared_ptr<EvaluationJob>& job)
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
        m_scheduler.enqueue(Chain{m_scheduler, job, m_scheduler.now(), m_scenario.evaluation.everyS});
    }
}

void Recorder::complete(PendingRecord& pending)
{
    if (!pending.job) {
        return;
    }
    m_evaluationCpuSeconds += pending.job->cpuSeconds();
    for (const auto& [row, number] : pending.workers) {
        const Evaluation own = pending.job->result(number);
        pending.record.workers[row].testAccuracy = own.accuracy;
        pending.record.workers[row].balancedAccuracy = own.balancedAccuracy;
    }
    summarizeWorkerAccuracy(pending.record);
    if (!pending.outputModel) {
        m_lastEvaluation.reset();
        return;
    }
    MetricsRow& metrics = pending.record.metrics;
    m_lastEvaluation = pending.job->result(*pending.outputModel);
    if (pending.averagedModel) {
        m_averagedModelAccuracy = pending.job->result(*pending.averagedModel).accuracy;
    }
    metrics.testLoss = m_lastEvaluation->loss;
    metrics.testAccuracy = m_lastEvaluation->accuracy;
    metrics.balancedAccuracy = m_lastEvaluation->balancedAccuracy;
    double groupLossSum = 0.0;
    for (const auto& [row, number] : pending.groups) {
        const Evaluation own = pending.job->result(number);
        groupLossSum += own.loss;
        pending.record.groups[row].testAccuracy = own.accuracy;
        pending.record.groups[row].balancedAccuracy = own.balancedAccuracy;
    }
    if (pending.outputModelOnValidation) {
        completeValidation(pending);
    }
    if (pending.isAlone && !pending.groups.empty()) {  // Every worker is a group of its own.
        metrics.testLoss = groupLossSum / double(pending.groups.size());
        metrics.testAccuracy = attainableAccuracy(pending.record, Metric::accuracy);
        metrics.balancedAccuracy = attainableAccuracy(pending.record, Metric::balancedAccuracy);
        metrics.validationScore = attainableValidationScore(pending.record);
    }
    m_target.add(pending.record);
}

/// Writes the validation scores into the record, and keeps the output model if it is the best so far.
void Recorder::completeValidation(PendingRecord& pending)
{
    const Metric metric = m_scenario.evaluation.metric;
    for (std::size_t row = 0; row < pending.groupsOnValidation.size(); ++row) {
        pending.record.groups[row].validationScore =
            scoreOf(pending.job->result(pending.groupsOnValidation[row]), metric);
    }
    const std::size_t model = *pending.outputModelOnValidation;
    const Evaluation evaluation = pending.job->result(model);
    m_lastValidationScore = scoreOf(evaluation, metric);
    pending.record.metrics.validationScore = m_lastValidationScore;
    const bool exists = pending.record.averagedModelAttainable || pending.isAlone;
    if (exists && std::isfinite(evaluation.loss) && !isPastBest()) {
        auto now = std::make_shared<const BestModel>(BestModel{m_lastValidationScore, pending.job->parameters(model)});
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
            m_cooldownUntilS = 2.0 * m_scheduler.now() - first.record.metrics.timeS;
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
    if (m_folder && m_writeStatus) {
        m_writeStatus = m_folder->append(record);
    }
    // The totals are rewritten periodically, so that a killed run leaves recent values.
    if (m_folder && m_writeStatus && evaluated) {
        m_writeStatus = m_folder->writeExchanges(m_cluster.network().exchanges());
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
    archive(m_target, m_consensusRate, m_diagnostics);
    archive.seconds(m_nextRecordS, m_nextEvaluationS, m_cooldownUntilS, m_evaluationCpuSeconds);
    archive.paddedOptional(m_averagedModelAccuracy, [&](double& accuracy) { archive.bounded(accuracy, 0.0, 1.0); });
    archive.optional(m_lastEvaluation, [&](Evaluation& last) {
        archive.require(m_net != nullptr);
        if (archive.isLoading() && m_net) {
            const auto classes = std::size_t(m_net->classes());
            last.confusion.assign(classes, std::vector<std::uint64_t>(classes));
        }
        archive.anyNumber(last.loss);
        archive.bounded(last.accuracy, 0.0, 1.0);
        archive.bounded(last.balancedAccuracy, 0.0, 1.0);
        for (auto& row : last.confusion) {
            for (std::uint64_t& count : row) {
                archive(count);
            }
        }
        serializeValidation(archive);
    });
}

void Recorder::serializeValidation(Archive& archive)
{
    archive.bounded(m_lastValidationScore, 0.0, 1.0);
    const std::shared_ptr<const BestModel> saved = best();
    std::optional<BestModel> kept = saved ? std::optional(*saved) : std::nullopt;
    archive.optional(kept, [&](BestModel& model) {
        if (archive.isLoading()) {
            model.parameters = FlatArray(m_cluster.work().flatSize());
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
