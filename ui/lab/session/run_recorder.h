// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/background_job.h"
#include "ui/lab/session/lab_run.h"
#include "ui/lab/session/sources/run_source.h"

#include <QObject>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace gossip::ui {

class LabLesson;
class RunHistory;

/// Makes a LabRun for each run of a RunSource, enters it in the history, and fills it with that run's updates. From
/// begin() on, the functions must be given the same source.
///
/// Threading: GUI thread only.
class RunRecorder : public QObject {
    Q_OBJECT
public:
    /// All arguments must outlive the recorder.
    RunRecorder(RunHistory& history, const LabLesson& lesson, const RuleSession& rules);

    /// How a run came about. See the members of the same names in LabRun.
    struct Origin {
        bool isReplay = false;
        bool racesLastRun = false;  ///< True for the second of two runs that race in turn.
        std::string leader = {};
    };
    void setOrigin(Origin origin) { m_origin = std::move(origin); }  ///< Applies to the runs that begin afterward.

    /// Adds the runs of \p source to the history, and selects the first. Two runs are a race, and each becomes the
    /// LabRun::opponent of the other.
    void begin(const RunSource& source);
    /// Returns true from begin() until the runs have ended or are detached.
    [[nodiscard]] bool isRecording() const { return !m_recorded.empty() && !m_isDetached; }
    [[nodiscard]] bool isRecording(const LabRunPtr& run) const;
    /// Must be called once for each RunSession::updated(), because the next update overwrites SourceRun::latest.
    void addLatestUpdates(const RunSource& source);
    /// Stores the summaries, stops recording, and returns the first run.
    /// \param isFollowingLeader  True if another PC leads the run. This PC's summary then covers only its own workers,
    /// so its final record is replaced by the last one of the leader's view, which covers all.
    LabRunPtr end(const RunSource& source, bool isFollowingLeader);
    /// Stops recording, and adds the last updates and the summaries when the runs have been evaluated and saved.
    /// It takes the place of end() after RunSession::releaseEndingRuns(), so that the next run can begin meanwhile.
    void endLater(const RunSource& source);
    /// Notes that the runs belong to an experiment that the Lab has left. They still get their last updates.
    void detach() { m_isDetached = true; }
    void watch(int worker);  ///< See LabRun::watch().

Q_SIGNALS:
    void lateRunEnded();                         ///< A run of endLater() that the Lab still has is now complete.
    void lateRunFailed(const QString& message);  ///< A run of endLater() has failed, and not because of its rule.

private:
    [[nodiscard]] std::shared_ptr<LabRun> makeRun(const RunSource& source, const SourceRun& started) const;
    void pairAsOpponents(const std::shared_ptr<LabRun>& first, const std::shared_ptr<LabRun>& second) const;
    void onLateEnd(const std::shared_ptr<LabRun>& run, const Summary& summary);

    RunHistory& m_history;
    const LabLesson& m_lesson;
    const RuleSession& m_rules;
    Origin m_origin;
    std::vector<std::shared_ptr<LabRun>> m_recorded;  ///< In the order of RunSource::runs(), or empty.
    bool m_isDetached = false;
    std::weak_ptr<LabRun> m_lastEnded;
    BackgroundJob m_lateEnds;
};

}  // namespace gossip::ui
