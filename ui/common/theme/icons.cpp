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
    IconPaths paths;
    switch (shape) {
    case IconShape::play:
        paths.areas.addPolygon(QPolygonF({{4, 2.5}, {13, 8}, {4, 13.5}, {4, 2.5}}));
        break;
    case IconShape::pause:
        paths.areas.addRect(3.5, 2.5, 3.2, 11);
        paths.areas.addRect(9.3, 2.5, 3.2, 11);
        break;
    case IconShape::close:
        paths.lines.moveTo(3.5, 3.5);
        paths.lines.lineTo(12.5, 12.5);
        paths.lines.moveTo(12.5, 3.5);
        paths.lines.lineTo(3.5, 12.5);
        break;
    }
    return paths;
}

void drawIcon(QPainter& painter, IconShape shape, const QRectF& area, const QColor& color)
{
    const IconPaths paths = iconPaths(shape);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(area.topLeft());
    painter.scale(area.width() / 16.0, area.height() / 16.0);
    painter.strokePath(paths.lines, QPen(color, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.fillPath(paths.areas, color);
    painter.restore();
}

class ThemedIconEngine : public QIconEngine {
public:
    ThemedIconEngine(IconShape shape, bool onPrimary) : m_shape(shape), m_onPrimary(onPrimary) {}

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State state) override
    {
        drawIcon(*painter, m_shape, rect, colorFor(mode, state));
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
    [[nodiscard]] QColor colorFor(QIcon::Mode mode, QIcon::State state) const
    {
        if (mode == QIcon::Disabled) {
            return theme().resting;
        }
        if (m_onPrimary) {
            return theme().primaryText;
        }
        return state == QIcon::On ? theme().primary : theme().muted;
    }

    IconShape m_shape;
    bool m_onPrimary;
};

}  // namespace

QIcon themedIcon(IconShape shape, bool onPrimary)
{
    return QIcon(new ThemedIconEngine(shape, onPrimary));
}

}  // namespace gossip::ui
