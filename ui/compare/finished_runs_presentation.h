// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/race_curves.h"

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
    QString name;        ///< "Exchange probability p"
    QStringList values;  ///< One value per run, such as "10 %"; a dash if the key does not apply to that run.
};
std::vector<RunSetting> differingSettings(const std::vector<gossip::ComparedRun>& runs);

/// Returns a name for each run, made of the one or two settings that distinguish all runs, or else of its folder.
QStringList runNames(const std::vector<gossip::ComparedRun>& runs, const std::vector<RunSetting>& settings);

/// Returns the outcome and duration of a run, such as "finished, 1:38".
QString runOutcomeText(const gossip::ComparedRun& run);

/// The metric that the chart of finished runs plots.
enum class PlottedMetric { accuracy, loss, distance };

/// Returns a smoothed line for each run, together with its raw measurements. A run gets its protocol's color unless an
/// earlier run with other settings already has it.
/// \param metric The accuracy metric to plot.
std::vector<RaceCurves::Line> runLines(const std::vector<gossip::ComparedRun>& runs, const QStringList& names,
                                       PlottedMetric figure, RaceAxis axis, gossip::Metric metric);

}  // namespace gossip::ui
