// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/pagination.h"
#include "ui/report/report_language.h"

#include <gossip/report/report.h>

#include <QImage>

#include <cstddef>
#include <vector>

namespace gossip::ui {

/// Converts the image with index \p number to a QImage.
QImage gridImageAt(const gossip::report::ImageGrid& images, std::size_t number);

/// Lays out the images in rows, each captioned with its true and its predicted class.
std::vector<LayoutItem> layoutImageGrid(const gossip::report::ImageGrid& images, double width,
                                        const ReportLanguage& language);

}  // namespace gossip::ui
