// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"

#include <QColor>
#include <QFont>
#include <QHash>
#include <QPen>
#include <QPointF>
#include <QRectF>
#include <QString>

#include <functional>
#include <vector>

class QJsonObject;
class QPainter;

/// The drawing surface for figures and reports. All lengths are in points (1/72 inch). Colors are names from
/// theme.json, so that a figure can be rendered in a light and a dark theme.
namespace gossip::ui {

/// Returns the contents of theme.json, which has the font and the colors of both the window and the reports.
const QJsonObject& themeFile();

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

/// QPainter units per point; fine enough that rounding is invisible.
inline constexpr int kUnitsPerPoint = 20;

/// How far the baseline lies below the middle of a line of text, as a fraction of the font size.
inline constexpr double kBaselineBelowMiddle = 0.36;

/// Draws lines, areas and text with a QPainter. Text remains searchable text in the PDF.
/// The canvas multiplies all lengths by kUnitsPerPoint, so the caller must scale the painter to make that many of its
/// units one point long. Drawing directly with painter() takes those units too.
class Canvas {
public:
    explicit Canvas(QPainter& painter, bool isDark = false) : m_painter(painter), m_isDark(isDark) {}

    /// Fits what is drawn next to the pixels of a screen: lines are one pixel wide, and text has a whole, hinted size.
    void setSharp(bool isSharp);
    void drawPolyline(const std::vector<QPointF>& points, const Stroke& stroke);
    void fillPolygon(const std::vector<QPointF>& points, const QString& color, double opacity = 1.0);
    void fillRect(const QRectF& box, const QString& color, double opacity = 1.0);
    /// Fills the area that the boxes cover, which is no darker where they overlap.
    void fillUnion(const std::vector<QRectF>& boxes, const QString& color, double opacity);
    /// \param at The anchor point, on the baseline.
    void drawText(const QPointF& at, const QString& text, const TextStyle& style);
    [[nodiscard]] QPainter& painter() { return m_painter; }

private:
    QColor colorOf(const QString& name, double opacity = 1.0);

    QPainter& m_painter;
    bool m_isDark;
    bool m_isSharp = false;
    QHash<QString, QColor> m_colors;  ///< Saves parsing a color for each cell of a heat map.
};

/// Draws a range of \p text, with runs of digits drawn separately. Next to Latin letters, multilingual fonts substitute
/// look-alike digit glyphs that cannot be searched for or copied from a PDF.
/// \param xOf Returns the x position at which a character begins.
void drawWithSeparateDigits(QPainter& painter, const QString& text, int begin, int end,
                            const std::function<double(int)>& xOf, double baseLine);

/// Returns the theme color with the given name, including the heat map colors "heat0" to "heat5".
QColor reportColor(const QString& name, bool isDark = false);

/// Returns the name of \p color in theme.json.
QString colorName(report::Color color);
/// Returns the stroke of a chart line.
Stroke strokeOf(const report::Line& line);
/// Returns the pen that draws a stroke with \p scale painter units per point.
QPen penOf(const Stroke& stroke, double scale, bool isDark);

/// Returns the report font, which includes Japanese glyphs, at the given pixel size.
QFont reportFont(double pixels, bool isBold = false);
/// Returns the width of \p text in the report font, in points.
double reportTextWidth(const QString& text, double size, bool isBold = false);

}  // namespace gossip::ui
