// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/user_dataset.h"

namespace gossip::datasets {

/// Adds warnings about duplicates, small classes, shortcuts and shrunk images to the report of a user dataset, and
/// sorts the serious warnings to the front.
/// \param fit  How the images were fitted to the sample size.
void addDataWarnings(LoadedData& loaded, ImportFit fit);

}  // namespace gossip::datasets
