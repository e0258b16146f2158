// SPDX-License-Identifier: GPL-3.0-or-later
#include "run_store/diagnostics_csv.h"

#include <algorithm>
#include <cmath>

namespace gossip::io {

namespace {

std::optional<double> unlessNan(float value)
{
    return std::isnan(value) ? std::nullopt : std::optional(double(value));
}

}  // namespace

DiagnosticsRow diagnosticsRow(const Diagnostics& diagnostics)
{
    DiagnosticsRow row{diagnostics.timeS, diagnostics.contraction, diagnostics.predictedContraction};
    double sum = 0.0;
    std::size_t pairs = 0;
    const std::size_t count = diagnostics.workers.size();
    for (std::size_t at = 0; at < diagnostics.distances.size(); ++at) {
        const double distance = diagnostics.distances[at];
        if (at / count < at % count && !std::isnan(distance)) {
            sum += distance;
            row.largestPairDistance = std::max(row.largestPairDistance.value_or(0.0), distance);
            ++pairs;
        }
    }
    if (pairs > 0) {
        row.meanPairDistance = sum / double(pairs);
    }
    if (diagnostics.trajectories) {
        row.explainedVariance = diagnostics.trajectories->explainedVariance;
    }
    return row;
}

std::vector<LayerRow> layerRows(const Diagnostics& diagnostics)
{
    std::vector<LayerRow> rows;
    rows.reserve(diagnostics.layers.size());
    for (const LayerDistance& layer : diagnostics.layers) {
        rows.push_back({diagnostics.timeS, layer.name, layer.parameters, layer.distance});
    }
    return rows;
}

std::vector<PairRow> pairRows(const Diagnostics& diagnostics)
{
    std::vector<PairRow> rows;
    const std::size_t count = diagnostics.workers.size();
    for (std::size_t at = 0; at < diagnostics.distances.size(); ++at) {
        const std::size_t from = at / count;
        const std::size_t to = at % count;
        if (from != to) {
            rows.push_back(
                {diagnostics.workers[from], diagnostics.workers[to], unlessNan(diagnostics.distances[at]),
                 double(diagnostics.sentPerStep[at]),
                 diagnostics.expectedPerStep.empty() ? std::nullopt : unlessNan(diagnostics.expectedPerStep[at])});
        }
    }
    return rows;
}

std::vector<TrajectoryRow> trajectoryRows(const Diagnostics& diagnostics)
{
    std::vector<TrajectoryRow> rows;
    const std::size_t count = diagnostics.workers.size();
    for (std::size_t at = 0; at < diagnostics.trajectories->points.size(); ++at) {
        const TrajectoryProjection::Point& point = diagnostics.trajectories->points[at];
        if (!std::isnan(point.x)) {
            rows.push_back({diagnostics.trajectories->timesS[at / count], diagnostics.workers[at % count],
                            double(point.x), double(point.y)});
        }
    }
    return rows;
}

}  // namespace gossip::io
