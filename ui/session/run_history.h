// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/diagnostics_history.h"
#include "ui/session/run_overview.h"
#include "ui/session/run_recording.h"
#include "ui/session/run_session.h"
#include "ui/session/worker_histories.h"

#include <QObject>

#include <optional>

namespace gossip::ui {

/// The displayed run and its history: the single model that all run views read from. While the user looks back, it
/// presents a past moment and keeps recording new updates.
///
/// Threading: GUI thread only.
class RunHistory : public QObject {
    Q_OBJECT
public:
    explicit RunHistory(RunSession* run, QObject* parent = nullptr);

    /// Discards the run and shows \p scenario, which has not been run yet.
    void reset(const gossip::Scenario& scenario);

    [[nodiscard]] RunSession* run() const { return m_run; }
    [[nodiscard]] const gossip::Scenario& scenario() const { return m_scenario; }
    [[nodiscard]] const gossip::DatasetPtr& dataset() const { return m_dataset; }  ///< Null before a run.
    [[nodiscard]] bool isEmpty() const { return m_recording.isEmpty(); }
    [[nodiscard]] double newestS() const { return m_recording.newestS(); }
    /// The past time being shown, or nullopt if the view is live.
    [[nodiscard]] std::optional<double> momentS() const { return m_momentS; }
    [[nodiscard]] const RunOverview& overview() const { return m_momentS ? m_pastOverview : m_tracker.overview(); }
    [[nodiscard]] const RunOverview& newestOverview() const { return m_tracker.overview(); }
    [[nodiscard]] const WorkerHistories& workers() const { return m_workers; }
    [[nodiscard]] const DiagnosticsHistory& diagnostics() const { return m_diagnostics; }

public Q_SLOTS:
    void lookBack(double timeS);
    void lookBackBy(double seconds);  ///< Relative to the moment shown; a negative value moves forward.
    void backToLive();

Q_SIGNALS:
    void wasReset();  ///< Emitted when another run or scenario replaces the history.
    void updateAdded(const gossip::RunUpdate& update);
    /// Emitted when another moment is shown or the view returns to live. \p moment holds the state at that time as a
    /// single update, as if it were the first of a run.
    void momentChanged(const gossip::RunUpdate& moment);

private:
    void reset(const gossip::Scenario& scenario, const gossip::DatasetPtr& dataset);
    void addUpdate(const gossip::RunUpdate& update);
    void showMoment(const RunRecording::Moment& moment);

    RunSession* m_run;
    gossip::Scenario m_scenario;
    gossip::DatasetPtr m_dataset;
    RunOverviewTracker m_tracker;
    RunRecording m_recording;
    WorkerHistories m_workers;
    DiagnosticsHistory m_diagnostics;
    std::optional<double> m_momentS;
    RunOverview m_pastOverview;
};

}  // namespace gossip::ui
