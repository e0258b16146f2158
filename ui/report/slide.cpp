// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/slide.h"

#include "engine/run/scenario/provenance.h"
#include "ui/report/figures.h"
#include "ui/report/painter_canvas.h"
#include "ui/report/pdf_updates.h"

#include <QBuffer>
#include <QFileInfo>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QSaveFile>
#include <QtSvg/QSvgGenerator>

#include <algorithm>
#include <map>

namespace gossip::ui {

namespace {

constexpr int kPngScale = 2;
constexpr double kSlideMargin = 32.0;  // px
constexpr int kSlideConditionsFontPx = 16;
constexpr double kSlideTextGap = 10.0;

/// Draws word-wrapped text and returns the height it used, including the gap that follows.
double drawSlideText(QPainter& painter, const QRectF& area, int flags, const QString& text)
{
    // A long name without spaces is broken anywhere rather than cut off at the edge.
    const bool wordsFit = painter.boundingRect(area, flags | int(Qt::TextWordWrap), text).width() <= area.width();
    QRectF taken;
    painter.drawText(area, flags | int(wordsFit ? Qt::TextWordWrap : Qt::TextWrapAnywhere), text, &taken);
    return taken.height() + kSlideTextGap;
}

/// Returns a width for each figure with which the plots of all line charts end at the same place, whatever room their
/// labels take.
std::vector<double> alignedWidths(const std::vector<report::Figure>& figures, const QSizeF& room, const TextOf& text)
{
    std::vector<double> widths(figures.size(), room.width());
    std::map<std::size_t, double> plotEnds;
    double firstEnd = room.width();
    for (std::size_t i = 0; i < figures.size(); ++i) {
        if (std::holds_alternative<report::LineFigure>(figures[i])) {
            plotEnds[i] = layoutFigure(figures[i], room, text).plot.right();
            firstEnd = std::min(firstEnd, plotEnds[i]);
        }
    }
    for (const auto& [i, end] : plotEnds) {
        widths[i] -= end - firstEnd;
    }
    return widths;
}

}  // namespace

Slide slideOf(const std::vector<report::Figure>& figures, const TextOf& text, const QString& conditions,
              const gossip::Scenario& scenario)
{
    constexpr double kPixelsPerPoint = 2.3;
    constexpr double kGap = 10.0;  // Points.
    Slide slide{conditions, {}, scenario};
    std::vector<double> heights;
    double total = 0.0;
    for (const report::Figure& figure : figures) {
        const double width = (slide.size.width() - 2.0 * kSlideMargin) / kPixelsPerPoint;
        total += heights.emplace_back(figureHeight(figure, width, text).preferred + kGap);
    }
    const int needed = int(total * kPixelsPerPoint + 3.0 * kSlideMargin);
    slide.size.setHeight(std::max(slide.size.height(), needed));
    slide.draw = [figures, text, heights, total](QPainter& painter, const QSizeF& pixels) {
        painter.scale(kPixelsPerPoint / kUnitsPerPoint, kPixelsPerPoint / kUnitsPerPoint);
        PainterCanvas canvas(painter);
        const QSizeF room = pixels / kPixelsPerPoint;
        const std::vector<double> widths = alignedWidths(figures, room, text);
        double top = 0.0;
        for (std::size_t i = 0; i < figures.size(); ++i) {
            const double height = room.height() * heights[i] / total;
            drawFigure(figures[i], {0.0, top, widths[i], height - kGap}, {canvas, text});
            top += height;
        }
    };
    return slide;
}

void Slide::paint(QPainter& painter) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    QRectF area(QPointF(), size);
    painter.fillRect(area, reportColor(QStringLiteral("panel")));
    area.adjust(kSlideMargin, kSlideMargin / 2.0, -kSlideMargin, -kSlideMargin / 2.0);
    painter.setPen(reportColor(QStringLiteral("ink")));
    painter.setFont(reportFont(kSlideConditionsFontPx));
    area.setBottom(area.bottom() - drawSlideText(painter, area, int(Qt::AlignLeft | Qt::AlignBottom), conditions));
    painter.translate(area.topLeft());
    draw(painter, area.size());
}

std::string Slide::provenanceFor(const QString& path) const
{
    return gossip::provenanceJson(scenario, QFileInfo(path).absolutePath().toStdString());
}

QImage Slide::toImage() const
{
    QImage image(size * kPngScale, QImage::Format_RGB32);
    image.setDevicePixelRatio(kPngScale);
    QPainter painter(&image);
    paint(painter);
    return image;
}

bool Slide::savePng(const QString& path) const
{
    QImage image = toImage();
    image.setText(QLatin1String(gossip::kProvenanceName), QString::fromStdString(provenanceFor(path)));
    QByteArray bytes;
    QBuffer buffer(&bytes);
    return image.save(&buffer, "PNG") && saveFileAtomically(path, bytes);
}

bool Slide::saveSvg(const QString& path) const
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setSize(size);
    generator.setViewBox(QRect(QPoint(), size));
    generator.setTitle(conditions);
    QPainter painter(&generator);
    paint(painter);
    painter.end();
    bytes.replace(bytes.indexOf("<defs>"), 0,
                  "<metadata id=\"gossiplab\">" + QByteArray::fromStdString(provenanceFor(path)) + "</metadata>\n");
    return saveFileAtomically(path, bytes);
}

bool saveFileAtomically(const QString& path, const QByteArray& content)
{
    QSaveFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() && file.commit();
}

}  // namespace gossip::ui
