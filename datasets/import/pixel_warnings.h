// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/images/image_store.h"

namespace gossip::datasets {

/// Tells what was lost or assumed when the values of the image files became 8-bit samples.
/// \param report  Its first samples are the files of \p images, and they have their labels.
/// \param images  Only the metadata and the levels are used.
void addPixelWarnings(ImportReport& report, const DecodedImages& images, const ImportSpec& options);

}  // namespace gossip::datasets
