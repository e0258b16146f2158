// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/confusion_model.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QLocale>

#include <algorithm>
#include <numeric>

namespace gossip::ui {

std::uint64_t totalImageCount(const std::vector<std::vector<std::uint64_t>>& confusion)
{
    std::uint64_t images = 0;
    for (const std::vector<std::uint64_t>& row : confusion) {
        images = std::accumulate(row.begin(), row.end(), images);
    }
    return images;
}

void ConfusionModel::setConfusion(const Matrix& confusion, const std::vector<std::string>& classNames)
{
    if (confusion.size() == m_matrix.size() && classNames == m_classNames) {
        m_matrix = confusion;
        if (!m_matrix.empty()) {
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
        }
        return;
    }
    beginResetModel();
    m_matrix = confusion;
    m_classNames = classNames;
    endResetModel();
}

void ConfusionModel::retranslate()
{
    if (m_matrix.empty()) {
        return;
    }
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    Q_EMIT headerDataChanged(Qt::Vertical, 0, rowCount() - 1);
    Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

int ConfusionModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_matrix.size());
}

int ConfusionModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_matrix.size());
}

double ConfusionModel::shareOfRow(int row, int column) const
{
    const auto& counts = m_matrix[std::size_t(row)];
    const auto sum = std::accumulate(counts.begin(), counts.end(), std::uint64_t(0));
    return sum == 0 ? 0.0 : double(counts[std::size_t(column)]) / double(sum);
}

QString ConfusionModel::className(int number) const
{
    return std::size_t(number) < m_classNames.size() ? classText(m_classNames[std::size_t(number)], m_classNames)
                                                     : QString::number(number);
}

QVariant ConfusionModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount() || index.column() >= columnCount()) {
        return {};
    }
    const std::uint64_t count = m_matrix[std::size_t(index.row())][std::size_t(index.column())];
    switch (role) {
    case Qt::DisplayRole:
        return QLocale().toString(qulonglong(count));
    case Qt::TextAlignmentRole:
        return int(Qt::AlignCenter);
    case Qt::BackgroundRole:
        return heatColor(shareOfRow(index.row(), index.column()));
    case Qt::ForegroundRole:
        return heatTextColor(heatColor(shareOfRow(index.row(), index.column())));
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole:
        return tr("%1 predicted as %2: %3 (%4 of the class)")
            .arg(className(index.row()), className(index.column()), QLocale().toString(qulonglong(count)),
                 percentText(shareOfRow(index.row(), index.column())));
    default:
        return {};
    }
}

QVariant ConfusionModel::headerData(int section, Qt::Orientation, int role) const
{
    if (section < 0 || section >= rowCount()) {
        return {};
    }
    if (role == Qt::DisplayRole || role == Qt::ToolTipRole) {
        return className(section);
    }
    return {};
}

}  // namespace gossip::ui
