// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/remote/session/pc_status.h"

/// How a scenario is spread over PCs or ranks.
namespace gossip {

/// Returns the scenario as it runs on \p pcs: on the distributed clock, without a simulated network, with `nodes.hosts`
/// filled in, and without the paths of its data. Fails if its protocol runs on one PC only. A protocol that waits
/// without a timeout gets reliable delivery.
/// \param pcs  Their names, unless the scenario already names hosts. If the worker groups and the PCs match one to one
/// by name, each group goes to its PC. Otherwise the PCs get contiguous blocks of equal size.
Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& pcs);

/// Returns notes on what will differ from \p scenario on this number of PCs: the settings that the real network and
/// clock replace, and the PCs for which it has no worker.
std::vector<LocalizedText> distributionNotes(const Scenario& scenario, std::size_t pcs);

/// Fails, naming the pair, if a result of makeDistributedScenario() needs a link that \p pcs lack. Gossip does without
/// links for as long as the others connect all workers.
Result<void> checkLinks(const Scenario& scenario, const std::vector<PcStatus>& pcs);

/// Behind firewalls, the members may reach only the leader, and hear from it too seldom to converge. This gives every
/// worker that receives over 1.5 times as many pushes as it sends a probability that evens that out, as an entry of
/// `faults`. It changes only push gossip among all workers.
/// \param scenario  A result of makeDistributedScenario().
Scenario withBalancedPushes(Scenario scenario, const std::vector<PcStatus>& pcs);

/// Fails unless \p scenario is one that a PC runs for another without asking its user: it names no path, import, model
/// file or rule in Lua.
Result<void> checkUsesOnlyBuiltIns(const Scenario& scenario);

}  // namespace gossip
