// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/recorder.h"

#include "metrics/consensus.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

double scoreOf(const Evaluation& evaluation, Metric metric)
{
    return metric == Metric::balancedAccuracy ? evaluation.balancedAccuracy : evaluation.accuracy;
}

/// The first multiple of \p everyS after \p nowS, to the nanosecond as simulated clocks count.
double following(double nowS, double everyS)
{
    const auto rounded = [](double seconds) { return std::nearbyint(seconds * 1e9) / 1e9; };
    double count = std::floor(nowS / everyS);
    while (rounded(count * everyS) <= nowS) {
        ++count;
    }
    return rounded(count * everyS);
}

/// \param models  of \p workers, not empty \return their mean
FlatArray measureConsensus(const std::vector<int>& workers, const std::vector<FlatArray>& models, Record& record)
{
    std::vector<std::size_t> all(workers.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    FlatArray mean = metrics::meanModel(models, all);
    const metrics::Consensus consensus = metrics::consensus(models, mean);
    record.metrics.consensusDistance = consensus.distance;
    record.metrics.relativeConsensusDistance = consensus.relative;
    for (std::size_t i = 0; i < workers.size(); ++i) {
        record.workers[std::size_t(workers[i])].distanceToMean = consensus.distances[i];
    }
    return mean;
}

/// Of those that were evaluated.
void sumUpWorkers(Record& record)
{
    double sum = 0.0;
    int count = 0;
    for (const WorkerRow& row : record.workers) {
        if (row.testAccuracy) {
            sum += *row.testAccuracy;
            record.metrics.workerAccuracyMean = sum / ++count;
            record.metrics.workerAccuracyMin =
                std::min(record.metrics.workerAccuracyMin.value_or(1.0), *row.testAccuracy);
        }
    }
}

void estimate(const distributed::Glance& glance, Record& record)
{
    std::vector<int> workers;
    std::vector<FlatArray> sketches;
    for (WorkerRow& row : record.workers) {
        if (row.alive && glance.sketches.contains(row.worker)) {
            workers.push_back(row.worker);
            sketches.push_back(glance.sketches.at(row.worker));
        }
        if (row.alive && glance.accuracies.contains(row.worker)) {
            row.testAccuracy = glance.accuracies.at(row.worker);
        }
    }
    if (!workers.empty() && int(workers.size()) == record.metrics.workersAlive) {
        measureConsensus(workers, sketches, record);
    }
    sumUpWorkers(record);
}

}  // namespace

Recorder::Recorder(const Scenario& scenario, ClusterView& cluster, Scheduler& scheduler,
                   std::shared_ptr<const nn::Net> net, std::shared_ptr<const TrainingData> data, Feed& feed,
                   exporters::RunFolder* folder, distributed::Part* part)
    : m_scenario(scenario),
      m_cluster(cluster),
      m_scheduler(scheduler),
      m_net(std::move(net)),
      m_data(std::move(data)),
      m_feed(feed),
      m_folder(folder),
      m_part(part),
      m_target(scenario),
      m_instruments(scenario, cluster, m_net.get())
{}

void Recorder::recordStart()
{
    if (m_part) {
        m_nextRecordS = m_scheduler.now();
        return;  // it is due, and taken when the others have answered
    }
    take(0.0, true);
    m_nextRecordS = following(0.0, m_scenario.recordingEveryS);
    m_nextEvaluationS = following(0.0, m_scenario.evaluation.everyS);
}

Result<void> Recorder::poll()
{
    const double nowS = m_scheduler.now();
    const bool evaluationRuns =
        std::any_of(m_pending.begin(), m_pending.end(), [](const Pending& p) { return p.job && !p.job->isDone(); });
    const bool mayEvaluate = m_scheduler.waitsForCaller() || (nowS >= m_restUntilS && !evaluationRuns);
    const bool isLast = m_scheduler.end() != ClusterEnd::none;  // finish() takes it, with an evaluation
    const bool isDue =
        !isLast && nowS >= m_nextEvaluationS && mayEvaluate && !(m_part && m_part->isEvaluatedElsewhere());
    const bool evaluate = isDue && hasGlanced();
    const bool waits = isDue && !evaluate;
    if (!isLast && (evaluate || nowS >= m_nextRecordS + (waits ? m_scenario.recordingEveryS : 0.0))) {
        take(nowS, evaluate);
        // Late ones are not made up for: their instants are gone.
        m_nextRecordS = following(nowS, m_scenario.recordingEveryS);
        m_nextEvaluationS = waits ? m_nextEvaluationS : following(nowS, m_scenario.evaluation.everyS);
    }
    handOut(m_scheduler.waitsForCaller());
    return m_written;
}

