// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <QAbstractTableModel>

#include <string>
#include <vector>

namespace gossip::ui {

/// A table model of the per-class scores (one-vs-rest). It leaves out miss and false alarm rates, because in
/// inspection those terms refer only to the decision between good and defective.
///
/// Threading: GUI thread only.
class ClassScoreModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Name, Samples, Precision, Recall, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    /// Sets the scores. The rows are updated in place if the classes are unchanged; otherwise the model is reset.
    void setScores(const std::vector<gossip::ClassScore>& scores);
    void retranslate();

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

private:
    std::vector<gossip::ClassScore> m_scores;
    std::vector<std::string> m_classNames;  ///< The names in m_scores.
};

}  // namespace gossip::ui
