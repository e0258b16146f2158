// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/review/review_files.h"
#include "ui/common/background_job.h"

#include <QGraphicsView>

namespace gossip::ui {

/// Shows one image of a review in its original shape and colors, with its heat map. The wheel zooms, and dragging
/// moves the image.
/// Threading: GUI thread only. The image is read in the background.
class LargeView : public QGraphicsView {
    Q_OBJECT
public:
    LargeView();

    void showSample(const Review& review, const std::shared_ptr<const ReviewImages>& images, std::size_t sample);
    void showImage(const QImage& image);  ///< Shows it as it is, without a heat map.
    void showText(const QString& text);   ///< In place of an image.
    void setShowsHeatMap(bool shows);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void showHeatMap(const std::vector<float>& heat, const Preprocessing& preprocessing);
    void setZoom(double zoom);

    QGraphicsPixmapItem* m_image;
    QGraphicsPixmapItem* m_heatMap;
    double m_zoom = 1.0;  ///< At 1, the image just fits.
    BackgroundJob m_reading;
};

}  // namespace gossip::ui
