// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_run.h"

#include "engine/exchange/protocols/protocol_catalog.h"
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
constexpr std::size_t kMaxValueCurves = 32;
constexpr std::size_t kMinMoments = 20;
constexpr std::size_t kMaxMoments = 2000;
constexpr std::size_t kMaxRememberedWorkerRows = 100'000;  // A moment holds a few hundred bytes per worker.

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

void LabRun::add(const RunUpdate& update)
{
    if (!hasStarted()) {
        m_outages = OutageTracker(scenario);
        m_faultHistory = FaultHistory(scenario);
        m_target = TargetAccuracyMonitor(scenario);
    }
    m_newMessages = update.delta.messages;
    addActivities(update.delta.activities);
    addEvents(update.delta.events);
    m_latest.status = update.status;
    m_longestStandstillS = std::max(m_longestStandstillS, update.status.standstillS);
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
        rememberMoment();
    }
}

void LabRun::addActivities(const std::vector<Activity>& added)
{
    for (const Activity& activity : added) {
        std::deque<Activity>& row = m_activities[activity.worker];
        row.push_back(activity);
        if (row.size() > kMaxActivitiesPerWorker) {
            row.pop_front();
        }
    }
}

void LabRun::addEvents(const std::vector<Event>& added)
{
    for (const Event& event : added) {
        m_outages.update(event);
        m_faultHistory.add(event);
        if (event.subject == leader && event.kind == EventKind::nodeSilent) {
            m_latest.isOwnView = true;
            m_hasMissedLeader = true;
        } else if (event.subject == leader && event.kind == EventKind::nodeUp) {
            m_latest.isOwnView = false;
        }
    }
    m_events.insert(m_events.end(), added.begin(), added.end());
    if (m_events.size() > kMaxEvents) {
        m_events.erase(m_events.begin(), m_events.end() - kMaxEvents / 2);
    }
}

void LabRun::addRecord(const Record& record)
{
    addMeasurements(record);
    if (!m_hasMissedLeader) {
        m_target.add(record);
    }
    m_latest.measured = std::make_shared<const Record>(record);
    if (record.metrics.testAccuracy) {
        addScores(record);
        m_latest.scored = m_latest.measured;
    }
}

void LabRun::addMeasurements(const Record& record)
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
    if (!m_firstMetrics) {
        m_firstMetrics = row;
        m_curves.trueMean = row.valueMean;
    }
    m_curves.messages.append(row.timeS, double(row.messagesSent));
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
    if (scenario.workload != Workload::training) {
        addValues(record);
    }
}

void LabRun::addValues(const Record& record)
{
    const std::size_t count = std::min(kMaxValueCurves, record.workers.size());
    m_curves.values.resize(count);
    for (std::size_t i = 0; i < count; ++i) {
        const WorkerRow& worker = record.workers[i * record.workers.size() / count];
        m_curves.values[i].append(record.metrics.timeS, worker.alive ? worker.value.value_or(NAN) : NAN);
    }
}

void LabRun::addLessonTimeSeries(const Record& record)
{
    if (!m_formulas) {
        m_formulas = lessonFormulas(scenario);
        m_modelBytes = modelBytes(scenario, dataset, 0, 0).value_or(0.0);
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

void LabRun::addScores(const Record& record)
{
    const MetricsRow& row = record.metrics;
    const Metric metric = scenario.evaluation.metric;
    std::optional<double> highest = scoreOf(row, metric);
    for (const WorkerRow& worker : record.workers) {
        // An empty optional compares below every value, so workers without a score are ignored.
        highest = std::max(highest, scoreOf(worker, metric));
    }
    appendPercent(m_curves.score, row.timeS, scoreOf(row, metric));
    appendPercent(m_curves.lowestScore, row.timeS, lowestLocalScore(row, metric));
    appendPercent(m_curves.highestScore, row.timeS, highest);
    const std::optional<double> averaged = record.averagedModelAttainable ? averagedScore(row, metric) : std::nullopt;
    // The curve has a gap while the workers cannot all reach each other, because none could form their average.
    appendPercent(m_curves.averagedScore, row.timeS, averaged.value_or(NAN));
    if (row.testLoss) {
        m_curves.testLoss.append(row.timeS, *row.testLoss);
    }
}

void LabRun::rememberMoment()
{
    if (!m_moments.empty() && m_latest.status.timeS < m_moments.back().status.timeS + m_momentIntervalS) {
        return;
    }
    m_moments.push_back(m_latest);
    const std::size_t affordable = kMaxRememberedWorkerRows / std::size_t(scenario.workers.count);
    if (m_moments.size() > std::clamp(affordable, kMinMoments, kMaxMoments)) {
        // Every second moment is dropped, and later ones are remembered as rarely as the remaining ones.
        std::size_t index = 0;
        std::erase_if(m_moments, [&index](const LabMoment&) { return index++ % 2 == 1; });
        m_momentIntervalS = m_latest.status.timeS / double(m_moments.size());
    }
}

std::vector<FaultInstance> LabRun::faults() const
{
    if (!hasStarted()) {
        return {};
    }
    return m_outages.combinedWith(*m_latest.status.faults);
}

Scenario LabRun::repeatedScenario() const
{
    Scenario repeated = scenario;
    if (wasChangedByHand()) {
        repeated.faults = m_faultHistory.schedule();
    }
    return repeated;
}

Result<ScenarioDocument> LabRun::repeatedDocument() const
{
    // A run misses the commands that came after its end, and those for a server that it does not have.
    const LabRunPtr other = opponent.lock();
    const bool hasOtherSeenMore = other && other->m_faultHistory.manualChanges() > m_faultHistory.manualChanges();
    const LabRun& mostComplete = hasOtherSeenMore ? *other : *this;
    return document.withFaults(mostComplete.repeatedScenario().faults);
}

const LabMoment& LabRun::momentAt(double timeS) const
{
    if (m_moments.empty() || timeS >= m_latest.status.timeS) {
        return m_latest;
    }
    const auto later =
        std::ranges::upper_bound(m_moments, timeS, {}, [](const LabMoment& moment) { return moment.status.timeS; });
    return later == m_moments.begin() ? *later : *std::prev(later);
}

std::optional<Transfer> LabRun::toTarget() const
{
    if (summary && summary->timeToTargetS) {  // Only the summary includes the upload for centralized training.
        return Transfer{*summary->timeToTargetS, summary->bytesToTarget.value_or(0)};
    }
    if (const std::optional<MetricsRow> row = m_target.reached()) {
        return Transfer{row->timeS, row->bytesSent};
    }
    return std::nullopt;
}

TargetOutcome LabRun::targetOutcome() const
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

std::optional<double> LabRun::quality() const
{
    const auto& record = scenario.workload == Workload::training ? m_latest.scored : m_latest.measured;
    if (!record) {
        return std::nullopt;
    }
    return qualityAt(*record, scenario, m_curves.trueMean);
}

bool LabRun::lacksCpu() const
{
    constexpr double kLeastShareOfPace = 0.6;
    return m_paceKept < kLeastShareOfPace;
}

bool LabRun::hasFallenBehind() const
{
    constexpr double kToleratedShareOfTime = 0.05;
    return m_lostToCpuS > kToleratedShareOfTime * m_latest.status.timeS;
}

std::optional<double> LabRun::shareWaited() const
{
    if (!engine || !m_latest.measured) {
        return std::nullopt;  // The tables of a run folder lack the waiting times.
    }
    return waitedShare(*m_latest.measured);
}

}  // namespace gossip::ui
