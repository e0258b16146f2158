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
    return m_chartView->slide(conditionsText(), m_sweep->plan()->firstScenario);
}

void SweepPage::retranslate()
{
    m_start->setText(tr("Start the search"));
    m_open->setText(tr("Open an earlier search…"));
    m_stop->setText(tr("Stop"));
    m_goOn->setText(tr("Do the others"));
    m_metricLabel->setText(tr("Show"));
    m_acrossLabel->setText(tr("Across"));
    m_downLabel->setText(tr("Down"));
    m_report->setText(tr("Make a report…"));
    const QString charts[] = {tr("Heat map"), tr("Lines"), tr("Trade-offs")};
    for (int chart = 0; chart < 3; ++chart) {
        m_charts->button(chart)->setText(charts[chart]);
    }
    m_chartView->setAccessibleName(tr("Picture of the search"));
    updateHelpTexts();
    refresh();
}

void SweepPage::updateHelpTexts()
{
    explainControl(m_start, m_start->text(),
                   tr("Does all these runs, one after the other. What has ended is kept, whatever happens."));
    explainControl(
        m_open, m_open->text(),
        tr("Shows a search that was done before, also by gossiplab-cli. What is missing in it can be done."));
    explainControl(m_pause, tr("Pause or go on"),
                   tr("Holds the search where it is, or lets it go on. Nothing is lost."));
    explainControl(m_stop, m_stop->text(),
                   tr("Ends the search. What has ended is kept, and the others can be done at any time."));
    explainControl(m_goOn, m_goOn->text(), tr("Does the runs that are missing. What has ended is taken as it is."));
    explainControl(
        m_metric, m_metricLabel->text(),
        tr("What the picture tells of each setting. Colours from the right end of the scale are the better ones."));
    explainControl(m_across, m_acrossLabel->text(),
                   tr("What changes from left to right. Of settings that share a place the best is shown."));
    explainControl(
        m_down, m_downLabel->text(),
        tr("What changes from top to bottom, or from line to line. Of settings that share a place the best is "
           "shown."));
    explainControl(m_report, m_report->text(),
                   tr("Puts the answer in sentences, figures and tables, to print or hand on. PDF or web page, in "
                      "Japanese or English."));
    const QString chartHelp[] = {tr("Two things that vary, a cell for each setting. A click opens its run."),
                                 tr("Plots the metric over one parameter, with a line for each value of another. The "
                                    "band is the 95 % confidence interval over seeds."),
                                 tr("Time against traffic, with accuracy as colour. Ringed settings are those worth "
                                    "choosing from.")};
    for (int chart = 0; chart < 3; ++chart) {
        explainControl(m_charts->button(chart), m_charts->button(chart)->text(), chartHelp[chart]);
    }
}

}  // namespace gossip::ui
