// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/run_list.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QHeaderView>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr Px kRunRowHeight(21);

bool hasVisiblyWaited(const LabRunPtr& run)
{
    constexpr double kRoundsToOnePercent = 0.005;
    return run->shareWaited() >= kRoundsToOnePercent;
}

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

/// Returns the titles of the columns that costCells() fills.
QStringList costTitles(const Scenario& scenario, bool hasTarget)
{
    if (!hasTarget) {
        return {RunList::tr("Time"), RunList::tr("Data sent")};
    }
    const QString target = compactPercentText(scenario.effectiveTargetAccuracy());
    return {RunList::tr("Time to %1").arg(target), RunList::tr("Traffic to %1").arg(target)};
}

/// Returns the time and the traffic that \p run needed for the target or, if there is none, that it has used so far.
QStringList costCells(const LabRun& run, bool hasTarget)
{
    if (!hasTarget) {
        const MetricsRow last = run.latest().measured ? run.latest().measured->metrics : MetricsRow();
        return {secondsText(last.timeS, run.scenario.recordingEveryS), byteCountText(last.bytesSent)};
    }
    if (run.hasMissedLeader() && !run.toTarget()) {
        return {RunList::tr("unknown"), RunList::tr("unknown")};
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
            m_lab.history().select(runInRow(rows.front().row()));
        }
    });
}

LabRunPtr RunList::runInRow(int row) const
{
    const std::vector<LabRunPtr>& runs = m_lab.history().runs();
    return runs[runs.size() - 1 - std::size_t(row)];
}

void RunList::refresh()
{
    const QSignalBlocker blocker(this);
    const Scenario& shown = m_lab.shownScenario();
    const bool isTraining = shown.workload == Workload::training;
    const bool hasTarget = isTraining && shown.effectiveTargetAccuracy() > 0.0;
    QStringList titles = {tr("Run"), qualityTitle(shown)};
    titles << costTitles(shown, hasTarget) << tr("Idle time");
    setHorizontalHeaderLabels(titles);
    horizontalHeader()->setToolTip(hasTarget ? tr("The target is reached when two tests in a row meet it.")
                                             : QString());
    setColumnHidden(columnCount() - 1, std::ranges::none_of(m_lab.history().runs(), hasVisiblyWaited));
    verticalHeader()->setDefaultSectionSize(kRunRowHeight.rounded());
    setRowCount(int(m_lab.history().runs().size()));
    // There is always room for two rows, so that the layout does not move when the first race starts.
    const int rows = std::clamp(rowCount(), 2, int(RunHistory::kMaxRuns));
    setFixedHeight(horizontalHeader()->sizeHint().height() + rows * kRunRowHeight.rounded());
    if (!m_lab.history().selected()) {
        clearSelection();
    }
    for (int row = 0; row < rowCount(); ++row) {
        const LabRunPtr run = runInRow(row);
        const QString quality = isTraining ? percentText(run->quality()) : numberText(run->quality());
        QStringList cells = {RunTexts::numbered(*run, RunTexts::name(*run)), quality};
        cells << costCells(*run, hasTarget) << percentText(run->shareWaited(), 0);
        showRow(row, run, cells);
    }
}

void RunList::showRow(int row, const LabRunPtr& run, const QStringList& cells)
{
    for (int column = 0; column < cells.size(); ++column) {
        if (item(row, column) == nullptr) {
            setItem(row, column, new QTableWidgetItem);
        }
        item(row, column)->setText(cells[column]);
    }
    QTableWidgetItem* name = item(row, 0);
    name->setToolTip(QStringLiteral("<p>%1</p>").arg(cells[0].toHtmlEscaped()));
    const bool isShown = std::ranges::count(m_lab.history().shownRuns(), run) > 0;
    name->setForeground(isShown ? curveColor(run->color) : theme().muted);
    if (run == m_lab.history().selected() && !name->isSelected()) {
        selectRow(row);
    }
}

}  // namespace gossip::ui
