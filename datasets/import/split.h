// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/parts.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

/// Divides a user's samples into training, validation and test data.
namespace gossip::datasets {

/// Returns a pseudo-random number that depends only on its arguments, and is the same on every computer.
std::uint64_t samplingRank(std::string_view name, std::uint64_t seed);

/// Sets Sample::split of the usable samples, by these rules:
/// - A split that the source gives is kept. Its validation set serves as the test set if it has none. It is given up
///   only if it leaves fewer than two classes to train on.
/// - Every other part is tested if the hash of its name falls into the test share, so it stays where it is when samples
///   are added. The name of a part is its first Sample::part or, without one, its first Sample::name.
/// - If a site's class then has too few samples on one side, its parts with the lowest hashes move there. The test side
///   needs half of its share, and at least one sample. The training side must not lose more than twice the test share.
/// - The validation set is drawn likewise from the training data, but needs only one sample per class over all sites.
///   It stays empty if it would hold a single class.
/// - For rows in time order, the parts that begin last at each site are held out instead.
///
/// Except for time order, the result does not depend on the order of the samples.
/// \return A warning if the given split was not kept as it is.
std::optional<DataWarning> splitSamples(std::span<Sample> samples, const PartNumbers& parts, const SplitSpec& spec);

}  // namespace gossip::datasets
