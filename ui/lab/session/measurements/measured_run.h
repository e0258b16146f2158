// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/metrics/intervention_history.h"
#include "engine/run/metrics/outage_tracker.h"
#include "engine/run/metrics/random_fault_log.h"
#include "engine/run/metrics/ranking.h"
#include "engine/run/run.h"
#include "ui/lab/session/measurements/moment_log.h"
#include "ui/lab/session/measurements/series_buffer.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

inline constexpr double kMinStandstillS = 1.0;  ///< Shorter waits are a normal part of synchronous training.

/// The curves of one worker. They have gaps while it is down.
struct WorkerCurves {
    SeriesBuffer score;  ///< Of its own model, from 0 to 100. It has points only where the worker was tested.
    SeriesBuffer trainLoss;
    SeriesBuffer distance;  ///< From the mean of all workers' parameters.
    SeriesBuffer value;     ///< For workloads without data.
};

/// The curves of a run. Scores are in the run's primary metric, from 0 to 100.
struct LabCurves {
    SeriesBuffer score;  ///< The mean over the local models.
    SeriesBuffer lowestScore;
    SeriesBuffer highestScore;
    SeriesBuffer averagedScore;
    SeriesBuffer latestScore;  ///< See MetricsRow::latestScore.
    SeriesBuffer trainLoss;
    SeriesBuffer testLoss;
    SeriesBuffer messages;  ///< Sent by all workers so far.
    SeriesBuffer traffic;   ///< The bytes that all workers have sent so far.
    SeriesBuffer epochs;
    SeriesBuffer divergence;  ///< The consensus distance. It has a gap where the distance is 0.
    /// In a lesson: lessonTimeSeriesAt() and lessonFormulas() in percent, by metric.
    std::map<std::string, SeriesBuffer> measured;
    std::map<std::string, SeriesBuffer> predicted;
    /// By worker. Of very many workers, it holds an even sample and those of MeasuredRun::watch().
    std::map<int, WorkerCurves> workers;
    std::optional<double> trueMean;  ///< For workloads without data: the mean of all values at the start.
};

/// What the window has learned about a run from its updates and its summary. It is in progress, has ended, or was read
/// from a run folder.
///
/// Threading: not thread-safe.
class MeasuredRun {
public:
    Scenario scenario;  ///< As the run started.
    /// The engine holds the models, also after the end. Both are null for a run that was read from a folder, and for
    /// an old one whose memory has been freed.
    std::shared_ptr<Run> engine;
    DatasetPtr dataset;
    std::optional<Summary> summary;  ///< Set when the run has ended.
    LessonText stepName;             ///< Empty outside a lesson.
    /// The mean share of the time that the workers have waited. It is unknown for some runs that were read from
    /// folders.
    std::optional<double> shareWaited;
    std::string leader;  ///< The other PC that leads the run, if any.

    void add(const RunUpdate& update);  ///< Must be given every update of the run, in order.
    /// Records the curves of \p worker from now on, and has its model tested if the run is in progress.
    void watch(int worker);

