// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/import/example_images.h"

#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr int kExampleReadSide = 160;  // In pixels; enough for screens with twice the usual density.
constexpr int kExampleGap = 4;
constexpr double kExampleRadius = 4.0;

const ImageArea& cropOf(const datasets::ImportResult& import)
{
    return import.report.proposal.dataset.import->crop;
}

}  // namespace

QImage readExampleImage(const datasets::ImportResult& import, std::size_t sample, int side, const ImageArea& crop)
{
    std::vector<datasets::ExampleImage> read = datasets::readExamples(import, {&sample, 1}, side, crop);
    if (read.empty()) {
        return {};
    }
    LabeledSamples one;
    one.pixels = std::move(read.front().pixels);
    return sampleImage(one, read.front().shape, 0);
}

ExampleImages::ExampleImages(QObject* parent) : QObject(parent)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ExampleImages::readWanted);
}

void ExampleImages::setImport(ImportPtr import)
{
    const bool areImagesStale = m_import && (!import || cropOf(*import) != cropOf(*m_import));
    if (areImagesStale) {
        m_job.requestStop();
        m_images.clear();
    }
    m_import = std::move(import);
    m_wanted.clear();  // The indices belong to the earlier result.
}

QImage ExampleImages::image(std::size_t sample)
{
    if (!m_import || sample >= m_import->report.samples.size()) {
        return {};
    }
    const auto known = m_images.find(m_import->report.samples[sample].name);
    if (known != m_images.end()) {
        return known->second;
    }
    if (std::ranges::find(m_wanted, sample) == m_wanted.end()) {
        m_wanted.push_back(sample);
        m_timer.start(0);
    }
    return {};
}

void ExampleImages::readWanted()
{
    if (m_job.isBusy() || m_wanted.empty()) {
        return;
    }
    std::erase_if(m_wanted,
                  [this](std::size_t sample) { return m_images.contains(m_import->report.samples[sample].name); });
    const std::vector<std::size_t> samples = std::exchange(m_wanted, {});
    m_job.startCancelable([this, import = m_import, samples](const std::stop_token& stop) -> BackgroundJob::Completion {
        readImages(*import, samples, stop);
        return [this] { readWanted(); };  // More images may have been asked for meanwhile.
    });
}

/// Runs on the background thread, and hands each image to the GUI thread as soon as it is read.
void ExampleImages::readImages(const datasets::ImportResult& import, const std::vector<std::size_t>& samples,
                               const std::stop_token& stop)
{
    for (const std::size_t sample : samples) {
        if (stop.stop_requested()) {
            return;
        }
        const std::string& name = import.report.samples[sample].name;
        const QImage example = readExampleImage(import, sample, kExampleReadSide, cropOf(import));
        m_job.post([this, stop, name, example] {
            if (!stop.stop_requested()) {
                m_images[name] = example;
                Q_EMIT loaded();
            }
        });
    }
}

void drawCropFrame(QPainter& painter, const QRect& image, const QRect& crop)
{
    for (const QRect& unused : QRegion(image).subtracted(crop)) {
        painter.fillRect(unused, QColor(0, 0, 0, 150));
    }
    // Two colors keep the outline visible on any image.
    for (const QPen& pen : {QPen(Qt::white, 4), QPen(theme().primary, 2)}) {
        painter.setPen(pen);
        painter.drawRect(crop);
    }
}

ExampleStrip::ExampleStrip(ExampleImages& images, std::vector<std::size_t> samples, int side, const ImageArea& area)
    : m_images(images),
      m_samples(std::move(samples)),
      m_side(side),
      m_area(area)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(&images, &ExampleImages::loaded, this, [this] { update(); });
}

QSize ExampleStrip::sizeHint() const
{
    return {int(m_samples.size()) * (m_side + kExampleGap), m_side};
}

void ExampleStrip::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    QRect tile(0, (height() - m_side) / 2, m_side, m_side);
    for (const std::size_t sample : m_samples) {
        if (tile.right() >= width()) {
            break;
        }
        QPainterPath outline;
        outline.addRoundedRect(tile, kExampleRadius, kExampleRadius);
        painter.setClipPath(outline);
        painter.fillRect(tile, theme().grid);
        if (const QImage image = m_images.image(sample); !image.isNull()) {
            // The whole image is shown, because a defect may lie at its edge.
            QRect target({}, image.size().scaled(tile.size(), Qt::KeepAspectRatio));
            target.moveCenter(tile.center());
            painter.drawImage(target, image);
            if (!m_area.isWhole()) {
                const auto pointAt = [&target](double x, double y) {
                    return target.topLeft() + QPointF(x * target.width(), y * target.height());
                };
                drawCropFrame(painter, target,
                              QRectF(pointAt(m_area.left, m_area.top), pointAt(m_area.right, m_area.bottom)).toRect());
            }
        }
        tile.translate(m_side + kExampleGap, 0);
    }
}

}  // namespace gossip::ui
