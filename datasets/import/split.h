// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Assigns samples to the training, validation and test splits.
namespace gossip::datasets {

/// Returns a platform-independent hash of name and seed that determines the order in which samples are drawn.
std::uint64_t samplingRank(std::string_view name, std::uint64_t seed);

/// The properties of a sample that determine its split.
struct SplitCandidate {
    std::string_view name;            ///< Path relative to the source.
    std::string_view foundClass;      ///< The split is stratified by this class.
    std::string_view lot;             ///< Samples of one lot stay together; if empty, only duplicates do.
    std::uint64_t contentHash = 0;    ///< Equal for duplicates.
    std::optional<Split> givenSplit;  ///< The split that the source specifies, if any.
    bool inFrozenTest = false;        ///< True if an earlier run was evaluated on this sample.
    std::string_view site = {};       ///< For a split by time, like `timeRank`.
    std::size_t timeRank = 0;
    bool wasTrainedOn = false;  ///< If an earlier run trained on it, it is the last choice for the test set.
};

/// The result of splitSamples().
struct SplitResult {
    /// The split of each sample. A sample is `excluded` if it has a duplicate in a split of higher priority (test, then
    /// validation, then training).
    std::vector<Split> assignments;
    /// True if the source has no test split and its validation split is used instead.
    bool validationUsedAsTest = false;
    /// True if the source's training split has only one class, so the samples were split anew.
    bool givenIgnored = false;
};

/// Computes a stratified split. It depends on names, classes, contents and the seed, but never on the order of the
/// samples. Adding samples later moves few others, and none of a frozen test set.
SplitResult splitSamples(std::span<const SplitCandidate> samples, const SplitSpec& splitSpec);

/// Returns true if the source specifies a training split and a test or validation split.
bool hasGivenSplits(std::span<const SplitCandidate> samples);

/// Returns the validation samples to training if they are all of one class, because a constant answer would be perfect
/// on them.
void dropOneClassValidation(std::span<const SplitCandidate> samples, std::vector<Split>& assignments);

/// Returns the text that the pattern's single capture group matches in each file name, or an empty string if there is
/// no match. Folders are ignored, so "LOT12" is one lot across all classes. Fails if the pattern is invalid.
Result<std::vector<std::string>> groupsByPattern(std::span<const std::string> names, const std::string& pattern);

}  // namespace gossip::datasets
