// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/review/review_files.h"
#include "ui/common/background_job.h"

#include <QCache>
#include <QIcon>
#include <QListView>

namespace gossip::ui {

/// Some samples of a review, as thumbnails or, for a table, as lines. Only the thumbnails that a view asks for are
/// read, in the background.
/// Threading: GUI thread only.
class ReviewListModel : public QAbstractListModel {
    Q_OBJECT
public:
    using QAbstractListModel::QAbstractListModel;

    /// Empties the list, and forgets the thumbnails.
    /// \param images  Null for a table.
    void setReview(std::shared_ptr<const Review> review, std::shared_ptr<const ReviewImages> images);
    void setSamples(std::vector<std::size_t> samples);  ///< Indices into Review::predictions().
    [[nodiscard]] const std::vector<std::size_t>& samples() const { return m_samples; }

    [[nodiscard]] int rowCount(const QModelIndex& = {}) const override { return int(m_samples.size()); }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;

    /// Returns the path of an image or the name of a row.
    [[nodiscard]] QString nameOf(std::size_t sample) const;
    /// Returns the text that is shown in place of an image that is missing or has changed.
    [[nodiscard]] static QString markOf(ReviewImages::Original::State state);

Q_SIGNALS:
    void thumbnailRead();

private:
    [[nodiscard]] QString captionOf(std::size_t sample) const;
    [[nodiscard]] QIcon thumbnailOf(std::size_t sample) const;
    void readWanted();
    void storeThumbnail(std::size_t sample, const ReviewImages::Original& original);

    std::shared_ptr<const Review> m_review;
    std::shared_ptr<const ReviewImages> m_images;
    std::vector<std::size_t> m_samples;
    QCache<std::size_t, QIcon> m_thumbnails{500};
    mutable std::vector<std::size_t> m_wanted;  ///< The latest request comes last.
    BackgroundJob m_reading;
};

/// Shows a ReviewListModel. Thumbnails fill its width.
class ReviewList : public QListView {
    Q_OBJECT
public:
    explicit ReviewList(ReviewListModel* samples);
    void setShowsImages(bool shows);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyboardSearch(const QString&) override {}  ///< Single keys are commands here.

private:
    void fitTiles();
};

}  // namespace gossip::ui
