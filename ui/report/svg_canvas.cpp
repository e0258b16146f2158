// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/svg_canvas.h"

#include <QStringList>

namespace gossip::ui {

namespace {

QString svgNumber(double value)
{
    QString text = QString::number(value, 'f', 2);
    while (text.endsWith(QLatin1Char('0'))) {
        text.chop(1);
    }
    return text.endsWith(QLatin1Char('.')) ? text.chopped(1) : text;
}

QString svgPoints(const std::vector<QPointF>& points)
{
    QStringList places;
    for (const QPointF& point : points) {
        places << svgNumber(point.x()) + QLatin1Char(',') + svgNumber(point.y());
    }
    return places.join(QLatin1Char(' '));
}

QString svgOpacityAttribute(double opacity)
{
    return opacity < 1.0 ? QStringLiteral(" opacity=\"%1\"").arg(svgNumber(opacity)) : QString();
}

}  // namespace

void SvgCanvas::drawPolyline(const std::vector<QPointF>& points, const Stroke& stroke)
{
    QStringList dashes;
    for (const double dash : stroke.dashes) {
        dashes << svgNumber(dash);
    }
    m_content +=
        QStringLiteral("<polyline points=\"%1\" style=\"stroke:var(--%2)\" stroke-width=\"%3\"%4%5/>")
            .arg(svgPoints(points), stroke.color, svgNumber(stroke.width),
                 dashes.isEmpty() ? QString()
                                  : QStringLiteral(" stroke-dasharray=\"%1\"").arg(dashes.join(QLatin1Char(' '))),
                 svgOpacityAttribute(stroke.opacity));
}

void SvgCanvas::fillPolygon(const std::vector<QPointF>& points, const QString& color, double opacity)
{
    m_content += QStringLiteral("<polygon points=\"%1\" style=\"fill:var(--%2)\"%3/>")
                     .arg(svgPoints(points), color, svgOpacityAttribute(opacity));
}

void SvgCanvas::fillRect(const QRectF& box, const QString& color, double opacity)
{
    m_content += QStringLiteral("<rect x=\"%1\" y=\"%2\" width=\"%3\" height=\"%4\" style=\"fill:var(--%5)\"%6/>")
                     .arg(svgNumber(box.x()), svgNumber(box.y()), svgNumber(box.width()), svgNumber(box.height()),
                          color, svgOpacityAttribute(opacity));
}

void SvgCanvas::drawText(const QPointF& at, const QString& text, const TextStyle& style)
{
    const QString anchor = style.alignment == Qt::AlignRight     ? QStringLiteral(" text-anchor=\"end\"")
                           : style.alignment == Qt::AlignHCenter ? QStringLiteral(" text-anchor=\"middle\"")
                                                                 : QString();
    const QString turn =
        style.isVertical ? QStringLiteral(" transform=\"rotate(-90 %1 %2)\"").arg(svgNumber(at.x()), svgNumber(at.y()))
                         : QString();
    m_content += QStringLiteral("<text x=\"%1\" y=\"%2\" font-size=\"%3\" style=\"fill:var(--%4)\"%5>")
                     .arg(svgNumber(at.x()), svgNumber(at.y()), svgNumber(style.size), style.color,
                          anchor + turn + (style.isBold ? QStringLiteral(" font-weight=\"700\"") : QString())) +
                 text.toHtmlEscaped() + QStringLiteral("</text>");
}

QString SvgCanvas::element(const QSizeF& size, const QString& name) const
{
    return QStringLiteral("<svg role=\"img\" aria-label=\"%1\" viewBox=\"0 0 %2 %3\" fill=\"none\">")
               .arg(name.toHtmlEscaped(), svgNumber(size.width()), svgNumber(size.height())) +
           m_content + QStringLiteral("</svg>");
}

}  // namespace gossip::ui
