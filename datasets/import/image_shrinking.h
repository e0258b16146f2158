// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"
#include "datasets/import/shortcut_detection.h"
#include "datasets/io/image_files.h"

#include <gossip/data/dataset.h>

#include <optional>
#include <span>

/// Detects that images are scaled down so far that small defects may vanish.
namespace gossip::datasets {

/// Returns nullopt unless at least a quarter of the used images are shrunk more than about fourfold.
/// \param traits  One entry per sample of \p report.
/// \param shape  The shape of the samples that the model receives.
std::optional<ShrinkReport> findShrinking(const ImportReport& report, std::span<const ImageTraits> traits,
                                          const ImageShape& shape, ImportFit fit);

/// Returns the text of the warning, which says what may vanish and what to do about it.
LocalizedText describeShrinking(const ShrinkReport& shrinking, const ImageShape& shape);

/// Reads the file of ShrinkReport::example again. Returns nullopt if it can no longer be read.
/// \param files, data  The files that were imported, and the dataset that was made from them.
std::optional<ShrinkExample> readShrinkExample(const ShrinkReport& shrinking, const ImageFiles& files,
                                               const Dataset& data);

}  // namespace gossip::datasets
