// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study_samples.h"
#include "engine/run/folder/predictions.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

/// The form in which a site reports how models did on its samples: how many parts got each combination of answers. The
/// scores and their intervals do not depend on which part is which, so these counts give the same numbers as the
/// samples themselves. All functions are pure.
namespace gossip::study {

/// Bounds the memory that the counts of other PCs can claim.
inline constexpr std::size_t kMaxCountedSamples = 500'000;

/// One model's answer to each sample. With a good class it is the defect score in steps of 2 %. Without one, it is 0
/// for the right class and 1 for a wrong one.
using Answers = std::vector<std::uint8_t>;

/// \param threshold  If set, the answers tell only on which side of it the defect scores are: they become 0 or the
/// highest step.
Answers answersOf(const SplitPredictions& predictions, std::optional<double> threshold = {});
/// Returns predictions that a Scorer judges like those which \p answers were made from. For answers that were made
/// with a threshold, that holds at the default threshold.
SplitPredictions predictionsFrom(const std::vector<std::uint16_t>& labels, const Answers& answers);

/// Each row begins with a number of parts. Then follow, for each sample of such a part, its class and every model's
/// answer. The rows are sorted, so they do not show the order of the samples.
using CountTable = std::vector<std::vector<std::uint32_t>>;

struct Tally {
    CountTable table;
    std::vector<std::uint32_t> order;  ///< The indices of the samples, in the order in which addCounts() lists them.
};

/// \param parts  The part of each sample, or empty if every sample is a part of its own.
Tally tally(const std::vector<std::uint16_t>& labels, const std::vector<std::uint32_t>& parts,
            const std::vector<Answers>& models);

/// Anonymous samples that have the same counts as the real ones.
struct CountedSamples {
    SplitSamples samples;
    std::vector<Answers> models;  ///< Its size says how many models a table must have.
};

/// Appends the samples of a site's untrusted \p table. Returns false if it is invalid or there are too many.
bool addCounts(CountedSamples& counted, const CountTable& table, std::size_t site, std::size_t classes);

}  // namespace gossip::study
