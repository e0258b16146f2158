// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/images/image_store.h"
#include "engine/core/spec/import_spec.h"

namespace gossip::datasets {

/// Warns of shortcuts, and of what was lost when the image files became small 8-bit samples.
/// \param report  Its first samples are the \p files, and they have their labels.
void addImageWarnings(ImportReport& report, const ImageFiles& files, const DecodedImages& images,
                      const ImportSpec& options);

}  // namespace gossip::datasets
