// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/canvas.h"

#include <QFile>
#include <QFontMetricsF>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>

namespace gossip::ui {

namespace {

using gossip::report::ColorRole;

constexpr double kMeasuringFontSize = 200.0;  // Pixels. Large enough that rounding to whole pixels is negligible.

QJsonObject themeOf(bool isDark)
{
    return themeFile().value(isDark ? QLatin1String("dark") : QLatin1String("light")).toObject();
}

QPolygonF toPainterUnits(const std::vector<QPointF>& points)
{
    QPolygonF polygon;
    for (const QPointF& point : points) {
        polygon << kUnitsPerPoint * point;
    }
    return polygon;
}

/// Returns where a text of the given \p width begins, relative to its anchor point.
double leftEdgeFromAnchor(double width, Qt::AlignmentFlag alignment)
{
    if (alignment == Qt::AlignRight) {
        return -width;
    }
    if (alignment == Qt::AlignHCenter) {
        return -width / 2.0;
    }
    return 0.0;
}

QString roleColorName(ColorRole role)
{
    switch (role) {
    case ColorRole::ink:
        return QStringLiteral("ink");
    case ColorRole::muted:
        return QStringLiteral("muted");
    case ColorRole::primary:
        return QStringLiteral("primary");
    case ColorRole::resting:
        return QStringLiteral("resting");
    case ColorRole::gossip:
        return QStringLiteral("gossip");
    case ColorRole::allReduce:
        return QStringLiteral("allReduce");
    case ColorRole::localSgd:
        return QStringLiteral("localSgd");
    case ColorRole::server:
        return QStringLiteral("server");
    case ColorRole::localOnly:
        return QStringLiteral("isolated");
    case ColorRole::centralized:
        return QStringLiteral("pooled");
    case ColorRole::running:
        return QStringLiteral("running");
    case ColorRole::slow:
        return QStringLiteral("slow");
    case ColorRole::failed:
        return QStringLiteral("failed");
    case ColorRole::cut:
        return QStringLiteral("cut");
    }
    return QStringLiteral("ink");
}

}  // namespace

const QJsonObject& themeFile()
{
    static const QJsonObject all = [] {
        QFile file(QStringLiteral(":/themes/theme.json"));
        if (!file.open(QIODevice::ReadOnly)) {
            qFatal("The theme is missing from the program's resources.");
        }
        return QJsonDocument::fromJson(file.readAll()).object();
    }();
    return all;
}

QColor Canvas::colorOf(const QString& name, double opacity)
{
    QColor& known = m_colors[name];
    if (!known.isValid()) {
        known = reportColor(name, m_isDark);
    }
    QColor color = known;
    color.setAlphaF(float(opacity));
    return color;
}

void Canvas::setSharp(bool isSharp)
{
    m_isSharp = isSharp;
    m_painter.setRenderHint(QPainter::Antialiasing, !isSharp);
}

void Canvas::drawPolyline(const std::vector<QPointF>& points, const Stroke& stroke)
{
    double scale = kUnitsPerPoint;
    if (m_isSharp) {  // This scale makes the pen exactly one pixel wide.
        scale = 1.0 / (m_painter.transform().m11() * stroke.width);
    }
    m_painter.setPen(penOf(stroke, scale, m_isDark));
    m_painter.setBrush(Qt::NoBrush);
    m_painter.drawPolyline(toPainterUnits(points));
}

void Canvas::fillPolygon(const std::vector<QPointF>& points, const QString& color, double opacity)
{
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(colorOf(color, opacity));
    m_painter.drawPolygon(toPainterUnits(points));
}

void Canvas::fillRect(const QRectF& box, const QString& color, double opacity)
{
    m_painter.fillRect(QRectF(kUnitsPerPoint * box.topLeft(), kUnitsPerPoint * box.size()), colorOf(color, opacity));
}

void Canvas::fillUnion(const std::vector<QRectF>& boxes, const QString& color, double opacity)
{
    QPainterPath area;
    area.setFillRule(Qt::WindingFill);
    for (const QRectF& box : boxes) {
        area.addRect({kUnitsPerPoint * box.topLeft(), kUnitsPerPoint * box.size()});
    }
    m_painter.fillPath(area, colorOf(color, opacity));
}

void Canvas::drawText(const QPointF& at, const QString& text, const TextStyle& style)
{
    m_painter.save();
    // Hinting works only on unscaled text, so a sharp canvas scales the font instead of the painter.
    const double zoom = m_isSharp ? m_painter.transform().m11() : 1.0;
    QFont font = reportFont(style.size * kUnitsPerPoint * zoom, style.isBold);
    if (m_isSharp) {
        font.setHintingPreference(QFont::PreferDefaultHinting);
    }
    m_painter.setFont(font);
    m_painter.setPen(colorOf(style.color));
    m_painter.translate(kUnitsPerPoint * at);
    m_painter.scale(1.0 / zoom, 1.0 / zoom);
    if (style.isVertical) {
        m_painter.rotate(-90.0);
    }
    const double width = reportTextWidth(text, style.size, style.isBold) * kUnitsPerPoint * zoom;
    const double left = leftEdgeFromAnchor(width, style.alignment);
    const auto xOf = [&](int character) {
        return left + reportTextWidth(text.left(character), style.size, style.isBold) * kUnitsPerPoint;
    };
    if (m_painter.paintEngine()->type() == QPaintEngine::Pdf) {
        drawWithSeparateDigits(m_painter, text, 0, int(text.size()), xOf, 0.0);
    } else {
        m_painter.drawText(QPointF(left, 0.0), text);
    }
    m_painter.restore();
}

void drawWithSeparateDigits(QPainter& painter, const QString& text, int begin, int end,
                            const std::function<double(int)>& xOf, double baseLine)
{
    while (begin < end) {
        int next = begin + 1;
        while (next < end && text[next].isDigit() == text[begin].isDigit()) {
            ++next;
        }
        painter.drawText(QPointF(xOf(begin), baseLine), text.mid(begin, next - begin));
        begin = next;
    }
}

QColor reportColor(const QString& name, bool isDark)
{
    const QJsonObject theme = themeOf(isDark);
    if (name.startsWith(QLatin1String("heat"))) {
        return QColor(theme.value(QLatin1String("heat")).toArray().at(name.mid(4).toInt()).toString());
    }
    return QColor(theme.value(name).toString());
}

QString colorName(report::Color color)
{
    const int shade = color.shade % report::kShades;
    return shade == 0 ? roleColorName(color.role) : roleColorName(color.role) + QString::number(shade);
}

Stroke strokeOf(const report::Line& line)
{
    constexpr double kDashUnit = 1.25;  // Points.
    const bool isThin = line.colorRole.role == ColorRole::centralized || line.colorRole == ColorRole::muted;
    Stroke stroke{colorName(line.colorRole), line.width.value_or(isThin ? 0.9 : 1.6), line.dashes};
    for (double& length : stroke.dashes) {
        length *= kDashUnit;
    }
    return stroke;
}

QPen penOf(const Stroke& stroke, double scale, bool isDark)
{
    QColor color = reportColor(stroke.color, isDark);
    color.setAlphaF(float(stroke.opacity));
    QPen pen(color, stroke.width * scale);
    pen.setJoinStyle(Qt::RoundJoin);
    pen.setCapStyle(Qt::FlatCap);
    if (!stroke.dashes.empty()) {
        // QPen measures dashes in multiples of its width, whereas a Stroke gives them in points.
        QList<qreal> pattern;
        for (const double dash : stroke.dashes) {
            pattern << dash / stroke.width;
        }
        pen.setDashPattern(pattern);
    }
    return pen;
}

QFont reportFont(double pixels, bool isBold)
{
    QFont font(themeFile().value(QLatin1String("font")).toString());
    font.setPixelSize(int(pixels + 0.5));
    font.setBold(isBold);
    font.setHintingPreference(QFont::PreferNoHinting);
    return font;
}

double reportTextWidth(const QString& text, double size, bool isBold)
{
    return QFontMetricsF(reportFont(kMeasuringFontSize, isBold)).horizontalAdvance(text) * size / kMeasuringFontSize;
}

}  // namespace gossip::ui
