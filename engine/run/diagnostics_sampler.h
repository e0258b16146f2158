// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/cluster_view.h"
#include "metrics/model_distances.h"
#include "metrics/trajectory_projector.h"

#include <gossip/topology/topology.h>

#include <memory>
#include <optional>
#include <vector>

namespace gossip {

/// Computes diagnostics from cluster snapshots if the scenario records them or an observer has enabled them. The cost
/// is bounded so that training is not affected: at most 64 workers are compared (fewer, but at least 8, if they would
/// exceed 8 million parameters), and pairwise distances are computed only at evaluations.
/// Threading: recording thread only.
class DiagnosticsSampler {
public:
    /// \param net  Null for workloads without a neural network, in which case all values form one layer.
    DiagnosticsSampler(const Scenario& scenario, ClusterView& cluster, const nn::Net* net);

    /// Returns null unless the scenario records diagnostics.
    /// \param mean  The mean of the live workers' models.
    std::shared_ptr<const Diagnostics> sample(const ClusterSnapshot& snapshot, std::span<const float> mean,
                                              std::optional<double> distance, bool evaluated);
    /// Saves and loads only if the scenario records diagnostics.
    void serialize(Archive& archive);

private:
    void comparePairs(const std::vector<const FlatArray*>& models, const ClusterSnapshot& snapshot,
                      Diagnostics& result);
    void compareExchanges(const ClusterSnapshot& snapshot, Diagnostics& result) const;
    void updateContraction(const ClusterSnapshot& snapshot, std::optional<double> distance, Diagnostics& result);
    [[nodiscard]] std::optional<double> predictContraction();

    const Scenario& m_scenario;
    ClusterView& m_cluster;
    std::vector<metrics::LayerSpan> m_layers;
    std::vector<int> m_compared;
    metrics::TrajectoryProjector m_paths;
    std::optional<Topology> m_topology;
    std::optional<SpectralGap> m_gap;                 ///< Computed on first use.
    std::optional<std::pair<double, double>> m_last;  ///< Round and consensus distance of the previous record.
};

}  // namespace gossip
