// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/run_list.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QHeaderView>

namespace gossip::ui {

namespace {

constexpr Px kRunRowHeight(21);

QString qualityTitle(const Scenario& scenario)
{
    switch (qualityOf(scenario.workload)) {
    case Quality::score:
        return metricTitleText(scenario.evaluation.metric);
    case Quality::averagingError:
        return RunList::tr("Distance from the true mean");
    case Quality::consensusDistance:
        break;
    }
    return RunList::tr("Divergence");
}

/// Returns the time and the traffic that \p run needed for the target or, if there is none, that it has used so far.
QStringList costCells(const LabRun& run, bool hasTarget)
{
    if (!hasTarget) {
        const MetricsRow last = run.latest().measured ? run.latest().measured->metrics : MetricsRow();
        return {secondsText(last.timeS, run.scenario.recordingEveryS), byteCountText(last.bytesSent)};
    }
    if (run.targetOutcome() != TargetOutcome::reached) {
        const QString instead = engineText(targetOutcomeText(run.targetOutcome()));
        return {instead, instead};
    }
    const Transfer needed = *run.toTarget();
    return {RunTexts::evaluationTime(run, needed.seconds), byteCountText(needed.bytes)};
}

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
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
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
    const bool hasTarget = isTraining && shown.effectiveTargetAccuracy() > 0.0;
    const QString target = compactPercentText(shown.effectiveTargetAccuracy());
    setHorizontalHeaderLabels({tr("Run"), qualityTitle(shown), hasTarget ? tr("Time to %1").arg(target) : tr("Time"),
                               hasTarget ? tr("Traffic to %1").arg(target) : tr("Data sent"), tr("Waiting")});
    verticalHeader()->setDefaultSectionSize(kRunRowHeight.rounded());
    setRowCount(int(m_lab.runs().size()));
    const int rows = std::clamp(rowCount(), 2, int(LabSession::kMaxRuns));  // Starting a race moves nothing.
    setFixedHeight(horizontalHeader()->sizeHint().height() + rows * kRunRowHeight.rounded());
    if (!m_lab.selected()) {
        clearSelection();
    }
    for (int row = 0; row < rowCount(); ++row) {
        const LabRunPtr run = m_lab.runs().rbegin()[row];
        QStringList cells = {RunTexts::name(*run),
                             isTraining ? percentText(run->quality()) : numberText(run->quality())};
        cells << costCells(*run, hasTarget) << percentText(run->shareWaited(), 0);
        for (int column = 0; column < cells.size(); ++column) {
            if (item(row, column) == nullptr) {
                setItem(row, column, new QTableWidgetItem);
            }
            item(row, column)->setText(cells[column]);
        }
        item(row, 0)->setToolTip(QStringLiteral("<p>%1</p>").arg(cells[0].toHtmlEscaped()));
        const bool isShown = std::ranges::count(m_lab.shownRuns(), run) > 0;
        item(row, 0)->setForeground(isShown ? curveColor(run->color) : theme().muted);
        if (run == m_lab.selected() && !item(row, 0)->isSelected()) {
            selectRow(row);
        }
    }
}

}  // namespace gossip::ui
