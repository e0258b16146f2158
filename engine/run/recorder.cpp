// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/recorder.h"

#include "engine/core/platform/system_info.h"
#include "engine/run/larger_model_run.h"
#include "engine/run/metrics/consensus.h"
#include "engine/run/record_metrics.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace gossip {

Recorder::Recorder(const RunSetup& setup, Scheduler& scheduler, UpdateQueue& updates, RunFolder* folder,
                   const RunOptions& options)
    : m_scenario(setup.scenario),
      m_group(scheduler.group()),
      m_scheduler(scheduler),
      m_hasModels(setup.net != nullptr),
      m_updates(updates),
      m_folder(folder),
      m_target(setup.scenario),
      m_schedule(setup.scenario, options.search.has_value() && m_hasModels),
      m_scorer(setup, scheduler, options, m_kept)
{}

void Recorder::recordStart()
{
    if (isDistributed()) {
        m_nextRecordS = m_scheduler.now();
        return;  // The record is now due and is taken once the other nodes have replied.
    }
    takeRecord(0.0, EvaluationScope::subset);
    m_nextRecordS = nextMultiple(0.0, m_scenario.recordingEveryS);
    m_schedule.planAfter({});
}

bool Recorder::isEvaluationDue(double nowS) const
{
    // A finished evaluation counts until it is published, because only then is the break after it known.
    const bool evaluationRuns = std::ranges::any_of(m_pending, [](const PendingRecord& p) { return p.job != nullptr; });
    // Simulated evaluations must not depend on the speed of the PC. Live ones give way to the training.
    const bool mayEvaluate = m_scheduler.isCallerDriven() || (!m_schedule.isInBreak(nowS) && !evaluationRuns);
    return m_scheduler.endReason() == EndReason::none && nowS >= m_schedule.nextS() && mayEvaluate;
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
        takeRecord(nowS, evaluates ? EvaluationScope::subset : EvaluationScope::none, remote);
        // Missed records are skipped, because their instants have passed.
        const MetricsRow& latest = m_pending.back().record.metrics;
        m_nextRecordS = nextMultiple(nowS, stretchedIntervalS(m_scenario, latest, m_scenario.recordingEveryS));
        if (nowS >= m_schedule.nextS() && !isPostponed) {
            m_schedule.planAfter(latest);
        }
    }
    publish(m_scheduler.isCallerDriven());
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
    const bool reusesLastRecord = nowS <= m_lastRecordS && !m_hasModels && !isDistributed();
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
    return {*m_lastRecord, m_scorer.takeFinalModels()};
}

void Recorder::takeFinalRecord(double nowS, const std::optional<FlatArray>& outputModel,
                               const std::optional<RemoteSnapshot>& remote, const std::atomic<bool>& isStopped)
{
    if (!m_scorer.canEndBriefly()) {
        takeRecord(nowS, EvaluationScope::whole, remote, outputModel);
        return;
    }
    if (isStopped) {
        takeRecord(nowS, EvaluationScope::brief, remote, outputModel);
        return;
    }
    // If the user stops the run during the whole evaluation, a brief one replaces it.
    takeRecord(nowS, EvaluationScope::whole, remote, outputModel);
    const std::shared_ptr<EvaluationJob> job = m_pending.back().job;
    while (job && !job->isDone()) {
        m_scheduler.runPendingWork();
        if (isStopped) {
            job->cancel();
            // Keep the first record, because only it has the means since the previous one.
            Record first = std::move(m_pending.back().record);
            m_pending.pop_back();
            takeRecord(nowS, EvaluationScope::brief, remote, outputModel);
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

GroupSnapshot Recorder::snapshotAt(double nowS)
{
    if (m_hasModels || isDistributed()) {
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

void Recorder::takeRecord(double nowS, EvaluationScope scope, const std::optional<RemoteSnapshot>& remote,
                          std::optional<FlatArray> finalOutput)
{
    const double startedCpuS = platform::threadCpuSeconds();
    GroupSnapshot snapshot = snapshotAt(nowS);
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
    if (m_hasModels && !pending.isFinal()) {
        m_kept.lastComplete.update(snapshot);
    } else if (m_hasModels && snapshot.metrics.workersAlive == 0) {
        m_group.addRecentlyAlive(snapshot);
    }
    const bool hasModelToScore = m_hasModels && (!snapshot.living.empty() || finalOutput);
    if (scope != EvaluationScope::none && hasModelToScore) {
        m_scorer.plan(snapshot, std::move(finalOutput), pending);
        m_scorer.launch(pending.job, m_schedule.intervalS(snapshot.metrics));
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
        if (evaluated && m_scorer.repeatIfTargetHingesOn(first, m_target)) {
            m_scorer.launch(first.job, m_schedule.intervalS(first.record.metrics));
            continue;
        }
        if (evaluated) {
            m_scorer.complete(first);
            m_evaluationCpuSeconds += first.job->cpuSeconds();
            m_schedule.leaveTimeForTraining(first, m_scheduler.now(), m_scheduler.threads());
        }
        // One PC cannot decide from its own scores that the target is reached, and neither can a brief evaluation.
        if ((first.isComplete && first.scope != EvaluationScope::brief) || !evaluated) {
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
    archive.seconds(m_nextRecordS);
    archive(m_schedule);
    archive.seconds(m_evaluationCpuSeconds);
    m_kept.best.serialize(archive, m_group.work().parameterCount(), usesValidation());
    m_kept.lastComplete.serialize(archive, m_group.work().parameterCount());
    archive(m_scorer);
}

}  // namespace gossip
