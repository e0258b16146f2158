// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "distributed/letters.h"

/// What PCs settle before a run: who holds which worker, and that their data fit together.
namespace gossip::distributed {

/// The scenario as it is sent: on the distributed clock, with hosts, without anything that names a file.
/// \param pcs  among which the workers are dealt out, unless the scenario names hosts: a group goes to the PC of its
/// name where each has one, else all get runs of equal length
Result<Scenario> spread(Scenario scenario, const std::vector<std::string>& pcs);

/// Of one PC's data; `layout` is left to the Codec.
DataFacts factsOf(const Dataset& set);

/// Fails with what differs, of both sides. \param other  whose \p theirs are
Result<void> checkFit(const std::string& name, const DataFacts& own, const std::string& other, const DataFacts& theirs,
                      bool isOnOwnData);

/// The facts of all samples together, as if they lay in one place. \param all  which fit each other, not empty
DataFacts pooled(const std::vector<DataFacts>& all);

}  // namespace gossip::distributed
