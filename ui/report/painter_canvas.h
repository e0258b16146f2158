// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/canvas.h"

#include <QHash>
#include <QString>
#include <QTextLayout>

#include <memory>

class QPainter;

namespace gossip::ui {

/// QPainter units per point; fine enough that rounding is invisible.
inline constexpr int kUnitsPerPoint = 20;

/// A Canvas that draws with a QPainter. Text remains searchable text in the PDF.
class PainterCanvas : public Canvas {
public:
    explicit PainterCanvas(QPainter& painter, bool isDark = false) : m_painter(painter), m_isDark(isDark) {}

    void drawPolyline(const std::vector<QPointF>& points, const Stroke& stroke) override;
    void fillPolygon(const std::vector<QPointF>& points, const QString& color, double opacity = 1.0) override;
    void fillRect(const QRectF& box, const QString& color, double opacity = 1.0) override;
    void drawText(const QPointF& at, const QString& text, const TextStyle& style) override;
    [[nodiscard]] QPainter& painter() { return m_painter; }

private:
    QColor colorOf(const QString& name, double opacity = 1.0);

    QPainter& m_painter;
    bool m_isDark;
    QHash<QString, QColor> m_colors;  ///< Saves parsing a color for each cell of a heat map.
};

/// A paragraph broken into lines of a given width. Lengths are in points.
class TextLayout {
public:
    struct Style {
        double size = 9.5;
        QString color = QStringLiteral("ink");
        bool isBold = false;
        double leading = 1.55;  ///< Line spacing as a multiple of the font size.
        Qt::Alignment alignment = Qt::AlignLeft;
        int boldPrefixLength = 0;  ///< Number of leading characters that are bold regardless of isBold.
        bool isBalanced = false;   ///< Makes the lines about equally long, for headings.
        bool isMonospace = false;  ///< For shell commands.
    };
    TextLayout(const QString& text, double width, const Style& style);

    [[nodiscard]] double height() const;
    void draw(const QPointF& topLeft, PainterCanvas& canvas) const;

private:
    void breakLines(double width);
    void avoidWidow(double width);
    void balance(double width);
    /// The quality of a line break, from worst to best.
    enum class BreakQuality { insideWord, betweenWords, afterPunctuation };
    [[nodiscard]] BreakQuality worstBreak() const;

    std::shared_ptr<QTextLayout> m_layout;
    Style m_style;
};

}  // namespace gossip::ui
