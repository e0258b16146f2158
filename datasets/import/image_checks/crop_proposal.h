// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/images/image_store.h"

#include <optional>

namespace gossip::datasets {

/// Offers to crop the uncropped \p images if the part lies on a plain background, and leaves much of it free in all of
/// them. The question is safe, and keeps the whole images, because only the user knows where parts may come to lie.
std::optional<Question> proposeCrop(const ImportReport& report, const DecodedImages& images);

}  // namespace gossip::datasets
