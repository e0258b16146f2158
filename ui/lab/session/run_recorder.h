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

    /// How a run came about, which its name mentions. See the members of the same names in LabRun.
    struct Origin {
        std::vector<std::string> changedKeys = {};
        bool isReplay = false;
        bool racesLastRun = false;  ///< True for the second of two runs that race in turn.
        std::string leader = {};
    };
    void setOrigin(Origin origin) { m_origin = std::move(origin); }  ///< Applies to the runs that begin afterward.

    /// Adds the runs of \p source to the history, and selects the first. Two runs are a race, and each becomes the
    /// LabRun::opponent of the other. Outside a lesson, it first forgets the superseded runs: those that failed in the
    /// user's rule and, if a race with that rule begins, those that it repeats and the user did not interfere with.
    void begin(const RunSource& source);
    [[nodiscard]] bool isRecording() const { return !m_recorded.empty(); }
    [[nodiscard]] bool isRecording(const LabRunPtr& run) const;
    /// Must be called once for each RunSession::updated(), because the next update overwrites SourceRun::latest.
    void addLatestUpdates(const RunSource& source);
    /// Stores the summaries, stops recording, and returns the first run. It requires isRecording().
    /// \param isFollowingLeader  True if another PC leads the run. This PC's summary then covers only its own workers,
    /// so its final record is replaced by the last one of the leader's view, which covers all.
    LabRunPtr end(const RunSource& source, bool isFollowingLeader);
    /// Stops recording, and adds the last updates and the summaries when the runs have been evaluated and saved.
    /// It takes the place of end() after RunSession::releaseEndingRuns(), so that the next run can begin meanwhile.
    void endLater(const RunSource& source);
    /// Stops recording, because the runs belong to an experiment that the Lab has left.
    void detach() { m_recorded.clear(); }

Q_SIGNALS:
    void lateRunEnded();                         ///< A run of endLater() that the Lab still has is now complete.
    void lateRunFailed(const QString& message);  ///< A run of endLater() has failed, and not because of its rule.

private:
    void forgetSupersededRuns(const std::vector<SourceRun>& starting);
    [[nodiscard]] std::shared_ptr<LabRun> makeRun(const RunSource& source, const SourceRun& started) const;
    void pairAsOpponents(const std::shared_ptr<LabRun>& first, const std::shared_ptr<LabRun>& second) const;
    void onLateEnd(const std::shared_ptr<LabRun>& run, const Summary& summary);

    RunHistory& m_history;
    const LabLesson& m_lesson;
    const RuleSession& m_rules;
    Origin m_origin;
    std::vector<std::shared_ptr<LabRun>> m_recorded;  ///< In the order of RunSource::runs(), or empty.
    std::weak_ptr<LabRun> m_lastEnded;
    BackgroundJob m_lateEnds;
};

}  // namespace gossip::ui
