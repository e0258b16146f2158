// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/measurements/measured_run.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/run_result.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/run/metrics/traffic.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr std::size_t kMaxEvents = 5000;
constexpr std::size_t kMaxActivitiesPerWorker = 200;
constexpr double kPaceCheckS = 2.0;
constexpr int kMaxWorkerCurves = 64;

void appendPercent(SeriesBuffer& curve, double timeS, std::optional<double> fraction)
{
    if (fraction) {
        curve.append(timeS, 100.0 * *fraction);
    }
}

/// Returns true for a record of an averaging run in which the other PCs have not answered in time.
bool lacksAllValues(const Scenario& scenario, const Record& record)
{
    const auto hasValue = [](const WorkerRow& row) { return row.value.has_value(); };
    return scenario.workload != Workload::training && record.metrics.workersAlive > 0 &&
           std::ranges::none_of(record.workers, hasValue);
}

/// Returns true if workers are missing in \p record, and none has reported a loss for a while. Steps that are merely
/// slow do not count.
bool isStalledByFault(const Record& record, const SeriesBuffer& losses)
{
    const bool lacksWorkers =
        !record.averagedModelAttainable || !std::ranges::all_of(record.workers, &WorkerRow::alive);
    const std::optional<QPointF> latest = losses.newest();
    return lacksWorkers && latest && record.metrics.timeS - latest->x() > kMinStandstillS;
}

}  // namespace

void MeasuredRun::add(const RunUpdate& update)
{
    if (!hasStarted()) {
        m_outages = OutageTracker(scenario);
        m_interventionHistory = InterventionHistory(scenario);
        m_target = TargetAccuracyMonitor(scenario);
        const int workerCount = effectiveWorkerCount(scenario);
        const int curveCount = std::min(workerCount, kMaxWorkerCurves);
        for (int i = 0; i < curveCount; ++i) {
            m_curves.workers.try_emplace(i * workerCount / curveCount);
        }
    }
    m_newMessages = update.delta.messages;
    addActivities(update.delta.activities);
    addEvents(update.delta.events);
    m_latest.status = update.status;
    for (const Record& record : update.delta.records) {
        if (!lacksAllValues(scenario, record)) {  // Such a record would blank the map.
            addRecord(record);
        }
    }
    // A preview is a record whose evaluation is still under way. It comes again later, with its scores.
    for (const Record& preview : update.delta.previews) {
        addMeasurements(preview);
    }
    if (!update.delta.records.empty() || !update.delta.events.empty()) {
        m_statuses.add(m_latest, scenario.workers.count);
    }
}

void MeasuredRun::watch(int worker)
{
    if (summary || worker >= effectiveWorkerCount(scenario)) {
        return;
    }
    m_curves.workers.try_emplace(worker);
    if (engine) {
        engine->keepEvaluating(worker);
    }
}

void MeasuredRun::addActivities(const std::vector<Activity>& added)
{
    for (const Activity& activity : added) {
        std::deque<Activity>& row = m_activities[activity.worker];
        row.push_back(activity);
        if (row.size() > kMaxActivitiesPerWorker) {
            row.pop_front();
        }
    }
}

void MeasuredRun::addEvents(const std::vector<Event>& added)
{
    for (const Event& event : added) {
        m_outages.update(event);
        m_interventionHistory.add(event);
        m_randomFaults.add(event);
        if (event.subject == leader && event.kind == EventKind::nodeSilent) {
            m_latest.isOwnView = true;
            m_hasMissedLeader = true;
        } else if (event.subject == leader && event.kind == EventKind::nodeUp) {
            m_latest.isOwnView = false;
        }
    }
    m_events.insert(m_events.end(), added.begin(), added.end());
    if (m_events.size() > kMaxEvents) {
        // Random faults go first, so that they do not push out the few events that the user looks for.
        const auto isRoutine = [](const Event& event) {
            return event.kind == EventKind::rejoined || (event.intervention && event.intervention->isRandom);
        };
        const auto recent = m_events.end() - kMaxEvents / 4;
        m_events.erase(std::remove_if(m_events.begin(), recent, isRoutine), recent);
        m_events.erase(m_events.begin(), m_events.end() - std::ptrdiff_t(std::min(m_events.size(), kMaxEvents / 2)));
    }
}

void MeasuredRun::addRecord(const Record& record)
{
    addMeasurements(record);
    if (!m_hasMissedLeader) {
        m_target.add(record);
    }
    m_latest.measured = std::make_shared<const Record>(record);
    if (engine) {  // The tables of a run folder lack the waiting times.
        shareWaited = waitedShare(record);
    }
    if (record.metrics.testAccuracy) {
        addScores(record);
        m_latest.scored = m_latest.measured;
    }
    LabMoment recorded{.status = {}, .measured = m_latest.measured, .scored = m_latest.scored};
    recorded.status.timeS = record.metrics.timeS;
    m_records.add(recorded, scenario.workers.count);
}

