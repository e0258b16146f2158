// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/run_list.h"

#include "engine/run/metrics/primary_metric.h"
#include "ui/common/display_text.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QHeaderView>

namespace gossip::ui {

namespace {

constexpr Px kRunRowHeight(21);
constexpr int kDifferenceColumn = 1;

}  // namespace

RunList::RunList(LabSession& lab, QWidget* parent) : QTableWidget(0, 5, parent), m_lab(lab)
{
    setAccessibleName(tr("Runs"));
    setShowGrid(false);
    setWordWrap(false);
    setTabKeyNavigation(false);
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(0);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    horizontalHeader()->setSectionResizeMode(kDifferenceColumn, QHeaderView::Stretch);
    connect(this, &QTableWidget::itemSelectionChanged, this, [this] {
        if (const QModelIndexList rows = selectionModel()->selectedRows(); !rows.isEmpty()) {
            m_lab.select(m_lab.runs().rbegin()[rows.front().row()]);
        }
    });
}

void RunList::refresh()
{
    const QSignalBlocker blocker(this);
    const Scenario& shown = m_lab.shownScenario();
    const bool isTraining = shown.workload == Workload::training;
    setHorizontalHeaderLabels({tr("Run"), tr("What differs"),
                               isTraining ? metricTitleText(shown.evaluation.metric) : tr("Divergence"),
                               tr("Data sent"), tr("Messages delivered")});
    verticalHeader()->setDefaultSectionSize(kRunRowHeight.rounded());
    setFixedHeight(horizontalHeader()->sizeHint().height() + int(LabSession::kMaxRuns) * kRunRowHeight.rounded());
    setRowCount(int(m_lab.runs().size()));
    if (!m_lab.selected()) {
        clearSelection();
    }
    for (int row = 0; row < rowCount(); ++row) {
        const LabRunPtr run = m_lab.runs().rbegin()[row];
        const LabMoment& now = run->latest();
        const MetricsRow last = now.measured ? now.measured->metrics : MetricsRow();
        const QStringList cells = {
            tr("#%1").arg(run->number), RunTexts::differences(*run, m_lab.experiment()),
            isTraining ? percentText(now.scored ? scoreOf(now.scored->metrics, shown.evaluation.metric) : std::nullopt)
                       : numberText(last.consensusDistance),
            byteCountText(last.bytesSent),
            tr("%1 of %2").arg(fixedText(double(last.messagesDelivered), 0), fixedText(double(last.messagesSent), 0))};
        for (int column = 0; column < cells.size(); ++column) {
            if (item(row, column) == nullptr) {
                setItem(row, column, new QTableWidgetItem);
            }
            item(row, column)->setText(cells[column]);
        }
        item(row, kDifferenceColumn)->setToolTip(cells[kDifferenceColumn]);
        if (run == m_lab.selected() && !item(row, 0)->isSelected()) {
            selectRow(row);
        }
    }
}

}  // namespace gossip::ui
