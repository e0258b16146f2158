// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/inference/predictor.h"

#include <QAbstractTableModel>

#include <memory>
#include <vector>

namespace gossip::ui {

/// A table model of a trained model's predictions for the user's files, with one row per sample in the order in which
/// they were found.
///
/// Threading: GUI thread only.
class PredictionTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Verdict, Class, Confidence, File, Note, ColumnCount };
    static constexpr int kSortRole = Qt::UserRole;  ///< Sorts the confidence numerically rather than as text.

    using QAbstractTableModel::QAbstractTableModel;

    /// Discards all rows. The following predictions come from \p predictor.
    void begin(std::shared_ptr<const datasets::Predictor> predictor);
    void append(const std::vector<datasets::SamplePrediction>& results);
    void retranslate();

    [[nodiscard]] const std::vector<datasets::SamplePrediction>& predictions() const { return m_predictions; }
    [[nodiscard]] std::size_t unreadableCount() const { return m_unreadable; }
    [[nodiscard]] std::size_t warningCount() const { return m_warnings; }
    [[nodiscard]] std::size_t notedFileCount() const { return m_notedFiles; }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

private:
    [[nodiscard]] QString text(const datasets::SamplePrediction& sample, int column) const;

    std::shared_ptr<const datasets::Predictor> m_predictor;
    std::vector<datasets::SamplePrediction> m_predictions;
    std::size_t m_unreadable = 0;
    std::size_t m_warnings = 0;
    std::size_t m_notedFiles = 0;
};

}  // namespace gossip::ui
