// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/map_backdrop.h"

#include "ui/common/theme/theme.h"
#include "ui/run/map/map_layout.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <array>
#include <utility>

namespace gossip::ui {
namespace {

constexpr double kLabelHeight = 20.0;
constexpr double kSampleImageSize = 24.0;  // Side length in px.

QPen linkPen(const MapBackdrop::Link& link)
{
    switch (link.state) {
    case MapBackdrop::LinkState::cut:
        return QPen(theme().cut, 2.0, Qt::DashLine, Qt::FlatCap);
    case MapBackdrop::LinkState::slow:
        return QPen(theme().slow, 2.0, Qt::DashDotLine, Qt::FlatCap);
    default:
        break;
    }
    if (link.highlighted) {
        return QPen(theme().muted, 1.8);
    }
    QColor color = theme().border;
    color.setAlphaF(link.faint ? 0.45F : 1.0F);
    return QPen(color, link.faint ? 1.0 : 1.4);
}

/// Clips a line to a rectangle (Liang–Barsky).
QLineF clipLine(const QLineF& line, const QRectF& bounds)
{
    double begin = 0.0;
    double end = 1.0;
    const std::array<std::pair<double, double>, 4> sides{{{-line.dx(), line.x1() - bounds.left()},
                                                          {line.dx(), bounds.right() - line.x1()},
                                                          {-line.dy(), line.y1() - bounds.top()},
                                                          {line.dy(), bounds.bottom() - line.y1()}}};
    for (const auto& [speed, distance] : sides) {
        if (speed < 0.0) {
            begin = std::max(begin, distance / speed);
        } else if (speed > 0.0) {
            end = std::min(end, distance / speed);
        }
    }
    return QLineF(line.pointAt(begin), line.pointAt(std::max(begin, end)));
}

}  // namespace

MapBackdrop::MapBackdrop()
{
    setZValue(-1.0);
    setAcceptedMouseButtons(Qt::NoButton);
    setCacheMode(QGraphicsItem::DeviceCoordinateCache);
}

void MapBackdrop::setBounds(const QRectF& bounds)
{
    prepareGeometryChange();
    m_bounds = bounds;
}

void MapBackdrop::setLinks(std::vector<Link> links)
{
    m_links = std::move(links);
    update();
}

void MapBackdrop::setWalls(std::vector<QLineF> walls, const QString& label)
{
    if (walls == m_walls && label == m_wallLabel) {
        return;
    }
    m_walls = std::move(walls);
    m_wallLabel = label;
    update();
}

void MapBackdrop::setSiteFrames(std::vector<SiteFrame> sites)
{
    if (sites == m_siteFrames) {
        return;
    }
    m_siteFrames = std::move(sites);
    update();
}

void MapBackdrop::paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*)
{
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(theme().border, 1.0));
    painter->setBrush(theme().background);
    for (const SiteFrame& site : m_siteFrames) {
        painter->drawRoundedRect(site.frame, 8.0, 8.0);
    }
    painter->setBrush(Qt::NoBrush);
    paintLinks(*painter);
    paintSiteHeadings(*painter);  // After the links, so that none strikes through a name.
    paintWalls(*painter);
}

void MapBackdrop::paintSiteHeadings(QPainter& painter) const
{
    painter.setFont(unscaledFont(12, true));
    const QFontMetricsF metrics(painter.font());
    for (const SiteFrame& site : m_siteFrames) {
        QRectF line(site.frame.left() + 8.0, site.frame.top() + 2.0, site.frame.width() - 12.0,
                    MapLayout::kSiteNameHeight);
        for (auto image = site.images.rbegin(); image != site.images.rend(); ++image) {
            if (line.width() - kSampleImageSize - 4.0 < metrics.horizontalAdvance(site.name)) {
                break;  // The name matters more.
            }
            const QRectF place(line.right() - kSampleImageSize, line.center().y() - kSampleImageSize / 2.0,
                               kSampleImageSize, kSampleImageSize);
            painter.drawImage(place, *image);
            line.setRight(place.left() - 3.0);
        }
        painter.setPen(theme().muted);
        const QString name = metrics.elidedText(site.name, Qt::ElideRight, line.width());
        painter.fillRect(painter.boundingRect(line, Qt::AlignLeft | Qt::AlignVCenter, name), theme().background);
        painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, name);
    }
}

void MapBackdrop::paintLinks(QPainter& painter) const
{
    painter.setFont(unscaledFont(11));
    const QFontMetricsF metrics(painter.font());
    for (const Link& link : m_links) {
        painter.setPen(linkPen(link));
        painter.drawLine(link.line);
        if (link.state != LinkState::cut) {
            continue;
        }
        const QLineF way = link.line;
        const QPointF along = 4.0 * QPointF(way.dx(), way.dy()) / std::max(1.0, way.length());
        const QPointF across(-along.y(), along.x());
        painter.setPen(QPen(theme().cut, 2.0));
        painter.drawLine(way.center() - along - across, way.center() + along + across);
        painter.drawLine(way.center() - along + across, way.center() + along - across);
    }
    for (const Link& link : m_links) {
        if (link.count.isEmpty()) {
            continue;
        }
        QRectF box(QPointF(), QSizeF(metrics.horizontalAdvance(link.count) + 6, metrics.height()));
        box.moveCenter(link.line.pointAt(0.5));
        painter.fillRect(box, theme().panel);
        painter.setPen(theme().muted);
        painter.drawText(box, Qt::AlignCenter, link.count);
    }
}

void MapBackdrop::paintWalls(QPainter& painter) const
{
    const QRectF bounds = m_bounds.adjusted(0, kLabelHeight, 0, 0);
    for (const QLineF& wall : m_walls) {
        painter.setPen(QPen(theme().cut, 3.0, Qt::DashLine, Qt::FlatCap));
        painter.drawLine(clipLine(wall, bounds));
    }
    if (m_walls.empty()) {
        return;
    }
    const QLineF first = clipLine(m_walls.front(), bounds);
    const QPointF top = first.y1() <= first.y2() ? first.p1() : first.p2();
    painter.setFont(unscaledFont(13, true));
    const double width = QFontMetricsF(painter.font()).horizontalAdvance(m_wallLabel) + 4.0;
    const double left =
        std::clamp(top.x() - width / 2.0, m_bounds.left(), std::max(m_bounds.left(), m_bounds.right() - width));
    painter.setPen(theme().cut);
    // The label goes into the strip above the workers even if the wall is horizontal.
    const QRectF label(left, m_bounds.top(), width, kLabelHeight);
    painter.fillRect(label, theme().panel);
    painter.drawText(label, Qt::AlignCenter, m_wallLabel);
}

}  // namespace gossip::ui
