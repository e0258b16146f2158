// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// Turns Diagnostics into the rows of the CSV files that record them.
namespace gossip::io {

/// One row of instruments.csv.
struct DiagnosticsRow {
    double timeS = 0.0;
    std::optional<double> contraction = {};
    std::optional<double> predictedContraction = {};
    std::optional<double> meanPairDistance = {};  ///< Over all pairs of distinct live workers; unset if there is none.
    std::optional<double> largestPairDistance = {};
    std::optional<double> explainedVariance = {};
};

/// One row of layers.csv.
struct LayerRow {
    double timeS = 0.0;
    std::string layer;
    std::uint64_t parameters = 0;
    double consensusDistance = 0.0;
};

/// One row of pairs.csv.
struct PairRow {
    int from = 0;
    int to = 0;
    std::optional<double> distance;
    double sentPerStep = 0.0;
    std::optional<double> expectedPerStep;
};

/// One row of paths.csv.
struct TrajectoryRow {
    double timeS = 0.0;
    int worker = 0;
    double x = 0.0;
    double y = 0.0;
};

DiagnosticsRow diagnosticsRow(const Diagnostics& diagnostics);
/// Returns one row per layer.
std::vector<LayerRow> layerRows(const Diagnostics& diagnostics);
/// Returns one row per ordered pair of compared workers.
std::vector<PairRow> pairRows(const Diagnostics& diagnostics);
/// Returns the complete projected trajectories, which must be set, without the points at which a worker was down.
std::vector<TrajectoryRow> trajectoryRows(const Diagnostics& diagnostics);

}  // namespace gossip::io