bool Recorder::hasGlanced()
{
    m_glance = m_part ? m_part->glance() : std::nullopt;
    return !m_part || m_glance;
}

Record Recorder::finish()
{
    constexpr double kAfterAllS = 1e-9;  // as a command acts: an instant has one record
    const double nowS = m_scheduler.now();
    const bool isTaken = nowS <= m_takenS && (m_takenEvaluated || !m_net) && !m_part;
    while (!hasGlanced()) {
        m_scheduler.work();
    }
    if (!isTaken) {
        take(nowS > m_takenS ? nowS : m_takenS + kAfterAllS, true);
    }
    handOut(true);
    if (isTaken) {  // maybe read from the files of a run that was killed at its end: they do not tell who has waited
        const std::vector<WorkerRow> rows = m_cluster.snapshot(nowS).rows;
        for (std::size_t i = 0; i < m_lastRecord->workers.size(); ++i) {
            m_lastRecord->workers[i].waitedS = rows[i].waitedS;
        }
    }
    return *m_lastRecord;
}

void Recorder::goOn(const Record& newest)
{
    m_lastRecord = newest;
    m_takenS = newest.metrics.timeS;
    m_takenEvaluated = newest.metrics.testAccuracy.has_value();
}

ClusterSnapshot Recorder::snapshotAt(double nowS)
{
    if (m_net || m_part) {
        return m_cluster.snapshot(nowS);
    }
    ClusterSnapshot taken;
    m_scheduler.hold([&] {  // else the mean would miss or double what passes from one to another meanwhile
        taken = m_cluster.snapshot(nowS);
        if (!taken.living.empty()) {
            taken.metrics.valueMean = keptMean(taken);
        }
    });
    return taken;
}

/// Of the workers' first numbers, see MetricsRow::valueMean.
double Recorder::keptMean(const ClusterSnapshot& taken) const
{
    double mean = 0.0;
    SumWeight total;
    const auto addModel = [&](const SumWeight& weight, std::span<const float> x) {
        mean += SumWeight::share(weight, total) * (double(x.front()) - mean);
        total += weight;
    };
    const bool isWeighted = taken.rows[std::size_t(taken.living.front())].sumWeight.has_value();
    double toCome = 0.0;  // without weights: halves of moves that are still to be added to somebody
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
    std::vector<const ModelMessage*> underWay;
    m_scheduler.visitMessages([&](const ModelMessage& message) { underWay.push_back(&message); });
    // Sums depend on their order, which a resumed run's agenda has not kept.
    std::sort(underWay.begin(), underWay.end(), [](const auto* a, const auto* b) { return a->id < b->id; });
    for (const ModelMessage* message : underWay) {
        addWaiting(message->merging == Merging::bySum ? SumWeight(1.0) : message->weight, message->values());
    }
    if (!isWeighted) {
        for (const FlatArray& x : taken.parameters) {
            addModel(SumWeight(1.0), x);
        }
    }
    return mean + toCome / double(taken.living.size());
}

void Recorder::take(double nowS, bool evaluate)
{
    ClusterSnapshot snapshot = snapshotAt(nowS);
    Pending pending;
    pending.record.metrics = snapshot.metrics;
    pending.record.workers = snapshot.rows;
    pending.record.meanModelCouldExist = snapshot.meanModelCouldExist;
    if (evaluate && m_net && !snapshot.living.empty()) {
        pending.job = std::make_shared<EvaluationJob>(m_net, m_data);
    }
    const std::optional<distributed::Glance> glance = std::exchange(m_glance, std::nullopt);
    if (glance) {
        pending.record.weights = glance->weights;
        pending.record.metrics.valueMean = glance->valueMean;
    }
    if (snapshot.isWhole && !snapshot.living.empty()) {
        FlatArray mean = measureConsensus(snapshot.living, snapshot.parameters, pending.record);
        pending.record.instruments =
            m_instruments.take(snapshot, mean, pending.record.metrics.consensusDistance, evaluate);
        if (pending.job) {
            planOutputModels(snapshot, std::move(mean), pending);
        }
    } else if (glance) {
        estimate(*glance, pending.record);
    }
    if (pending.job) {
        planWorkers(std::move(snapshot), pending);
        launch(pending.job);
    }
    m_pending.push_back(std::move(pending));
    m_takenS = nowS;
    m_takenEvaluated = evaluate;
}

