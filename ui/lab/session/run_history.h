// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QObject>

#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace gossip::ui {

/// The last few runs of the Lab's experiment, including those in progress, and the one that is selected. Only select()
/// and deselect() change the selection. Views connect to LabSession::runsChanged().
///
/// Threading: GUI thread only.
class RunHistory : public QObject {
    Q_OBJECT
public:
    static constexpr std::size_t kMaxRuns = 4;  ///< A lesson keeps one run per step instead.

    [[nodiscard]] const std::vector<LabRunPtr>& runs() const { return m_runs; }  ///< The newest is last.
    [[nodiscard]] std::vector<LabRunPtr> endedRuns() const;
    /// Gives \p run the next number and appends it. The oldest run makes room if necessary.
    void append(const std::shared_ptr<LabRun>& run);
    /// Appends the run of a lesson's step, and forgets the earlier run that has the same number.
    void replaceStep(const LabRunPtr& run);
    void setRuns(std::vector<LabRunPtr> runs) { m_runs = std::move(runs); }
    void forgetIf(const std::function<bool(const LabRun&)>& shouldForget);
    void clear() { m_runs.clear(); }

    /// Returns the run that is shown, inspected and exported. It is null while the settings are shown instead.
    [[nodiscard]] const LabRunPtr& selected() const { return m_selected; }
    /// Returns the selected run and its opponent in a race, in the order of runs().
    [[nodiscard]] std::vector<LabRunPtr> shownRuns() const;
    void select(const LabRunPtr& run);
    void deselect() { m_selected.reset(); }

Q_SIGNALS:
    void runSelected();  ///< Emitted by select(), even for the run that was already selected.

private:
    std::vector<LabRunPtr> m_runs;
    LabRunPtr m_selected;
};

}  // namespace gossip::ui
