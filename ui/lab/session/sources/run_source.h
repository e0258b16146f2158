// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"
#include "engine/run/run.h"
#include "engine/scenario/scenario_document.h"

#include <QString>

#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

namespace gossip::ui {

/// Where the Lab runs. A PC that is `following` shows its leader's run, and cannot change it.
enum class LabPlace { thisPc, leading, following };

/// Returns the workers that the timeline shows: all of them, or an even sample of many.
std::vector<int> timelineWorkers(const Scenario& scenario);

/// One of the runs of a RunSource.
struct SourceRun {
    /// Holds the models, also after the end. It is null for a run that was read from a folder. Code that uses it on
    /// another thread must copy the pointer.
    std::shared_ptr<Run> engine = {};
    Scenario scenario = {};
    QString folder = {};
    bool isNew = false;  ///< True if the folder was created for this run, and false if the user has chosen it.
    RunUpdate latest = {};
    std::optional<Summary> summary = {};  ///< Set when all runs of the source have ended.
};

/// One way of running: on this PC, as a race, on several PCs, or from the files of an earlier run. A source yields a
/// list of runs that begin and end together. This class treats all runs of the list alike, and each subclass overrides
/// what differs for its way.
///
/// RunSession calls load() and begin(), then drain() until that returns true, and then finish().
///
/// Threading: load() runs on a background thread, and meanwhile only place() may be called. Everything else, including
/// the destructor, runs on the GUI thread and does not block.
class RunSource {
public:
    /// Does something to one run, given its latest status.
    using RunAction = std::function<void(Run& run, const RunStatus& status)>;
    using ProgressCallback = std::function<void(double share)>;

    virtual ~RunSource() = default;
    RunSource(const RunSource&) = delete;
    RunSource& operator=(const RunSource&) = delete;

    /// Returns the runs, beginning with the one that the user set up. There is at least one, unless load() has failed
    /// or was stopped.
    [[nodiscard]] const std::vector<SourceRun>& runs() const { return m_runs; }
    /// Returns what the user set up, from which the scenarios of the runs follow.
    [[nodiscard]] const ScenarioDocument& document() const { return m_document; }
    /// Null for a workload without data and for a run that was read from a folder.
    [[nodiscard]] const DatasetPtr& dataset() const { return m_dataset; }
    [[nodiscard]] virtual LabPlace place() const { return LabPlace::thisPc; }

    /// Does the slow part of starting, such as reading the data, and fills runs(). It returns early if \p stop is set.
    virtual Result<void> load(const std::stop_token& stop, const ProgressCallback& progress);
    /// Undoes load() after it has failed or was canceled.
    virtual void abandon();
    /// Lets the runs proceed, which may have been held at time 0 while nothing could display them.
    virtual void begin();
    /// Renews SourceRun::latest of all runs.
    /// \return True if this was the last update.
    virtual bool drain();
    /// Goes through the updates from before this session that have not been delivered yet, if there are any. It calls
    /// \p deliver once for each, while that update is the first run's SourceRun::latest.
    virtual void replayHistory(const std::function<void()>& deliver);
    /// Sets the summaries, after the last update.
    virtual void finish();
    /// Lets go of the runs that have temporary folders, so that those are deleted. The runs must have ended.
    virtual void releaseTemporaryRuns();

    virtual void submit(const RunAction& command);  ///< Gives \p command to all runs.
    virtual void setPace(double timesRealTime);     ///< See Run::setPace().
    void setSingleStepping(bool isOn);              ///< Applies to the first run. See Run::setSingleStepping().
    virtual void requestStop();                     ///< See Run::requestStop().
    virtual void leave();                           ///< See Run::leave().

protected:
    explicit RunSource(ScenarioDocument document);

    ScenarioDocument m_document;
    DatasetPtr m_dataset;
    std::vector<SourceRun> m_runs;
};

}  // namespace gossip::ui
