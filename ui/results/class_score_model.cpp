// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/class_score_model.h"

#include "ui/common/engine_text.h"
#include "ui/common/format.h"

#include <QLocale>

#include <algorithm>
#include <utility>

namespace gossip::ui {

void ClassScoreModel::setScores(const std::vector<gossip::ClassScore>& scores)
{
    std::vector<std::string> names(scores.size());
    std::ranges::transform(scores, names.begin(), &gossip::ClassScore::name);
    if (names != m_classNames) {
        beginResetModel();
        m_classNames = std::move(names);
        m_scores = scores;
        endResetModel();
        return;
    }
    m_scores = scores;
    if (!m_scores.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(int(m_scores.size()) - 1, ColumnCount - 1));
    }
}

void ClassScoreModel::retranslate()
{
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
    setScores(std::vector<gossip::ClassScore>(m_scores));
}

int ClassScoreModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(m_scores.size());
}

int ClassScoreModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ClassScoreModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || std::size_t(index.row()) >= m_scores.size()) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int((index.column() == Name ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    const gossip::ClassScore& score = m_scores[std::size_t(index.row())];
    switch (index.column()) {
    case Name:
        return classText(score.name, m_classNames);
    case Samples:
        return QLocale().toString(qulonglong(score.samples));
    case Precision:
        return percentText(score.precision);
    case Recall:
        return percentText(score.recall);
    default:
        return {};
    }
}

QVariant ClassScoreModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return int((section == Name ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    }
    if (role == Qt::DisplayRole) {
        const QString titles[ColumnCount] = {tr("Class"), tr("Samples"), tr("Precision"), tr("Recall")};
        return titles[section];
    }
    if (role == Qt::ToolTipRole) {
        const QString helps[ColumnCount] = {tr("True class"), tr("Number of test samples in this class"),
                                            tr("Fraction of the predictions of this class that are correct"),
                                            tr("Fraction of this class that was detected")};
        return helps[section];
    }
    return {};
}

}  // namespace gossip::ui
