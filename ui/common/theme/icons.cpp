// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/icons.h"

#include "ui/common/theme/theme.h"

#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>

namespace gossip::ui {

namespace {

/// The geometry of an icon on a 16 × 16 grid. Lines are stroked and areas are filled.
struct IconPaths {
    QPainterPath lines;
    QPainterPath areas;
};

IconPaths iconPaths(IconShape shape)
{
    IconPaths d;
    switch (shape) {
    case IconShape::play:
        d.areas.addPolygon(QPolygonF({{4, 2.5}, {13, 8}, {4, 13.5}, {4, 2.5}}));
        break;
    case IconShape::pause:
        d.areas.addRect(3.5, 2.5, 3.2, 11);
        d.areas.addRect(9.3, 2.5, 3.2, 11);
        break;
    case IconShape::close:
        d.lines.moveTo(3.5, 3.5);
        d.lines.lineTo(12.5, 12.5);
        d.lines.moveTo(12.5, 3.5);
        d.lines.lineTo(3.5, 12.5);
        break;
    }
    return d;
}

void drawIcon(QPainter& painter, IconShape shape, const QRectF& area, const QColor& color)
{
    const IconPaths d = iconPaths(shape);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(area.topLeft());
    painter.scale(area.width() / 16.0, area.height() / 16.0);
    painter.strokePath(d.lines, QPen(color, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.fillPath(d.areas, color);
    painter.restore();
}

class ThemedIconEngine : public QIconEngine {
public:
    ThemedIconEngine(IconShape shape, bool onPrimary) : m_shape(shape), m_onPrimary(onPrimary) {}

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State state) override
    {
        const Theme& t = theme();
        QColor color = m_onPrimary ? t.primaryText : state == QIcon::On ? t.primary : t.muted;
        if (mode == QIcon::Disabled) {
            color = t.resting;
        }
        drawIcon(*painter, m_shape, rect, color);
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State state) override
    {
        QPixmap result(size);
        result.fill(Qt::transparent);
        QPainter painter(&result);
        paint(&painter, result.rect(), mode, state);
        return result;
    }
    QIconEngine* clone() const override { return new ThemedIconEngine(*this); }

private:
    IconShape m_shape;
    bool m_onPrimary;
};

}  // namespace

QIcon themedIcon(IconShape shape, bool onPrimary)
{
    return QIcon(new ThemedIconEngine(shape, onPrimary));
}

}  // namespace gossip::ui
