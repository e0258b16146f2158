// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/report/comparison.h>

#include <QString>
#include <QStringList>

#include <string>
#include <vector>

/// Converts the engine's data into what FinishedRunsPage displays. Contains no widgets.
namespace gossip::ui {

/// A scenario key in which runs differ, labeled as in the scenario form.
struct RunSetting {
    std::string path;    ///< "protocol.probability"
    QString name;        ///< "Gossip probability"
    QStringList values;  ///< One value per run, such as "10 %"; a dash if the key does not apply to that run.
};
std::vector<RunSetting> differingSettings(const std::vector<gossip::ComparedRun>& runs);

/// Returns a name for each run, made of the one or two settings that distinguish all runs, or else of its folder.
QStringList runNames(const std::vector<gossip::ComparedRun>& runs, const std::vector<RunSetting>& settings);

/// Returns the outcome and duration of a run, such as "finished, 1:38".
QString runOutcomeText(const gossip::ComparedRun& run);

/// Returns the curves of \p comparison, each named by the settings that set its runs apart from the others.
report::CurveSet namedCurves(const std::vector<gossip::ComparedRun>& runs, const gossip::Comparison& comparison);

}  // namespace gossip::ui
