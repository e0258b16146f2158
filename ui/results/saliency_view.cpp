// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/saliency_view.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kSaliencyViewSize(280);
constexpr QRgb kOverlayColor = qRgb(255, 140, 0);  // Visible on any gray, also with red-green color blindness.
constexpr double kMaxOverlayOpacity = 0.6;         // The image must remain visible underneath.

/// Builds the overlay. It is most opaque where occlusion lowers the class's score most; regions that speak against the
/// class stay transparent.
QImage makeSaliencyOverlay(const gossip::OcclusionMap& map, const QSize& size)
{
    const float maxDrop = map.pixels.empty() ? 0.0F : *std::max_element(map.pixels.begin(), map.pixels.end());
    if (maxDrop <= 0.0F) {
        return {};
    }
    QImage result(size, QImage::Format_ARGB32);
    for (int y = 0; y < size.height(); ++y) {
        for (int x = 0; x < size.width(); ++x) {
            const float drop = map.pixels[std::size_t(y) * std::size_t(size.width()) + std::size_t(x)];
            const double share = std::max(0.0, double(drop / maxDrop));
            result.setPixel(x, y,
                            qRgba(qRed(kOverlayColor), qGreen(kOverlayColor), qBlue(kOverlayColor),
                                  int(255 * kMaxOverlayOpacity * share)));
        }
    }
    return result;
}

}  // namespace

SaliencyView::SaliencyView(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    updateOnThemeChange(this);
}

void SaliencyView::setImage(const QImage& image, const gossip::OcclusionMap& map)
{
    m_image = image;
    m_overlay = makeSaliencyOverlay(map, image.size());
    update();
}

void SaliencyView::clear()
{
    m_image = {};
    m_overlay = {};
    update();
}

QSize SaliencyView::sizeHint() const
{
    return {kSaliencyViewSize.rounded(), kSaliencyViewSize.rounded()};
}

void SaliencyView::paintEvent(QPaintEvent*)
{
    if (m_image.isNull()) {
        return;
    }
    QPainter painter(this);
    QRectF area(QPointF(), QSizeF(m_image.size()).scaled(size(), Qt::KeepAspectRatio));
    area.moveCenter(QRectF(rect()).center());
    painter.drawImage(area, m_image);  // No smoothing: these pixels are all that the model sees.
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawImage(area, m_overlay);
}

}  // namespace gossip::ui
