// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>

#include <QString>
#include <QStringList>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

/// The data behind the sweep charts: the engine's settings and metrics, with translated labels.
namespace gossip::ui {

/// A dimension in which the settings differ: a scenario key or the protocol.
struct SweepAxis {
    QString name;                             ///< "Gossip probability"
    QStringList values = {};                  ///< Display texts, in ascending order.
    std::vector<double> numbers = {};         ///< The values as numbers; empty if they are not numeric.
    std::vector<std::string> protocols = {};  ///< The values as protocol IDs, if this axis is the protocol.
};

/// A measured metric and how to format it.
struct SweepChartMetric {
    QString name;  ///< "Time until 80 %"
    std::function<QString(double)> text;
    bool moreIsBetter = false;
    bool isPercent = false;  ///< True if its axis runs from 0 to 100 %.
    bool isBytes = false;
    bool isSeconds = false;
};

/// One setting, with its metrics aggregated over the seeds.
struct SweepPoint {
    std::vector<int> valueIndices;  ///< Index of its value on each axis, or -1 if it has none.
    std::vector<std::optional<gossip::SeedStats>> metrics;
    std::size_t run = 0;  ///< Index of the first seed's run in gossip::ExperimentPlan::runs.
    int runs = 1;         ///< Number of seeds. Those that missed the target accuracy have no time or traffic to target.
    bool isOnFront = false;  ///< On the Pareto front; see sweepParetoFront().
    bool isBest = false;     ///< The clear winner by the sweep's objective; see bestSetting().
};

/// All settings of a sweep, with the axes along which they differ and their metrics.
struct SweepTable {
    std::vector<SweepAxis> axes;            ///< Only the keys that actually vary.
    std::vector<SweepChartMetric> metrics;  ///< With a target, the first three are time, traffic and accuracy.
    std::vector<SweepPoint> points;
    bool hasTargetMetrics = true;  ///< True if `metrics` begins with those three.
};

enum class SweepChart { map, lines, front };

/// The chart, metric and axes that the user selected.
struct SweepChartOptions {
    SweepChart chart = SweepChart::map;
    int metric = 0;
    int across = 0;  ///< This and `down` are indices into SweepTable::axes.
    int down = 1;
};

}  // namespace gossip::ui
