// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/large_view.h"

#include "datasets/images/image_sample.h"
#include "engine/learning/backbone/heat_map.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"
#include "ui/data/review/review_list.h"

#include <QGraphicsPixmapItem>
#include <QWheelEvent>

namespace gossip::ui {

LargeView::LargeView() : m_image(new QGraphicsPixmapItem), m_heatMap(new QGraphicsPixmapItem(m_image))
{
    setScene(new QGraphicsScene(this));
    scene()->addItem(m_image);
    m_image->setFlag(QGraphicsItem::ItemClipsChildrenToShape);
    m_image->setTransformationMode(Qt::SmoothTransformation);
    m_heatMap->setTransformationMode(Qt::SmoothTransformation);
    setAccessibleName(tr("Large view"));
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setDragMode(ScrollHandDrag);
    setTransformationAnchor(AnchorUnderMouse);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
}

void LargeView::showSample(const Review& review, const std::shared_ptr<const ReviewImages>& images, std::size_t sample)
{
    constexpr int kMaxSide = 2560;  // In pixels. Scaling an image takes 84 bytes for each.
    showText({});                   // A key must never label an image other than the one that is shown.
    m_reading.startCancelable([this, images, sample, heat = review.sample(sample).heat,
                               preprocessing = review.predictions().preprocessing](const std::stop_token& stop) {
        ReviewImages::Original read;
        if (!stop.stop_requested()) {
            images->read({sample}, kMaxSide, [&read](std::size_t, ReviewImages::Original original) {
                read = std::move(original);
                return true;
            });
        }
        const QImage image = sampleImage({std::move(read.pixels), {}}, read.shape, 0);
        return [this, stop, image, heat, preprocessing, state = read.state] {
            if (stop.stop_requested()) {
                return;
            }
            if (image.isNull()) {
                showText(ReviewListModel::markOf(state));
            } else {
                showImage(image);
                showHeatMap(heat, preprocessing);
            }
        };
    });
}

void LargeView::showText(const QString& text)
{
    m_reading.requestStop();
    m_image->setPixmap({});
    m_heatMap->setPixmap({});
    // This is also the text that paintEvent() draws.
    setAccessibleDescription(text);
    viewport()->update();
}

void LargeView::showImage(const QImage& image)
{
    showText({});
    m_image->setPixmap(QPixmap::fromImage(image));
    setSceneRect(image.rect());
    setZoom(1.0);
}

void LargeView::showHeatMap(const std::vector<float>& heat, const Preprocessing& preprocessing)
{
    const QSize image = m_image->pixmap().size();
    const ImagePreprocessing* input = preprocessing.images();
    if (input == nullptr || heat.empty()) {
        return;
    }
    const QSize size(input->shape.width, input->shape.height);
    const std::vector<std::uint8_t> overlay = heatOverlay(input->shape, heat);
    m_heatMap->setPixmap(
        QPixmap::fromImage(QImage(overlay.data(), size.width(), size.height(), QImage::Format_RGBA8888).copy()));
    // The overlay has the size of the model's input. It is stretched over the area that the input covers, which is
    // given in fractions of the image. With padding, that area reaches beyond the image, which clips it.
    const auto [left, top, right, bottom] = datasets::sampleArea({image.height(), image.width()}, *input);
    m_heatMap->setPos(left * image.width(), top * image.height());
    m_heatMap->setTransform(QTransform::fromScale((right - left) * image.width() / size.width(),
                                                  (bottom - top) * image.height() / size.height()));
}

void LargeView::setShowsHeatMap(bool shows)
{
    m_heatMap->setVisible(shows);
}

void LargeView::setZoom(double zoom)
{
    constexpr double kMaxZoom = 40.0;
    m_zoom = std::clamp(zoom, 1.0, kMaxZoom);
    const QSizeF image = sceneRect().size().expandedTo({1.0, 1.0});
    const double scale = m_zoom * std::min(width() / image.width(), height() / image.height());
    setTransform(QTransform::fromScale(scale, scale));
}

void LargeView::resizeEvent(QResizeEvent* event)
{
    QGraphicsView::resizeEvent(event);
    setZoom(m_zoom);
}

void LargeView::wheelEvent(QWheelEvent* event)
{
    constexpr double kAnglePerDoubling = 360.0;  // Three notches.
    setZoom(m_zoom * std::exp2(event->angleDelta().y() / kAnglePerDoubling));
}

void LargeView::paintEvent(QPaintEvent* event)
{
    QGraphicsView::paintEvent(event);
    QPainter painter(viewport());
    painter.setPen(theme().ink);
    painter.drawText(rect().adjusted(12, 12, -12, -12), Qt::AlignCenter | Qt::TextWordWrap, accessibleDescription());
}

}  // namespace gossip::ui
