// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/study/study_page.h"
#include "engine/study/study_folder.h"
#include "ui/report/report_language.h"

#include <QImage>
#include <QRectF>

#include <optional>
#include <vector>

class QPainter;

/// Paints the graphics of a study's page, for both the window and the report. The caller sets the titles, captions and
/// sentences around them. Lengths are in the painter's coordinates, and the painter's state is kept.
namespace gossip::ui {

struct StudyPaintStyle {
    TextOf text;
    double textSize = 13.0;
    bool isDark = false;
};

/// The height that suits the bars of a chart, in multiples of the text size.
inline constexpr double kStudyChartHeight = 8.0;

/// Paints the bars of \p chart with their labels, intervals and values, but not its title or caption. Charts with the
/// same unit and the same width have the same scale.
void paintStudyChart(QPainter& painter, const QRectF& rect, const StudyPage::Chart& chart, StudyArm mainArm,
                     const StudyPaintStyle& style);

/// Converts C × H × W pixels to an image, which is gray unless there are three channels.
QImage planarImage(const std::vector<std::uint8_t>& pixels, const ImageShape& shape);

/// Returns the place of each image in a row of the given \p width, below the titles and above the captions.
std::vector<QRectF> studyImagePlaces(const StudyImages& images, double width, double textSize);

/// Paints the row, with its titles and captions, from the painter's origin. It ends two text sizes below the images.
void paintStudyImages(QPainter& painter, double width, const StudyImages& images, const StudyPage& page,
                      const StudyPaintStyle& style);

}  // namespace gossip::ui
