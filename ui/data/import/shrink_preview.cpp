// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/shrink_preview.h"

#include "ui/common/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kShrinkImageHeight(96);
constexpr Px kShrinkCaptionHeight(20);
constexpr Px kShrinkDetailGap(4);

/// Enlarges by repeating pixels. It reduces by averaging, because skipping pixels could skip a small defect.
void drawUnblurred(QPainter& painter, const QRect& place, const QImage& image)
{
    const QSize size = place.size() * painter.device()->devicePixelRatioF();
    const auto mode = size.width() < image.width() ? Qt::SmoothTransformation : Qt::FastTransformation;
    painter.drawImage(place, image.scaled(size, Qt::IgnoreAspectRatio, mode));
}

}  // namespace

ShrinkPreview::ShrinkPreview(QString caption, QImage image, const QRect& detail, QWidget* parent)
    : QWidget(parent),
      m_caption(std::move(caption)),
      m_image(std::move(image)),
      m_detail(detail)
{
    setFixedHeight(kShrinkCaptionHeight.rounded() + kShrinkImageHeight.rounded());
    setAccessibleName(m_caption);
}

void ShrinkPreview::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const int top = kShrinkCaptionHeight.rounded();
    painter.setFont(uiFont(12));
    painter.drawText(QRect(0, 0, width(), top), Qt::AlignLeft | Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(m_caption, Qt::ElideRight, width()));
    const int side = std::min(height() - top, width() / 2);
    const int gap = kShrinkDetailGap.rounded();
    const QRect whole(QPoint(0, top), m_image.size().scaled(width() - side - gap, side, Qt::KeepAspectRatio));
    const QRect magnified(whole.width() + gap, top, side, side);
    drawUnblurred(painter, whole, m_image);
    drawUnblurred(painter, magnified, m_image.copy(m_detail));
    const double scale = double(whole.width()) / double(m_image.width());
    painter.setPen(QPen(theme().failed, 1));
    painter.drawRect(QRectF(whole.topLeft() + QPointF(m_detail.topLeft()) * scale, QSizeF(m_detail.size()) * scale)
                         .toRect()
                         .adjusted(0, 0, -1, -1));
    painter.drawRect(magnified.adjusted(0, 0, -1, -1));
}

}  // namespace gossip::ui
