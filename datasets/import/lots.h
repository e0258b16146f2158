// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/dataset_builder.h"

#include <optional>
#include <span>

/// Lots: samples from the same workpiece, production lot or day. They look alike, so a lot that is in both the training
/// and the test split makes test results too optimistic.
namespace gossip::datasets {

/// Sets SampleOrigin::lot from the file names if the split settings specify a pattern. An invalid pattern is an error
/// only for a split by groups.
Result<void> findLots(const SplitSpec& splitSpec, std::span<const SampleReport> samples,
                      std::span<SampleOrigin> origins);

/// Sets SampleOrigin::lot if no image has one and the file names have a serial number: a word, always in the same
/// place, that a few images of one folder share and that no other class uses. A counter or a camera occurs in every
/// class.
void findSerialNumbers(std::span<const SampleReport> samples, std::span<SampleOrigin> origins);

/// Returns a serious warning about the lots that are both in the test split and in another split, with one example pair
/// per lot, or nullopt if there are none.
std::optional<DataWarning> findSharedLots(std::span<const SampleReport> samples, std::span<const SampleOrigin> origins);

}  // namespace gossip::datasets
