// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/spec/training_spec.h>

#include <QImage>
#include <QWidget>

#include <cstddef>
#include <vector>

namespace gossip::ui {

/// Shows twelve augmented versions of one training image. It is hidden while augmentation is off.
class AugmentationPreview : public QWidget {
    Q_OBJECT
public:
    static constexpr int kPreviewCount = 12;

    explicit AugmentationPreview(QWidget* parent = nullptr);
    /// \param image  Index of the training image, taken modulo their number.
    void setAugmentation(const gossip::AugmentSpec& augment, const gossip::DatasetPtr& dataset, std::size_t image);
    [[nodiscard]] const std::vector<QImage>& previews() const { return m_previews; }
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    std::vector<QImage> m_previews;
};

}  // namespace gossip::ui