void Recorder::planOutputModels(ClusterSnapshot& snapshot, FlatArray mean, Pending& pending)
{
    const EvaluateOptions options{.samples = m_scenario.evaluation.samples};
    const EvaluateOptions inDetail{.samples = m_scenario.evaluation.samples, .probabilities = true};
    if (snapshot.server) {
        pending.meanModel = pending.job->add(std::move(mean), options);
        pending.outputModel = pending.job->add(std::move(*snapshot.server), inDetail);
    } else {
        pending.outputModel = pending.job->add(std::move(mean), inDetail);
    }
    const auto indexOf = [&](int worker) {
        return std::size_t(std::lower_bound(snapshot.living.begin(), snapshot.living.end(), worker) -
                           snapshot.living.begin());
    };
    // An island stands in for the output model, so it is judged on the same pictures, be it of one worker only.
    if (snapshot.islands.size() > 1) {
        for (const std::vector<int>& island : snapshot.islands) {
            std::vector<std::size_t> members;
            std::transform(island.begin(), island.end(), std::back_inserter(members), indexOf);
            pending.groups.emplace_back(pending.record.groups.size(),
                                        pending.job->add(metrics::meanModel(snapshot.parameters, members), options));
            pending.record.groups.push_back({snapshot.timeS, nameOfIsland(island), island, 0.0});
        }
    }
}

void Recorder::planWorkers(ClusterSnapshot snapshot, Pending& pending)
{
    for (std::size_t i = 0; i < snapshot.living.size(); ++i) {
        pending.workers.emplace_back(
            std::size_t(snapshot.living[i]),
            pending.job->add(std::move(snapshot.parameters[i]), {.samples = m_scenario.evaluation.workerSamples}));
    }
}

void Recorder::launch(const std::shared_ptr<EvaluationJob>& job)
{
    // Each chain takes one chunk, then lets a worker go first. What drawing or other programs take of the processor
    // shall not make it late: then it takes a few.
    constexpr int kMostInARow = 4;
    struct Chain {
        Scheduler& scheduler;
        std::shared_ptr<EvaluationJob> job;
        double begunS, everyS;
        void operator()(nn::Slot* slot) const
        {
            for (int taken = 1; job->runChunk(*slot); ++taken) {
                if (taken == kMostInARow || !job->isBehind(scheduler.now() - begunS, everyS, scheduler.threads())) {
                    return scheduler.enqueue(*this);
                }
            }
        }
    };
    for (int chain = 0; chain < m_scheduler.threads(); ++chain) {
        m_scheduler.enqueue(Chain{m_scheduler, job, m_scheduler.now(), m_scenario.evaluation.everyS});
    }
}

void Recorder::complete(Pending& pending)
{
    if (!pending.job) {
        return;
    }
    m_evaluationCpuSeconds += pending.job->cpuSeconds();
    for (const auto& [row, number] : pending.workers) {
        pending.record.workers[row].testAccuracy = pending.job->result(number).accuracy;
    }
    sumUpWorkers(pending.record);
    if (!pending.outputModel) {
        m_lastEvaluation.reset();
        return;
    }
    MetricsRow& metrics = pending.record.metrics;
    m_lastEvaluation = pending.job->result(*pending.outputModel);
    keepBest(pending.job->parameters(*pending.outputModel));
    if (pending.meanModel) {
        m_meanModelAccuracy = pending.job->result(*pending.meanModel).accuracy;
    }
    metrics.testLoss = m_lastEvaluation->loss;
    metrics.testAccuracy = m_lastEvaluation->accuracy;
    metrics.balancedAccuracy = m_lastEvaluation->balancedAccuracy;
    for (const auto& [row, number] : pending.groups) {
        const Evaluation own = pending.job->result(number);
        pending.record.groups[row].testAccuracy = own.accuracy;
        pending.record.groups[row].balancedAccuracy = own.balancedAccuracy;
    }
    m_target.add(pending.record);
}

