// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/icons.h"

#include "ui/common/theme/theme.h"

#include <QIconEngine>
#include <QPainter>

namespace gossip::ui {

namespace {

/// The geometry of an icon on a 16 × 16 grid. Lines are stroked and areas are filled.
struct IconPaths {
    QPainterPath lines;
    QPainterPath areas;
};

void addIconLine(QPainterPath& path, double x1, double y1, double x2, double y2)
{
    path.moveTo(x1, y1);
    path.lineTo(x2, y2);
}

IconPaths playbackIconPaths(IconShape shape)
{
    IconPaths d;
    if (shape == IconShape::play || shape == IconShape::step) {
        const double left = shape == IconShape::play ? 4 : 3;
        d.areas.addPolygon(QPolygonF({{left, 2.5}, {left + 9, 8}, {left, 13.5}, {left, 2.5}}));
        if (shape == IconShape::step) {
            d.areas.addRect(12.2, 2.5, 2.0, 11);
        }
    } else if (shape == IconShape::pause) {
        d.areas.addRect(3.5, 2.5, 3.2, 11);
        d.areas.addRect(9.3, 2.5, 3.2, 11);
    } else {
        d.areas.addRoundedRect(3, 3, 10, 10, 1, 1);
    }
    return d;
}

IconPaths pageIconPaths(IconShape shape)
{
    IconPaths d;
    if (shape == IconShape::home) {
        d.lines.addPolygon(QPolygonF({{1.5, 8}, {8, 2}, {14.5, 8}}));
        d.lines.addPolygon(QPolygonF({{3.5, 6.5}, {3.5, 14}, {12.5, 14}, {12.5, 6.5}}));
        d.areas.addRect(6.6, 9.5, 2.8, 4.5);
    } else if (shape == IconShape::prepare) {
        for (const auto& [y, x] : {std::pair{3.5, 10.5}, {8.0, 5.0}, {12.5, 9.0}}) {
            addIconLine(d.lines, 1.5, y, 14.5, y);
            d.areas.addEllipse(QPointF(x, y), 2.1, 2.1);
        }
    } else if (shape == IconShape::scales) {
        addIconLine(d.lines, 8, 1.8, 8, 14);
        addIconLine(d.lines, 5, 14, 11, 14);
        addIconLine(d.lines, 3, 4, 13, 4);
        for (const double x : {3.0, 13.0}) {
            addIconLine(d.lines, x, 4, x, 8.5);
            d.areas.moveTo(x, 8.5);
            d.areas.arcTo(x - 2.8, 5.7, 5.6, 5.6, 180, 180);
            d.areas.closeSubpath();
        }
    } else if (shape == IconShape::nodes) {
        d.lines.addPolygon(QPolygonF({{3.5, 3.5}, {12.5, 3.5}, {12.5, 12.5}, {3.5, 12.5}, {3.5, 3.5}, {12.5, 12.5}}));
        for (const auto& at : {QPointF(3.5, 3.5), QPointF(12.5, 3.5), QPointF(12.5, 12.5), QPointF(3.5, 12.5)}) {
            d.areas.addEllipse(at, 2.4, 2.4);
        }
    } else if (shape == IconShape::bars) {
        d.areas.addRect(2, 2.5, 6, 2.6);
        d.areas.addRect(2, 6.7, 9, 2.6);
        d.areas.addRect(2, 10.9, 12, 2.6);
    } else if (shape == IconShape::results) {
        d.lines.addRoundedRect(2.5, 2, 11, 12, 1.2, 1.2);
        d.lines.addPolygon(QPolygonF({{5, 8.2}, {7.2, 10.4}, {11, 5.6}}));
    } else {
        d.lines.addPolygon(QPolygonF({{8, 4},
                                      {5, 2.8},
                                      {1.5, 3.2},
                                      {1.5, 12.4},
                                      {5, 12},
                                      {8, 13.4},
                                      {11, 12},
                                      {14.5, 12.4},
                                      {14.5, 3.2},
                                      {11, 2.8},
                                      {8, 4}}));
        addIconLine(d.lines, 8, 4, 8, 13.4);
    }
    return d;
}

IconPaths faultIconPaths(IconShape shape)
{
    IconPaths d;
    if (shape == IconShape::crash || shape == IconShape::close) {
        addIconLine(d.lines, 3.5, 3.5, 12.5, 12.5);
        addIconLine(d.lines, 12.5, 3.5, 3.5, 12.5);
    } else if (shape == IconShape::slow) {
        d.lines.addEllipse(QPointF(8, 8), 6, 6);
        d.lines.addPolygon(QPolygonF({{8, 4.4}, {8, 8}, {10.6, 9.6}}));
    } else if (shape == IconShape::cut) {
        addIconLine(d.lines, 1, 8, 5, 8);
        addIconLine(d.lines, 11, 8, 15, 8);
        for (const double y : {1.5, 6.5, 11.5}) {
            addIconLine(d.lines, 8, y, 8, y + 3);
        }
    } else {
        d.lines.arcMoveTo(2.5, 2.5, 11, 11, 60);
        d.lines.arcTo(2.5, 2.5, 11, 11, 60, 290);
        d.areas.addPolygon(QPolygonF({{9.6, 0.6}, {14.4, 2.2}, {11.0, 5.8}, {9.6, 0.6}}));
    }
    return d;
}

IconPaths iconPaths(IconShape shape)
{
    if (shape <= IconShape::stop) {
        return playbackIconPaths(shape);
    }
    return shape <= IconShape::learn ? pageIconPaths(shape) : faultIconPaths(shape);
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

QIcon themedIcon(IconShape shape, bool onPrimary)
{
    return QIcon(new ThemedIconEngine(shape, onPrimary));
}

}  // namespace gossip::ui
