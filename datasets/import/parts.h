// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// Finds the samples that belong together, because testing on one of them after training on another measures nothing.
namespace gossip::datasets {

using SamplePair = std::pair<std::size_t, std::size_t>;  ///< Two sample indices.
/// One number per sample, which is equal for the samples of one part and less than the number of samples.
using PartNumbers = std::vector<std::uint32_t>;

/// Joins the usable samples that have the same Sample::part, Sample::viewOf or content, or are a \p similar pair.
PartNumbers findParts(std::span<const Sample> samples, std::span<const SamplePair> similar);

/// Returns the classes of which one part holds at least nine tenths. Those too small to fill five folds are left out.
std::set<std::string> findClassesInOnePart(std::span<const Sample> samples, const PartNumbers& parts);

/// Returns the warning about parts whose used samples lie in more than one split, if there are any. It is serious
/// if they hold more than 2 % of the test samples.
std::optional<DataWarning> findDividedParts(std::span<const Sample> samples, const PartNumbers& parts);

/// Makes the open questions about parts block if their assumed answer joins nearly a whole class into one part. That
/// class would fall into one fold, and be tested only by a model that has never seen it.
/// \param parts  With the similar images joined, if they are kept together.
void blockGuessesThatJoinAClass(std::span<Question> questions, std::span<const Sample> samples,
                                const PartNumbers& parts);

/// Returns the question whether the \p similar pairs show the same parts, unless they are known to do so.
std::optional<Question> askAboutSimilarImages(std::span<const Sample> samples, std::span<const SamplePair> similar);

}  // namespace gossip::datasets
