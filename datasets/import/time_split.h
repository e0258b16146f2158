// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/split.h"

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// Splits the rows of a time series. Neighboring rows are alike, so a random split would test on rows whose neighbors
/// were learned.
namespace gossip::datasets {

/// Sets SplitCandidate::givenSplit so that each site's earliest rows are for training, the next for validation and the
/// latest for testing. If that leaves a class out, each class is split in this way by itself. Lots stay together, and a
/// frozen test set is kept unless it was drawn at random. Returns warnings that say what was done.
/// \param column  The name of the time column; empty if the order is that of the file.
std::vector<DataWarning> assignSplitsByTime(std::span<SplitCandidate> samples, const SplitSpec& spec,
                                            const std::string& column);

/// Returns a serious warning if many test rows are next to other rows in time.
/// \param assignments  One entry per sample.
std::optional<DataWarning> findInterleavedRows(std::span<const SplitCandidate> samples,
                                               std::span<const Split> assignments);

}  // namespace gossip::datasets
