// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/canvas.h"

namespace gossip::ui {

/// A Canvas that generates inline SVG. The enclosing page must define the colors with cssColorVariables().
class SvgCanvas : public Canvas {
public:
    void drawPolyline(const std::vector<QPointF>& points, const Stroke& stroke) override;
    void fillPolygon(const std::vector<QPointF>& points, const QString& color, double opacity = 1.0) override;
    void fillRect(const QRectF& box, const QString& color, double opacity = 1.0) override;
    void drawText(const QPointF& at, const QString& text, const TextStyle& style) override;

    /// Returns the complete `<svg>` element.
    /// \param name The accessible name for screen readers.
    [[nodiscard]] QString element(const QSizeF& size, const QString& name) const;

private:
    QString m_content;
};

}  // namespace gossip::ui
