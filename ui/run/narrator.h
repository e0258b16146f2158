// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/run_overview.h"

#include <gossip/spec/scenario.h>

#include <QCoreApplication>
#include <QString>

namespace gossip::ui {

/// Produces the one or two short status sentences that describe what is happening in a run. It has no state and no
/// widgets: the text depends only on the arguments.
class Narrator {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::Narrator)
public:
    /// Returns the text shown before a run has started or, if \p loading is true, while the dataset is being loaded.
    [[nodiscard]] static QString textBeforeRun(const gossip::Scenario& scenario, bool loading);
    /// Returns the status of a running, paused or finished run, as at most two lines separated by '\n'.
    [[nodiscard]] static QString statusText(const gossip::Scenario& scenario, const RunOverview& overview);

    /// Returns the caption of the scenario's current scripted scene, or an empty string if there is none or the run is
    /// not running. If the scenario plans no faults, its captions are suppressed while a fault is active, because they
    /// would no longer be true.
    [[nodiscard]] static QString sceneCaption(const gossip::Scenario& scenario, const RunOverview& overview);

private:
    static QString describeEnd(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString describeNoExchange(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString listAffectedWorkers(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString describePartition(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString describeReconnection(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString describeIslands(const gossip::Scenario& scenario, const std::vector<std::vector<int>>& parts);
    static QString describeWorkerFaults(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString describeNormalRun(const gossip::Scenario& scenario, const RunOverview& overview);
    static QString describeExchange(const gossip::Scenario& scenario);
};

}  // namespace gossip::ui
