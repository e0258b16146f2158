// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/shortcut_detection.h"

#include <span>

namespace gossip::datasets {

/// Adds warnings about duplicates, small classes and shortcuts, and sorts the serious warnings to the front.
/// \param traits  One entry per sample; empty for tables.
void addDataWarnings(ImportReport& report, std::span<const ImageTraits> traits);

}  // namespace gossip::datasets
