// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"

#include <QColor>
#include <QFont>
#include <QPointF>
#include <QRectF>
#include <QString>

#include <vector>

/// The drawing interface for figures. All lengths are in points (1/72 inch). Colors are names from theme.json, so
/// that a figure can be rendered in a light and a dark theme.
namespace gossip::ui {

/// The style of a line.
struct Stroke {
    QString color;
    double width = 0.75;
    std::vector<double> dashes = {};  ///< Alternating dash and gap lengths; empty for a solid line.
    double opacity = 1.0;
};

/// The style of a single line of text.
struct TextStyle {
    double size = 8.0;
    QString color = QStringLiteral("ink");
    bool isBold = false;
    /// Horizontal alignment relative to the anchor point: left, right or center.
    Qt::AlignmentFlag alignment = Qt::AlignLeft;
    bool isVertical = false;  ///< Rotated by 90 degrees to read from bottom to top.
};

/// An abstract surface on which figures draw lines, areas and text.
class Canvas {
public:
    virtual ~Canvas() = default;
    virtual void drawPolyline(const std::vector<QPointF>& points, const Stroke& stroke) = 0;
    virtual void fillPolygon(const std::vector<QPointF>& points, const QString& color, double opacity = 1.0) = 0;
    virtual void fillRect(const QRectF& box, const QString& color, double opacity = 1.0) = 0;
    /// \param at The anchor point, on the baseline.
    virtual void drawText(const QPointF& at, const QString& text, const TextStyle& style) = 0;
};

/// Returns the theme color with the given name, including the heat map colors "heat0" to "heat5".
QColor reportColor(const QString& name, bool isDark = false);

QString colorName(gossip::report::ColorRole tone);
/// Returns the stroke of a chart line.
/// \param dashes A pattern from dashPatternOf(), which distinguishes lines without relying on color.
Stroke strokeOf(gossip::report::ColorRole tone, const std::vector<double>& dashes);

/// Returns the report font, which includes Japanese glyphs, at the given pixel size.
QFont reportFont(double pixels, bool isBold = false);
/// Returns the width of \p text in the report font, in points.
double reportTextWidth(const QString& text, double size, bool isBold = false);

}  // namespace gossip::ui
