// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/model/class_results.h"

#include "engine/learning/scores/class_scores.h"
#include "ui/common/display_text.h"
#include "ui/common/model/rotated_header.h"
#include "ui/common/theme/theme.h"

#include <QAbstractTableModel>
#include <QLocale>
#include <QScrollBar>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kClassRowHeight(26);
constexpr Px kMinClassColumnWidth(36);
constexpr Px kRecallColumnWidth(64);
constexpr int kMaxVisibleClasses = 12;

/// Column 0 holds the recall, and column 1 + c the counts of the predicted class c.
class ConfusionModel : public QAbstractTableModel {
public:
    ConfusionModel(const Evaluation& evaluation, const std::vector<std::string>& classNames, QObject* parent)
        : QAbstractTableModel(parent),
          m_counts(evaluation.confusion),
          m_scores(classScores(m_counts, classNames))
    {
        for (const std::string& name : classNames) {
            m_names << classText(name, classNames);
        }
    }

    [[nodiscard]] int rowCount(const QModelIndex& owner) const override
    {
        return owner.isValid() ? 0 : int(m_counts.size());
    }

    [[nodiscard]] int columnCount(const QModelIndex& owner) const override
    {
        return owner.isValid() ? 0 : int(m_counts.size()) + 1;
    }

    [[nodiscard]] QVariant data(const QModelIndex& cell, int role) const override
    {
        if (role == Qt::TextAlignmentRole) {
            return int(Qt::AlignCenter);
        }
        if (cell.column() > 0) {
            return countData(cell.row(), cell.column() - 1, role);
        }
        if (role == Qt::DisplayRole) {
            return percentText(m_scores[std::size_t(cell.row())].recall);
        }
        return {};
    }

    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
            return {};
        }
        if (orientation == Qt::Vertical) {
            return m_names.value(section);
        }
        if (section == 0) {
            return ClassResults::tr("Recall");
        }
        return m_names.value(section - 1);
    }

private:
    [[nodiscard]] QVariant countData(int truth, int predicted, int role) const
    {
        const std::uint64_t count = m_counts[std::size_t(truth)][std::size_t(predicted)];
        const QString countText = QLocale().toString(qulonglong(count));
        const double share = count == 0 ? 0.0 : double(count) / double(m_scores[std::size_t(truth)].samples);
        switch (role) {
        case Qt::DisplayRole:
            return countText;
        case Qt::BackgroundRole:
            return count == 0 ? theme().panel : heatColor(share);
        case Qt::ForegroundRole:
            return count == 0 ? theme().muted : heatTextColor(heatColor(share));
        case Qt::ToolTipRole:
        case Qt::AccessibleTextRole:
            return ClassResults::tr("%1 predicted as %2: %3 (%4 of the class)")
                .arg(m_names.value(truth), m_names.value(predicted), countText, percentText(share));
        default:
            return {};
        }
    }

    std::vector<std::vector<std::uint64_t>> m_counts;  ///< [true class][predicted class]
    std::vector<ClassScore> m_scores;
    QStringList m_names;
};

}  // namespace

ClassResults::ClassResults(const Evaluation& evaluation, const std::vector<std::string>& classNames, QWidget* parent)
    : QTableView(parent)
{
    setAccessibleName(tr("Confusion matrix"));
    setHorizontalHeader(new RotatedHeader(this));
    setModel(new ConfusionModel(evaluation, classNames, this));
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    horizontalHeader()->setMinimumSectionSize(kMinClassColumnWidth.rounded());
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::Fixed);
    horizontalHeader()->resizeSection(0, kRecallColumnWidth.rounded());
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setMinimumSectionSize(kClassRowHeight.rounded());
    verticalHeader()->setDefaultSectionSize(kClassRowHeight.rounded());
    const int rows = std::min(model()->rowCount(), kMaxVisibleClasses);
    setFixedHeight(horizontalHeader()->sizeHint().height() + rows * kClassRowHeight.rounded() +
                   horizontalScrollBar()->sizeHint().height());
}

}  // namespace gossip::ui
