// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/runs/run_list.h"

#include "ui/common/confirmation.h"
#include "ui/common/display_text.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/runs/run_check_delegate.h"
#include "ui/lab/runs/run_table.h"
#include "ui/lab/session/lab_session.h"

#include <QAction>
#include <QHeaderView>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QSortFilterProxyModel>

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kRunRowHeight(23);
constexpr Px kRunColumnGap(14);

}  // namespace

RunList::RunList(LabSession& lab, QWidget* parent)
    : QTableView(parent),
      m_lab(lab),
      m_table(new RunTable(lab, this)),
      m_sorted(new QSortFilterProxyModel(this))
{
    m_sorted->setSourceModel(m_table);
    m_sorted->setSortRole(RunTable::kSortRole);
    m_sorted->setDynamicSortFilter(false);  // A row must not move away from under the pointer.
    setModel(m_sorted);
    setItemDelegateForColumn(0, new RunCheckDelegate(this));
    setAccessibleName(tr("Runs"));
    setShowGrid(false);
    setWordWrap(false);
    setTabKeyNavigation(false);
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(0);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setDefaultSectionSize(0);
    horizontalHeader()->setResizeContentsPrecision(0);  // Only the rows in view count, however long the list is.
    horizontalHeader()->setSortIndicator(0, Qt::DescendingOrder);
    setSortingEnabled(true);
    addActions();
    connect(horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_sortTitle = m_table->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
    });
    connect(itemDelegateForColumn(0), &QAbstractItemDelegate::closeEditor, this, &RunList::refresh,
            Qt::QueuedConnection);
    connect(m_sorted, &QAbstractItemModel::modelReset, this, [this] {
        restoreSort();
        horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
        for (int column = 1; column < m_table->columnCount(); ++column) {
            setColumnWidth(column, 1);  // Its width was that of another column, and fitColumns() may not shrink it.
        }
    });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        const std::vector<LabRunPtr> highlighted = highlightedRuns();
        const bool keepsSelectedRun = std::ranges::count(highlighted, m_lab.history().selected()) > 0;
        if (!m_isRefreshing && !highlighted.empty() && !keepsSelectedRun) {
            m_lab.history().select(highlighted.front());
        }
        refreshRemoveAction();
    });
}

void RunList::addActions()
{
    const auto add = [this](const QString& text, const QKeySequence& key, auto slot) {
        QAction* action = addAction(text, key);
        action->setShortcutContext(Qt::WidgetShortcut);
        // The connection is queued because a dialog must not open before the menu has closed.
        connect(action, &QAction::triggered, this, slot, Qt::QueuedConnection);
        return action;
    };
    add(tr("Restore the settings"), Qt::Key_Return, &RunList::restoreSettings);
    add(tr("Draw only these"), {}, &RunList::drawOnlyHighlighted);
    add(tr("Rename"), Qt::Key_F2, &RunList::renameRun);
    m_remove = add(tr("Remove…"), QKeySequence::Delete, &RunList::askToRemove);
    setContextMenuPolicy(Qt::ActionsContextMenu);
}

LabRunPtr RunList::runAt(const QModelIndex& index) const
{
    return m_table->runInRow(m_sorted->mapToSource(index).row());
}

std::vector<LabRunPtr> RunList::highlightedRuns() const
{
    std::vector<LabRunPtr> runs;
    for (const QModelIndex& row : selectionModel()->selectedRows()) {
        runs.push_back(runAt(row));
    }
    return runs;
}

std::vector<LabRunPtr> RunList::removableRuns() const
{
    std::vector<LabRunPtr> runs = highlightedRuns();
    std::erase_if(runs, [](const LabRunPtr& run) { return !run->summary; });
    return runs;
}

void RunList::refresh()
{
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    m_table->refresh();
    // A new run was sorted when it had no results yet.
    const std::size_t endedCount = m_lab.history().endedRuns().size();
    if (std::exchange(m_endedCount, endedCount) != endedCount) {
        m_sorted->sort(m_sorted->sortColumn(), m_sorted->sortOrder());
    }
    verticalHeader()->setDefaultSectionSize(kRunRowHeight.rounded());
    setMinimumHeight(horizontalHeader()->sizeHint().height() + 2 * kRunRowHeight.rounded());
    fitColumns();
    followSelection();
    refreshRemoveAction();
    viewport()->update();
}