    /// Returns report::runNotes(), or nothing before the run has ended.
    [[nodiscard]] std::vector<LocalizedText> notes() const;
    [[nodiscard]] Transfer upload() const;  ///< Returns Summary::dataUpload, also before the run has ended.
    /// Returns the latest measurements, also if only the summary has been read. The traffic includes the upload().
    [[nodiscard]] MetricsRow totals() const;
    [[nodiscard]] double totalSeconds() const { return totals().timeS + upload().seconds; }
    /// Returns true after the first update.
    [[nodiscard]] bool hasStarted() const { return m_latest.status.interventions != nullptr; }
    [[nodiscard]] const LabMoment& latest() const { return m_latest; }
    /// Returns the run as it was at \p timeS, with the last measurements that had been taken by then.
    [[nodiscard]] LabMoment momentAt(double timeS) const;
    [[nodiscard]] const LabCurves& curves() const { return m_curves; }
    [[nodiscard]] const std::vector<Event>& events() const { return m_events; }  ///< The most recent few thousand.
    /// Returns when each random fault has begun, and when it ends.
    [[nodiscard]] const RandomFaultLog& randomFaults() const { return m_randomFaults; }
    /// Returns the past and present interventions, followed by the real outages of other PCs.
    [[nodiscard]] std::vector<InterventionInstance> interventions() const;
    [[nodiscard]] int manualChanges() const { return m_interventionHistory.manualChanges(); }
    [[nodiscard]] bool wasChangedByHand() const { return manualChanges() > 0; }
    /// Returns `scenario` with the faults and the slider changes that the user has made so far.
    [[nodiscard]] Scenario repeatedScenario() const;
    /// Returns the first row of the metrics, which lessons compare with the last.
    [[nodiscard]] const std::optional<MetricsRow>& firstMetrics() const { return m_firstMetrics; }
    /// Returns the latest activities by worker, oldest first.
    [[nodiscard]] const std::map<int, std::deque<Activity>>& activities() const { return m_activities; }
    /// Returns the messages of the last update.
    [[nodiscard]] const std::vector<MessageTrace>& newMessages() const { return m_newMessages; }
    /// Returns the time and the traffic to the target, once it has been reached.
    [[nodiscard]] std::optional<Transfer> toTarget() const;
    [[nodiscard]] double lowestScoreSinceTarget() const { return m_lowestScoreSinceTarget; }  ///< 1 before that.
    [[nodiscard]] int targetVersion() const;  ///< See Summary::targetVersion.
    [[nodiscard]] TargetOutcome targetOutcome() const;
    [[nodiscard]] bool hasDiverged() const;
    [[nodiscard]] std::optional<double> quality() const;  ///< See qualityAt(). It is that of the latest measurement.
    /// Returns true if the leader has been gone at some time. The time to the target is then known only if it was
    /// earlier.
    [[nodiscard]] bool hasMissedLeader() const { return m_hasMissedLeader; }
    /// Returns true if at some time no worker has completed a step for longer than kMinStandstillS.
    [[nodiscard]] bool hasStoodStill() const { return m_hasStoodStill; }
    [[nodiscard]] bool lacksCpu() const;  ///< True while live workers are far slower than their step time.
    /// Returns true if a busy processor has cost the workers so many steps that a race is no longer fair.
    [[nodiscard]] bool hasFallenBehind() const;

private:
    [[nodiscard]] bool hasSavedResult() const;
    void addActivities(const std::vector<Activity>& added);
    void addEvents(const std::vector<Event>& added);
    void addRecord(const Record& record);
    void addMeasurements(const Record& record);
    void addWorkerMeasurements(const Record& record);
    void addLessonTimeSeries(const Record& record);
    void addScores(const Record& record);

    LabMoment m_latest;
    // A record arrives only after its evaluation, so the statuses and the records are remembered at times of their own.
    MomentLog m_statuses;
    MomentLog m_records;
    double m_measuredS = -1.0;  ///< The time of the latest record or preview on the curves.
    LabCurves m_curves;
    std::vector<Event> m_events;
    RandomFaultLog m_randomFaults;
    std::map<int, std::deque<Activity>> m_activities;
    std::vector<MessageTrace> m_newMessages;
    TargetAccuracyMonitor m_target;
    std::function<LessonMetrics(double)> m_formulas;
    double m_modelBytes = 0.0;
    Record m_paceReference;   ///< The record at which m_paceKept was last determined.
    double m_paceKept = 1.0;  ///< See shareOfPaceKept().
    double m_lostToCpuS = 0.0;
    double m_lowestScoreSinceTarget = 1.0;
    std::uint64_t m_measuredSteps = 0;
    double m_lastStepS = 0.0;  ///< The time of the first record with m_measuredSteps.
    bool m_hasStoodStill = false;
    bool m_hasMissedLeader = false;
    OutageTracker m_outages;
    InterventionHistory m_interventionHistory;
    std::optional<MetricsRow> m_firstMetrics;
    mutable std::optional<std::vector<LocalizedText>> m_notes;  ///< Unset until it is first asked for.
};

}  // namespace gossip::ui
