// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/data/import/import_session.h"

#include <QAbstractItemModel>
#include <QImage>

#include <cstddef>
#include <vector>

namespace gossip::ui {

/// The number of images (or rows) of a class and how they are split.
struct ClassTally {
    std::size_t files = 0;  ///< All samples of the class, whether used or not.
    std::size_t training = 0;
    std::size_t heldOut = 0;         ///< Validation and test samples.
    std::vector<std::size_t> sites;  ///< Used samples per site, indexed like ImportReport::groupNames.

    [[nodiscard]] std::size_t used() const { return training + heldOut; }
    void add(const ClassTally& other);
};

/// Tree model of the classes of a user dataset. Active classes come first, checked and with their merged classes as
/// children, followed by the excluded classes, unchecked. Dropping rows on a class merges them into it.
/// The model never applies an edit itself: it emits a request and shows the change when setImport() is called.
class ImportClassModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column { Name, Images, Thumbnails, FirstSite };
    static constexpr int kThumbnailCount = 8;  ///< Example images per class.

    using QAbstractItemModel::QAbstractItemModel;

    /// \param found  The latest import result. Its counts are shown until a new result arrives.
    void setImport(const ImportSession::ImportPtr& found, const gossip::ImportSpec& import);

    [[nodiscard]] ClassTally tally(const QModelIndex& index) const;
    /// Number of samples in the largest class.
    [[nodiscard]] std::size_t maxClassSize() const { return m_maxClassSize; }
    /// Returns example images of a row's class. There are none for tables or for classes that were never active.
    [[nodiscard]] std::vector<QImage> thumbnails(const QModelIndex& index) const;
    [[nodiscard]] bool hasImages() const;
    /// Returns true if classes can be merged and excluded, which is not possible for standard datasets.
    [[nodiscard]] bool isEditable() const;
    /// Returns the source classes that a row represents.
    [[nodiscard]] std::vector<std::string> membersOf(const QModelIndex& index) const;
    [[nodiscard]] bool isActive(const QModelIndex& index) const;

    [[nodiscard]] QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    [[nodiscard]] QModelIndex parent(const QModelIndex& child) const override;
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override;
    [[nodiscard]] QStringList mimeTypes() const override;
    [[nodiscard]] QMimeData* mimeData(const QModelIndexList& indexes) const override;
    bool dropMimeData(const QMimeData* data, Qt::DropAction action, int row, int column,
                      const QModelIndex& parent) override;

Q_SIGNALS:
    void renameRequested(const std::string& name, const std::string& next);
    void useRequested(const std::vector<std::string>& members, bool use);
    void mergeRequested(const std::vector<std::string>& members, const std::string& into);

private:
    struct Row {
        std::string name;
        std::vector<std::size_t> members;  ///< Indices into ImportReport::foundClasses.
        bool active = true;
    };
    void countSamples();
    [[nodiscard]] const Row* rowOf(const QModelIndex& index) const;
    [[nodiscard]] std::vector<std::size_t> classIndicesOf(const QModelIndex& index) const;
    [[nodiscard]] QString rowDescription(const QModelIndex& index) const;

    ImportSession::ImportPtr m_result;
    std::vector<Row> m_rows;
    std::vector<ClassTally> m_tallies;                ///< One entry per source class.
    std::vector<std::vector<std::size_t>> m_samples;  ///< For each source class, the samples shown as thumbnails.
    /// Thumbnails are created on first use. An excluded class keeps those that it had.
    mutable std::map<std::string, std::vector<QImage>> m_thumbnails;
    std::size_t m_maxClassSize = 0;
};

}  // namespace gossip::ui
