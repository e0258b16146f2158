// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/slide.h"

#include "engine/scenario/provenance.h"
#include "ui/report/figures.h"

#include <QBuffer>
#include <QImage>
#include <QPainter>
#include <QtSvg/QSvgGenerator>

#include <algorithm>
#include <map>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr QSize kSlideSize(1280, 720);
constexpr double kSlidePixelsPerPoint = 2.3;
constexpr double kSlideFigureGap = 10.0;  // In points.
constexpr int kPngScale = 2;
constexpr double kSlideMargin = 32.0;  // In pixels.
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

/// Returns the height that each figure prefers, with the gap below it, in points.
std::vector<double> preferredHeights(const Slide& slide)
{
    const double width = (kSlideSize.width() - 2.0 * kSlideMargin) / kSlidePixelsPerPoint;
    std::vector<double> heights;
    for (const report::Figure& figure : slide.figures) {
        heights.push_back(figureHeight(figure, width, slide.text).preferred + kSlideFigureGap);
    }
    return heights;
}

QSize slideSize(const Slide& slide)
{
    const std::vector<double> heights = preferredHeights(slide);
    // The top and the bottom take half a margin each. The other two margins are the room for the conditions.
    const double needed = std::reduce(heights.begin(), heights.end()) * kSlidePixelsPerPoint + 3.0 * kSlideMargin;
    return kSlideSize.expandedTo({0, int(needed)});
}

void paintSlide(const Slide& slide, QPaintDevice& device)
{
    QPainter painter(&device);
    painter.setRenderHint(QPainter::Antialiasing);
    QRectF area(QPointF(), slideSize(slide));
    painter.fillRect(area, reportColor(QStringLiteral("panel")));
    area.adjust(kSlideMargin, kSlideMargin / 2.0, -kSlideMargin, -kSlideMargin / 2.0);
    painter.setPen(reportColor(QStringLiteral("ink")));
    painter.setFont(reportFont(kSlideConditionsFontPx));
    const double captionHeight = drawSlideText(painter, area, int(Qt::AlignLeft | Qt::AlignBottom), slide.conditions);
    area.setBottom(area.bottom() - captionHeight);

    painter.translate(area.topLeft());
    painter.scale(kSlidePixelsPerPoint / kUnitsPerPoint, kSlidePixelsPerPoint / kUnitsPerPoint);
    Canvas canvas(painter);
    const QSizeF room = area.size() / kSlidePixelsPerPoint;
    const std::vector<double> widths = alignedWidths(slide.figures, room, slide.text);
    const std::vector<double> heights = preferredHeights(slide);
    const double stretch = room.height() / std::reduce(heights.begin(), heights.end());
    double top = 0.0;
    for (std::size_t i = 0; i < slide.figures.size(); ++i) {
        drawFigure(slide.figures[i], {0.0, top, widths[i], stretch * heights[i] - kSlideFigureGap},
                   {canvas, slide.text});
        top += stretch * heights[i];
    }
}

}  // namespace

QByteArray renderPng(const Slide& slide, const std::string& provenance)
{
    QImage image(slideSize(slide) * kPngScale, QImage::Format_RGB32);
    image.setDevicePixelRatio(kPngScale);
    paintSlide(slide, image);
    image.setText(QLatin1String(kProvenanceName), QString::fromStdString(provenance));
    QBuffer buffer;
    if (!image.save(&buffer, "PNG")) {
        return QByteArray();
    }
    return buffer.data();
}

QByteArray renderSvg(const Slide& slide, const std::string& provenance)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setSize(slideSize(slide));
    generator.setViewBox(QRect(QPoint(), generator.size()));
    generator.setTitle(slide.conditions);
    paintSlide(slide, generator);
    // QSvgGenerator cannot write metadata, so they are inserted before the <defs> that it always writes. The result of
    // provenanceJson() needs no escaping.
    const QByteArray metadata = "<metadata id=\"gossiplab\">" + QByteArray::fromStdString(provenance) + "</metadata>\n";
    return bytes.insert(bytes.indexOf("<defs>"), metadata);
}

}  // namespace gossip::ui
