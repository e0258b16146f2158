// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

/// Negotiation before a distributed run: assigns workers to PCs and agrees on one preprocessing for all of them.
namespace gossip::remote {

/// Returns the scenario in the form that is sent to the nodes: on the distributed clock, without a simulated network,
/// with `nodes.hosts` filled in, and with everything that names a file removed. If its protocol runs on one PC only,
/// the error gives the --set option that helps. A protocol that waits without a timeout gets reliable delivery.
/// \param pcs  Names of the PCs to assign workers to, unless the scenario already names hosts. If the worker groups and
/// the PCs match one to one by name, each group goes to its PC. Otherwise the PCs get contiguous blocks of equal size.
Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& pcs);

/// Computes the profile of one PC's dataset, which was loaded with \p import. It may be sent to other PCs if
/// checkValuesAreListed() succeeds. DatasetProfile::layout is left at 0; it comes from ModelCodec::layout().
DatasetProfile profileDataset(const Dataset& set, const ImportSpec& import);

/// Checks that two PCs' datasets are prepared in the same way. The error describes the first difference on both sides.
/// \param name  Name of the PC that has \p own.
/// \param other  Name of the PC that has \p theirs.
Result<void> checkCompatible(const std::string& name, const DatasetProfile& own, const std::string& other,
                             const DatasetProfile& theirs, const SharedRun& run);

/// Returns the profile that the union of all datasets would have (total sample count, pooled mean and deviation).
/// \param all  Mutually compatible profiles with the same columns. Must not be empty.
DatasetProfile mergeProfiles(const std::vector<DatasetProfile>& all);

/// Sends a proposal to the nodes and returns their processes and replies by PC name. There is at least one.
using AskNodes =
    std::function<Result<std::map<std::string, std::pair<ProcessId, ProposalReply>>>(const RunManifest& proposal)>;

/// Returns the unsigned manifest of a run, whose scenario leaves nothing about the preprocessing to a PC's own data.
/// Image size, color, 16-bit levels and fill values are derived from the replies to \p proposal. The completed
/// scenario is proposed once more. Only that proposal has the backbone, so features are computed once.
Result<RunManifest> negotiateRun(RunManifest proposal, const AskNodes& ask);

}  // namespace gossip::remote