void MeasuredRun::addMeasurements(const Record& record)
{
    const MetricsRow& row = record.metrics;
    if (row.timeS <= m_measuredS) {  // The record has already arrived as a preview.
        return;
    }
    m_measuredS = row.timeS;
    if (!m_firstMetrics || row.timeS >= m_paceReference.metrics.timeS + kPaceCheckS) {
        m_paceKept = shareOfPaceKept(scenario, m_paceReference, record);
        m_lostToCpuS += (1.0 - m_paceKept) * (row.timeS - m_paceReference.metrics.timeS);
        m_paceReference = record;
    }
    if (std::exchange(m_measuredSteps, row.steps) != row.steps) {
        m_lastStepS = row.timeS;
    }
    m_hasStoodStill = m_hasStoodStill || row.timeS > m_lastStepS + kMinStandstillS;
    if (!m_firstMetrics) {
        m_firstMetrics = row;
        m_curves.trueMean = row.valueMean;
    }
    m_curves.messages.append(row.timeS, double(row.messagesSent));
    if (m_latest.measured && m_latest.measured->metrics.version != row.version) {
        m_curves.traffic = {};  // A later version has resumed the run, and counts its traffic differently.
    }
    m_curves.traffic.append(row.timeS, double(row.bytesSent));
    m_curves.epochs.append(row.timeS, row.epochs);
    if (row.trainLoss) {
        m_curves.trainLoss.append(row.timeS, *row.trainLoss);
    } else if (isStalledByFault(record, m_curves.trainLoss)) {
        m_curves.trainLoss.append(row.timeS, NAN);  // A line across a standstill would look like training.
    }
    if (row.consensusDistance) {
        m_curves.divergence.append(row.timeS, *row.consensusDistance > 0.0 ? *row.consensusDistance : NAN);
    }
    if (!stepName.empty()) {
        addLessonTimeSeries(record);
    }
    addWorkerMeasurements(record);
}

void MeasuredRun::addWorkerMeasurements(const Record& record)
{
    for (const WorkerRow& worker : record.workers) {
        const auto found = m_curves.workers.find(worker.worker);
        if (found == m_curves.workers.end()) {
            continue;
        }
        const auto append = [&](SeriesBuffer& curve, std::optional<double> value) {
            if (!worker.alive) {
                curve.append(record.metrics.timeS, NAN);
            } else if (value) {
                curve.append(record.metrics.timeS, *value);
            }
        };
        WorkerCurves& curves = found->second;
        append(curves.trainLoss, worker.trainLoss);
        // A distance of 0 has no place on a logarithmic axis.
        append(curves.distance, worker.distanceToMean == 0.0 ? NAN : worker.distanceToMean);
        if (scenario.workload != Workload::training) {
            append(curves.value, worker.value.value_or(NAN));
        }
    }
}

void MeasuredRun::addLessonTimeSeries(const Record& record)
{
    if (!m_formulas) {
        m_formulas = lessonFormulas(scenario);
        m_modelBytes = modelBytes(scenario, dataset).value_or(0.0);
    }
    const double timeS = record.metrics.timeS;
    for (const auto& [metric, value] : lessonTimeSeriesAt(scenario, *m_firstMetrics, record, m_modelBytes)) {
        appendPercent(m_curves.measured[metric], timeS, value);
    }
    if (!wasChangedByHand()) {  // The formulas know nothing of what the student does meanwhile.
        for (const auto& [metric, value] : m_formulas(timeS)) {
            appendPercent(m_curves.predicted[metric], timeS, value);
        }
    }
}

void MeasuredRun::addScores(const Record& record)
{
    const MetricsRow& row = record.metrics;
    const Metric metric = scenario.evaluation.metric;
    std::optional<double> highest = scoreOf(row, metric);
    for (const WorkerRow& worker : record.workers) {
        // An empty optional compares below every value, so workers without a score are ignored.
        highest = std::max(highest, scoreOf(worker, metric));
        if (const auto curves = m_curves.workers.find(worker.worker); curves != m_curves.workers.end()) {
            appendPercent(curves->second.score, row.timeS, worker.alive ? scoreOf(worker, metric) : NAN);
        }
    }
    if (m_target.reached()) {
        m_lowestScoreSinceTarget = std::min(m_lowestScoreSinceTarget, scoreOf(row, metric).value_or(1.0));
    }
    appendPercent(m_curves.score, row.timeS, scoreOf(row, metric));
    appendPercent(m_curves.latestScore, row.timeS, row.latestScore);
    appendPercent(m_curves.lowestScore, row.timeS, lowestLocalScore(row, metric));
    appendPercent(m_curves.highestScore, row.timeS, highest);
    const std::optional<double> averaged = record.averagedModelAttainable ? averagedScore(row, metric) : std::nullopt;
    // The curve has a gap while the workers cannot all reach each other, because none could form their average.
    appendPercent(m_curves.averagedScore, row.timeS, averaged.value_or(NAN));
    if (row.testLoss) {
        m_curves.testLoss.append(row.timeS, *row.testLoss);
    }
}

