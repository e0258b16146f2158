// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/canvas.h"
#include "ui/report/report_language.h"

#include <gossip/report/report.h>

namespace gossip::ui {

/// The preferred and the minimum height of a figure at a given width, in points.
struct FigureHeight {
    double preferred = 0.0;
    double minimum = 0.0;
};
FigureHeight figureHeight(const gossip::report::Figure& figure, double width, const ReportLanguage& language);

/// Draws a figure into \p rect, which must be at least as high as the minimum that figureHeight() returns.
void drawFigure(const gossip::report::Figure& figure, const QRectF& rect, const ReportLanguage& language,
                Canvas& canvas);

/// The following functions each draw one kind of figure, without its title.
void drawLines(const gossip::report::LineFigure& figure, const QRectF& rect, const ReportLanguage& language,
               Canvas& canvas);
void drawBars(const gossip::report::BarFigure& figure, const QRectF& rect, const ReportLanguage& language,
              Canvas& canvas);
void drawMatrix(const gossip::report::MatrixFigure& figure, const QRectF& rect, const ReportLanguage& language,
                Canvas& canvas);
void drawHeatMap(const gossip::report::HeatMap& figure, const QRectF& rect, const ReportLanguage& language,
                 Canvas& canvas);
/// The maximum and minimum height of a heat map cell, and the space for the column labels, in points.
inline constexpr double kMaxHeatCellHeight = 26.0;
inline constexpr double kMinHeatCellHeight = 13.0;
inline constexpr double kHeatLabelHeight = 23.0;
/// The side length of a matrix's cells and the space for the labels to their left and above them, in points.
struct MatrixLayout {
    double cell = 0.0;
    double left = 0.0;
    double above = 0.0;
};
inline constexpr double kMaxMatrixCellSize = 22.0;
inline constexpr double kCompactMatrixCellSize = 14.0;  ///< Used when a page is nearly full.
/// Lays out a matrix figure for the given width.
/// \param largest The maximum cell size, however much space there is.
MatrixLayout layoutMatrix(const gossip::report::MatrixFigure& figure, double width, double largest,
                          const ReportLanguage& language);

inline constexpr double kFigureTitleHeight = 16.0;
inline constexpr double kFigureFontSize = 7.5;

/// Shortens \p text to fit into \p width, ending it with "…" if anything was removed.
QString elideToWidth(const QString& text, double size, double width);

}  // namespace gossip::ui
