// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QImage>
#include <QRect>
#include <QString>
#include <QWidget>

namespace gossip::ui {

/// Shows an image under a caption, with a framed detail that is magnified beside it. Enlarged pixels are not smoothed,
/// so that the resolution can be seen.
class ShrinkPreview : public QWidget {
    Q_OBJECT
public:
    /// \param detail  A square within \p image, in its pixels.
    ShrinkPreview(QString caption, QImage image, const QRect& detail, QWidget* parent);

    [[nodiscard]] const QImage& image() const { return m_image; }
    [[nodiscard]] QRect detail() const { return m_detail; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_caption;
    QImage m_image;
    QRect m_detail;
};

}  // namespace gossip::ui