void Recorder::keepBest(const FlatArray& parameters)
{
    const double score = scoreOf(*m_lastEvaluation, m_scenario.evaluation.metric);
    const std::shared_ptr<const Best> before = best();
    if (!before || score > before->score) {
        auto now = std::make_shared<const Best>(Best{score, parameters});
        const Lock lock(m_bestMutex);
        m_best = std::move(now);
    }
}

std::shared_ptr<const Recorder::Best> Recorder::best() const
{
    const Lock lock(m_bestMutex);
    return m_best;
}

bool Recorder::isPastBest() const
{
    return m_lastEvaluation && best()->score > scoreOf(*m_lastEvaluation, m_scenario.evaluation.metric);
}

void Recorder::handOut(bool wait)
{
    while (!m_pending.empty()) {
        Pending& first = m_pending.front();
        while (first.job && !first.job->isDone()) {
            if (!wait) {
                return;
            }
            m_scheduler.work();
        }
        complete(first);
        if (first.job) {  // as long a rest as it took: many workers must not drown the training in evaluations
            m_restUntilS = 2.0 * m_scheduler.now() - first.record.metrics.timeS;
        }
        const bool evaluated = first.job != nullptr;
        m_lastRecord = std::move(first.record);
        m_consensusRate.add(m_lastRecord->metrics, m_scenario.workers.count);
        m_pending.pop_front();
        m_feed.onRecord(*m_lastRecord);
        write(*m_lastRecord, evaluated);
    }
}

void Recorder::write(const Record& record, bool evaluated)
{
    if (m_folder && m_written) {
        m_written = m_folder->append(record);
    }
    if (m_folder && m_written &&
        evaluated) {  // totals are no log: rewritten now and then, so that a killed run leaves recent ones
        m_written = m_folder->writeExchanges(m_cluster.network().exchanges());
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

void Recorder::save(StateWriter& out) const
{
    out.section("recorder");
    m_target.save(out);
    m_consensusRate.save(out);
    m_instruments.save(out);
    for (const double value : {m_nextRecordS, m_nextEvaluationS, m_restUntilS, m_evaluationCpuSeconds}) {
        out.number(value);
    }
    out.flag(m_meanModelAccuracy.has_value());
    out.number(m_meanModelAccuracy.value_or(0.0));
    out.flag(m_lastEvaluation.has_value());
    if (m_lastEvaluation) {
        out.number(m_lastEvaluation->loss);
        out.number(m_lastEvaluation->accuracy);
        out.number(m_lastEvaluation->balancedAccuracy);
        for (const auto& row : m_lastEvaluation->confusion) {
            for (const std::uint64_t count : row) {
                out.integer(count);
            }
        }
        const std::shared_ptr<const Best> kept = best();
        out.number(kept->score);
        out.floats(kept->parameters);
    }
}

void Recorder::load(StateReader& in)
{
    in.section("recorder");
    m_target.load(in);
    m_consensusRate.load(in);
    m_instruments.load(in);
    for (double* value : {&m_nextRecordS, &m_nextEvaluationS, &m_restUntilS, &m_evaluationCpuSeconds}) {
        *value = in.number(0.0, kLongestS);
    }
    const bool hasMeanModel = in.flag();
    const double meanModelAccuracy = in.number(0.0, 1.0);
    m_meanModelAccuracy = hasMeanModel ? std::optional(meanModelAccuracy) : std::nullopt;
    m_lastEvaluation.reset();
    if (in.flag() && m_net) {
        const auto classes = std::size_t(m_net->classes());
        Evaluation& last = m_lastEvaluation.emplace();
        last.loss = in.number();
        last.accuracy = in.number(0.0, 1.0);
        last.balancedAccuracy = in.number(0.0, 1.0);
        last.confusion.assign(classes, std::vector<std::uint64_t>(classes));
        for (auto& row : last.confusion) {
            for (std::uint64_t& count : row) {
                count = in.integer<std::uint64_t>();
            }
        }
        Best kept{in.number(0.0, 1.0), FlatArray(m_cluster.work().flatSize())};
        in.floats(kept.parameters);
        const Lock lock(m_bestMutex);
        m_best = std::make_shared<const Best>(std::move(kept));
    }
}

}  // namespace gossip
