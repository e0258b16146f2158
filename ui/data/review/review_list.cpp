// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/data/review/review_list.h"

#include "engine/core/spec/import_spec.h"
#include "ui/common/model/table_row.h"
#include "ui/common/sample_image.h"
#include "ui/common/theme/theme.h"

#include <QPainter>
#include <QTimer>

namespace gossip::ui {

namespace {

constexpr int kReviewThumbnailSide = 200;  // In pixels.

}  // namespace

void ReviewListModel::setReview(std::shared_ptr<const Review> review, std::shared_ptr<const ReviewImages> images)
{
    setSamples({});
    m_reading.requestStop();
    m_review = std::move(review);
    m_images = std::move(images);
    m_thumbnails.clear();
}

void ReviewListModel::setSamples(std::vector<std::size_t> samples)
{
    beginResetModel();
    m_samples = std::move(samples);
    m_wanted.clear();
    endResetModel();
}

QString ReviewListModel::nameOf(std::size_t sample) const
{
    const PredictedSample& predicted = m_review->sample(sample);
    if (!m_images) {
        // rowText() takes a split, so the name is wrapped in one.
        return rowText({.pixels = {}, .labels = {}, .origins = {{predicted.name}}}, 0);
    }
    // Only an image that was added in the review has a source of its own.
    if (predicted.source.empty()) {
        return QString::fromStdString(predicted.name);
    }
    return QString::fromStdString(m_review->locationOf(sample).path());
}

QString ReviewListModel::markOf(ReviewImages::Original::State state)
{
    if (state == ReviewImages::Original::State::changed) {
        return tr("The file has changed");
    }
    return tr("The file is missing");
}

QString ReviewListModel::captionOf(std::size_t sample) const
{
    const PredictedSample& predicted = m_review->sample(sample);
    const datasets::Correction* correction = m_review->correctionOf(sample);
    const bool isLeftOut = m_review->labelOf(sample) == kNone;
    const QString label =
        isLeftOut ? tr("left out") : QString::fromStdString(m_review->titleOf(m_review->labelOf(sample)));
    if (correction != nullptr && correction->isChange() && !correction->was.empty()) {
        return tr("%1 (was %2)").arg(label, QString::fromStdString(m_review->titleOf(correction->was)));
    }
    QString caption = label;
    if (label.isEmpty()) {
        caption = QString::fromStdString(m_review->titleOf(predicted.answer)) + u'?';
    } else if (!m_images && !predicted.source.empty() && !predicted.answer.empty() &&
               predicted.answer != predicted.label) {
        caption =
            tr("%1, but the model says %2").arg(label, QString::fromStdString(m_review->titleOf(predicted.answer)));
    }
    if (!predicted.site.empty()) {
        caption += QStringLiteral(" · ") + QString::fromStdString(predicted.site);
    }
    return caption;
}

/// Returns a blank icon, and asks for the thumbnail, if that has not been read yet.
QIcon ReviewListModel::thumbnailOf(std::size_t sample) const
{
    if (const QIcon* thumbnail = m_thumbnails.object(sample)) {
        return *thumbnail;
    }
    std::erase(m_wanted, sample);
    m_wanted.push_back(sample);
    // The timer lets all requests of one repaint arrive first. The cast is needed because Qt makes data() const.
    QTimer::singleShot(0, this, [this] { const_cast<ReviewListModel*>(this)->readWanted(); });
    QPixmap blank(kReviewThumbnailSide, kReviewThumbnailSide);
    blank.fill(theme().background);
    return QIcon(blank);
}

QVariant ReviewListModel::data(const QModelIndex& index, int role) const
{
    const std::size_t sample = m_samples[std::size_t(index.row())];
    const datasets::Correction* correction = m_review->correctionOf(sample);
    const bool isChanged = correction != nullptr && correction->isChange();
    switch (role) {
    case Qt::DecorationRole:
        if (m_images) {
            return thumbnailOf(sample);
        }
        return {};
    case Qt::DisplayRole:
        if (m_images) {
            return captionOf(sample);
        }
        return QString(nameOf(sample) + QStringLiteral(" · ") + captionOf(sample));
    case Qt::FontRole:
        return uiFont(13, isChanged);
    case Qt::ForegroundRole:
        return isChanged ? theme().primary : theme().muted;
    default:
        return {};
    }
}

/// Only the latest requests are read, because the user has scrolled past the others. A view asks again for what it
/// still shows.
void ReviewListModel::readWanted()
{
    constexpr std::ptrdiff_t kBatch = 24;
    std::erase_if(m_wanted, [this](std::size_t sample) { return m_thumbnails.contains(sample); });
    if (m_reading.isBusy() || m_wanted.empty()) {
        return;
    }
    const std::vector batch(m_wanted.end() - std::min(kBatch, std::ssize(m_wanted)), m_wanted.end());
    m_wanted.clear();
    m_reading.startCancelable([this, batch, images = m_images](const std::stop_token& stop) {
        images->read(batch, kReviewThumbnailSide, [&](std::size_t sample, const ReviewImages::Original& original) {
            m_reading.post([this, stop, sample, original] {
                if (!stop.stop_requested()) {
                    storeThumbnail(sample, original);
                }
            });
            return !stop.stop_requested();
        });
        // Requests that came during this batch found the job busy. One more repaint makes the view repeat them.
        return [this] { Q_EMIT thumbnailRead(); };
    });
}

void ReviewListModel::storeThumbnail(std::size_t sample, const ReviewImages::Original& original)
{
    QPixmap tile(kReviewThumbnailSide, kReviewThumbnailSide);
    tile.fill(theme().background);
    QPainter painter(&tile);
    if (original.state == ReviewImages::Original::State::present) {
        const QImage image = sampleImage({original.pixels, {}}, original.shape, 0)
                                 .scaled(tile.size(), Qt::KeepAspectRatio, Qt::SmoothTransformation);
        painter.drawImage((tile.width() - image.width()) / 2, (tile.height() - image.height()) / 2, image);
    } else {
        painter.setPen(theme().muted);
        painter.setFont(unscaledFont(22));
        painter.drawText(tile.rect(), Qt::AlignCenter | Qt::TextWordWrap, markOf(original.state));
    }
    painter.end();
    auto* icon = new QIcon(tile);
    icon->addPixmap(tile, QIcon::Selected);  // Otherwise the selection would tint it.
    m_thumbnails.insert(sample, icon);
    Q_EMIT thumbnailRead();
}

ReviewList::ReviewList(ReviewListModel* samples)
{
    setModel(samples);
    setAccessibleName(tr("Samples"));
    setUniformItemSizes(true);
    setSelectionMode(ExtendedSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    connect(samples, &ReviewListModel::thumbnailRead, viewport(), qOverload<>(&QWidget::update));
}

void ReviewList::setShowsImages(bool shows)
{
    setViewMode(shows ? IconMode : ListMode);
    setMovement(Static);
    setResizeMode(Adjust);
    fitTiles();
}

void ReviewList::resizeEvent(QResizeEvent* event)
{
    QListView::resizeEvent(event);
    fitTiles();
}

void ReviewList::fitTiles()
{
    constexpr Px kMinTileWidth(120);
    constexpr Px kTileCaptionHeight(26);
    const int available = viewport()->width() - 2;
    const int columns = std::max(1, available / kMinTileWidth.rounded());
    const int side = std::min(available / columns, kReviewThumbnailSide);
    setIconSize(QSize(side, side) - QSize(12, 12));
    setGridSize(viewMode() == IconMode ? QSize(side, side + kTileCaptionHeight.rounded()) : QSize());
}

}  // namespace gossip::ui
