// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>
#include <vector>

namespace gossip {

/// Converts a run's metrics.csv to a TensorBoard event file. Each column becomes a scalar of the same name, and the
/// step is the total over all workers.
/// \return An empty list of notes on success.
Result<std::vector<LocalizedText>> writeTensorBoardEvents(const std::string& folder, const std::string& path);

}  // namespace gossip
