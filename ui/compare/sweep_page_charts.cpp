// SPDX-License-Identifier: GPL-3.0-or-later
// The charts of SweepPage: which are available, what they show, and the details of a hovered setting.
#include "ui/compare/sweep_page.h"

#include "ui/compare/sweep_figures.h"
#include "ui/compare/sweep_presentation.h"

#include <QButtonGroup>
#include <QFileInfo>
#include <QSignalBlocker>

#include <algorithm>

namespace gossip::ui {

void SweepPage::refreshCharts()
{
    const gossip::ExperimentPlan* plan = m_sweep->plan().get();
    const std::size_t rows = m_sweep->rows().size();
    m_export->setAvailable(rows > 0, rows > 0);
    m_choices->setVisible(rows > 0);
    m_chartView->setVisible(rows > 0);
    m_pointDetails->setAlignment(rows > 0 ? Qt::AlignLeft | Qt::AlignVCenter : Qt::AlignCenter);
    if (plan == nullptr) {
        return showPointDetails(-1);
    }
    if (m_sweep->plan() == m_shownPlan && rows == m_shownRows) {
        return;
    }
    m_table = sweepTable(*plan, m_sweep->rows());
    m_shownPlan = m_sweep->plan();
    m_shownRows = rows;
    refreshChoices();
}

/// Refills the combo boxes. The user's selection is kept as long as the items are unchanged.
void SweepPage::refreshChoices()
{
    const SweepTable& table = m_table;
    QStringList axes;
    QStringList metrics;
    for (const SweepAxis& axis : table.axes) {
        axes << axis.name;
    }
    for (const SweepChartMetric& metric : table.metrics) {
        metrics << metric.name;
    }
    const auto fill = [](QComboBox* box, const QStringList& texts, int first) {
        QStringList before;
        for (int i = 0; i < box->count(); ++i) {
            before << box->itemText(i);
        }
        if (before != texts) {
            const QSignalBlocker blocker(box);
            box->clear();
            box->addItems(texts);
            box->setCurrentIndex(std::min(first, int(texts.size()) - 1));
        }
    };
    fill(m_metric, metrics, m_sweep->plan() != nullptr ? objectiveMetricIndex(*m_sweep->plan()) : 0);
    fill(m_across, axes, 0);
    fill(m_down, axes, 1);
    applyChartChoice();
}

void SweepPage::applyChartChoice()
{
    const SweepTable& table = m_table;
    const bool hasTwo = table.axes.size() > 1;
    const bool hasAny = !table.axes.empty() && !table.points.empty();
    m_charts->button(int(SweepChart::map))->setEnabled(hasTwo);
    m_charts->button(int(SweepChart::front))->setEnabled(hasAny && table.hasTargetMetrics);
    m_charts->button(int(SweepChart::lines))->setEnabled(hasAny);
    if (hasAny && !m_charts->checkedButton()->isEnabled()) {
        m_charts->button(int(SweepChart::lines))->setChecked(true);
    }
    const auto chart = SweepChart(m_charts->checkedId());
    m_metric->setEnabled(hasAny);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_metricLabel, m_metric}) {
        widget->setVisible(chart != SweepChart::front);
    }
    for (QWidget* widget : std::initializer_list<QWidget*>{m_acrossLabel, m_across, m_downLabel, m_down}) {
        widget->setVisible(hasTwo && chart != SweepChart::front);
    }
    // Keep the axes distinct by changing the other box.
    if (hasTwo && m_across->currentIndex() == m_down->currentIndex()) {
        QComboBox* other = sender() == m_down ? m_across : m_down;
        const QSignalBlocker blocker(other);
        other->setCurrentIndex((other->currentIndex() + 1) % other->count());
    }
    const SweepChartOptions choice{chart, m_metric->currentIndex(), m_across->currentIndex(), m_down->currentIndex()};
    m_chartView->setFigure(hasAny ? sweepFigure(table, choice) : report::HeatMap());
    showPointDetails(-1);
}

void SweepPage::showPointDetails(int point)
{
    const SweepTable& table = m_table;
    if (point < 0) {
        return m_pointDetails->setText(table.points.empty()
                                           ? tr("Start the sweep to see a chart of all settings.")
                                           : tr("Point at a setting to see its metrics; click to open its run."));
    }
    const SweepPoint& shown = table.points[std::size_t(point)];
    QStringList metrics;
    for (std::size_t i = 0; i < table.metrics.size() && i < 3; ++i) {
        const std::optional<gossip::SeedStats>& spread = shown.metrics[i];
        const QString value = !table.hasTargetMetrics && (!spread || spread->count < shown.runs) ? QStringLiteral("–")
                              : !spread                                                          ? tr("not reached")
                              : spread->count < shown.runs
                                  ? tr("reached with only %1 of %2 seeds").arg(spread->count).arg(shown.runs)
                                  : sweepStatsText(*spread, table.metrics[i]);
        metrics << tr("%1: %2", "a figure and its value").arg(table.metrics[i].name, value);
    }
    const gossip::ExperimentPlan& plan = *m_sweep->plan();
    QString name = sweepSettingName(plan, plan.runs[shown.run]);
    name[0] = name.at(0).toUpper();
    m_pointDetails->setText(
        tr("%1 – %2", "a setting and its figures").arg(name, metrics.join(tr(", ", "between figures"))));
}

/// Opens the setting's run with the first seed.
void SweepPage::openRun(int point)
{
    const gossip::Trial& run = m_sweep->plan()->runs[m_table.points[std::size_t(point)].run];
    const QString folder = m_sweep->folder() + QLatin1String("/runs/") + QString::fromStdString(run.name);
    if (QFileInfo::exists(folder + QLatin1String("/metrics.csv"))) {
        Q_EMIT openRunRequested(folder);
    } else {
        Q_EMIT failed(tr("Only the summary of this run was kept, so it cannot be opened."));
    }
}

}  // namespace gossip::ui
