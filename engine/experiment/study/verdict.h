// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"

#include <cstdint>
#include <optional>

/// The rules that resources/docs/comparisons.md states under "The verdict". All functions are pure.
namespace gossip::study {

/// With fewer decidingSamples(), a narrow interval does not show that there is no gain.
inline constexpr std::uint64_t kMinDecidingSamples = 20;

/// Returns the number of test defects or, without a good class, of all test samples.
std::uint64_t decidingSamples(const StudyData& data);

/// Compares the two on own parts. An arm that has diverged loses.
StudyArm betterOfAloneAndTogether(const Study& study);

/// Returns true if \p arm beats chance on own parts, and is not clearly beyond the limit.
bool isUsable(const Study& study, StudyArm arm);

StudyVerdict verdictOf(const Study& study);

/// Returns Study::samplesToDecide for an open verdict.
/// \param overSeeds  Study::ownGain with an interval that covers only the seeds, which more samples do not narrow.
std::optional<std::uint64_t> samplesToDecide(const Study& study, const Estimate& overSeeds);

}  // namespace gossip::study
