// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QImage>
#include <QListWidget>
#include <QStringList>

#include <vector>

namespace gossip::ui {

/// An image or a table row, with what a model says about it.
struct SampleTile {
    QImage image;             ///< Null for a table row and for a file that could not be read.
    QStringList caption;      ///< At most three short lines.
    QString details;          ///< The tooltip. In a list without images, it follows the caption.
    QString fileName = {};    ///< Shown below the caption of a thumbnail.
    bool isRejected = false;  ///< Makes the sample stand out.
};

/// Shows samples as captioned thumbnails or, if none has an image, as lines of text. It is at most two thumbnails high,
/// and hidden while it is empty.
class SampleGrid : public QListWidget {
    Q_OBJECT
public:
    explicit SampleGrid(QWidget* parent);

    void setTiles(const std::vector<SampleTile>& tiles);
};

}  // namespace gossip::ui
