// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/slide.h"

#include "ui/common/theme/theme.h"
#include "ui/report/pdf_updates.h"

#include <gossip/model_io/provenance.h>

#include <QBuffer>
#include <QFileInfo>
#include <QFontMetricsF>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QSaveFile>
#include <QtSvg/QSvgGenerator>

namespace gossip::ui {

namespace {

constexpr QSize kSlideSize(1280, 720);
constexpr int kPngScale = 2;
constexpr double kSlideMargin = 32.0;  // px
constexpr int kSlideTitleFontPx = 26;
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

}  // namespace

void Slide::paint(QPainter& painter) const
{
    const ScopedExportTheme colors;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(QRectF(QPointF(), kSlideSize), theme().panel);
    QRectF area =
        QRectF(QPointF(), kSlideSize).adjusted(kSlideMargin, kSlideMargin / 2.0, -kSlideMargin, -kSlideMargin / 2.0);
    painter.setFont(uiFont(kSlideTitleFontPx, true));
    painter.setPen(theme().ink);
    if (!title.isEmpty()) {
        area.setTop(area.top() + drawSlideText(painter, area, int(Qt::AlignLeft | Qt::AlignTop), title));
    }
    painter.setFont(uiFont(kSlideConditionsFontPx));
    area.setBottom(area.bottom() - drawSlideText(painter, area, int(Qt::AlignLeft | Qt::AlignBottom), conditions));
    painter.translate(area.topLeft());
    painter.scale(drawingScale, drawingScale);
    draw(painter, area.size() / drawingScale);
}

std::string Slide::provenanceFor(const QString& path) const
{
    return gossip::provenanceJson(scenario, QFileInfo(path).absolutePath().toStdString());
}

QImage Slide::toImage() const
{
    QImage image(kSlideSize * kPngScale, QImage::Format_RGB32);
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
    generator.setSize(kSlideSize);
    generator.setViewBox(QRect(QPoint(), kSlideSize));
    generator.setTitle(title);
    generator.setDescription(conditions);
    QPainter painter(&generator);
    paint(painter);
    painter.end();
    bytes.replace(bytes.indexOf("<defs>"), 0,
                  "<metadata id=\"gossiplab\">" + QByteArray::fromStdString(provenanceFor(path)) + "</metadata>\n");
    return saveFileAtomically(path, bytes);
}

bool Slide::savePdf(const QString& path) const
{
    constexpr double kPointsPerPixel = 0.75;
    constexpr int kPixelsPerInch = 96;
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    {
        QPdfWriter writer(&buffer);
        writer.setTitle(title.isEmpty() ? conditions : title);
        writer.setCreator(QStringLiteral("Gossip Lab"));
        writer.setResolution(kPixelsPerInch);
        writer.setPageSize(QPageSize(QSizeF(kSlideSize) * kPointsPerPixel, QPageSize::Point));
        writer.setPageMargins({});
        writer.setDocumentXmpMetadata(QByteArray::fromStdString(gossip::provenanceXmp(provenanceFor(path))));
        QPainter painter(&writer);
        paint(painter);
    }
    return saveFileAtomically(path, makePdfSearchable(bytes));
}

bool saveFileAtomically(const QString& path, const QByteArray& content)
{
    QSaveFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() && file.commit();
}

}  // namespace gossip::ui