void RunList::refreshRemoveAction()
{
    const std::vector<LabRunPtr> runs = removableRuns();
    const std::uint64_t bytes = m_lab.history().diskBytes(runs);
    m_remove->setEnabled(!runs.empty());
    m_remove->setText(bytes > 0 ? tr("Remove… (%1 on disk)").arg(byteCountText(bytes)) : tr("Remove…"));
}

/// The results get the room that they need, and the names the rest. A column of results never shrinks during a run or a
/// renaming, so that the table stands still.
void RunList::fitColumns()
{
    QHeaderView& header = *horizontalHeader();
    // The sort indicator stands above its title, but the header would leave room for one beside every title.
    header.setSortIndicatorShown(false);
    for (int column = 1; column < header.count(); ++column) {
        const int needed =
            std::max(header.sectionSizeHint(column), sizeHintForColumn(column)) + kRunColumnGap.rounded();
        const bool mayShrink = !m_lab.control().isInProgress() && state() != EditingState;
        header.resizeSection(column, mayShrink ? needed : std::max(needed, header.sectionSize(column)));
    }
    header.setSortIndicatorShown(true);
}

void RunList::followSelection()
{
    const LabRunPtr& selected = m_lab.history().selected();
    if (!selected) {
        clearSelection();
    } else if (std::ranges::count(highlightedRuns(), selected) == 0) {
        const QModelIndex row = m_sorted->mapFromSource(m_table->index(m_table->rowOf(selected), 0));
        selectionModel()->setCurrentIndex(row, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
}

void RunList::restoreSort()
{
    for (int column = 0; column < m_table->columnCount(); ++column) {
        if (m_table->headerData(column, Qt::Horizontal, Qt::DisplayRole) == m_sortTitle) {
            return sortByColumn(column, horizontalHeader()->sortIndicatorOrder());
        }
    }
    sortByColumn(0, Qt::DescendingOrder);
}

void RunList::restoreSettings()
{
    const LabRunPtr run = m_lab.history().selected();
    if (!run) {
        return;
    }
    if (const QString problem = m_lab.restoreSettingsOf(run); !problem.isEmpty()) {
        Q_EMIT failed(problem);
    }
}

void RunList::renameRun()
{
    edit(currentIndex().siblingAtColumn(0));
}

void RunList::toggleChecks()
{
    const std::vector<LabRunPtr> runs = highlightedRuns();
    const bool areAllChecked = std::ranges::all_of(runs, &LabRun::isChecked);
    m_lab.history().setChecked(runs, !areAllChecked);
}

void RunList::drawOnlyHighlighted()
{
    const std::vector<LabRunPtr> runs = highlightedRuns();
    if (!runs.empty()) {
        m_lab.history().setChecked(m_lab.checkedRuns(), false);
        m_lab.history().setChecked(runs, true);
    }
}

void RunList::askToRemove()
{
    const std::vector<LabRunPtr> runs = removableRuns();
    if (runs.empty()) {
        return;
    }
    QString question = tr("Remove run #%1?").arg(runs.front()->number);
    if (runs.size() > 1) {
        question = tr("Remove these %1 runs?").arg(runs.size());
    }
    if (const std::uint64_t bytes = m_lab.history().diskBytes(runs); bytes > 0) {
        question += u' ' + tr("This deletes all files of the run folders for good (%1).").arg(byteCountText(bytes));
    }
    if (confirmAction(this, question, tr("Remove"), tr("Cancel"))) {
        m_lab.history().remove(runs);
    }
}

void RunList::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Space) {  // Qt would toggle a check box only from within its column.
        toggleChecks();
    } else {
        QTableView::keyPressEvent(event);
    }
}

bool RunList::isOnCheckBox(const QPoint& position) const
{
    const QModelIndex cell = indexAt(position);
    return cell.column() == 0 && RunCheckDelegate::isOnCheckBox(visualRect(cell), position);
}

/// A click on a check box leaves the selection alone.
void RunList::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !isOnCheckBox(event->pos())) {
        return QTableView::mousePressEvent(event);
    }
    const LabRunPtr run = runAt(indexAt(event->pos()));
    m_lab.history().setChecked({run}, !run->isChecked);
}

void RunList::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (indexAt(event->pos()).isValid() && !isOnCheckBox(event->pos())) {
        restoreSettings();
    } else {
        mousePressEvent(event);
    }
}

}  // namespace gossip::ui
