// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "distributed/session/wire_messages.h"

/// Negotiation before a distributed run: assigns workers to PCs and checks that the PCs' datasets are compatible.
namespace gossip::distributed {

/// Returns the scenario in the form that is sent to the nodes: on the distributed clock, with `nodes.hosts` filled in,
/// and with everything that names a file removed.
/// \param pcs  Names of the PCs to assign workers to, unless the scenario already names hosts. If the worker groups and
/// the PCs match one to one by name, each group goes to its PC. Otherwise the PCs get contiguous blocks of equal size.
Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& pcs);

/// Computes the profile of one PC's dataset. DatasetProfile::layout is left at 0; it comes from ModelCodec::layout().
DatasetProfile profileDataset(const Dataset& set);

/// Checks that two PCs' datasets can be used in the same run. The error describes the first difference on both sides.
/// \param name  Name of the PC that has \p own.
/// \param other  Name of the PC that has \p theirs.
Result<void> checkCompatible(const std::string& name, const DatasetProfile& own, const std::string& other,
                             const DatasetProfile& theirs, bool usesUserDataset);

/// Returns the profile that the union of all datasets would have (total sample count, pooled mean and deviation).
/// \param all  Mutually compatible profiles. Must not be empty.
DatasetProfile mergeProfiles(const std::vector<DatasetProfile>& all);

}  // namespace gossip::distributed
