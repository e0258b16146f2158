// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"
#include "engine/remote/session/cluster_node_status.h"

/// How a scenario is spread over the nodes of a cluster or the ranks of an MPI job.
namespace gossip {

/// Returns the scenario as it runs on \p nodes: on the distributed clock, without a simulated network, with
/// `nodes.hosts` filled in, and without the paths of its data. Fails if its protocol runs on one node only. A protocol
/// that waits without a timeout gets reliable delivery.
/// \param nodes  Their names, unless `nodes.hosts` already has them. If the worker groups and the nodes match one to
/// one by name, each group goes to its node. Otherwise the nodes get contiguous blocks of equal size.
Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& nodes);

/// Real PCs do not know their links. If \p scenario describes links with a latency, this fixes the collective that a
/// simulation would choose for them, so that the real run is the one that was forecast.
/// \param dataset  Null for workloads without data.
Scenario withForecastCollective(Scenario scenario, const DatasetPtr& dataset);

/// Returns notes on what will differ from \p scenario on this number of nodes: the settings that the real network and
/// clock replace, and the nodes for which it has no worker.
std::vector<LocalizedText> distributionNotes(const Scenario& scenario, std::size_t nodeCount);

/// Fails, naming the pair, if a result of makeDistributedScenario() needs a link that \p nodes lack. Gossip does
/// without links for as long as the others connect all workers.
Result<void> checkLinks(const Scenario& scenario, const std::vector<ClusterNodeStatus>& nodes);

/// Fails unless \p scenario is one that a node runs for another without asking its user: it names no path, import,
/// model file or rule in Lua.
Result<void> checkUsesOnlyBuiltIns(const Scenario& scenario);

}  // namespace gossip
