// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"
#include "ui/report/pagination.h"
#include "ui/report/report_language.h"

#include <QImage>

#include <vector>

namespace gossip::ui {

/// Converts C × H × W pixels to an image, which is gray unless there are three channels.
QImage planarImage(const std::vector<std::uint8_t>& pixels, const gossip::ImageShape& shape);

/// Lays out the images in rows, each captioned with its true and its predicted class.
std::vector<LayoutItem> layoutImageGrid(const gossip::report::ImageGrid& images, double width,
                                        const ReportLanguage& language);

}  // namespace gossip::ui
