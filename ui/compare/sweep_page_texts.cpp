// SPDX-License-Identifier: GPL-3.0-or-later
// The texts and exports of SweepPage.
#include "ui/compare/sweep_page.h"

#include "ui/common/explain_control.h"
#include "ui/common/report_dialog.h"

#include <QButtonGroup>
#include <QDir>

namespace gossip::ui {

void SweepPage::makeReport()
{
    auto* dialog = new ReportDialog(
        {.folder = QDir::toNativeSeparators(m_sweep->folder()).toStdString(), .dataset = nullptr}, this);
    dialog->open();
}

/// The exported file embeds the first run's scenario.
Slide SweepPage::slide() const
{
    const gossip::ExperimentPlan& plan = *m_sweep->plan();
    return m_chartView->slide(captionPrefix(plan.firstScenario, plan.keys) + conditionsText(), plan.firstScenario);
}

void SweepPage::retranslate()
{
    m_start->setText(tr("Start sweep"));
    m_open->setText(tr("Open an earlier sweep…"));
    m_stop->setText(tr("Stop"));
    m_goOn->setText(tr("Resume sweep"));
    m_metricLabel->setText(tr("Metric"));
    m_acrossLabel->setText(tr("X axis"));
    m_downLabel->setText(tr("Y axis"));
    m_report->setText(tr("Make a report…"));
    const QString charts[] = {tr("Heat map"), tr("Lines"), tr("Trade-offs")};
    for (int chart = 0; chart < 3; ++chart) {
        m_charts->button(chart)->setText(charts[chart]);
    }
    m_chartView->setAccessibleName(tr("Sweep chart"));
    updateHelpTexts();
    refresh();
}

void SweepPage::updateHelpTexts()
{
    explainControl(m_start, m_start->text(),
                   tr("Starts all runs of the sweep. Each run is saved as soon as it finishes."));
    explainControl(
        m_open, m_open->text(),
        tr("Opens an earlier sweep, including one made with gossiplab-cli. An incomplete one can be resumed."));
    explainControl(m_pause, tr("Pause or resume"), tr("Pauses or resumes the sweep. No progress is lost."));
    explainControl(m_stop, m_stop->text(),
                   tr("Stops the sweep. Finished runs are kept, and you can resume at any time."));
    explainControl(m_goOn, m_goOn->text(), tr("Starts the remaining runs. Finished runs are kept."));
    explainControl(m_metric, m_metricLabel->text(),
                   tr("The metric shown for each setting. Colors at the right end of the scale are better."));
    explainControl(m_across, m_acrossLabel->text(),
                   tr("The parameter on the horizontal axis. Where settings overlap, the best one is shown."));
    explainControl(m_down, m_downLabel->text(),
                   tr("The parameter on the vertical axis, or the one that differs between lines. Where settings "
                      "overlap, the best one is shown."));
    explainControl(
        m_report, m_report->text(),
        tr("Creates a report with a summary, charts and tables. Choose PDF or web page, in Japanese or English."));
    const QString chartHelp[] = {
        tr("Shows two parameters, with a cell for each setting. Click a cell to open its run."),
        tr("Plots the metric over one parameter, with a line for each value of another. The "
           "band is the 95 % confidence interval over seeds."),
        tr("Plots time against traffic, with accuracy as color. Circled settings are Pareto-optimal.")};
    for (int chart = 0; chart < 3; ++chart) {
        explainControl(m_charts->button(chart), m_charts->button(chart)->text(), chartHelp[chart]);
    }
}

}  // namespace gossip::ui
