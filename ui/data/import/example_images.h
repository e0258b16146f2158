// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"
#include "engine/core/spec/import_spec.h"
#include "ui/common/background_job.h"

#include <QImage>
#include <QTimer>
#include <QWidget>

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace gossip::ui {

using ImportPtr = std::shared_ptr<const datasets::ImportResult>;

/// Reads the area \p crop of a sample's file, with \p side pixels on its longer side. The image is null on failure.
/// Threading: blocks, so do not call it on the GUI thread.
QImage readExampleImage(const datasets::ImportResult& import, std::size_t sample, int side, const ImageArea& crop);

/// Reads small copies of the cropped images when they are first shown, and keeps them while the source stays open.
///
/// Threading: lives on the GUI thread and reads the files on a background thread.
class ExampleImages : public QObject {
    Q_OBJECT
public:
    explicit ExampleImages(QObject* parent = nullptr);

    void setImport(ImportPtr import);  ///< Sets another result for the same source, or null to close the source.
    /// Returns the image of a sample, or a null image until loaded() or if the file cannot be read.
    [[nodiscard]] QImage image(std::size_t sample);

Q_SIGNALS:
    void loaded();

private:
    void readWanted();
    void readImages(const datasets::ImportResult& import, const std::vector<std::size_t>& samples,
                    const std::stop_token& stop);

    ImportPtr m_import;
    std::map<std::string, QImage> m_images;  ///< By sample name.
    std::vector<std::size_t> m_wanted;       ///< The samples that have been asked for but are not being read yet.
    QTimer m_timer;                          ///< Collects the requests of one repaint.
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

/// Outlines \p crop, and dims the rest of \p image.
void drawCropFrame(QPainter& painter, const QRect& image, const QRect& crop);

/// A row of images. It shows as many of its samples as fit.
class ExampleStrip : public QWidget {
public:
    /// \param side  The width and height of each image, in pixels.
    /// \param area  Is framed on each image, unless it is the whole.
    ExampleStrip(ExampleImages& images, std::vector<std::size_t> samples, int side, const ImageArea& area = {});

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    ExampleImages& m_images;
    std::vector<std::size_t> m_samples;
    int m_side;
    ImageArea m_area;
};

}  // namespace gossip::ui
