// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractTableModel>
#include <QStringList>

#include <cstdint>
#include <string>
#include <vector>

namespace gossip::ui {

/// Returns the total number of images counted in a confusion matrix.
std::uint64_t totalImageCount(const std::vector<std::vector<std::uint64_t>>& confusion);

/// Table model of a confusion matrix. Rows are true classes and columns are predicted classes. A cell's background
/// color shows its fraction of the row.
///
/// Threading: GUI thread only.
class ConfusionModel : public QAbstractTableModel {
    Q_OBJECT
public:
    using Matrix = std::vector<std::vector<std::uint64_t>>;  ///< [true class][predicted class]

    using QAbstractTableModel::QAbstractTableModel;

    /// Updates the cells in place if the classes are unchanged, and resets the model otherwise.
    void setConfusion(const Matrix& confusion, const std::vector<std::string>& classNames);
    void retranslate();

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

private:
    [[nodiscard]] double shareOfRow(int row, int column) const;
    [[nodiscard]] QString className(int number) const;
    Matrix m_matrix;
    std::vector<std::string> m_classNames;
};

}  // namespace gossip::ui
