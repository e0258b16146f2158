// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/dataset_builder.h"

#include <span>
#include <vector>

namespace gossip::datasets {

/// Returns pairs that connect the usable images of a class whose file names say that they derive from one original:
/// they are equal up to a mark such as ".rf.<hash>", "_aug3", "_rot90", " - Copy" or " (2)". Names that merely number a
/// series, such as "good (1)" to "good (500)", connect nothing.
std::vector<SamplePair> findCopiesByName(std::span<const SampleReport> samples);

}  // namespace gossip::datasets
