// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/diagnostics_csv.h"

#include <algorithm>
#include <cmath>

namespace gossip::exporters {

namespace {

/// Statistics over all pairs of distinct live workers. They are unset if there is no such pair.
struct PairDistanceStats {
    std::optional<double> mean;
    std::optional<double> largest;
};

PairDistanceStats pairDistanceStats(const Diagnostics& diagnostics)
{
    PairDistanceStats stats;
    double sum = 0.0;
    std::size_t pairs = 0;
    const std::size_t count = diagnostics.workers.size();
    for (std::size_t at = 0; at < diagnostics.distances.size(); ++at) {
        const double distance = diagnostics.distances[at];
        if (at / count < at % count && !std::isnan(distance)) {
            sum += distance;
            stats.largest = std::max(stats.largest.value_or(0.0), distance);
            ++pairs;
        }
    }
    if (pairs > 0) {
        stats.mean = sum / double(pairs);
    }
    return stats;
}

std::optional<double> unlessNan(float value)
{
    return std::isnan(value) ? std::nullopt : std::optional(double(value));
}

}  // namespace

void appendDiagnosticsRow(CsvBuilder& csv, const Diagnostics& diagnostics)
{
    const PairDistanceStats pairs = pairDistanceStats(diagnostics);
    csv.field(diagnostics.timeS)
        .field(diagnostics.contraction)
        .field(diagnostics.predictedContraction)
        .field(pairs.mean)
        .field(pairs.largest);
    csv.field(diagnostics.trajectories ? std::optional(diagnostics.trajectories->explainedVariance) : std::nullopt)
        .endLine();
}

void appendLayerRows(CsvBuilder& csv, const Diagnostics& diagnostics)
{
    for (const LayerDistance& layer : diagnostics.layers) {
        csv.field(diagnostics.timeS).field(layer.name).field(layer.parameters).field(layer.distance).endLine();
    }
}

void appendPairRows(CsvBuilder& csv, const Diagnostics& diagnostics)
{
    const std::size_t count = diagnostics.workers.size();
    for (std::size_t at = 0; at < diagnostics.distances.size(); ++at) {
        const std::size_t from = at / count;
        const std::size_t to = at % count;
        if (from == to) {
            continue;
        }
        csv.field(diagnostics.workers[from])
            .field(diagnostics.workers[to])
            .field(unlessNan(diagnostics.distances[at]))
            .field(double(diagnostics.sentPerStep[at]));
        csv.field(diagnostics.expectedPerStep.empty() ? std::nullopt : unlessNan(diagnostics.expectedPerStep[at]))
            .endLine();
    }
}

void appendTrajectoryRows(CsvBuilder& csv, const Diagnostics& diagnostics)
{
    const std::size_t count = diagnostics.workers.size();
    for (std::size_t at = 0; at < diagnostics.trajectories->points.size(); ++at) {
        const TrajectoryProjection::Point& point = diagnostics.trajectories->points[at];
        if (!std::isnan(point.x)) {
            csv.field(diagnostics.trajectories->timesS[at / count])
                .field(diagnostics.workers[at % count])
                .field(double(point.x))
                .field(double(point.y))
                .endLine();
        }
    }
}

}  // namespace gossip::exporters
