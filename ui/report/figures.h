// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "ui/report/axes.h"
#include "ui/report/canvas.h"
#include "ui/report/report_language.h"

#include <vector>

/// Draws every chart except the live ones, for the window, exported images and reports. Lengths are in points.
namespace gossip::ui {

/// Where and how a figure is drawn.
struct FigureContext {
    Canvas& canvas;
    TextOf text;
    int highlightedItem = -1;  ///< The `item` of the cell or marker to highlight, or -1.
    int highlightedLine = -1;  ///< The index of a line, or -1. The other lines are faded.
    int selectedItem = -1;     ///< The `item` of the marker that the user has selected, or -1.
};

/// Where the parts of a figure were drawn.
struct FigureLayout : Axes {
    struct Area {
        QRectF rect;
        int id = 0;
    };
    struct Sample {
        QPointF at;
        std::size_t line = 0;
        std::size_t point = 0;
    };
    std::vector<Area> items;           ///< The cells or markers that the user can point at, by their `item`.
    std::vector<Area> labels;          ///< The labels of the lines, by the index of the line.
    std::vector<Sample> samples;       ///< The points of the labeled lines.
    std::vector<QRectF> markerLabels;  ///< The labels of the markers for which there was room.
};

/// The preferred and the minimum height of a figure at a given width.
struct FigureHeight {
    double preferred = 0.0;
    double minimum = 0.0;
};
FigureHeight figureHeight(const report::Figure& figure, double width, const TextOf& text);

/// Draws \p figure with its title into \p rect.
FigureLayout drawFigure(const report::Figure& figure, const QRectF& rect, const FigureContext& context);
/// Returns what drawFigure() would, without drawing.
FigureLayout layoutFigure(const report::Figure& figure, const QSizeF& size, const TextOf& text);

/// Shortens \p text to fit into \p width at the font size \p size, with "…" in place of what was removed.
QString elideToWidth(const QString& text, double size, double width);

}  // namespace gossip::ui
