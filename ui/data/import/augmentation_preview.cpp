// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/augmentation_preview.h"

#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"

#include <gossip/data/augment.h>

#include <QPainter>

#include <span>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kPreviewColumns = 6;
constexpr Px kPreviewPitch(42);  // Side of a preview including its gap.

/// Returns true if any augmentation is enabled. Cropping changes the input size; the others change its content.
bool hasAugmentation(const gossip::AugmentSpec& augment)
{
    return augment.crop > 0 || augment.flip || augment.flipVertical || augment.quarterTurns || augment.shift > 0 ||
           augment.brightness > 0.0 || augment.contrast > 0.0;
}

}  // namespace

AugmentationPreview::AugmentationPreview(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    updateOnThemeChange(this);
    hide();
}

void AugmentationPreview::setAugmentation(const gossip::AugmentSpec& augment, const gossip::DatasetPtr& dataset,
                                          std::size_t image)
{
    m_previews.clear();
    if (dataset && !dataset->train.pixels.empty() && hasAugmentation(augment)) {
        const std::size_t size = dataset->shape.size();
        const auto one = std::span(dataset->train.pixels).subspan(image % dataset->train.count() * size, size);
        if (auto made = gossip::augmentedPreviews(augment, one, dataset->shape, kPreviewCount)) {
            gossip::LabeledSamples augmented;
            augmented.pixels = std::move(made->pixels);
            for (std::size_t previewIndex = 0; previewIndex < std::size_t(kPreviewCount); ++previewIndex) {
                m_previews.push_back(sampleImage(augmented, made->shape, previewIndex));
            }
        }
    }
    setAccessibleName(tr("Augmentation examples"));
    setToolTip(tr("One image with the random augmentation used in training. Test images are not augmented."));
    setVisible(!m_previews.empty());
    update();
}

QSize AugmentationPreview::sizeHint() const
{
    constexpr int kRows = (kPreviewCount + kPreviewColumns - 1) / kPreviewColumns;
    return {int(kPreviewColumns * kPreviewPitch), int(kRows * kPreviewPitch)};
}

void AugmentationPreview::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    for (std::size_t previewIndex = 0; previewIndex < m_previews.size(); ++previewIndex) {
        const std::size_t row = previewIndex / kPreviewColumns;
        const QRectF place(double(previewIndex % kPreviewColumns) * kPreviewPitch, double(row) * kPreviewPitch,
                           kPreviewPitch - 3, kPreviewPitch - 3);
        const QSizeF size = QSizeF(m_previews[previewIndex].size()).scaled(place.size(), Qt::KeepAspectRatio);
        painter.drawImage(QRectF(place.center() - QPointF(size.width(), size.height()) / 2, size),
                          m_previews[previewIndex]);
    }
}

}  // namespace gossip::ui
