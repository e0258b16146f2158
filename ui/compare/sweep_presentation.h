// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/sweep_table.h"

#include <gossip/experiment/sweep_result.h>

#include <QString>
#include <QStringList>

#include <string>
#include <vector>

/// Converts the engine's data into what SweepPage displays. Contains no widgets.
namespace gossip::ui {

/// A scenario key with its translated label and unit.
struct SweepKey {
    std::string path;      ///< "protocol.probability"
    QString name;          ///< Such as "Gossip probability"; the path if the key has no label.
    QString unit;          ///< "ms", "%"
    bool percent = false;  ///< True for a fraction that is displayed and entered as a percentage.
};
SweepKey sweepKey(const std::string& path);

/// Builds the chart data from the finished runs of a sweep.
SweepTable sweepTable(const gossip::ExperimentPlan& plan, const std::vector<gossip::TrialResult>& rows);
/// Returns the index in SweepTable::metrics of the metric that the sweep optimizes.
int objectiveMetricIndex(const gossip::ExperimentPlan& plan);

/// Describes a run's setting, such as "gossip probability 10 %, message loss 0 %". Includes the protocol if the
/// sweep has several.
QString sweepSettingName(const gossip::ExperimentPlan& plan, const gossip::Trial& run);

/// The verdict and the caveats of sweepFindings(), in the window's language.
struct SweepSummary {
    QString headline;
    QStringList reasons;
    QStringList caveats;
};
SweepSummary sweepSummary(const gossip::ExperimentPlan& plan, const std::vector<gossip::TrialResult>& rows);

}  // namespace gossip::ui
