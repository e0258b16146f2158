// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/model_io/model_file.h>

#include <QImage>
#include <QWidget>

namespace gossip::ui {

/// Shows an image as the model sees it, scaled to fit, with an occlusion saliency map that highlights the regions
/// supporting a class.
class SaliencyView : public QWidget {
    Q_OBJECT
public:
    explicit SaliencyView(QWidget* parent);

    /// Sets the image and its saliency map. If \p map has no pixels, only the image is shown.
    void setImage(const QImage& image, const gossip::OcclusionMap& map);
    void clear();
    /// Has the size of the image; null if there is no overlay.
    [[nodiscard]] const QImage& overlay() const { return m_overlay; }
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QImage m_image;
    QImage m_overlay;
};

}  // namespace gossip::ui