std::vector<LocalizedText> MeasuredRun::notes() const
{
    if (summary && !m_notes) {
        m_notes = report::runNotes(scenario, *summary, dataset);
    }
    return m_notes.value_or(std::vector<LocalizedText>());
}

/// Such a result holds even if the tables of the folder are unread or have been cut short.
bool MeasuredRun::hasSavedResult() const
{
    return !engine && summary && summary->score;
}

Transfer MeasuredRun::upload() const
{
    if (summary) {
        return summary->dataUpload;
    }
    return dataset ? transferBeforeTraining(scenario, *dataset) : Transfer();
}

MetricsRow MeasuredRun::totals() const
{
    MetricsRow row;
    if (hasSavedResult()) {
        row = summary->final.metrics;
    } else if (m_latest.measured) {
        row = m_latest.measured->metrics;
    }
    row.bytesSent += upload().bytes;
    return row;
}

std::vector<InterventionInstance> MeasuredRun::interventions() const
{
    if (!hasStarted()) {
        return {};
    }
    return m_outages.combinedWith(*m_latest.status.interventions);
}

Scenario MeasuredRun::repeatedScenario() const
{
    Scenario repeated = scenario;
    if (wasChangedByHand()) {
        repeated.interventions = m_interventionHistory.schedule();
    }
    return repeated;
}

LabMoment MeasuredRun::momentAt(double timeS) const
{
    const LabMoment* withStatus = m_statuses.at(timeS);
    if (withStatus == nullptr || timeS >= m_latest.status.timeS) {
        return m_latest;
    }
    LabMoment moment = *withStatus;
    if (const LabMoment* withRecords = m_records.at(timeS)) {
        moment.measured = withRecords->measured;
        moment.scored = withRecords->scored;
    }
    return moment;
}

std::optional<Transfer> MeasuredRun::toTarget() const
{
    if (summary && summary->timeToTargetS) {  // Only the summary includes the upload for centralized training.
        return Transfer{*summary->timeToTargetS, summary->bytesToTarget.value_or(0)};
    }
    if (const std::optional<MetricsRow> row = m_target.reached()) {
        return Transfer{row->timeS, row->bytesSent};
    }
    return std::nullopt;
}

int MeasuredRun::targetVersion() const
{
    if (summary && summary->timeToTargetS) {
        return summary->targetVersion;
    }
    return m_target.reached().value_or(MetricsRow()).version;
}

TargetOutcome MeasuredRun::targetOutcome() const
{
    // The summary of a member or of a killed run knows no target, but the records may show that it got there.
    const bool isKnownFromRecordsOnly = m_target.reached() && !(summary && summary->timeToTargetS);
    if (isKnownFromRecordsOnly) {
        const bool hasFallenBack = summary && isClearlyBelowTarget(quality().value_or(1.0), m_target.target());
        return hasFallenBack ? TargetOutcome::lost : TargetOutcome::reached;
    }
    if (!summary) {
        return TargetOutcome::pending;
    }
    return targetOutcomeOf(*summary);
}

bool MeasuredRun::hasDiverged() const
{
    return summary && summary->outcome == RunState::failed && summary->failure == FailureKind::diverged;
}

std::optional<double> MeasuredRun::quality() const
{
    if (hasSavedResult()) {
        return summary->score;
    }
    const auto& record = scenario.workload == Workload::training ? m_latest.scored : m_latest.measured;
    if (!record) {
        return std::nullopt;
    }
    return qualityAt(*record, scenario, m_curves.trueMean);
}

bool MeasuredRun::lacksCpu() const
{
    constexpr double kLeastShareOfPace = 0.6;
    return m_paceKept < kLeastShareOfPace;
}

bool MeasuredRun::hasFallenBehind() const
{
    constexpr double kToleratedShareOfTime = 0.05;
    return m_lostToCpuS > kToleratedShareOfTime * m_latest.status.timeS;
}

}  // namespace gossip::ui
